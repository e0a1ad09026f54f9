#include "own_raft/early_state.h"

#include "own_raft/recording/call_matcher.h"

#include <cstdint>

namespace flotilla {

namespace {

/// The search for the end of a locked section stops after this many steps. A section can span many
/// steps, because it sends to every peer while other calls return.
constexpr int kMostStepsInSection = 256;
/// The longest expected pause between two steps within a locked section. A longer pause is allowed
/// if the section waits for a call, or if the recorder reports that the lock is being held.
constexpr std::int64_t kSectionPauseMicros = 50'000;

/// True if `request` carries entries that `change` is about to append to the log of `sender`. The
/// request's last entry must lie beyond the end of that log. Both `request` and `change` must cover
/// every index after the log's end, up to that entry.
bool carriesAppendedEntries(const RecordedRequest &request, const RecordedLogChange &change,
                            const RecordedServer &sender)
{
    const std::int64_t last = sender.lastIndex();
    const std::int64_t beyond = request.lastNewIndex() - last;
    if (change.from > last + 1 || beyond < 1 || beyond > request.entryCount
        || request.lastNewIndex() >= change.from + std::ssize(change.entries))
        return false;
    const Entry &appended =
        change.entries[static_cast<std::size_t>(request.lastNewIndex() - change.from)];
    return !request.entries || (!request.entries->empty() && request.entries->back() == appended);
}

void copyCandidateChanges(RecordedStep &early, const RecordedStep &section,
                          const RecordedServer &sender)
{
    const Role role = section.role.value_or(sender.role);
    if (role == Role::Follower) // The program has no candidate role, or the candidate gave up.
        return;
    early.term = section.term;
    early.vote = section.vote;
    early.role = Role::Candidate;
}

void copyLeaderChanges(RecordedStep &early, const RecordedStep &section, std::size_t call,
                       const RecordedRequest &request, const RecordedServer &sender)
{
    if (section.role.value_or(sender.role) != Role::Leader || section.snapshotIndex)
        return;
    if (sender.role != Role::Leader) {
        early.term = section.term;
        early.role = Role::Leader;
        early.next = section.next;
    }
    if (section.log && carriesAppendedEntries(request, *section.log, sender))
        early.log = section.log;
    const bool hasLaterReply = section.callStep != RecordedStep::kNone && section.callStep >= call;
    if (!hasLaterReply && request.commit > sender.commit && request.commit == section.commit) {
        early.commit = section.commit;
        early.match = section.match;
    }
}

} // namespace

const RecordedStep *lockedSectionAroundCall(const RaftRecording &recording, std::size_t call)
{
    const RecordedStep &sent = recording.steps[call];
    const RequestMatchKey matchKey = matchKeyOf(sent.to, sent.request);
    std::int64_t active = sent.micros;
    std::size_t next = sent.nextStepOfSameServer;
    for (int seen = 0; next != RecordedStep::kNone && seen < kMostStepsInSection; ++seen) {
        const RecordedStep &step = recording.steps[next];
        next = step.nextStepOfSameServer;
        if (step.kind == RecordedStep::Kind::Alive)
            continue;
        const bool hasWaited = step.kind == RecordedStep::Kind::Return
                               || step.kind == RecordedStep::Kind::LockHeld
                               || step.endsLongLockHold;
        const bool isNextRound =
            step.kind == RecordedStep::Kind::Call && matchKeyOf(step.to, step.request) == matchKey;
        if (step.kind == RecordedStep::Kind::Kill || step.kind == RecordedStep::Kind::Start
            || isNextRound || (!hasWaited && step.micros - active > kSectionPauseMicros))
            return nullptr;
        if (step.isLockedSection() && (step.term || step.role || step.log || step.commit))
            return &step;
        active = step.micros;
    }
    return nullptr;
}

std::optional<RecordedStep> stateChangeBeforeCall(const RaftRecording &recording, std::size_t call,
                                                  const RecordedServer &sender)
{
    const RecordedStep &sent = recording.steps[call];
    const RecordedRequest &request = sent.request;
    const std::int64_t term = request.term.value_or(sender.term);
    const bool isVote = request.kind == RequestKind::Vote;
    const bool isAhead = isVote ? term > sender.term
                                : sender.role != Role::Leader || request.commit > sender.commit
                                      || request.lastNewIndex() > sender.lastIndex();
    if (!isAhead || request.kind == RequestKind::Other)
        return std::nullopt;
    const RecordedStep *section = lockedSectionAroundCall(recording, call);
    if (section == nullptr || section->term.value_or(sender.term) != term)
        return std::nullopt;
    RecordedStep early;
    early.micros = sent.micros;
    early.server = sent.server;
    early.place = section->place;
    if (isVote)
        copyCandidateChanges(early, *section, sender);
    else
        copyLeaderChanges(early, *section, call, request, sender);
    if (!early.role && !early.log && !early.commit)
        return std::nullopt;
    return early;
}

} // namespace flotilla
