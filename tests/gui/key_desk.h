#pragma once

#include "gui/files/lesson_shelf.h"
#include "gui/input/command_table.h"
#include "gui/input/key_router.h"
#include "gui/key_effects.h"
#include "gui/practice/practice_commands.h"
#include "gui/story_teller.h"
#include "gui/ways_to_open.h"
#include "gui/widgets/edit_rest.h"
#include "gui/window/side_panel.h"
#include "practice/puzzle.h"
#include "practice/quiz.h"

#include <QClipboard>
#include <QDoubleSpinBox>
#include <QInputMethodEvent>
#include <QToolTip>

#include <functional>
#include <map>

namespace flotilla::test {

/// A window in which the record of keys presses its keys. tests/README.md lists the steps.
///
/// The window begins with a paused run of three servers. The run has a sent command, an action to
/// undo and one to redo, so that most commands are enabled.
class KeyDesk : public QObject {
public:
    /// Opens the run, and plays the steps in `start`. From then on, commands and requests to the
    /// session are noted instead of being carried out. Returns false if a step is impossible.
    [[nodiscard]] bool begin(const QStringList &start)
    {
        if (!m_user.isReady()
            || !m_user.arrivesAt(QStringLiteral("cluster 3 seed=1\nclient C1\n"), Instant{400'000}))
            return false;
        StoryTeller::type(QStringLiteral("Hello\r"));
        m_user.playFor(Duration::millis(200));
        m_user.act(act::Crash{Names::serverId(1)});
        m_user.playFor(Duration::millis(100));
        m_user.act(act::Restart{{Names::serverId(1)}});
        m_user.command(CommandId::UndoAct);
        if (!play(start))
            return false;
        interceptRequests();
        saveControls();
        return true;
    }

    /// Returns the window to its state after begin(), as far as that is cheap, and plays `steps`.
    [[nodiscard]] bool resetAndPlay(const QStringList &steps)
    {
        reset();
        const bool isPlayed = play(steps);
        hideWhatFades();
        return isPlayed;
    }

    [[nodiscard]] KeyEffects state() { return KeyEffects(m_user.window()); }

    /// Presses a key, and returns the commands, requests and clicks that it causes. With
    /// `isQueued`, the key arrives while the window waits for the session.
    [[nodiscard]] QStringList pressAndNote(const QString &key, bool isQueued)
    {
        for (QAbstractButton *button : m_user.window().findChildren<QAbstractButton *>())
            connect(button, &QAbstractButton::clicked, this, &KeyDesk::noteClick,
                    Qt::UniqueConnection);
        // A line then shows that a key reaches these commands, even if they have nothing to do.
        for (const CommandId command : {CommandId::PreviousRun, CommandId::ToPresent})
            m_user.window().commands()[command]->setEnabled(true);
        m_notes.clear();
        m_isNoting = true;
        if (isQueued)
            m_user.link().awaitAnswer();
        press(key);
        if (!comesToRest())
            m_notes << QStringLiteral("never comes to rest");
        return m_notes;
    }

protected:
    /// Notes and swallows the shortcut of a command.
    bool eventFilter(QObject *action, QEvent *event) override
    {
        if (event->type() != QEvent::Shortcut || !m_isNoting)
            return false;
        noteCommand(*static_cast<QAction *>(action));
        return true;
    }

private:
    [[nodiscard]] bool play(const QStringList &steps)
    {
        return std::ranges::all_of(steps, [this](const QString &step) {
            const bool isPlayed = perform(step.section(u' ', 0, 0), step.section(u' ', 1));
            if (!isPlayed)
                qWarning() << "This step is impossible:" << step;
            return isPlayed && comesToRest();
        });
    }

    [[nodiscard]] bool perform(const QString &verb, const QString &rest)
    {
        MainWindow &window = m_user.window();
        const CommandSpec *command = commandNamed(rest.section(u' ', 0, 0));
        QWidget *part = m_user.part(qPrintable(rest.section(u' ', 0, 0)));
        if (verb == u"command" && command != nullptr) {
            window.commands()[command->command]->trigger();
        } else if (verb == u"panel" && command != nullptr) {
            window.commands()[command->command]->setVisible(true);
            window.side().choose(command->command);
        } else if (verb == u"assign" && command != nullptr) {
            window.commands().setShortcut(window.commands()[command->command],
                                          QKeySequence(rest.section(u' ', 1)));
        } else if (verb == u"click" && part != nullptr) {
            click(*part, rest.section(u' ', 1));
        } else if (verb == u"tab-to" && part != nullptr) {
            part->clearFocus();
            part->setFocus(Qt::TabFocusReason);
        } else if (verb == u"unfocus") {
            window.focusWidget()->clearFocus();
        } else if (verb == u"type") {
            for (const QChar character : rest)
                sendKey(QKeyCombination(Qt::Key(character.toUpper().unicode())), character);
        } else if (verb == u"press") {
            for (const QString &key : rest.split(u' '))
                press(key);
        } else if (verb == u"look") {
            window.cursor().lookAt(Instant{} + Duration::millis(rest.chopped(2).toInt()));
        } else if (verb == u"select") {
            window.selection().choose(Names::serverId(rest.mid(1).toUInt() - 1));
        } else {
            return verb == u"open" && open(rest);
        }
        return true;
    }

    [[nodiscard]] bool open(const QString &what)
    {
        MainWindow &window = m_user.window();
        if (what == u"quiz")
            window.practice().openQuiz(
                practice::makeQuestionRound(QStringLiteral("electable"), practice::Grade::Easy, 1));
        else if (what == u"puzzle")
            window.practice().openPuzzle(
                *practice::builtInPuzzle(practice::builtInPuzzleLevels().front().id));
        else if (what == u"logs")
            openLogs();
        else if (what == u"question")
            return window.opener().openScenario(shelfLessons().at(2).file) && m_user.isReady();
        else
            return what == u"trace" && openTrace();
        return true;
    }

    void openLogs()
    {
        m_user.window().practice().openLogEditor(QStringLiteral("S1: 1 2\nS2: 1\nS3: 1"));
        // The editor is reused, and Undo would bring back the text of the previous key.
        static_cast<QPlainTextEdit *>(m_user.part("logsEdit"))->document()->clearUndoRedoStacks();
    }

    [[nodiscard]] bool openTrace()
    {
        dropOnWindow(m_user.window(),
                     QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/released/e99721c/trace.ndjson"));
        return StoryTeller::awaits([this] { return !m_user.shown().traceFile.isEmpty(); });
    }

    /// Clicks the middle of `part`, or the place that `where` names.
    static void click(QWidget &part, const QString &where)
    {
        const std::map<QString, QPoint> places{
            {QString(), part.rect().center()},
            {QStringLiteral("corner"), {3, part.height() / 2}},
            {QStringLiteral("top"), {part.width() / 3, 12}},
            {QStringLiteral("arrow"), {part.width() - 6, part.height() / 4}},
            {QStringLiteral("behind-text"), {part.width() - 30, part.height() / 2}}};
        const QPoint at = places.at(where);
        QWidget *target = part.childAt(at) != nullptr ? part.childAt(at) : &part;
        QTest::mouseClick(target, Qt::LeftButton, {}, target->mapFrom(&part, at));
    }

    /// Sends a key to the QWindow, so that it passes the InputQueue and Qt's shortcuts.
    static void sendKey(QKeyCombination key, const QString &text, bool isRepeat = false)
    {
        for (const bool isPress : {true, false})
            if (QWindow *window = QGuiApplication::focusWindow())
                QTest::simulateEvent(window, isPress, key.key(), key.keyboardModifiers(), text,
                                     isRepeat, -1);
    }

    /// Presses a key as QKeySequence writes it, or one of the special inputs named here.
    static void press(const QString &key)
    {
        static const std::map<QString, QString> kPasted{
            {QStringLiteral("Paste a line"), QStringLiteral("Buy tea")},
            {QStringLiteral("Paste a link"), QStringLiteral("flotilla://open#lesson=1")},
            {QStringLiteral("Paste logs"), QStringLiteral("S1: 1 1\nS2: 1")}};
        static const std::map<QString, QString> kTexts{
            {QStringLiteral("Space"), QStringLiteral(" ")},
            {QStringLiteral("Return"), QStringLiteral("\r")},
            {QStringLiteral("Tab"), QStringLiteral("\t")},
            {QStringLiteral("Backspace"), QStringLiteral("\b")}};
        if (kPasted.contains(key)) {
            QGuiApplication::clipboard()->setText(kPasted.at(key));
            sendKey(QKeyCombination(Qt::ControlModifier, Qt::Key_V), {});
        } else if (key.startsWith(u"Input method ")) {
            QInputMethodEvent input;
            input.setCommitString(key.right(1));
            QCoreApplication::sendEvent(QGuiApplication::focusObject(), &input);
        } else if (key == u"AltGr+@") { // as Windows reports it for a German keyboard
            sendKey(QKeyCombination(Qt::ControlModifier | Qt::AltModifier, Qt::Key_At),
                    QStringLiteral("@"));
        } else if (key == u"Ctrl+Backspace held") {
            sendKey(QKeyCombination(Qt::ControlModifier, Qt::Key_Backspace), {}, true);
        } else if (key == u">") {
            sendKey(QKeyCombination(Qt::ShiftModifier, Qt::Key_Greater), key);
        } else if (key == u"Shift+Tab") {
            sendKey(QKeyCombination(Qt::ShiftModifier, Qt::Key_Backtab), {});
        } else if (key.size() == 1) {
            sendKey(QKeyCombination(Qt::Key(key.front().toUpper().unicode())), key);
        } else {
            sendKey(QKeySequence(key)[0], kTexts.contains(key) ? kTexts.at(key) : QString());
        }
    }

    /// Waits for queued input and for the session. Changes that wait for a timer are made at once.
    [[nodiscard]] bool comesToRest()
    {
        MainWindow &window = m_user.window();
        const auto isAnswered = [&] {
            settleLayouts();
            QWidget *dialog = QApplication::activeModalWidget();
            QWidget *top = dialog != nullptr ? dialog : &window;
            if (QApplication::activeWindow() != top) // There is no window manager that would.
                top->activateWindow();
            return window.findChild<InputQueue *>()->isEmpty() && !m_user.link().isBehind()
                   && QApplication::activeWindow() == top;
        };
        const auto awaits = [&] {
            const QDeadlineTimer deadline(30'000);
            // QTest::qWaitFor() would sleep for 10 ms between two looks.
            do
                QCoreApplication::processEvents();
            while (!isAnswered() && !deadline.hasExpired());
            return isAnswered();
        };
        if (!awaits())
            return false;
        for (EditRest *edits : window.findChildren<EditRest *>())
            edits->settle();
        if (window.cursor().isPlaying())
            window.cursor().playStep();
        return awaits();
    }

    void note(const QString &text)
    {
        if (m_isNoting)
            m_notes << text;
    }
    void noteCommand(const QAction &action)
    {
        note(action.objectName().isEmpty() ? Commands::nameOf(&action) : action.objectName());
    }
    void noteClick()
    {
        note(QStringLiteral("clicks ") + KeyEffects::nameOf(static_cast<QWidget *>(sender())));
    }
    void noteAction(const Action &action)
    {
        note(QStringLiteral("acts: ")
             + QString::fromStdString(actionText(action, namesNow(m_user.view()))));
    }

    /// Connects `slot` to `signal` in place of its receivers.
    template <typename Sender, typename Signal, typename Slot>
    void intercept(Sender *sender, Signal signal, Slot slot)
    {
        disconnect(sender, signal, nullptr, nullptr);
        connect(sender, signal, this, slot);
    }

    void interceptRequests()
    {
        SessionLink *link = &m_user.link();
        const auto ignore = [] {};
        intercept(link, &SessionLink::actionRequested, &KeyDesk::noteAction);
        intercept(link, &SessionLink::branchRequested,
                  [this](const BranchPoint &, const Action &action) { noteAction(action); });
        intercept(link, &SessionLink::runToRequested, [this] { note(QStringLiteral("runs")); });
        intercept(link, &SessionLink::stepRequested, [this] { note(QStringLiteral("steps")); });
        intercept(link, &SessionLink::inputRefused, [this] { note(QStringLiteral("refused")); });
        intercept(link, &SessionLink::playRequested, ignore);
        intercept(link, &SessionLink::storyStepRequested, ignore);
        intercept(link, &SessionLink::speedRequested, ignore);
        intercept(m_user.window().commands().keys(), &KeyRouter::presenterKeyPressed,
                  [this] { note(QStringLiteral("the presentation")); });
        for (QAction *action : m_user.window().findChildren<QAction *>()) {
            action->installEventFilter(this);
            connect(action, &QAction::triggered, this, [this, action] { noteCommand(*action); });
        }
    }

    /// Remembers the values of the visible controls for reset().
    void saveControls()
    {
        for (QWidget *widget : m_user.window().findChildren<QWidget *>()) {
            const QMetaProperty value = widget->metaObject()->userProperty();
            const bool isControl =
                widget->inherits("QAbstractSpinBox") || widget->inherits("QAbstractSlider")
                || widget->inherits("QComboBox") || widget->objectName() == u"textEdit"
                || widget->objectName() == u"terminalInput";
            if (widget->isVisible() && isControl)
                m_restorers.emplace_back(
                    [value, saved = value.read(widget), at = QPointer(widget)] {
                        if (at)
                            value.write(at, saved);
                    });
        }
        for (QAbstractItemView *list : m_user.window().findChildren<QAbstractItemView *>())
            if (list->isVisible())
                m_restorers.emplace_back([list] { list->selectionModel()->clear(); });
    }

    void reset()
    {
        MainWindow &window = m_user.window();
        m_isNoting = false;
        while (QWidget *popup = QApplication::activePopupWidget())
            popup->close();
        if (QWidget *dialog = QApplication::activeModalWidget())
            dialog->close();
        if (window.menuBar()->activeAction() != nullptr)
            QTest::keyClick(window.menuBar(), Qt::Key_Escape);
        if (QWidget *field = m_user.part("submitEdit"); field != nullptr && comesToRest()) {
            QTest::keyClick(field, Qt::Key_Escape);
            window.cursor().toPresent();
            click(m_user.canvas(), QStringLiteral("corner"));
        }
        for (const auto &restore : m_restorers)
            restore();
        window.findChild<TapeView *>()->zoomToFit();
        hideWhatFades();
        QVERIFY(comesToRest());
    }

    /// Hides notices and tooltips. They vanish after a time, and a notice's buttons are tab stops.
    void hideWhatFades()
    {
        for (MessageBar *bar : m_user.window().findChildren<MessageBar *>())
            bar->hide();
        QToolTip::hideText();
        settleLayouts();
    }

    QStringList m_notes;
    bool m_isNoting = false;
    std::vector<std::function<void()>> m_restorers;
    StoryTeller m_user; ///< Last, because the window emits signals while it closes.
};

} // namespace flotilla::test
