#include "sim/random/trial.h"

#include "sim/pure_engine.h"
#include "sim/random/adversary.h"

#include <algorithm>

namespace flotilla::explore {

namespace {

/// Returns what mends everything, in order. withDisks: saves take no time any more.
std::vector<Action> mending(const RunSetup &setup, bool withDisks)
{
    std::vector<Action> all{act::Heal{}, act::Restart{}};
    for (std::size_t i = 0; i < setup.servers.size(); ++i)
        all.emplace_back(act::Resume{Names::serverId(i)});
    all.emplace_back(act::Net{false, TraitsChange::to({})});
    if (withDisks)
        all.emplace_back(act::Disk{{}, DiskOptionsChange::to({})});
    return all;
}

/// A run of a story as it is told, up to the first property that falls.
class Telling {
public:
    Telling(const Story &story, std::uint64_t mostTurns)
        : m_setup(story.setup),
          m_engine(story.from ? PureEngine(*story.from) : PureEngine(story.setup)),
          m_mostTurns(mostTurns), m_turnsBefore(m_engine.turns()),
          m_fellBefore(m_engine.violations().size())
    {
        (void)m_engine.start(); // without files and sockets there is nothing that could fail
    }

    [[nodiscard]] const PureEngine &engine() const { return m_engine; }
    /// Those of the story.
    [[nodiscard]] std::uint64_t turns() const { return m_engine.turns() - m_turnsBefore; }
    [[nodiscard]] bool fell() const { return isViolated() || m_fell; }
    [[nodiscard]] bool over() const { return fell() || turns() > m_mostTurns; }

    void runTo(Instant until)
    {
        while (!over()) {
            const auto stepped = m_engine.step(until);
            if (!stepped || !*stepped)
                break;
        }
        if (!over())
            (void)m_engine.run(until);
    }
    bool act(const Action &action) { return !over() && m_engine.act(action).ok(); }

    /// The quiet stretch behind all trouble.
    void rest()
    {
        m_restsFrom = m_engine.now();
        for (const Action &action : mending(m_setup, m_engine.usesDisks()))
            act(action);
        const Duration patience = explore::patience(m_setup);
        const Duration answers = patienceForAnswers(m_setup, m_engine.servers());
        const Instant leaderBy = m_engine.now() + patience;
        const auto leads = [this] {
            return std::ranges::any_of(m_engine.servers(), [](const ServerView &server) {
                return server.status.role == Role::Leader;
            });
        };
        while (!over() && !leads() && m_engine.now() < leaderBy)
            runTo(std::min(leaderBy, m_engine.now() + m_setup.options.heartbeat));
        if (over())
            return;
        if (!leads())
            return fall({kNoLeader, ViolationKind::NoLeader});
        runTo(leaderBy);
        const Term term = highestTermOf(m_engine.servers());
        // A leader may be about to lose its vote, and steps down then.
        const bool isChanging =
            std::ranges::any_of(m_engine.servers(), &ServerView::changesMembers);
        runTo(leaderBy + patience);
        if (!over() && highestTermOf(m_engine.servers()) > term && !isChanging)
            return fall({kNoStay, ViolationKind::LeaderDeposed, {std::to_string(term.value)}});
        // Another program may be gone, and is not here to ask again.
        const auto waits = [this](const ClientView &client) {
            return !client.status.done() && !m_engine.isOutside(client.id);
        };
        const auto &clients = m_engine.clients();
        const Instant answersBy = leaderBy + answers;
        while (!over() && m_engine.now() < answersBy && std::ranges::any_of(clients, waits))
            runTo(std::min(answersBy, m_engine.now() + kClientPatience));
        if (const auto waiting = std::find_if(clients.begin(), clients.end(), waits);
            !over() && waiting != clients.end())
            fall({kNoAnswer,
                  ViolationKind::ClientUnanswered,
                  {waiting->name, std::to_string(waiting->status.op)}});
    }

    [[nodiscard]] std::optional<Finding> finding(Story story) const
    {
        if (!fell())
            return std::nullopt;
        if (!isViolated()) {
            story.end = *m_restsFrom;
            story.rests = true;
            return Finding{std::move(story), *m_fell, turns()};
        }
        // A property of an instant needs none of the rest but what was done for its sake.
        if (m_restsFrom)
            for (Action &action : mending(m_setup, m_engine.usesDisks()))
                story.actions.push_back({*m_restsFrom, std::move(action)});
        story.end = m_engine.now() + Duration{1};
        story.rests = false;
        return Finding{std::move(story), m_engine.violations()[m_fellBefore], turns()};
    }

private:
    [[nodiscard]] bool isViolated() const { return m_engine.violations().size() > m_fellBefore; }
    void fall(Violation violation) { m_fell = std::move(violation); }

