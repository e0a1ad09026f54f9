#include "claims.h"
#include "every_state.h"
#include "gui/base/words.h"
#include "gui/files/timing_advice.h"
#include "gui/input/commands.h"
#include "gui/panels/rules/claim_model.h"
#include "gui/panels/rules/safety_panel.h"
#include "gui/panels/why/inspection.h"
#include "model/message_fields.h"

#include <QLabel>
#include <QListView>
#include <QStandardPaths>
#include <QTest>

#include <algorithm>
#include <map>
#include <memory>

using namespace flotilla;
using namespace flotilla::test;

namespace {

Snapshot snapshotOf(const Engine &engine)
{
    Snapshot snapshot;
    snapshot.view = std::make_shared<const ClusterView>(engine.view());
    snapshot.violations = engine.violations();
    return snapshot;
}

// What Figure 3 says, looked up in the servers themselves.

bool hasOneLeaderPerTerm(const ClusterView &view)
{
    std::map<Term, int> leaders;
    for (const ServerView &server : view.servers)
        if (server.up && server.status.role == Role::Leader
            && ++leaders[server.status.currentTerm] > 1)
            return false;
    return true;
}

bool logsMatch(const ClusterView &view)
{
    for (const ServerView &a : view.servers)
        for (const ServerView &b : view.servers)
            for (Index at{1}; a.log.has(at) && b.log.has(at); at = at.next())
                if (a.log.termAt(at) == b.log.termAt(at) && a.log.hashAt(at) != b.log.hashAt(at))
                    return false;
    return true;
}

bool machinesAgree(const ClusterView &view)
{
    for (const ServerView &a : view.servers)
        for (const ServerView &b : view.servers) {
            const Index both = std::min(a.status.lastApplied, b.status.lastApplied);
            if (a.up && b.up && both.value > 0 && a.log.hashAt(both) != b.log.hashAt(both))
                return false;
        }
    return true;
}

/// The values of an inspection, by field.
std::map<QString, QString> valuesOf(const Inspection &inspection)
{
    std::map<QString, QString> values;
    for (const InspectionLine &line : inspection.lines)
        values.emplace(line.field, line.value);
    return values;
}

QString lieOf(const Snapshot &snapshot, const ServerView &server)
{
    const ClusterView &view = *snapshot.view;
    const Inspection said = inspectionOf(snapshot, server);
    const Status &status = server.status;
    const auto term = status.currentTerm.value;
    const QString kind = !server.up                       ? QStringLiteral("crashed")
                         : status.role == Role::Leader    ? QStringLiteral("leader of term %1")
                         : status.role == Role::Candidate ? QStringLiteral("candidate in term %1")
                                                          : QStringLiteral("in term %1");
    if (!said.kind.contains(server.up ? kind.arg(term) : kind)
        || said.kind.contains(u"paused") != (server.up && server.paused))
        return said.kind;
    const std::map<QString, QString> values = valuesOf(said);
    std::map<QString, QString> wanted{
        {QStringLiteral("currentTerm"), QString::number(term)},
        {QStringLiteral("votedFor"),
         status.votedFor ? nameOf(view, *status.votedFor) : QStringLiteral("none")}};
    if (server.up) {
        wanted[QStringLiteral("commitIndex")] = QString::number(status.commitIndex.value);
        wanted[QStringLiteral("lastApplied")] = QString::number(status.lastApplied.value);
    }
    if (server.up && status.role == Role::Candidate)
        wanted[QStringLiteral("votes")] = QStringLiteral("%1 of %2, %3 needed")
                                              .arg(status.votesGranted.size())
                                              .arg(view.voters.size())
                                              .arg(view.voters.size() / 2 + 1);
    for (const auto &[field, value] : wanted)
        if (!values.contains(field) || values.at(field) != value)
            return field + u' ' + (values.contains(field) ? values.at(field) : QString());
    return {};
}

/// What is foretold of requests in flight, and what comes of it.
class Foretold {
public:
    /// Returns what did not come true.
    QString check(const Engine &engine, const Snapshot &snapshot)
    {
        const ClusterView &view = *snapshot.view;
        QString lie;
        for (const MessageView &reply : view.inFlight)
            if (isReply(*reply.message) && reply.sent == view.now && m_turns + 1 == engine.turns())
                if (const auto request = handled(view, *reply.message); request != m_rejects.end())
                    if (request->second.isRejected != isRefusal(*reply.message))
                        lie = request->second.words;
        m_rejects.clear();
        m_turns = engine.turns();
        for (const MessageView &flying : view.inFlight) {
            const Message &message = *flying.message;
            if (isReply(message) || !message.to.isServer() || !message.from.isServer())
                continue;
            const Inspection said = inspectionOf(snapshot, flying);
            const auto bad =
                std::find_if(said.lines.begin(), said.lines.end(), [](const InspectionLine &line) {
                    return line.isBroken
                           && (line.value.contains(u"reject") || line.value.contains(u"is older"));
                });
            const bool isRejected = bad != said.lines.end();
            m_rejects[flying.id] = {message.from, message.to, isRejected,
                                    isRejected ? bad->field + u' ' + bad->value : said.kind};
        }
        return lie;
    }

private:
    struct Request {
        NodeId from;
        NodeId to;
        bool isRejected = false;
        QString words;
    };
    /// The request that has left the network since, if it alone can have been answered so.
    [[nodiscard]] std::map<std::uint32_t, Request>::const_iterator
    handled(const ClusterView &view, const Message &reply) const
    {
        return std::find_if(m_rejects.begin(), m_rejects.end(), [&](const auto &request) {
            const bool isGone =
                std::none_of(view.inFlight.begin(), view.inFlight.end(),
                             [&](const MessageView &other) { return other.id == request.first; });
            return isGone && request.second.from == reply.to && request.second.to == reply.from;
        });
    }

