#include "session/player/page_facts.h"

#include "explain/rule_words.h"
#include "model/text/phrases.h"
#include "model/time_text.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string>
#include <tuple>

namespace flotilla {

namespace {

bool isNamedIn(const QString &text, const QString &name)
{
    return text.contains(QRegularExpression(
        QStringLiteral("(?<![A-Za-z0-9])%1(?![A-Za-z0-9])").arg(QRegularExpression::escape(name))));
}

/// Returns the facts as clauses for a message to the reader. The Raft rules come first, and then
/// the servers' facts, from whether they run down to their commitIndex. Only the first `servers`
/// servers are described.
std::vector<std::string> clausesOf(const PageFacts &facts, std::size_t servers)
{
    std::vector<std::string> all;
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto rule = static_cast<Rule>(i);
        all.push_back((facts.brokenRules.contains(rule) ? phrase("Lesson", "the rule “%1” is off")
                                                        : phrase("Lesson", "the rule “%1” is on"))
                          .arg(wordsOf(rule).name));
    }
    constexpr std::size_t kKinds = 5;
    all.resize(kRules + kKinds * servers);
    for (std::size_t i = 0; i < servers; ++i) {
        const PageFacts::Server &server = facts.servers[i];
        const std::array<Phrase, kKinds> kinds{
            !server.setting.up      ? phrase("Lesson", "%1 is down")
            : server.setting.paused ? phrase("Lesson", "%1 is paused")
                                    : phrase("Lesson", "%1 is running"),
            server.setting.cutLinks == 0 ? phrase("Lesson", "all links of %1 are up")
                                         : phrase("Lesson", "%1 has %2 of its links cut"),
            server.role == Role::Leader     ? phrase("Lesson", "%1 leads term %3")
            : server.role == Role::Follower ? phrase("Lesson", "%1 is a follower in term %3")
                                            : phrase("Lesson", "%1 asks for votes in term %3"),
            phrase("Lesson", "the log of %1 ends at index %4 in term %5"),
            phrase("Lesson", "the commitIndex of %1 is %6")};
        for (std::size_t kind = 0; kind < kKinds; ++kind)
            all[kRules + kind * servers + i] = kinds.at(kind).arg(
                server.name.toStdString(), std::to_string(server.setting.cutLinks),
                numeral(server.term), numeral(server.logEnd.index), numeral(server.logEnd.term),
                numeral(server.commitIndex));
    }
    return all;
}

} // namespace

PageFacts PageFacts::of(const Engine &engine)
{
    PageFacts facts{{}, engine.brokenRules(), !engine.violations().empty()};
    for (const ServerView &server : engine.servers()) {
        Setting setting{server.up, server.paused};
        for (const ServerView &other : engine.servers())
            setting.cutLinks +=
                other.id == server.id || engine.links().isUp(server.id, other.id) ? 0 : 1;
        facts.servers.push_back({QString::fromStdString(server.name), setting, server.status.role,
                                 server.status.currentTerm, endOf(server.log),
                                 server.status.commitIndex});
    }
    for (const ClientView &client : engine.clients())
        if (client.status.open)
            facts.waitingClients << QString::fromStdString(client.name);
    return facts;
}

QString PageFacts::serverNamesText() const
{
    QString all;
    for (const Server &server : servers)
        all += server.name + u' ';
    return all;
}

bool PageFacts::isEquivalentForPageText(const PageFacts &other, const QString &text) const
{
    const auto stated = [&text](const PageFacts &facts) {
        std::vector<std::tuple<QString, Setting, Role, Term, LogEnd, Index>> all;
        for (const Server &server : facts.servers) {
            const bool isNamed = isNamedIn(text, server.name);
            if (isNamed || server.role == Role::Leader)
                all.emplace_back(isNamed ? server.name : QString(), server.setting, server.role,
                                 server.term, server.logEnd,
                                 server.role == Role::Leader ? server.commitIndex : Index{});
            else
                all.emplace_back(QString(), server.setting, server.role, Term{}, LogEnd{}, Index{});
        }
        std::sort(all.begin(), all.end());
        return all;
    };
    for (const QString &client : waitingClients + other.waitingClients)
        if (isNamedIn(text, client)
            && waitingClients.contains(client) != other.waitingClients.contains(client))
            return false;
    return brokenRules == other.brokenRules && hasViolation == other.hasViolation
           && stated(*this) == stated(other);
}

bool PageFacts::hasSameRolesAs(const PageFacts &other) const
{
    for (std::size_t i = 0; i < std::min(servers.size(), other.servers.size()); ++i)
        if (servers[i].role != other.servers[i].role || servers[i].term != other.servers[i].term)
            return false;
    return true;
}

bool PageFacts::hasFaultStateOfEither(const PageFacts &one, const PageFacts &other,
                                      const QString &text) const
{
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const auto isAsIn = [&](const PageFacts &facts) {
            return i < facts.servers.size() && facts.servers[i].setting.up == servers[i].setting.up
                   && facts.servers[i].setting.paused == servers[i].setting.paused;
        };
        if (isNamedIn(text, servers[i].name) && !isAsIn(one) && !isAsIn(other))
            return false;
    }
    return brokenRules == one.brokenRules || brokenRules == other.brokenRules;
}

QString PageFacts::describeDifference(const PageFacts &one, const PageFacts &other,
                                      Instant now) const
{
    const std::size_t count = std::min({servers.size(), one.servers.size(), other.servers.size()});
    const auto actual = clausesOf(*this, count);
    const auto expected = clausesOf(one, count);
    const auto allowed = clausesOf(other, count);
    for (std::size_t i = 0; i < actual.size(); ++i)
        if (actual[i] != expected[i] && actual[i] != allowed[i])
            return QString::fromStdString(
                phrase("Lesson", "In the lesson, %1. In your run, at %3 s, %2.")
                    .arg(expected[i], actual[i], inSeconds(now)));
    return {};
}

std::vector<RehearsedPage> rehearsePages(const Script &script)
{
    constexpr std::uint64_t kMostEvents = 2'000'000;
    std::vector<RehearsedPage> pages;
    PureEngine engine(script.setup);
    if (!engine.start())
        return pages;
    EngineBackend backend(engine);
    // The recording index at which the actions that solve the current task begin; empty outside a
    // task.
    std::optional<std::size_t> firstAnswer;
    const auto endTask = [&] {
        const auto first = std::exchange(firstAnswer, std::nullopt);
        if (!first)
            return;
        pages.back().factsWhenSolved = PageFacts::of(engine);
        for (std::size_t i = *first; i < engine.recording().size(); ++i)
            pages.back().answers << QString::fromStdString(
                actionText(engine.recording()[i].action, engine.names()));
    };
    Runner runner(script, backend, 0, [&](const Statement &statement) {
        endTask();
        const bool isTask = statement.is<line::Try>();
        if (statement.is<line::Say>() || (isTask && pages.empty()))
            pages.push_back({PageFacts::of(engine), PageFacts::of(engine), {}});
        if (isTask) {
            firstAnswer = engine.recording().size();
            pages.back().answers.clear();
        }
    });
    std::uint64_t events = kMostEvents;
    if (runner.advance(backend, Instant::never(), events))
        endTask();
    return pages;
}

} // namespace flotilla
