#include "etcd/etcd_player.h"

#include "etcd/etcd_script.h"

namespace flotilla {

namespace {

/// As in a run with Flotilla's own servers.
constexpr Duration kUntilPatience = Duration::seconds(600);
constexpr Duration kTaskPatience = Duration::seconds(10);

Error notMet(const Finding &finding, const std::string &more = {})
{
    return {QStringLiteral("got %1, expected %2").arg(finding.got, finding.expected).toStdString()
            + more};
}

} // namespace

EtcdPlayer::EtcdPlayer(Script script, EtcdCluster &cluster, Hooks hooks)
    : m_script(std::move(script)), m_cluster(cluster), m_hooks(std::move(hooks))
{
    const RunSetup &setup = m_script.setup;
    for (const ClientSetup &client : setup.clients)
        m_actions.push_back({act::AddClient{client.name, {}, client.outside}, {}});
    for (const NodeId from : setup.names().serverIds())
        for (const NodeId to : setup.names().serverIds())
            if (!setup.links.isUp(from, to))
                m_actions.push_back({act::SetLink{from, to, false, true}, {}});
}

Result<Done> EtcdPlayer::goOn()
{
    while (!isFinished()) {
        const Statement &statement = m_script.statements[m_next];
        const Cue cue = m_hasBegun ? Cue::Play : m_hooks.begins(statement);
        if (cue == Cue::Wait)
            break;
        const auto begun = std::exchange(m_hasBegun, true) ? Done{} : begin(statement, cue);
        const auto played = begun ? play() : Result<bool>(begun.error());
        if (!played) {
            m_next = m_script.statements.size();
            return wrongLine(m_script, statement, played.error().message, played.error().fault);
        }
        if (!*played)
            break;
        m_hasBegun = false;
        m_next = std::holds_alternative<line::End>(statement.what) ? m_script.statements.size()
                                                                   : m_next + 1;
        m_hooks.ended(statement);
    }
    return Done{};
}

Result<Done> EtcdPlayer::begin(const Statement &statement, Cue cue)
{
    m_since = m_end = m_cluster.now();
    Result<Done> begun = Done{};
    std::visit(
        Overload{[&](const line::Do &what) { m_actions.push_back(what); },
                 [&](const line::Run &run) { m_end = m_since + run.by; },
                 [&](const line::At &at) { m_end = at.instant; },
                 [&](const line::RunUntil &until) {
                     m_awaited = &until.condition;
                     m_end = m_since + until.within.value_or(kUntilPatience);
                 },
                 [&](const line::Try &task) {
                     m_awaited = &task.until.condition;
                     m_end = cue == Cue::Reader
                                 ? Instant::never()
                                 : m_since + task.until.within.value_or(kTaskPatience);
                     if (cue != Cue::Reader)
                         help();
                 },
                 [&](const line::Step &step) { m_steps = step.turns; },
                 [&](const line::Expect &expect) {
                     const Finding finding =
                         flotilla::look(expect.condition, m_cluster.state(), m_marks);
                     if (!finding.holds)
                         begun = notMet(finding);
                 },
                 [&](const line::Mark &mark) { m_marks.insert(mark.name, m_cluster.sentCount()); },
                 [](const auto &) {}},
        statement.what);
    if (m_end < m_since)
        return Error{"the run is already at " + durationText({m_since.micros})};
    if (m_end > m_since)
        m_hooks.needsTime();
    return begun;
}

void EtcdPlayer::help()
{
    for (std::size_t i = m_next + 1; i < m_script.statements.size(); ++i) {
        const auto *answer = std::get_if<line::Answer>(&m_script.statements[i].what);
        if (!answer)
            return;
        m_actions.push_back(answer->act);
    }
}

void EtcdPlayer::look()
{
    if (m_awaited && flotilla::look(*m_awaited, m_cluster.state(), m_marks).holds) {
        m_awaited = nullptr;
        m_end = m_since;
    }
}

Result<bool> EtcdPlayer::play()
{
    for (; !m_actions.empty() && !m_cluster.isBusy(); m_actions.pop_front())
        if (const auto done = act(m_actions.front()); !done)
            return done.error();
    if (m_steps > 0 && !m_cluster.isBusy()) {
        --m_steps;
        m_cluster.step();
    }
    look();
    if (m_cluster.isBusy() || m_cluster.now() < m_end)
        return false;
    if (m_awaited)
        return notMet(flotilla::look(*m_awaited, m_cluster.state(), m_marks),
                      " (within " + durationText(m_end - m_since) + ')');
    return true;
}

Result<Done> EtcdPlayer::act(const line::Do &what)
{
    if (!what.leader)
        return m_cluster.apply(what.action);
    const ServerView *leader = findLeader(m_cluster.state(), *what.leader);
    if (!leader)
        return Error{"there is no leader; write \"run until leader\" first"};
    const Result<Action> &byLeader = what.byLeader[leader->id.value];
    if (!byLeader)
        return Error{leader->name + " leads: " + byLeader.error().message};
    return m_cluster.apply(*byLeader);
}

} // namespace flotilla
