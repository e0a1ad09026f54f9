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

/// "Copy link" and "Open link": a link opens the lesson or the run that is shown, at the time that is shown.
class LinkCommands : public QObject {
    Q_OBJECT

public:
    /// page: address of the web page that links lead to; if it is empty, they lead to the desktop program.
    LinkCommands(Commands *commands, RunOpener *opener, QString linkBaseUrl, QWidget *window);

    /// snapshot: as it is shown, which may be a time of the history.
    void showSnapshot(const Snapshot &snapshot);
    /// Makes the link of a run. False if no link was asked for.
    [[nodiscard]] bool copyLinkIfRequested(const RunRecord &run);

Q_SIGNALS:
    /// To be answered by take().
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
    LessonStatePtr m_lesson;                   ///< of the run that is shown; may be null
    std::optional<Instant> m_shownHistoryTime; ///< the time of the history that is shown
    bool m_isAwaitingRecording = false;
};

} // namespace flotilla
