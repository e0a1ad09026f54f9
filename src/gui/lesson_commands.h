#pragma once

#include "player/stop_condition.h"

#include <QObject>

class QMenu;

namespace flotilla {

class Commands;
class Docks;
class RunOpener;
class TimeCursor;

/// Opens lessons, from the menu and the first screen too, and passes on what their panel asks of the run.
class LessonCommands : public QObject {
    Q_OBJECT

public:
    /// menu: gets an entry for each lesson.
    LessonCommands(Commands *commands, Docks *docks, RunOpener *opener, TimeCursor *cursor,
                   QMenu *menu);

    void openFirst();

Q_SIGNALS:
    // Of the servers:
    void playRequested();
    void helpRequested();
    void runToRequested(const flotilla::StopCondition &goal);
    void goToBranchRequested(int id);

private:
    void skipAhead();

    Docks *m_docks;
};

} // namespace flotilla
