#pragma once

#include "picture/theme.h"

#include <QLineF>
#include <QWidget>

#include <array>
#include <optional>
#include <vector>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Returns the servers on each side of a line, by their place in the list; two empty lists if one side has
/// none. Only the direction of the line counts, not its length.
[[nodiscard]] std::array<std::vector<NodeId>, 2>
serversOnEachSide(const QLineF &line, const std::vector<QPointF> &servers);

/// Partitions the cluster along a line that the user draws through it. It covers the canvas while it is
/// open, and proposes a line that a click accepts and keys can turn.
class CutTool : public QWidget {
    Q_OBJECT

public:
    /// The canvas's child.
    explicit CutTool(ClusterCanvas *canvas);

    void setTheme(const Theme &theme) { m_theme = theme; }
    void open();

Q_SIGNALS:
    void partitionRequested(const std::vector<std::vector<flotilla::NodeId>> &groups);
    void closed();

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    [[nodiscard]] std::vector<QPointF> serverCentres() const;
    /// Puts the line between some neighbours on the ring and the other servers.
    void proposeLine(int first);
    void cutAlongLine();
    [[nodiscard]] QToolButton *addButton(const QString &text, const char *name);
    [[nodiscard]] bool isOnCutLine(QPointF point) const;
    [[nodiscard]] QString sidesWords() const;

    ClusterCanvas *m_canvas;
    QToolButton *m_cutButton;
    QToolButton *m_cancelButton;
    std::optional<QPointF> m_pressPosition; ///< where the mouse button went down
    Theme m_theme;
    QLineF m_cutLine;
    int m_firstCutOffServer = 0; ///< of the neighbours on one side of the proposed line
    bool m_isUserDrawingLine = false;
};

} // namespace flotilla
