#include "gui/comparing_user.h"
#include "model/option_text.h"

#include <QStandardPaths>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// S2 returns with a high term and deposes S3. Later, the new leader S1 is paused.
constexpr const char *kTwoOutages =
    "cluster S1 S2 S3 seed=12 electionTimeout=1000ms..2000ms heartbeat=100ms\n"
    "client C1 at=S1 retry=all\n"
    "at 3000ms\ncall C1 put x 1\n"
    "at 4000ms\nisolate S2\ncall C1 put x 2\n"
    "at 10000ms\nheal\n"
    "at 10200ms\ncall C1 put x 3\n"
    "at 15000ms\npause S1\ncall C1 put x 4\n"
    "at 17500ms\nresume S1\nat 20000ms\n";
/// S2 returns twice with a high term.
constexpr const char *kFlapping =
    "cluster 5 seed=12\nclient C1\nat 1s\ncall C1 put x 1\n"
    "at 1500ms\nisolate S2\ncall C1 put x 2\nat 2200ms\nheal S2\nat 2260ms\ncall C1 put x 3\n"
    "at 3s\nisolate S2\ncall C1 put x 4\nat 3700ms\nheal S2\nat 3760ms\ncall C1 put x 5\nat 6s\n";

} // namespace

/// A comparison claims only what many runs show.
class TestComparisonVerdicts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_comparison_verdicts"));
        QSettings().clear();
        m_user = std::make_unique<ComparingUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aSettingGetsNoCreditForMissingFaults()
    {
        m_user->branchOff(kOneCrash, 800, switching(&OptionsChange::checkQuorum, true));
        m_user->playFor(Duration::seconds(1));
        m_user->compare();
        QCOMPARE(m_user->textOf("comparisonDifferences"),
                 u"Only here: “turn on check quorum” at 0.800 s.\n"
                 u"Only in the parent: “crash S3” at 1.000 s.");
        QVERIFY(m_user->textOf("comparisonCommands")
                    .startsWith(u"In your own runs, only the parent has committed x=1. The parent "
                                u"ends at 2.000 s, and this branch at 1.8"));
        QVERIFY2(
            m_user->verdict().startsWith(u"Without “crash S3” at 1.000 s:\nLongest wait: better."),
            qPrintable(m_user->verdict()));
        StoryTeller::clickOn(m_user->part("comparisonRepeatButton"), {5, 5});
        QTRY_COMPARE_WITH_TIMEOUT(m_user->verdict(),
                                  u"Longest wait: no clear difference.\n"
                                  u"Answered commands: no clear difference.",
                                  kComparisonMillis);
        QVERIFY(m_user->part("comparisonRepeatButton") == nullptr);
        QVERIFY(m_user->part("comparisonCommands") == nullptr);
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(m_user->tree()->isVisible());
    }

    void aFaultThatHitsOtherRolesIsNamedAlsoAfterReopening()
    {
        m_user->branchOff(kTwoOutages, 2200, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::RepeatActions);
        m_user->reopen();
        m_user->command(CommandId::CompareBranch);
        const QRegularExpression shares(
            QStringLiteral("^“pause S1” at 15.000 s hits the leader in [45]\\d.% of the parent's "
                           "runs, and in 0.% here. That can be the whole cause"));
        QTRY_VERIFY2_WITH_TIMEOUT(m_user->textOf("comparisonCaveats").contains(shares),
                                  qPrintable(m_user->textOf("comparisonCaveats")),
                                  kComparisonMillis);
    }

    void eachFigureGetsItsVerdict_data()
    {
        QTest::addColumn<QByteArray>("setting");
        QTest::addColumn<QString>("expected");
        QTest::newRow("a cure") << QByteArray("preVote=on") << "better";
        QTest::newRow("a trade") << QByteArray("electionTimeout=600ms..1200ms")
                                 << "usually better, but worse in its bad runs";
        QTest::newRow("noise") << QByteArray("heartbeat=51ms") << "no clear difference";
    }
    void eachFigureGetsItsVerdict()
    {
        QFETCH(QByteArray, setting);
        QFETCH(QString, expected);
        act::Set set;
        readOption(set.change, setting.split('=')[0].toStdString(),
                   setting.split('=')[1].toStdString());
        m_user->branchOff(kFlapping, 1430, set);
        m_user->command(CommandId::RepeatActions);
        m_user->command(CommandId::CompareBranch);
        QTRY_COMPARE_WITH_TIMEOUT(m_user->verdict().section(u'\n', 0, 0),
                                  QStringLiteral("Longest wait: %1.").arg(expected),
                                  kComparisonMillis);
    }

    /// The clients wait for their timeout of 500 ms, however soon S3 is replaced.
    void aGainThatTheClientsTimeoutHidesIsTheSecondVerdict()
    {
        act::Set set;
        readOption(set.change, "electionTimeout", "75ms..150ms");
        readOption(set.change, "heartbeat", "25ms");
        m_user->branchOff(
            "cluster 3 seed=12\nclient C1\nnet delay=2ms\nat 2s\npause S3\nat 2700ms\n", 1900, set);
        m_user->command(CommandId::RepeatActions);
        m_user->compare();
        const QRegularExpression both(QStringLiteral(
            R"(^Longest wait: no clear difference for your clients \(5\d\d ms and 5\d\d ms\)\. )"
            R"(With a timeout of 100 ms: better \(2\d\d ms and 1\d\d ms\)\.\n)"));
        QVERIFY2(m_user->verdict().contains(both), qPrintable(m_user->verdict()));
        const QString charts = m_user->part("comparisonWaits")->accessibleDescription();
        QCOMPARE(charts.count(QRegularExpression(QStringLiteral(R"(half.within.5\d\d.ms)"))), 2);
    }

    void aWaitWithoutEndIsTheWorseOne()
    {
        m_user->branchOff(
            "cluster 3 seed=12\nclient C1\nat 1s\ncall C1 put x 1\nat 1500ms\n"
            "disk S1 delay=400ms\nat 2s\ncrash S2\ncall C1 append y a\nat 3s\nrestart S2\n"
            "at 3500ms\ncrash S3\ncall C1 append y b\nat 8s\n",
            3100, act::Transfer{Names::serverId(2), Names::serverId(1)});
        m_user->command(CommandId::RepeatActions);
        m_user->compare();
        QCOMPARE(m_user->verdict(), u"Longest wait: better.\nAnswered commands: better.");
    }

    void fasterReadsAreMoreAnswers()
    {
        OptionsChange leases;
        leases.checkQuorum = true;
        leases.read = ReadBy::Lease;
        m_user->branchOff("cluster 3 seed=12\nclient C1\nat 3s\n", 900, act::Set{{}, leases});
        m_user->compare();
        QCOMPARE(m_user->verdict(),
                 u"Longest wait: no clear difference.\nAnswered commands: better.");
        const QString figures = m_user->part("comparisonAnswers")->accessibleDescription();
        QVERIFY2(figures.contains(QRegularExpression(
                     QStringLiteral("(?s)parent\nhalf.have.5\\d.*here\nhalf.have.[67]\\d"))),
                 qPrintable(figures));
    }

    /// The transfer avoids the stall of S3. It also makes S1 the leader, which crashes at the end.
    void onlyHitsOnTheWorseSideRaiseADoubt()
    {
        m_user->branchOff("cluster 5 seed=12\nat 700ms\ndisk S3 delay=400ms blocking=on\n"
                          "at 2s\ncrash S1\nat 2001ms\n",
                          600, act::Transfer{Names::serverId(2), Names::serverId(0)});
        m_user->command(CommandId::RepeatActions);
        m_user->compare();
        QVERIFY2(m_user->verdict().startsWith(u"Longest wait: better."),
                 qPrintable(m_user->verdict()));
        const QString caveats = m_user->textOf("comparisonCaveats");
        QVERIFY2(caveats.contains(u"the whole cause") && !caveats.contains(u"crash S1"),
                 qPrintable(caveats));
    }

    void aClientsLinkIsNotMeasured()
    {
        m_user->branchOff("cluster 3 seed=12\nclient C1\nat 1s\n", 800,
                          act::SetLink{Names::clientId(0), Names::serverId(2), false, false});
        m_user->compare();
        QVERIFY(m_user->textOf("comparisonCaveats").contains(u"That is not measured"));
    }

    void aViolationShowsInTheRowAndInTheVerdict()
    {
        act::Set set;
        readOption(set.change, "rule.sessions", "off");
        m_user->branchOff(
            "cluster 3 seed=12\nclient C1 at=S3\ntimeout S3\nat 1s\ndisk S1 S2 delay=700ms\n"
            "call C1 append y a\nat 4s\n",
            900, set);
        m_user->command(CommandId::RepeatActions);
        QVERIFY(
            m_user->notice().contains(u"settings: “set the disk delay to 700 ms on S1 and S2”"));
        m_user->window().side().choose(CommandId::ShowBranches);
        QTRY_VERIFY(m_user->row(2)
                        .data(BranchesModel::ViolationRole)
                        .toString()
                        .contains(u"is violated at"));
        QCOMPARE(m_user->row(1).data(BranchesModel::ViolationRole).toString(), QString());
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(m_user->row(1).data(BranchesModel::IsCurrentRole).toBool());
        m_user->tree()->setCurrentIndex(
            m_user->row(2)); // Returning to this branch opens "Why?" first.
        m_user->compare();
        QVERIFY2(m_user->verdict().startsWith(u"Safety is violated in"),
                 qPrintable(m_user->verdict()));
    }

private:
    std::unique_ptr<ComparingUser> m_user;
};

QTEST_MAIN(TestComparisonVerdicts)
#include "tst_comparison_verdicts.moc"
