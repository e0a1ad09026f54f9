#pragma once

#include "formats/scenario/script.h"
#include "session/backend/cluster_state.h"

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

[[nodiscard]] Finding look(const Condition &condition, const ClusterState &state,
                           const SentMarks &marks = {});

/// Returns the condition for a wait that begins in this state.
[[nodiscard]] Condition beginWait(Condition condition, const ClusterState &state);
/// Returns the warning about a `measure` line that has taken no time.
[[nodiscard]] QString metAtOnceWords(const QString &measure);

/// True if `condition` can be evaluated from a Timeline alone. A timeline does not record the count
/// of sent messages, the clients' answers, which Raft rules are enabled, or the names of violated
/// properties.
[[nodiscard]] bool isRecorded(const Condition &condition);

/// The server that is up, in role Leader and of that term, or of the highest; null: there is none.
[[nodiscard]] const ServerView *findLeader(const ClusterState &state, const LeaderRef &which);

} // namespace flotilla
