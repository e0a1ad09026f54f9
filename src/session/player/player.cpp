#include "session/player/player.h"

#include "core/hash.h"
#include "explain/message_words.h"
#include "model/command_label.h"
#include "model/time_text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// `run until` without `within` gives up after so long.
constexpr Duration kPatience = Duration::seconds(600);
/// `try` gives whoever watches so long.
constexpr Duration kTryPatience = Duration::seconds(10);
/// The trace's numbers stay below 2^53.
constexpr Instant kEndOfTime{std::int64_t{1} << 52};

Error lineRefused(const QString &text)
{
    return Error{text.toStdString(), Fault::Refused};
}

Result<bool> countedStep(Backend &backend, Instant before, std::uint64_t &events)
{
    auto stepped = backend.step(before);
    if (stepped && *stepped && events != kAllEvents)
        --events;
    return stepped;
}

/// Returns a warning if an action looks as if it set a value, and does not. etcd reads `x=1` itself.
std::string valueWarning(const Action &action)
{
    if (const auto *submit = std::get_if<act::Submit>(&action))
        return spellingAdvice(submit->text);
    const auto *propose = std::get_if<act::Propose>(&action);
    if (propose == nullptr)
        return {};
    const auto call = callIn(propose->text) ? callIn(propose->text) : callMeantBy(propose->text);
    return !call
               ? std::string()
               : commandWords(propose->text) + " changes no value without a client. Write: call C1 "
                     + beginningOf(callText(*call), 80);
}

Result<ActionResult> applyAndWarn(Backend &backend, Author author, const Action &action,
                                  bool mayBeIgnored)
{
    if (const auto why = backend.engine() ? backend.engine()->whyIgnored(action) : std::nullopt) {
        if (!mayBeIgnored)
            return Error{why->message + ". Write \"run until new leader\" after the transfer",
                         Fault::Refused};
        Q_EMIT backend.logged(QString::fromStdString(why->message));
    }
    if (const std::string warning = valueWarning(action); backend.engine() && !warning.empty())
        Q_EMIT backend.logged(QString::fromStdString("warning: " + warning));
    return backend.applyAs(author, action);
}

/// Returns the error for `restart leader`, with the line that restarts the servers that are down.
Error restartOfLeaderRefused(const ClusterState &state)
{
    std::string down;
    for (const ServerView &server : state.servers)
        if (!server.up)
            down += ' ' + server.name;
    if (down.empty())
        return {"no server is down; crash one first, and then write \"restart all\"",
                Fault::Refused};
    return {"a server that is down is no longer the leader. Write: restart" + down, Fault::Refused};
}

/// True if the servers that are up are no majority, in the configuration of any server.
bool isMajorityDown(const ClusterState &state)
{
    const NodeSet up = NodeSet::first(state.servers.size()).where([&](NodeId id) {
        return state.servers[id.value].up;
    });
    return up.size() < state.servers.size()
           && std::ranges::none_of(state.servers, [&](const ServerView &server) {
                  return isMajorityOf(server.members, up);
              });
}

bool isBusy(const Backend &backend)
{
    return backend.phase() == Backend::Phase::Busy;
}

/// True if it is known that no event is scheduled.
bool isExhausted(const Backend &backend)
{
    return backend.engine() && !backend.engine()->upcoming();
}

Duration lengthOf(const line::Run &run, const Backend &backend, Instant now)
{
    const std::uint64_t seed = backend.engine() ? backend.engine()->currentSeed() : 0;
    const std::uint64_t hash = hashOf(seed, Draw::RunLength, now.micros);
    return Duration{scaled(hash, run.shortest.micros, run.longest.micros)};
}

} // namespace

Result<Done> passEvents(Backend &backend, Instant until, std::uint64_t &events)
{
    if (events == kAllEvents || backend.can().isRealTime())
        return backend.run(until);
    while (events > 0) {
        const auto stepped = countedStep(backend, until, events);
        if (!stepped)
            return stepped.error();
        if (!*stepped)
            break;
    }
    return Done{};
}

void Player::begin(const Statement &statement, const Backend &backend)
{
    const Instant now = backend.state().now;
    m_statement = statement;
    m_result = {};
    m_since = m_target = now;
    m_stepsDone = 0;
    m_isDone = false;
    if (const auto *run = statement.as<line::Run>())
        m_target = now + lengthOf(*run, backend, now);
    if (const auto *at = statement.as<line::At>())
        m_target = at->instant;
    if (const line::RunUntil *until = awaited()) {
        m_condition = beginWait(until->condition, backend.state());
        m_target =
            now + until->within.value_or(statement.is<line::Try>() ? kTryPatience : kPatience);
        if (!until->measure.isEmpty())
            m_measured.emplace_back();
    }
}

Result<bool> Player::go(Backend &backend, Instant until, std::uint64_t &events)
{
    if (m_target > kEndOfTime)
        return lineRefused(
            QStringLiteral("the run would be longer than %1 s: choose a shorter time")
                .arg(kEndOfTime.micros / 1'000'000));
    if (m_target < m_since)
        return lineRefused(
            QStringLiteral("the run is already at %1us: put the lines in the order of their times")
                .arg(m_since.micros));
    if (!m_isDone && !isBusy(backend)) {
        auto played = play(backend, until, events);
        if (!played || !*played)
            return played;
        noteMet(backend.state().now);
    }
    if (isBusy(backend))
        return false;
    if (m_result.took == Duration{})
        Q_EMIT backend.logged(QStringLiteral("warning: ") + metAtOnceWords(awaited()->measure));
    if (m_result.took)
        Q_EMIT backend.printed(
            QStringLiteral("%1: %2 ms")
                .arg(awaited()->measure, QString::fromStdString(inMillis(*m_result.took, 3))));
    return true;
}

