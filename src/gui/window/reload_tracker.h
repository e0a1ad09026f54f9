#pragma once

#include "gui/files/reload_target.h"

#include <QObject>

#include <optional>

namespace flotilla {

class LessonPanel;
class RunOpener;
class SessionLink;

/// Tracks what the window shows, and computes the ReloadTarget that restores it after a reload of
/// the web page. If the shown run cannot be reopened, such as a trace from a file, the tracker
/// keeps the previous target.
class ReloadTracker : public QObject {
    Q_OBJECT

public:
    ReloadTracker(SessionLink *session, const RunOpener *opener, const LessonPanel *lesson,
                  QObject *parent);

    /// Records the text that the log editor shows. Pass std::nullopt when that editor is hidden.
    void setEditedLogs(const std::optional<QString> &text);

Q_SIGNALS:
    /// Emitted when the first run is shown, and then whenever the target changes.
    void changed(const flotilla::ReloadTarget &target);

private:
    void update();
    [[nodiscard]] std::optional<ReloadTarget> targetOfRun() const;

    const SessionLink *m_session;
    const RunOpener *m_opener;
    const LessonPanel *m_lesson;
    ReloadTarget m_runTarget;
    /// A link that encodes the log editor's text; empty while the editor is hidden, or if no link
    /// can be made of the text.
    QString m_logsLink;
    std::optional<ReloadTarget> m_emitted;
    int m_openedRuns = 0;
    /// True once the log editor has been shown. The original start arguments then no longer count
    /// as the target, because a link among them could reopen an editor that the user has closed.
    bool m_hasShownLogs = false;
    bool m_hasActed = false;  ///< True if the user has acted in this run, or edited its bookmarks.
    bool m_hasPlayed = false; ///< True if the live run's time has changed since the run was opened.
};

} // namespace flotilla
