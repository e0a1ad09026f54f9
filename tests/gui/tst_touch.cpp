#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/window/side_panel.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace flotilla;

/// Fingers do what a mouse does, on a tablet and on a phone.
class TestTouch : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_touch"));
        m_finger = QTest::createTouchDevice();
        m_systemFont = QApplication::font();
    }

    void init()
    {
        QSettings().clear();
        QApplication::setFont(m_systemFont);
        open(QSize(1024, 768));
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    void aTapIsAClick()
    {
        const QPoint at = on(NodeId{0});
        const QString style = m_window->styleSheet();
        touch().press(0, at, canvas());
        QVERIFY(m_window->styleSheet() == style); // Nothing may move away under the finger.
        touch().release(0, at, canvas());
        QTRY_VERIFY(!canvas()->view()->servers.front().up);
        auto *play = m_window->findChild<QToolButton *>(QStringLiteral("playButton"));
        QTRY_VERIFY(play->height() >= 36); // large enough from now on
    }

    void aLongPressOpensTheMenuAndIsNoClick()
    {
        const QPoint at = on(NodeId{1});
        touch().press(0, at, canvas());
        QTRY_VERIFY(canvas()->findChild<QMenu *>(QStringLiteral("canvasMenu")));
        touch().release(0, at, canvas());
        canvas()->findChild<QMenu *>(QStringLiteral("canvasMenu"))->close();
        QTest::qWait(50); // for a crash that is not to come
        QVERIFY(canvas()->view()->servers[1].up);
    }

    void twoFingersZoom()
    {
        const qreal before = canvas()->serverRect(NodeId{0}).width();
        const QPoint middle = on(NodeId{0});
        touch().press(0, middle - QPoint(20, 0), canvas());
        touch()
            .move(0, middle - QPoint(20, 0), canvas())
            .press(1, middle + QPoint(20, 0), canvas());
        for (int apart = 25; apart <= 60; apart += 5)
            touch()
                .move(0, middle - QPoint(apart, 0), canvas())
                .move(1, middle + QPoint(apart, 0), canvas());
        touch()
            .release(0, middle - QPoint(60, 0), canvas())
            .release(1, middle + QPoint(60, 0), canvas());
        QTRY_VERIFY(canvas()->serverRect(NodeId{0}).width() > before * 1.8);
        QTest::qWait(50);
        QVERIFY(canvas()->view()->servers.front().up);
        // The next tap is a tap again.
        const QPoint at = on(NodeId{0});
        touch().press(0, at, canvas());
        touch().release(0, at, canvas());
        QTRY_VERIFY(!canvas()->view()->servers.front().up);
    }

    void aFingerScrollsAList()
    {
        QListWidget list;
        for (int i = 0; i < 200; ++i)
            list.addItem(QString::number(i));
        list.resize(200, 300);
        list.show();
        QVERIFY(QTest::qWaitForWindowExposed(&list));
        QWidget *rows = list.viewport();
        const auto touchList = [&] { return QTest::touchEvent(&list, m_finger); };
        touchList().press(0, {50, 200}, rows);
        for (int y = 190; y >= 50; y -= 10)
            touchList().move(0, {50, y}, rows);
        touchList().release(0, {50, 50}, rows);
        QTRY_VERIFY(list.verticalScrollBar()->value() > 0);
    }

    void aPhoneShowsALesson_data() { addFonts(); }
    /// The text, the picture and the buttons are there at once.
    void aPhoneShowsALesson()
    {
        openWithFont();
        resizeTo(QSize(390, 844));
        QVERIFY(m_window->opener().openLink(QStringLiteral("#lesson=3")));
        auto *panel = m_window->findChild<LessonPanel *>();
        QTRY_VERIFY_WITH_TIMEOUT(panel->isVisible(), 20'000);
        auto *next = m_window->findChild<QPushButton *>(QStringLiteral("nextButton"));
        const auto place = [&](QWidget *widget) {
            return QRect(widget->mapTo(m_window.get(), QPoint()), widget->size());
        };
        QTRY_VERIFY(m_window->rect().contains(place(next)));
        QVERIFY(m_window->rect().contains(place(canvas())));
        QVERIFY(place(panel).top() > place(canvas()).bottom() - 1);
        QVERIFY(panel->height() > 200 && canvas()->height() > 200);
        for (int page = 0; page < 2; ++page) {
            QTRY_VERIFY_WITH_TIMEOUT(next->isEnabled(), 20'000);
            next->click();
        }
        QVERIFY(panel->isVisible()); // a lesson that points at the logs keeps its text in front
    }

    void aWindowWithALessonShrinksToAPhone_data() { addFonts(); }
    void aWindowWithALessonShrinksToAPhone()
    {
        openWithFont();
        QVERIFY(m_window->opener().openLink(QStringLiteral("#lesson=3")));
        QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<LessonPanel *>()->isVisible(), 20'000);
        resizeTo(QSize(390, 844));
        for (const char *name : {"playButton", "stepButton", "clockLabel", "nextButton"}) {
            const auto *part = m_window->findChild<QWidget *>(QLatin1StringView(name));
            QTRY_COMPARE(part->visibleRegion().boundingRect(), part->rect());
        }
        QCoreApplication::sendPostedEvents();
        QVERIFY(m_window->minimumSizeHint().width() <= 390);
    }

    /// Panels come back to their places when there is room again.
    void aWindowThatGrowsHasItsPanelsAsBefore()
    {
        open(QSize(1440, 900));
        const SidePanel *side = &m_window->side();
        QTRY_VERIFY(side->isVisible());
        const QRect before = side->geometry();
        resizeTo(QSize(390, 844));
        resizeTo(QSize(1440, 900));
        QTRY_COMPARE(side->geometry(), before);
    }

private:
    QTest::QTouchEventWidgetSequence touch() { return QTest::touchEvent(m_window.get(), m_finger); }
    static void addFonts()
    {
        QTest::addColumn<int>("stretch");
        for (const int percent : {100, 125, 150, 200})
            QTest::addRow("%d%% as wide", percent) << percent;
    }
    /// Opens the window with all its fonts stretched, the clock's monospace font included.
    void openWithFont()
    {
        QFETCH(int, stretch);
        QFont font = m_systemFont;
        font.setStretch(stretch);
        QApplication::setFont(font);
        open(QSize(1024, 768));
    }
    void open(QSize size)
    {
        cleanup();
        MainWindow::Begin begin;
        begin.simulated = true;
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(size);
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(canvas()->view() != nullptr, 20'000);
    }
    /// Panels move on the way, and only then the window can get smaller.
    void resizeTo(QSize size)
    {
        const auto isThere = [&] {
            m_window->resize(size);
            return m_window->size() == size;
        };
        QTRY_VERIFY(isThere());
    }
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    QPoint on(NodeId server) { return canvas()->serverRect(server).center().toPoint(); }

    QTemporaryDir m_folder;
    QFont m_systemFont;
    QPointingDevice *m_finger = nullptr;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
};

QTEST_MAIN(TestTouch)
#include "tst_touch.moc"
