#pragma once

#include <utility>

#include <QObject>

#include <functional>

class QWidget;

namespace flotilla {

class MessageBar;
class RunNotes;
class SessionLink;

/// Knows whether a write of any run of this window is still due, whether by the session or by the
/// RunNotes. Both try their writes again by themselves.
class UnstoredWork : public QObject {
    Q_OBJECT

public:
    UnstoredWork(SessionLink *session, RunNotes *notes, QObject *parent);

    /// Returns why a write is still due, or "" if everything is stored.
    [[nodiscard]] QString why() const;
    [[nodiscard]] bool isOfCurrentRun() const;
    /// Tries all due writes now, and calls `then` from the event loop once their results are known.
    void retry(std::function<void()> then);
    /// Returns a notice that is shown while a write is due. It is a bar of its own, so that it
    /// replaces no offer such as "Restore it".
    [[nodiscard]] MessageBar *makeNotice(QWidget *parent);

Q_SIGNALS:
    /// Emitted when why() may have changed.
    void changed();

private:
    void finishRetry();

    SessionLink *m_session;
    RunNotes *m_notes;
    QString m_whyOfSession;
    bool m_isSessionsCurrentRunUnstored = false;
    std::function<void()> m_afterRetry; ///< Empty unless retry() waits for the session.
};

} // namespace flotilla
