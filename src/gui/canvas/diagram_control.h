#pragma once

#include <utility>

#include "gui/gesture.h"
#include "gui/selection.h"
#include "picture/diagram/diagram.h"
#include "session/session_link.h"

#include <QObject>

class QKeyEvent;
class QMouseEvent;

namespace flotilla {

class ClusterCanvas;

/// Shows the messages over time on the canvas, while the command for that is checked.
///
/// Servers, clients and messages in flight are handled by the canvas, as on the stage. This class
/// adds the input that concerns time: scrolling, zooming, and going to another event.
class DiagramControl : public QObject {
    Q_OBJECT

public:
    /// The canvas's child. Make it after StageController, which gives the canvas each frame.
    DiagramControl(SessionLink *session, Selection *selection, ClusterCanvas *canvas);

    /// Returns what the diagram shows; empty while the stage is shown.
    [[nodiscard]] std::optional<DiagramSource> shown() const;
    /// Returns the part in sight as a Mermaid diagram; on the stage, the part that would be in sight.
    [[nodiscard]] Result<QString> toMermaid();

Q_SIGNALS:
    /// Asks the window to show the run right after this moment.
    void goToMomentRequested(quint64 moment);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct MousePress {
        QPointF position;
        bool isDragging = false;
    };

    /// Returns what a screen reader says of the canvas.
    [[nodiscard]] static QString screenReaderDescription();
    void showFrame(const Snapshot &snapshot);
    void refresh();
    [[nodiscard]] Diagram layOutDiagram();
    void scrollBy(qreal pixels);
    void zoomBy(qreal factor);
    /// Returns true if the canvas is not to get the event.
    bool handleMouseEvent(const QMouseEvent &event);
    bool handleKeyPress(const QKeyEvent &event);
    void handleClick(QPointF point);
    /// Goes to a time at which the message is in flight, and selects it.
    void selectMessageOfArrow(const Diagram::Arrow &arrow);
    void goToAdjacentEvent(bool isForward);
    void selectAdjacentLane(bool isNext);
    /// Returns words for the message or fold at a point.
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
