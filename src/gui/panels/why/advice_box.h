#pragma once

#include <utility>

#include "explain/why/advice.h"
#include "gui/base/background_job.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;

namespace flotilla {

/// The box at the bottom of the "Why?" panel. It suggests actions that would reach a goal, such as
/// committing an entry, and has a button that applies them.
///
/// The actions are found by simulation in the background, and only while the live run is paused. A
/// run that cannot be simulated gets untested suggestions. The box is hidden while the history is
/// shown, and in a run that accepts no actions.
class AdviceBox : public QWidget {
    Q_OBJECT

public:
    AdviceBox(SessionLink *session, QWidget *parent);

    /// Sets the goal to give advice for; empty if there is none. `isImpossible` is true if Raft's
    /// rules prove that the outcome which the user has asked about can never happen.
    void setGoal(const std::optional<AdviceGoal> &wanted, bool isImpossible);
    /// Updates the box for the snapshot that the window shows. Starts a background search for
    /// advice if the run is paused and the advice is missing or outdated.
    void refresh();
    void setTheme(const Theme &theme);

private:
    void startTrial(const SessionCheckpointPtr &checkpoint);
    void cancelTrial();
    void showTrialResult(const AdviceGoal &wanted, const std::optional<Advice> &advice);
    void showUntriedRepairs(const AdviceGoal &wanted);
    /// Shows `sentence` and `actions`. Hides the box if `sentence` is empty.
    void showAdvice(const QString &sentence, const Candidate &actions = {});

    SessionLink *m_session;
    QLabel *m_sentence;
    QLabel *m_actionList;
    QPushButton *m_button;
    std::optional<AdviceGoal> m_goal;
    bool m_isImpossible = false;
    Candidate m_offeredActions;
    /// The position in the run for which advice is shown or being searched; empty if there is none.
    std::optional<RunPlace> m_triedPlace;
    bool m_awaitsCheckpoint = false;
    BackgroundJob m_trial;
};

} // namespace flotilla
