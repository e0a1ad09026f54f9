#pragma once

#include "formats/scenario/parser.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

#include <algorithm>
#include <memory>
#include <random>
#include <vector>

/// Answers questions by playing them on the engine. It reads their JSON, and uses nothing of
/// src/practice.
namespace flotilla::test::referee {

using TermList = std::vector<int>;

/// A run on the reference simulation.
class Table {
public:
    explicit Table(const QString &scenario)
    {
        auto script = parseScript(QStringLiteral("t"), scenario.toUtf8());
        if (!script) {
            m_trouble = QString::fromStdString(script.error().message);
            return;
        }
        m_engine = std::make_unique<PureEngine>(script->setup);
        if (const auto started = m_engine->start(); !started)
            m_trouble = QString::fromStdString(started.error().message);
        else if (const auto played = playScript(*std::move(script), *m_engine); !played.done)
            m_trouble = QString::fromStdString(played.done.error().message);
    }
    Table(const Table &other) : m_engine(std::make_unique<PureEngine>(other.m_engine->checkpoint()))
    {
        (void)m_engine->start();
    }
    Table &operator=(const Table &) = delete;
    ~Table() = default;

    [[nodiscard]] bool isRefused() const { return !m_engine; }
    /// Returns why the scenario did not play to its end, or "".
    [[nodiscard]] const QString &trouble() const { return m_trouble; }
    PureEngine *operator->() const { return m_engine.get(); }
    [[nodiscard]] std::vector<NodeId> ids() const { return m_engine->names().serverIds(); }
    [[nodiscard]] NodeId id(const QJsonValue &name) const
    {
        return *m_engine->names().find(name.toString().toStdString());
    }
    [[nodiscard]] QString name(NodeId id) const
    {
        return QString::fromStdString(m_engine->server(id).name);
    }
    [[nodiscard]] const Status &status(NodeId id) const { return m_engine->server(id).status; }
    [[nodiscard]] bool leads(NodeId id) const
    {
        return m_engine->server(id).up && status(id).role == Role::Leader;
    }
    [[nodiscard]] TermList log(NodeId id) const
    {
        TermList terms;
        for (Index at{1}; m_engine->server(id).log.has(at); at = at.next())
            terms.push_back(static_cast<int>(m_engine->server(id).log.termAt(at).value));
        return terms;
    }

