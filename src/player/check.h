#pragma once

#include "model/timeline.h"
#include "scenario/script.h"
#include "schedule/engine.h"
#include "trace/trace_fold.h"

#include <QMap>
#include <QString>

namespace flotilla {

/// How many messages had been sent at each mark.
using SentMarks = QMap<QString, std::uint64_t>;

/// What a look at the run found.
struct Finding {
    bool holds = false;
    QString got;
    QString expected;
};

[[nodiscard]] Finding look(const Condition &condition, const Engine &engine,
                           const SentMarks &marks);

/// The same of a run that is known by the lines of its trace. Its rules cannot be broken, and what it has committed
/// counts as the ledger.
[[nodiscard]] Finding look(const Condition &condition, const TraceFold &told,
                           const SentMarks &marks);

/// A run right after one of its moments, as it was recorded.
struct PastView {
    const Timeline &timeline;
    const Moment &moment;
    const ClusterView &view;
};
/// condition: one that isRecorded().
[[nodiscard]] Finding look(const Condition &condition, const PastView &seen);
/// Whether a recording tells all that the condition asks for; it does not count what was sent, and knows
/// neither rules nor which property fell.
[[nodiscard]] bool isRecorded(const Condition &condition);

/// The server that is up, in role Leader and of that term, or of the highest; null: there is none.
[[nodiscard]] const ServerView *findLeader(const Engine &engine, const LeaderRef &which);
[[nodiscard]] const ServerView *findLeader(const TraceFold &told, const LeaderRef &which);

} // namespace flotilla
