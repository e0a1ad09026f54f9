#pragma once

#include "session/session_link.h"

#include <QObject>

namespace flotilla {

class Bookmarks;
class Commands;
class MessageBar;

/// Tells the user which branch they are in and what stays behind. It has the commands between a
/// branch and its parent.
class BranchGuide : public QObject {
    Q_OBJECT

public:
    /// The bar's child. No other notice may use that bar, since its message has to stay.
    BranchGuide(SessionLink *session, Commands *commands, Bookmarks *bookmarks, MessageBar *bar);

    /// Says whether a notice takes room that the panel needs.
    void setCramped(bool isCramped);

private:
    /// True if notices should have no button, and fade.
    [[nodiscard]] bool usesBriefNotices() const;
    /// Adds the key that leads back to a notice without buttons in a presentation.
    [[nodiscard]] QString withBackKeyHint(const QString &text, const Snapshot &live) const;
    void handleAboutToSwitch(const Snapshot &next, bool isOtherRun);
    void showBranchChangeNotice(const Snapshot &next, const Snapshot &before);
    void showContinuedNotice(const Snapshot &next, const Snapshot &before);
    void showRepeatedActionsNotice(const Snapshot &live);
    void showNewBranchNotice(const Snapshot &live);
    /// Shows a message with a button that leads to the end of the parent.
    void showWithReturnButton(const QString &text, const Snapshot &live);
    void updateCommandsAndNotice();

    enum class NoticeKind { Other, NewBranch, Repeat };

    SessionLink *m_session;
    Commands *m_commands;
    Bookmarks *m_bookmarks;
    MessageBar *m_bar;
    NoticeKind m_noticeKind = NoticeKind::Other;
    bool m_isWindowCramped = false;
    qsizetype m_bookmarkCountBeforeRepeat = 0; ///< of the branch, when a repeat was requested
};

} // namespace flotilla
