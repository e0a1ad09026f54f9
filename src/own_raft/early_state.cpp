#include "own_raft/early_state.h"

#include <cstdint>

namespace flotilla {

namespace {

/// A section sends to every peer, and other calls return meanwhile.
constexpr int kMostStepsInSection = 256;

/// Returns the next section of a step's server that changes its term, role, log or commitIndex, or
/// nullptr.
const RecordedStep *nextChange(const RaftRecording &recording, std::size_t from)
{
    std::size_t next = recording.steps[from].nextOwn;
    for (int seen = 0; next != RecordedStep::kNone && seen < kMostStepsInSection; ++seen) {
        const RecordedStep &step = recording.steps[next];
        if (step.kind == RecordedStep::Kind::Kill || step.kind == RecordedStep::Kind::Make)
            return nullptr;
        if (step.isSection() && (step.term || step.role || step.log || step.commit))
            return &step;
        next = step.nextOwn;
    }
    return nullptr;
}

void takeCandidacy(RecordedStep &early, const RecordedStep &section, const RecordedServer &sender)
{
    const Role role = section.role.value_or(sender.role);
    if (role == Role::Follower) // the program has no role for a candidate, or has given up
        return;
    early.term = section.term;
    early.vote = section.vote;
    early.role = Role::Candidate;
}

void takeLeadership(RecordedStep &early, const RecordedStep &section,
                    const RecordedRequest &request, const RecordedServer &sender)
{
    if (section.role.value_or(sender.role) != Role::Leader || section.snapshot)
        return;
    if (sender.role != Role::Leader) {
        early.term = section.term;
        early.role = Role::Leader;
        early.next = section.next;
    }
    if (request.lastNew() > sender.lastIndex())
        early.log = section.log;
    if (request.commit > sender.commit && request.commit == section.commit) {
        early.commit = section.commit;
        early.match = section.match;
    }
}

} // namespace

std::optional<RecordedStep> earlyStateOf(const RaftRecording &recording, std::size_t call,
                                         const RecordedServer &sender)
{
    const RecordedStep &sent = recording.steps[call];
    const RecordedRequest &request = sent.request;
    const std::int64_t term = request.term.value_or(sender.term);
    const bool isVote = request.kind == RequestKind::Vote;
    const bool isAhead = isVote ? term > sender.term
                                : sender.role != Role::Leader || request.commit > sender.commit
                                      || request.lastNew() > sender.lastIndex();
    if (!isAhead || request.kind == RequestKind::Other)
        return std::nullopt;
    const RecordedStep *section = nextChange(recording, call);
    if (section == nullptr || section->term.value_or(sender.term) != term)
        return std::nullopt;
    RecordedStep early;
    early.micros = sent.micros;
    early.server = sent.server;
    early.place = section->place;
    if (isVote)
        takeCandidacy(early, *section, sender);
    else
        takeLeadership(early, *section, request, sender);
    if (!early.role && !early.log && !early.commit)
        return std::nullopt;
    return early;
}

} // namespace flotilla
