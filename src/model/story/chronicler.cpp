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
    memory.isSafe = std::ranges::all_of(scene.options, &RuleSet::empty, &RaftOptions::broken);
    for (const ServerView &server : scene.servers) {
        const Status &status = server.status;
        if (status.votedFor && status.votedFor->isServer()) {
            Ballot::Candidacy &chosen =
                memory.openBallot(status.currentTerm).candidates.at(status.votedFor->value);
            chosen.given.insert(server.id);
            if (status.votedFor != server.id)
                chosen.asked.insert(server.id);
        }
        if (server.leads())
            memory.openBallot(status.currentTerm).winners.insert(server.id);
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
    return canAct(former, options) ? LeaderLoss::Majority : LeaderLoss::None;
}

/// One turn can have two commits: that of a joint configuration, and that of the new one.
void markAsInLedger(std::vector<StoryFact> &facts)
{
    for (StoryFact &fact : facts)
        if (auto *commit = std::get_if<fact::Committed>(&fact.body))
            commit->isInLedger = true;
}

} // namespace

Chronicler::Chronicler(Scene scene, Instant now, Index committed)
    : m_scene(std::move(scene)), m_book(memoryAtStart(m_scene, committed)), m_now(now)
{
    lookAround();
    followLeader(0);
}

Chronicler::Chronicler(Scene scene, const Timeline &before, std::uint64_t moment)
    : m_scene(std::move(scene)), m_book(before.story(), moment, before.moment(moment).at)
{
    lookAround();
    if (const auto action = before.previous(moment + 1, Mark::Act))
        m_actedAt = before.moment(*action).at;
    for (const ClientView &client : m_scene.clients)
        if (const auto wait =
                client.status.open ? waitForAnswer(before, moment, client.id) : std::nullopt)
            m_clients.at(client.id.clientPlace()).opened = wait->from;
}

void Chronicler::lookAround()
{
    m_links = m_scene.links;
    m_options = m_scene.options;
    for (const ServerView &one : m_scene.servers) {
        m_statuses.at(one.id.value) = one.status;
        if (one.leader && one.status.role == Role::Follower)
            m_heard.at(one.id.value) = {*one.leader, one.timer.set};
    }
    for (const ClientView &client : m_scene.clients)
        m_clients.at(client.id.clientPlace()) = {.asked = client.status.server,
                                                 .isPausing = client.status.redirectedFrom
                                                              == client.status.server,
                                                 .queued = client.status.waiting};
}

std::shared_ptr<const RunStory> Chronicler::story()
{
    Instant oldest = Instant::never();
    for (const ClientView &client : m_scene.clients)
        if (client.status.open)
            oldest = std::min(oldest, m_clients.at(client.id.clientPlace()).opened);
    m_book.setOldestOpenWait(oldest);
    return m_book.publish();
}

const RaftOptions &Chronicler::optionsOf(NodeId id) const
{
    return optionsIn(m_scene.options, id);
}

bool Chronicler::isSafe() const
{
    return memory().isSafe && showsAll()
           && std::ranges::none_of(m_scene.servers, [](const ServerView &one) {
                  return one.disk && one.disk->options.hasCache();
              });
}

bool Chronicler::isOff(NodeId id, Rule rule) const
{
    return optionsOf(id).broken.contains(rule);
}

void Chronicler::addBreach(NodeId id, const fact::Breach &breach)
{
    if (!isOff(id, breach.rule) || m_turn.isForged)
        return;
    add(id, breach);
    if (m_facts.size() == 1 && m_facts.back().deed() == memory().of(id).lastBreach)
        m_facts.pop_back();
}

/// Once a step has said that they repeat, rounds need a new one only if many go by without any.
/// A waiting client matters more than elections.
void Chronicler::addRound(NodeId who, fact::Stalled stall, bool isKnown)
{
    constexpr std::uint32_t kMostUntold = 8;
    const StoryMemory::LastStep &step = memory().step;
    const bool isNews = memory().elections.isNews(stall.cause);
    const bool continues = !isNews && StoryFact{0, m_now, who, {}, stall}.deed() == step.deed;
    const bool mayFollow = step.rounds == 0 || (who.isClient() && !(isKnown && step.isOfClient));
    const bool isDue = mayFollow && (!isKnown || step.untoldRounds >= kMostUntold);
    stall.rounds = continues ? step.rounds + 1 : 1;
    if (continues || isDue || isNews)
        add(who, std::move(stall), !continues);
}

NodeSet Chronicler::contacts(NodeId id) const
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

void Chronicler::take(const Event &event)
{
    m_now = event.at;
    if (event.node.isServer() && event.status != nullptr) {
        takeOfServer(event);
    } else if (const auto *action = std::get_if<what::Act>(&event.body)) {
        takeAction(*action);
    } else if (const auto *drop = std::get_if<what::Drop>(&event.body)) {
        takeVoteLost(*drop);
        takeEntriesLost(*drop);
        if (auto *redirected = pending<fact::Redirected>();
            redirected && redirected->client == drop->message->to)
            redirected->isLost = true;
        if (isActing<act::Drop>())
            countForAction(*drop->message);
    } else if (const auto *dup = std::get_if<what::Dup>(&event.body)) {
        if (isActing<act::Duplicate>())
            countForAction(*dup->message);
    } else if (const auto *inject = std::get_if<what::Inject>(&event.body)) {
        takeForgery(*inject->message);
    } else if (const auto *violated = std::get_if<what::Violated>(&event.body)) {
        const Violation &it = violated->violation;
        add({}, fact::Violated{it.property, static_cast<std::uint32_t>(it.kind), it.arguments});
    } else if (event.node.isClient()) {
        takeOfClient(event);
    }
}

