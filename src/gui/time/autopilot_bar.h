#pragma once

#include "gui/widgets/edit_rest.h"
#include "session/session_link.h"

#include <QFrame>

#include <memory>

class QAction;

namespace flotilla {

namespace Ui {
class AutopilotBar;
}

/// A notice while the autopilot is on: says so, and sets its rate and its seed.
class AutopilotBar : public QFrame {
    Q_OBJECT

public:
    /// toggle: the command that turns the autopilot on and off.
    AutopilotBar(SessionLink *session, QAction *toggle, QWidget *parent);
    ~AutopilotBar() override;

private:
    void show(const Snapshot &snapshot);
    [[nodiscard]] Autopilot chosen(bool on) const;

    std::unique_ptr<Ui::AutopilotBar> m_ui;
    QAction *m_toggle;
    EditRest m_rest;
    Autopilot m_shown;
};

} // namespace flotilla
