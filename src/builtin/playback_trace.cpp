#include "builtin/playback.h"

#include "builtin/live_run.h"
#include "trace/trace_import.h"

#include <utility>

namespace flotilla {

bool Playback::canAct()
{
    if (m_trace)
        Q_EMIT refused(tr("This is a trace. You can view it, but not change it. To act on servers, "
                          "open a scenario or create a cluster."));
    return m_run != nullptr;
}

bool Playback::canGoOn()
{
    if (m_trace)
        Q_EMIT refused(tr("The trace ends here. Use the timeline to go back."));
    return m_run != nullptr;
}

/// All at once: it has no present but its end.
Snapshot Playback::snapshotOfTrace()
{
    Snapshot now;
    now.timeline = m_trace->timeline;
    now.view = std::make_shared<const ClusterView>(now.timeline.at(now.timeline.frontier()));
    if (!std::exchange(m_isTraceTold, true))
        now.feed = m_trace->feed;
    now.traceFile = m_traceFile;
    now.telling = m_traceLesson;
    now.parts.ports = now.parts.repeats = false;
    now.parts.safety = EngineParts::Safety::None;
    now.parts.takes = [](const Action &) { return false; };
    now.ledgerRows = now.timeline.ledger(now.timeline.end() - 1).size();
    now.speed = m_pacer.speed();
    now.effectiveSpeed = m_pacer.speed();
    now.following = m_pacer.follows();
    now.branches = m_branches.tree.facts();
    now.seed = m_trace->header.seed;
    now.options.assign(now.view->servers.size(), m_trace->header.options);
    now.violations = m_trace->violations;
    return now;
}

} // namespace flotilla
