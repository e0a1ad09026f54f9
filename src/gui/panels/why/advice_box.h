#pragma once

#include <utility>

#include "explain/why/advice.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QFutureWatcher>
#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;

namespace flotilla {

/// The foot of "Why?", which says what would reach a goal. It lists the actions above one button.
///
/// The advice is tried in the background, and only while time rests at the live end of the run. In
/// the history, and in a run that takes no actions, the box is hidden.
class AdviceBox : public QWidget {
    Q_OBJECT

public:
    AdviceBox(SessionLink *session, QWidget *parent);
    ~AdviceBox() override;

    /// Sets what the answer above leaves to be done; see WhyNot::goal and WhyNot::isImpossible.
    void setGoal(const std::optional<AdviceGoal> &wanted, bool isImpossible);
    /// Adapts the box to the snapshot that the window shows, and starts a trial if one is due.
    void refresh();
    void setTheme(const Theme &theme);

private:
    void startTrial(const SessionCheckpointPtr &checkpoint);
    void cancelTrial();
    void showTrialResult();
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
    /// The place of the run for which advice is shown or being sought; empty if there is none.
    std::optional<RunPlace> m_triedPlace;
    bool m_awaitsCheckpoint = false;
    QFutureWatcher<std::optional<Advice>> m_trial;
};

} // namespace flotilla
