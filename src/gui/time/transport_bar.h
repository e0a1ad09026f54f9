#pragma once

#include "core/types.h"
#include "session/snapshot.h"

#include <QWidget>

#include <memory>
#include <optional>

class QAction;

namespace flotilla {

namespace Ui {
class TransportBar;
}

/// The head of the window: play, step, speed, the virtual clock, and the field that
/// commands are submitted in.
class TransportBar : public QWidget {
    Q_OBJECT

public:
    explicit TransportBar(QWidget *parent = nullptr);
    ~TransportBar() override;

    /// The window's own commands, shown here as buttons.
    void setActions(QAction *playPause, QAction *step);
    /// After a change of type: the signs are as large as the letters, and the play button as wide as the
    /// widest of the words that it says.
    void fitButtons(const QStringList &playWords);
    /// What runs; show tells the rest.
    void showClock(const Snapshot &snapshot);
    void show(const Snapshot &snapshot);
    void beginRun();
    /// One notch of the slider up or down.
    void nudgeSpeed(int notches);
    /// Goes to the field. The next command is sent to that server first; empty: as the client knows best.
    void focusSubmit(std::optional<flotilla::NodeId> server);

Q_SIGNALS:
    /// Emitted when the keys are for the stage again: after Esc in the field, or a click on Play or Step.
    void left();
    void speedChosen(double speed);
    void submitted(flotilla::NodeId client, const QString &text,
                   std::optional<flotilla::NodeId> at);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    void submit();
    void showSpeed(double chosen, double effective);
    void showPrompt();

    std::unique_ptr<Ui::TransportBar> m_ui;
    QStringList m_playWords;
    std::shared_ptr<const ClusterView> m_view;
    std::optional<NodeId> m_server; ///< that gets the next command first
    bool m_takesCommands = false;
};

} // namespace flotilla
