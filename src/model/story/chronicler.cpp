#include "model/story/chronicler.h"

#include "model/durations.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

StoryMemory memoryAtStart(const Chronicler::Scene &scene, Index committed)
{
    StoryMemory memory;
    memory.committed = std::max(committed, highestCommitOf(scene.servers));
    memory.assumptionsHold =
        std::ranges::all_of(scene.options, &RuleSet::empty, &RaftOptions::broken);
    for (const ServerView &server : scene.servers) {
        const Status &status = server.status;
        if (status.votedFor && status.votedFor->isServer()) {
            TermVotes::CandidateVotes &chosen =
                memory.findOrAddVotes(status.currentTerm).candidates.at(status.votedFor->value);
            chosen.granted.insert(server.id);
            if (status.votedFor != server.id)
                chosen.responded.insert(server.id);
        }
        if (server.leads())
            memory.findOrAddVotes(status.currentTerm).winners.insert(server.id);
    }
    return memory;
}

LeaderLoss lossOfLeader(const ServerView &former, ServerOptions options)
{
    if (!former.up)
        return LeaderLoss::Crash;
    if (!former.leads())
        return LeaderLoss::StepDown;
    if (former.paused)
        return LeaderLoss::Pause;
    return canAct(former, options) ? LeaderLoss::LostMajority : LeaderLoss::None;
}

/// Marks every commit in `facts` as written to the ledger. One turn can have two commits: that of a
/// joint configuration, and that of the new configuration.
void markAsInLedger(std::vector<StoryFact> &facts)
{
    for (StoryFact &fact : facts)
        if (auto *commit = std::get_if<fact::Committed>(&fact.body))
            commit->isInLedger = true;
}

} // namespace

Chronicler::Chronicler(Scene scene, Instant now, Index committed)
    : m_scene(std::move(scene)), m_builder(memoryAtStart(m_scene, committed)), m_now(now)
{
    copyStateFromScene();
    trackWorkingLeader(0);
}

Chronicler::Chronicler(Scene scene, const Timeline &before, std::uint64_t moment)
    : m_scene(std::move(scene)), m_builder(before.story(), moment)
{
    // A save that has ended in this instant may still explain the next events.
    const ClusterView earlier =
        before.at(before.lastUpTo(Instant{before.moment(moment).at.micros - 1}));
    for (const ServerView &one : earlier.servers)
        trackBlockingSave(one);
    copyStateFromScene();
    if (const auto action = before.previous(moment + 1, Mark::Act))
        m_lastActionAt = before.moment(*action).at;
    for (const ClientView &client : m_scene.clients)
        if (const auto wait =
                client.status.open ? waitForAnswer(before, moment, client.id) : std::nullopt)
            m_clients.at(client.id.clientPlace()).commandSentAt = wait->from;
}

void Chronicler::copyStateFromScene()
{
    m_beforeAction.assign(m_scene.links, m_scene.options, m_scene.servers);
    for (const ServerView &one : m_scene.servers) {
        m_statuses.at(one.id.value) = one.status;
        trackBlockingSave(one);
        if (one.leader && one.status.role == Role::Follower)
            m_leaderContacts.at(one.id.value) = {*one.leader, one.timer.set};
    }
    for (const ClientView &client : m_scene.clients)
        m_clients.at(client.id.clientPlace()) = {
            .lastAskedServer = client.status.server,
            .isPausingAfterRedirect = client.status.redirectedFrom == client.status.server,
            .queuedCommands = client.status.waiting};
}

std::shared_ptr<const RunStory> Chronicler::story()
{
    return m_builder.publish();
}

const RaftOptions &Chronicler::optionsOf(NodeId id) const
{
    return optionsIn(m_scene.options, id);
}

bool Chronicler::assumptionsHold() const
{
    return memory().assumptionsHold && hasBuiltInServers()
           && std::ranges::none_of(m_scene.servers, [](const ServerView &one) {
                  return one.disk && one.disk->options.hasCache();
              });
}

