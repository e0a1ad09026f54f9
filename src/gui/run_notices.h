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

/// Tells the user of refusals, misspelt commands, servers that stay down, lost changes of members
/// and open ports, as long as they matter.
class RunNotices : public QObject {
    Q_OBJECT

public:
    /// The bar's child.
    RunNotices(SessionLink *session, Acts *acts, MessageBar *bar);

    /// Replaces the notice of a run's opening by `rest`, if the bar still shows its `text`.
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
    int m_userActionCount = 0;        ///< the user's actions, Undos and changes of branches
    int m_runOrBranchSwitchCount = 0; ///< The number of switches to another run, branch or state.
    /// The messages since the run has opened; nothing after its next event or a click.
    std::optional<QStringList> m_openingNotices;
};

} // namespace flotilla
