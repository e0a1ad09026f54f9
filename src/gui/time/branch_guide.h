#pragma once

#include "session/session_link.h"

#include <QObject>

namespace flotilla {

class Bookmarks;
class Commands;
class MessageBar;

/// Shows notices that say which branch the user is in, and what was left behind in the other
/// branch. Also implements the commands that return to the parent branch and repeat its actions.
class BranchGuide : public QObject {
    Q_OBJECT

public:
    /// Creates the guide as a child of `bar`. No other notices may use `bar`, because they would
    /// replace the notice about the branch.
    BranchGuide(SessionLink *session, Commands *commands, Bookmarks *bookmarks, MessageBar *bar);

    /// Sets whether the window is so small that a notice takes space from the side panel. Notices
    /// are then brief.
    void setCramped(bool isCramped);

private:
    /// True if notices should have no button and fade out, as in a small window or a presentation.
    [[nodiscard]] bool usesBriefNotices() const;
    /// Returns `text`, followed in a presentation by a hint about the key that leads back. Lessons
    /// and branches that Flotilla has generated get no hint.
    [[nodiscard]] QString withBackKeyHint(const QString &text, const Snapshot &live) const;
    void handleAboutToSwitch(const Snapshot &next, bool isOtherRun);
    void showBranchChangeNotice(const Snapshot &next, const Snapshot &before);
    void showContinuedNotice(const Snapshot &next, const Snapshot &before);
    void showRepeatedActionsNotice(const Snapshot &live);
    void showNewBranchNotice(const Snapshot &live);
    /// Shows `text` with a button that leads to the end of the parent branch. Brief notices omit
    /// the button.
    void showWithReturnButton(const QString &text, const Snapshot &live);
    void updateCommandsAndNotice();

    enum class NoticeKind { Other, NewBranch, Repeat };

    SessionLink *m_session;
    Commands *m_commands;
    Bookmarks *m_bookmarks;
    MessageBar *m_bar;
    NoticeKind m_noticeKind = NoticeKind::Other;
    bool m_isWindowCramped = false;
    /// The number of bookmarks that the branch had when the user asked to repeat the parent's
    /// actions.
    qsizetype m_bookmarkCountBeforeRepeat = 0;
};

} // namespace flotilla
