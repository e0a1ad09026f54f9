#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/window/side_panel.h"

#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace flotilla;

namespace {

using Window = std::unique_ptr<MainWindow>;

QAction *action(const Window &window, CommandId command)
{
    return window->commands()[command];
}

bool shows(const Window &window, CommandId panel)
{
    return window->side().panel(panel)->isVisible();
}

} // namespace

/// Two windows at the same time: what the user changed last is what the next window begins with.
class TestTwoWindows : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_two_windows"));
    }
    void init() { QSettings().clear(); }

    /// The first window is closed last, and nothing was changed in it.
    void aWindowThatIsMerelyClosedUndoesNothing()
    {
        const Window first = open();
        Window second = open();
        action(second, CommandId::ShowLessons)->trigger();
        action(second, CommandId::TermsOkabeIto)->trigger();
        second->resize(740, 700); // the screen of these tests is small
        second->close();
        first->close();

        const Window next = open();
        QCOMPARE(next->size(), QSize(740, 700));
        QVERIFY(action(next, CommandId::TermsOkabeIto)->isChecked());
        next->resize(1300, 900);
        QTRY_VERIFY(shows(next, CommandId::ShowLessons));
    }

    /// Each keeps its own change where the other one changed something else.
    void bothChangesAreKept()
    {
        const Window first = open();
        const Window second = open();
        first->resize(1300, 900);
        QTRY_VERIFY(shows(first, CommandId::ShowFeed));
        action(first, CommandId::ShowFeed)->trigger();
        action(second, CommandId::TermsOkabeIto)->trigger();
        second->close();
        first->close();

        const Window next = open();
        next->resize(1300, 900);
        QTest::qWait(0);
        QVERIFY(!shows(next, CommandId::ShowFeed));
        QVERIFY(action(next, CommandId::TermsOkabeIto)->isChecked());
    }

    void keepsTheWidthThatThePanelWasDraggedTo()
    {
        const Window first = open();
        auto *grip = first->findChild<QWidget *>(QStringLiteral("sideGrip"));
        const int before = first->side().width();
        QTest::mousePress(grip, Qt::LeftButton, {}, {0, 50});
        QTest::mouseMove(grip, {-40, 50});
        QTest::mouseRelease(grip, Qt::LeftButton, {}, {0, 50});
        QVERIFY(first->side().width() > before + 30);
        const Window next = open();
        QCOMPARE(next->side().width(), first->side().width());
        action(next, CommandId::ResetLayout)->trigger();
        QCOMPARE(next->side().width(), before);
    }

    void fillsTheScreenAgain_data()
    {
        QTest::addColumn<Qt::WindowState>("state");
        QTest::addRow("maximized") << Qt::WindowMaximized;
        QTest::addRow("full screen") << Qt::WindowFullScreen;
    }
    void fillsTheScreenAgain()
    {
        QFETCH(Qt::WindowState, state);
        Window window = open();
        window->setWindowState(state);
        QTRY_VERIFY(window->windowState().testFlag(state));
        window->close();
        window.reset();

        const Window next = open();
        QVERIFY(next->windowState().testFlag(state));
        QCOMPARE(action(next, CommandId::FullScreen)->isChecked(), state == Qt::WindowFullScreen);
    }

    /// The large type of a presentation is for that hour alone, even if the program is killed in it.
    void aPresentationChangesNoSetting()
    {
        const Window first = open();
        action(first, CommandId::BiggerType)->trigger();
        const QVariant before = QSettings().value(QStringLiteral("typeSize"));
        action(first, CommandId::Present)->trigger();
        action(first, CommandId::BiggerType)->trigger();
        QCOMPARE(QSettings().value(QStringLiteral("typeSize")), before);
        action(first, CommandId::Present)->trigger();
        QCOMPARE(QSettings().value(QStringLiteral("typeSize")), before);
        first->close();
        const Window next = open();
        QVERIFY(!next->isFullScreen());
        next->resize(1300, 900);
        QTRY_VERIFY(shows(next, CommandId::ShowFeed));
    }

private:
    Window open()
    {
        auto window = std::make_unique<MainWindow>(RunBook(m_runs.path()), MainWindow::Begin{});
        window->show();
        [&window] { QVERIFY(QTest::qWaitForWindowExposed(window.get())); }();
        QTest::qWait(0);
        return window;
    }

    QTemporaryDir m_runs;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestTwoWindows)
#include "tst_two_windows.moc"
