#pragma once

#include <QObject>

class QAction;
class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// The buttons "Stage" and "Messages" beside the headline. A narrow stage has only the one that
/// leads to the other view, at its foot.
class ViewSwitch : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
    explicit ViewSwitch(ClusterCanvas *canvas);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QToolButton *addButton(const QString &text, bool showsMessages);
    /// Asks the canvas for room.
    void reserveSpace();
    void placeButtons();

    ClusterCanvas *m_canvas;
    QAction *m_showDiagramAction;
    QToolButton *m_stageButton;
    QToolButton *m_messagesButton;
};

} // namespace flotilla