    RunSetup m_setup;
    PureEngine m_engine;
    std::uint64_t m_mostTurns;
    std::uint64_t m_turnsBefore; ///< in the run that the story goes on with
    std::size_t m_fellBefore;
    std::optional<Violation> m_fell;
    std::optional<Instant> m_restsFrom;
};

void count(Counts &counts, const Action &action)
{
    if (std::holds_alternative<act::Crash>(action) || std::holds_alternative<act::PowerFail>(action))
        ++counts.crashes;
    else if (std::holds_alternative<act::Partition>(action)
             || std::holds_alternative<act::Isolate>(action))
        ++counts.partitions;
    else if (std::holds_alternative<act::Advance>(action))
        ++counts.clockJumps;
    else if (std::holds_alternative<act::Submit>(action))
        ++counts.commands;
}

Story beginningOf(const Plan &plan, const Adversary &adversary)
{
    return {adversary.setup(), {}, {}, false, plan.from, plan.disks};
}

/// All that an adversary does, up to the quiet stretch at the end.
void trouble(const Plan &plan, Adversary &adversary, Telling &telling, Story &story, Counts &counts,
             const std::atomic<bool> &stop)
{
    const auto act = [&](Action action) {
        const Instant at = telling.engine().now();
        if (!telling.act(action))
            return;
        count(counts, action);
        story.actions.push_back({at, std::move(action)});
    };
    act(adversary.network());
    for (const act::Disk &disks : adversary.disks())
        act(disks);
    const Instant quiet = story.begin() + (plan.length - patience(story.setup) * 2);
    while (!telling.over() && !stop) {
        const Instant next = telling.engine().now() + adversary.pause();
        telling.runTo(std::min(next, quiet));
        if (next >= quiet)
            break;
        if (auto action = adversary.next(telling.engine()))
            act(*std::move(action));
    }
}

} // namespace

const char *profileName(Profile profile)
{
    return profile == Profile::Calm ? "calm" : "swarm";
}

Instant Story::begin() const
{
    return from ? from->state.place().at : Instant{};
}

void Counts::add(const Counts &more)
{
    runs += more.runs;
    time = time + more.time;
    turns += more.turns;
    crashes += more.crashes;
    partitions += more.partitions;
    clockJumps += more.clockJumps;
    lost += more.lost;
    duplicated += more.duplicated;
    commands += more.commands;
}

Duration patience(const RunSetup &setup)
{
    return setup.options.electionTimeoutMax * 10;
}

Duration patienceForAnswers(const RunSetup &setup, const std::vector<ServerView> &servers)
{
    std::int64_t longest = 0;
    for (const ServerView &server : servers)
        longest = std::max(longest, std::int64_t{server.log.lastIndex().value});
    return patience(setup) + setup.options.clientTimeout.value_or(kClientPatience) * 10
           + setup.options.heartbeat * (2 * longest);
}

std::optional<Finding> tryPlan(const Plan &plan, Counts &counts, const std::atomic<bool> &stop)
{
    Adversary adversary(plan);
    Story story = beginningOf(plan, adversary);
    Telling telling(story, plan.mostTurns);
    const std::uint64_t lostBefore = telling.engine().lostCount();
    const std::uint64_t duplicatedBefore = telling.engine().duplicatedCount();
    trouble(plan, adversary, telling, story, counts, stop);
    if (stop)
        return std::nullopt;
    if (!telling.over())
        telling.rest();
    ++counts.runs;
    const PureEngine &engine = telling.engine();
    counts.time = counts.time + (engine.now() - story.begin());
    counts.turns += telling.turns();
    counts.lost += engine.lostCount() - lostBefore;
    counts.duplicated += engine.duplicatedCount() - duplicatedBefore;
    return telling.finding(std::move(story));
}

Story storyOf(const Plan &plan)
{
    Adversary adversary(plan);
    Story story = beginningOf(plan, adversary);
    Telling telling(story, plan.mostTurns);
    Counts counts;
    trouble(plan, adversary, telling, story, counts, false);
    story.end = telling.engine().now();
    return story;
}

void enact(const Story &story, Engine &engine)
{
    (void)engine.start();
    for (const TimedAction &action : story.actions) {
        (void)engine.run(action.at);
        (void)engine.act(action.action); // what can't be done is passed over
    }
    (void)engine.run(story.end);
    if (story.rests)
        for (const Action &action : mending(story.setup, engine.usesDisks()))
            (void)engine.act(action);
}

std::optional<Finding> tell(const Story &story, Counts &counts, std::uint64_t mostTurns)
{
    Telling telling(story, mostTurns);
    for (const TimedAction &action : story.actions) {
        telling.runTo(action.at);
        telling.act(action.action);
    }
    telling.runTo(story.end);
    if (story.rests && !telling.over())
        telling.rest();
    ++counts.runs;
    counts.turns += telling.turns();
    return telling.finding(story);
}

} // namespace flotilla::explore
