#include "recording/rule_judge.h"
#include "text/phrases.h"

#include <algorithm>

namespace flotilla {

/// "1. Reply false if term < currentTerm. 2. Reply false if log doesn't contain an entry at prevLogIndex
/// whose term matches prevLogTerm" (Figure 2).
void RuleJudge::checkAppend(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const RecordedRequest &request = step.request;
    const std::string who = name(step.server);
    const bool accepts = saysYes(step);
    if (request.term.value_or(before.term) < before.term) {
        if (accepts || after.log != before.log || after.commit != before.commit)
            broken(at, {"AppendEntries 1", "§5.1"},
                   phrase("Recording", "%1 accepts a request of term %2, and is in term %3")
                       .arg(who, ruleText(*request.term), ruleText(before.term)));
        return;
    }
    if (request.term == before.term && before.role == Role::Candidate
        && after.role == Role::Candidate && after.term == before.term)
        broken(
            at, {phrase("Recording", "Rules for Candidates"), "§5.2"},
            phrase("Recording", "%1 gets a request of the leader of term %2, and stays candidate")
                .arg(who, ruleText(before.term)));
    if (request.prevTerm && accepts && request.prevIndex > before.snapshot) {
        const std::int64_t term = before.termAt(request.prevIndex);
        const Rule rule{"AppendEntries 2", "§5.3"};
        if (request.prevIndex > before.lastIndex())
            return broken(
                at, rule,
                phrase("Recording", "%1 accepts what follows entry %2, and its log ends at %3")
                    .arg(who, ruleText(request.prevIndex), ruleText(before.lastIndex())));
        if (term > 0 && term != *request.prevTerm)
            return broken(at, rule,
                          phrase("Recording",
                                 "%1 accepts what follows entry %2 of term %3, and its "
                                 "entry %2 is of term %4")
                              .arg(who, ruleText(request.prevIndex), ruleText(*request.prevTerm),
                                   ruleText(term)));
    }
    if (request.prevTerm)
        checkEntries(section);
    checkFollowerCommit(section);
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the existing
/// entry and all that follow it. 4. Append any new entries not already in the log" (Figure 2).
void RuleJudge::checkEntries(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const RecordedRequest &request = step.request;
    const std::string who = name(step.server);
    const Rule rule{"AppendEntries 3", "§5.3"};
    if (!saysYes(step)) {
        // An entry that conflicts with the one before the new ones may go at once.
        const std::int64_t kept = std::min(before.lastIndex(), request.prevIndex - 1);
        if (after.lastIndex() < kept)
            broken(at, rule,
                   phrase("Recording",
                          "%1 refuses what follows entry %2, and deletes all entries after %3")
                       .arg(who, ruleText(request.prevIndex), ruleText(after.lastIndex())));
        return;
    }
    std::int64_t end = std::max(before.lastIndex(), request.lastNew());
    for (std::int64_t index = request.prevIndex + 1; index <= request.lastNew(); ++index) {
        const std::int64_t sent = sentTerm(step, index);
        if (sent == 0)
            return; // it is not known what was sent
        if (index <= before.lastIndex() && index > before.snapshot
            && before.termAt(index) != sent) {
            end = request.lastNew();
            break;
        }
    }
    end = std::max(end, after.snapshot);
    if (after.lastIndex() != end)
        return broken(at, rule,
                      phrase("Recording", "%1 has %2 entries after it, and must have %3")
                          .arg(who, ruleText(after.lastIndex()), ruleText(end)));
    for (std::int64_t index = std::max(request.prevIndex, after.snapshot) + 1;
         index <= request.lastNew(); ++index)
        if (after.termAt(index) != sentTerm(step, index))
            return broken(at, rule,
                          phrase("Recording",
                                 "entry %2 of %1 is of term %3 after it, and must be of "
                                 "term %4")
                              .arg(who, ruleText(index), ruleText(after.termAt(index)),
                                   ruleText(sentTerm(step, index))));
}

std::int64_t RuleJudge::sentTerm(const RecordedStep &got, std::int64_t index) const
{
    if (got.callStep == RecordedStep::kNone)
        return 0;
    const auto &entries = m_recording.steps[got.callStep].request.entries;
    const auto place = static_cast<std::size_t>(index - got.request.prevIndex - 1);
    if (entries)
        return place < entries->size() ? static_cast<std::int64_t>((*entries)[place].term.value)
                                       : 0;
    const auto log = m_sentFrom.find(got.callStep);
    return log == m_sentFrom.end()
               ? 0
               : static_cast<std::int64_t>(
                   log->second
                       .termAt({static_cast<std::uint32_t>(std::max<std::int64_t>(index, 0))})
                       .value);
}

/// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)"
/// (Figure 2).
void RuleJudge::checkFollowerCommit(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const RecordedRequest &request = step.request;
    if (!request.commit || after.commit <= std::max(before.commit, after.snapshot))
        return;
    const Rule rule{"AppendEntries 5", "§5.3"};
    const std::string who = name(step.server);
    if (after.commit > *request.commit)
        return broken(at, rule,
                      phrase("Recording", "%1 sets commitIndex to %2, and its leader's is %3")
                          .arg(who, ruleText(after.commit), ruleText(*request.commit)));
    if (!saysYes(step))
        return broken(at, rule,
                      phrase("Recording", "%1 refuses the entries, and sets commitIndex to %2")
                          .arg(who, ruleText(after.commit)));
    if (request.prevTerm && after.commit > request.lastNew())
        broken(at, rule,
               phrase("Recording", "%1 sets commitIndex to %2, and the last new entry is %3")
                   .arg(who, ruleText(after.commit), ruleText(request.lastNew())));
}

} // namespace flotilla
