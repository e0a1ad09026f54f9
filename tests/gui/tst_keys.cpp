#include "gui/base/keyboard.h"
#include "gui/canvas_desk.h"
#include "gui/dialogs/manual.h"
#include "gui/input/command_table.h"
#include "gui/input/key_bindings.h"
#include "gui/input/key_texts.h"
#include "gui/main_window.h"
#include "session/session_thread.h"

#include <QLabel>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>
#include <QXmlStreamReader>

using namespace flotilla;

namespace {

QString textOfFile(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns every text of the window and the lessons, in both languages.
QStringList allTexts()
{
    QXmlStreamReader xml(textOfFile(
        QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/translations/flotilla_zh_CN.ts")));
    QStringList texts;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == u"name")
            context = xml.readElementText();
        else if ((xml.name() == u"source" || xml.name() == u"translation") && context != u"KeyCap")
            texts << xml.readElementText(QXmlStreamReader::IncludeChildElements);
    }
    return texts;
}

/// Matches keys that a MacBook lacks or that the user can change.
const QRegularExpression kNamedKey(QStringLiteral(
    R"(\b(Ctrl|Alt|Del|F\d\d?|Page (Up|Down)|PgUp|PgDn|Backspace|[Mm]enu key)\b|Shift\+|回车)"
    R"(|\bEnter\b(?! (a|at|the) )|([Pp]ress|按) ([A-Z0-9]|Home|End|Space)\b)"));

} // namespace

/// Every text names a key as it is bound: on this system, and by this user.
class TestKeys : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_keys"));
    }
    void init()
    {
        QSettings().clear();
        setKeyboard(Keyboard::Mac);
    }

    void keysAreWrittenAsOnTheKeyboard()
    {
        const QString text = QStringLiteral(
            "{UndoAct} {RedoAct} {DropMessage} {FullScreen} {key:PgDown} {key:Menu}");
        QCOMPARE(withKeys(text), QStringLiteral("⌘Z ⇧⌘Z ⌫ ⌃⌘F fn ↓ ⌃Return"));
        setKeyboard(Keyboard::Windows);
        QCOMPARE(withKeys(text), QStringLiteral("Ctrl+Z Ctrl+Y Del F11 Page Down Menu"));
        setKeyboard(Keyboard::Linux);
        QCOMPARE(withKeys(text), QStringLiteral("Ctrl+Z Ctrl+Shift+Z Del F11 Page Down Menu"));
    }

    void otherBracesStay()
    {
        const QString text = QStringLiteral("{S1} {A} {S1, S2} {} {key:} {key:Nothing} {Crash");
        QCOMPARE(withKeys(text), text);
    }

    void aCommandWithoutAKeyIsNamed()
    {
        KeyBindings::change(CommandId::HealAll, KeyBindings::usual(CommandId::CrashLeader).front());
        QCOMPARE(withKeys(QStringLiteral("{HealAll}, {CrashLeader}")),
                 QStringLiteral("⇧⌘X, “Crash the leader” (in the menu Cluster)"));
        QCOMPARE(withKeys(QStringLiteral("{IsolateServer}, {SpreadTimers}")),
                 QStringLiteral("“Isolate” (in its context menu), “Let the timers expire "
                                "far apart” (Help > Ask a question)"));
    }

    void onlyPlayAndStepHaveACharacterAsTheirKey()
    {
        for (const Keyboard kind : {Keyboard::Linux, Keyboard::Windows, Keyboard::Mac}) {
            setKeyboard(kind);
            QString bare;
            for (const CommandSpec &spec : commandTable())
                for (const QKeySequence &key : KeyBindings::usual(spec.command))
                    if (!key.isEmpty() && key[0].key() < Qt::Key_Escape
                        && !key[0].keyboardModifiers().testFlag(Qt::ControlModifier))
                        bare += QChar(static_cast<char16_t>(key[0].key()));
            QCOMPARE(bare, QStringLiteral(" .,"));
        }
    }

    void noKeyHasTwoCommands()
    {
        for (const Keyboard kind : {Keyboard::Linux, Keyboard::Windows, Keyboard::Mac}) {
            setKeyboard(kind);
            QList<QKeySequence> taken;
            for (const CommandSpec &spec : commandTable())
                for (const QKeySequence &key : KeyBindings::usual(spec.command)) {
                    QVERIFY2(key.isEmpty() || !taken.contains(key), spec.name);
                    QVERIFY2(key[0].key() != Qt::Key_unknown, spec.name);
                    taken << key;
                }
        }
    }

    void aMacNeedsNoFunctionKey()
    {
        for (const CommandSpec &spec : commandTable()) {
            const Qt::Key key = KeyBindings::usual(spec.command).value(0)[0].key();
            QVERIFY2(key != Qt::Key_Delete && (key < Qt::Key_F1 || key > Qt::Key_F35), spec.name);
        }
    }

    void aMacDropsAMessageAndOpensAMenu()
    {
        CanvasDesk desk;
        desk.window.show();
        QVERIFY(QTest::qWaitForWindowActive(&desk.window));
        desk.canvas->setFocus();
        desk.canvas->takeUp(MessageHit{7});
        desk.press(Qt::Key_Backspace);
        QCOMPARE(desk.actions.size(), 1U);
        QVERIFY(std::holds_alternative<act::Drop>(desk.actions.front()));
        desk.press(Qt::Key_Return, Qt::MetaModifier);
        QVERIFY(desk.canvas->findChild<QMenu *>(QStringLiteral("canvasMenu")));
        QCOMPARE(desk.actions.size(), 1U);
    }

    void noTextNamesAKeyByItself()
    {
        static const QRegularExpression place(QStringLiteral(R"(\{(key:\S+?|[A-Z][a-z]\w+)\})"));
        const QStringList texts = allTexts();
        QVERIFY(texts.size() > 1000);
        QStringList wrong;
        for (const QString &text : texts)
            if (QString(text).remove(place).contains(kNamedKey) || withKeys(text).contains(place))
                wrong << text;
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    /// Ctrl+C and Ctrl+\ belong to the terminal, where they are the same on a Mac.
    void noPageOfTheManualNamesAKeyByItself()
    {
        // A terminal has the same keys on every system.
        static const QRegularExpression marked(
            QStringLiteral(R"(<kbd>.*?</kbd>|Ctrl\+[C\\](?!\w)|terminal.*Ctrl\+S.*Ctrl\+Q)"));
        QStringList wrong;
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/docs"));
        for (const QString &page : folder.entryList({QStringLiteral("*.md")}))
            for (QString line : textOfFile(folder.filePath(page)).split(u'\n'))
                if (page != u"systems.md" && line.remove(marked).contains(kNamedKey))
                    wrong << page + QStringLiteral(": ") + line;
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void theManualFollowsTheSystemAndTheUser()
    {
        Manual manual;
        manual.open(QStringLiteral("window"));
        const auto *page = manual.findChild<QTextBrowser *>();
        QVERIFY(page->toPlainText().contains(u"Ask a question (⌘K)"));
        QVERIFY(!page->toPlainText().contains(u"Ctrl"));
        KeyBindings::change(CommandId::CommandPalette,
                            QKeyCombination(Qt::AltModifier, Qt::Key_Asterisk));
        QVERIFY(page->toPlainText().contains(u"Ask a question (⌥*)"));
    }

    void anOpenLessonFollowsTheUser()
    {
        const QTemporaryDir folder;
        QFile lesson(folder.filePath(QStringLiteral("own.flotilla")));
        QVERIFY(lesson.open(QIODevice::WriteOnly));
        lesson.write("cluster 3\nsay \"{UndoAct} takes it back.\"\n"
                     "try \"Press {AddServer}.\" until leader\nanswer timeout S1\n");
        lesson.close();
        MainWindow::Begin begin;
        begin.file = lesson.fileName();
        begin.simulated = true;
        MainWindow window(RunBook(folder.path()), begin);
        SessionThread session;
        session.serve(window.session());
        window.show();
        const auto *task = window.findChild<QLabel *>(QStringLiteral("taskLabel"));
        QTRY_COMPARE(task->text(), QStringLiteral("Press ⇧⌘A."));
        KeyBindings::change(CommandId::AddServer, QKeySequence(Qt::Key_Q));
        QCOMPARE(task->text(), QStringLiteral("Press Q."));

        static const QRegularExpression left(QStringLiteral(R"(\{\S+\}|Ctrl)"));
        for (const QWidget *widget : window.findChildren<QWidget *>())
            for (const QString &text :
                 {widget->toolTip(), widget->accessibleName(), widget->accessibleDescription()})
                QVERIFY2(!text.contains(left), qPrintable(text));
    }
};

QTEST_MAIN(TestKeys)
#include "tst_keys.moc"
