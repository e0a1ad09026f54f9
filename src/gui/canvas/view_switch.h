#pragma once

#include <QObject>

class QAction;
class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Shows the buttons "Stage" and "Messages" beside the headline, which switch between the stage and
/// the space-time diagram. A narrow canvas shows only the button for the other view, in its footer,
/// if it fits. There are no buttons if the run does not support the diagram.
class ViewSwitch : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    explicit ViewSwitch(ClusterCanvas *canvas);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QToolButton *addButton(const QString &text, bool showsMessages);
    /// Reserves space for the buttons in the canvas's layout, and then places them.
    void reserveSpace();
    void placeButtons();

    ClusterCanvas *m_canvas;
    QAction *m_showDiagramAction;
    QToolButton *m_stageButton;
    QToolButton *m_messagesButton;
};

} // namespace flotilla
