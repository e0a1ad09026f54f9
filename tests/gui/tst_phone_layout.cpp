#include "gui/base/keyboard.h"
#include "gui/base/language.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/command_table.h"
#include "gui/main_window.h"
#include "gui/offscreen.h"
#include "gui/widget_faults.h"
#include "gui/window/side_panel.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QDialogButtonBox>
#include <QMenu>
#include <QMenuBar>
#include <QScreen>
#include <QScrollBar>
#include <QSettings>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>
#include <QTreeView>

#include <memory>
#include <optional>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr const char *kPhoneScreens = R"({"windowFrameMargins": false, "screens": [
    {"name": "375x553", "x": 0, "y": 0, "width": 375, "height": 553},
    {"name": "390x720", "x": 1000, "y": 0, "width": 390, "height": 720},
    {"name": "750x340", "x": 2000, "y": 0, "width": 750, "height": 340}]})";

/// The frame that Qt draws around a dialog in a browser.
constexpr QMargins kBrowserFrame(4, 26, 4, 4);

QScreen *phoneScreen(const QString &name)
{
    for (QScreen *screen : QGuiApplication::screens())
        if (screen->name() == name)
            return screen;
    return nullptr;
}

bool isInFullSight(const QWidget &widget)
{
    return widget.visibleRegion().boundingRect() == widget.rect();
}

/// Adds a line for each button or field in `window` that scrolling does not bring into sight.
void addUnreachable(const QWidget &window, QStringList &faults)
{
    for (QWidget *control : window.findChildren<QWidget *>()) {
        const bool isControl = control->inherits("QAbstractButton")
                               || control->inherits("QLineEdit") || control->inherits("QComboBox");
        // A panel may take the timeline's room.
        if (!isControl || !control->isVisible() || control->window() != &window
            || control->parentWidget()->objectName() == u"tapeBar")
            continue;
        for (QWidget *each = control; each != &window; each = each->parentWidget())
            if (auto *area = qobject_cast<QScrollArea *>(each)) {
                const QPoint centre = control->mapTo(area->widget(), control->rect().center());
                area->ensureVisible(centre.x(), centre.y(), 0, control->height() / 2 + 1);
            }
        if (!isInFullSight(*control))
            faults << widgetName(*control) + QStringLiteral(" cannot be reached");
    }
}

} // namespace

