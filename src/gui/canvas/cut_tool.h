#pragma once

#include "gui/base/key_claims.h"
#include "picture/theme.h"

#include <QLineF>
#include <QWidget>

#include <array>
#include <optional>
#include <vector>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Returns the ids of the servers on each side of `line`, which is treated as infinitely long.
/// `servers` holds their positions, indexed by id. Both lists are empty if all servers are on one
/// side.
[[nodiscard]] std::array<std::vector<NodeId>, 2>
serversOnEachSide(const QLineF &line, const std::vector<QPointF> &servers);

/// Partitions the cluster along a line that the user draws through it. While open, the tool covers
/// the canvas and proposes a line. The user can accept that line with a click, or rotate it with
/// the arrow keys.
class CutTool : public QWidget, public KeyClaimant {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    explicit CutTool(ClusterCanvas *canvas);

    void setTheme(const Theme &theme) { m_theme = theme; }
    void open();
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

Q_SIGNALS:
    void partitionRequested(const std::vector<std::vector<flotilla::NodeId>> &groups);
    void closed();
    /// Emitted when the tool has closed because the user turned to another control.
    void abandoned();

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
    /// Proposes a line that separates a group of adjacent servers on the ring from the others. The
    /// group begins at index `first`, modulo the number of servers.
    void proposeLine(int first);
    void cutAlongLine();
    [[nodiscard]] QToolButton *addButton(const QString &text, const char *name);
    [[nodiscard]] bool isOnCutLine(QPointF point) const;
    [[nodiscard]] QString sidesWords() const;

    ClusterCanvas *m_canvas;
    QToolButton *m_cutButton;
    QToolButton *m_cancelButton;
    /// Where the current click or drag with the left mouse button began; empty if there is none.
    std::optional<QPointF> m_pressPosition;
    Theme m_theme;
    QLineF m_cutLine;
    /// Index of the first server of the group that the proposed line cuts off.
    int m_firstCutOffServer = 0;
    bool m_isUserDrawingLine = false;
};

} // namespace flotilla
