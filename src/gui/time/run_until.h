#pragma once

#include "gui/input/commands.h"
#include "session/session_link.h"

#include <QObject>
#include <QTimer>

#include <cstdint>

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
    /// Looks through a little more of the history, so that the window goes on.
    void searchOn();
    void tellHolds(Instant at, Duration after);

    SessionLink *m_session;
    Commands *m_commands;
    TimeCursor *m_cursor;
    UntilBar *m_bar;
    StopCondition m_stop;     ///< the last one
    QTimer m_search;          ///< active while the history is searched
    Timeline m_searched;      ///< as it was when the search began
    Instant m_from;           ///< where it began
    std::uint64_t m_next = 0; ///< the moment that it looks at next
    bool m_runs = false;      ///< the servers run to the condition
};

} // namespace flotilla
