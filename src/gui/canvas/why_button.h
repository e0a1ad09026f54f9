#pragma once

#include "gui/selection.h"
#include "session/snapshot.h"

#include <QTimer>
#include <QToolButton>

#include <functional>

namespace flotilla {

class ClusterCanvas;

/// The question that can be asked about what is pointed at or chosen, as a button: "Why does C1 wait?"
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    using Seen = std::function<const Snapshot &()>;
    /// The canvas's child. seen: returns what the window shows.
    WhyButton(Selection *selection, ClusterCanvas *canvas, Seen seen);

    /// Another run has begun.
    void forget();
    /// Asks again if the thing that the question is about has changed.
    void refresh();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void offer();
    void offerAbout(const WhyHit &about);
    void ask();
    void place();

    Selection *m_selection;
    ClusterCanvas *m_canvas;
    Seen m_seen;
    WhyHit m_about;
    QString m_state; ///< of the thing that it is about, as far as the question names it
    QTimer m_rest;   ///< the mouse passes over many things on its way to the button
};

} // namespace flotilla
