#pragma once

#include <utility>

#include "gui/files/opening_notice.h"
#include "gui/files/reload_target.h"
#include "gui/files/run_book.h"
#include "gui/files/run_loader.h"
#include "gui/files/run_notes.h"
#include "gui/files/unstored_work.h"
#include "picture/layout.h"
#include "session/session_link.h"

#include <QElapsedTimer>
#include <QObject>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// Switches the window from one run to another, and keeps each run's directory up to date. The user can return to
/// the last run of their own; without one, to the lesson or trace that was replaced last.
///
/// The session gets one request at a time, and answers it with showOpened() or failed().
class RunOpener : public QObject {
    Q_OBJECT

public:
    enum class State {
        None,     ///< there is no run: none was requested, or the last one could not start
        Opening,  ///< a request is on its way; snapshots still belong to the run before
        Skipping, ///< as Opening, but snapshots belong to a run that was replaced before it was shown
        Open,
        Stopped, ///< the run has failed, and is still shown
    };
    struct Begin {
        QString file;       ///< a scenario, a trace or a link to open; "": a plain cluster
        QString dataFolder; ///< for the first run that is played; "": a new one in the book
        bool resume = false; ///< the first run starts with the servers' files in that folder
        bool simulated = !kHasRealServers; ///< all runs of this window, as in ClusterOptions
        bool continues = false; ///< without a file: open the last run or lesson where it was left
        QString page = {};      ///< address of the web page that links lead to
        std::size_t servers = 5; ///< of the plain cluster
        /// What to reopen after a reload of the web page. If it has a source, `file` is ignored.
        /// If that source can be opened, so is `continues`.
        ReloadTarget reloadTarget = {};
    };
    RunOpener(SessionLink *session, RunBook book, Begin begin, QObject *parent);

    /// Of a plain cluster: with it, the first election has one candidate.
    static constexpr std::uint64_t kUsualSeed = 12;

    /// Where the settings keep how durable new runs are: "os", or full.
    static constexpr QLatin1StringView kDurabilityKey{"durability"};

    [[nodiscard]] const RunBook &book() const { return m_book; }
    [[nodiscard]] UnstoredWork &unstoredWork() const { return *m_unstored; }
    [[nodiscard]] const Begin &begin() const { return m_begin; }
    [[nodiscard]] const QString &page() const { return m_begin.page; }

    /// Replaces the current run. Returns false, and emits told(), if the run could not be loaded.
    bool open(Result<LoadedRun> loaded);
    /// Opens what the program was started with, and offers the last run.
    void openFirst();
    /// Keeps openFirst() from deleting the run in `folder`, even if it was never played.
    void spare(const QString &folder) { m_book.spare(folder); }
    void openPlain(int servers, std::uint64_t seed);
    /// Opens a plain run if there is none yet, so that the window is never empty.
    void openAny();
    /// Opens a plain run whose files are deleted when it ends.
    void openUnkept();
    /// Starts the current run again with so many servers: same seed, clients, timing and network.
    void openResized(std::size_t servers);
    void openSetup(const RunSetup &setup) { open(loadSetup(setup)); }
    bool openScenario(const QString &file, std::size_t firstPage = 1)
    {
        return open(loadScenario(file, firstPage));
    }
    bool openLink(const QString &link) { return open(loadLink(link)); }
    /// Continues a stored run as it was left. Every way to open a folder leads here.
    void openPast(const PastRun &run);
    /// Opens the stored run that a path names, as for storedRunAt(). Returns false if there is none.
    bool openStored(const QString &path);
    /// Starts the current lesson again, and plays it up to a page, from 1.
    void openAtPage(std::size_t page);
    /// Returns to where the current branch began, or else to the run that is kept. From a lesson or
    /// an exercise, that run comes first.
    void goBack();
    /// Returns the words for that: "Back to your run", "Back to the lesson".
    [[nodiscard]] QString wayBack() const;
    [[nodiscard]] bool canGoBack() const { return m_previous || parentBranch(); }
    /// Returns to the run that is kept, from any branch.
    void openPrevious();

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isOpening() const
    {
        return m_state == State::Opening || m_state == State::Skipping;
    }
    /// Returns "" if the run has no name.
    [[nodiscard]] const QString &title() const { return m_run.title; }
    /// True if title() comes from a `title` line, and is no substitute such as a file name.
    [[nodiscard]] bool hasOwnTitle() const { return m_run.hasOwnTitle; }
    /// Returns the folder of the run that is open or being opened; "" if the run is not stored.
    [[nodiscard]] const QString &folder() const { return m_run.source.journalFolder; }
    /// Returns the setup of the run that was requested last; it has no servers before the first one.
    [[nodiscard]] const RunSetup &setup() const { return m_run.setup; }
    [[nodiscard]] const std::vector<RunBookmark> &bookmarks() const { return m_run.bookmarks; }
    /// Returns why Raft cannot reach the start of the run; nothing if it can.
    [[nodiscard]] const std::optional<std::string> &whyUnreachable() const
    {
        return m_run.whyUnreachable;
    }
    /// Returns the point in the timeline to show first for the newly opened run, whose first
    /// snapshot is `opened`. Returns std::nullopt if the window's default position applies.
    [[nodiscard]] std::optional<BranchPoint> firstShownPoint(const Snapshot &opened) const;
    [[nodiscard]] const StoredView &view() const { return m_run.view; }
    /// Sets the function that says where the user has dragged servers and clients.
    void setWishesSource(std::function<LayoutWishes()> source) { m_wishes = std::move(source); }
    /// As unsavedPartsWords(), for the current run.
    [[nodiscard]] QString unsavedParts() const;
    /// True if something has happened in the run and nothing of it is on the disk. A lesson can be opened again
    /// at its page, and does not count.
    [[nodiscard]] bool isOnlyInMemory() const;

