#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "session/session_thread.h"

#include <QAction>
#include <QApplication>
#include <QContextMenuEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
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
        QVERIFY(awaits([this] { return copiesOf("put x 3") == 2; }));
        QCOMPARE(m_clicks, 9); // 12 in RaftScope
    }

    void threeTypedCommandsAllReachTheLeader()
    {
        crashThreeFollowers();
        for (const char *command : {"x=1", "x=2", "x=3"}) {
            const auto before = busyClients();
            QTest::keyClicks(field(), QString::fromLatin1(command));
            QTest::keyClick(field(), Qt::Key_Return);
            QVERIFY(awaits([&] { return busyClients() > before; }));
        }
        QVERIFY(awaits([this] { return uncommitted() == 3; }));
    }

    void theEntryOfACrashedLeaderIsOverwritten()
    {
        playOrPause();
        giveCommand(m_leader);
        QVERIFY(awaits([this] { return copiesOf("put x 1") == 1; }));
        toggle(m_leader);
        playOrPause();
        QVERIFY(awaits([this] { return view().leader() != nullptr; }));
        giveCommand(view().leader()->id);
        QVERIFY(awaits([this] { return copiesOf("put x 2") == 4; }));
        QCOMPARE(copiesOf("put x 1"), 1);
        toggle(m_leader);
        QVERIFY(awaits([this] { return copiesOf("put x 2") == 5; }));
        QCOMPARE(copiesOf("put x 1"), 0);
        QCOMPARE(m_clicks, 8); // 10 in RaftScope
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
    std::ptrdiff_t busyClients()
    {
        return std::ranges::count_if(view().clients,
                                     [](const ClientView &client) { return client.status.open; });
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
        const QPoint at = centreOf(server);
        QContextMenuEvent rightClick(QContextMenuEvent::Mouse, at, canvas()->mapToGlobal(at));
        QCoreApplication::sendEvent(canvas(), &rightClick);
        ++m_clicks;
        const QPointer<QMenu> menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(!menu.isNull());
        click(menu, menu->actionGeometry(m_window->commands()[CommandId::GiveCommand]).center());
        QVERIFY(awaits([&] { return menu.isNull(); }));
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
    NodeId m_leader; ///< the first one
    int m_clicks = 0;
};

QTEST_MAIN(TestCourseTasks)
#include "tst_course_tasks.moc"
