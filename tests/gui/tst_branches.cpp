#include "gui/base/words.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/panels/branches_model.h"
#include "gui/time/bookmarks.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"
#include "gui/window/side_panel.h"
#include "model/durations.h"
#include "session/session_thread.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

using namespace flotilla;

/// "Act in the past and a branch begins …; the tree of branches can be named, returned to, deleted."
class TestBranches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_branches"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_session = std::make_unique<SessionThread>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_session->serve(m_window->session());
        m_window->resize(1300, 900);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_window->side().choose(CommandId::ShowBranches);
        QTRY_COMPARE(rows(), 1);
        runTo(CommandId::RunToElection);
        runTo(CommandId::RunToElection);
    }
    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    void undoLeavesNoBranchAndRedoBringsTheActionBack()
    {
        QVERIFY(!action(CommandId::UndoAct)->isEnabled());
        m_window->selection().choose(Names::serverId(2));
        action(CommandId::ToggleServer)->trigger();
        QTRY_COMPARE(action(CommandId::UndoAct)->text(), QStringLiteral("&Undo: crash S3"));
        QTRY_VERIFY(!view().servers[2].up);
        runTo(CommandId::RunToMessage);
        action(CommandId::UndoAct)->trigger();
        QTRY_VERIFY(view().servers[2].up);
        QTRY_VERIFY(!action(CommandId::UndoAct)->isEnabled());
        QCOMPARE(rows(), 1);
        QCOMPARE(action(CommandId::RedoAct)->text(), QStringLiteral("Redo the actio&n: crash S3"));
        const auto *notice = m_window->findChild<MessageBar *>(QStringLiteral("branchBar"));
        QVERIFY(!notice->isVisible());
        action(CommandId::RedoAct)->trigger();
        QTRY_VERIFY(!view().servers[2].up);
        QVERIFY(!notice->isVisible());
        action(CommandId::UndoAct)->trigger();
        QTRY_VERIFY(view().servers[2].up);
        cleanup(); // nor does the stored run have one
        const auto last = RunBook(m_folder->path()).lastRun();
        QVERIFY(last);
        QVERIFY(RunDirectory(last->root).readBranches().left.empty());
    }

    void actingInThePastGoesAnotherWay()
    {
        const Instant present = view().now;
        action(CommandId::ToBeginning)->trigger();
        QVERIFY(m_window->cursor().isPast());
        m_window->selection().choose(Names::serverId(0));
        action(CommandId::ToggleServer)->trigger();
        QTRY_COMPARE(rows(), 2);
        QVERIFY(!m_window->cursor().isPast());
        QTRY_VERIFY(!view().servers[0].up);
        QCOMPARE(view().now, Instant());
        QVERIFY(!action(CommandId::StepBack)->isEnabled()
                || m_window->cursor().moment() <= 1); // the old future is not this one's past
        runTo(CommandId::RunToElection);
        QVERIFY(!view().servers[0].up);
        mark(1);
        tree()->setFocus();
        QTest::keyClick(tree(), Qt::Key_Return); // by the keyboard alone
        QTRY_COMPARE(view().now, present);
        QVERIFY(view().servers[0].up);
    }

    /// No event is handled between the actions, so the window still shows the first branch.
    void actionsThatOutrunANewBranchJoinIt_data()
    {
        QTest::addColumn<int>("moment");
        QTest::newRow("at the same time") << 0;
        QTest::newRow("at a moment that the new branch has too") << 1;
        QTest::newRow("beyond the end of the new branch") << 9;
    }
    void actionsThatOutrunANewBranchJoinIt()
    {
        QFETCH(int, moment);
        SessionLink &link = m_window->session();
        action(CommandId::ToBeginning)->trigger();
        link.actAll({act::Crash{Names::serverId(0)}, act::Crash{Names::serverId(1)}});
        m_window->cursor().lookAtMoment(static_cast<quint64>(moment));
        QVERIFY(link.shown().past);
        link.actAll({act::Restart{{Names::serverId(0)}}, act::Crash{Names::serverId(2)}});
        QTRY_COMPARE(link.live().acts, std::size_t(4));
        QCOMPARE(link.live().branches->all.size(), std::size_t(2));
        QCOMPARE(link.live().view->now, Instant());
        QCOMPARE(link.live().lastAct, QStringLiteral("restart S1"));
        action(CommandId::UndoAct)->trigger();
        QTRY_COMPARE(link.live().acts, std::size_t(2));
    }

    /// That Undo shows the history, so the action does not belong at the live end.
    void anActionThatOutrunsTheUndoOfABranchStartsWhereItWas()
    {
        SessionLink &link = m_window->session();
        action(CommandId::ToBeginning)->trigger();
        link.act(act::Crash{Names::serverId(0)});
        QTRY_VERIFY(!view().servers[0].up);
        action(CommandId::ToBeginning)->trigger();
        QVERIFY(link.shown().past);
        action(CommandId::UndoAct)->trigger();
        link.actAll({act::Crash{Names::serverId(1)}, act::Crash{Names::serverId(2)}});
        QTRY_VERIFY(!link.live().view->servers[2].up);
        QCOMPARE(link.live().view->now, Instant());
        QCOMPARE(link.live().branches->all.size(), std::size_t(2));
        QVERIFY(link.live().view->servers[0].up && !link.live().view->servers[1].up);
    }

    /// Redo shows the live end, even if the Undo of a branch is still to be redone.
    void anActionThatOutrunsARedoGoesToTheLiveEnd()
    {
        SessionLink &link = m_window->session();
        const Instant end = view().now;
        link.act(act::Crash{Names::serverId(0)});
        QTRY_VERIFY(!view().servers[0].up);
        action(CommandId::ToBeginning)->trigger();
        link.act(act::Crash{Names::serverId(1)});
        QTRY_VERIFY(!view().servers[1].up);
        action(CommandId::UndoAct)->trigger();
        QTRY_COMPARE(link.live().undoneAct, QStringLiteral("crash S2"));
        action(CommandId::UndoAct)->trigger();
        QTRY_COMPARE(link.live().undoneAct, QStringLiteral("crash S1"));
        action(CommandId::ToBeginning)->trigger();
        QVERIFY(link.shown().past);
        action(CommandId::RedoAct)->trigger();
        link.act(act::Crash{Names::serverId(2)});
        QTRY_VERIFY(!link.live().view->servers[2].up);
        QCOMPARE(link.live().branches->all.size(), std::size_t(1));
        QCOMPARE(link.live().view->now, end);
        QVERIFY(!link.live().view->servers[0].up);
    }

    void anActionInThePastKeepsPlayGoingAndUndoReturnsToIt()
    {
        action(CommandId::ToBeginning)->trigger();
        action(CommandId::PlayPause)->trigger();
        QTRY_VERIFY(view().now > Instant{});
        const Instant at = view().now;
        m_window->selection().choose(Names::serverId(0));
        action(CommandId::ToggleServer)->trigger();
        QTRY_COMPARE(rows(), 2);
        QTRY_VERIFY(view().now > at && !view().servers[0].up);
        QVERIFY(m_window->shown().playing);
        action(CommandId::UndoAct)->trigger();
        QTRY_COMPARE(rows(), 1);
        QCOMPARE(view().now, at);
        QCOMPARE(m_window->shown().news.title, std::string("Undone: crash S1."));
        action(CommandId::RedoAct)->trigger();
        QTRY_VERIFY(view().now > at && !view().servers[0].up);
        const QString said = m_window->findChild<MessageBar *>(QStringLiteral("branchBar"))->text();
        QVERIFY2(said.contains(QStringLiteral("starts at %1 s").arg(clockWords(at))),
                 qPrintable(said));
    }

    /// The branch before has another action at the same time, which is not shown yet.
    void undoReturnsToThePlaceWithinAnInstant()
    {
        const auto toggle = [this](std::size_t server) {
            m_window->selection().choose(Names::serverId(server));
            action(CommandId::ToggleServer)->trigger();
            QTRY_VERIFY(!view().servers[server].up);
        };
        toggle(0);
        action(CommandId::StepBack)->trigger();
        toggle(1);
        QVERIFY(!m_window->shown().playing);
        action(CommandId::UndoAct)->trigger();
        QTRY_COMPARE(rows(), 1);
        QVERIFY(view().servers[0].up && view().servers[1].up);
    }

    /// What gathers tells the branch's own story.
    void theFeedIsTheBranchsOwn()
    {
        auto *list = m_window->findChild<QAbstractItemView *>(QStringLiteral("feedView"));
        QVERIFY(list);
        const int lines = list->model()->rowCount();
        QVERIFY(lines > 2);
        action(CommandId::ToBeginning)->trigger();
        m_window->selection().choose(Names::serverId(0));
        action(CommandId::ToggleServer)->trigger();
        QTRY_COMPARE(rows(), 2);
        QTRY_VERIFY(list->model()->rowCount() < lines && list->model()->rowCount() > 0);
        mark(1);
        action(CommandId::GoToBranch)->trigger();
        QTRY_COMPARE(list->model()->rowCount(), lines);
    }

    void isNamedInPlace()
    {
        action(CommandId::RenameBranch)->trigger();
        auto *edit = tree()->findChild<QLineEdit *>();
        QVERIFY(edit);
        edit->setText(QStringLiteral("S1 lives <b>"));
        QTest::keyClick(edit, Qt::Key_Return);
        QTRY_COMPARE(title(1), QStringLiteral("S1 lives <b>"));
        runTo(CommandId::RunToMessage);
        QCOMPARE(title(1), QStringLiteral("S1 lives <b>"));
    }

    void isDeletedAndRestored()
    {
        for (int i = 0; i < 2; ++i) { // the second one parts from the first
            action(CommandId::ToBeginning)->trigger();
            m_window->selection().choose(Names::serverId(static_cast<std::size_t>(i)));
            action(CommandId::ToggleServer)->trigger();
            QTRY_COMPARE(rows(), i + 2);
            runTo(CommandId::RunToElection);
        }
        mark(2);
        QVERIFY(!action(CommandId::DeleteBranch)->isEnabled()); // what is lived came from it
        mark(1);
        action(CommandId::GoToBranch)->trigger();
        QTRY_VERIFY(view().servers[0].up && view().servers[1].up);
        mark(2);
        QVERIFY(action(CommandId::DeleteBranch)->isEnabled());
        QSignalSpy removed(&m_window->session(), &SessionLink::removeBranchRequested);
        action(CommandId::DeleteBranch)->trigger();
        QTRY_COMPARE(rows(), 1);
        QTRY_VERIFY(offer() && offer()->isVisible());
        QTest::mouseClick(offer(), Qt::LeftButton); // "Restore it"
        QTRY_COMPARE(rows(), 3);
        mark(2);
        action(CommandId::DeleteBranch)->trigger();
        QTRY_COMPARE(rows(), 1);
        QCOMPARE(removed.size(), 0); // until there is no way back
        m_window->close();
        QCOMPARE(removed.size(), 1);
        cleanup();
        const auto last = RunBook(m_folder->path()).lastRun();
        QVERIFY(last);
        m_session = std::make_unique<SessionThread>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_session->serve(m_window->session());
        m_window->show();
        m_window->side().choose(CommandId::ShowBranches);
        QTRY_COMPARE(rows(), 1);
        m_window->opener().openPast(*last);
        QTRY_VERIFY(view().now > Instant{});
        QCOMPARE(rows(), 1);
    }

    /// After a kill the program offers the branch that was lived, not the one that had been left; with it
    /// come the others, and the bookmarks.
    void theBookKnowsWhatWasMadeOfARun()
    {
        m_window->findChild<Bookmarks *>()->begin({{view().now, QStringLiteral("look <b>")}});
        action(CommandId::StepBack)->trigger();
        m_window->selection().choose(Names::serverId(0));
        action(CommandId::ToggleServer)->trigger();
        QTRY_COMPARE(rows(), 2);
        runTo(CommandId::RunToMessage);
        m_window->close();
        m_window.reset();
        m_session.reset();
        const auto last = RunBook(m_folder->path()).lastRun();
        QVERIFY(last);
        QCOMPARE(last->folder, last->root);
        QCOMPARE(last->setup.servers.size(), std::size_t(5));

        const std::unique_ptr<QTemporaryDir> folder = std::move(m_folder); // the run's
        init();
        m_window->opener().openPast(*last);
        QTRY_COMPARE(rows(), 2);
        QCOMPARE(title(1), QStringLiteral("original run"));
        QCOMPARE(title(2), QStringLiteral("crash S1"));
        const auto &bookmarks = m_window->findChild<Bookmarks *>()->all();
        QCOMPARE(bookmarks.size(), std::size_t(1));
        QCOMPARE(bookmarks.front().caption, QStringLiteral("look <b>"));
        mark(1);
        action(CommandId::GoToBranch)->trigger();
        QTRY_VERIFY(view().servers[0].up);
    }