void Player::noteMet(Instant now)
{
    m_isDone = true;
    if (const line::RunUntil *what = awaited(); what && !what->measure.isEmpty())
        m_measured.back() = m_result.took = now - m_since;
}

Result<bool> Player::play(Backend &backend, Instant until, std::uint64_t &events)
{
    if (m_statement.is<line::Run, line::At>())
        return playTo(backend, until, events);
    if (awaited())
        return waitFor(backend, until, events);
    if (m_statement.is<line::Step>())
        return playSteps(backend, until, events);
    if (const auto *action = m_statement.as<line::Do>()) {
        const auto done = apply(backend, *action);
        if (!done)
            return done.error();
        m_result = *done;
    } else if (const auto *expect = m_statement.as<line::Expect>()) {
        if (const Finding found = look(expect->condition, backend.state(), m_marks); !found.holds)
            return lineRefused(
                QStringLiteral("got %1, expected %2").arg(found.got, found.expected));
    } else if (const auto *mark = m_statement.as<line::Mark>()) {
        m_marks.insert(mark->name, backend.state().sentCount);
    }
    return true;
}

Result<ActionResult> Player::apply(Backend &backend, const line::Do &what) const
{
    if (!what.leader)
        return applyAndWarn(backend, m_author, what.action, what.mayBeIgnored);
    if (std::holds_alternative<act::Restart>(what.action))
        return restartOfLeaderRefused(backend.state());
    const ServerView *leader = findLeader(backend.state(), *what.leader);
    if (!leader && isMajorityDown(backend.state()))
        return lineRefused(
            QStringLiteral("there is no leader, and too many servers are down; write "
                           "\"restart all\" and \"run until leader\" first"));
    if (!leader || leader->id.value >= what.byLeader.size())
        return lineRefused(
            what.leader->term
                ? QStringLiteral("there is no leader of term %1; write \"run until leader\" first")
                      .arg(what.leader->term->value)
                : QStringLiteral("there is no leader; write \"run until leader\" first"));
    const Result<Action> &byLeader = what.byLeader[leader->id.value];
    if (!byLeader)
        return Error{leader->name + " leads: " + byLeader.error().message, Fault::Refused};
    return applyAndWarn(backend, m_author, *byLeader, what.mayBeIgnored);
}

Result<bool> Player::playTo(Backend &backend, Instant until, std::uint64_t &events) const
{
    const Instant end = std::min(m_target, until);
    auto done = events == kAllEvents ? Done{} : passEvents(backend, end, events);
    if (done && events == 0)
        return false;
    if (done)
        done = backend.run(end);
    if (!done)
        return done.error();
    return backend.state().now >= m_target;
}

Result<bool> Player::playSteps(Backend &backend, Instant until, std::uint64_t &events)
{
    const std::uint64_t steps = std::get<line::Step>(m_statement.what).turns;
    for (; m_stepsDone < steps; ++m_stepsDone) {
        if (events == 0 || isBusy(backend))
            return false;
        const auto stepped = countedStep(backend, until, events);
        if (!stepped)
            return stepped.error();
        if (*stepped)
            continue;
        if (isExhausted(backend))
            return lineRefused(
                QStringLiteral("got %1 events, expected %2: no further event is scheduled")
                    .arg(m_stepsDone)
                    .arg(steps));
        const auto moved = backend.run(until);
        return moved ? Result<bool>(false) : moved.error();
    }
    return true;
}

const line::RunUntil *Player::awaited() const
{
    const auto *task = m_statement.as<line::Try>();
    return task ? &task->until : m_statement.as<line::RunUntil>();
}

Instant Player::earliestEnd(const ClusterState &state, Instant nextEvent) const
{
    const Instant afterEvent = nextEvent.isNever() ? state.now : nextEvent + Duration{1};
    if (const auto *step = m_statement.as<line::Step>())
        return m_stepsDone < step->turns ? afterEvent : state.now;
    if (awaited() == nullptr)
        return m_target;
    return look(m_condition, state, m_marks).holds ? state.now : std::min(afterEvent, m_target);
}

void Player::observe(const ClusterState &state)
{
    if (awaited() && !m_isDone && look(m_condition, state, m_marks).holds)
        noteMet(state.now);
}

Result<bool> Player::waitFor(Backend &backend, Instant until, std::uint64_t &events)
{
    const line::RunUntil &what = *awaited();
    const auto isMet = [&] { return look(m_condition, backend.state(), m_marks).holds; };
    const Instant end = std::min(m_target, until);
    while (!isMet()) {
        if (events == 0)
            return false;
        const auto stepped =
            backend.can().isRealTime() ? Result<bool>(false) : countedStep(backend, end, events);
        if (!stepped)
            return stepped.error();
        if (*stepped)
            continue;
        const bool isOver = isExhausted(backend);
        if (isOver && !what.within)
            return notMet(backend.state(), true);
        if (const auto moved = backend.run(end); !moved)
            return moved.error();
        if (backend.state().now < m_target)
            return false;
        return isMet() ? Result<bool>(true) : notMet(backend.state(), isOver);
    }
    return true;
}

Error Player::notMet(const ClusterState &state, bool isOver) const
{
    const Finding finding = look(m_condition, state, m_marks);
    const QString why = isOver ? QStringLiteral("no further event is scheduled")
                               : QStringLiteral("within %1")
                                     .arg(QString::fromStdString(durationText(m_target - m_since)));
    return lineRefused(
        QStringLiteral("got %1, expected %2 (%3)").arg(finding.got, finding.expected, why));
}

} // namespace flotilla
