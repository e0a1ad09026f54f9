#pragma once

#include <QThread>

namespace flotilla {

class Session;
class SessionLink;

/// Runs a Session on its own thread. The session and the window exchange queued calls and values,
/// so a request does not block the window.
class SessionThread {
public:
    SessionThread();
    /// Ends the run, and waits until its threads, sockets and files are closed.
    ~SessionThread();
    SessionThread(const SessionThread &) = delete;
    SessionThread &operator=(const SessionThread &) = delete;

    /// Connects the window's requests to the session, and the session's signals to the window.
    void serve(SessionLink &link);

private:
    QThread m_thread;
    Session *m_session; ///< Lives in m_thread, and is deleted there.
};

} // namespace flotilla
