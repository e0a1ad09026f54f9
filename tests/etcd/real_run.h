#pragma once

#include "core/key_value.h"
#include "etcd/etcd_cluster.h"
#include "explain/violation_words.h"
#include "explain/words.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_import.h"
#include "formats/trace/trace_writer.h"

#include <QDir>
#include <QJsonArray>
#include <QStandardPaths>
#include <QTemporaryFile>
#include <QTest>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <string>

namespace flotilla::test {

inline constexpr int kEtcdPatience = 30'000;

inline EtcdOptions etcdOptionsFor(int members, Duration heartbeat = Duration::millis(20))
{
    EtcdOptions options;
    for (int i = 1; i <= members; ++i)
        options.names.push_back("S" + std::to_string(i));
    options.heartbeat = heartbeat;
    options.electionTimeout = heartbeat * 10;
    return options;
}

/// A cluster of real members whose traces are kept: one for the beginning, and one for each mark that is gone back to.
class EtcdTestRun : public TraceSink {
public:
    explicit EtcdTestRun(const EtcdOptions &options)
    {
        auto made = EtcdCluster::make(options);
        if (!made)
            qFatal("%s", made.error().message.c_str());
        cluster = *std::move(made);
        cluster->addSink(this);
        QObject::connect(cluster.get(), &EtcdCluster::failed, cluster.get(),
                         [](const QString &why) { qFatal("%s", qPrintable(why)); });
        QObject::connect(cluster.get(), &EtcdCluster::decodeFailed, cluster.get(),
                         [](const QString &what) { qFatal("%s", qPrintable(what)); });
        QObject::connect(cluster.get(), &EtcdCluster::memberEndedUnexpectedly, cluster.get(),
                         [this](const QString &name, const QString &reason) {
                             lost << name + QStringLiteral(": ") + reason;
                         });
        cluster->start();
    }
    EtcdTestRun(const EtcdTestRun &) = delete;
    EtcdTestRun &operator=(const EtcdTestRun &) = delete;
    EtcdTestRun(EtcdTestRun &&) = delete;
    EtcdTestRun &operator=(EtcdTestRun &&) = delete;

    /// A run does not repeat, so the trace of a failure is kept.
    ~EtcdTestRun() override
    {
        QTemporaryFile file(QDir::temp().filePath(QStringLiteral("etcd-XXXXXX.ndjson")));
        if (!QTest::currentTestFailed() || !m_writer || !file.open())
            return;
        m_writer->flush();
        file.write(QByteArray::fromStdString(traces.back()));
        file.setAutoRemove(false);
        qInfo("the trace is in %s", qPrintable(file.fileName()));
    }

    void begin(const TraceHeader &header) override
    {
        traces.emplace_back();
        m_writer = std::make_unique<TraceWriter>(
            [&trace = traces.back()](std::string_view piece) { trace += piece; });
        m_writer->begin(header);
        m_words.begin(header);
    }
    void take(const Event &event, const Names &names) override
    {
        m_writer->take(event, names);
        if (const auto line = m_words.describe(event, names))
            said << QString::fromStdString(line->subject + ' ' + line->text);
        const auto *answer = std::get_if<what::Return>(&event.body);
        const auto call = answer != nullptr ? callIn(answer->command->text) : std::nullopt;
        if (!call || answer->outcome != Outcome::Ok)
            return;
        if (call->kind == Call::Kind::Put)
            written[call->key] = call->value;
        else if (call->kind == Call::Kind::Get)
            read[call->key] = answer->value;
    }

