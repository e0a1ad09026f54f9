#pragma once

#include <QAction>
#include <QKeySequence>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QString>

#include <cstddef>
#include <functional>
#include <initializer_list>
#include <utility>
#include <vector>

class QActionGroup;
class QMenu;
class QMenuBar;
class QToolButton;
class QWidget;

namespace flotilla {

class KeyRouter;

/// Everything that the window can be told to do, in the order of the menus.
enum class CommandId {
    // File
    NewCluster,
    NewEtcd,
    WatchEtcd,
    OpenFile,
    OpenLink,
    PreviousRun,
    SaveRun,
    CopyLink,
    ExportPicture,
    CopyPicture,
    CopyMermaid,
    ExportSlides,
    ExportFilm,
    Preferences,
    Quit,
    // Cluster
    SubmitCommand,
    SubmitSomething,
    CrashLeader,
    RestartLeader,
    CrashRandom,
    CutAllPower,
    BringAllBack,
    Partition,
    HealAll,
    AlignTimers,
    SpreadTimers,
    FindRun,
    MendRules,
    Autopilot,
    TakeClients,
    DivergedLogs,
    AddServer,
    RemoveServer,
    AddClient,
    UndoAct,
    RedoAct,
    // Selection
    ToggleServer,
    CrashWithMessages,
    RebuildServer,
    PauseServer,
    TimeOutServer,
    TransferLeadership,
    TakeSnapshot,
    IsolateServer,
    HealServer,
    GiveCommand,
    SubmitHere,
    SlowDisk,
    StallDisk,
    DiskDelay,
    CacheDisk,
    CutPower,
    WipeFile,
    CutFile,
    DamageEntry,
    DeliverMessage,
    DropMessage,
    DelayMessage,
    DuplicateMessage,
    CutLink,
    CutLinkOneWay,
    CutLinkOtherWay,
    SlowLink,
    EditLink,
    HealLink,
    Hold,
    Inspect,
    Why,
    // Time
    PlayPause,
    NextStep,
    PreviousStep,
    Step,
    StepBack,
    RunToMessage,
    RunToElection,
    RunToCommit,
    RunToChosen,
    RunUntil,
    BackToMessage,
    BackToElection,
    BackToCommit,
    BackToChosen,
    ToBeginning,
    ToPresent,
    GoToBranch,
    RenameBranch,
    DeleteBranch,
    BackToParent,
    RepeatActions,
    CompareBranch,
    Bookmark,
    KeepMark,
    BackToMark,
    Slower,
    Faster,
    Follow,
    Cancel,
    // View
    ShowFeed,
    ShowLessons,
    ShowWhy,
    ShowSpacetime,
    ShowDisk,
    ShowRules,
    ShowNetwork,
    ShowTiming,
    ShowBranches,
    ShowTerminal,
    ShowOutput,
    HidePanel,
    Everything,
    FindEvent,
    ThemeSystem,
    ThemeLight,
    ThemeDark,
    ThemeHighContrast,
    ThemePrint,
    TermsStandard,
    TermsOkabeIto,
    BiggerType,
    SmallerType,
    ZoomIn,
    ZoomOut,
    ZoomToFit,
    FullScreen,
    Present,
    ResetLayout,
    // Lessons
    Lessons,
    Questions,
    Puzzles,
    OwnLogs,
    EditLogs,
    LessonNext,
    LessonBack,
    LessonAnswer,
    LessonRestart,
    OpenAssignment,
    ExportProgress,
    ImportProgress,
    // Help
    CommandPalette,
    CheatSheet,
    FirstSteps,
    Manual,
    ScenarioLanguage,
    TraceFormat,
    About,
};
inline constexpr std::size_t kCommands = static_cast<std::size_t>(CommandId::About) + 1;

/// An action that the command search finds.
struct ListedCommand {
    QAction *action;
    QString menu;          ///< its topic: "Time", "File › Recent files"
    bool isSwitch = false; ///< it leads to an option or a rule
};

/// One QAction for every command, made from the table in command_table.cpp: menus, toolbar, context menus,
/// shortcuts, palette and cheat sheet all come from these.
///
/// An action's objectName is the command's own name ("CrashLeader"), under which a changed shortcut is
/// kept in the settings; its toolTip and statusTip say what it does.
class Commands : public QObject {
    Q_OBJECT

public:
    /// The actions belong to the window, so that their shortcuts work everywhere in it.
    explicit Commands(QWidget *window);

    [[nodiscard]] QAction *operator[](CommandId command) const
    {
        return m_actions[static_cast<std::size_t>(command)];
    }
    /// Calls the slot whenever the command is triggered, as long as the receiver lives.
    template <typename Receiver, typename Slot>
    void when(CommandId command, Receiver *receiver, Slot slot) const
    {
        connect((*this)[command], &QAction::triggered, receiver, slot);
    }
    [[nodiscard]] const std::vector<QAction *> &all() const { return m_actions; }
    [[nodiscard]] KeyRouter *keys() const { return m_keys; }
    /// Returns the topic of a command ("Cluster").
    [[nodiscard]] QString menuOf(const QAction *action) const;
    /// What it is called, without mnemonic and dots ("Crash the leader").
    [[nodiscard]] static QString nameOf(const QAction *action);
    [[nodiscard]] static QString nameOf(const QString &text);
    /// Enables a command if the obstacle is ""; else disables it, and whyNot() returns the obstacle.
    void allow(CommandId command, const QString &obstacle);
    /// What stands in the way of a command that can't be done now, in a few words.
    [[nodiscard]] QString whyNot(const QAction *action) const;
    /// How it begins with: what resetting a shortcut goes back to.
    [[nodiscard]] QKeySequence usualShortcut(const QAction *action) const;

    /// While an exercise hides the run, its commands are disabled, unless they are diverted.
    void setRunHidden(bool isHidden);
    /// While the widget is visible, the command calls this function instead of acting on the run.
    void divert(CommandId command, QWidget *widget, const std::function<void()> &instead);
    [[nodiscard]] bool isDiverted(CommandId command) const;

    /// Adds an action that is no command of the table to listed(): a lesson, an option.
    void offer(const ListedCommand &command) { m_offered.append(command); }
    /// Returns all that is possible in this run: commands, other entries of the menus, offers.
    [[nodiscard]] QList<ListedCommand> listed() const;

    /// Makes the menus, with the frequent commands in them; each has an objectName ("menuFile").
    void fill(QMenuBar *bar);
    /// Some of the commands; lines part those that do not stand together in the menus.
    void fill(QMenu *menu, std::initializer_list<CommandId> commands) const;

    // Shortcuts that the user changed; an empty one is a command without a key.
    void setShortcut(QAction *action, const QKeySequence &keys);
    void restoreShortcuts();

    /// Returns the menu of the menu bar that has a command; nullptr if there is none.
    [[nodiscard]] QMenu *topMenuOf(CommandId command) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    KeyRouter *m_keys;
    std::vector<QAction *> m_actions;
    QList<ListedCommand> m_offered;
    QList<std::pair<CommandId, QPointer<QWidget>>> m_diversions;
    QList<std::pair<CommandId, QActionGroup *>> m_ofRun;
    bool m_isRunHidden = false;
    QMenuBar *m_bar = nullptr;
};

/// Creates a tool button that triggers `command`. Its object name and accessible name are derived
/// from the command.
[[nodiscard]] QToolButton *commandButton(QAction *command, QWidget *parent);

} // namespace flotilla
