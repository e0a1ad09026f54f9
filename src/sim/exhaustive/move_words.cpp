#include "sim/exhaustive/move_words.h"

#include "model/text/phrases.h"

#include <variant>

namespace flotilla::search {

namespace {

std::string describeVoteOutcome(const what::Receive &received, const std::string &candidate,
                                const std::string &voter)
{
    const std::string term = numeral(received.message->term);
    if (received.verdict == Verdict::Granted)
        return phrase("Search", "%1 votes for %2 in term %3.").arg(voter, candidate, term);
    if (received.verdict == Verdict::AlreadyVoted)
        return phrase("Search",
                      "%1 refuses to vote for %2, because it has already voted in term %3.")
            .arg(voter, candidate, term);
    if (received.verdict == Verdict::LogBehind)
        return phrase("Search",
                      "%1 refuses to vote for %2, because its own log is more up-to-date.")
            .arg(voter, candidate);
    return phrase("Search", "%1 refuses to vote for %2, because term %3 is over.")
        .arg(voter, candidate, term);
}

std::string describeAppendOutcome(const what::Receive &received, const std::string &leader,
                                  const std::string &follower)
{
    const auto &append = std::get<AppendEntries>(received.message->body);
    const std::string previous = numeral(append.prevLogIndex);
    const std::string last = numeral(append.prevLogIndex.plus(append.entries.size()));
    const Verdict verdict = received.verdict;
    if (verdict == Verdict::StaleTerm)
        return phrase("Search", "%1 rejects the AppendEntries of %2, because term %3 is over.")
            .arg(follower, leader, numeral(received.message->term));
    if (verdict == Verdict::NoSuchEntry)
        return phrase("Search", "%1 rejects the AppendEntries of %2, because it lacks entry %3.")
            .arg(follower, leader, previous);
    if (verdict == Verdict::TermMismatch)
        return phrase("Search", "%1 rejects the AppendEntries of %2, because its entry %3 has "
                                "another term.")
            .arg(follower, leader, previous);
    if (verdict == Verdict::Contradiction)
        return phrase("Search", "%1 ignores the AppendEntries of %2.").arg(follower, leader);
    if (verdict == Verdict::Replaced)
        return phrase("Search", "%1 deletes the end of its log and stores entry %2 from %3.")
            .arg(follower, last, leader);
    if (verdict == Verdict::Appended)
        return append.entries.size() == 1
                   ? phrase("Search", "%1 stores entry %2 from %3.").arg(follower, last, leader)
                   : phrase("Search", "%1 stores the entries up to %2 from %3.")
                         .arg(follower, last, leader);
    if (append.entries.empty())
        return phrase("Search", "%1 accepts a heartbeat from %2.").arg(follower, leader);
    return phrase("Search", "%1 acknowledges entry %2 from %3, which it already has.")
        .arg(follower, last, leader);
}

std::string describeRebootOutcome(const ServerView &before, const ServerView &after)
{
    if (after.log != before.log)
        return phrase("Search", "%1 crashes and loses the unsaved part of its log.")
            .arg(after.name);
    if (after.status.currentTerm < before.status.currentTerm)
        return phrase("Search", "%1 crashes and restarts in term %2 instead of %3.")
            .arg(after.name, numeral(after.status.currentTerm), numeral(before.status.currentTerm));
    if (after.status.votedFor != before.status.votedFor)
        return phrase("Search", "%1 crashes and restarts without its vote.").arg(after.name);
    return phrase("Search", "%1 crashes and restarts with its term, vote and log.").arg(after.name);
}

std::string describeExchangeOutcome(const Move &move, const std::vector<ServerView> &servers,
                                    const std::optional<what::Receive> &received)
{
    const std::string &sender = servers[move.server.value].name;
    const std::string &receiver = servers[move.peer.value].name;
    if (!received)
        return phrase("Search", "The %1 from %2 to %3 is held back.")
            .arg(std::string(move.kind == MoveKind::Vote ? RequestVote::kName
                                                         : AppendEntries::kName),
                 sender, receiver);
    const Message &message = *received->message;
    if (isReply(message))
        return phrase("Search", "The late reply of %1, from term %2, reaches %3.")
            .arg(sender, numeral(message.term), receiver);
    std::string words;
    if (move.kind == MoveKind::Release)
        words = phrase("Search", "The late %1 arrives.").arg(std::string(typeName(message))) + ' ';
    words += std::holds_alternative<RequestVote>(message.body)
                 ? describeVoteOutcome(*received, sender, receiver)
                 : describeAppendOutcome(*received, sender, receiver);
    if (move.late == HeldBackMessage::Reply)
        words += ' ' + phrase("Search", "The reply is held back.").arg();
    return words;
}

/// Reports if a server has become leader, has stepped down, or has raised its commitIndex. Each
/// sentence begins with a space.
std::string describeRoleAndCommitChange(const ServerView &before, const ServerView &after)
{
    const bool led = before.status.role == Role::Leader;
    const bool leads = after.status.role == Role::Leader;
    std::string words;
    if (leads && !led)
        words += ' '
                 + phrase("Search", "%1 becomes the leader of term %2.")
                       .arg(after.name, numeral(after.status.currentTerm));
    if (led && !leads)
        words += ' ' + phrase("Search", "%1 steps down.").arg(after.name);
    if (after.status.commitIndex > before.status.commitIndex)
        words += ' '
                 + (leads ? phrase("Search", "%1 commits entry %2.")
                          : phrase("Search", "%1 sets its commitIndex to %2."))
                       .arg(after.name, numeral(after.status.commitIndex));
    return words;
}

} // namespace

std::string moveOutcomeWords(const Move &move, const std::vector<ServerView> &before,
                             const std::vector<ServerView> &after,
                             const std::optional<what::Receive> &received)
{
    const ServerView &server = after[move.server.value];
    std::string words;
    switch (move.kind) {
    case MoveKind::Timeout:
        words = phrase("Search", "%1 times out and starts an election for term %2.")
                    .arg(server.name, numeral(server.status.currentTerm));
        break;
    case MoveKind::Command:
        words = phrase("Search", "%1 appends a command as entry %2, in term %3.")
                    .arg(server.name, numeral(server.log.lastIndex()),
                         numeral(server.status.currentTerm));
        break;
    case MoveKind::Reboot:
        return describeRebootOutcome(before[move.server.value], server);
    case MoveKind::Vote:
    case MoveKind::Append:
    case MoveKind::Release:
        words = describeExchangeOutcome(move, after, received);
        words += describeRoleAndCommitChange(before[move.peer.value], after[move.peer.value]);
        break;
    }
    return words + describeRoleAndCommitChange(before[move.server.value], server);
}

} // namespace flotilla::search
