#pragma once

#include "session/session_link.h"
#include "talk/talk.h"

#include <QObject>

#include <functional>
#include <optional>

namespace flotilla {

class Bookmarks;
class MessageBar;
class TimeCursor;

/// Pages through a Talk during a presentation, and switches branches where the talk does. It only
/// shows what is recorded. The talk is over as soon as the presenter changes a branch, by an action
/// or by playing beyond its end.
class TalkRemote : public QObject {
    Q_OBJECT

public:
    /// `cursor` becomes the parent.
    TalkRemote(SessionLink *session, TimeCursor *cursor, const Bookmarks *bookmarks,
               MessageBar *notice);

    /// Fixes the told branches when a presentation begins. When it ends, returns to the place
    /// that was shown then, unless the presenter has stopped in the middle of the same branch.
    void setPresenting(bool isPresenting);
    /// Shows the next or the previous page. Returns false if the run is no talk, or if the user has
    /// switched to a branch that the talk does not tell.
    bool turnPage(bool isNext);
    /// Shows the beginning of the first branch, if the run is a talk.
    void goToBeginning();
    /// Returns the page at which the cursor rests, if there is one.
    [[nodiscard]] std::optional<PresentedPage> shownPage() const;

Q_SIGNALS:
    /// Emitted before the remote asks the session to switch to the branch `id`.
    void aboutToSwitch(int id);

private:
    /// Describes a run whose presentation has begun as a live demonstration: it was playing, or it
    /// was at its end without a bookmark or a name. It becomes a talk if the presenter goes to its
    /// beginning before acting.
    enum class LateStart { None, Possible, AwaitsPause };

    void begin();
    void follow(const Snapshot &live, const Snapshot &before);
    [[nodiscard]] Talk::Place shownPlace() const;
    void showPage(const Talk &talk, std::size_t page, bool isAnimated);
    /// Asks the session to switch to the branch `id`, and calls `show` after the switch.
    void switchTo(int id, std::function<void()> show);
    void tellEnd();

    SessionLink *m_session;
    TimeCursor *m_cursor;
    const Bookmarks *m_bookmarks;
    MessageBar *m_notice;
    bool m_isPresenting = false;
    LateStart m_lateStart = LateStart::None;
    std::optional<Talk> m_talk;
    BranchesPtr m_knownBranches; ///< The branches from which the talk's pages were made.
    bool m_hasNewBookmarks = false;
    Talk::Place m_placeBefore; ///< What the window showed when the presentation began.
    bool m_wasLiveBefore = false;
    /// The end of the run when it was opened. A saved talk opens there, and a remote has no Home
    /// key, so the first page follows that place.
    std::optional<Talk::Place> m_openedEnd;
    bool m_hasPaged = false; ///< True if this presentation has shown a page.
    /// The page that was asked for last. Several pages can have the same place.
    std::optional<std::size_t> m_page;
    std::function<void()> m_afterSwitch; ///< Empty unless the remote waits for a switch.
};

} // namespace flotilla
