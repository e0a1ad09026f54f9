#pragma once

#include "core/types.h"
#include "session/session_link.h"

#include <QWidget>

#include <memory>
#include <optional>

namespace flotilla {

class Commands;
class Selection;
class Typing;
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

    /// Shows the run of this session from now on. The field sends through the client that was selected last,
    /// or else through the first one.
    void follow(SessionLink *session, const Commands *commands, const Selection *selection);
    /// After a change of type: the signs are as large as the letters, and the play button as wide as the
    /// widest of the words that it says.
    void fitButtons(const QStringList &playWords);
    /// Goes to the field. The next command is sent to that server first; empty: as the client knows best.
    void focusSubmit(std::optional<flotilla::NodeId> server);

Q_SIGNALS:
    /// Emitted when the keys are for the stage again: after a command, Esc in the field, or a
    /// click on Play or Step.
    void left();
    void speedChosen(double speed);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showClock(const Snapshot &snapshot);
    void show(const Snapshot &snapshot);
    void arrange();
    void submit();
    void showPrompt();

    std::unique_ptr<Ui::TransportBar> m_ui;
    QStringList m_playWords;
    SessionLink *m_session = nullptr;
    const Commands *m_commands = nullptr;
    Typing *m_typing = nullptr;
    std::optional<NodeId> m_client; ///< that was selected last
    std::optional<NodeId> m_server; ///< that gets the next command first
};

} // namespace flotilla
