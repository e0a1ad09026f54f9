#pragma once

#include "gui/selection.h"
#include "session/session_link.h"

#include <QTimer>
#include <QToolButton>

namespace flotilla {

class ClusterCanvas;

/// The question that can be asked about what is pointed at or chosen, as a button: "Why does C1 wait?"
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    /// The canvas's child.
    WhyButton(const SessionLink *session, Selection *selection, ClusterCanvas *canvas);

    /// While it is set, the button is hidden: its question could give a prediction away.
    void setHidesOutcome(bool hides);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void clearQuestion();
    /// Asks again if the thing that the question is about has changed.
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
    QString m_question; ///< at full length
    QString
        m_subjectStateWhenWorded; ///< of the thing that it is about, as far as the question names it
    Term m_entryTermWhenWorded;   ///< as of termOfEntry(), at the same time
    std::uint64_t m_actionCountWhenSelected =
        0; ///< of the run, when its subject was last pointed at or selected
    std::size_t m_stepCountWhenSelected = 0; ///< likewise
    QTimer
        m_subjectChangeDelayTimer; ///< the mouse passes over many things on its way to the button
    bool m_hidesOutcome = false;
};

} // namespace flotilla
