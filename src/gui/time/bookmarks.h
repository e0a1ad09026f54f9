#pragma once

#include "session/session_link.h"

#include <QObject>

#include <vector>

class QWidget;

namespace flotilla {

/// The bookmarks of a run, and which of them belong to the current branch.
class Bookmarks : public QObject {
    Q_OBJECT

public:
    Bookmarks(SessionLink *session, QWidget *window);

    /// Replaces all bookmarks.
    void begin(std::vector<RunBookmark> bookmarks);
    /// Asks for the caption of a point of the current branch. An empty one deletes its bookmark.
    /// If the stage's annotations `shown` are the majorities of an entry, the bookmark keeps them.
    void ask(const BranchPoint &point, const Argument &shown = {});
    /// Likewise for the bookmark at a time, or else for the last moment up to it.
    void askAt(Instant at);
    /// Goes to the first bookmark of the current branch.
    void showFirst();
    /// Returns those of all branches, in the order of their times.
    [[nodiscard]] const std::vector<RunBookmark> &all() const { return m_all; }
    [[nodiscard]] const ShownBookmarks &shown() const { return m_shown; }
    /// Returns the number of the parent's bookmarks that the current branch lacks although it has
    /// their times.
    [[nodiscard]] std::size_t countLeftInParent() const { return leftInParent().size(); }
    /// Sets those in the current branch too.
    void copyFromParent();

Q_SIGNALS:
    /// Emitted when all() has changed.
    void changed();

private:
    /// A bookmark of the parent.
    struct Left {
        RunBookmark mark;
        std::uint64_t earlier = 0; ///< the moments of its time that it follows
    };

    [[nodiscard]] std::vector<Left> leftInParent() const;
    /// Asks for the caption of `bookmark`. `entry` replaces RunBookmark::entry, unless it is 0.
    void edit(const RunBookmark &bookmark, Index entry = {});
    void follow(const Snapshot &live, const Snapshot &before);
    void takeFromScript(const Snapshot &live);
    void locate();

    SessionLink *m_session;
    QWidget *m_window;
    std::vector<RunBookmark> m_all;
    ShownBookmarks m_shown;
    QList<RunBookmark> m_ofFile; ///< by line: where the run has last reached it
    bool m_isSwitching = false;  ///< the live snapshot is still of the last run or branch
};

} // namespace flotilla
