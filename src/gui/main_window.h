#pragma once

#include "gui/base/appearance.h"
#include "gui/base/selection.h"
#include "gui/files/run_opener.h"
#include "gui/input/commands.h"
#include "picture/picture_export.h"
#include "session/session_link.h"

#include <QMainWindow>

#include <memory>

namespace flotilla {

class Acts;
class Bookmarks;
class BranchBin;
class DiagramControl;
class FileCommands;
class PracticeCommands;
class Presentation;
class ReloadTracker;
class RunFinder;
class SidePanel;
class StageController;
class TalkRemote;
class TimeCursor;
class WindowPlace;
namespace Ui {
class MainWindow;
}

/// The window: the stage, time and commands above it, the timeline below, one panel beside it.
///
/// It makes its parts, and decides which snapshot of the session is shown. The parts subscribe to that at the
/// SessionLink, and to the theme at the Appearance.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    using Begin = RunOpener::Begin;
    MainWindow(RunBook book, Begin begin, QWidget *parent = nullptr);
    ~MainWindow() override;

    [[nodiscard]] SessionLink &session() { return *m_session; }
    /// Returns what the window shows: the present, or a time of the history.
    [[nodiscard]] const Snapshot &shown() const { return m_session->shown(); }
    [[nodiscard]] Appearance &appearance() { return m_appearance; }
    [[nodiscard]] Commands &commands() { return *m_commands; }
    [[nodiscard]] Selection &selection() { return *m_selection; }
    [[nodiscard]] RunOpener &opener() { return *m_opener; }
    [[nodiscard]] TimeCursor &cursor() { return *m_cursor; }
    [[nodiscard]] SidePanel &side() { return *m_side; }
    [[nodiscard]] RunFinder &finder() { return *m_finder; }
    [[nodiscard]] PracticeCommands &practice() { return *m_practice; }
    /// Shows the window as it was left; at the first start on a small screen it fills the screen.
    void appear();
    /// Creates a ReloadTracker that follows this window and is owned by it. Call this before the
    /// window is shown.
    [[nodiscard]] ReloadTracker *trackReloadTarget();

    // Results of the session:
    void showOpened(const flotilla::Snapshot &snapshot);
    void showSnapshot(const flotilla::Snapshot &snapshot);
    /// The run can't go on.
    void showFailure(const QString &message);

protected:
    void closeEvent(QCloseEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;
    bool event(QEvent *event) override;

private:
    void makePanels();
    void makeStage();
    void makeTime();
    void makeBranches();
    void makeBookmarks();
    void makeFiles();
    void makeLook();
    void makePractice();
    /// Tells the log which run is open, and tells the user if an earlier start has failed.
    void connectProblemLog();
    void focusStage();
    /// Shows another run or branch, or none.
    void switchTo(const Snapshot &live, bool isOtherRun);
    /// Shows the live run at the time of the cursor.
    void showAtCursor(const Snapshot &live);
    /// Pauses the servers, unless they run in real time.
    void pauseServers();
    [[nodiscard]] Picture picture() const;
    /// Gives a part the theme whenever it changes.
    template <typename Part>
    void dress(Part *part)
    {
        connect(&m_appearance, &Appearance::changed, part,
                [this, part] { part->setTheme(m_appearance.theme()); });
    }
    /// Likewise for the stage, and for parts that are measured in its type.
    template <typename Part>
    void dressAsStage(Part *part)
    {
        connect(&m_appearance, &Appearance::changed, part,
                [this, part] { part->setTheme(m_appearance.stageTheme()); });
    }
    [[nodiscard]] QAction &on(CommandId command) const { return *(*m_commands)[command]; }

    std::unique_ptr<Ui::MainWindow> m_ui;
    Appearance m_appearance;
    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    Acts *m_acts;
    RunOpener *m_opener;
    TimeCursor *m_cursor;
    Bookmarks *m_bookmarks;
    MessageBar *m_messages;
    BranchBin *m_bin;
    TalkRemote *m_talk;
    SidePanel *m_side = nullptr;
    StageController *m_stage = nullptr;
    DiagramControl *m_diagram = nullptr;
    FileCommands *m_files = nullptr;
    RunFinder *m_finder = nullptr;
    PracticeCommands *m_practice = nullptr;
    Presentation *m_presentation = nullptr;
    WindowPlace *m_place = nullptr;
    bool m_isShown = false; ///< the window has been on the screen
};

} // namespace flotilla