    std::map<std::uint32_t, Request> m_rejects; ///< by id
    std::uint64_t m_turns = 0;
};

} // namespace

/// What the panels say of a state holds in that state.
class TestTruePanels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    /// "Satisfied" is said only of what the servers' own logs and roles show to be so.
    void theSafetyPanelIsTrue()
    {
        QWidget window;
        Selection selection;
        Commands commands(&window);
        SessionLink link;
        SafetyPanel panel(&link, &selection, &commands, &window);
        const auto *model = qobject_cast<ClaimModel *>(panel.findChild<QListView *>()->model());
        const auto *summary = panel.findChild<QLabel *>(QStringLiteral("safetySummary"));
        forEveryState([&](const Engine &engine, RuleSet) {
            const Snapshot snapshot = snapshotOf(engine);
            panel.showSnapshot(snapshot);
            const std::map<QString, bool> found{
                {QStringLiteral("Election Safety"), hasOneLeaderPerTerm(*snapshot.view)},
                {QStringLiteral("Log Matching"), logsMatch(*snapshot.view)},
                {QStringLiteral("State Machine Safety"), machinesAgree(*snapshot.view)}};
            int satisfied = 0;
            int violated = 0;
            for (int row = 0; row < model->rowCount(); ++row) {
                const Claim &claim = model->claim(row);
                satisfied += claim.standing == Claim::Standing::Holds ? 1 : 0;
                violated += claim.standing == Claim::Standing::Fell ? 1 : 0;
                if (claim.standing == Claim::Standing::Holds && found.contains(claim.title)
                    && !found.at(claim.title))
                    return claim.title;
            }
            const QString number = QString::number(violated > 0 ? violated : satisfied);
            return summary->text().contains(number) ? QString() : summary->text();
        });
    }

    void theSafetyPanelSaysWhatWasNotChecked()
    {
        QWidget window;
        Selection selection;
        Commands commands(&window);
        SessionLink link;
        SafetyPanel panel(&link, &selection, &commands, &window);
        PureEngine engine(clusterOf(3));
        QVERIFY(engine.start());
        Snapshot snapshot = snapshotOf(engine);
        snapshot.options.resize(3);
        snapshot.options[1].broken.insert(Rule::Majority);
        snapshot.unchecked = {{Unchecked::Cause::Overlap, "Linearizability", {"x"}, 8}};
        panel.showSnapshot(snapshot);
        const auto *model = qobject_cast<ClaimModel *>(panel.findChild<QListView *>()->model());
        QStringList gaps;
        for (int row = 0; row < model->rowCount(); ++row)
            if (model->claim(row).standing == Claim::Standing::NotWatched)
                gaps << model->claim(row).trouble.section(u',', 0, 0);
        QCOMPARE(gaps.join(u'|'),
                 u"Commit on a majority is not checked on S2|Linearizability was not checked for 8 "
                 u"of the replies about \"x\"");
        QVERIFY(panel.findChild<QLabel *>(QStringLiteral("safetySummary"))
                    ->text()
                    .contains(u"not everything was checked"));
    }

    /// Of servers as they are, and of messages what will come of them.
    void theInspectorIsTrue()
    {
        Foretold foretold;
        forEveryState([&](const Engine &engine, RuleSet broken) {
            const Snapshot snapshot = snapshotOf(engine);
            for (const ServerView &server : snapshot.view->servers)
                if (QString lie = lieOf(snapshot, server); !lie.isEmpty())
                    return lie;
            // A server that breaks a rule answers otherwise than Raft foretells.
            return broken.empty() ? foretold.check(engine, snapshot) : QString();
        });
    }

    /// With its figures, for timings of every kind.
    void theAdviceOnTimingIsTrue()
    {
        const auto millis = [](const QString &text) { return Duration::millis(text.toLongLong()); };
        int advised = 0;
        for (int i = 0; i < 1000; ++i) {
            RaftOptions options;
            options.electionTimeoutMin = Duration::millis(20 + i * 7 % 300);
            options.electionTimeoutMax = options.electionTimeoutMin + Duration::millis(i * 13 % 90);
            options.heartbeat = Duration::millis(5 + i * 11 % 200);
            const Duration latency = Duration::millis(1 + i * 17 % 120);
            const QString advice = timingAdvice(options, latency);
            const bool isTight = options.heartbeat + latency >= options.electionTimeoutMin
                                 || latency + latency >= options.electionTimeoutMin;
            QVERIFY2(!isTight || !advice.isEmpty(), qPrintable(QString::number(i)));
            static const QRegularExpression figures(QStringLiteral("(\\d+) ms.*?(\\d+) ms"));
            const Found m = figures.match(advice);
            if (!m.hasMatch())
                continue;
            ++advised;
            const bool isSplit = advice.startsWith(QStringLiteral("Split votes"));
            const Duration first = millis(m.captured(1));
            const Duration second = millis(m.captured(2));
            QVERIFY2(isSplit ? first < second : first >= second, qPrintable(advice));
        }
        QVERIFY(advised > 100);
    }
};

QTEST_MAIN(TestTruePanels)
#include "tst_true_panels.moc"