    /// To be called when a run has opened. Returns false if another one has been requested meanwhile.
    bool showOpened(const Snapshot &opened);
    void showSnapshot(const Snapshot &snapshot);
    /// To be called when the window no longer shows the point at which the run has opened.
    void leaveOpenedPoint();
    /// To be called when a run has failed. Returns true if it could not start, and so there is none.
    bool failed(const QString &message);
    /// Stores how far the run has come and how it is shown, for the next start.
    void note();
    /// Stores the speed and the places of dragged servers, also for a run that was never played.
    void noteView();
    void note(const std::vector<RunBookmark> &bookmarks);

Q_SIGNALS:
    /// Emitted with the scenario or trace that the program was started with.
    void fileNamed(const QString &file);
    /// Emitted if a file or link is a puzzle. The current run stays.
    void puzzleLoaded(const flotilla::practice::Puzzle &puzzle);
    /// Emitted if a file or link is a table of logs. The current run stays.
    void logsLoaded(const QString &text);
    /// Emitted after a reload of the web page, if the log editor was shown before.
    void logsRestored(const flotilla::EditedLogs &logs);
    void titled(const QString &title);
    /// Emitted when the current run is about to be replaced.
    void ended();
    /// Emitted when time runs for the first time in this run.
    void begun();
    /// Emitted when note() is given bookmarks that differ from the run's previous bookmarks.
    void bookmarksEdited();
    void firstBookmarkRequested();
    /// Emitted when the notice with this text has become untrue, and `rest` is to replace it.
    void noticeOutdated(const QString &text, const flotilla::RunNotice &rest);
    /// Emitted after told() if that notice has a button, and is to offer openPrevious() too.
    void wayBackOffered(const QString &text);
    void told(flotilla::MessageBar::Tone tone, const QString &text, const QString &actionText,
              const std::function<void()> &action);

private:
    /// A run that the session keeps.
    struct Previous {
        LoadedRun run;
        QString words;   ///< says so to the user
        QString wayBack; ///< the text of the button that returns to it
        bool isOwn = true; ///< it is neither a lesson, an example with pages, nor a trace
        bool isOnDisk = false;
    };

    void openFirstRun();
    /// Opens the script or stored run that Begin::reloadTarget names, or a new cluster if that run
    /// is in use. Returns false if the target is empty, no longer exists or cannot be loaded.
    bool openReloadTarget();
    /// Opens a new default cluster, with a notice that the last run is open in another window.
    void openInsteadOfBusyRun();
    /// Chooses the folder of a new run. Its notice names the place if that is not Begin::dataFolder.
    void giveFolder(LoadedRun &run);
    /// True if a new run may replace the one in this folder.
    [[nodiscard]] bool hasUnplayedRun(const QString &folder) const;
    void tellOpened(const Snapshot &opened);
    void goToEnd();
    void showFirstBookmark();
    /// Offers the way back again after the first button has closed the notice of the opening.
    void keepWayBack();
    void setState(State state);
    void tell(const RunNotice &notice);
    /// Makes the current run the one to go back to. Returns false if it is not worth keeping.
    bool keep();
    [[nodiscard]] bool isOwn() const;
    /// Returns the user's branch while one that Flotilla has made up is shown; otherwise nullptr.
    [[nodiscard]] const BranchFacts *ownBranch() const;
    [[nodiscard]] const BranchFacts *parentBranch() const;
    [[nodiscard]] bool leadsToParent() const;
    /// Sends the request that has waited for the last answer. Returns false if there is none.
    bool requestWaiting();
    void name(const QString &title);
    [[nodiscard]] bool isOnDisk() const;
    [[nodiscard]] bool isLesson() const;

    SessionLink *m_session;
    RunNotes *m_notes;
    UnstoredWork *m_unstored;
    RunBook m_book;
    Begin m_begin;
    State m_state = State::None;
    LoadedRun m_run;                       ///< requested last
    std::optional<LoadedRun> m_superseded; ///< on its way, while m_run waits for its turn
    std::optional<Previous> m_previous;
    OpeningNotice m_notice;  ///< of the run that has opened last
    Snapshot m_snapshot;     ///< the last one, without its feed
    bool m_isPlayed = false; ///< time has run since the run was opened
    /// True if time has run since the run was opened, or an action was done or undone.
    bool m_hasChanged = false;
    std::uint64_t m_openedActionCount = 0; ///< The run's actions when it was opened.
    bool m_isNamedFolderUsed = false; ///< Begin::dataFolder has been given to a run, or passed over
    QElapsedTimer m_sinceNoted;
    std::function<LayoutWishes()> m_wishes = [] { return LayoutWishes(); };
    std::optional<double> m_speed; ///< that the user has chosen
};

} // namespace flotilla
