#include "gui/panels/branches_model.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"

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

Action switching(std::optional<bool> OptionsChange::*option, bool isOn)
{
    OptionsChange change;
    change.*option = isOn;
    return act::Set{{}, change};
}

} // namespace

/// A row of the panel Branches claims only what its two runs show.
class TestBranchFigures : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_branch_figures"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aSettingGetsNoCreditForMissingFaults()
    {
        branch(kTwoOutages, 2200, switching(&OptionsChange::checkQuorum, true));
        m_user->playFor(Duration::seconds(18));
        QTRY_COMPARE(figures(),
                     u"Compared from 2.200 to 4.000 s:\n“cut all links of S2” is missing "
                     u"here\nNo leader: 0 ms\nLongest wait: none");
        QVERIFY(m_user->textOf("branchesHint").contains(u"single runs"));
    }

    void aFaultThatHitsAnotherRoleEndsTheRangeAlsoAfterReopening()
    {
        branch(kTwoOutages, 2200, switching(&OptionsChange::checkQuorum, true));
        m_user->command(CommandId::RepeatActions);
        const QString expected = QStringLiteral(
            "Compared from 2.200 to 15.000 s:\n"
            "Only in the parent, “pause S1” hits a working leader\n"
            "No leader: 1.66 s (parent: 1.21 s)\nLongest wait: 1.63 s (parent: 1.24 s)");
        QTRY_COMPARE(figures(), expected);
        m_user->window().resize(1366, 1000); // All rows show their figures.
        // The row has five lines, and that of the original run has four.
        QTRY_VERIFY(4 * tree()->sizeHintForIndex(row(2)).height()
                    <= 5 * tree()->sizeHintForIndex(row(1)).height());
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(row(1).data(BranchesModel::IsCurrentRole).toBool());
        QCOMPARE(figures(), expected);
        reopen();
        QTRY_COMPARE(figures(), expected);
    }

    void figuresThatTheEndOfTheRangeCutsAreNotFinal()
    {
        OptionsChange slow;
        slow.electionTimeout = {Duration::seconds(1), Duration::seconds(2)};
        branch("cluster 5 seed=12\nclient C1 retry=all\nat 1s\nisolate S5\nat 1500ms\npause S3\n"
               "call C1 put order 17\nat 2500ms\nresume S3\nat 3s\nheal\ncall C1 put paid 17\n"
               "at 3900ms\n",
               636, act::Set{{}, slow});
        m_user->command(CommandId::RepeatActions);
        QTRY_VERIFY2(figures().contains(u"No leader: over 1."), qPrintable(figures()));
        QVERIFY2(figures().contains(u"Longest wait: at least 1.0"), qPrintable(figures()));
    }

    void theRowNamesAWorkingLeaderOfAnOlderTerm()
    {
        branch(kOneCrash, 800, act::Isolate{Names::serverId(0)});
        m_user->playFor(Duration::seconds(2));
        QTRY_VERIFY(row(2).data(BranchesModel::WordsRole).toString().endsWith(u"S3 leads term 1"));
    }

    void aCureShows()
    {
        branch(kTwoOutages, 2200, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::RepeatActions);
        QTRY_VERIFY(figures().contains(u"\nNo leader: 0 ms (parent: 1.21 s)\n"));
    }

    void aReplacedFaultIsNamedAndAMissingCommandHidesTheWait()
    {
        branch(kOneCrash, 800, act::Crash{Names::serverId(0)});
        m_user->playFor(Duration::seconds(2));
        QTRY_VERIFY(
            figures().startsWith(u"Compared from 0.800 to 2.000 s\nNo leader: 0 ms (parent"));
        QVERIFY(figures().endsWith(u", with “crash S3”)\nLongest wait: none"));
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
    [[nodiscard]] QString figures() const
    {
        return row(2).data(BranchesModel::FiguresRole).toStringList().join(u'\n');
    }

    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestBranchFigures)
#include "tst_branch_figures.moc"