bool Chronicler::isRuleOff(NodeId id, Rule rule) const
{
    return optionsOf(id).broken.contains(rule);
}

void Chronicler::addBreach(NodeId id, const fact::RuleBreach &breach)
{
    if (!isRuleOff(id, breach.rule) || m_turn.isForged)
        return;
    add(id, breach);
    if (m_turnFacts.size() == 1 && m_turnFacts.back().groupKey() == memory().of(id).lastBreachKey)
        m_turnFacts.pop_back();
}

/// Continues the last summary step, opens a new one, or adds no fact. A new cause (see
/// ElectionRounds::isNewCause()) gets a caption at once.
///
/// For other causes, two limits keep summary steps rare. Retries that already have a summary step
/// must wait for kMostUncaptionedRounds uncaptioned tries since the last step began. And only a
/// client's summary step may directly follow another one, because a waiting client matters more
/// than elections. The exception is the first summary step of cut-off candidates, whose terms would
/// otherwise rise without a word.
void Chronicler::addFailedRetry(NodeId who, fact::FailedRetries failedRetries, bool hasSummaryStep)
{
    constexpr std::uint32_t kMostUncaptionedRounds = 8;
    const StoryMemory::LastStep &lastStep = memory().lastStep;
    const bool isNewCause = memory().elections.isNewCause(failedRetries.cause);
    const bool continues =
        !isNewCause && StoryFact{0, m_now, who, {}, failedRetries}.groupKey() == lastStep.groupKey;
    const bool isFirstCutOff =
        failedRetries.cause == fact::FailedRetries::Cause::CutOff && !hasSummaryStep;
    const bool mayFollow = lastStep.rounds == 0 || (isFirstCutOff && lastStep.isClientStep)
                           || (who.isClient() && !(hasSummaryStep && lastStep.isClientStep));
    const bool isDue =
        mayFollow && (!hasSummaryStep || lastStep.uncaptionedRetryCount >= kMostUncaptionedRounds);
    failedRetries.rounds = continues ? lastStep.rounds + 1 : 1;
    if (continues || isDue || isNewCause)
        add(who, std::move(failedRetries), !continues);
}

NodeSet Chronicler::reachableFrom(NodeId id) const
{
    return reachableServersOf(id, m_scene.servers, m_scene.links);
}

fact::Quorum Chronicler::quorumOf(const ServerView &server, const Status &status) const
{
    const auto members = server.log.membersAt(
        server.traits.actsOnCommittedMembers ? status.commitIndex : status.lastLogIndex);
    return fact::Quorum::of(members ? members->configuration : Configuration{m_scene.firstVoters},
                            optionsOf(server.id).broken);
}

bool Chronicler::needsSendingOf(const Message &message)
{
    return message.from.isClient() || message.to.isClient()
           || std::holds_alternative<RequestVote>(message.body)
           || std::holds_alternative<RequestVoteReply>(message.body);
}

void Chronicler::take(const Event &event)
{
    m_now = event.at;
    if (event.node.isServer() && event.status != nullptr) {
        handleServerEvent(event);
    } else if (const auto *action = std::get_if<what::Act>(&event.body)) {
        handleAction(*action);
    } else if (const auto *drop = std::get_if<what::Drop>(&event.body)) {
        recordDroppedVote(*drop);
        recordDroppedEntries(*drop);
        if (auto *redirected = findInTurn<fact::Redirected>();
            redirected && redirected->client == drop->message->to)
            redirected->isReplyDropped = true;
        if (isCurrentActionOneOf<act::Drop>())
            countAffectedMessage(*drop->message);
    } else if (const auto *dup = std::get_if<what::Dup>(&event.body)) {
        if (isCurrentActionOneOf<act::Duplicate>())
            countAffectedMessage(*dup->message);
    } else if (const auto *inject = std::get_if<what::Inject>(&event.body)) {
        handleInjectedMessage(*inject->message);
    } else if (const auto *violated = std::get_if<what::Violated>(&event.body)) {
        const Violation &it = violated->violation;
        add({}, fact::Violated{it.property, static_cast<std::uint32_t>(it.kind), it.arguments});
    } else if (event.node.isClient()) {
        handleClientEvent(event);
    }
}