private:
    [[nodiscard]] QAction *action(CommandId command) { return m_window->commands()[command]; }
    [[nodiscard]] const ClusterView &view()
    {
        return *m_window->findChild<ClusterCanvas *>()->view();
    }
    /// Until it is paused again.
    void runTo(CommandId goal)
    {
        const Instant before = view().now;
        action(goal)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(
            view().now > before && action(CommandId::PlayPause)->text() == QStringLiteral("Play"),
            20'000);
    }
    [[nodiscard]] int rows() { return rowsUnder({}); }
    [[nodiscard]] int rowsUnder(const QModelIndex &parent)
    {
        const QAbstractItemModel &model = *tree()->model();
        int count = model.rowCount(parent);
        for (int i = model.rowCount(parent) - 1; i >= 0; --i)
            count += rowsUnder(model.index(i, 0, parent));
        return count;
    }
    void mark(int id) { tree()->setCurrentIndex(row(id)); }
    [[nodiscard]] QPushButton *offer()
    {
        return m_window->findChild<MessageBar *>()->findChild<QPushButton *>();
    }
    [[nodiscard]] QTreeView *tree()
    {
        return m_window->findChild<QTreeView *>(QStringLiteral("branchesTree"));
    }
    [[nodiscard]] QModelIndex row(int id)
    {
        return static_cast<BranchesModel *>(tree()->model())->indexOf(id);
    }
    [[nodiscard]] QString title(int id) { return row(id).data().toString(); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SessionThread> m_session;
    std::unique_ptr<MainWindow> m_window;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestBranches)
#include "tst_branches.moc"
