#include "gui/comparing_user.h"
#include "gui/panels/luck_view.h"
#include "gui/panels/why/why_panel.h"

#include <QStandardPaths>

using namespace flotilla;
using namespace flotilla::test;

/// The panel Branches compares the branch that the user means, and a row claims only what its run
/// shows.
class TestComparisonView : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_comparison_view"));
        QSettings().clear();
        m_user = std::make_unique<ComparingUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void theButtonComparesTheHighlightedBranch()
    {
        m_user->branchOff(kOneCrash, 800, switching(&OptionsChange::preVote, true));
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(m_user->row(1).data(BranchesModel::IsCurrentRole).toBool());
        m_user->window().cursor().lookAt(Instant{700'000});
        m_user->act(switching(&OptionsChange::checkQuorum, true));
        QTRY_VERIFY(m_user->row(3).data(BranchesModel::IsCurrentRole).toBool());
        m_user->tree()->setCurrentIndex(m_user->row(1));
        QVERIFY(!m_user->window().commands()[CommandId::CompareBranch]->isEnabled());
        m_user->tree()->setCurrentIndex(m_user->row(2));
        const Snapshot before = m_user->live();
        m_user->compare();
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
            QTRY_VERIFY(m_user->row(id).data(BranchesModel::IsCurrentRole).toBool());
            if (id == 1)
                m_user->reopen();
            m_user->window().side().showPanel(CommandId::ShowBranches);
            QTRY_VERIFY(m_user->row(2).isValid());
            m_user->tree()->setCurrentIndex(m_user->row(2));
            m_user->compare();
            QCOMPARE(figures(), fromElsewhere);
        }
    }

    /// S3 is already down in the branch, so its later crash cannot be repeated.
    void repeatIsNotOfferedForActionsThatItSkips()
    {
        m_user->branchOff("cluster 5 seed=12\nat 900ms\nisolate S1\nat 1s\ncrash S3\nat 2s\n", 800,
                          act::Crash{Names::serverId(2)});
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(m_user->part("comparisonRepeatButton") != nullptr);
        m_user->command(CommandId::RepeatActions);
        QTRY_VERIFY(m_user->part("comparisonWaits") != nullptr
                    && !m_user->textOf("comparisonDifferences").contains(u"S1"));
        QVERIFY(m_user->live().hasLaterActions);
        QVERIFY(m_user->part("comparisonRepeatButton") == nullptr);
    }

    void aRunWithAllClientsGetsNoVerdict()
    {
        QByteArray scenario = "cluster 3\n";
        for (std::size_t number = 1; number <= kMaxClients; ++number)
            scenario += "client C" + QByteArray::number(qulonglong{number}) + '\n';
        m_user->branchOff(scenario + "at 1s\n", 800, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(m_user->verdict().endsWith(u"a run can have at most 32."));
        QVERIFY(m_user->part("comparisonWaits") == nullptr);
    }

    void anActionOnASingleMessageGetsNoVerdict()
    {
        m_user->branchOff("cluster 5 seed=12\nat 1s\nheartbeat S3\ndrop from=S3 max=1\nat 2s\n",
                          800, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(m_user->verdict().startsWith(u"There is no verdict."));
        QVERIFY2(m_user->verdict().contains(u"from S3” at 1.000 s"), qPrintable(m_user->verdict()));
    }

    void luckPointsToTheComparisonAfterASetting()
    {
        m_user->branchOff(kOneCrash, 800, switching(&OptionsChange::preVote, true));
        m_user->command(CommandId::RepeatActions);
        m_user->window().cursor().toPresent();
        const Snapshot &live = m_user->live();
        Q_EMIT m_user->link().luckRequested(*waitForLeader(live.timeline, live.moment()));
        const auto *luck = m_user->window().side().whyPanel()->findChild<LuckView *>();
        QTRY_VERIFY(luck->histograms().words().contains(u"Compare with its parent"));
    }

    void theRowNamesAWorkingLeaderOfAnOlderTerm()
    {
        m_user->branchOff(kOneCrash, 800, act::Isolate{Names::serverId(0)});
        m_user->playFor(Duration::seconds(2));
        QTRY_VERIFY(
            m_user->row(2).data(BranchesModel::WordsRole).toString().endsWith(u"S3 leads term 1"));
    }

    void theNameDropsASettingThatIsTakenBack()
    {
        m_user->branchOff(kOneCrash, 800, switching(&OptionsChange::checkQuorum, true));
        m_user->act(switching(&OptionsChange::checkQuorum, false));
        m_user->act(switching(&OptionsChange::preVote, true));
        QTRY_COMPARE(m_user->title(), u"turn on pre-vote");
        m_user->playFor(Duration::millis(100));
        m_user->act(switching(&OptionsChange::checkQuorum, true));
        m_user->act(switching(&OptionsChange::preVote, false));
        QTRY_COMPARE(m_user->title(), u"branch from 0.800 s");
        m_user->command(CommandId::UndoAct);
        QTRY_COMPARE(m_user->title(), u"turn on pre-vote");
        Q_EMIT m_user->link().goToBranchRequested(1);
        QTRY_VERIFY(m_user->row(1).data(BranchesModel::IsCurrentRole).toBool());
        m_user->reopen();
        QTRY_COMPARE(m_user->title(), u"turn on pre-vote");
    }

private:
    std::unique_ptr<ComparingUser> m_user;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestComparisonView)
#include "tst_comparison_view.moc"
