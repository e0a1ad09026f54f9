#include "gui/main_window.h"
#include "gui/offscreen.h"
#include "gui/practice/practice_commands.h"
#include "practice/puzzle.h"
#include "session/session_thread.h"

#include <QAbstractItemView>
#include <QAccessible>
#include <QApplication>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>

#include <functional>
#include <memory>

using namespace flotilla;

/// A nested event loop ends the program in a browser, so no menu may open in one.
class TestMenuButtons : public QObject {
    Q_OBJECT

public:
    static void initMain()
    {
        test::useScreens(R"({"screens": [{"name": "left", "width": 1000, "height": 1000},
            {"name": "right", "x": 1000, "width": 1000, "height": 1000}]})");
    }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_menu_buttons"));
        QSettings().clear();
        MainWindow::Begin begin;
        begin.simulated = true;
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(1400, 900);
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->shown().view != nullptr, 20'000);
    }

    void cleanupTestCase()
    {
        m_window.reset();
        m_session.reset();
    }

    void opensOnDiskByAClickOnTheSimulatedLedger()
    {
        auto *ledger = m_window->findChild<QToolButton *>(QStringLiteral("ledgerButton"));
        QTRY_VERIFY(ledger->isVisible());
        QTest::mouseClick(ledger, Qt::LeftButton);
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("diskView"))->isVisible());
    }

    void opensAMenuOnTheScreenOfItsButton()
    {
        int opened = 0;
        for (QToolButton *button : m_window->findChildren<QToolButton *>()) {
            const int left = button->mapToGlobal(QPoint()).x();
            if (button->menu() == nullptr || !button->isVisible() || left < 1000)
                continue;
            QTest::mouseClick(button, Qt::LeftButton);
            const QRect menu = button->menu()->geometry();
            opened += button->menu()->close() ? 1 : 0;
            QVERIFY2(menu.left() <= left && left < menu.right(), qPrintable(button->text()));
        }
        QVERIFY(opened > 0);
    }

    void opensTheMenuOfEveryButtonWithoutALoop()
    {
        pressMenuButtons();
        m_window->practice().openPuzzle(
            *practice::builtInPuzzle(practice::builtInPuzzleLevels().front().id));
        pressMenuButtons();
        m_window->practice().openLogEditor();
        pressMenuButtons();
        m_window->practice().leave();
        QCOMPARE(m_nesting, QStringList());
        QVERIFY2(m_pressed.size() >= 9, qPrintable(m_pressed.join(u' ')));
    }

    void opensTheContextMenuOfEveryListWithoutALoop()
    {
        int menus = 0;
        for (QAbstractItemView *list : m_window->findChildren<QAbstractItemView *>()) {
            if (list->actions().isEmpty() || list->window() != m_window.get())
                continue;
            reveal(list);
            QContextMenuEvent click(QContextMenuEvent::Mouse, {5, 5},
                                    list->viewport()->mapToGlobal(QPoint(5, 5)));
            if (opensMenu(list, [&] { QCoreApplication::sendEvent(list->viewport(), &click); }))
                ++menus;
        }
        QCOMPARE(m_nesting, QStringList());
        QVERIFY(menus >= 5);
    }

private:
    /// Shows `widget` and its ancestors, also if the program has no use for them now.
    static void reveal(QWidget *widget)
    {
        // Begin at the window, because a panel disables its buttons when it is shown.
        if (widget->parentWidget() != nullptr)
            reveal(widget->parentWidget());
        widget->show();
        widget->setEnabled(true);
    }

    /// Calls `open`, and closes the menu that it opens. Returns false if there was no menu. Adds
    /// the name of `widget` to m_nesting if the call has run an event loop.
    bool opensMenu(const QWidget *widget, const std::function<void()> &open)
    {
        bool hasOpened = false;
        const auto closeMenu = [&hasOpened] {
            if (QWidget *menu = QApplication::activePopupWidget())
                hasOpened = menu->close();
        };
        QTimer inNestedLoop;
        inNestedLoop.callOnTimeout([&] {
            m_nesting << widget->objectName();
            closeMenu();
        });
        inNestedLoop.start(0);
        open();
        inNestedLoop.stop();
        closeMenu();
        return hasOpened;
    }

    void pressMenuButtons()
    {
        for (QAbstractButton *button : m_window->findChildren<QAbstractButton *>()) {
            const QString name = button->objectName();
            const auto *tool = qobject_cast<QToolButton *>(button);
            const auto *push = qobject_cast<QPushButton *>(button);
            QMenu *menu = tool != nullptr ? tool->menu() : push != nullptr ? push->menu() : nullptr;
            if (menu == nullptr || m_pressed.contains(name))
                continue;
            m_pressed << name;
            reveal(button);
            button->resize(button->size().expandedTo(button->sizeHint()));
            if (menu->isEmpty())
                menu->addAction(QStringLiteral("Entry"));
            QCOMPARE(QAccessible::queryAccessibleInterface(button)->role(),
                     QAccessible::ButtonMenu);
            const bool wasChecked = button->isChecked();
            QVERIFY2(opensMenu(button, [&] { QTest::mouseClick(button, Qt::LeftButton); }),
                     qPrintable(name));
            m_window->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
            reveal(button);
            button->setFocus(Qt::TabFocusReason);
            QVERIFY2(opensMenu(button, [&] { QTest::keyPress(button, Qt::Key_Space); }),
                     qPrintable(name));
            QVERIFY2(!button->isDown() && button->isChecked() == wasChecked, qPrintable(name));
        }
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
    QStringList m_pressed; ///< The object names of the buttons that were pressed.
    QStringList m_nesting; ///< The object names of the widgets that have run an event loop.
};

QTEST_MAIN(TestMenuButtons)
#include "tst_menu_buttons.moc"
