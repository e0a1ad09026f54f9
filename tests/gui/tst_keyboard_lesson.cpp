#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

using namespace flotilla;

/// A whole lesson by someone who has no mouse, on real servers.
class TestKeyboardLesson : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_keyboard_lesson"));
        QSettings().clear();
    }
    void init()
    {
        m_window.emplace(RunBook(m_folder.filePath(QStringLiteral("runs"))), MainWindow::Begin());
        m_session.emplace().serve(m_window->session());
        m_window->resize(1400, 900);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(&*m_window));
        QTRY_VERIFY_WITH_TIMEOUT(view() != nullptr, 20'000);
    }
    void cleanup()
    {
        m_session.reset();
        m_window.reset();
    }

    /// New cluster, play, crash the leader, submit, step, drop a message, cut a link, heal, save,
    /// open again, and see the same run: its hash covers every turn.
    void isTaughtWithoutAMouse()
    {
        press(Qt::Key_N, Qt::ControlModifier);
        QTRY_VERIFY(QApplication::activeModalWidget());
        const auto before = view();
        QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(view() && view() != before && !QApplication::activeModalWidget(),
                                 20'000);
        for (int notch = 0; notch < 7; ++notch)
            press(Qt::Key_Right, Qt::ControlModifier | Qt::ShiftModifier);

        press(Qt::Key_Space);
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader(), 20'000);
        const NodeId first = view()->leader()->id;
        press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(!view()->server(first)->up, 20'000);
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader() && view()->leader()->id != first, 20'000);

        press(Qt::Key_X);
        QTRY_VERIFY(qobject_cast<QLineEdit *>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("=3"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(view()->clients.front().status.answered == 1, 20'000);

        pauseWithMessagesInFlight();
        if (QTest::currentTestFailed())
            return;
        step();

        QVERIFY(!view()->inFlight.empty());
        press(Qt::Key_Tab);
        press(Qt::Key_PageDown);
        const auto message = m_window->selection().message();
        QVERIFY(message);
        press(Qt::Key_Delete);
        QTRY_VERIFY_WITH_TIMEOUT(!isInFlight(*message), 20'000);

        press(Qt::Key_Escape);
        press(Qt::Key_Tab);
        QVERIFY(m_window->selection().server());
        press(Qt::Key_Right, Qt::ControlModifier);
        const auto link = m_window->selection().link();
        QVERIFY(link);
        press(Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(!view()->links.isUp(link->from, link->to), 20'000);
        press(Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(view()->links.isUp(link->from, link->to), 20'000);
        step();

        const QString hash = hashShown();
        const Instant end = view()->now;
        const QString file = m_folder.filePath(QStringLiteral("lesson.flotilla"));
        press(Qt::Key_S, Qt::ControlModifier);
        typeFileName(file);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(file), 20'000);

        press(Qt::Key_O, Qt::ControlModifier);
        typeFileName(file);
        // A saved run opens where it was saved.
        QTRY_VERIFY_WITH_TIMEOUT(view() && view()->now == end && hashShown() == hash, 20'000);
    }

    /// One of the lessons that come with the program: read, done, turned back, gone on with later.
    void isReadWithoutAMouse()
    {
        press(Qt::Key_L, Qt::ControlModifier);
        for (int down = 0; down < 3; ++down)
            press(Qt::Key_Down);
        const auto *list = m_window->findChild<QListWidget *>(QStringLiteral("lessonsView"));
        const QImage rows = list->viewport()->grab().toImage();
        const auto ground = [&](int row) {
            return rows.pixelColor(list->visualItemRect(list->item(row)).topLeft() + QPoint(3, 3));
        };
        QVERIFY(ground(3) != ground(2)); // one sees which is chosen
        press(Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(shown("placeLabel") == QStringLiteral("1 of 6"), 20'000);
        QCOMPARE(shown("titleLabel"), QStringLiteral("The leader crashes"));
        QVERIFY(!canvas()->view()->clients.empty() && view()->leader());
        const NodeId leader = view()->leader()->id;
        QVERIFY(!m_window->commands()[CommandId::LessonNext]->isEnabled()); // there is a task

        press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(shown("placeLabel") == QStringLiteral("2 of 6"), 20'000);
        QVERIFY(!view()->server(leader)->up);

        // The list of all, and back to the page that was open.
        press(Qt::Key_L, Qt::ControlModifier);
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("lessonsView"))->isVisible());
        press(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(m_window->findChild<QWidget *>(QStringLiteral("placeLabel"))->isVisible());
        QCOMPARE(shown("placeLabel"), QStringLiteral("2 of 6"));

        press(Qt::Key_Left, Qt::AltModifier);
        QTRY_COMPARE(shown("placeLabel"), QStringLiteral("1 of 6"));
        QCOMPARE(shown("taskCaption"), QStringLiteral("✓ Done"));
        QTRY_VERIFY(view()->server(leader)->up); // as it was then
        press(Qt::Key_Right, Qt::AltModifier);
        QTRY_COMPARE(shown("placeLabel"), QStringLiteral("2 of 6"));
        QTRY_VERIFY(!view()->server(leader)->up);

        QTRY_COMPARE(shown("nextButton"), QStringLiteral("Skip question")); // the run has stopped
        press(Qt::Key_Right, Qt::AltModifier);
        QTRY_COMPARE(shown("nextButton"), QStringLiteral("Skip ahead"));
        press(Qt::Key_Right, Qt::AltModifier);
        QTRY_VERIFY_WITH_TIMEOUT(shown("placeLabel") == QStringLiteral("3 of 6"), 20'000);
        QVERIFY(view()->leader() && view()->leader()->id != leader);

        press(Qt::Key_L, Qt::ControlModifier);
        for (int down = 0; down < 3; ++down)
            press(Qt::Key_Down);
        press(Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(m_window->opener().isOpening(), 20'000);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
        QCOMPARE(shown("placeLabel"), QStringLiteral("3 of 6"));
        QVERIFY(!view()->server(leader)->up);
    }

private:
    /// What a label or a button of the lessons' panel says.
    QString shown(const char *name)
    {
        return m_window->findChild<QWidget *>(QLatin1StringView(name))->property("text").toString();
    }
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    std::shared_ptr<const ClusterView> view() { return canvas()->view(); }
    QString hashShown()
    {
        return m_window->findChild<QLabel *>(QStringLiteral("hashLabel"))->text();
    }
    void step()
    {
        const auto before = view();
        press(Qt::Key_Right, Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(view() != before, 20'000);
    }
    bool isInFlight(std::uint32_t id)
    {
        const auto &flying = view()->inFlight;
        return std::any_of(flying.begin(), flying.end(),
                           [id](const MessageView &m) { return m.id == id; });
    }
    void press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        if (!QApplication::activeWindow()) { // a dialog has closed, and there is no window manager
            m_window->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(&*m_window));
        }
        QWidget *focus = QApplication::focusWidget();
        QTest::keyClick(focus ? focus : static_cast<QWidget *>(&*m_window),
                        static_cast<Qt::Key>(key), modifiers);
    }
    /// Pauses at an instant with something to drop: heartbeats fly all the time.
    void pauseWithMessagesInFlight()
    {
        QTRY_VERIFY_WITH_TIMEOUT(view()->inFlight.size() >= 3, 20'000);
        press(Qt::Key_Space);
        auto *play = &*m_window->commands()[CommandId::PlayPause];
        QTRY_VERIFY_WITH_TIMEOUT(play->text() == QStringLiteral("Play"), 20'000);
        while (view()->inFlight.size() < 3) {
            step();
        }
    }
    void typeFileName(const QString &file)
    {
        QTRY_VERIFY(qobject_cast<QFileDialog *>(QApplication::activeModalWidget()));
        QWidget *dialog = QApplication::activeModalWidget();
        auto *edit = dialog->findChild<QLineEdit *>(QStringLiteral("fileNameEdit"));
        QVERIFY(edit);
        edit->selectAll();
        // Pasted: what the dialog would complete as one types is not the matter here.
        QGuiApplication::clipboard()->setText(file);
        QTest::keyClick(edit, Qt::Key_V, Qt::ControlModifier);
        if (QWidget *completions = QApplication::activePopupWidget())
            completions->close();
        QTest::keyClick(edit, Qt::Key_Return);
        QTRY_VERIFY(!QApplication::activeModalWidget());
    }

    QTemporaryDir m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
};

QTEST_MAIN(TestKeyboardLesson)
#include "tst_keyboard_lesson.moc"
