#pragma once

#include <QObject>
#include <QTimer>

namespace flotilla {

class RunOpener;
class SessionLink;
struct Snapshot;

/// Plays a demonstration from its first page to its last, with a pause on each for reading. It
/// stops for good when the user takes over.
class DemoAutoPlayer : public QObject {
public:
    DemoAutoPlayer(SessionLink *session, const RunOpener *opener, QObject *parent);

    /// To be called when a demonstration has been requested.
    void start();
    void stop();

private:
    void handleSnapshot(const Snapshot &snapshot);

    const RunOpener *m_opener;
    QTimer m_readingPauseTimer;
    bool m_isAutoPlaying = false;
};

} // namespace flotilla
