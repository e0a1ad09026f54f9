#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QLineEdit>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

using namespace flotilla;

/// Tasks of university handouts for RaftScope, done with the mouse. There, each action on a server
/// takes two clicks, and pausing takes one.
class TestCourseTasks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_course_tasks"));
    }

    void init()
    {
        QSettings().clear();
        m_window.emplace(RunBook(m_folder.emplace().path()), MainWindow::Begin());
        m_session.emplace().serve(m_window->session());
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(&*m_window));
        QVERIFY(awaits([this] { return canvas()->view() != nullptr; }));
        Q_EMIT m_window->session().speedRequested(1);
        Q_EMIT m_window->session().playRequested();
        QVERIFY(awaits([this] {
            return std::ranges::all_of(view().servers, [](const ServerView &server) {
                return server.status.commitIndex > Index{};
            });
        }));
        m_leader = view().leader()->id;
        m_clicks = 0;
    }

    void cleanup()
    {
        m_session.reset();
        m_window.reset();
    }

    void threeCommandsWithoutAMajorityStayUncommitted()
    {
        crashThreeFollowers();
        for (int i = 0; i < 3; ++i)
            giveCommand(m_leader);
        QVERIFY(awaits([this] { return uncommitted() == 3; }));
        QVERIFY(awaits([this] { return copiesOf("v3") == 2; }));
        QCOMPARE(m_clicks, 6); // 12 in RaftScope
    }

    void typedCommandsAreCommittedInTheirOrder()
    {
        playOrPause();
        for (int i = 1; i <= 10; ++i)
            type(QStringLiteral("x=%1\r").arg(i));
        QVERIFY(awaits([this] { return view().history.queues.front().count == 9; }));
        QCOMPARE(view().history.queues.front().next.front()->text, "put x 2");
        playOrPause();
        QVERIFY(awaits([this] { return copiesOf("put x 10") == 5; }));
        QCOMPARE(view().clients.size(), std::size_t{1});
        for (std::uint32_t i = 1; i <= 10; ++i)
            QCOMPARE(view().leader()->log.at(Index{i + 1}).value(), "put x " + std::to_string(i));
    }

    void theHintPointsToPlusWhileCommandsAreStuck()
    {
        const auto points = [this] { return canvas()->hint().contains(u"Click +"); };
        crashThreeFollowers();
        QVERIFY(!points());
        type(QStringLiteral("x=1\rx=2\r"));
        QVERIFY(awaits(points));
        toggle(Names::serverId((m_leader.value + 1U) % 5));
        QVERIFY(!points());
    }

    void aZoomedStageShowsTheWayBack()
    {
        auto *back = canvas()->findChild<QWidget *>(QStringLiteral("wholeButton"));
        const QRectF before = canvas()->serverRect(m_leader);
        QVERIFY(!back->isVisible());
        m_window->commands()[CommandId::ZoomIn]->trigger();
        QVERIFY(awaits([&] { return back->isVisible(); }));
        click(back);
        QCOMPARE(canvas()->serverRect(m_leader), before);
    }

    void undoWorksRightAfterSend()
    {
        type(QStringLiteral("x=1\r"));
        QVERIFY(awaits([this] { return copiesOf("put x 1") == 5; }));
        QTest::keySequence(QApplication::focusWidget(), QKeySequence::Undo);
        QVERIFY(awaits([this] { return copiesOf("put x 1") == 0; }));
    }

    void theControlsStayWhenTheClockGetsAnotherDigit()
    {
        playOrPause();
        Snapshot late = m_window->shown();
        auto then = std::make_shared<ClusterView>(view());
        then->now = Instant{1'000'000'000};
        late.view = then;
        m_window->session().show(late);
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("speedSlider"))->isVisible());
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("submitButton"))->isVisible());
    }

    void theEntryOfACrashedLeaderIsOverwritten()
    {
        playOrPause();
        giveCommand(m_leader);
        QVERIFY(awaits([this] { return copiesOf("v1") == 1; }));
        toggle(m_leader);
        QVERIFY(awaits([this] {
            return canvas()->headline().detail.find("is not committed") != std::string::npos;
        }));
        QVERIFY(canvas()->headline().title.ends_with("the leader, crashes."));
        playOrPause();
        QVERIFY(awaits([this] { return view().leader() != nullptr; }));
        giveCommand(view().leader()->id);
        QVERIFY(awaits([this] { return copiesOf("v2") == 4; }));
        QCOMPARE(copiesOf("v1"), 1);
        toggle(m_leader);
        QVERIFY(awaits([this] { return copiesOf("v2") == 5; }));
        QCOMPARE(copiesOf("v1"), 0);
        QCOMPARE(m_clicks, 6); // 10 in RaftScope
    }

    void spacePausesAfterSend()
    {
        field()->setFocus();
        QTest::keyClicks(field(), QStringLiteral("put x 1"));
        QTest::keyClick(field(), Qt::Key_Return);
        QVERIFY(awaits([this] { return copiesOf("put x 1") > 0; }));
        QVERIFY(m_window->shown().playing);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QVERIFY(awaits([this] { return !m_window->shown().playing; }));
        QVERIFY(field()->text().isEmpty());
    }

private:
    template <typename Condition>
    static bool awaits(const Condition &condition)
    {
        return QTest::qWaitFor(condition, 30'000);
    }
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    QLineEdit *field() { return m_window->findChild<QLineEdit *>(QStringLiteral("submitEdit")); }
    const ClusterView &view() { return *canvas()->view(); }
    QPoint centreOf(NodeId server) { return canvas()->serverRect(server).center().toPoint(); }

    int copiesOf(std::string_view command)
    {
        int copies = 0;
        for (const ServerView &server : view().servers)
            for (Index at{1}; server.log.has(at); at = at.next())
                copies += server.log.at(at).value() == command ? 1 : 0;
        return copies;
    }
    std::uint64_t uncommitted()
    {
        const ServerView &leader = *view().server(m_leader);
        return leader.log.lastIndex().value - leader.status.commitIndex.value;
    }

    static void type(const QString &text)
    {
        for (const QChar sign : text)
            QTest::keyClick(QApplication::focusWidget(), sign.toLatin1());
    }
    void click(QWidget *widget, QPoint at = {})
    {
        QTest::mouseClick(widget, Qt::LeftButton, {}, at);
        ++m_clicks;
    }
    void playOrPause()
    {
        const bool played = m_window->shown().playing;
        click(m_window->findChild<QWidget *>(QStringLiteral("playButton")));
        QVERIFY(awaits([&] { return m_window->shown().playing != played; }));
    }
    void toggle(NodeId server)
    {
        const bool wasUp = view().server(server)->up;
        click(canvas(), centreOf(server));
        QVERIFY(awaits([&] { return view().server(server)->up != wasUp; }));
    }
    void crashThreeFollowers()
    {
        for (std::size_t i = 1; i <= 3; ++i)
            toggle(Names::serverId((m_leader.value + i) % 5));
    }
    void giveCommand(NodeId server)
    {
        const Index before = view().server(server)->log.lastIndex();
        canvas()->repaint();
        QWidget *plus =
            canvas()->childAt(canvas()->freeCellOf(*view().server(server)).center().toPoint());
        QVERIFY(plus != nullptr);
        click(plus);
        QVERIFY(awaits([&] { return view().server(server)->log.lastIndex() > before; }));
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
    NodeId m_leader; ///< the first one
    int m_clicks = 0;
};

QTEST_MAIN(TestCourseTasks)
#include "tst_course_tasks.moc"
