#pragma once

#include <QFrame>

namespace flotilla {

class Commands;

/// The ways to begin, shown above the events until time has run: let it run, or take the first lesson.
class StartCard : public QFrame {
    Q_OBJECT

public:
    StartCard(const Commands *commands, QWidget *parent);

Q_SIGNALS:
    void lessonRequested();
};

} // namespace flotilla
