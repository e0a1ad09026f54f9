#pragma once

#include "gui/files/file_chooser.h"
#include "gui/widgets/message_bar.h"
#include "picture/film.h"
#include "picture/picture_export.h"
#include "practice/assignment.h"
#include "session/session_link.h"

#include <QFutureWatcher>
#include <QHash>
#include <QObject>
#include <QPointer>

#include <functional>
#include <memory>

class QMainWindow;
class QMenu;
class QMimeData;

namespace flotilla {

class Commands;
class FilmDialog;
class RecentFiles;
class RunOpener;
class TestList;
struct RunRecord;

/// The commands that start, open and save runs, and export pictures of them.
class FileCommands : public QObject {
    Q_OBJECT

public:
    /// picture: what is on the canvas; its view is null where there is nothing.
    FileCommands(SessionLink *session, Commands *commands, RunOpener *opener,
                 std::function<Picture()> picture, QMainWindow *window);

    void showSnapshot(const Snapshot &snapshot);
    /// Asks where to, and writes the run there. A scenario ends with `branchLines`, the result of
    /// savedBranchLinesOf().
    void saveRecording(const RunRecord &run, const QString &branchLines);
    /// The run has been saved there.
    void endSaving(const QString &file);
    /// Returns the name of the file to which the run was last saved, or else the run's title.
    [[nodiscard]] QString runFile() const;
    /// Returns true for files and for links to Flotilla.
    [[nodiscard]] static bool canDrop(const QMimeData *mime);
    /// Returns the folder of the file that was opened or saved last.
    [[nodiscard]] static QString folder();
    /// Opens the file or link that was dropped, whatever its name; of several, tells that one is wanted.
    void drop(const QMimeData *mime);
    void open(const QString &file);
    /// Asks where to, and writes this time range as an animation of a few seconds.
    void exportStory(Instant from, Instant to);
    /// Writes the file `name`. It is called on another thread.
    using ExportWriter = std::function<Result<Done>(const QString &name, const ExportProgress &)>;
    /// Asks for the name of a file, and lets `write` write it in the background. `title` and `filter`
    /// are for the dialog. The notice about the saved file ends with `lacks`.
    void exportFile(const QString &title, const QString &filter, const QString &suffix,
                    const ExportWriter &write, const QString &lacks = {});
    /// Copies a diagram as a block of Markdown, or tells why there is none.
    void copyMermaid(const Result<QString> &diagram);
    /// Opens a new run with so many servers more.
    void changeServerCount(int by);
    /// Returns true if the window can close without losing the run. Otherwise asks the user what to do with it,
    /// and closes the window if the answer is to save or to discard it.
    [[nodiscard]] bool mayClose();

Q_SIGNALS:
    void recordingRequested();
    void assignmentRead(const flotilla::practice::Assignment &assignment);
    void told(flotilla::MessageBar::Tone tone, const QString &text);

private:
    [[nodiscard]] QMenu *builtInScenarios();
    void chooseCluster();
    void chooseFile();
    void chooseAssignment();
    void openAssignment(const QString &file);
    void choosePicture();
    void copyPicture();
    void openTrace(const QString &file);
    void saveRun();
    void saveTrace(const QString &file, const RunRecord &run);
    void save(const QString &file, const QString &scenario);
    void showFilmDialog();
    void chooseFilm(const Film &film, bool isGif, const QPointer<QWidget> &dialog);
    /// Closes `dialog` once the file is saved. After a failure it stays, with the user's settings.
    void writeExport(const QString &name, const ExportWriter &write, const QString &lacks = {},
                     const QPointer<QWidget> &dialog = {});
    /// All of what is there, as the canvas shows it.
    [[nodiscard]] Film wholeFilm() const;
    void savePicture(const QString &file, qreal scale);
    /// A new file in folder(), named after the run.
    [[nodiscard]] QString proposed(const QString &suffix) const;
    void noteFolder(const QString &file);
    void tellFailure(const Error &error);
    void tellSaved(const QString &file, const QString &lacks = {});
    void watchUnsavedActions();
    /// Returns true if no file is being written. Otherwise asks whether to close the window anyway.
    [[nodiscard]] bool mayEndExports();

    SessionLink *m_session;
    Commands *m_commands;
    RunOpener *m_opener;
    RecentFiles *m_recent;
    TestList *m_tests;
    std::unique_ptr<FileChooser> m_chooser;
    std::function<Picture()> m_picture;
    QMainWindow *m_window;
    QPointer<FilmDialog> m_filmDialog; ///< while it is open
    /// The errand of each export by its file's name; null once the export has ended.
    QHash<QString, QPointer<QFutureWatcherBase>> m_exportErrands;
    Timeline m_timeline;
    std::vector<Violation> m_violations;
    ShownBookmarks m_shownBookmarks;
    std::size_t m_servers = 0; ///< 0: there is no run
    double m_speed = 0.02;
    bool m_isTrace = false;           ///< and no run is shown
    bool m_repeats = true;            ///< as in Capabilities
    /// The path to which "Save run" last saved this run as a scenario; "" before the first save.
    QString m_savedName;
    /// What the notice about the run that is being saved adds, for a trace and for a scenario.
    QString m_remarkOnTrace;
    QString m_remarkOnScenario;
    bool m_hasUnsavedActions = false; ///< of the user, in a run that only a trace can keep
    /// AfterRetry: the failed writes have just been tried again, so mayClose() may ask.
    enum class Closing { No, AfterRetry, WhenSaved, Yes };
    Closing m_closing = Closing::No;
};

} // namespace flotilla
