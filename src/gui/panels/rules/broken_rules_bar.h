#pragma once

#include "gui/input/commands.h"
#include "session/session_link.h"

#include <QFrame>

class QLabel;

namespace flotilla {

/// A notice that a rule of Raft is off, as long as it is.
class BrokenRulesBar : public QFrame {
    Q_OBJECT

public:
    BrokenRulesBar(const SessionLink *session, const Commands *commands, QWidget *parent);

private:
    void show(const Snapshot &snapshot);

    QLabel *m_text;
    QWidget *m_buttons;
};

} // namespace flotilla
