#pragma once

#include "core/types.h"

#include <QElapsedTimer>
#include <QObject>

#include <cstdint>

namespace flotilla {

class MainWindow;

/// What the bench asks of the window: `flotilla --measure FILE` plays the scenario at the wall clock's
/// pace with the autopilot on, pauses, simulates a run of a million events and scrubs it. It prints as JSON how
/// many frames per second it drew, the CPU time that it took and the speed of the simulation, and closes.
class WindowMeasure : public QObject {
    Q_OBJECT

public:
    /// Begins with the first frame that the window draws.
    explicit WindowMeasure(MainWindow &window);

private:
    void begin();
    void startRound();
    void endRound();
    void startIdle();
    void endIdle();
    void startScrub();
    void scrub();
    void tell();

    MainWindow &m_window;
    bool m_begun = false;
    int m_rounds = 0;
    int m_frames = 0; ///< of this round
    QElapsedTimer m_wall;
    double m_cpuBefore = 0;       ///< in milliseconds, as all that follows
    double m_framesPerSecond = 0; ///< in the best round
    double m_frameMillis = 0;     ///< CPU of the window's thread a frame, in the best round
    double m_idleMillis = 0;      ///< CPU of the whole program a second while it is paused
    double m_eventsPerSecond = 0; ///< of the simulation, in the best round
    bool m_scrubs = false;
    Instant m_end;            ///< of the long run
    double m_scrubFrames = 0; ///< a second, in the best round
};

/// Plays the run in steps and in real time, prints the program's CPU time per frame for both as JSON,
/// in milliseconds, and closes the window.
void measurePlay(MainWindow &window);

/// Writes to three etcd members for a minute, prints the numbers of writes and frames as JSON, and closes the window.
void measureWithEtcd(MainWindow &window);

} // namespace flotilla
