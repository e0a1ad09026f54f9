#pragma once

#include "gui/files/run_book.h"
#include "gui/widgets/message_bar.h"
#include "input/run_link.h"
#include "scenario/found_run.h"
#include "scenario/recording.h"
#include "scenario/script.h"
#include "session/run_request.h"

#include <QElapsedTimer>
#include <QObject>

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace flotilla {

/// Opens runs, each in a folder of the book or where it was told to, and keeps the book of them: how a
/// run began, and how far it has come. A run that another one replaces can be returned to.
class RunOpener : public QObject {
    Q_OBJECT

public:
    struct Begin {
        QString file;       ///< a scenario, a trace or a link to open; "": a plain cluster
        QString dataFolder; ///< for the first run; "": a new one in the book
        bool resume = false;
        bool simulated = !kHasRealServers; ///< all runs of this window, as in ClusterOptions
        bool continues = false; ///< without a file: open the last run or lesson where it was left
        QString page = {};      ///< address of the web page that links lead to
    };
    RunOpener(RunBook book, Begin begin, QObject *parent);

    /// Of a plain cluster: with it, the first election has one candidate.
    static constexpr std::uint64_t kUsualSeed = 12;

    /// Where the settings keep how durable new runs are: "os", or full.
    [[nodiscard]] static QString durabilityKey();

    [[nodiscard]] const RunBook &book() const { return m_book; }
    [[nodiscard]] const QString &page() const { return m_begin.page; }
    /// Returns the name of a stored run, its size and its length.
    [[nodiscard]] static QString wordsOf(const PastRun &past);

    /// What the program was started with; offers the last run again.
    void openFirst();
    void openPlain(int servers, std::uint64_t seed);
    /// The run at hand anew, with so many servers: same seed, clients, timing and network.
    void openResized(std::size_t servers);
    void openSetup(const RunSetup &setup);
    /// False where the file can't be read or is no scenario; told() says why.
    /// fromPage: of a lesson, where its reader begins.
    bool openScenario(const QString &file, std::size_t fromPage = 1);
    /// Opens the lesson, scenario or run that a link names. False if it names none; told() says why.
    bool openLink(const QString &link);
    /// Returns the time that is to be shown of the run that was opened; empty for its end.
    [[nodiscard]] std::optional<Instant> takeLook() { return std::exchange(m_look, std::nullopt); }
    /// Returns to the run that was open before this one; nothing where canGoBack() is false.
    void goBack();
    [[nodiscard]] bool canGoBack() const { return !m_before.words.isEmpty(); }
    /// A run that was found, played to its end.
    void openFound(const FoundRun &found, const QString &title);
    /// A trace that was read, to be looked at in place of a run.
    void openTrace(const QString &file, std::shared_ptr<const ImportedTrace> trace,
                   TellingPtr lesson = {});
    /// Opens a run on other servers than the built-in ones.
    void openStage(const StageMaker &stage, const QString &title);
    /// As it was left, by its journal.
    void openPast(const PastRun &run);
    /// A plain run whose files are gone when it ends.
    void openUnkept();

    /// The run at hand is about to give way to another, which has not come yet.
    [[nodiscard]] bool isOpening() const { return m_opening; }
    /// What the window calls the run; "": it has no name.
    [[nodiscard]] const QString &title() const { return m_title; }
    /// Of the run at hand, as it began.
    [[nodiscard]] const RunSetup &setup() const { return m_setup; }
    /// The same with the timing and the network that it has now, and all else as a run begins.
    [[nodiscard]] RunSetup setupNow() const;
    /// Those that the scenario which was opened brings.
    [[nodiscard]] std::vector<RunBookmark> takeBookmarks()
    {
        return std::exchange(m_bookmarks, {});
    }
    /// True if something has happened in the run and nothing of it is on the disk. A lesson can be opened again
    /// at its page, and does not count.
    [[nodiscard]] bool isOnlyInMemory() const;
    /// Time has run since this run was opened.
    [[nodiscard]] bool isPlayed() const { return m_played; }

    /// How a run stood that gives way to another, or has to stop.
    void showLeft(const LeftRunPtr &run);
    /// A run is there. False: it has given way to another already, which comes next.
    bool showOpened();
    /// The run that is told of has given way to another, which is not there yet.
    [[nodiscard]] bool isOvertaken() const { return m_isOvertaken; }
    void showSnapshot(const Snapshot &snapshot);
    /// True: no run could begin; else the one at hand has stopped.
    bool failed(const QString &message);
    /// For the offer at the next start.
    void note() const;
    void note(const std::vector<RunBookmark> &bookmarks);

Q_SIGNALS:
    /// The program was started with that scenario or trace.
    void fileNamed(const QString &file);
    void openRequested(const flotilla::RunRequest &request);
    void titled(const QString &title);
    /// The run at hand gives way to another: what was told of it, and looked for in it, is over.
    void ended();
    /// Time has run for the first time in this run.
    void begun();
    void told(flotilla::MessageBar::Tone tone, const QString &text, const QString &actionText,
              const std::function<void()> &action);

private:
    /// A run that gave way to another, or had to stop.
    struct Before {
        QString words; ///< "": there was none
        QString root;  ///< where the book keeps it; "": nowhere
        QString title;
        RunSetup setup;
        std::vector<RunBookmark> bookmarks;
        LeftRunPtr run; ///< null: only its record tells how it stood
        // In place of a run:
        QString traceFile;
        std::shared_ptr<const ImportedTrace> trace;
        StageMaker stage = {};
    };
    /// To be told as soon as the run is there.
    struct News {
        MessageBar::Tone tone = MessageBar::Tone::Offer;
        QString text;
        QString actionText;
        std::function<void()> action;
    };

    void tell(MessageBar::Tone tone, const QString &text, const QString &actionText = {},
              const std::function<void()> &action = {})
    {
        Q_EMIT told(tone, text, actionText, action);
    }
    /// Keeps the way back to the run at hand, which is about to end. False: it is not worth one, and
    /// that to the run before it stays.
    bool leave();
    [[nodiscard]] bool isOnDisk() const;
    /// Plays a script, or continues the saved run that it is. look: the time to show; empty for the usual one.
    void openScript(Script script, std::size_t fromPage = 1, std::optional<Instant> look = {});
    Result<Done> openLoaded(Script script, std::size_t fromPage);
    bool openLinked(const LinkedLesson &lesson);
    bool openLinked(const LinkedScenario &scenario);
    bool openLinked(const LinkedRun &run);
    void openStored(const QString &root);
    void openLeft(const Before &before);
    void tellNews();
    void name(const QString &title);
    void resume(const PastRun &past);
    void request(RunRequest run, const QString &root = {});
    void beginUnkept(RunRequest run);
    void begin(RunRequest run);
    /// False: nothing else was asked for meanwhile.
    bool beginNext();

    RunBook m_book;
    Begin m_begin;
    RunSetup m_setup;
    QString m_folder;           ///< of the run, with its branches'; "": it leaves nothing behind
    Snapshot m_snapshot;        ///< the last one, without its feed
    QElapsedTimer m_sinceNoted; ///< on the wall
    std::vector<RunBookmark> m_bookmarks;
    std::optional<Instant> m_look;
    QString m_title;
    QString m_toldTitle;                          ///< by the scenario, in its own words
    std::shared_ptr<const ImportedTrace> m_trace; ///< in place of a run
    std::vector<RunBookmark> m_marks;             ///< of the run at hand, as they are now
    StageMaker m_stage;                           ///< null: the built-in servers
    Before m_before;
    LeftRunPtr m_stopped;       ///< told before it is told that the run has stopped
    bool m_awaitsLeft = false;  ///< how the run before stood is about to be told
    bool m_hasStopped = false;  ///< the run at hand, for good
    bool m_isGoingBack = false; ///< the run that is opened was asked for by goBack()
    News m_news;
    bool m_inBook = false;  ///< the run was to have a folder of the book's
    bool m_opening = false; ///< a run was asked for that is not there yet
    bool m_played = false;
    /// What was asked for last while another was on its way, and that one's folder and setup.
    std::optional<RunRequest> m_next;
    std::pair<QString, RunSetup> m_overtaken;
    bool m_isOvertaken = false;
};

} // namespace flotilla