    /// An action that is not possible now is left out.
    void act(const Action &action) const { (void)m_engine->act(action); }
    /// Returns the number of elections that a server needs to win; 0 if it does not win.
    [[nodiscard]] int elect(NodeId id) const
    {
        for (int elections = 1; elections <= 3; ++elections) {
            act(act::Timeout{id});
            act(act::DeliverAll{});
            if (leads(id))
                return elections;
        }
        return 0;
    }

private:
    std::unique_ptr<PureEngine> m_engine;
    QString m_trouble;
};

inline TermList termsOf(const QJsonValue &log)
{
    TermList terms;
    for (const auto term : log.toArray())
        terms.push_back(term.toInt());
    return terms;
}

inline QString joined(const QJsonValue &list, QChar separator = u',')
{
    return list.toVariant().toStringList().join(separator);
}

inline QJsonObject serverOf(const QJsonObject &question, const QJsonValue &name)
{
    return question[u"servers"][name.toString().mid(1).toInt() - 1].toObject();
}

inline QJsonObject withServer(QJsonObject question, const QJsonObject &server)
{
    QJsonArray servers = question[u"servers"].toArray();
    servers[server[u"name"].toString().mid(1).toInt() - 1] = server;
    question[u"servers"] = servers;
    return question;
}

inline QJsonObject withLog(QJsonObject server, const TermList &terms)
{
    QJsonArray log;
    for (const int term : terms)
        log << term;
    server[u"log"] = log;
    return server;
}

/// Returns the set-up of a question's servers.
inline QString setUpOf(const QJsonObject &question, const char *options = "")
{
    const QJsonArray servers = question[u"servers"].toArray();
    QString text = QStringLiteral("cluster %1 noop=off %2\nnet manual\n")
                       .arg(servers.size())
                       .arg(QLatin1StringView(options));
    QString crashes;
    for (const auto value : servers) {
        const QJsonObject server = value.toObject();
        const QString name = server[u"name"].toString();
        text +=
            QStringLiteral("preset %1 term=%2 votedFor=%3 log=%4 commit=%5 state=%6\n")
                .arg(name)
                .arg(server[u"currentTerm"].toInt())
                .arg(server[u"votedFor"].toString(QStringLiteral("none")), joined(server[u"log"]))
                .arg(server[u"commitIndex"].toInt())
                .arg(server[u"state"].toString() == u"Leader" ? u"Leader" : u"Follower");
        if (!server[u"up"].toBool())
            crashes += QStringLiteral("crash %1\n").arg(name);
    }
    return text + crashes;
}

/// True if the servers are as the question shows them.
inline bool shows(const Table &table, const QJsonObject &question)
{
    const std::vector<NodeId> ids = table.ids();
    return std::all_of(ids.begin(), ids.end(), [&](NodeId id) {
        const QJsonObject server = serverOf(question, table.name(id));
        const Status &status = table.status(id);
        const int commitIndex = static_cast<int>(status.commitIndex.value);
        return table.log(id) == termsOf(server[u"log"])
               && table->server(id).up == server[u"up"].toBool()
               && server[u"state"].toString() == QLatin1StringView(roleName(status.role))
               && server[u"currentTerm"].toInt() == static_cast<int>(status.currentTerm.value)
               && server[u"votedFor"].toString()
                      == (status.votedFor ? table.name(*status.votedFor) : QString())
               && server[u"commitIndex"].toInt(commitIndex) == commitIndex;
    });
}

/// Random elections, commands, deliveries and crashes.
inline void shake(const Table &table, std::mt19937 &random)
{
    const std::vector<NodeId> ids = table.ids();
    for (int move = 0; move < 40; ++move) {
        const NodeId id = ids[random() % ids.size()];
        const auto sort = random() % 10;
        if (sort == 0)
            table.act(act::Crash{id});
        else if (table.leads(id) && sort < 4)
            table.act(act::Propose{id, "new"});
        else
            table.act(table.leads(id) ? Action(act::Heartbeat{id}) : Action(act::Timeout{id}));
        for (auto rounds = random() % 5; rounds > 0; --rounds) {
            table.act(act::Drop{{{}, {ids[random() % ids.size()]}, {}, {}, {}, {}}});
            table.act(act::DeliverRound{});
        }
        table.act(act::Drop{});
        table.act(act::Restart{});
    }
}

struct Futures {
    std::vector<TermList> logs; ///< that were committed in the end
    bool isViolated = false;
};

/// Lets each server try to be elected first, and also plays a random future.
inline Futures futuresOf(const QJsonObject &question)
{
    Futures futures;
    const Table start(setUpOf(question, "maxEntries=1") + QStringLiteral("restart all\n"));
    const auto finish = [&](const Table &table) {
        table.act(act::Settle{200, true});
        futures.logs.push_back(table.log(table.ids().front()));
        futures.isViolated |= !table->violations().empty();
    };
    for (const NodeId id : start.ids())
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the copy plays on
        if (const Table table(start); table.leads(id) || table.elect(id) > 0)
            finish(table);
    std::mt19937 random(static_cast<unsigned>(start->runHash()));
    const Table shaken(start); // NOLINT(performance-unnecessary-copy-initialization): likewise
    shake(shaken, random);
    finish(shaken);
    return futures;
}

/// Returns in how many futures the entries of a log up to an index are committed.
inline std::size_t survivals(const Futures &futures, const TermList &log, int index)
{
    const auto end = log.begin() + index;
    return static_cast<std::size_t>(
        std::count_if(futures.logs.begin(), futures.logs.end(), [&](const TermList &last) {
            return std::mismatch(log.begin(), end, last.begin(), last.end()).first == end;
        }));
}

inline QJsonValue electable(const QJsonObject &question)
{
    const Table start(setUpOf(question));
    QJsonArray names;
    for (const NodeId id : start.ids())
        if (const int elections = Table(start).elect(id); elections > 0)
            names << (elections == 1 ? start.name(id) : QStringLiteral("not at once"));
    return names;
}

inline QJsonValue committed(const QJsonObject &question)
{
    const Futures futures = futuresOf(question);
    const TermList log = termsOf(serverOf(question, question[u"leader"])[u"log"]);
    int index = static_cast<int>(log.size());
    while (survivals(futures, log, index) < futures.logs.size())
        --index;
    return index;
}

inline QJsonValue canBeLost(const QJsonObject &question)
{
    const Futures futures = futuresOf(question);
    const std::size_t count =
        survivals(futures, termsOf(serverOf(question, question[u"entry"][u"server"])[u"log"]),
                  question[u"entry"][u"index"].toInt());
    return QLatin1StringView(count == 0 ? "doomed" : count < futures.logs.size() ? "open" : "safe");
}

inline QJsonValue whoWins(const QJsonObject &question)
{
    QString text = setUpOf(question);
    text += QStringLiteral("net auto delay=%1\n").arg(question[u"delayMs"].toInt());
    const QJsonObject timeouts = question[u"timeoutsMs"].toObject();
    const QString slow = question[u"slow"][u"server"].toString();
    for (const QString &name : timeouts.keys()) {
        text += QStringLiteral("set %1 electionTimeout=%2\n").arg(name).arg(timeouts[name].toInt());
        if (!slow.isEmpty() && name != slow)
            text += QStringLiteral("net %1 %2 delay=%3\n")
                        .arg(name, slow)
                        .arg(question[u"slow"][u"delayMs"].toInt());
    }
    const Table table(text + QStringLiteral("run until leader within 1s\n"));
    return table.trouble().isEmpty() ? table.name(leaderAmong(table->servers())->id)
                                     : table.trouble();
}

inline QJsonValue reply(const QJsonObject &question)
{
    QJsonObject message = question[u"message"].toObject();
    const QJsonValue receiver = message.take(u"to");
    QString line =
        QStringLiteral("inject %1 %2").arg(receiver.toString(), message.take(u"type").toString());
    for (const QString &field : message.keys())
        line += QStringLiteral(" %1=%2").arg(field, message[field].isArray()
                                                        ? joined(message.value(field))
                                                        : message[field].toVariant().toString());
    const Table table(setUpOf(question, "invariants=off") + line);
    const NodeId id = table.id(receiver);
    const Status &status = table.status(id);
    const Message &sent = *table->inFlight().at(0).message;
    QJsonObject answer{{QStringLiteral("reply"), QLatin1StringView(isRefusal(sent) ? "no" : "yes")},
                       {QStringLiteral("currentTerm"), static_cast<int>(status.currentTerm.value)}};
    if (std::holds_alternative<RequestVoteReply>(sent.body))
        answer[u"votedFor"] =
            status.votedFor ? table.name(*status.votedFor) : QStringLiteral("nobody");
    else
        answer[u"log"] =
            QStringLiteral("[%1]").arg(joined(withLog({}, table.log(id)).value(u"log"), u'.'));
    if (serverOf(question, receiver).contains(u"commitIndex"))
        answer[u"commitIndex"] = static_cast<int>(status.commitIndex.value);
    return answer;
}

inline QJsonValue repair(const QJsonObject &question)
{
    const QJsonObject shown = serverOf(question, question[u"leader"]);
    TermList elected = termsOf(shown[u"log"]);
    elected.resize(static_cast<std::size_t>(question[u"nextIndex"].toInt() - 1));
    const Table table(setUpOf(withServer(question, withLog(shown, elected))));
    const NodeId leader = table.id(question[u"leader"]);
    const NodeId follower = table.id(question[u"follower"]);
    const TermList before = table.log(follower);
    table.act(act::Propose{leader, "new"});
    int trips = 0;
    for (; table.status(leader).matchIndex[follower.value] == Index{} && trips < 20; ++trips) {
        table.act(act::Deliver{{{}, {follower}, {}, {}, {}, {}}});
        table.act(act::Deliver{{{follower}, {}, {}, {}, {}, {}}});
    }
    const TermList after = table.log(follower);
    QJsonArray deleted;
    for (std::size_t i = 0; i < before.size(); ++i)
        if (i >= after.size() || after[i] != before[i])
            deleted << static_cast<int>(i + 1);
    return QJsonObject{{QStringLiteral("roundTrips"), trips}, {QStringLiteral("deleted"), deleted}};
}

/// True if the safety monitor objects when a leader whose log a server has goes on appending.
inline bool contradicts(const QJsonObject &question)
{
    for (const auto value : question[u"servers"].toArray())
        for (TermList log = termsOf(value.toObject().value(u"log")); !log.empty();) {
            const int term = log.back();
            log.resize(12, term);
            if (!Table(setUpOf(withServer(question, withLog(value.toObject(), log))))
                     ->violations()
                     .empty())
                return true;
            std::erase(log, term);
        }
    return false;
}

/// history: the run that is said to produce the logs.
inline QJsonValue logPossible(QJsonObject question, const QString &history)
{
    if (Table(setUpOf(question)).isRefused())
        return QStringLiteral("terms");
    if (contradicts(question))
        return QStringLiteral("matching");
    if (!history.isEmpty())
        return QLatin1StringView(shows(Table(history), question) ? "possible" : "another state");
    // Takes the last term back, and lets the server that has an entry of it try again.
    QJsonValue candidate;
    for (const auto value : question.value(u"servers").toArray()) {
        QJsonObject server = value.toObject();
        TermList log = termsOf(server[u"log"]);
        if (std::erase(log, server[u"currentTerm"].toInt()) > 0)
            candidate = server.value(u"name");
        question = withServer(question, withLog(server, log));
    }
    const Table table(setUpOf(question));
    return QLatin1StringView(table.elect(table.id(candidate)) == 0 ? "election" : "is elected");
}

inline QJsonValue staleRead(const QJsonObject &question)
{
    const auto heartbeat = [&](const QJsonValue &answering) {
        return QStringLiteral("heartbeat leader\n%1\ndrop type=AppendEntries\n")
            .arg(answering.toArray().isEmpty() ? QString()
                                               : QStringLiteral("deliver to=") + joined(answering));
    };
    const auto answers = [&](bool commitsFirst, bool allReply) {
        const Table table(
            setUpOf(question, "read=index") + QStringLiteral("client C1\n")
            + QStringView(commitsFirst ? u"propose leader \"new\"\ndeliver all\n" : u"").toString()
            + heartbeat(question[u"repliedBefore"]) + QStringLiteral("call C1 get x at=leader\n")
            + QStringLiteral("deliver type=ClientRequest\ndeliver type=AppendEntriesReply\n")
            + heartbeat(question[u"repliedAfter"])
            + (allReply ? QStringLiteral("heartbeat leader\n") : QString())
            + QStringLiteral("deliver all\nexpect client C1 done\n"));
        return table.trouble().isEmpty();
    };
    return QLatin1StringView(answers(false, false)  ? "yes"
                             : answers(false, true) ? "unconfirmed"
                             : answers(true, false) ? "uncommitted"
                             : answers(true, true)  ? "both"
                                                    : "never");
}

/// history: leads to the faults. From there on, the servers run by their own timers.
inline QJsonValue tolerance(const QJsonObject &question, const QString &history)
{
    const Table start(history + QStringLiteral("set electionTimeout=150..300 heartbeat=50\n"));
    const QJsonArray apart = question[u"cutOff"].toArray();
    for (const NodeId id : start.ids()) {
        const Configuration &members = start->server(id).members;
        const QString name = start.name(id);
        if (members.voters.contains(id) != question[u"voters"].toArray().contains(name)
            || members.next.contains(id) != question[u"newVoters"].toArray().contains(name)
            || start->links().isUp(id, NodeId{0})
                   != (apart.contains(name) == apart.contains(QStringLiteral("S1"))))
            return QStringLiteral("other faults");
    }
    const auto commits = [&](const std::optional<NodeId> &crashed) {
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): act() changes its run
        const Table table(start);
        if (crashed)
            table.act(act::Crash{*crashed});
        const Index fresh = table.status(NodeId{0}).lastLogIndex.next();
        const auto isCommitted = [&] {
            const auto &servers = table->servers();
            return std::any_of(servers.begin(), servers.end(), [&](const ServerView &server) {
                return server.status.commitIndex >= fresh;
            });
        };
        for (int tenth = 0; tenth < 40 && !isCommitted(); ++tenth) {
            for (const NodeId id : table.ids())
                if (table.leads(id))
                    table.act(act::Propose{id, "new"});
            (void)table->run(table->now() + Duration::millis(100));
        }
        return isCommitted();
    };
    const std::vector<NodeId> ids = start.ids();
    return QLatin1StringView(!commits(std::nullopt)                         ? "stuck"
                             : std::all_of(ids.begin(), ids.end(), commits) ? "robust"
                                                                            : "fragile");
}