void Chronicler::handleServerEvent(const Event &event)
{
    const NodeId id = event.node;
    Status &known = m_statuses.at(id.value);
    const ServerEventContext change{server(id), known, *event.status, event.body,
                                    std::get_if<what::Receive>(&event.body)};
    if (change.received == nullptr && recordHealthChange(change)) {
        known = change.after;
        return;
    }
    if (change.received == nullptr && diskEventIn(event.body) != nullptr) {
        m_turn.mayChangeLeader = true; // A slow save may block or unblock a server.
        trackBlockingSave(change.server);
        recordIfSnapshotSaved(change);
        return;
    }
    checkTransferTimeout(change);
    const std::size_t factsBefore = m_turnFacts.size();
    recordRoleChange(change);
    const Index firstNew = recordDeletion(change);
    if (const auto *append = change.message<AppendEntries>()) {
        handleAppendEntries(change, *append, firstNew);
    } else if (const auto *request = change.message<RequestVote>()) {
        recordVote(change, *request);
    } else if (const auto *chunk = change.message<InstallSnapshot>()) {
        handleSnapshotChunk(change, *chunk);
    } else if (const auto *compact = std::get_if<what::Compact>(&event.body)) {
        const Index last = compact->lastIncludedIndex;
        const bool isEarly =
            last > change.after.commitIndex && isRuleOff(id, Rule::SnapshotApplied);
        // A removed server takes a snapshot only to remember its removal after a restart.
        const auto *yielded = findInTurn<fact::Yielded>();
        const bool keepsRemoval = findInTurn<fact::LearnedRemoval>() != nullptr
                                  || (yielded && yielded->cause == fact::Yielded::Cause::Removed);
        add(id, fact::Compacted{last},
            isEarly || (!keepsRemoval && (!memory().captionsOnlyCommits() || m_turn.isAction)));
        if (isEarly)
            addBreach(id, {.rule = Rule::SnapshotApplied, .index = last});
    } else if (const auto *givenUp = std::get_if<what::GiveUpChange>(&event.body)) {
        add(id, abortedWaitOf(id, givenUp->silent, memory().votersRequestedAt, false));
    } else if (const auto *send = std::get_if<what::Send>(&event.body)) {
        recordIfVoteSent(*send->message);
    } else if (std::holds_alternative<what::Ledger>(event.body)) {
        markAsInLedger(m_turnFacts);
    }
    recordIfFromFormerLeader(change, factsBefore);
    handleClientTraffic(change);
    if (change.after.role == Role::Leader)
        handleLeaderEvent(change);
    checkReplyRules(change);
    trackLeaderContact(change);
    known = change.after;
}

/// Removes the captions of minor facts, such as learning of a commit, if the same turn has a
/// captioned main fact that is more important. A violation does not count as such a fact.
void Chronicler::uncaptionMinorFacts()
{
    const auto isMinor = [](const StoryFact &one) {
        if (const auto *yielded = one.as<fact::Yielded>())
            return !yielded->wasLeader;
        return one.as<fact::LearnedCommit>() || one.as<fact::KeptEntries>();
    };
    const bool hasOther = std::ranges::any_of(m_turnFacts, [&](const StoryFact &one) {
        return one.isCaptioned() && !one.isSupporting() && !isMinor(one)
               && !one.as<fact::Violated>();
    });
    if (!hasOther)
        return;
    std::vector<StoryFact> stepDowns;
    for (StoryFact &one : m_turnFacts) {
        if (!isMinor(one))
            continue;
        if (one.isCaptioned() && one.as<fact::Yielded>())
            stepDowns.push_back(one);
        one.stepRole = StoryFact::StepRole::Uncaptioned;
    }
    for (const StoryFact &stepDown : stepDowns)
        addConcession(stepDown);
}

