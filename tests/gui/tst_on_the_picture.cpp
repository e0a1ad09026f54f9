#include "gui/canvas/cut_tool.h"
#include "gui/canvas/repair_buttons.h"
#include "gui/canvas_desk.h"
#include "gui/panels/why/why_button.h"
#include "picture/geometry.h"
#include "sim/recorded.h"

#include <QSignalSpy>
#include <QToolButton>

using namespace flotilla;
using namespace flotilla::test;

/// What can be done on the picture itself: cut the cluster, repair it, ask why.
class TestOnThePicture : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_desk = std::make_unique<CanvasDesk>();
        m_desk->window.show();
        QVERIFY(QTest::qWaitForWindowActive(&m_desk->window));
    }
    void cleanup() { m_desk.reset(); }

    /// Servers on one side of the line are one group, those on the other side the other one.
    void aLineCutsTheClusterInTwo()
    {
        CutTool tool(m_desk->canvas);
        std::vector<std::vector<NodeId>> groups;
        connect(&tool, &CutTool::partitionRequested, this,
                [&groups](const auto &parts) { groups = parts; });
        tool.open();
        // Below S1, which stands at the top.
        const int height = (m_desk->at(NodeId{0}).y() + m_desk->at(NodeId{1}).y()) / 2;
        QTest::mousePress(&tool, Qt::LeftButton, {}, {20, height});
        QTest::mouseMove(&tool, {tool.width() - 20, height});
        QTest::mouseRelease(&tool, Qt::LeftButton, {}, {tool.width() - 20, height});
        QCOMPARE(groups.size(), std::size_t{2});
        QCOMPARE(groups[0].size() + groups[1].size(), std::size_t{5});
        QVERIFY(groups[0] == std::vector{NodeId{0}} || groups[1] == std::vector{NodeId{0}});
        QVERIFY(!tool.isVisible());
    }

    void aSecondLineAddsAWall()
    {
        ClusterView view = fiveServers();
        for (const ServerView &server : view.servers) {
            view.links.setUp(NodeId{0}, server.id, server.id == NodeId{0});
            view.links.setUp(server.id, NodeId{0}, server.id == NodeId{0});
        }
        m_desk->show(view);
        CutTool tool(m_desk->canvas);
        std::vector<std::vector<NodeId>> groups;
        connect(&tool, &CutTool::partitionRequested, this,
                [&groups](const auto &parts) { groups = parts; });
        tool.open();
        const int height = (m_desk->at(NodeId{1}).y() + m_desk->at(NodeId{2}).y()) / 2;
        QTest::mousePress(&tool, Qt::LeftButton, {}, {20, height});
        QTest::mouseMove(&tool, {tool.width() - 20, height});
        QTest::mouseRelease(&tool, Qt::LeftButton, {}, {tool.width() - 20, height});
        std::ranges::sort(groups);
        QVERIFY((groups
                 == std::vector<std::vector<NodeId>>{
                     {NodeId{0}}, {NodeId{1}, NodeId{4}}, {NodeId{2}, NodeId{3}}}));
    }

    /// Without a mouse: a line is proposed, arrows turn it, Enter cuts.
    void keysCutTheCluster()
    {
        CutTool tool(m_desk->canvas);
        std::vector<std::vector<NodeId>> groups;
        connect(&tool, &CutTool::partitionRequested, this,
                [&groups](const auto &parts) { groups = parts; });
        tool.open();
        const QString before = tool.accessibleDescription();
        QTest::keyClick(&tool, Qt::Key_Right);
        QVERIFY(tool.accessibleDescription() != before);
        QTest::keyClick(&tool, Qt::Key_Return);
        QCOMPARE(groups.size(), std::size_t{2});
        QCOMPARE(std::min(groups[0].size(), groups[1].size()), std::size_t{2});
        groups.clear();
        tool.open();
        QTest::keyClick(&tool, Qt::Key_Escape);
        QVERIFY(!tool.isVisible());
        QVERIFY(groups.empty());
    }

    void theProposedLineCutsOffTheLeaderAndOneMore()
    {
        ClusterView view = fiveServers();
        std::swap(view.servers[0].status.role, view.servers[2].status.role);
        m_desk->show(view);
        CutTool tool(m_desk->canvas);
        tool.open();
        QVERIFY(tool.accessibleDescription().split(QStringLiteral("  |  ")).contains(u"S3 S4"));
    }

    void aButtonReleasesHeldMessages()
    {
        RepairButtons buttons(m_desk->canvas);
        std::vector<Action> actions;
        connect(&buttons, &RepairButtons::actionRequested, this,
                [&actions](const Action &action) { actions.push_back(action); });
        ClusterView view = fiveServers();
        view.links.setManual(true);
        const Message heartbeat{NodeId{0}, NodeId{1}, Term{4}, AppendEntries{}};
        view.inFlight = {{1, std::make_shared<const Message>(heartbeat), view.now, {}}};
        m_desk->show(view);
        QTRY_VERIFY(button("releaseButton")->isVisible());
        button("releaseButton")->click();
        QVERIFY(!std::get<act::Net>(actions.back()).manual);
        m_desk->show(fiveServers());
        QTRY_VERIFY(!button("releaseButton")->isVisible());
    }

    void noMessagePassesBehindARestartButton()
    {
        const RepairButtons buttons(m_desk->canvas);
        ClusterView view = fiveServers();
        for (ServerView &crashed : view.servers) {
            for (ServerView &server : view.servers)
                server.up = &server != &crashed;
            m_desk->show(view);
            m_desk->canvas->repaint();
            QRectF box;
            for (const auto *one :
                 m_desk->canvas->findChildren<QWidget *>(QStringLiteral("restartButton")))
                box = one->isVisible() ? one->geometry() : box;
            QVERIFY(!box.isNull());
            const ClusterLayout &circle = m_desk->canvas->stage().circle;
            for (const ServerView &other : view.servers)
                QVERIFY2(
                    !other.up
                        || !passes(circle.laneOf(other.id, crashed.id), box, circle.message.across),
                    crashed.name.c_str());
        }
    }

    void aButtonRestartsWhatHasCrashed()
    {
        RepairButtons buttons(m_desk->canvas);
        std::vector<Action> actions;
        connect(&buttons, &RepairButtons::actionRequested, this,
                [&actions](const Action &action) { actions.push_back(action); });
        ClusterView view = fiveServers();
        view.servers[2].up = false;
        m_desk->show(view);
        QTRY_VERIFY(button("restartButton") && button("restartButton")->isVisible());
        QToolButton *restart = button("restartButton");
        restart->click();
        const auto *action = std::get_if<act::Restart>(&actions.back());
        QVERIFY(action);
        QCOMPARE(action->servers, std::vector{NodeId{2}});
        m_desk->show(fiveServers());
        QTRY_VERIFY(!restart->isVisible());
    }

    void aButtonJoinsWhatWasCut()
    {
        RepairButtons buttons(m_desk->canvas);
        QVERIFY(!button("joinButton")->isVisible());
        ClusterView view = fiveServers();
        view.links.setUp(NodeId{0}, NodeId{3}, false);
        m_desk->show(view);
        QTRY_VERIFY(button("joinButton")->isVisible());
        button("joinButton")->click();
        QVERIFY(m_desk->only<act::Heal>());
        QCOMPARE(button("joinButton")->text(),
                 Commands::nameOf(m_desk->commands[CommandId::HealAll]));
    }

    /// The question appears where the mouse rests, and stays while it goes to the button.
    void theQuestionIsAButton()
    {
        Snapshot seen;
        const auto run = eventfulRun();
        seen.timeline = run->timeline();
        seen.view = std::make_shared<const ClusterView>(run->view());
        m_desk->link.show(seen);
        WhyButton why(&m_desk->link, &m_desk->selection, m_desk->canvas);
        QSignalSpy asked(&m_desk->selection, &Selection::asked);
        QVERIFY(!why.isVisible());
        m_desk->selection.point(NodeId{0});
        QTRY_VERIFY(why.isVisible());
        QVERIFY(why.text().startsWith(QStringLiteral("Why")));
        QVERIFY(why.text().contains(QStringLiteral("S1")));
        m_desk->selection.point({});
        why.click();
        QCOMPARE(asked.size(), 1);
        QVERIFY(asked.front().front().value<WhyHit>() == WhyHit(NodeId{0}));

        // As time goes on the question names the state that the server is in by then.
        const QString before = why.text();
        auto later = std::make_shared<ClusterView>(*seen.view);
        later->servers[0].up = false;
        seen.view = later;
        m_desk->link.show(seen);
        QVERIFY2(why.text() != before && why.text().contains(QStringLiteral("down")),
                 qPrintable(why.text()));
    }

private:
    QToolButton *button(const char *name)
    {
        return m_desk->canvas->findChild<QToolButton *>(QLatin1StringView(name));
    }

    std::unique_ptr<CanvasDesk> m_desk;
};

QTEST_MAIN(TestOnThePicture)
#include "tst_on_the_picture.moc"
