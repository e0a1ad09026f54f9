#pragma once

#include "formats/input/run_link.h"
#include "gui/widgets/message_bar.h"
#include "session/snapshot.h"

#include <QObject>

#include <optional>

class QWidget;

namespace flotilla {

class Commands;
class RunOpener;
struct RunRecord;

/// Implements the commands "Copy link" and "Open link" for runs. In a built-in lesson, a copied
/// link opens that lesson at the current page. Otherwise, and if the run has left its lesson, it
/// opens the current run at the shown time.
class LinkCommands : public QObject {
    Q_OBJECT

public:
    /// Connects the two commands. Links lead to the web page `linkBaseUrl`, or to the desktop
    /// program if that address is empty.
    LinkCommands(Commands *commands, RunOpener *opener, QString linkBaseUrl, QWidget *window);

    /// Remembers the lesson and the time of `snapshot` for the next link, and enables "Copy link"
    /// if the run is deterministic. `snapshot` is the shown state, which may be in the history.
    /// `lessonPage` is the shown page of its lesson, from 1; 0 if no page describes that state.
    void showSnapshot(const Snapshot &snapshot, std::size_t lessonPage);
    /// Completes a pending "Copy link" command: copies a link to `run` to the clipboard, or reports
    /// why no link can be made. Returns false, and does nothing, if no such command is pending.
    [[nodiscard]] bool copyLinkIfRequested(const RunRecord &run);

Q_SIGNALS:
    /// Emitted when "Copy link" needs the run's recording. Pass the recording to
    /// copyLinkIfRequested().
    void recordingRequested();
    void noticeRequested(flotilla::MessageBar::Tone tone, const QString &text);

private:
    void copyLink();
    void copyLinkTo(const LinkTarget &target);
    void openLinkDialog();

    Commands *m_commands;
    RunOpener *m_opener;
    QString m_linkBaseUrl;
    QWidget *m_window;
    LessonStatePtr m_lesson; ///< The lesson of the shown run; null if there is no lesson.
    std::size_t m_lessonPage = 1;
    /// The shown time while the user looks at the history; empty while the live run is shown.
    std::optional<Instant> m_shownHistoryTime;
    /// The number of moments after the shown moment that have the same timestamp; 0 while live.
    int m_laterMoments = 0;
    bool m_isAwaitingRecording = false;
};

} // namespace flotilla
