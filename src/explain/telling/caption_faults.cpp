#include "explain/disk_facts.h"
#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"

#include <algorithm>
#include <map>

namespace flotilla {

namespace {

/// Lists what a server has lost, such as "term 2, its vote and entry 7".
std::string lostStateNoun(const fact::LostState &lostState)
{
    const bool keepsLog = lostState.lostUpToIndex == Index{};
    if (keepsLog && lostState.lostTerm == lostState.term)
        return phrase("News", "its vote of term %1").arg(numeral(lostState.lostTerm));
    DiskContent after{lostState.term, {}, {}, {}};
    DiskContent before{
        std::max(lostState.term, lostState.lostTerm), {}, lostState.lostUpToIndex, {}};
    if (lostState.lostVote.isServer())
        before.votedFor = lostState.lostVote;
    // Name the lost range of entries. If the log has not become shorter, name only its former last
    // entry. That happens when the saved log has other entries in place of the lost ones.
    if (!keepsLog)
        after.lastIndex = std::min(lostState.lastIndex, lostState.lostUpToIndex.previous());
    return newContentWords(after, before);
}

std::string lossSentenceOf(const fact::LostState &lostState, const std::string &who)
{
    using Cause = fact::LostState::Cause;
    const auto words = [&](const Phrase &sentence) {
        return sentence.arg(who, lostStateNoun(lostState));
    };
    switch (lostState.cause) {
    case Cause::Unsaved:
        return words(phrase("News", "%1 loses %2, not yet saved."));
    case Cause::WriteCache:
        return words(phrase("News", "%1 loses %2 with the disk's cache."));
    case Cause::DisabledRule:
        return words(phrase("News", "A rule is off: %1 loses %2."));
    case Cause::Damage:
        break;
    }
    return words(phrase("News", "%1 loses %2."));
}

/// Returns the server that a new partition isolates. The partition must have two sides: that
/// server, and two or more others. Returns an empty set otherwise, or if that server alone is a
/// majority.
NodeSet isolatedServerOf(const fact::NetworkChange &network)
{
    if (network.sides.size() != 2 || network.cutLinkCount == 0)
        return {};
    const auto [small, large] = std::ranges::minmax(network.sides, {}, &NodeSet::size);
    return small.size() == 1 && large.size() > 1 && network.majoritySide != small ? small
                                                                                  : NodeSet();
}

bool lacksMajority(const fact::FailedRetries &failedRetries)
{
    using Cause = fact::FailedRetries::Cause;
    return failedRetries.cause == Cause::TooFewRunning || failedRetries.cause == Cause::NoMajority
           || failedRetries.cause == Cause::LogsOutdated;
}

} // namespace

/// Returns sentences on the state that the servers of this step have lost, or "" if the step has no
/// loss to report. Servers with the same loss share a sentence.
std::string CaptionWriter::lostStateWords() const
{
    // More would not fit into the headline. The limit of servers applies to several sentences.
    constexpr std::size_t kMostSentences = 2;
    constexpr std::size_t kMostServers = 3;
    std::map<NodeId, const fact::LostState *> losses;
    for (const StoryFact &one : m_step.facts)
        if (const auto *lostState = one.as<fact::LostState>(); lostState && one.isCaptioned())
            losses[one.who] = lostState;
    std::vector<std::string> sentences;
    NodeSet told;
    for (const auto &[id, lostState] : losses) {
        if (told.contains(id))
            continue;
        const std::string loss = lossSentenceOf(*lostState, {});
        const NodeSet alike = NodeSet::first(m_names.servers.size()).where([&](NodeId other) {
            return losses.contains(other) && lossSentenceOf(*losses.at(other), {}) == loss;
        });
        told = told | alike;
        sentences.push_back(alike.size() == 1
                                ? lossSentenceOf(*lostState, name(id))
                                : capitalised(lossSentenceOf(
                                    *lostState, phrase("News", "each of %1").arg(names(alike)))));
    }
    if (sentences.size() > kMostSentences || (sentences.size() > 1 && told.size() > kMostServers))
        return phrase("News", "%1 lose a part of their state.").arg(names(told));
    std::string words;
    for (const std::string &sentence : sentences)
        words = followedBy(words, sentence);
    return words;
}

/// Returns a sentence on the lost votes of this step that had never left their servers, or "".
std::string CaptionWriter::unsentVotesWords() const
{
    NodeSet voters;
    NodeId candidate;
    for (const StoryFact &one : m_step.facts)
        if (const auto *lostState = one.as<fact::LostState>();
            lostState && lostState->isVoteUnsent) {
            voters.insert(one.who);
            candidate = lostState->lostVote;
        }
    if (voters.empty())
        return {};
    if (!hasOneActor())
        return (voters.size() == 1 ? phrase("News", "The vote of %1 was never sent.")
                                   : phrase("News", "The votes of %1 were never sent."))
            .arg(names(voters));
    return voters.contains(candidate)
               ? std::string(phrase("News", "Its requests for votes were never sent."))
               : phrase("News", "Its vote for %1 was never sent.").arg(name(candidate));
}

std::string CaptionWriter::noMajorityWords(const fact::MajorityOutlook &outlook) const
{
    using State = fact::MajorityOutlook::State;
    if (outlook.state == State::TooFewRunning)
        return phrase("News", "With %1 running, there is no majority.")
            .arg(serverCountWords(outlook.quorum, outlook.running));
    if (outlook.state == State::LogsOutdated)
        return phrase("News", "Only servers with outdated logs reach a majority.");
    return hasNonVoters(outlook.quorum)
               ? phrase("News", "No voter can get answers from a majority now.")
               : phrase("News", "No server can get answers from a majority now.");
}

std::string CaptionWriter::majorityOutlookWords() const
{
    const auto *outlook = m_step.find<fact::MajorityOutlook>();
    if (outlook == nullptr || outlook->state == fact::MajorityOutlook::State::Uncertain)
        return {};
    if (outlook->lacksMajority())
        return noMajorityWords(*outlook);
    return phrase("News", "A majority can work again.");
}

std::string CaptionWriter::titleOf(const fact::Health &health) const
{
    using Change = fact::Health::Change;
    std::string who = actorNames();
    if (hasOneActor() && health.wasLeader)
        who = phrase("News", "%1, the leader,").arg(who);
    else if (hasOneActor() && health.wasCandidate)
        who = phrase("News", "%1, a candidate,").arg(who);
    const auto title = [&](const Phrase &one, const Phrase &several) {
        return singularOrPlural(one, several).arg(who);
    };
    switch (health.change) {
    case Change::Crash:
        return title(phrase("News", "%1 crashes."), phrase("News", "%1 crash."));
    case Change::Stop:
        return title(phrase("News", "%1 is stopped."), phrase("News", "%1 are stopped."));
    case Change::PowerFailure:
        return title(phrase("News", "%1 loses power."), phrase("News", "%1 lose power."));
    case Change::Pause:
        return title(phrase("News", "%1 is paused."), phrase("News", "%1 are paused."));
    case Change::StopsReplying:
        return phrase("News", "No reply comes from %1.").arg(actorNames());
    case Change::RepliesAgain:
        return phrase("News", "Replies come from %1 again.").arg(actorNames());
    case Change::Damage:
        return phrase("News", "Saved state is damaged on %1.").arg(who);
    case Change::RestartRefused:
        return phrase("News", "%1 cannot restart.").arg(who);
    case Change::Rebuild:
        return phrase("News", "The leader's log is copied to %1.").arg(who);
    case Change::Start:
        return title(phrase("News", "%1 starts."), phrase("News", "%1 start."));
    case Change::Resume:
        return title(phrase("News", "%1 resumes."), phrase("News", "%1 resume."));
    case Change::Restart:
        break;
    }
    return title(phrase("News", "%1 restarts."), phrase("News", "%1 restart."));
}

/// Returns a sentence on what a crash or a power failure means for the other servers, or "".
std::string CaptionWriter::crashEffectWords(const fact::Health &health) const
{
    const auto *lastCommand = m_step.find<fact::LeadersLastCommand>();
    if (lastCommand != nullptr && !lastCommand->isCommitted)
        return phrase("News", "%1 is not committed. The next leader's log decides.")
            .arg(nounOf(lastCommand->entry, m_names));
    const bool hasHitLeader = std::ranges::any_of(m_titleFacts, [](const StoryFact *each) {
        return std::get<fact::Health>(each->body).wasLeader;
    });
    NodeSet candidates;
    for (const StoryFact *each : m_titleFacts)
        if (std::get<fact::Health>(each->body).wasCandidate)
            candidates.insert(each->who);
    if (!hasHitLeader && !candidates.empty())
        return singularOrPlural(phrase("News", "That ends its election."),
                                phrase("News", "That ends the election of %1."))
            .arg(names(candidates));
    if (!hasHitLeader)
        return health.change == fact::Health::Change::Crash && !m_step.find<fact::MajorityOutlook>()
                   ? onlyIfStatingGeneralRule(phrase("News", "A majority can go on."))
                   : std::string();
    return followedBy(phrase("News", "The heartbeats stop."),
                      lastCommand
                          ? phrase("News", "%1 is safe.").arg(nounOf(lastCommand->entry, m_names))
                          : std::string());
}

std::string CaptionWriter::reasonOf(const fact::Health &health) const
{
    using Change = fact::Health::Change;
    if (std::string loss = lostStateWords(); !loss.empty())
        return followedBy(loss, unsentVotesWords());
    if (health.change == Change::RestartRefused)
        return phrase("News", "With a damaged file, it could break a promise.");
    if (std::string outlook = majorityOutlookWords();
        !outlook.empty() && health.change != Change::Damage && health.change != Change::Stop)
        return outlook;
    switch (health.change) {
    case Change::Crash:
    case Change::PowerFailure:
        return crashEffectWords(health);
    case Change::Stop:
        return phrase("News", "The committed members do not include %1.").arg(actorNames());
    case Change::Pause:
        return onlyIfStatingGeneralRule(
            phrase("News", "A paused server keeps its state, but handles nothing."));
    case Change::Start:
        return onlyIfStatingGeneralRule(
            phrase("News", "A new server waits until it is made a member."));
    case Change::Restart:
        return onlyIfStatingGeneralRule(phrase("News", "Term, vote and log come from the disk."));
    case Change::Resume:
    case Change::StopsReplying:
    case Change::RepliesAgain:
    case Change::Damage:
    case Change::RestartRefused:
    case Change::Rebuild:
        break;
    }
    return {};
}

News CaptionWriter::captionFor(const fact::Health &health) const
{
    const auto *drop = m_step.find<fact::GenericAction>();
    if (drop == nullptr)
        return {titleOf(health), reasonOf(health)};
    const std::string loss =
        m_actors.size() == 1
            ? phrase("News", "Its messages are lost.")
            : phrase("News", "The messages of %1 are lost.").arg(name(drop->sender));
    return {titleOf(health), followedBy(loss, reasonOf(health))};
}

std::string CaptionWriter::titleOf(const fact::NetworkChange &network) const
{
    if (const NodeSet alone = isolatedServerOf(network); !alone.empty())
        return phrase("News", "%1 is cut off.").arg(names(alone));
    if (!network.sides.empty()) {
        std::vector<std::string> sides;
        sides.reserve(network.sides.size());
        for (const NodeSet side : network.sides)
            sides.push_back(side.size() > 5 ? names(side) : m_names.of(side, " "));
        return phrase("News", "The network is divided: %1.").arg(joinedWords(sides, " | "));
    }
    if (network.isFullyHealed)
        return phrase("News", "All links are healed.");
    const std::string link = (network.isOneWay ? phrase("Action", "the link from %1 to %2")
                                               : phrase("Action", "the link between %1 and %2"))
                                 .arg(name(network.from), name(network.to));
    if (network.cutLinkCount > 0)
        return asSentence(
            network.cutLinkCount == 1
                ? phrase("News", "%1 is cut").arg(link)
                : phrase("News", "%1 links are cut").arg(numeral(network.cutLinkCount)));
    return asSentence(
        network.healedLinkCount == 1
            ? phrase("News", "%1 is healed").arg(link)
            : phrase("News", "%1 links are healed").arg(numeral(network.healedLinkCount)));
}

std::string CaptionWriter::reasonOf(const fact::NetworkChange &network) const
{
    const auto *outlook = m_step.find<fact::MajorityOutlook>();
    if (outlook != nullptr && outlook->lacksMajority())
        return majorityOutlookWords();
    if (network.cutOffLeader.isServer())
        return phrase("News", "The leader %1 has no majority now.").arg(name(network.cutOffLeader));
    if (!network.majoritySide.empty() && !isolatedServerOf(network).empty())
        return phrase("News", "The others are still a majority.");
    if (!network.majoritySide.empty())
        return phrase("News", "Only the side of %1 has a majority.")
            .arg(name(firstServerOf(network.majoritySide)));
    return majorityOutlookWords();
}

News CaptionWriter::captionFor(const fact::NetworkChange &network) const
{
    return {titleOf(network), reasonOf(network)};
}

std::string CaptionWriter::noLeaderWords(const fact::FailedRetries &failedRetries) const
{
    if (const NodeSet blocked = failedRetries.slowSavers; !blocked.empty())
        return (blocked.size() == 1
                    ? phrase("News", "%1 leads, but %2 is blocked by its save.")
                    : phrase("News", "%1 leads, but %2 are blocked by their saves."))
            .arg(name(failedRetries.leader), names(blocked));
    if (!failedRetries.serverLackingReplies.isServer())
        return phrase("News", "No leader works yet.");
    return (failedRetries.heartbeatsPreventElection
                ? phrase("News",
                         "No majority can answer %1, but its heartbeats prevent an election.")
                : phrase("News", "%1 leads, but no majority can answer it."))
        .arg(name(failedRetries.serverLackingReplies));
}

/// Returns the title of a summary step, which stands for repeated failed elections or requests. The
/// latest try has only just begun, so the wording must stay true even if that try succeeds. A
/// first try that may win is told as the start of its election.
std::string CaptionWriter::titleOf(const fact::FailedRetries &failedRetries) const
{
    using Cause = fact::FailedRetries::Cause;
    if (m_titleFacts.back()->who.isClient()) {
        const std::string command = commandNoun(failedRetries.command.asCommand());
        if (failedRetries.isCommitted)
            return phrase("News", "%1 keeps sending %2, which is committed already.")
                .arg(actorName(), command);
        return lacksMajority(failedRetries) || !failedRetries.slowSavers.empty()
                   ? phrase("News", "%1 waits for a majority.").arg(command)
                   : phrase("News", "%1 keeps sending %2.").arg(actorName(), command);
    }
    if (lacksMajority(failedRetries))
        return phrase("News", "No candidate can win.");
    if (failedRetries.cause != Cause::CutOff && failedRetries.cause != Cause::LeaderExists)
        return m_step.secondTryMoment > 0
                   ? std::string(phrase("News", "No candidate has won yet."))
                   : candidacyTitle(failedRetries.triedTerm, failedRetries.isPreVote);
    // Refer to the candidate's whole side of the partition, because the step also counts the tries
    // of those that start an election later.
    if (failedRetries.cause == Cause::CutOff
        && failedRetries.candidates != failedRetries.reachableServers
        && !failedRetries.reachesElectableServer)
        return phrase("News", "%1 alone cannot elect a leader.")
            .arg(names(failedRetries.reachableServers));
    return (failedRetries.candidates.size() == 1 ? phrase("News", "%1 keeps trying.")
                                                 : phrase("News", "%1 keep trying."))
        .arg(names(failedRetries.candidates));
}

std::string CaptionWriter::reasonOf(const fact::FailedRetries &failedRetries) const
{
    using Cause = fact::FailedRetries::Cause;
    using State = fact::MajorityOutlook::State;
    const std::string term = numeral(failedRetries.term);
    switch (failedRetries.cause) {
    case Cause::CutOff:
        return (failedRetries.serverLackingReplies.isServer()
                    ? phrase("News", "Requests get through, but too few answers can return.")
                    : phrase("News", "%1 voters are too few."))
            .arg(countWords(failedRetries.quorum, failedRetries.reachableServers));
    case Cause::LeaderExists:
        return phrase("News", "But %1 still leads.").arg(name(failedRetries.leader));
    case Cause::SplitVote:
        return (failedRetries.hasEqualTimeouts
                    ? phrase("News", "The timeouts are equal, so the votes of term %1 were split.")
                    : phrase("News", "The votes of term %1 were split."))
            .arg(term);
    case Cause::VotesLate:
        return phrase("News", "In term %1, too few votes came in time.").arg(term);
    case Cause::VotesDropped:
        if (failedRetries.droppedVoters.empty())
            return phrase("News", "In term %1, requests or votes were lost.").arg(term);
        return (failedRetries.droppedVoters.size() == 1
                    ? phrase("News", "In term %1, the vote of %3 for %2 was lost.")
                    : phrase("News", "In term %1, the votes of %3 for %2 were lost."))
            .arg(term, names(failedRetries.candidates), names(failedRetries.droppedVoters));
    case Cause::MessagesHeld:
        return phrase("News", "Requests and votes wait to be delivered.");
    case Cause::SlowSaves:
        return slowSavesWords(failedRetries.term, failedRetries.slowSavers,
                              failedRetries.isSplitAmongOthers);
    case Cause::TooFewRunning:
        if (m_titleFacts.back()->who.isClient())
            return phrase("News", "Too many servers are down. Restart them.");
        return noMajorityWords(
            {State::TooFewRunning, failedRetries.reachableServers, failedRetries.quorum});
    case Cause::NoMajority:
        return noMajorityWords(
            {State::Partitioned, failedRetries.reachableServers, failedRetries.quorum});
    case Cause::LogsOutdated:
        return noMajorityWords(
            {State::LogsOutdated, failedRetries.reachableServers, failedRetries.quorum});
    case Cause::NoLeader:
        return noLeaderWords(failedRetries);
    case Cause::NoAnswer:
        for (const StoryFact &one : m_step.facts)
            if (const auto *sent = one.as<fact::SentCommand>();
                sent && one.who == m_titleFacts.back()->who)
                return reasonOf(*sent);
        break;
    case Cause::NoWinner:
        if (m_step.secondTryMoment == 0) // Otherwise the title says this.
            return phrase("News", "No candidate has won yet.");
        break;
    }
    return {};
}

News CaptionWriter::captionFor(const fact::FailedRetries &failedRetries) const
{
    // Say how many tries follow the step's first one. A text such as "5 tries" would look like the
    // total, but `failedTries` does not include the tries that other steps describe.
    std::string count;
    if (m_step.failedTries == 2)
        count = phrase("News", "One more try follows.");
    else if (m_step.failedTries > 2)
        count = phrase("News", "%1 more tries follow.").arg(numeral(m_step.failedTries - 1));
    return {titleOf(failedRetries), followedBy(reasonOf(failedRetries), count)};
}

} // namespace flotilla
