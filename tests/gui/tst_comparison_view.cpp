#include "gui/panels/branches_model.h"
#include "gui/panels/luck_view.h"
#include "gui/panels/why/why_panel.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"
#include "model/option_text.h"

#include <QStandardPaths>
#include <QTreeView>

using namespace flotilla;
using test::StoryTeller;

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
/// S3 is the first leader of this run.
constexpr const char *kOneCrash = "cluster 5 seed=12\nclient C1\nat 1s\ncrash S3\n"
                                  "at 1500ms\ncall C1 put x 1\nat 2s\n";
/// S2 returns twice with a high term.
constexpr const char *kFlapping =
    "cluster 5 seed=12\nclient C1\nat 1s\ncall C1 put x 1\n"
    "at 1500ms\nisolate S2\ncall C1 put x 2\nat 2200ms\nheal S2\nat 2260ms\ncall C1 put x 3\n"
    "at 3s\nisolate S2\ncall C1 put x 4\nat 3700ms\nheal S2\nat 3760ms\ncall C1 put x 5\nat 6s\n";
constexpr int kComparisonMillis = 120'000;

Action switching(std::optional<bool> OptionsChange::*option, bool isOn)
{
    OptionsChange change;
    change.*option = isOn;
    return act::Set{{}, change};
}

} // namespace

