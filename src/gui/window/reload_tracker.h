#pragma once

#include "gui/files/reload_target.h"

#include <QObject>

#include <optional>

namespace flotilla {

class LessonPanel;
class RunOpener;
class SessionLink;

/// Follows what the window shows, and keeps a ReloadTarget for it. If the shown run cannot be
/// opened again, as with a trace from a file, the previous target stays.
class ReloadTracker : public QObject {
    Q_OBJECT

public:
    ReloadTracker(SessionLink *session, const RunOpener *opener, const LessonPanel *lesson,
                  QObject *parent);

    /// Sets the text of the log editor while that editor is shown. Pass nothing when it is hidden.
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
    QString m_logsLink; ///< A link to the edited logs; empty while the editor is hidden.
    std::optional<ReloadTarget> m_emitted;
    int m_openedRuns = 0;
    /// True once the log editor was shown. A link that has opened it must not open it again.
    bool m_hasShownLogs = false;
    bool m_hasActed = false;  ///< True if the user has acted in the run, or added a bookmark.
    bool m_hasPlayed = false; ///< True if the live run has moved on since it was opened.
};

} // namespace flotilla
