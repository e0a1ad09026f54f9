#pragma once

#include "session/session_link.h"

#include <QObject>

#include <optional>

namespace flotilla {

class Bookmarks;
class Commands;
class MessageBar;

/// Shows a notice when the user starts a branch or switches to another one. The notice names the
/// branch, or says what stays behind in the branch that the user has left. This class also
/// implements the commands that return to the parent branch and repeat its actions.
class BranchGuide : public QObject {
    Q_OBJECT

public:
    /// Creates the guide as a child of `bar`. No other notices may use `bar`, because they would
    /// replace the notice about the branch.
    BranchGuide(SessionLink *session, Commands *commands, Bookmarks *bookmarks, MessageBar *bar);

    /// Sets whether the main window is so small that a notice takes space from the side panel. If
    /// so, most notices fade out and have no button.
    void setCramped(bool isCramped);
    /// Leaves the coming switch to the branch `id` without a notice, and without a point to show.
    void ignoreSwitchTo(int id) { m_ignoredBranch = id; }

private:
    /// True if the main window is small or in presentation mode. Most notices then fade out and
    /// have no button.
    [[nodiscard]] bool usesBriefNotices() const;
    /// Returns `text`. In presentation mode, appends a hint that names the key for going back.
    /// There is no hint in a lesson, or in a branch that Flotilla has generated.
    [[nodiscard]] QString withBackKeyHint(const QString &text, const Snapshot &live) const;
    void handleAboutToSwitch(const Snapshot &next, bool isOtherRun);
    void showBranchChangeNotice(const Snapshot &next, const Snapshot &before);
    void showContinuedNotice(const Snapshot &next, const Snapshot &before);
    void showRepeatedActionsNotice(const Snapshot &live);
    void showNewBranchNotice(const Snapshot &live);
    /// Shows `text` with a button that leads to the end of the parent branch. The button is left
    /// out if usesBriefNotices() is true.
    void showWithReturnButton(const QString &text, const Snapshot &live);
    void updateCommandsAndNotice();

    enum class NoticeKind { Other, NewBranch, Repeat };

    SessionLink *m_session;
    Commands *m_commands;
    Bookmarks *m_bookmarks;
    MessageBar *m_bar;
    NoticeKind m_noticeKind = NoticeKind::Other;
    /// The point to show once the switch to another branch is complete; empty to show its end.
    std::optional<BranchPoint> m_partingToShow;
    bool m_isWindowCramped = false;
    int m_ignoredBranch = 0; ///< The argument of ignoreSwitchTo() until the next switch; else 0.
    /// The number of bookmarks that the current branch had when the user asked to repeat the parent
    /// branch's actions.
    qsizetype m_bookmarkCountBeforeRepeat = 0;
};

} // namespace flotilla
