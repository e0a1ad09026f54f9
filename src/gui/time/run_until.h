#pragma once

#include "gui/commands.h"
#include "gui/time/time_search.h"
#include "session/session_link.h"

#include <QObject>

#include <memory>

namespace flotilla {

class TimeCursor;
class UntilBar;

/// "Run until": from the condition that is typed to the instant at which it first holds.
///
/// Who looks back finds it in what was recorded, from the instant that is shown; only behind its end
/// the servers go on.
class RunUntil : public QObject {
    Q_OBJECT

public:
    RunUntil(SessionLink *session, Commands *commands, TimeCursor *cursor, UntilBar *bar,
             QObject *parent);

private:
    void beginRun();
    void show(const Snapshot &seen);
    void showReached(Instant at, Duration after);
    void updateCancel();
    void begin(const QString &condition);
    void cancel();
    void runOn();
    void finish(quint64 moment);
    void tellHolds(Instant at, Duration after);

    SessionLink *m_session;
    Commands *m_commands;
    TimeCursor *m_cursor;
    UntilBar *m_bar;
    TimeSearch m_search;
    StopCondition m_stop; ///< the last one
    Instant m_from;                   ///< where the search began
    bool m_runs = false;              ///< the servers run to it
};

} // namespace flotilla
