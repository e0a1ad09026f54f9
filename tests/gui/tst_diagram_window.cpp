#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/time/time_cursor.h"
#include "picture/diagram/diagram.h"
#include "sim/recorded.h"

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QMimeData>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace flotilla;
using namespace flotilla::test;

/// The messages over time in the window, under mouse and keyboard.
class TestDiagramWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_diagram_window"));
    }

    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->resize(1100, 700);
        QSignalSpy opened(&m_window->session(), &SessionLink::openRequested);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QVERIFY(opened.size() == 1 || opened.wait(30'000));
        m_run = eventfulRun();
        m_window->showOpened(snapshot());
        QTest::mouseClick(button("messagesButton"), Qt::LeftButton);
        QVERIFY(canvas()->diagram());
    }

    void cleanup() { m_window.reset(); }

    void theSwitchIsBesideTheHeadlineAndKeepsTheSelection()
    {
        const Headline headline = canvas()->headline();
        m_window->selection().choose(S3);
        QVERIFY(button("messagesButton")->isChecked());
        QVERIFY(button("stageButton")->x() > canvas()->stage().title.right());
        QVERIFY(button("stageButton")->geometry().bottom() < canvas()->stage().body.top());
        QTest::mouseClick(button("stageButton"), Qt::LeftButton);
        QVERIFY(!canvas()->diagram() && !button("messagesButton")->isChecked());
        QCOMPARE(m_window->selection().chosen(), Hit(S3));
        QVERIFY(canvas()->headline() == headline && canvas()->hasFocus());
    }

    void aClickOnAServerCrashesIt()
    {
        QSignalSpy acted(&m_window->session(), &SessionLink::actionRequested);
        click(diagram().lanes[S4.value].nameBox.center());
        QCOMPARE(acted.size(), 1);
        QCOMPARE(std::get<act::Crash>(acted[0][0].value<Action>()).server, S4);
    }

    /// The diagram does not move under the mouse, and the stage's menu acts on the message.
    void droppingAPastMessageStartsABranch()
    {
        const Diagram::Arrow arrow = pastArrow();
        const QPoint at = arrow.line.center().toPoint();
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, canvas()->mapToGlobal(at));
        QCoreApplication::sendEvent(canvas(), &event);
        QCOMPARE(m_window->selection().chosen(), Hit(MessageHit{arrow.passage.id}));
        QCOMPARE(diagram().arrowAt(at)->passage.id, arrow.passage.id);
        QAction *drop = m_window->commands()[CommandId::DropMessage];
        QVERIFY(canvas()->findChild<QMenu *>()->actions().contains(drop));
        QSignalSpy branched(&m_window->session(), &SessionLink::branchRequested);
        drop->trigger();
        QCOMPARE(branched.size(), 1);
        QCOMPARE(m_window->cursor().moment(), arrow.passage.sentMoment);
        QVERIFY(std::holds_alternative<act::Drop>(branched[0][1].value<Action>()));
    }

    void aClickOnAFoldGoesToItsTime()
    {
        const Diagram::FoldedWait fold = diagram().foldedWaits.back();
        const QPointF at(fold.band.center().x(), fold.band.top() + 2);
        click(at);
        QVERIFY(m_window->cursor().isPast());
        QVERIFY(std::abs(diagram().now - at.x()) < 2);
    }

    void keysReachEveryStepAndTellIt()
    {
        m_window->cursor().toBeginning();
        QStringList told;
        for (int i = 0; i < 200 && m_window->cursor().isPast(); ++i) {
            QTest::keyClick(canvas(), Qt::Key_Right);
            told << canvas()->announcer()->words();
            QVERIFY(diagram().now >= diagram().plot.left() && diagram().now < canvas()->width());
        }
        QVERIFY(!m_window->cursor().isPast());
        QCOMPARE(told.filter(QStringLiteral("S1 crashes")).size(), 1);
        QVERIFY(!told.filter(QStringLiteral("S2 → S5: RequestVote, term 2")).isEmpty());
        QTest::keyClick(canvas(), Qt::Key_Left);
        QVERIFY(m_window->cursor().isPast());
        QTest::keyClick(canvas(), Qt::Key_Tab);
        QTest::keyClick(canvas(), Qt::Key_Down);
        QCOMPARE(m_window->selection().chosen(), Hit(S2));
        const QAccessibleInterface *tree = QAccessible::queryAccessibleInterface(canvas());
        for (int i = 0; i < tree->childCount(); ++i)
            QVERIFY(tree->child(i));
    }

    void staysWhereItWasScrolledWhileTheRunGoesOn()
    {
        goOn();
        const std::uint64_t live = diagram().visibleMoments().first;
        drag(300);
        const std::uint64_t scrolled = diagram().visibleMoments().first;
        QVERIFY(scrolled < live && !m_window->cursor().isPast());
        goOn();
        QCOMPARE(diagram().visibleMoments().first, scrolled);
        for (int i = 0; i < 8; ++i)
            drag(-300);
        goOn();
        QVERIFY(std::abs(diagram().now - diagram().plot.right()) < 1);
    }

    void showsAnotherBranchAsItIs()
    {
        m_run = std::make_unique<Recorded>(clusterOf(5, 1));
        perform(*m_run, act::Timeout{S3});
        runFor(*m_run, Duration::seconds(3));
        Q_EMIT m_window->session().branched(snapshot());
        QCOMPARE(diagram().arrows.front().passage.message->from, S3);
    }

    void listingEveryEventDrawsTheHeartbeats()
    {
        const auto hidesSome = [this] {
            return std::ranges::any_of(diagram().foldedWaits,
                                       [](const auto &fold) { return fold.idle.heartbeats > 0; });
        };
        QVERIFY(hidesSome());
        m_window->commands()[CommandId::Everything]->trigger();
        QVERIFY(!hidesSome());
    }

    void copiesThePictureAndTheMermaidText()
    {
        m_window->commands()[CommandId::CopyPicture]->trigger();
        QVERIFY(QApplication::clipboard()
                    ->mimeData()
                    ->data(QStringLiteral("image/svg+xml"))
                    .contains("S2 elected: 3 of 5 votes"));
        m_window->commands()[CommandId::CopyMermaid]->trigger();
        const QString text = QApplication::clipboard()->text();
        QVERIFY(text.startsWith(u"```mermaid\nsequenceDiagram\n") && text.endsWith(u"\n```\n"));
        QVERIFY(text.contains(u"s2->>s3: RequestVote, term 2"));
    }