/// The window, its dialogs and its menus fit into the room that a browser leaves them on a phone.
class TestPhoneLayout : public QObject {
    Q_OBJECT

public:
    static void initMain() { useScreens(kPhoneScreens); }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_phone_layout"));
        m_finger = QTest::createTouchDevice();
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
        m_faults.clear();
        QCoreApplication::setAttribute(Qt::AA_DontShowShortcutsInContextMenus, false);
        qDeleteAll(qApp->findChildren<QTranslator *>());
    }

    void theFirstScreenShowsItsButtons_data() { addPhones(); }
    void theFirstScreenShowsItsButtons()
    {
        openPhone();
        QVERIFY(settleLayouts());
        for (const char *name : {"beginButton", "beginLessons", "beginSearch"})
            QVERIFY2(isInFullSight(*part(name)), name);
        check(*m_window, QStringLiteral("first screen"));
        showNotice();
        check(*m_window, QStringLiteral("first screen with a notice"));
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void eachPanelFits_data() { addPhones(); }
    void eachPanelFits()
    {
        openPhone();
        commitSomeEntries();
        for (const CommandSpec &spec : commandTable()) {
            if (m_window->side().panel(spec.command) == nullptr)
                continue;
            QAction *show = m_window->commands()[spec.command];
            const bool isOffered = show->isVisible();
            show->setVisible(true); // Includes the panels of etcd, which no browser can run.
            m_window->side().choose(spec.command);
            check(*m_window, show->objectName());
            QVERIFY2(part("canvas")->height() >= 160, qPrintable(show->objectName()));
            if (isOffered) {
                showNotice();
                check(*m_window, show->objectName() + QStringLiteral(" with a notice"));
                part("messageBar")->hide();
            }
        }
        m_window->selection().choose(NodeId{0});
        m_window->commands()[CommandId::Inspect]->trigger();
        check(*m_window, QStringLiteral("Inspect"));
        m_window->side().choose(CommandId::ShowFeed);
        QTRY_VERIFY(part("tapeBar")->height() > 0);
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void onDiskShowsFourRows_data() { addPhones(); }
    void onDiskShowsFourRows()
    {
        openPhone();
        commitSomeEntries();
        m_window->side().choose(CommandId::ShowDisk);
        const auto *table = qobject_cast<QTableView *>(part("diskView"));
        QTRY_VERIFY(table->model()->rowCount() >= 4);
        QVERIFY(settleLayouts());
        (void)m_window->grab(); // Rows get their heights when they are painted.
        QCOMPARE_LE(table->rowViewportPosition(3) + table->rowHeight(3),
                    table->viewport()->height());
    }

    void networkShowsThreeRows_data() { addPhones(); }
    void networkShowsThreeRows()
    {
        openPhone();
        m_window->side().choose(CommandId::ShowNetwork);
        const Panel *network = m_window->side().panel(CommandId::ShowNetwork);
        QVERIFY(settleLayouts());
        QVERIFY(isInFullSight(*network->findChild<QWidget *>(QStringLiteral("latencyMinBox"))));
    }

    void branchesShowsTwoRows_data() { addPhones(); }
    void branchesShowsTwoRows()
    {
        openPhone();
        commitSomeEntries();
        m_window->commands()[CommandId::ToBeginning]->trigger();
        m_window->session().act(act::Crash{NodeId{0}});
        QTRY_COMPARE(m_window->shown().branches->all.size(), std::size_t{2});
        m_window->side().choose(CommandId::ShowBranches);
        part("branchBar")->hide();
        const auto *tree = qobject_cast<QTreeView *>(part("branchesTree"));
        QTRY_COMPARE(tree->model()->rowCount(tree->model()->index(0, 0)), 1);
        check(*m_window, QStringLiteral("two branches"));
        QCOMPARE(tree->verticalScrollBar()->maximum(), 0);
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    /// A presentation has no menu bar, and a phone has no keys.
    void aFingerCanEndEachPresentation()
    {
        openOn(QStringLiteral("390x720"), true);
        QAction *present = m_window->commands()[CommandId::Present];
        for (int time = 0; time < 2; ++time) {
            m_window->menuBar()->setFocus();
            present->trigger();
            QCOMPARE(m_window->focusWidget(), part("canvas"));
            QVERIFY(part("menuMore")->actions().contains(present));
            present->trigger();
        }
    }

    void eachDialogFits_data() { addPhones(); }
    void eachDialogFits()
    {
        using enum CommandId;
        openPhone();
        commitSomeEntries();
        m_window->selection().choose(NodeId{0});
        for (const CommandId command :
             {NewCluster, NewEtcd, WatchEtcd, OpenLink, ExportFilm, Preferences, DiskDelay,
              Bookmark, CheatSheet, Manual, About}) {
            const QString name = m_window->commands()[command]->objectName();
            QWidget *dialog = openDialog(command);
            QVERIFY2(dialog != nullptr, qPrintable(name));
            checkDialog(*dialog, name);
            if (auto *tabs = dialog->findChild<QTabWidget *>()) {
                tabs->setCurrentIndex(1);
                checkDialog(*dialog, name + QStringLiteral(", second tab"));
            }
            dialog->close();
        }
        m_window->commands()[CommandPalette]->trigger();
        QVERIFY(m_window->rect().contains(part("commandPalette")->geometry()));
        check(*part("commandPalette"), QStringLiteral("CommandPalette"));
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void aScrollingDialogKeepsItsFocusAdviceAndButtons()
    {
        openOn(QStringLiteral("750x340"), true);
        QWidget *dialog = openDialog(CommandId::NewCluster);
        QCOMPARE(dialog->focusWidget(), part("serversBox"));
        dialog->findChild<QLineEdit *>(QStringLiteral("namesEdit"))->setText(QStringLiteral("a,a"));
        QVERIFY(settleLayouts());
        QVERIFY(isInFullSight(*dialog->findChild<QLabel *>(QStringLiteral("advice"))));
        checkDialog(*dialog, QStringLiteral("NewCluster with advice"));
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    /// The offscreen platform cannot resize a screen, so the windows go to another one.
    void aDialogFollowsWhenThePhoneIsTurned()
    {
        openOn(QStringLiteral("390x720"), true);
        QWidget *dialog = openDialog(CommandId::NewCluster);
        for (const char *name : {"750x340", "390x720"}) {
            QScreen *screen = phoneScreen(QString::fromLatin1(name));
            m_window->setGeometry(screen->geometry());
            dialog->move(screen->geometry().topLeft());
            QTRY_COMPARE(dialog->screen(), screen);
            Q_EMIT screen->availableGeometryChanged(screen->availableGeometry());
            checkDialog(*dialog, QStringLiteral("NewCluster turned to ") + screen->name());
        }
        QVERIFY(dialog->height() > 340);
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void eachMenuFits_data() { addPhones(); }
    void eachMenuFits()
    {
        openPhone();
        commitSomeEntries();
        for (const QAction *title : m_window->menuBar()->actions()) {
            title->menu()->popup(m_window->geometry().center());
            checkMenu(title->menu(), title->text());
        }
        auto *canvas = m_window->findChild<ClusterCanvas *>();
        const QPoint at = canvas->serverRect(NodeId{0}).center().toPoint();
        QContextMenuEvent request(QContextMenuEvent::Mouse, at, canvas->mapToGlobal(at));
        QCoreApplication::sendEvent(canvas, &request);
        checkMenu(qobject_cast<QMenu *>(part("canvasMenu")), QStringLiteral("a server's menu"));
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void aFingerScrollsAMenuAndChoosesNothing()
    {
        openOn(QStringLiteral("750x340"), true);
        QMenu menu(m_window.get());
        for (int entry = 0; entry < 12; ++entry)
            menu.addAction(QString::number(entry));
        const QAction *chosen = nullptr;
        connect(&menu, &QMenu::triggered, this, [&](const QAction *entry) { chosen = entry; });
        menu.popup(m_window->geometry().topLeft());
        QVERIFY(QTest::qWaitForWindowExposed(&menu));
        const auto touch = [&] { return QTest::touchEvent(&menu, m_finger); };
        touch().press(0, {20, 280}, &menu);
        for (int y = 270; y >= 40; y -= 10)
            touch().move(0, {20, y}, &menu);
        touch().release(0, {20, 40}, &menu);
        const QRect last = menu.actionGeometry(menu.actions().back());
        QVERIFY(menu.isVisible() && chosen == nullptr && menu.rect().contains(last));
        touch().press(0, last.center(), &menu);
        touch().release(0, last.center(), &menu);
        QTRY_COMPARE(chosen, menu.actions().back());
    }

private:
    static void addPhones()
    {
        QTest::addColumn<QString>("screen");
        QTest::addColumn<bool>("isTouched");
        QTest::addColumn<QString>("language");
        for (const QScreen *screen : QGuiApplication::screens()) {
            const QByteArray name = screen->name().toLatin1();
            QTest::addRow("%s mouse", name.data()) << screen->name() << false << "en";
            QTest::addRow("%s touch", name.data()) << screen->name() << true << "en";
            QTest::addRow("%s touch zh", name.data()) << screen->name() << true << "zh_CN";
        }
    }

    void openPhone()
    {
        QFETCH(const QString, screen);
        QFETCH(const bool, isTouched);
        QFETCH(const QString, language);
        installLanguage(language);
        openOn(screen, isTouched);
    }

    /// Opens a window that fills the screen, with simulated servers, as the page does.
    void openOn(const QString &screenName, bool isTouched)
    {
        const QRect screen = phoneScreen(screenName)->geometry();
        QSettings().clear();
        setTouchInUse(isTouched);
        m_folder.emplace(); // A notice would offer the run of an earlier test.
        MainWindow::Begin begin;
        begin.simulated = true;
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->setWindowFlag(Qt::FramelessWindowHint);
        m_window->setGeometry(screen);
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->shown().view != nullptr, 20'000);
        QCOMPARE(m_window->geometry(), screen);
    }

    void commitSomeEntries()
    {
        const Names names = m_window->shown().timeline.names();
        for (int command = 0; command < 5; ++command)
            m_window->session().act(act::Submit{*names.find("C1"), "put x 1", {}});
        Q_EMIT m_window->session().runToRequested(
            *StopCondition::parse(QStringLiteral("1s"), names));
        QTRY_VERIFY_WITH_TIMEOUT(m_window->shown().ledgerRows >= 5 && !m_window->shown().playing,
                                 20'000);
    }

    void showNotice()
    {
        Q_EMIT m_window->session().refused(
            QStringLiteral("This notice has two lines, and takes their height from the panel."));
    }

    /// Gives `command`, and returns the window that it has opened, or nullptr.
    QWidget *openDialog(CommandId command)
    {
        m_window->commands()[command]->trigger();
        for (QWidget *window : QApplication::topLevelWidgets())
            if (window != m_window.get() && window->isVisible()
                && QTest::qWaitForWindowExposed(window))
                return window;
        return nullptr;
    }

    void check(QWidget &window, const QString &where)
    {
        QStringList faults;
        if (!settleLayouts())
            faults << QStringLiteral("the layout never comes to rest");
        savePicture(window, where);
        addWidgetFaults(window, faults);
        addUnreachable(*window.window(), faults);
        for (const QString &fault : faults)
            m_faults << where + QStringLiteral(": ") + fault;
    }

    void checkDialog(QWidget &dialog, const QString &where)
    {
        check(dialog, where);
        // The window system places the manual.
        if ((!m_window->geometry().contains(dialog.geometry())
             && !dialog.inherits("flotilla::Manual"))
            || !m_window->rect().contains(QRect({}, dialog.size().grownBy(kBrowserFrame))))
            m_faults << where + QStringLiteral(" leaves the screen");
        if (const auto *buttons = dialog.findChild<QDialogButtonBox *>();
            buttons != nullptr && !isInFullSight(*buttons))
            m_faults << where + QStringLiteral(" hides its buttons");
    }

    /// Checks the open `menu` and its submenus, and closes it.
    void checkMenu(QMenu *menu, const QString &where)
    {
        QVERIFY(menu != nullptr && menu->isVisible());
        savePicture(*menu, where);
        if (!m_window->geometry().contains(menu->geometry()))
            m_faults << where + QStringLiteral(" leaves the screen");
        for (QAction *entry : menu->actions()) {
            if (!entry->isVisible() || entry->isSeparator())
                continue;
            menu->setActiveAction(entry); // Scrolls to the entry, and opens its submenu.
            constexpr int kPadding = 40;
            QRect text = menu->actionGeometry(entry);
            text.setWidth(kPadding
                          + menu->fontMetrics().size(Qt::TextShowMnemonic, entry->text()).width());
            if (!menu->rect().contains(text))
                m_faults << where + QStringLiteral(" cuts ") + entry->text();
            // Qt opens a submenu on the primary screen if its entry ends outside all screens. A
            // browser has only that screen, whereas this test has three.
            const bool isOnThisScreen = m_window->screen() == QGuiApplication::primaryScreen()
                                        || menu->actionGeometry(entry).right() < menu->width();
            if (entry->menu() != nullptr && entry->menu()->isVisible() && isOnThisScreen)
                checkMenu(entry->menu(), entry->text());
        }
        menu->close();
    }

    /// Saves a picture of `widget` in the folder FLOTILLA_PICTURES, if that variable is set.
    static void savePicture(QWidget &widget, const QString &name)
    {
        if (const QString folder = qEnvironmentVariable("FLOTILLA_PICTURES"); !folder.isEmpty())
            widget.grab().save(
                QStringLiteral("%1/%2 %3.png")
                    .arg(folder, QString::fromLatin1(QTest::currentDataTag()), name));
    }

    QWidget *part(const char *name) const
    {
        return m_window->findChild<QWidget *>(QLatin1StringView(name));
    }

    std::optional<QTemporaryDir> m_folder;
    QPointingDevice *m_finger = nullptr;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
    QStringList m_faults;
};

QTEST_MAIN(TestPhoneLayout)
#include "tst_phone_layout.moc"
