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
/// keeps the previous target, and adds a notice about the loss.
class ReloadTracker : public QObject {
    Q_OBJECT

public:
    ReloadTracker(SessionLink *session, const RunOpener *opener, const LessonPanel *lesson,
                  QObject *parent);

    /// Records what the log editor shows. Pass std::nullopt when that editor is hidden.
    void setEditedLogs(const std::optional<EditedLogs> &logs);
    void setShowsAssignment(bool showsAssignment);

Q_SIGNALS:
    /// Emitted when the first run is shown, and then whenever the target changes. The log editor
    /// can be used before that run is open; `hasRun` is false for those changes.
    void changed(const flotilla::ReloadTarget &target, bool hasRun);

private:
    void update();
    [[nodiscard]] QString lossWords() const;
    [[nodiscard]] std::optional<ReloadTarget> targetOfRun() const;

    const SessionLink *m_session;
    const RunOpener *m_opener;
    const LessonPanel *m_lesson;
    ReloadTarget m_runTarget;
    /// The log editor's content; empty while the editor is hidden, or if its text is too long.
    std::optional<EditedLogs> m_logs;
    std::optional<ReloadTarget> m_emitted;
    int m_openedRuns = 0;
    /// True once the log editor has been shown. The original start arguments then no longer count
    /// as the target, because a link among them could reopen an editor that the user has closed.
    bool m_hasShownLogs = false;
    bool m_showsAssignment = false;
    std::size_t m_firstPage =
        0; ///< The first page that this run has shown; 0 if it has shown none.
    bool m_hasTurnedPage = false; ///< True if this run has shown another page than m_firstPage.
    bool m_hasActed = false;  ///< True if the user has acted in this run, or edited its bookmarks.
    bool m_hasPlayed = false; ///< True if the live run's time has changed since the run was opened.
};

} // namespace flotilla
