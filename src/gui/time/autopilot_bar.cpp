#include "gui/time/autopilot_bar.h"

#include "ui_autopilot_bar.h"

#include <QAction>
#include <QSignalBlocker>

namespace flotilla {

AutopilotBar::AutopilotBar(SessionLink *session, QAction *toggle, QWidget *parent)
    : QFrame(parent), m_ui(std::make_unique<Ui::AutopilotBar>()), m_toggle(toggle), m_rest(this)
{
    m_ui->setupUi(this);
    for (FigureBox *box : {m_ui->rateBox, m_ui->seedBox})
        m_rest.watch(box);
    connect(&m_rest, &EditRest::settled, this, [this, session] {
        if (m_shown.on)
            Q_EMIT session->autopilotRequested(chosen(true));
    });
    connect(m_ui->stopButton, &QPushButton::clicked, this, [this, session] {
        m_rest.forget();
        Q_EMIT session->autopilotRequested(chosen(false));
    });
    connect(toggle, &QAction::triggered, this, [session](bool on) {
        Autopilot autopilot = session->shown().autopilot; // with the rate and the seed that are set
        autopilot.on = on;
        Q_EMIT session->autopilotRequested(autopilot);
    });
    connect(session, &SessionLink::textsChanged, this, &AutopilotBar::show);
    hide();
}

AutopilotBar::~AutopilotBar() = default;

void AutopilotBar::show(const Snapshot &snapshot)
{
    const Autopilot &now = snapshot.autopilot;
    m_toggle->setEnabled(snapshot.view != nullptr);
    m_toggle->setChecked(now.on);
    setVisible(now.on && snapshot.view);
    if (m_rest.isPending() || now == m_shown)
        return;
    m_shown = now;
    const QSignalBlocker rateQuiet(m_ui->rateBox);
    const QSignalBlocker seedQuiet(m_ui->seedBox);
    m_ui->rateBox->showValue(now.faultsPerSecond);
    m_ui->seedBox->showValue(static_cast<double>(now.seed));
}

Autopilot AutopilotBar::chosen(bool on) const
{
    return {on, m_ui->rateBox->value(), static_cast<std::uint64_t>(m_ui->seedBox->value())};
}

} // namespace flotilla
