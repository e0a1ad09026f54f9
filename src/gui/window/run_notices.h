#pragma once

#include "session/session_link.h"

#include <QElapsedTimer>
#include <QObject>
#include <QStringList>

#include <functional>
#include <optional>

namespace flotilla {

class Acts;
class MessageBar;
struct RunNotice;

/// Shows notices about the run in the message bar. Examples are refused actions, misspelt commands,
/// servers that cannot restart, lost membership changes, and the port for external clients.
class RunNotices : public QObject {
    Q_OBJECT

public:
    /// `bar` becomes the parent.
    RunNotices(SessionLink *session, Acts *acts, MessageBar *bar);

    /// Replaces the notice that was shown when the run opened, if the bar still shows `text`. Hides
    /// the bar if `replacement` has no text.
    void replaceOpeningNotice(const QString &text, const RunNotice &replacement);

private:
    void recordUserAction();
    void warnIfActionIsLate();
    void showSpellingAdvice(const Action &action);
    void showFilesProblem();
    [[nodiscard]] QString prependOpeningNotices(const QString &message) const;
    void showRefusal(const QString &message);
    void showInputRefusal(const QString &message, const std::function<bool()> &isResolved);
    void showServerStaysDown(NodeId server, const QString &name, const QString &why);
    void showFailedMemberChange(const MemberChangeOutcome &outcome, const Names &names);
    void handleLiveChanged(const Snapshot &live, const Snapshot &before);

    SessionLink *m_session;
    Acts *m_acts;
    MessageBar *m_bar;
    QElapsedTimer m_sinceUserAction;
    /// Counts the calls of recordUserAction(), so that a notice can end at the user's next action.
    int m_userActionCount = 0;
    /// Counts the switches to another run or branch, including Undos.
    int m_runOrBranchSwitchCount = 0;
    /// The notice that was visible when the run opened, followed by the refusals reported since
    /// then. It becomes nullopt with the run's next event, a user action, or refused input.
    std::optional<QStringList> m_openingNotices;
};

} // namespace flotilla
