#pragma once

#include "scenario/recording.h"
#include "session/run_request.h"

#include <QObject>
#include <QPointer>
#include <QThread>

#include <vector>

namespace flotilla {

class MainWindow;
class Playback;

/// The conductor's thread with the run on it. Nothing but queued calls and values goes between it and the
/// window, so that neither ever waits for the other.
class Conductor : public QObject {
    Q_OBJECT

public:
    explicit Conductor(QObject *parent = nullptr);
    /// Ends the run and waits until its threads, sockets and files are closed.
    ~Conductor() override;

    /// The window's wishes go to the run from now on, and the run's facts to the window.
    void serve(MainWindow &window);

    /// Has the run so far written down, with these; recorded() brings it.
    void record(const std::vector<flotilla::RunBookmark> &bookmarks);

Q_SIGNALS:
    /// Comes from the conductor's thread.
    void recorded(const flotilla::RunRecord &run);

private:
    /// The stage of other servers than the built-in ones.
    struct Guest {
        StageMaker::weak_type maker;
        std::unique_ptr<Stage> stage;
    };
    /// Opens a run on its stage; on the conductor's thread.
    void open(const RunRequest &request, const QPointer<MainWindow> &window);

    QThread m_thread;
    Playback *m_playback; ///< lives and dies on the thread
    // Used on the thread only:
    Stage *m_stage;              ///< that the window shows
    std::vector<Guest> m_guests; ///< paused unless they are shown; the window can return to them
};

} // namespace flotilla