void Chronicler::takeOfServer(const Event &event)
{
    const NodeId id = event.node;
    Status &known = m_statuses.at(id.value);
    const Change change{server(id), known, *event.status, event.body,
                        std::get_if<what::Receive>(&event.body)};
    if (change.received == nullptr && takeHealth(change)) {
        known = change.is;
        return;
    }
    if (change.received == nullptr && diskEventIn(event.body) != nullptr) {
        m_turn.mayChangeLeader = true; // a stall may begin or end
        return;
    }
    followTransfer(change);
    const std::size_t factsBefore = m_facts.size();
    takeRole(change);
    const Index firstNew = takeDeletion(change);
    if (const auto *append = change.message<AppendEntries>()) {
        takeEntries(change, *append, firstNew);
    } else if (const auto *request = change.message<RequestVote>()) {
        takeVote(change, *request);
    } else if (const auto *chunk = change.message<InstallSnapshot>();
               chunk && change.received->verdict == Verdict::Installed) {
        add(id, fact::Installed{change.sender(), chunk->lastIncludedIndex});
    } else if (const auto *compact = std::get_if<what::Compact>(&event.body)) {
        const Index last = compact->lastIncludedIndex;
        const bool isEarly = last > change.is.commitIndex && isOff(id, Rule::SnapshotApplied);
        add(id, fact::Compacted{last}, !memory().isBrief() || m_turn.isAction || isEarly);
        if (isEarly)
            addBreach(id, {.rule = Rule::SnapshotApplied, .index = last});
    } else if (const auto *givenUp = std::get_if<what::GiveUpChange>(&event.body)) {
        add(id, fact::GaveUp{givenUp->silent});
    } else if (std::holds_alternative<what::Ledger>(event.body)) {
        markAsInLedger(m_facts);
    }
    takeFormerLeader(change, factsBefore);
    takeClientTraffic(change);
    if (change.is.role == Role::Leader)
        takeOfLeader(change);
    checkReply(change);
    followTimer(change);
    known = change.is;
}

/// A small deed gets no step beside another deed of the same event.
void Chronicler::leaveOutSideEffects()
{
    const auto isSmall = [](const StoryFact &one) {
        if (const auto *yielded = one.as<fact::Yielded>())
            return !yielded->wasLeader;
        return one.as<fact::Learned>() || one.as<fact::Kept>();
    };
    const bool hasOther = std::ranges::any_of(m_facts, [&](const StoryFact &one) {
        return one.isTold() && !one.isCompanion() && !isSmall(one) && !one.as<fact::Violated>();
    });
    if (!hasOther)
        return;
    std::vector<StoryFact> stepDowns;
    for (StoryFact &one : m_facts) {
        if (!isSmall(one))
            continue;
        if (one.isTold() && one.as<fact::Yielded>())
            stepDowns.push_back(one);
        one.part = StoryFact::Part::Aside;
    }
    for (const StoryFact &stepDown : stepDowns)
        keepConcession(stepDown);
}

/// An election needs its ending. If the leader's message also makes the candidate store or refuse
/// entries, the caption of that deed says that it has given up.
void Chronicler::keepConcession(const StoryFact &stepDown)
{
    const auto deed = std::ranges::find_if(m_facts, [&](const StoryFact &one) {
        return one.who == stepDown.who && one.isTold()
               && (one.as<fact::Stored>() || one.as<fact::CaughtUp>() || one.as<fact::Refused>()
                   || one.as<fact::Deleted>() || one.as<fact::Installed>());
    });
    if (deed != m_facts.end() && !m_turn.isForged)
        m_facts.insert(deed + 1, {0, stepDown.at, stepDown.who, StoryFact::Part::Joins,
                                  fact::Conceded{std::get<fact::Yielded>(stepDown.body).sender}});
}

/// The usual reasons assume a real sender, and the general rules hold only for our servers.
StoryFact::Depth Chronicler::deepest() const
{
    if (m_turn.isForged)
        return StoryFact::Depth::Title;
    const bool hasAllRules =
        std::ranges::all_of(m_scene.options, &RuleSet::empty, &RaftOptions::broken);
    return hasAllRules && showsAll() ? StoryFact::Depth::Rule : StoryFact::Depth::Reason;
}

void Chronicler::followLeader(std::uint64_t moment)
{
    Reign next{moment, m_now};
    if (const ServerView *leader =
            workingLeaderAmong(m_scene.servers, m_scene.links, m_scene.options)) {
        next.leader = leader->id;
        next.term = leader->status.currentTerm;
    }
    if (m_book.reigns().empty())
        return m_book.add(next);
    const Reign &last = m_book.reigns().back();
    if (last.leader == next.leader && last.term == next.term)
        return;
    if (last.isLed())
        next.loss = lossOfLeader(server(last.leader), m_scene.options);
    m_book.add(next);
}

void Chronicler::endTurn(std::uint64_t moment)
{
    for (const ServerView &one : m_scene.servers)
        if (one.leads()) // sending may move nextIndex, and is an event only for a trace
            m_statuses.at(one.id.value).nextIndex = one.status.nextIndex;
    if (m_turn.isAction)
        endTurnOfAction();
    if (m_turn.request)
        takeUnappended(*m_turn.request);
    if (!m_facts.empty()) {
        takeOutlook();
        endTurnOfClient();
        leaveOutSideEffects();
        for (StoryFact &fact : m_facts)
            fact.moment = moment;
        m_book.add(m_facts, deepest());
    }
    if (m_turn.mayChangeLeader)
        followLeader(moment);
    m_oldLog.reset();
    m_turn = {};
}

} // namespace flotilla
