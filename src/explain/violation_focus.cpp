#include "explain/violation_focus.h"

#include <algorithm>

namespace flotilla {

namespace {

ViolationFocus focusFromArguments(const Violation &violation, const Names &names)
{
    const auto text = [&violation](std::size_t place) {
        return place < violation.arguments.size() ? violation.arguments[place] : std::string();
    };
    const auto number = [&text](std::size_t place) {
        return leadingNumber<std::uint32_t>(text(place));
    };
    const auto server = [&](std::size_t place) {
        return names.find(text(place)).value_or(NodeId{});
    };
    using enum ViolationKind;
    switch (violation.kind) {
    case TwoLeaders:
        return {server(1), Term{number(2)}};
    case SecondVoteSent:
    case VoteNotSaved:
    case VoteChanged:
    case VoteCleared:
        return {server(0), Term{number(2)}};
    case TermNotSaved:
    case TermDecreased:
        return {server(0), Term{number(1)}};
    case LeaderLacksEntries:
    case LeaderLackedEntries:
    case LeaderChangedLog:
    case CommitOfOlderTerm:
        return {server(0), Term{number(1)}, {Index{number(2)}}};
    case EntriesNotSaved:
    case LogDiffersFromEarlier:
    case LogsDiffer:
    case OtherEntriesCommitted:
    case CommittedOnNoVoter:
    case CommittedOnMinority:
    case SnapshotBeyondCommit:
    case SnapshotDiffers:
    case CommitIndexDecreased:
    case LedgerRowOfOldLeader:
        return {server(0), {}, {Index{number(1)}}};
    case EntriesLost:
    case AppliedOutOfOrder:
    case AppliedNotInLog:
    case AppliedOtherCommand:
        return {server(0), {}, {Index{number(2)}}};
    case LedgerRowDiffers:
        return {server(2), {}, {Index{number(0)}}};
    case AppliedTwice:
        return {{}, {}, {Index{number(4)}, Index{number(2)}}};
    case AnsweredOutOfOrder:
        return {{}, {}, {Index{number(3)}, Index{number(2)}}};
    case NoOrderOfCalls:
    case NoLeader:
    case LeaderDeposed:
    case ClientUnanswered:
    case RuleBroken:
    case Other:
        break;
    }
    return {};
}

/// Returns the first index before `last` that both `log` and `other` still hold, and at which their
/// hashes differ. Returns `last` if there is no such index.
Index firstMismatchUpTo(const Log &log, const Log &other, Index last)
{
    for (Index at = std::max(log.firstIndex(), other.firstIndex()); at < last; at = at.next())
        if (log.has(at) && other.has(at) && log.hashAt(at) != other.hashAt(at))
            return at;
    return last;
}

} // namespace

ViolationFocus violationFocusOf(const Violation &violation, const Names &names,
                                const ClusterView &view)
{
    ViolationFocus focus = focusFromArguments(violation, names);
    // A violation such as "the entries up to 7 differ" names only the end of a range. Focus on the
    // first entry in that range at which the server's log differs from another log, if any.
    const ServerView *server = view.server(focus.server);
    const bool isOfPrefix = violation.kind == ViolationKind::OtherEntriesCommitted
                            || violation.kind == ViolationKind::LogsDiffer
                            || violation.kind == ViolationKind::LogDiffersFromEarlier;
    if (server != nullptr && isOfPrefix)
        for (const ServerView &other : view.servers)
            focus.indexes.front() =
                firstMismatchUpTo(server->log, other.log, focus.indexes.front());
    return focus;
}

} // namespace flotilla