/// Keeps the end of a candidacy in the story after uncaptionMinorFacts() has removed the caption of
/// the candidate's `stepDown`. Inserts a fact::Conceded behind the captioned fact of the same turn
/// that tells how this server has handled the leader's entries or snapshot. Does nothing if there
/// is no such fact, or if the message is forged.
void Chronicler::addConcession(const StoryFact &stepDown)
{
    const auto mainFact = std::ranges::find_if(m_turnFacts, [&](const StoryFact &one) {
        return one.who == stepDown.who && one.isCaptioned()
               && (one.as<fact::Stored>() || one.as<fact::CaughtUp>()
                   || one.as<fact::FailedConsistencyCheck>() || one.as<fact::DeletedEntries>()
                   || one.as<fact::ReceivingSnapshot>() || one.as<fact::InstalledSnapshot>()
                   || one.as<fact::LearnedRemoval>());
    });
    if (mainFact != m_turnFacts.end() && !m_turn.isForged)
        m_turnFacts.insert(mainFact + 1,
                           {0, stepDown.at, stepDown.who, StoryFact::StepRole::JoinsStep,
                            fact::Conceded{std::get<fact::Yielded>(stepDown.body).sender}});
}

/// Returns how much the captions of this turn may say. A forged message limits them to TitleOnly,
/// because the usual reasons do not apply. General rules of Raft may be stated only for the
/// built-in servers, and only if no rule is disabled.
StoryFact::CaptionDepth Chronicler::maxCaptionDepth() const
{
    if (m_turn.isForged)
        return StoryFact::CaptionDepth::TitleOnly;
    const bool hasAllRules =
        std::ranges::all_of(m_scene.options, &RuleSet::empty, &RaftOptions::broken);
    return hasAllRules && hasBuiltInServers() ? StoryFact::CaptionDepth::WithGeneralRule
                                              : StoryFact::CaptionDepth::WithReason;
}

void Chronicler::trackWorkingLeader(std::uint64_t moment)
{
    Reign next{moment, m_now};
    if (const ServerView *leader =
            workingLeaderAmong(m_scene.servers, m_scene.links, m_scene.options)) {
        next.leader = leader->id;
        next.term = leader->status.currentTerm;
    }
    if (m_builder.reigns().empty())
        return m_builder.add(next);
    const Reign &last = m_builder.reigns().back();
    if (last.leader == next.leader && last.term == next.term)
        return;
    if (last.isLed())
        next.formerLeaderLoss = lossOfLeader(server(last.leader), m_scene.options);
    m_builder.add(next);
}

void Chronicler::endTurn(std::uint64_t moment)
{
    // Copy each leader's nextIndex from the scene, because sending a message can change it without
    // an event. The engine reports sends between servers only if it has an event sink, such as a
    // trace.
    for (const ServerView &one : m_scene.servers)
        if (one.leads())
            m_statuses.at(one.id.value).nextIndex = one.status.nextIndex;
    if (m_turn.isAction)
        finishActionFacts();
    if (m_turn.unappendedRequest)
        recordReadOrDuplicate(*m_turn.unappendedRequest);
    if (!m_turnFacts.empty()) {
        recordMajorityOutlook();
        finishClientFacts();
        uncaptionMinorFacts();
        for (StoryFact &fact : m_turnFacts)
            fact.moment = moment;
        m_builder.add(m_turnFacts, maxCaptionDepth());
    }
    if (m_turn.mayChangeLeader)
        trackWorkingLeader(moment);
    m_logBeforeDeletion.reset();
    m_turn = {};
}

} // namespace flotilla
