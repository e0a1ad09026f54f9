#include "gui/main_window.h"
#include "gui/window/side_panel.h"
#include "session/session_thread.h"

#include <QAbstractButton>
#include <QFile>
#include <QLabel>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

namespace {

/// All commands that a version of the window has had. Lessons and settings name them.
constexpr const char *kCommandNames =
    "NewCluster NewEtcd WatchEtcd OpenFile OpenLink PreviousRun SaveRun CopyLink ExportPicture "
    "CopyPicture ExportFilm Print Preferences Quit SubmitCommand SubmitSomething CrashLeader "
    "ExportSlides "
    "RestartLeader CrashRandom CutAllPower BringAllBack Partition HealAll AlignTimers "
    "SpreadTimers FindRun MendRules Autopilot TakeClients DivergedLogs AddServer RemoveServer "
    "UndoAct RedoAct ToggleServer RebuildServer PauseServer TimeOutServer TransferLeadership "
    "TakeSnapshot IsolateServer HealServer SubmitHere SlowDisk StallDisk CacheDisk CutPower "
    "WipeFile CutFile DamageEntry DeliverMessage DropMessage DelayMessage DuplicateMessage "
    "CutLink CutLinkOneWay SlowLink HealLink Hold Inspect Why PlayPause Step RunToMessage "
    "RunToElection RunToCommit RunToChosen RunUntil StepBack BackToMessage BackToElection "
    "BackToCommit BackToChosen ToBeginning ToPresent SideBySide CompareWithFile GoToBranch "
    "RenameBranch DeleteBranch Bookmark KeepMark BackToMark Slower Faster Follow Cancel ShowFeed "
    "ShowLessons ShowWhy ShowFaults ShowSpacetime ShowDisk ShowUpNext ShowInspector ShowSafety "
    "ShowRules ShowNetwork ShowTiming ShowClients ShowBranches ShowTerminal ShowOutput HidePanel "
    "Legend Everything ThemeSystem ThemeLight ThemeDark ThemeHighContrast ThemePrint "
    "TermsStandard TermsOkabeIto BiggerType SmallerType ZoomIn ZoomOut ZoomToFit FullScreen "
    "Present ResetLayout Lessons Questions Puzzles OwnLogs EditLogs LessonNext LessonBack "
    "LessonAnswer LessonRestart OpenAssignment ExportProgress ImportProgress CommandPalette "
    "CheatSheet FirstSteps Manual ScenarioLanguage TraceFormat About GiveCommand CopyMermaid "
    "AddClient DiskDelay CutLinkOtherWay EditLink NextStep PreviousStep BackToParent "
    "RepeatActions FindEvent CompareBranch";

/// A word of `look`, and the widget that its button has to show; "" if it is about the stage.
struct Look {
    const char *word;
    const char *widget;
};
constexpr Look kLooks[] = {
    {"S1", ""},
    {"C1", ""},
    {"S1-S2", ""},
    {"log", ""},
    {"votes", ""},
    {"entry.1", ""},
    {"clients", ""},
    {"ledger", "DiskPanel"},
    {"rules", "rulesView"},
    {"rule.oneVote", "rulesView"},
    {"safety", "safetyView"},
    {"circle", ""},
};

} // namespace

/// The names that teachers' lessons and users' settings have for parts of the window stay valid.
class TestNamedByFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_named_by_files"));
    }
    void init() { QSettings().clear(); }

    void aLessonWithEveryKeyAndEveryLookPlays()
    {
        QFile lesson(m_folder.filePath(QStringLiteral("own.flotilla")));
        QVERIFY(lesson.open(QIODevice::WriteOnly));
        lesson.write("cluster 3\nclient C1\nrun until committed 1\nsay \"Keys: {"
                     + QByteArray(kCommandNames).replace(' ', "} {") + "}\"\n");
        for (const Look &look : kLooks)
            lesson.write(QByteArray("say \"At ") + look.word + "\"\nlook " + look.word + '\n');
        lesson.close();
        MainWindow::Begin begin;
        begin.file = lesson.fileName();
        begin.simulated = true;
        MainWindow window(RunBook(m_folder.path()), begin);
        SessionThread session;
        session.serve(window.session());
        window.show();
        const auto *text = window.findChild<QLabel *>(QStringLiteral("textLabel"));
        QTRY_VERIFY_WITH_TIMEOUT(text->accessibleName().startsWith(u"Keys"), 20'000);
        QVERIFY2(!text->accessibleName().contains(u'{'), qPrintable(text->accessibleName()));
        auto *button = window.findChild<QAbstractButton *>(QStringLiteral("lookButton"));
        for (const Look &look : kLooks) {
            window.commands()[CommandId::LessonNext]->trigger();
            const QLatin1StringView word(look.word);
            QTRY_COMPARE_WITH_TIMEOUT(text->accessibleName(), QStringLiteral("At ") + word, 20'000);
            QTRY_VERIFY(!window.shown().playing);
            if (*look.widget == '\0') {
                QVERIFY2((window.selection().lit() != Lit{}) == (word != u"circle"), look.word);
                continue;
            }
            QVERIFY2(button->isVisible(), look.word);
            button->click();
            const auto *shown = window.findChild<QWidget *>(QLatin1StringView(look.widget));
            QVERIFY2(shown != nullptr && shown->isVisible(), look.word);
        }
    }

    /// The key of a removed command is free, and its panel gives way to the one that has its content.
    void settingsOfRemovedCommandsLoad()
    {
        QSettings settings;
        settings.setValue(QStringLiteral("shortcuts/SideBySide"), QStringLiteral("Ctrl+Shift+X"));
        settings.setValue(QStringLiteral("shortcuts/ShowSafety"), QStringLiteral("F7"));
        settings.setValue(QStringLiteral("shortcuts/RunToCommit"), QStringLiteral("J"));
        settings.setValue(QStringLiteral("sidePanel"), QStringLiteral("ShowSafety"));
        MainWindow window(RunBook(m_folder.path()), MainWindow::Begin{});
        const auto keyOf = [&window](CommandId id) { return window.commands()[id]->shortcut(); };
        QCOMPARE(keyOf(CommandId::CrashLeader), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_X));
        QCOMPARE(keyOf(CommandId::ShowRules), QKeySequence(Qt::CTRL | Qt::Key_9));
        QCOMPARE(keyOf(CommandId::RunToCommit), QKeySequence(Qt::Key_J));
        QCOMPARE(window.side().chosenPanel(), std::optional(CommandId::ShowRules));
    }

private:
    QTemporaryDir m_folder;
};

QTEST_MAIN(TestNamedByFiles)
#include "tst_named_by_files.moc"
