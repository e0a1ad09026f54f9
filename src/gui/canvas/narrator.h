#pragma once

#include "explain/headline.h"
#include "gui/selection.h"
#include "session/snapshot.h"

#include <QObject>

#include <optional>
#include <string>

namespace flotilla {

class ClusterCanvas;

/// Gives the stage its headline and its argument: the news or the state of the run, the question of a lesson,
/// and the majority that was asked about. Neither a selection nor a hint changes its texts.
class Narrator : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
    Narrator(Selection *selection, ClusterCanvas *canvas);

    /// whyUnreachable: why Raft cannot reach the run's start, which a violation is then blamed on.
    void showSnapshot(const Snapshot &snapshot,
                      const std::optional<std::string> &whyUnreachable = {});
    /// Sets a question that the headline must not give away; "" for none.
    void setQuestion(const QString &question);

private:
    void updateHeadline();
    void announcePause(const Snapshot &snapshot, bool isPausedAtPage);

    Selection *m_selection;
    ClusterCanvas *m_canvas;
    std::shared_ptr<const ClusterView> m_view;
    Headline m_baseHeadline; ///< of the run
    News m_lastNews;
    QString
        m_bookmarkCaptionAtUndo; ///< leaves the title to the Undo, unlike one that is set afterwards
    QString m_predictionQuestion;
    bool m_isQuestionPinned = false; ///< its scene has begun, and has no caption yet
    bool m_wasPlaying = false;       ///< at the last frame; a step does not count
    bool m_wasPausedAfterAction = false;
};

} // namespace flotilla
