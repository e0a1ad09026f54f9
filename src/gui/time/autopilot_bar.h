#pragma once

#include "gui/widgets/edit_rest.h"
#include "session/snapshot.h"

#include <QFrame>

#include <memory>

namespace flotilla {

namespace Ui {
class AutopilotBar;
}

/// A notice while the autopilot is on: says so, and sets its rate and its seed.
class AutopilotBar : public QFrame {
    Q_OBJECT

public:
    explicit AutopilotBar(QWidget *parent = nullptr);
    ~AutopilotBar() override;

    void show(const Snapshot &snapshot);

Q_SIGNALS:
    void autopilotChosen(const flotilla::Autopilot &autopilot);

private:
    [[nodiscard]] Autopilot chosen(bool on) const;

    std::unique_ptr<Ui::AutopilotBar> m_ui;
    EditRest m_rest;
    Autopilot m_shown;
};

} // namespace flotilla