/// history: leads to the state.
inline QJsonValue forgets(const QJsonObject &question, const QString &history)
{
    const QString variable = question[u"variable"].toString();
    const Table table(history);
    const NodeId id = table.id(question[u"server"]);
    const auto isSet = [&] {
        const Status &status = table.status(id);
        return variable == u"votedFor"      ? status.votedFor.has_value()
               : variable == u"currentTerm" ? status.currentTerm > status.lastLogTerm
               : variable == u"log"         ? status.lastLogIndex != Index{}
               : variable == u"commitIndex" ? status.commitIndex != Index{}
               : variable == u"lastApplied" ? status.lastApplied != Index{}
                                            : status.role == Role::Leader;
    };
    if (!isSet())
        return QStringLiteral("nothing to lose");
    table.act(act::Crash{id});
    table.act(act::Restart{});
    const bool isOnDisk = isSet();

    // Without commitIndex, the safety monitor judges only what happens from here on.
    QJsonObject after = question;
    TermList committedLog;
    for (const auto value : question[u"servers"].toArray()) {
        QJsonObject server = value.toObject();
        const auto known = static_cast<std::size_t>(server.take(u"commitIndex").toInt());
        if (known > committedLog.size()) {
            committedLog = termsOf(server.value(u"log"));
            committedLog.resize(known);
        }
        after = withServer(after, server);
    }
    QJsonObject server = serverOf(after, question[u"server"]);
    server[u"state"] = QStringLiteral("Follower");
    if (variable == u"log")
        server = withLog(server, {});
    if (variable == u"currentTerm")
        server[u"currentTerm"] = static_cast<int>(table.status(id).lastLogTerm.value);
    if (variable == u"currentTerm" || variable == u"votedFor")
        server.remove(u"votedFor");
    const Futures futures = futuresOf(withServer(after, server));
    const bool isLost = survivals(futures, committedLog, static_cast<int>(committedLog.size()))
                        < futures.logs.size();
    return QLatin1StringView(futures.isViolated || isLost ? "unsafe"
                             : isOnDisk                   ? "here"
                                                          : "always");
}

inline QJsonValue answerByPlaying(const QJsonObject &question, const QString &history)
{
    const QString kind = question[u"kind"].toString();
    return kind == u"electable"      ? electable(question)
           : kind == u"committed"    ? committed(question)
           : kind == u"can-be-lost"  ? canBeLost(question)
           : kind == u"who-wins"     ? whoWins(question)
           : kind == u"reply"        ? reply(question)
           : kind == u"repair"       ? repair(question)
           : kind == u"stale-read"   ? staleRead(question)
           : kind == u"log-possible" ? logPossible(question, history)
           : kind == u"tolerance"    ? tolerance(question, history)
           : kind == u"forgets"      ? forgets(question, history)
                                     : QJsonValue();
}

} // namespace flotilla::test::referee