/// A row of the panel Branches claims only what its run shows, and a comparison what many runs show.
class TestComparisonView : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_comparison_view"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aSettingGetsNoCreditForMissingFaults()
    {
        branch(kOneCrash, 800, switching(&OptionsChange::checkQuorum, true));
        m_user->playFor(Duration::seconds(1));
        compare();
        QCOMPARE(m_user->textOf("comparisonDifferences"),
                 u"Only here: “turn on check quorum” at 0.800 s.\n"
                 u"Only in the parent: “crash S3” at 1.000 s.");
        QVERIFY(m_user->textOf("comparisonCommands")
                    .startsWith(u"In your own runs, only the parent has committed x=1. The parent "
                                u"ends at 2.000 s, and this branch at 1.8"));
        QVERIFY2(verdict().startsWith(u"Without “crash S3” at 1.000 s:\nLongest wait: better."),
                 qPrintable(verdict()));
        StoryTeller::clickOn(m_user->part("comparisonRepeatButton"), {5, 5});
        QTRY_COMPARE_WITH_TIMEOUT(verdict(),
                                  u"Longest wait: no clear difference.\n"
                                  u"Answered commands: no clear difference.",
                                  kComparisonMillis);
        QVERIFY(m_user->part("comparisonRepeatButton") == nullptr);
        QVERIFY(m_user->part("comparisonCommands") == nullptr);
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(tree()->isVisible());
    }

    void aFaultThatHitsOtherRolesIsNamedAlsoAfterReopening()
    {
        branch(kTwoOutages, 2200, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::RepeatActions);
        reopen();
        compare();
        const QRegularExpression shares(
            QStringLiteral("^“pause S1” at 15.000 s hits the leader in [45]\\d.% of the parent's "
                           "runs, and in 0.% here. That can be the whole cause"));
        QVERIFY2(m_user->textOf("comparisonCaveats").contains(shares),
                 qPrintable(m_user->textOf("comparisonCaveats")));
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
        branch(kFlapping, 1430, set);
        m_user->command(CommandId::RepeatActions);
        compare();
        QCOMPARE(verdict().section(u'\n', 0, 0), QStringLiteral("Longest wait: %1.").arg(expected));
    }

    void aWaitWithoutEndIsTheWorseOne()
    {
        branch("cluster 3 seed=12\nclient C1\nat 1s\ncall C1 put x 1\nat 1500ms\n"
               "disk S1 delay=400ms\nat 2s\ncrash S2\ncall C1 append y a\nat 3s\nrestart S2\n"
               "at 3500ms\ncrash S3\ncall C1 append y b\nat 8s\n",
               3100, act::Transfer{Names::serverId(2), Names::serverId(1)});
        m_user->command(CommandId::RepeatActions);
        compare();
        QCOMPARE(verdict(), u"Longest wait: better.\nAnswered commands: better.");
    }

    void fasterReadsAreMoreAnswers()
    {
        OptionsChange leases;
        leases.checkQuorum = true;
        leases.read = ReadBy::Lease;
        branch("cluster 3 seed=12\nclient C1\nat 3s\n", 900, act::Set{{}, leases});
        compare();
        QCOMPARE(verdict(), u"Longest wait: no clear difference.\nAnswered commands: better.");
        const QString figures = m_user->part("comparisonAnswers")->accessibleDescription();
        QVERIFY2(figures.contains(QRegularExpression(
                     QStringLiteral("(?s)parent\nhalf.have.5\\d.*here\nhalf.have.[67]\\d"))),
                 qPrintable(figures));
    }

    void theButtonComparesTheHighlightedBranch()
    {
        branch(kOneCrash, 800, switching(&OptionsChange::preVote, true));
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(row(1).data(BranchesModel::IsCurrentRole).toBool());
        m_user->window().cursor().lookAt(Instant{700'000});
        m_user->act(switching(&OptionsChange::checkQuorum, true));
        QTRY_VERIFY(row(3).data(BranchesModel::IsCurrentRole).toBool());
        tree()->setCurrentIndex(row(1));
        QVERIFY(!m_user->window().commands()[CommandId::CompareBranch]->isEnabled());
        tree()->setCurrentIndex(row(2));
        const Snapshot before = m_user->live();
        compare();
        QVERIFY(m_user->textOf("comparisonHeading").startsWith(u"“turn on pre-vote” against"));
        QVERIFY(m_user->textOf("comparisonDifferences").contains(u"pre-vote"));
        QCOMPARE(m_user->live().branches->current, 3);
        QCOMPARE(m_user->live().runHash, before.runHash);

        // The figures are the same from that branch, from its parent, and after reopening.
        const auto figures = [this] {
            return m_user->part("comparisonWaits")->accessibleDescription();
        };
        const QString fromElsewhere = figures();
        for (const int id : {2, 1}) {
            Q_EMIT m_user->link().goToBranchRequested(id);
            QTRY_VERIFY(row(id).data(BranchesModel::IsCurrentRole).toBool());
            if (id == 1)
                reopen();
            m_user->window().side().showPanel(CommandId::ShowBranches);
            QTRY_VERIFY(row(2).isValid());
            tree()->setCurrentIndex(row(2));
            compare();
            QCOMPARE(figures(), fromElsewhere);
        }
    }

    /// S3 is already down in the branch, so its later crash cannot be repeated.
    void repeatIsNotOfferedForActionsThatItSkips()
    {
        branch("cluster 5 seed=12\nat 900ms\nisolate S1\nat 1s\ncrash S3\nat 2s\n", 800,
               act::Crash{Names::serverId(2)});
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(m_user->part("comparisonRepeatButton") != nullptr);
        m_user->command(CommandId::RepeatActions);
        QTRY_VERIFY(m_user->part("comparisonWaits") != nullptr
                    && !m_user->textOf("comparisonDifferences").contains(u"S1"));
        QVERIFY(m_user->live().hasLaterActions);
        QVERIFY(m_user->part("comparisonRepeatButton") == nullptr);
    }

    /// The transfer avoids the stall of S3. It also makes S1 the leader, which crashes at the end.
    void onlyHitsOnTheWorseSideRaiseADoubt()
    {
        branch("cluster 5 seed=12\nat 700ms\ndisk S3 delay=400ms blocking=on\n"
               "at 2s\ncrash S1\nat 2001ms\n",
               600, act::Transfer{Names::serverId(2), Names::serverId(0)});
        m_user->command(CommandId::RepeatActions);
        compare();
        QVERIFY2(verdict().startsWith(u"Longest wait: better."), qPrintable(verdict()));
        const QString caveats = m_user->textOf("comparisonCaveats");
        QVERIFY2(caveats.contains(u"the whole cause") && !caveats.contains(u"crash S1"),
                 qPrintable(caveats));
    }

    void aClientsLinkIsNotMeasured()
    {
        branch("cluster 3 seed=12\nclient C1\nat 1s\n", 800,
               act::SetLink{Names::clientId(0), Names::serverId(2), false, false});
        compare();
        QVERIFY(m_user->textOf("comparisonCaveats").contains(u"That is not measured"));
    }

    void aRunWithAllClientsGetsNoVerdict()
    {
        QByteArray scenario = "cluster 3\n";
        for (std::size_t number = 1; number <= kMaxClients; ++number)
            scenario += "client C" + QByteArray::number(qulonglong{number}) + '\n';
        branch(scenario + "at 1s\n", 800, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(verdict().endsWith(u"a run can have at most 32."));
        QVERIFY(m_user->part("comparisonWaits") == nullptr);
    }

    void anActionOnASingleMessageGetsNoVerdict()
    {
        branch("cluster 5 seed=12\nat 1s\nheartbeat S3\ndrop from=S3 max=1\nat 2s\n", 800,
               switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(verdict().startsWith(u"There is no verdict."));
        QVERIFY2(verdict().contains(u"from S3” at 1.000 s"), qPrintable(verdict()));
    }

    void aViolationShowsInTheRowAndInTheVerdict()
    {
        act::Set set;
        readOption(set.change, "rule.sessions", "off");
        branch("cluster 3 seed=12\nclient C1 at=S3\ntimeout S3\nat 1s\ndisk S1 S2 delay=700ms\n"
               "call C1 append y a\nat 4s\n",
               900, set);
        m_user->command(CommandId::RepeatActions);
        QVERIFY(
            m_user->notice().contains(u"settings: “set the disk delay to 700 ms on S1 and S2”"));
        m_user->window().side().choose(CommandId::ShowBranches);
        QTRY_VERIFY(
            row(2).data(BranchesModel::ViolationRole).toString().contains(u"is violated at"));
        QCOMPARE(row(1).data(BranchesModel::ViolationRole).toString(), QString());
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(row(1).data(BranchesModel::IsCurrentRole).toBool());
        tree()->setCurrentIndex(row(2)); // Returning to this branch opens "Why?" first.
        compare();
        QVERIFY2(verdict().startsWith(u"Safety is violated in"), qPrintable(verdict()));
    }

    void luckPointsToTheComparisonAfterASetting()
    {
        branch(kOneCrash, 800, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::RepeatActions);
        m_user->window().cursor().toPresent();
        const Snapshot &live = m_user->live();
        Q_EMIT m_user->link().luckRequested(*waitForLeader(live.timeline, live.moment()));
        const auto *luck = m_user->window().side().whyPanel()->findChild<LuckView *>();
        QTRY_VERIFY(luck->histograms().words().contains(u"Compare with its parent"));
    }

    void theRowNamesAWorkingLeaderOfAnOlderTerm()
    {
        branch(kOneCrash, 800, act::Isolate{Names::serverId(0)});
        m_user->playFor(Duration::seconds(2));
        QTRY_VERIFY(row(2).data(BranchesModel::WordsRole).toString().endsWith(u"S3 leads term 1"));
    }

    void theNameDropsASettingThatIsTakenBack()
    {
        branch(kOneCrash, 800, switching(&OptionsChange::checkQuorum, true));
        m_user->act(switching(&OptionsChange::checkQuorum, false));
        m_user->act(switching(&OptionsChange::preVote, true));
        QTRY_COMPARE(title(), u"turn on pre-vote");
        m_user->playFor(Duration::millis(100));
        m_user->act(switching(&OptionsChange::checkQuorum, true));
        m_user->act(switching(&OptionsChange::preVote, false));
        QTRY_COMPARE(title(), u"branch from 0.800 s");
        m_user->command(CommandId::UndoAct);
        QTRY_COMPARE(title(), u"turn on pre-vote");
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(row(1).data(BranchesModel::IsCurrentRole).toBool());
        reopen();
        QTRY_COMPARE(title(), u"turn on pre-vote");
    }

private:
    /// Plays `scenario` to its end, goes back to `millis`, and starts a branch with `change`.
    void branch(const QByteArray &scenario, int millis, const Action &change)
    {
        m_user->openText(scenario);
        m_user->window().side().choose(CommandId::ShowBranches);
        m_user->window().cursor().lookAt(Instant{} + Duration::millis(millis));
        m_user->act(change);
    }
    /// Compares the current branch with its parent, and waits for all runs.
    void compare()
    {
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY_WITH_TIMEOUT(m_user->textOf("comparisonTitle").startsWith(u"1,000 runs each"),
                                 kComparisonMillis);
    }
    [[nodiscard]] QString verdict() const { return m_user->textOf("comparisonVerdict"); }
    /// Opens another run, and then the folder of the present one.
    void reopen()
    {
        const QString folder = m_user->live().dataFolder;
        for (const char *other : {"cluster 3\n", "cluster 5\n"}) // The last run stays in memory.
            m_user->openText(other);
        QVERIFY(m_user->window().opener().openStored(folder));
        QVERIFY(StoryTeller::awaits([&] { return m_user->live().dataFolder == folder; }));
        m_user->window().side().choose(CommandId::ShowBranches);
    }
    [[nodiscard]] QTreeView *tree() const
    {
        return m_user->window().findChild<QTreeView *>(QStringLiteral("branchesTree"));
    }
    [[nodiscard]] QModelIndex row(int id) const
    {
        return qobject_cast<BranchesModel *>(tree()->model())->indexOf(id);
    }
    [[nodiscard]] QString title() const { return row(2).data().toString(); }

    std::unique_ptr<StoryTeller> m_user;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestComparisonView)
#include "tst_comparison_view.moc"
