#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"

#include <algorithm>

namespace flotilla {

namespace {

std::string olderTermRuleWords()
{
    return phrase("News", "Copies alone cannot commit an older term's entry.");
}

std::string secondSnapshotWords(const std::string &leader, Index last)
{
    return phrase("News", "%1 has dropped further entries, up to %2, since it sent the last one.")
        .arg(leader, numeral(last));
}

} // namespace

std::string CaptionWriter::reasonOf(const fact::Appended &appended) const
{
    using Type = fact::EntrySummary::Type;
    if (!m_hasBuiltInServers)
        return {};
    const Phrase tooFew =
        appended.quorum.newVoters.empty()
            ? phrase("News", "Only %1 can store that, which is no majority.")
            : phrase("News", "%1 can store that. Old and new voters each need a majority.");
    if (!appended.quorum.isMetBy(appended.receivers))
        return followedBy(tooFew.arg(serverCountWords(appended.quorum, appended.receivers)),
                          appended.learners.empty() ? std::string()
                                                    : phrase("News", "Learners do not count."));
    if (!appended.quorum.isMetBy(appended.reachableServers))
        return phrase("News", "A majority can store that, but only %1 can confirm it.")
            .arg(serverCountWords(appended.quorum, appended.reachableServers));
    if (appended.entry.type == Type::JointConfig && !appended.quorum.newVoters.empty())
        return phrase("News", "Old and new voters each need a majority.");
    if (!appended.entry.addedLearners.empty())
        return phrase("News", "A learner has no vote.");
    // Omit "It can still be lost" if the appending server alone is a majority. It needs no other
    // copy, and usually commits the entry in the same event.
    return m_titleFacts.size() == 1 && !appended.quorum.isMetBy(m_actors)
               ? onlyIfStatingGeneralRule(phrase("News", "It can still be lost."))
               : std::string();
}

News CaptionWriter::captionFor(const fact::Appended &appended) const
{
    const Index first = std::get<fact::Appended>(m_titleFacts.front()->body).entry.index;
    const std::string what = m_titleFacts.size() == 1
                                 ? nounOf(appended.entry, m_names)
                                 : diskEntriesWords(first, appended.entry.index);
    return {phrase("News", "%1 appends %2 to its log.").arg(actorName(), what), reasonOf(appended)};
}

NodeSet CaptionWriter::serversStillSaving() const
{
    NodeSet found;
    for (const StoryFact &one : m_step.facts) {
        const auto *stored = one.as<fact::Stored>();
        const auto *caughtUp = one.as<fact::CaughtUp>();
        if (one.isCaptioned() && ((stored && stored->isSaving) || (caughtUp && caughtUp->isSaving)))
            found.insert(one.who);
    }
    return found;
}

std::string CaptionWriter::storedEntriesTitle(const std::string &what) const
{
    const NodeSet slow = serversStillSaving();
    const NodeSet done = m_actors - slow;
    if (done.empty())
        return singularOrPlural(phrase("News", "%1 is saving %2."),
                                phrase("News", "%1 are saving %2."))
            .arg(followerNames(), what);
    const Phrase stores =
        done.size() == 1 ? phrase("News", "%1 stores %2.") : phrase("News", "%1 store %2.");
    if (slow.empty())
        return stores.arg(followerNames(), what);
    const Phrase saves = slow.size() == 1 ? phrase("News", "%1 is still saving.")
                                          : phrase("News", "%1 are still saving.");
    return followedBy(stores.arg(names(done), what), saves.arg(names(slow)));
}

std::string CaptionWriter::reasonOf(const fact::Stored &stored) const
{
    const auto isResent = [](const StoryFact *each) {
        return std::get<fact::Stored>(each->body).isResent;
    };
    if (stored.isUncommittedOlderTerm)
        return olderTermRuleWords();
    if (std::ranges::all_of(m_titleFacts, isResent))
        return phrase("News", "%1 has sent it again after a loss.").arg(name(stored.leader));
    if (stored.isCommitted)
        return {};
    if (stored.isLeaderSaving)
        return phrase("News", "%1 is still saving its own copy.").arg(name(stored.leader));
    return onlyIfStatingGeneralRule(
        phrase("News", "%1 waits for confirmations.").arg(name(stored.leader)));
}

News CaptionWriter::captionFor(const fact::Stored &stored) const
{
    const bool areAlike = std::ranges::all_of(m_titleFacts, [&](const StoryFact *each) {
        const auto &other = std::get<fact::Stored>(each->body);
        return other.from == stored.from && other.entry.index == stored.entry.index;
    });
    if (!areAlike)
        return {storedEntriesTitle(phrase("News", "new entries"))};
    return {storedEntriesTitle(stored.from == stored.entry.index
                                   ? nounOf(stored.entry, m_names)
                                   : diskEntriesWords(stored.from, stored.entry.index)),
            reasonOf(stored)};
}

/// Returns a sentence on the voters after a membership change. A new set of more than
/// kMostNamedServers voters is counted instead of listed. If the former voters are known, the
/// sentence then names those that were added, or else those that were removed.
std::string CaptionWriter::votersWords(const fact::Committed &commit) const
{
    if (commit.resultingVoters == commit.formerVoters)
        return phrase("News", "The voters stay the same.");
    if (commit.resultingVoters.size() <= kMostNamedServers || commit.formerVoters.empty())
        return phrase("News", "The voters are %1.").arg(names(commit.resultingVoters));
    if (const NodeSet added = commit.resultingVoters - commit.formerVoters; !added.empty())
        return phrase("News", "The %1 voters now include %2.")
            .arg(numeral(commit.resultingVoters.size()), listWords(added, m_names));
    return phrase("News", "The %1 voters no longer include %2.")
        .arg(numeral(commit.resultingVoters.size()),
             listWords(commit.formerVoters - commit.resultingVoters, m_names));
}

/// Returns the caption's detail for a commit that completes a membership change. It reports the
/// outcome: who the voters are now, or that the leader steps down.
///
/// If the title names another entry of the commit, the detail says that the configuration is
/// committed too. The outcome then follows only if the voters have changed.
std::string CaptionWriter::configChangeWords(const fact::Committed &commit) const
{
    using Type = fact::EntrySummary::Type;
    std::string result =
        m_step.find<fact::Yielded>() != nullptr
            ? phrase("News", "%1 is no voter now, and steps down.").arg(actorName())
            : votersWords(commit);
    if (commit.entry.type == Type::NewConfig || commit.resultingVoters.empty())
        return result;
    const fact::EntrySummary configuration{Type::NewConfig, {}, {}, {}, commit.newLearners};
    return followedBy(phrase("News", "So is %1.").arg(nounOf(configuration, m_names)),
                      commit.resultingVoters == commit.formerVoters ? std::string() : result);
}

std::string CaptionWriter::reasonOf(const fact::Committed &commit) const
{
    if (commit.entry.type == fact::EntrySummary::Type::EtcdHousekeeping)
        return phrase("News", "It logs its version and its members' addresses.");
    if (m_step.find<fact::Yielded>() != nullptr || !commit.resultingVoters.empty())
        return configChangeWords(commit);
    if (commit.includesOlderTerm && commit.countedEntryTerm == commit.term)
        return phrase("News", "An entry of term %1 commits the older ones too.")
            .arg(numeral(commit.term));
    if (!commit.learnedCommand.text.empty() && m_step.find<fact::Appended>() == nullptr)
        return phrase("News", "So %1 learns that %2, of an older term, is committed too.")
            .arg(actorName(), commandNoun(commit.learnedCommand.asCommand()));
    if (commit.countsNoop && commit.commandCount == 0)
        return onlyIfStatingGeneralRule(phrase("News", "A leader begins with this empty entry."));
    const bool lacksLeader = !commit.countedServers.contains(m_titleFacts.back()->who);
    if (commit.countedServers.empty()
        || !(statesGeneralRule() || commit.quorum.members().isJoint() || lacksLeader))
        return {};
    const std::string count = serverCountWords(commit.quorum, commit.countedServers);
    if (!commit.downVoters.empty() && (commit.downVoters & commit.countedServers).empty()
        && commit.quorum.newVoters.empty() && !lacksLeader)
        return phrase("News", "%1 are enough, even with %2 down.")
            .arg(count, names(commit.downVoters));
    const std::string confirmed =
        (lacksLeader ? phrase("News", "%1 confirmed it, without the leader's copy.")
                     : phrase("News", "%1 confirmed it."))
            .arg(count);
    if (m_step.find<fact::Appended>() != nullptr) // The joint configuration was just committed.
        return followedBy(confirmed, phrase("News", "%1 appends the new one.").arg(actorName()));
    const bool isWritten =
        commit.isInLedger && !m_captionOptions.isLedgerBehind && statesGeneralRule();
    return followedBy(confirmed,
                      isWritten ? phrase("News", "It is in leader_logs.db.") : std::string());
}

News CaptionWriter::captionFor(const fact::Committed &last) const
{
    fact::Committed commit = last;
    for (auto each = m_titleFacts.rbegin() + 1; each != m_titleFacts.rend(); ++each) {
        const auto &earlier = std::get<fact::Committed>((*each)->body);
        if (commit.commandCount == 0 && earlier.commandCount > 0)
            commit.entry = earlier.entry;
        commit.from = earlier.from;
        commit.commandCount += earlier.commandCount;
        commit.includesOlderTerm = earlier.includesOlderTerm;
        commit.learnedCommand = earlier.learnedCommand;
        commit.formerVoters =
            earlier.resultingVoters.empty() ? commit.formerVoters : earlier.formerVoters;
        commit.newLearners =
            commit.resultingVoters.empty() ? earlier.newLearners : commit.newLearners;
        commit.resultingVoters =
            commit.resultingVoters.empty() ? earlier.resultingVoters : commit.resultingVoters;
    }
    const bool needsReason = commit.includesOlderTerm || !commit.resultingVoters.empty()
                             || !commit.learnedCommand.text.empty();
    if (commit.commandCount > 1)
        return {phrase("News", "%1 commands are committed, up to %2.")
                    .arg(numeral(commit.commandCount), nounOf(commit.entry, m_names)),
                needsReason ? reasonOf(commit) : std::string()};
    return {asSentence(phrase("News", "%1 is committed").arg(nounOf(commit.entry, m_names))),
            reasonOf(commit)};
}

News CaptionWriter::captionFor(const fact::Recommitted &commit) const
{
    return {
        phrase("News", "%1 raises its commitIndex to %2.").arg(actorName(), numeral(commit.index)),
        phrase("News", "That index was committed before.")};
}

News CaptionWriter::captionFor(const fact::LearnedCommit &learned) const
{
    return {singularOrPlural(phrase("News", "%1 learns that %2 is committed."),
                             phrase("News", "%1 learn that %2 is committed."))
                .arg(followerNames(), nounOf(learned.entry, m_names)),
            onlyIfStatingGeneralRule(
                phrase("News", "A later message from %1 says so.").arg(name(learned.leader)))};
}

News CaptionWriter::captionFor(const fact::LearnedRemoval &) const
{
    return {singularOrPlural(phrase("News", "%1 learns that it is removed from the voters."),
                             phrase("News", "%1 learn that they are removed from the voters."))
                .arg(actorNames())};
}

News CaptionWriter::captionFor(const fact::KeptEntries &kept) const
{
    return {phrase("News", "%1 keeps %2.")
                .arg(actorName(), diskEntriesWords(kept.index.next(), kept.lastIndex)),
            phrase("News", "A late message deletes nothing without a conflict.")};
}

News CaptionWriter::captionFor(const fact::RejectedStaleLeader &rejected) const
{
    return {singularOrPlural(phrase("News", "%1 rejects %2 as leader."),
                             phrase("News", "%1 reject %2 as leader."))
                .arg(actorNames(), name(rejected.leader)),
            phrase("News", "Term %1 has begun.").arg(numeral(rejected.currentTerm))};
}

std::string CaptionWriter::reasonOf(const fact::FailedConsistencyCheck &refused)
{
    const Phrase why = refused.followerTermAtPrevIndex == Term{}
                           ? phrase("News", "Entry %1 is missing there.")
                           : phrase("News", "Entry %1 has term %2 there, not %3.");
    return why.arg(numeral(refused.prevLogIndex), numeral(refused.followerTermAtPrevIndex),
                   numeral(refused.prevLogTerm));
}

News CaptionWriter::captionFor(const fact::FailedConsistencyCheck &refused) const
{
    const Phrase what = refused.isHeartbeat && m_hasBuiltInServers
                            ? phrase("News", "a heartbeat from %1")
                            : phrase("News", "a message from %1");
    return {singularOrPlural(phrase("News", "%1 refuses %2."), phrase("News", "%1 refuse %2."))
                .arg(followerNames(), what.arg(name(refused.leader))),
            reasonOf(refused)};
}

std::string conflictHintWords(const fact::LoweredNextIndex &lowered, const std::string &follower)
{
    if (lowered.conflictHintIndex == Index{})
        return {};
    if (lowered.to != lowered.conflictHintIndex) {
        if (lowered.conflictHintTerm == Term{} || lowered.to == lowered.matchIndex.next())
            return {}; // The leader went back only as far as matchIndex allows.
        return phrase("News",
                      "%1 has hinted at term %2, which ends at entry %3 in the leader's log.")
            .arg(follower, numeral(lowered.conflictHintTerm), numeral(lowered.to.previous()));
    }
    if (lowered.conflictHintTerm != Term{})
        return phrase("News", "%1 has hinted that its term %2 begins at entry %3.")
            .arg(follower, numeral(lowered.conflictHintTerm), numeral(lowered.conflictHintIndex));
    if (lowered.conflictHintIndex == Index{1})
        return phrase("News", "%1 has hinted that its log is empty.").arg(follower);
    return phrase("News", "%1 has hinted that its log ends at entry %2.")
        .arg(follower, numeral(lowered.conflictHintIndex.previous()));
}

News CaptionWriter::captionFor(const fact::LoweredNextIndex &lowered) const
{
    NodeSet all;
    for (const StoryFact *each : m_titleFacts)
        all.insert(std::get<fact::LoweredNextIndex>(each->body).follower);
    const std::string hint = conflictHintWords(
        lowered, all.size() > 1 ? std::string(phrase("News", "Each")) : name(lowered.follower));
    return {phrase("News", "%1 goes back to entry %2 for %3.")
                .arg(actorName(), numeral(lowered.to), names(all)),
            hint.empty()
                ? onlyIfStatingGeneralRule(phrase("News", "Its nextIndex was only a guess."))
                : hint};
}

std::string CaptionWriter::reasonOf(const fact::DeletedEntries &deleted) const
{
    if (deleted.committedCopyIndex != Index{} && deleted.from == deleted.to)
        return phrase("News", "A second copy is committed as entry %1.")
            .arg(numeral(deleted.committedCopyIndex));
    if (!deleted.leader.isServer() || deleted.newTerm == Term{}
        || deleted.newTerm == deleted.entry.term)
        return {};
    const Phrase uncommitted =
        deleted.from == deleted.to
            ? phrase("News", "That entry is not committed. %1 has one of term %2 there.")
            : phrase("News", "Those are not committed. %1 has an entry of term %2 there.");
    return (deleted.wasUncommitted ? uncommitted
                                   : phrase("News", "%1 has an entry of term %2 there."))
        .arg(name(deleted.leader), numeral(deleted.newTerm));
}

News CaptionWriter::captionFor(const fact::DeletedEntries &deleted) const
{
    NodeSet caughtUpServers;
    for (const StoryFact &one : m_step.facts)
        if (one.isCaptioned() && one.as<fact::CaughtUp>())
            caughtUpServers.insert(one.who);
    if (caughtUpServers == m_actors && hasOneActor() && deleted.committedCopyIndex != Index{}
        && deleted.leader.isServer())
        return {
            phrase("News", "%1 deletes %2 and catches up with %3.") // The detail names no leader.
                .arg(actorName(), nounOf(deleted), name(deleted.leader)),
            reasonOf(deleted)};
    const Phrase title =
        caughtUpServers == m_actors
            ? singularOrPlural(phrase("News", "%1 deletes %2 and catches up."),
                               phrase("News", "%1 delete %2 and catch up."))
            : singularOrPlural(phrase("News", "%1 deletes %2."), phrase("News", "%1 delete %2."));
    return {title.arg(followerNames(), nounOf(deleted)), reasonOf(deleted)};
}

News CaptionWriter::captionFor(const fact::CaughtUp &caughtUp) const
{
    const std::string entries = diskEntriesWords(caughtUp.from, caughtUp.to);
    if (!caughtUp.matchesLeaderLog || caughtUp.isUncommittedOlderTerm)
        return {storedEntriesTitle(entries),
                caughtUp.isUncommittedOlderTerm && caughtUp.matchesLeaderLog ? olderTermRuleWords()
                                                                             : std::string()};
    if (!serversStillSaving().empty())
        return {storedEntriesTitle(entries),
                phrase("News", "%1 has sent the missing entries.").arg(name(caughtUp.leader))};
    return {
        singularOrPlural(phrase("News", "%1 has caught up."), phrase("News", "%1 have caught up."))
            .arg(followerNames()),
        phrase("News", "%1 has sent the missing %2.").arg(name(caughtUp.leader), entries)};
}

News CaptionWriter::captionFor(const fact::ReceivingSnapshot &receiving) const
{
    return {phrase("News", "%1 begins to receive a snapshot from %2.")
                .arg(actorName(), name(receiving.leader)),
            receiving.followsOlderOne
                ? secondSnapshotWords(name(receiving.leader), receiving.index)
                : phrase("News", "It covers the log up to entry %1, and comes in chunks.")
                      .arg(numeral(receiving.index))};
}

News CaptionWriter::captionFor(const fact::InstalledSnapshot &installed) const
{
    const Phrase title = installed.isSaving ? phrase("News", "%1 is saving a snapshot from %2.")
                                            : phrase("News", "%1 installs a snapshot from %2.");
    if (installed.followsOlderOne && installed.uncommittedTo == Index{})
        return {title.arg(actorName(), name(installed.leader)),
                secondSnapshotWords(name(installed.leader), installed.index)};
    return {
        title.arg(actorName(), name(installed.leader)),
        installed.uncommittedTo == Index{}
            ? phrase("News", "It stands for the entries up to %1.").arg(numeral(installed.index))
            : phrase("News", "It replaces the uncommitted %1.")
                  .arg(diskEntriesWords(installed.uncommittedFrom, installed.uncommittedTo))};
}

News CaptionWriter::captionFor(const fact::SavedSnapshot &saved) const
{
    return {phrase("News", "%1 has saved the snapshot up to entry %2.")
                .arg(actorName(), numeral(saved.index))};
}

News CaptionWriter::captionFor(const fact::Compacted &compacted) const
{
    return {singularOrPlural(phrase("News", "%1 takes a snapshot up to entry %2."),
                             phrase("News", "%1 take snapshots up to entry %2."))
                .arg(actorNames(), numeral(compacted.index)),
            onlyIfStatingGeneralRule(phrase("News", "The log can drop those entries."))};
}

} // namespace flotilla
