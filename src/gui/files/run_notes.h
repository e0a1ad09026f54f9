#pragma once

#include <utility>

#include "servers/data_folder/run_directory.h"

#include <QObject>
#include <QTimer>

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

namespace flotilla {

/// Writes the window's part of a stored run to run.ini: its setup, title, progress, view and
/// bookmarks. A failed write stays due and is tried again regularly, also after the window has
/// opened another run.
class RunNotes : public QObject {
    Q_OBJECT

public:
    explicit RunNotes(QObject *parent);

    /// Makes the run in `folder` the one that the setters refer to, and writes its `setup`. With an
    /// empty `folder`, the setters do nothing.
    void begin(const QString &folder, const RunSetup &setup);
    void setTitle(const QString &title, bool isOwn);
    void setProgress(Instant end, const StoredView &view);
    void setView(const StoredView &view);
    void setBookmarks(const std::vector<RunBookmark> &bookmarks);
    /// Returns the bookmarks of the run in `folder`, including those that are not written yet.
    [[nodiscard]] std::vector<RunBookmark> bookmarksOf(const QString &folder) const;

    /// Tries all due writes now.
    void writeDue();
    /// Returns why a write is still due, or "" if none is.
    [[nodiscard]] const QString &whyUnstored() const { return m_why; }
    [[nodiscard]] bool isCurrentRunUnstored() const;

Q_SIGNALS:
    /// Emitted when whyUnstored() changes.
    void unstoredChanged();

private:
    /// The parts in the order of writing. Setup creates the file, and Progress includes a view.
    enum class Part : std::uint8_t { Setup, Title, Progress, View, Bookmarks };
    using Write = std::function<Result<Done>(const RunDirectory &)>;
    struct Run {
        std::map<Part, Write> latestWrites;
        std::set<Part> due;
        std::vector<RunBookmark> bookmarks;
    };

    void set(Part part, Write write);
    /// Writes the due parts of `run`. Returns the reason of the first failure, or "".
    [[nodiscard]] static QString writeDuePartsOf(Run &run, const QString &folder);

    QString m_folder;
    std::map<QString, Run> m_runs; ///< The current run and those with due writes, by folder.
    QString m_why;
    QTimer m_retryTimer;
};

} // namespace flotilla
