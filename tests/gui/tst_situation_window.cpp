#include "formats/input/run_link.h"
#include "gui/practice_desk.h"
#include "gui/situation/logs_edit.h"
#include "gui/situation/situation_stage.h"
#include "gui/widgets/message_bar.h"
#include "practice/progress.h"

#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace flotilla;
using namespace flotilla::test;

/// The editor of the user's own logs.
class TestSituationWindow : public QObject {
    Q_OBJECT

private:
    static void paste(PracticeDesk &desk, const char *text)
    {
        QGuiApplication::clipboard()->setText(QString::fromUtf8(text));
        desk.window().commands()[CommandId::OpenLink]->trigger();
    }

    static QString logsIn(PracticeDesk &desk)
    {
        const auto *edit = desk.shown<QPlainTextEdit>("logsEdit");
        return edit != nullptr ? edit->toPlainText().replace(u'\n', u';').simplified() : QString();
    }

    static void clickCell(PracticeDesk &desk, std::uint8_t server, std::uint32_t index)
    {
        settleLayouts();
        auto *stage = desk.shown<SituationStage>("situationStage");
        QTest::mouseClick(stage, Qt::LeftButton, {},
                          stage->rectOf({NodeId{server}, index}).center().toPoint());
    }

private Q_SLOTS:
    void typingIntoACellKeepsTheComments()
    {
        PracticeDesk desk;
        paste(desk, "# From the exam\na: 1 2\nb: 1\nc: 1");
        clickCell(desk, 1, 2);
        desk.press(Qt::Key_2);
        QCOMPARE(logsIn(desk), u"# From the exam;a: 1 2;b: 1 2;c: 1");
    }

    void anEmptyClipboardPastesNothing()
    {
        PracticeDesk desk;
        paste(desk, "a: 1 2\nb: 1");
        QGuiApplication::clipboard()->setMimeData(std::make_unique<QMimeData>().release());
        desk.shown<QPlainTextEdit>("logsEdit")->paste();
        QCOMPARE(logsIn(desk), u"a: 1 2;b: 1");
    }

