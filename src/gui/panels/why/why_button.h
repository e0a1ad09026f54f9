#pragma once

#include "gui/base/selection.h"
#include "session/session_link.h"

#include <QTimer>
#include <QToolButton>

namespace flotilla {

class ClusterCanvas;

/// A button that offers a question about the hovered or selected item, such as "Why is S1 down?".
/// That item is called the subject.
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    WhyButton(const SessionLink *session, Selection *selection, ClusterCanvas *canvas);

    /// Keeps the button hidden while `hides` is true, because its question could reveal the answer
    /// to a prediction.
    void setHidesOutcome(bool hides);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void clearQuestion();
    /// Keeps the visible question up to date. Rewords it after a change such as a server's new
    /// role. Clears it when it is outdated, for example because its log entry has been overwritten.
    void refresh();
    void showQuestionForSelection();
    void recordActionAndStepCounts();
    void showQuestionAbout(const WhyHit &subject);
    void askQuestion();
    void updateTextAndGeometry();

    const SessionLink *m_session;
    Selection *m_selection;
    ClusterCanvas *m_canvas;
    WhyHit m_subject;
    QString m_question; ///< The full question. The button's label may be shorter.
    /// The subject's state when the question was worded, as encoded by subjectStateKey().
    QString m_subjectStateWhenWorded;
    /// If the subject is a log entry, its term when the question was worded.
    Term m_entryTermWhenWorded;
    /// The run's number of actions (Snapshot::acts) when the user last hovered or selected the
    /// subject, or hovered the button. refresh() uses it to detect an outdated question.
    std::uint64_t m_actionCountWhenSelected = 0;
    /// The number of steps that had been shown when m_actionCountWhenSelected was recorded.
    std::size_t m_stepCountWhenSelected = 0;
    /// Delays a change of subject, because the mouse crosses other items on its way to the button.
    QTimer m_subjectChangeDelayTimer;
    bool m_hidesOutcome = false;
};

} // namespace flotilla
