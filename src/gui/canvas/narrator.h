#pragma once

#include "explain/headline.h"
#include "gui/selection.h"
#include "session/snapshot.h"

#include <QObject>

#include <optional>
#include <string>

namespace flotilla {

class ClusterCanvas;

/// Sets the headline of the stage: the latest news, the state of the run, or a lesson's question.
/// It also sets the Argument: the annotations that the stage draws, such as a majority. The
/// selection can change the Argument, but neither the selection nor a hint changes the headline's
/// text.
class Narrator : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    Narrator(Selection *selection, ClusterCanvas *canvas);

    /// Updates the headline for a new frame. `whyUnreachable` is set if correct Raft could never
    /// reach the run's initial state, and gives the reason. The headline then blames a violation on
    /// that state.
    void showSnapshot(const Snapshot &snapshot,
                      const std::optional<std::string> &whyUnreachable = {});
    /// Shows a lesson's prediction question in place of the headline, which could reveal the
    /// answer. Pass "" to restore the headline.
    void setQuestion(const QString &question);

private:
    void updateHeadline();
    void announcePause(const Snapshot &snapshot, bool isPausedAtPage);

    Selection *m_selection;
    ClusterCanvas *m_canvas;
    std::shared_ptr<const ClusterView> m_view;
    Headline m_baseHeadline; ///< The headline before a question or the selection is applied to it.
    News m_lastNews;
    /// The bookmark caption that was shown when the news of an Undo arrived; "" for other news.
    /// This caption does not replace the Undo's title, whereas a bookmark that is set later does.
    QString m_bookmarkCaptionAtUndo;
    QString m_predictionQuestion;
    /// True while the lesson plays on after a question but has no caption yet. The question stays
    /// in the headline until then.
    bool m_isQuestionPinned = false;
    /// True if the run was playing, and not just stepping, in the last frame.
    bool m_wasPlaying = false;
    bool m_wasPausedAfterAction = false;
};

} // namespace flotilla