private:
    [[nodiscard]] ClusterCanvas *canvas() const { return m_window->findChild<ClusterCanvas *>(); }
    [[nodiscard]] const Diagram &diagram() const { return *canvas()->diagram(); }
    [[nodiscard]] QToolButton *button(const char *name) const
    {
        return m_window->findChild<QToolButton *>(QLatin1StringView(name));
    }
    [[nodiscard]] Snapshot snapshot() const
    {
        Snapshot made;
        made.view = std::make_shared<const ClusterView>(m_run->view());
        made.timeline = m_run->timeline();
        made.branches = std::make_shared<const Branches>(Branches{1, {BranchFacts{}}});
        return made;
    }
    /// Returns an arrow in the middle that no other one crosses at its centre.
    [[nodiscard]] Diagram::Arrow pastArrow() const
    {
        for (const Diagram::Arrow &arrow : diagram().arrows)
            if (arrow.passage.fate == Fate::Arrived && arrow.line.x1() > diagram().plot.center().x()
                && diagram().arrowAt(arrow.line.center().toPoint()) == &arrow)
                return arrow;
        qFatal("no such arrow");
    }
    void click(QPointF at) { QTest::mouseClick(canvas(), Qt::LeftButton, {}, at.toPoint()); }
    void drag(int pixels)
    {
        const QPoint from = diagram().plot.center().toPoint();
        QTest::mousePress(canvas(), Qt::LeftButton, {}, from);
        QTest::mouseMove(canvas(), from + QPoint(pixels, 0));
        QTest::mouseRelease(canvas(), Qt::LeftButton, {}, from + QPoint(pixels, 0));
    }
    void goOn()
    {
        for (int i = 0; i < 3; ++i) {
            perform(*m_run, act::Submit{C1, "y", S2});
            runFor(*m_run, Duration::millis(100));
        }
        m_window->showSnapshot(snapshot());
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<Recorded> m_run;
};

QTEST_MAIN(TestDiagramWindow)
#include "tst_diagram_window.moc"
