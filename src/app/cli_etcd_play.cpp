#include "app/cli_etcd_play.h"

#include "app/cli_etcd_script.h"

#include <QEventLoop>
#include <QTimer>

#include <chrono>

namespace flotilla {

namespace {

/// As in a run with Flotilla's own servers.
constexpr Duration kUntilPatience = Duration::seconds(600);
constexpr Duration kTaskPatience = Duration::seconds(10);
/// Members start and end within this time.
constexpr Duration kSettlePatience = Duration::seconds(60);
/// What changes without an event of the trace is looked at so often.
constexpr std::chrono::milliseconds kLookAgain{5};

Error notMet(const Finding &finding, const QString &more = {})
{
    return {QStringLiteral("got %1, expected %2%3")
                .arg(finding.got, finding.expected, more)
                .toStdString()};
}

} // namespace

bool EtcdPlay::wait(Duration most, const std::function<bool()> &holds)
{
    if (holds())
        return true;
    QEventLoop loop;
    QTimer end;
    end.setSingleShot(true);
    end.setTimerType(Qt::PreciseTimer);
    QObject::connect(&end, &QTimer::timeout, &loop, [&] { loop.exit(1); });
    end.start(std::chrono::ceil<std::chrono::milliseconds>(std::chrono::microseconds(most.micros)));
    const auto look = [&] {
        if (holds())
            loop.exit(0);
    };
    QTimer again;
    QObject::connect(&again, &QTimer::timeout, &loop, look);
    again.start(kLookAgain);
    QObject::connect(&m_cluster, &EtcdCluster::told, &loop, look);
    return loop.exec() == 0;
}

Result<Done> EtcdPlay::begin()
{
    std::optional<QString> failure;
    bool hasBegun = false;
    QObject context;
    QObject::connect(&m_cluster, &EtcdCluster::failed, &context,
                     [&](const QString &why) { failure = why; });
    QObject::connect(&m_cluster, &EtcdCluster::began, &context, [&] { hasBegun = true; });
    m_cluster.start();
    wait(kSettlePatience * 2, [&] { return hasBegun || failure; });
    if (!hasBegun)
        return Error{
            failure.value_or(QStringLiteral("the etcd members did not begin")).toStdString(),
            Fault::Environment};
    m_began();
    // What the set-up says of clients and links.
    const RunSetup &setup = m_script.setup;
    for (const ClientSetup &client : setup.clients)
        if (auto done = m_cluster.apply(act::AddClient{client.name, {}, client.outside}); !done)
            return done;
    for (const NodeId from : setup.names().serverIds())
        for (const NodeId to : setup.names().serverIds())
            if (!setup.links.isUp(from, to))
                if (auto done = m_cluster.apply(act::SetLink{from, to, false, true}); !done)
                    return done;
    return Done{};
}

Result<Done> EtcdPlay::play()
{
    if (auto begun = begin(); !begun)
        return begun;
    for (std::size_t i = 0; i < m_script.statements.size(); ++i) {
        const Statement &statement = m_script.statements[i];
        m_note(statement);
        if (const auto played = play(i); !played)
            return wrongLine(m_script, statement, played.error().message, played.error().fault);
        if (std::holds_alternative<line::End>(statement.what))
            break;
    }
    m_cluster.goOn();
    return Done{};
}

Result<Done> EtcdPlay::play(std::size_t place)
{
    const auto run = [&](Duration by) -> Result<Done> {
        m_cluster.goOn();
        wait(by, [] { return false; });
        return Done{};
    };
    return std::visit(
        Overload{[&](const line::Do &what) { return act(what); },
                 [&](const line::Run &what) { return run(what.by); },
                 [&](const line::At &at) -> Result<Done> {
                     const Instant now = m_cluster.now();
                     if (at.instant < now)
                         return Error{"the run is already at " + durationText({now.micros})};
                     return run(at.instant - now);
                 },
                 [&](const line::RunUntil &until) {
                     return runUntil(until.condition, until.within.value_or(kUntilPatience));
                 },
                 [&](const line::Try &task) -> Result<Done> {
                     for (std::size_t i = place + 1; i < m_script.statements.size(); ++i) {
                         const auto *answer =
                             std::get_if<line::Answer>(&m_script.statements[i].what);
                         if (!answer)
                             break;
                         if (auto done = act(answer->act); !done)
                             return done;
                     }
                     return runUntil(task.until.condition,
                                     task.until.within.value_or(kTaskPatience));
                 },
                 [&](const line::Step &step) -> Result<Done> {
                     for (std::uint64_t i = 0; i < step.turns; ++i) {
                         m_cluster.step();
                         if (auto done = settle(); !done)
                             return done;
                     }
                     return Done{};
                 },
                 [&](const line::Expect &expect) -> Result<Done> {
                     const Finding finding = look(expect.condition, m_cluster.state(), m_marks);
                     return finding.holds ? Result<Done>(Done{}) : notMet(finding);
                 },
                 [&](const line::Mark &mark) -> Result<Done> {
                     m_marks.insert(mark.name, m_cluster.sentCount());
                     return Done{};
                 },
                 [](const auto &) -> Result<Done> { return Done{}; }},
        m_script.statements[place].what);
}

Result<Done> EtcdPlay::act(const line::Do &what)
{
    const Action *action = &what.action;
    if (what.leader) {
        const ServerView *leader = findLeader(m_cluster.state(), *what.leader);
        if (!leader)
            return Error{"there is no leader; write \"run until leader\" first"};
        const Result<Action> &byLeader = what.byLeader[leader->id.value];
        if (!byLeader)
            return Error{leader->name + " leads: " + byLeader.error().message};
        action = &*byLeader;
    }
    if (auto done = m_cluster.apply(*action); !done)
        return done;
    return settle();
}

/// Lines follow each other when members have started, or ended.
Result<Done> EtcdPlay::settle()
{
    if (wait(kSettlePatience, [this] { return !m_cluster.isBusy(); }))
        return Done{};
    return Error{"a member has neither started nor ended within a minute", Fault::Environment};
}

Result<Done> EtcdPlay::runUntil(const Condition &condition, Duration within)
{
    m_cluster.goOn();
    const auto holds = [&] { return look(condition, m_cluster.state(), m_marks).holds; };
    if (wait(within, holds))
        return Done{};
    return notMet(look(condition, m_cluster.state(), m_marks),
                  QStringLiteral(" (within %1)").arg(QString::fromStdString(durationText(within))));
}

} // namespace flotilla
