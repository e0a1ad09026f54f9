#pragma once

#include <utility>

#include "gui/base/gesture.h"
#include "gui/base/selection.h"
#include "picture/diagram/diagram.h"
#include "session/session_link.h"

#include <QObject>

class QKeyEvent;
class QMouseEvent;

namespace flotilla {

class ClusterCanvas;

/// Shows the space-time diagram ("Messages over time") on the canvas while CommandId::ShowSpacetime
/// is checked.
///
/// The canvas handles input on the names of servers and clients. This class adds scrolling,
/// zooming, clicks on arrows and times, and the arrow keys.
class DiagramControl : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent. Create this object after the StageController, so that the
    /// canvas has already received each frame when the diagram is updated.
    DiagramControl(SessionLink *session, Selection *selection, ClusterCanvas *canvas);

    /// Returns the data that the diagram is drawn from; empty while the stage is shown instead.
    [[nodiscard]] std::optional<DiagramSource> shown() const;
    /// Returns the diagram's visible time range in Mermaid syntax. While the stage is shown, it
    /// uses the range that the diagram would show. Fails if there is no run, or if that range has
    /// too many events.
    [[nodiscard]] Result<QString> toMermaid();

Q_SIGNALS:
    /// Asks the window to show the state of the run right after `moment`.
    void goToMomentRequested(quint64 moment);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct MousePress {
        QPointF position;
        bool isDragging = false;
    };

    /// Returns the accessible description that the canvas has while it shows the diagram.
    [[nodiscard]] static QString screenReaderDescription();
    void showFrame(const Snapshot &snapshot);
    void refresh();
    [[nodiscard]] Diagram layOutDiagram();
    void scrollBy(qreal pixels);
    void zoomBy(qreal factor);
    /// Returns true if the event was consumed and must not reach the canvas.
    bool handleMouseEvent(const QMouseEvent &event);
    bool handleKeyPress(const QKeyEvent &event);
    void handleClick(QPointF point);
    /// Selects the arrow's message, or its sender if the message was dropped at once. If the
    /// message is not in flight at the shown time, the window first goes to the moment at which it
    /// was sent.
    void selectMessageOfArrow(const Diagram::Arrow &arrow);
    void goToAdjacentEvent(bool isForward);
    void selectAdjacentLane(bool isNext);
    /// Describes what is at `point`: a message's arrow, or a waiting period that the diagram has
    /// folded into a narrow band. Returns "" elsewhere. Also returns "" for a message in flight,
    /// because the canvas describes such a message itself.
    [[nodiscard]] QString hoverWordsAt(QPointF point) const;
    [[nodiscard]] QString arrowWords(const Passage &passage) const;

    SessionLink *m_session;
    Selection *m_selection;
    ClusterCanvas *m_canvas;
    DiagramMaker m_diagramMaker;
    DiagramSource m_diagramSource;
    GestureReader m_gestureReader;
    std::optional<MousePress> m_mousePress;
};

} // namespace flotilla
