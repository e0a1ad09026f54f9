#pragma once

#include <QObject>
#include <QTimer>

namespace flotilla {

class RunOpener;
class SessionLink;
struct Snapshot;

/// Plays a demonstration lesson automatically, with a short pause for reading on each page. When
/// the session is asked to pause, step or perform an action, for example, automatic playing stays
/// off until the next start().
class DemoAutoPlayer : public QObject {
public:
    DemoAutoPlayer(SessionLink *session, const RunOpener *opener, QObject *parent);

    /// Turns automatic playing on. Call it after requesting that a demonstration be opened.
    void start();
    void stop();

private:
    void handleSnapshot(const Snapshot &snapshot);

    const RunOpener *m_opener;
    QTimer m_readingPauseTimer;
    bool m_isAutoPlaying = false;
};

} // namespace flotilla
