#include "model/story/facts.h"

#include "core/hash.h"
#include "model/command_label.h"

namespace flotilla {

fact::Quorum fact::Quorum::of(const Configuration &members, RuleSet off)
{
    if (members.isJoint() && off.contains(Rule::JointMajorities))
        return {members.next, {}, off.contains(Rule::Majority)};
    return {members.voters, members.next, off.contains(Rule::Majority)};
}

std::vector<Tally> fact::Quorum::tallies(NodeSet some) const
{
    RuleSet off;
    if (halfSuffices)
        off.insert(Rule::Majority);
    return talliesOf(members(), some, off);
}

bool fact::Quorum::isMetBy(NodeSet some) const
{
    return halfSuffices ? tallyFurthestFromMajority(tallies(some)).missing() == 0
                        : isMajorityOf(members(), some);
}

fact::Excerpt fact::Excerpt::ofCommand(const CommandPtr &command)
{
    Excerpt excerpt{command ? shownCommand(command->text, kShownCharacters) : std::string()};
    if (hasEllipsis(excerpt.text))
        excerpt.fullText = command;
    return excerpt;
}

fact::Excerpt fact::Excerpt::ofValue(const std::string &value)
{
    Excerpt excerpt{shortenedText(value, kShownCharacters)};
    if (hasEllipsis(excerpt.text))
        excerpt.fullText = makeCommand(value);
    return excerpt;
}

std::string fact::Excerpt::asCommand() const
{
    return fullText ? shownCommand(fullText->text) : text;
}

std::string fact::Excerpt::asValue() const
{
    return fullText ? shortenedText(fullText->text) : text;
}

fact::EntrySummary fact::EntrySummary::of(const Log &log, Index at)
{
    if (!log.has(at))
        return {Type::Unknown, at, {}, {}};
    const Entry &entry = log.at(at);
    if (const auto members = entry.configuration()) {
        if (members->isJoint())
            return {Type::JointConfig, at, entry.term, {}};
        const auto earlier = log.membersAt(at.previous());
        const Configuration old = earlier ? earlier->configuration : Configuration{members->voters};
        const bool keepsVoters = !old.isJoint() && old.voters == members->voters;
        return {Type::NewConfig,
                at,
                entry.term,
                {},
                keepsVoters ? members->learners - old.learners : NodeSet()};
    }
    return {entry.command ? Type::Command : Type::Noop, at, entry.term,
            Excerpt::ofCommand(entry.command)};
}

bool StoryFact::isSupporting() const
{
    static const std::size_t kLastSupportingKind = FactBody(fact::RuleBreach{}).index();
    return body.index() <= kLastSupportingKind;
}

std::uint64_t StoryFact::groupKey() const
{
    const auto of = [this](auto... parts) {
        std::uint64_t hash = combine(1, body.index());
        ((hash = combine(hash, static_cast<std::uint64_t>(parts))), ...);
        return hash;
    };
    using namespace fact;
    return std::visit(
        Overload{[&](const Compacted &it) { return of(it.index.value); },
                 [&](const RuleBreach &it) {
                     return of(who.value, it.rule, it.otherServer.value, it.term.value,
                               it.index.value);
                 },
                 [&](const GenericAction &it) {
                     return it.kind == GenericAction::Kind::Drop ? of(at.micros, it.isByUser)
                                                                 : of(moment, 0, 0);
                 },
                 [&](const FailedRetries &it) {
                     if (who.isClient())
                         return of(who.value, it.cause, it.isCommitted);
                     return it.cause == FailedRetries::Cause::CutOff
                                ? of(it.reachableServers.bits())
                                : of(it.leader.value, 0, 0);
                 },
                 [&](const LearnedCommit &it) { return of(it.leader.value, it.entry.index.value); },
                 [&](const LearnedRemoval &it) { return of(it.index.value); },
                 [&](const RejectedStaleLeader &it) {
                     return of(it.leader.value, it.term.value, it.currentTerm.value);
                 },
                 [&](const Stored &it) { return of(it.term.value, it.leader.value); },
                 [&](const CaughtUp &it) {
                     return of(it.leader.value, it.from.value, it.to.value, it.matchesLeaderLog);
                 },
                 [&](const LoweredNextIndex &it) {
                     return of(who.value, it.from.value, it.to.value, it.conflictHintTerm.value,
                               it.conflictHintIndex.value);
                 },
                 [&](const Appended &it) { return of(who.value, at.micros, it.entry.type); },
                 [&](const Voted &it) {
                     return it.hasKeptVote ? of(it.term.value, who.value, it.candidate.value)
                                           : of(it.term.value, it.isPreVote);
                 },
                 [&](const StartedElection &it) {
                     return of(it.term.value, it.isPreVote, it.cause,
                               it.quorum.isMetBy(it.reachableServers));
                 },
                 [&](const Yielded &it) {
                     return it.wasLeader ? of(who.value, moment)
                                         : of(it.term.value, it.newTerm.value, it.cause);
                 },
                 [&](const FailedConsistencyCheck &it) {
                     return of(it.leader.value, it.term.value, it.prevLogIndex.value,
                               it.followerTermAtPrevIndex.value, it.isHeartbeat);
                 },
                 [&](const DeletedEntries &it) {
                     return of(it.leader.value, it.from.value, it.to.value, it.entry.term.value,
                               it.newTerm.value);
                 },
                 [&](const Committed &it) {
                     if (it.entry.type == EntrySummary::Type::EtcdHousekeeping)
                         return of(who.value, it.term.value);
                     return of(who.value, it.term.value, at.micros, it.quorum.voters.bits(),
                               it.quorum.newVoters.bits());
                 },
                 [&](const Health &it) { return of(at.micros, it.change); },
                 [&](const auto &) { return of(who.value, moment); }},
        body);
}

} // namespace flotilla
