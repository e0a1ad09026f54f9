#include "gui/canvas/cluster_canvas.h"
#include "gui/finder/finder_bar.h"
#include "gui/main_window.h"
#include "gui/panels/rules/broken_rules_bar.h"
#include "gui/time/time_cursor.h"
#include "gui/window/side_panel.h"
#include "session/session_thread.h"

#include <QFile>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

#include <limits>

using namespace flotilla;

namespace {

/// Two votes in a term, and so two leaders.
constexpr const char *kTwoLeaders = R"(cluster S1 S2 S3 seed=16 rule.oneVote=off
net loss=0.01
run 1s
)";

} // namespace

/// Rules that are broken in the window, and the properties that fall.
class TestRulesWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_rules_window"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    /// A rule is off when the user says so, it is said above the picture, and one command mends all.
    void switchesARuleOffAndOn()
    {
        open({});
        auto *bar = m_window->findChild<BrokenRulesBar *>();
        auto *list = raise<QListView>(CommandId::ShowRules, "rulesView");
        QTRY_COMPARE(list->model()->rowCount(), static_cast<int>(kRules));
        const QModelIndex oneVote = list->model()->index(static_cast<int>(Rule::OneVote), 0);
        QCOMPARE(oneVote.data(Qt::CheckStateRole).toInt(), static_cast<int>(Qt::Checked));
        QVERIFY(!bar->isVisible());

        list->setFocus(Qt::TabFocusReason);
        list->setCurrentIndex(oneVote);
        QTest::keyClick(list, Qt::Key_Space);
        QTRY_COMPARE(oneVote.data(Qt::CheckStateRole).toInt(), static_cast<int>(Qt::Unchecked));
        QVERIFY(bar->isVisible());
        QCOMPARE(bar->findChild<QLabel *>()->text(),
                 QStringLiteral("This is not Raft: the rule “One vote per term” is off."));

        bar->findChild<QToolButton *>(QStringLiteral("MendRulesButton"))->click();
        QTRY_COMPARE(oneVote.data(Qt::CheckStateRole).toInt(), static_cast<int>(Qt::Checked));
        QVERIFY(!bar->isVisible());
    }

    /// A click on the words reads them; only the switch is a switch.
    void turnsNothingByAClickOnTheWords()
    {
        open({});
        auto *list = raise<QListView>(CommandId::ShowRules, "rulesView");
        QTRY_COMPARE(list->model()->rowCount(), static_cast<int>(kRules));
        const QModelIndex first = list->model()->index(0, 0);
        const QRect row = list->visualRect(first);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, row.center());
        QCOMPARE(list->currentIndex(), first);
        const int em = list->fontInfo().pixelSize();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, row.topLeft() + QPoint(2 * em, em));
        QTRY_COMPARE(first.data(Qt::CheckStateRole).toInt(), static_cast<int>(Qt::Unchecked));
    }

    /// The panel has more rules than fit.
    void showsTheRuleThatALessonSpeaksOf()
    {
        open(QStringLiteral(":/flotilla/lessons/10-break-it-yourself.flotilla"));
        const auto *list = m_window->findChild<QListView *>(QStringLiteral("rulesView"));
        auto *look = m_window->findChild<QAbstractButton *>(QStringLiteral("lookButton"));
        QTRY_VERIFY(look->isVisible());
        QCOMPARE(look->text(), QStringLiteral("Open “Break a rule”"));
        look->click();
        QVERIFY(list->isVisible());
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("taskLabel"))->isVisible());
        QTRY_COMPARE(list->currentIndex().row(), static_cast<int>(Rule::OneVote));
        QTRY_VERIFY(
            list->viewport()->rect().contains(list->visualRect(list->currentIndex()).topLeft()));
    }

    /// The clock stops at a violation, the panel says what fell, and a click goes there.
    void stopsWhereAPropertyFalls()
    {
        const QString file = m_folder->filePath(QStringLiteral("two.flotilla"));
        QFile script(file);
        QVERIFY(script.open(QIODevice::WriteOnly) && script.write(kTwoLeaders) > 0);
        script.close();
        open(file);
        Q_EMIT m_window->session().speedRequested(std::numeric_limits<double>::infinity());
        m_window->commands()[CommandId::PlayPause]->trigger();
        auto *list = m_window->findChild<QListView *>(QStringLiteral("safetyView"));
        const auto *story = m_window->findChild<QLabel *>(QStringLiteral("whyTitle"));
        QTRY_VERIFY_WITH_TIMEOUT(story->isVisible(), 20'000); // it comes to the front by itself
        QCOMPARE(story->text(), QStringLiteral("Election Safety is violated. Why?"));
        m_window->commands()[CommandId::ShowRules]->trigger();
        QVERIFY(list->isVisible()); // unfolded by the violation
        const QModelIndex first = list->model()->index(0, 0); // what fell stands on top
        QTRY_VERIFY(said(first).startsWith(QStringLiteral("Election Safety, violated")));
        QVERIFY2(said(first).endsWith(QStringLiteral("S3 and S2 were both elected in term 1")),
                 qPrintable(said(first)));
        QVERIFY(
            said(list->model()->index(2, 0)).startsWith(QStringLiteral("Leader Append-Only, s")));
        const QModelIndex oneVote = list->model()->index(7, 0);
        QVERIFY(said(oneVote).startsWith(QStringLiteral("One vote, not checked")));

        m_window->commands()[CommandId::ToBeginning]->trigger();
        const QModelIndex itsPlace = list->model()->index(1, 0);
        QTRY_VERIFY(said(itsPlace).startsWith(QStringLiteral("Election Safety, satisfied")));
        m_window->commands()[CommandId::ToPresent]->trigger();
        QTRY_VERIFY(said(first).startsWith(QStringLiteral("Election Safety, violated")));
        m_window->commands()[CommandId::MendRules]->trigger();
        m_window->commands()[CommandId::PlayPause]->trigger(); // on, away from it
        const auto *canvas = m_window->findChild<ClusterCanvas *>();
        QTRY_VERIFY(canvas->view()->now > Instant{200'000});
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(first).center());
        QTRY_VERIFY(m_window->cursor().isPast());
        QCOMPARE(m_window->cursor().instant().micros, 174'837);
    }

    /// A rule is taken away, and one command later two servers come to lead one term: on real servers, in
    /// slow motion, and the clock stops there.
    void findsARunThatBreaksIt()
    {
        open({});
        breakOneVote();
        m_window->commands()[CommandId::FindRun]->trigger();
        const TimeCursor &cursor = m_window->cursor();
        QTRY_VERIFY_WITH_TIMEOUT(cursor.isPlaying(), 20'000);
        const auto *canvas = m_window->findChild<ClusterCanvas *>();
        QVERIFY(canvas->view()->now < Instant{600'000});
        const auto *bar = m_window->findChild<FinderBar *>();
        QVERIFY2(wordsOf(bar).startsWith(QStringLiteral("Election Safety is violated: ")),
                 qPrintable(wordsOf(bar)));

        Q_EMIT m_window->session().speedRequested(std::numeric_limits<double>::infinity());
        QTRY_VERIFY_WITH_TIMEOUT(!cursor.isPast(), 20'000);
        const Instant end = canvas->view()->now;
        const auto *list = m_window->findChild<QListView *>(QStringLiteral("safetyView"));
        const auto *story = m_window->findChild<QLabel *>(QStringLiteral("whyTitle"));
        QTRY_VERIFY(story->isVisible() && story->text().startsWith(u"Election Safety is violated"));
        m_window->commands()[CommandId::ShowRules]->trigger();
        QVERIFY(said(list->model()->index(0, 0))
                    .startsWith(QStringLiteral("Election Safety, violated")));
        bar->findChild<QPushButton *>(QStringLiteral("againButton"))->click();
        QTRY_VERIFY(cursor.isPlaying());
        m_window->commands()[CommandId::ToPresent]->trigger();
        QCOMPARE(canvas->view()->now, end);
    }

    void explainsEachMoveOfAShortestRun()
    {
        open({});
        breakOneVote();
        m_window->commands()[CommandId::FindRun]->trigger();
        const TimeCursor &cursor = m_window->cursor();
        QTRY_VERIFY_WITH_TIMEOUT(cursor.isPlaying(), 20'000);
        const auto *bar = m_window->findChild<FinderBar *>();
        QVERIFY2(wordsOf(bar).endsWith(u"this takes only 4 moves."), qPrintable(wordsOf(bar)));
        for (int i = 0; i < 3; ++i)
            bar->findChild<QToolButton *>(QStringLiteral("previousMoveButton"))->click();
        bar->findChild<QToolButton *>(QStringLiteral("nextMoveButton"))->click();
        const auto *move = bar->findChild<QLabel *>(QStringLiteral("moveLabel"));
        QCOMPARE(move->text(), QStringLiteral("Move 2 of 4: S2 votes for S1 in term 1. S1 becomes "
                                              "the leader of term 1."));
        QVERIFY(!cursor.isPlaying() && m_window->findChild<ClusterCanvas *>()->view()->leader());

        bar->findChild<QPushButton *>(QStringLiteral("anotherButton"))->click();
        QTRY_VERIFY_WITH_TIMEOUT(wordsOf(bar).contains(u"The run was shortened"), 90'000);
        QVERIFY(!move->isVisible());
    }

    /// The same from where the servers stand: the run goes on, as a branch of its own.
    void findsOneFromHere()
    {
        open({});
        Q_EMIT m_window->session().speedRequested(std::numeric_limits<double>::infinity());
        m_window->commands()[CommandId::PlayPause]->trigger();
        const auto *canvas = m_window->findChild<ClusterCanvas *>();
        QTRY_VERIFY_WITH_TIMEOUT(canvas->view()->now > Instant{2'000'000}, 20'000);
        m_window->commands()[CommandId::PlayPause]->trigger();
        breakOneVote();
        const auto *bar = m_window->findChild<FinderBar *>();
        for (QAction *choice :
             bar->findChild<QToolButton *>(QStringLiteral("optionsButton"))->menu()->actions())
            if (choice->data() == QVariant(true))
                choice->trigger();
        QVERIFY(bar->beginsHere());
        m_window->commands()[CommandId::FindRun]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->cursor().isPlaying(),
                                 90'000); // it searches and shortens
        QVERIFY(canvas->view()->now > Instant{2'000'000});
        const QAbstractItemModel *branches =
            raise<QTreeView>(CommandId::ShowBranches, "branchesTree")->model();
        QTRY_COMPARE(branches->rowCount(branches->index(0, 0)), 1);
    }

private:
    static QString wordsOf(const FinderBar *bar)
    {
        return bar->findChild<QLabel *>(QStringLiteral("wordsLabel"))->text();
    }
    void breakOneVote()
    {
        OptionsChange change;
        change.rulesOff.insert(Rule::OneVote);
        Q_EMIT m_window->session().actionRequested(act::Set{{}, change});
        QTRY_VERIFY(m_window->findChild<BrokenRulesBar *>()->isVisible());
    }
    static QString said(const QModelIndex &index)
    {
        return index.data(Qt::AccessibleTextRole).toString();
    }
    template <typename View>
    View *raise(CommandId panel, const char *view)
    {
        m_window->side().choose(panel);
        return m_window->findChild<View *>(QLatin1String(view));
    }
    void open(const QString &file)
    {
        MainWindow::Begin begin;
        begin.file = file;
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->filePath(QStringLiteral("runs"))),
                                                begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(1440, 900);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        auto *canvas = m_window->findChild<ClusterCanvas *>();
        QTRY_VERIFY(canvas->view());
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SessionThread> m_session;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestRulesWindow)
#include "tst_rules_window.moc"
