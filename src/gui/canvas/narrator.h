#pragma once

#include "explain/headline.h"
#include "gui/base/selection.h"
#include "session/snapshot.h"

#include <QObject>

#include <optional>
#include <string>

namespace flotilla {

class ClusterCanvas;

/// Sets the headline of the stage: the latest news, the state of the run, or a lesson's question.
/// It also sets the headline's Argument, that is, the annotations drawn on the stage, such as a
/// majority. The selection can replace these annotations, but it does not change the headline's
/// text.
class Narrator : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    Narrator(Selection *selection, ClusterCanvas *canvas);

    /// Updates the headline for a new frame. `whyUnreachable` explains why correct Raft could never
    /// reach the run's initial state; it is empty if no such reason is known. If it is set and the
    /// run has a violation, the headline's detail blames the initial state, unless another text
    /// replaces it.
    void showSnapshot(const Snapshot &snapshot,
                      const std::optional<std::string> &whyUnreachable = {});
    /// Shows a lesson's prediction question in place of the headline, because the headline could
    /// reveal the answer. Pass "" to restore the headline. While the lesson plays on without a
    /// caption, the previous question stays.
    void setQuestion(const QString &question);
    /// Returns the canvas's headline, without a hint on what to do with the mouse.
    [[nodiscard]] Headline headlineForExport() const;
    /// Returns the entries whose majorities a bookmark shows in this frame.
    [[nodiscard]] std::vector<Index> entriesOfBookmark() const;

private:
    void updateHeadline();
    void announcePause(const Snapshot &snapshot, bool isPausedAtPage);

    Selection *m_selection;
    ClusterCanvas *m_canvas;
    std::shared_ptr<const ClusterView> m_view;
    Headline m_baseHeadline; ///< The headline before a question or the selection is applied to it.
    /// The current frame's hint for the mouse, such as "Your turn: …"; "" if it has none.
    std::string m_mouseHint;
    std::string m_detailBehindHint;
    News m_lastNews;
    /// The caption of the bookmark at which an Undo has left the run. "" if there is no bookmark
    /// there, or if the latest news is not an Undo. In a pause, a bookmark's caption normally
    /// becomes the headline's title. This caption does not, so that the title can report the Undo.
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
