#pragma once

#include "core/types.h"
#include "session/snapshot.h"

#include <QWidget>

#include <array>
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
    void setActions(QAction *playPause, QAction *step, QAction *follow, QAction *partition);
    /// After a change of type: the signs are as large as the letters, and the play button as wide as the
    /// widest of the words that it says.
    void fitButtons(const QStringList &playWords);
    /// What runs; show tells the rest.
    void showClock(const Snapshot &snapshot);
    void show(const Snapshot &snapshot);
    /// Another run has begun.
    void forgetOutcome();
    /// One notch of the slider up or down.
    void nudgeSpeed(int notches);
    /// To type a command in, for that server or for the one that the client knows.
    void focusSubmit(std::optional<flotilla::NodeId> server);

Q_SIGNALS:
    /// Esc was pressed in the field of the command.
    void left();
    void speedChosen(double speed);
    void submitted(flotilla::NodeId client, const QString &text,
                   std::optional<flotilla::NodeId> at);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] std::array<QWidget *, 9> givingWay() const;
    [[nodiscard]] int neededWidth();
    void showPlayWord(bool isShown);
    void limitClock(int width);
    void arrange();
    void arrangeSoon();
    /// For a command, if there is no room for its field.
    void askForCommand();
    void submit();
    void showSpeed(double chosen, double effective);
    void showClients(const ClusterView &view);
    void showOutcome(const ClusterView &view);

    std::unique_ptr<Ui::TransportBar> m_ui;
    QStringList m_chooserWords; ///< what the chooser offers now
    bool m_asked = false;       ///< something was submitted in this run
    bool m_isArranging = false;
    int m_playWidth = 0;  ///< pixels that the play button needs with its longest word
    int m_clockWidth = 0; ///< pixels that the whole clock needs; 0 before the first snapshot
};

} // namespace flotilla