    void answersWithEachKeystroke()
    {
        PracticeDesk desk;
        paste(desk, "a: [1][2]\nb: [1]\nc: [1]");
        QVERIFY(desk.text("existenceText").startsWith(u"Yes"));
        clickCell(desk, 1, 2);
        desk.press(Qt::Key_2);
        QCOMPARE(logsIn(desk), u"a: 1 2;b: 1 2;c: 1");
        QCOMPARE(desk.text("entryCaption"), u"Entry 2 of term 2: safe");
        QVERIFY(desk.shown("vanishButton") == nullptr);
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_1})
            desk.press(key);
        QVERIFY(desk.text("existenceText").contains(u"terms never fall"));
        QVERIFY(!desk.shown("leadButton")->isEnabled());
        desk.press(Qt::Key_Z, Qt::ControlModifier);
        for (const Qt::Key key : {Qt::Key_L, Qt::Key_Plus, Qt::Key_K})
            desk.press(key);
        QCOMPARE(logsIn(desk), u"a: 1 2;b: 1 2 leader;c: 1;S4: crashed");
    }

    void showsHowItReadsAndOffersWhatIsMissing()
    {
        PracticeDesk desk;
        paste(desk, "a: 1 2\nb: 1 o");
        auto *edit = desk.shown<LogsEdit>("logsEdit");
        QVERIFY(edit != nullptr && edit->accessibleDescription().contains(u"Line 2: “o”"));
        QCOMPARE(edit->extraSelections().value(0).cursor.selectedText(), u"o");
        edit->setPlainText(QStringLiteral("a: {1 10} {3 11} (slow)\nb: {1 10} {2 11}"));
        QCOMPARE(edit->meaningAt(4), u"Term of an entry");
        QCOMPARE(edit->meaningAt(7), u"Command of an entry");
        QCOMPARE(edit->meaningAt(20), u"Not read");
        desk.click("otherButton");
        QCOMPARE(logsIn(desk), u"a: 1 1 1 1 1 1 1 1 1 1 3;b: 1 1 1 1 1 1 1 1 1 1 2");
        desk.click("thirdButton");
        QVERIFY(desk.text("existenceText").startsWith(u"Yes"));
    }

    void letsTheUserSettleADoubt()
    {
        PracticeDesk desk;
        paste(desk, "a: [1][2][3]\nb: [1][2]\nc: [1]");
        auto *edit = desk.shown<LogsEdit>("logsEdit");
        QVERIFY(edit->accessibleDescription().startsWith(u"If the text is read right"));
        QVERIFY(desk.text("readingNote").contains(u"may be indexes"));
        desk.click("confirmButton");
        QVERIFY(edit->accessibleDescription().startsWith(u"These logs can exist"));
        edit->setPlainText(QStringLiteral("a: [1][2][3] (term 1)\nb: [1][2]"));
        QVERIFY(desk.text("readingNote").contains(u"read as indexes"));
        desk.click("otherButton");
        QCOMPARE(logsIn(desk), u"a: 1 2 3 term=1;b: 1 2");
    }

    void asksBeforeItCallsADoubtfulReadingImpossible()
    {
        PracticeDesk desk;
        paste(desk, "S1: 1:9 2:4\nS2: 1:9\nS3: 1:9");
        auto *edit = desk.shown<LogsEdit>("logsEdit");
        QVERIFY(edit->accessibleDescription().startsWith(u"Which reading do you mean?"));
        desk.click("confirmButton");
        QVERIFY(edit->accessibleDescription().contains(u"cannot exist"));
    }

    void aPastedTableStaysAligned()
    {
        PracticeDesk desk;
        paste(desk, "   1 2 3\na: 1   2\nb: 1\n");
        QVERIFY(desk.text("existenceText").contains(u"no entry at index 2"));
    }

    void theFileMenuTakesTheseLogs()
    {
        PracticeDesk desk;
        paste(desk, "a: 1 2\nb: 1");
        desk.window().commands()[CommandId::CopyLink]->trigger();
        const auto target = parseLink(QGuiApplication::clipboard()->text());
        QVERIFY(target && *target == LinkTarget(LinkedLogTable{QStringLiteral("a: 1 2\nb: 1\n")}));
        desk.window().commands()[CommandId::SaveRun]->trigger();
        const auto dialogs = desk.window().findChildren<QFileDialog *>();
        QCOMPARE(dialogs.size(), 1);
        QCOMPARE(dialogs.front()->windowTitle(), u"Export the logs");
        QCOMPARE(logsIn(desk), u"a: 1 2;b: 1");
    }

    void watchesARunAndComesBack()
    {
        PracticeDesk desk;
        desk.window().commands()[CommandId::OwnLogs]->trigger();
        const QString before = logsIn(desk);
        clickCell(desk, 1, 2);
        desk.click("vanishButton");
        QTRY_COMPARE(desk.window().opener().title(),
                     u"Entry 2 of term 2 is deleted from every log");
        QVERIFY(logsIn(desk).isEmpty());
        const std::vector<Argument::Cell> &marked = desk.window().selection().lit().argument.cells;
        QTRY_VERIFY(!marked.empty());
        for (const Argument::Cell &cell : marked)
            QVERIFY(cell.index == Index{2}
                    && desk.window().shown().view->server(cell.server)->log.termAt(cell.index)
                           == Term{2});
        desk.click(desk.shown("wayBackToPractice")->findChild<QPushButton *>());
        QTRY_COMPARE(logsIn(desk), before);
    }

    void aHistoryStopsAtTheLogs()
    {
        PracticeDesk desk;
        paste(desk, "a: 1\nb: 1\nc: 1");
        desk.click("historyButton");
        const Snapshot &shown = desk.window().shown();
        QTRY_VERIFY_WITH_TIMEOUT(shown.isLesson() && shown.lesson->isOver, 60'000);
        QVERIFY(!shown.playing);
        QCOMPARE(shown.view->now, shown.lesson->pages.back().at);
    }

    void playsFromHereAndEditsTheStage()
    {
        PracticeDesk desk;
        paste(desk, "a: 1 3 leader\nb: 1 2 crashed\nc: 1");
        desk.click("leadButton");
        QVERIFY(desk.awaitRun());
        QTRY_VERIFY(desk.window().shown().view && desk.window().shown().view->servers.size() == 3
                    && !desk.window().shown().view->servers[1].up);
        QVERIFY(!desk.window().opener().whyUnreachable());
        const auto *notice = desk.window().findChild<MessageBar *>(QStringLiteral("messageBar"));
        QTRY_VERIFY2(notice->isVisible() && notice->text().contains(u"no-op is turned off"),
                     qPrintable(notice->text()));
        desk.window().commands()[CommandId::EditLogs]->trigger();
        QVERIFY2(logsIn(desk).startsWith(u"a: 1 3 term=3 leader;b: 1 2 term=2 crashed"),
                 qPrintable(logsIn(desk)));
    }

    void opensFilesAndItsOwnLinks()
    {
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("exam.csv")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("server,1,2\nS1,1,2\nS2,1,\n");
        file.close();
        PracticeDesk desk(file.fileName());
        QVERIFY(desk.shown("logsEdit") != nullptr);
        desk.shown<QPushButton>("copyButton")->menu()->actions().at(2)->trigger();
        const QString link = QGuiApplication::clipboard()->text();
        desk.shown<QPlainTextEdit>("logsEdit")->setPlainText(QStringLiteral("S1: x"));
        QVERIFY(!desk.shown("copyButton")->isEnabled());
        QVERIFY(desk.window().opener().openLink(link));
        QCOMPARE(logsIn(desk), u"S1: 1 2;S2: 1");
    }

    void aLinkReplacesTheOwnLogsOnlyOnRequest()
    {
        PracticeDesk desk;
        paste(desk, "mine: 1 2\nb: 1");
        QAction *own = desk.window().commands()[CommandId::OwnLogs];
        const QString link = *linkTo(LinkedLogTable{QStringLiteral("theirs: 1\nb: 1\n")}, {});
        QVERIFY(desk.window().opener().openLink(link));
        desk.click("addButton");
        QVERIFY(logsIn(desk).startsWith(u"theirs"));
        own->trigger();
        QCOMPARE(logsIn(desk), u"mine: 1 2;b: 1");

        QVERIFY(desk.window().opener().openLink(link));
        desk.click("keepButton");
        own->trigger();
        QCOMPARE(logsIn(desk), u"theirs: 1;b: 1");
        QTRY_VERIFY(KeptWork().items()[progress::userEnteredLogsKey()].text.startsWith(u"theirs"));
    }
};

QTEST_MAIN(TestSituationWindow)
#include "tst_situation_window.moc"
