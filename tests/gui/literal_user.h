#pragma once

#include "gui/canvas/cluster_canvas.h"
#include "gui/files/run_loader.h"
#include "gui/input/commands.h"
#include "gui/input/input_queue.h"
#include "gui/main_window.h"
#include "gui/widget_faults.h"
#include "session/session_thread.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMenu>
#include <QMenuBar>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace flotilla::test {

/// A first start of the window, and a user who has only keys and clicks. Keys go to the focus, and
/// clicks to whatever is at their place. Functions return false if they do not find their target.
class LiteralUser {
public:
    LiteralUser() : LiteralUser(QString()) {}
    /// Starts the window with the stored runs in `runsFolder`; "" is a new, empty folder.
    explicit LiteralUser(const QString &runsFolder)
        : m_window(RunBook(runsFolder.isEmpty() ? m_folder.path() : runsFolder),
                   MainWindow::Begin())
    {
        m_session.serve(m_window.session());
        Q_EMIT m_window.session().followRequested(true); // as main() does
        m_window.resize(1366, 768);
        m_window.show();
    }

    [[nodiscard]] static bool awaits(const std::function<bool()> &condition)
    {
        const bool isMet = QTest::qWaitFor(condition, 30'000);
        settleLayouts();
        return isMet;
    }
    [[nodiscard]] bool isReady()
    {
        m_window.activateWindow();
        return QTest::qWaitForWindowActive(&m_window)
               && awaits([this] { return canvas().view() && !m_window.opener().isOpening(); });
    }

    [[nodiscard]] MainWindow &window() { return m_window; }
    [[nodiscard]] ClusterCanvas &canvas() const
    {
        return *m_window.findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    [[nodiscard]] const ClusterView &view() const { return *canvas().view(); }
    [[nodiscard]] const Snapshot &shown() const { return m_window.shown(); }
    /// Opens a scenario, and plays it as fast as possible up to a time.
    [[nodiscard]] bool arrivesAt(const QString &scenario, Instant time)
    {
        auto run = loadGeneratedScenario(scenario, QStringLiteral("test"));
        if (run)
            std::get<NewRun>(run->source.run).playTo = time;
        return m_window.opener().open(run) && isReady();
    }
    /// Returns the visible widget of this name, or nullptr.
    [[nodiscard]] QWidget *part(const char *name) const
    {
        for (QWidget *one : m_window.findChildren<QWidget *>(QLatin1StringView(name)))
            if (one->isVisible())
                return one;
        return nullptr;
    }
    [[nodiscard]] QString textOf(const char *name) const
    {
        return part(name) != nullptr ? part(name)->property("text").toString() : QString();
    }

    static void type(const QString &text)
    {
        for (const QChar sign : text)
            QTest::keyClick(static_cast<QWidget *>(nullptr), sign.toLatin1());
        awaitHeldInput();
    }
    /// key: as the window writes it, such as "Shift+E".
    static void pressKey(const QString &key)
    {
        const QKeyCombination both = QKeySequence(key, QKeySequence::NativeText)[0];
        QTest::keyClick(static_cast<QWidget *>(nullptr), both.key(), both.keyboardModifiers());
        awaitHeldInput();
    }

    static void clickOn(QWidget *widget, QPoint at, Qt::MouseButton button = Qt::LeftButton)
    {
        QWidget *top = widget->window();
        QTest::mouseClick(top->windowHandle(), button, {}, widget->mapTo(top, at));
        awaitHeldInput();
    }
    void click(const Hit &what, Qt::MouseButton button = Qt::LeftButton)
    {
        clickOn(&canvas(), canvas().rectOf(what).center().toPoint(), button);
    }
    void pointAt(const Hit &what)
    {
        for (const QPoint at : {QPoint(5, 5), canvas().rectOf(what).center().toPoint()})
            QTest::mouseMove(m_window.windowHandle(), canvas().mapTo(&m_window, at));
        awaitHeldInput();
    }
    /// Clicks the button with this text, as soon as there is one.
    [[nodiscard]] bool pressButton(const QString &text)
    {
        return awaits([&] {
            settleLayouts();
            for (QAbstractButton *button : m_window.findChildren<QAbstractButton *>())
                if (button->isVisible() && button->isEnabled()
                    && Commands::nameOf(button->text()) == text) {
                    clickOn(button, {10, button->height() / 2});
                    return true;
                }
            return false;
        });
    }
    /// Follows a path such as "Cluster > Partition" from the menu that is open, or from the menu bar.
    [[nodiscard]] bool choose(const QString &path)
    {
        for (const QString &name : path.split(QStringLiteral(" > "))) {
            auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            if (!(menu != nullptr ? clickItem(menu, name) : clickItem(m_window.menuBar(), name))
                || !awaits([menu] { return QApplication::activePopupWidget() != menu; }))
                return false;
        }
        return QApplication::activeModalWidget() != nullptr || isReady();
    }

private:
    /// A window holds input back until its last request is answered.
    static void awaitHeldInput()
    {
        const auto isDelivered = [](const QWidget *top) {
            const auto *queue = top->findChild<InputQueue *>();
            return queue == nullptr || queue->isEmpty();
        };
        QVERIFY(QTest::qWaitFor(
            [&] { return std::ranges::all_of(QApplication::topLevelWidgets(), isDelivered); },
            30'000));
    }

    template <typename Menu>
    static bool clickItem(Menu *menu, const QString &name)
    {
        for (QAction *item : menu->actions())
            if (item->isVisible() && Commands::nameOf(item) == name) {
                const QPoint at = menu->actionGeometry(item).center();
                QWidget *top = menu->window();
                if (menu == top) { // or Qt 6.12 opens no context menu at the next right click
                    QTest::mouseClick(top->windowHandle(), Qt::LeftButton, {}, at);
                } else {
                    // A menu ignores clicks until the pointer has left the place where it opened.
                    QTest::mouseMove(top->windowHandle(), menu->mapTo(top, at));
                    QTest::mouseClick(menu, Qt::LeftButton, {}, at);
                }
                return true;
            }
        return false;
    }

    QTemporaryDir m_folder;
    MainWindow m_window;
    SessionThread m_session;
};

} // namespace flotilla::test
