#include "every_state.h"
#include "gui/base/words.h"
#include "gui/canvas/log_words.h"
#include "gui/panels/why/inspection.h"
#include "gui/panels/why/why_answer.h"

#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

using Found = QRegularExpressionMatch;

/// What is said of a client, against what it knows.
QString lieOf(const ClusterView &view, const ClientView &client, const QString &words)
{
    const ClientStatus &status = client.status;
    const bool hasAsked = status.open || status.answered > 0;
    if (words.contains(QRegularExpression(QStringLiteral(
            "asked (for nothing )?yet|for nothing yet|no command yet|not sent a command yet")))
        && hasAsked)
        return words;
    static const QRegularExpression committed(QStringLiteral("committed at (?:index )?(\\d+)"));
    if (const Found m = committed.match(words); m.hasMatch()) {
        const Index at{m.captured(1).toUInt()};
        if (status.open || status.lastIndex != at)
            return words;
    }
    static const QRegularExpression answered(QStringLiteral("answered by (\\S+)"));
    if (const Found m = answered.match(words);
        m.hasMatch() && (status.open || nameOf(view, status.server) != m.captured(1)))
        return words;
    if (!hasAsked && !words.contains(QRegularExpression(QStringLiteral("nothing|no command"))))
        return words;
    return {};
}

} // namespace

/// Whatever state a cluster is in, what the window says of it holds.
class TestTrueWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatIsSaidOfAClientIsTrue()
    {
        forEveryState([&](const Engine &engine, RuleSet) {
            const ClusterView view = engine.view();
            for (const ClientView &client : view.clients)
                if (QString lie = lieOf(view, client, inspectClient(view, client)); !lie.isEmpty())
                    return lie;
            return QString();
        });
    }

    void theIndexOfAnAnsweredCallIsUnknownRatherThanNone()
    {
        Recorded engine(clusterOf(3, 1));
        perform(engine, act::Submit{C1, "put stock 40", {}});
        runFor(engine, Duration::seconds(2));
        const ClusterView view = engine.view();
        const InspectionLine unknown{QStringLiteral("last committed at index"),
                                     QStringLiteral("not in the answer")};
        QCOMPARE(std::ranges::count(inspectionOf(view, view.clients[0]).lines, unknown), 1);
    }

    /// An entry's words say "committed" of that very entry.
    void whatIsSaidOfAnEntryIsTrue()
    {
        forEveryState([](const Engine &engine, RuleSet) {
            const ClusterView view = engine.view();
            for (const ServerView &server : view.servers) {
                const Index last = server.log.lastIndex();
                if (last.value == 0)
                    continue;
                AppliedValues values;
                QString words = logWords(view, {server.id, last}, values);
                const bool isCommitted =
                    std::any_of(view.servers.begin(), view.servers.end(), [&](const ServerView &s) {
                        return s.status.commitIndex >= last
                               && s.log.hashAt(last) == server.log.hashAt(last);
                    });
                if (words.contains(u"not committed") == isCommitted)
                    return words;
                static const QRegularExpression by(
                    QStringLiteral("appended by (\\S+), the leader of term (\\d+)"));
                for (const ServerView &other : view.servers)
                    if (const Found m = by.match(words);
                        m.hasMatch() && other.up && other.status.role == Role::Leader
                        && other.status.currentTerm.value == m.captured(2).toUInt()
                        && other.name != m.captured(1).toStdString())
                        return words;
            }
            return QString();
        });
    }

    /// The title of an answer names the state that is asked about.
    void whatIsAskedAboutIsSo()
    {
        forEveryState([](const Engine &engine, RuleSet) {
            if (engine.turns() % 16 != 0) // an explanation is dear
                return QString();
            Snapshot snapshot;
            snapshot.view = std::make_shared<const ClusterView>(engine.view());
            snapshot.timeline = engine.timeline();
            for (const ServerView &server : snapshot.view->servers) {
                QString title = answerWhy(snapshot, server.id).title;
                const Role role = server.status.role;
                const QString wanted = !server.up             ? QStringLiteral("down")
                                       : role == Role::Leader ? QStringLiteral("the leader of term")
                                       : role == Role::Candidate ? QStringLiteral("in term")
                                                                 : QStringLiteral("follower");
                if (!title.contains(wanted))
                    return title;
            }
            for (const ClientView &client : snapshot.view->clients)
                if (QString title = answerWhy(snapshot, client.id).title;
                    title.contains(u"not sent a command yet") != (client.status.op == 0)
                    || title.contains(u"no reply yet") != client.status.open)
                    return title;
            return QString();
        });
    }
};

QTEST_GUILESS_MAIN(TestTrueWords)
#include "tst_true_words.moc"
