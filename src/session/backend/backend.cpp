#include "session/backend/backend.h"

namespace flotilla {

void Backend::report(BackendReport &report)
{
    const Timeline &history = report.timeline;
    const std::uint64_t last = history.end() - 1;
    report.view = std::make_shared<const ClusterView>(history.at(history.frontier()));
    report.turns = last;
    if (can().clock == Capabilities::Clock::Virtual)
        report.nextEvent = tr("The next event");
    report.ledgerRows = history.moment(last).ledgerRows;
    report.options = history.options(last);
    const auto violations = state().violations;
    report.violations.assign(violations.begin(), violations.end());
}

Result<BackendCheckpointPtr> Backend::checkpoint(std::optional<RunPlace>)
{
    return Error{tr("This run has no branches.").toStdString()};
}

Result<Done> Backend::restore(const BackendCheckpoint &)
{
    return Backend::checkpoint({}).error();
}

Result<BackendCheckpointPtr> Backend::simulate(const BackendCheckpoint &,
                                               const std::function<bool(Engine &)> &)
{
    return Backend::checkpoint({});
}

} // namespace flotilla