    [[nodiscard]] const ServerView *leader() const
    {
        return cluster->isBusy() ? nullptr : leaderAmong(cluster->state().servers());
    }
    [[nodiscard]] const ServerView &server(std::size_t place) const
    {
        return cluster->state().servers()[place];
    }
    /// True if all members are up, and have committed the same log.
    [[nodiscard]] bool areAlike() const
    {
        return leader() != nullptr && !cluster->isChangingMembers()
               && std::ranges::all_of(cluster->state().servers(), [&](const ServerView &each) {
                      return !leader()->members.members().contains(each.id)
                             || (each.up && each.log == leader()->log
                                 && each.status.commitIndex == each.log.lastIndex());
                  });
    }
    /// True if the leader has an entry with this command.
    [[nodiscard]] bool has(std::string_view command) const
    {
        const Log &log = leader()->log;
        return std::ranges::any_of(log.slice(log.firstIndex(), log.count()),
                                   [&](const Entry &entry) { return entry.value() == command; });
    }
    /// True if a line of the event list contains this.
    [[nodiscard]] bool says(const char *words) const
    {
        return !said.filter(QString::fromUtf8(words)).isEmpty();
    }
    void does(const Action &action) const
    {
        const auto done = cluster->apply(action);
        QVERIFY2(done, done ? "" : done.error().message.c_str());
    }
    /// Sends a request of etcd's gateway, or without a path asks for the status.
    [[nodiscard]] MemberReply ask(NodeId member, const char *path,
                                  const QJsonObject &body = {}) const
    {
        MemberRequests requests;
        std::optional<MemberReply> got;
        const auto keep = [&](const MemberReply &reply) { got = reply; };
        if (path == nullptr)
            requests.requestStatus(cluster->clientPort(member), keep);
        else
            requests.post(cluster->clientPort(member), path, body, keep);
        return QTest::qWaitFor([&] { return got.has_value(); }, kEtcdPatience) ? *got
                                                                               : MemberReply();
    }
    /// Returns the first thing that the cluster state says otherwise than etcd's status, list of members and log.
    [[nodiscard]] QString differenceFromEtcd() const
    {
        for (const NodeId id : cluster->state().names().serverIds()) {
            const std::string what = server(id.value).up ? differenceOf(id) : "";
            if (!what.empty())
                return QString::fromStdString(server(id.value).name + ": " + what);
        }
        return {};
    }
    /// Returns the difference that is left after waiting for the cluster to come to rest.
    [[nodiscard]] QString differenceAtRest() const
    {
        QString difference;
        (void)QTest::qWaitFor([&] { return (difference = differenceFromEtcd()).isEmpty(); },
                              kEtcdPatience);
        return difference;
    }
    /// All that was told is a trace without violations, which the window can open too.
    void ends()
    {
        m_writer->flush();
        QCOMPARE(cluster->firstInconsistency().value_or("").c_str(), "");
        QCOMPARE(lost, QStringList());
        for (const std::string &trace : traces) {
            const auto checked = checkTrace(trace);
            QVERIFY2(checked, checked ? "" : checked.error().message.c_str());
            for (const Proof &proof : checked->proofs)
                QFAIL((violationSentence(proof.violation) + '\n' + proof.text).c_str());
            const auto imported = importTrace(trace);
            QVERIFY2(imported, imported ? "" : imported.error().message.c_str());
        }
    }

    std::unique_ptr<EtcdCluster> cluster;
    std::deque<std::string> traces;
    std::map<std::string, std::string> written; ///< and acknowledged
    std::map<std::string, std::string> read;
    QStringList said; ///< the event list
    QStringList lost; ///< members that have ended unexpectedly, with the reason

private:
    [[nodiscard]] Configuration listedBy(NodeId member) const
    {
        Configuration members;
        for (const QJsonValue each :
             ask(member, "cluster/member/list").json().value(u"members").toArray())
            for (const NodeId id : cluster->state().names().serverIds())
                if (cluster->memberId(id) == each[u"ID"].toString().toULongLong())
                    (each[u"isLearner"].toBool() ? members.learners : members.voters).insert(id);
        return members;
    }
    [[nodiscard]] std::string differenceOf(NodeId id) const
    {
        const auto told = parseMemberStatus(ask(id, nullptr).body);
        const auto disk = readDiskState(cluster->memberFolder(id));
        if (!told || !disk)
            return "no status, or no log";
        const QJsonValue applied = ask(id, "maintenance/status").json().value(u"raftAppliedIndex");
        const ServerView &shown = server(id.value);
        const Status &status = shown.status;
        const auto idOf = [&](std::optional<NodeId> who) {
            return who ? cluster->memberId(*who) : 0;
        };
        const auto isInLog = [&](const WireEntry &entry) {
            const Index at = toIndex(entry.index);
            return shown.log.isForgotten(at) || shown.log.termAt(at).value == entry.term;
        };
        bool matches =
            told->matchIndex.size() == (status.role == Role::Leader ? status.peers.size() + 1 : 0);
        status.peers.forEach([&](NodeId peer) {
            const auto matchIndex = told->matchIndex.find(idOf(peer));
            matches = matches
                      && (status.role != Role::Leader
                          || (matchIndex != told->matchIndex.end()
                              && matchIndex->second == status.matchIndex[peer.value].value));
        });
        const std::pair<bool, const char *> claims[] = {
            {told->term == status.currentTerm.value, "term"},
            {told->role == status.role, "role"},
            {(told->vote == 0) == !status.votedFor, "vote"},
            {told->vote == idOf(status.votedFor) || told->vote != told->leaderId, "voted for"},
            {told->leaderId == idOf(shown.leader), "leader"},
            {told->commit == status.commitIndex.value, "commitIndex"},
            {applied.toString().toUInt() == status.lastApplied.value, "lastApplied"},
            {matches, "matchIndex"},
            {disk->lastIndex() == shown.log.lastIndex().value, "lastLogIndex"},
            {std::ranges::all_of(disk->entries, isInLog), "log"},
            {!shown.voter || listedBy(id) == shown.members, "members"}};
        for (const auto &[isTrue, name] : claims)
            if (!isTrue)
                return name;
        return {};
    }

    std::unique_ptr<TraceWriter> m_writer;
    Words m_words;
};

} // namespace flotilla::test
