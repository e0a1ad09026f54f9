#include "gui/files/run_notes.h"

#include <QFileInfo>

#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kNotesRetryPause{1};

QString notesKeyOf(const QString &folder)
{
    return folder.isEmpty() ? folder : QDir::cleanPath(QFileInfo(folder).absoluteFilePath());
}

} // namespace

RunNotes::RunNotes(QObject *parent) : QObject(parent)
{
    m_retryTimer.setSingleShot(true);
    m_retryTimer.callOnTimeout(this, &RunNotes::writeDue);
}

void RunNotes::begin(const QString &folder, const RunSetup &setup)
{
    // Forget the stored runs, since the folder of one of them may now hold a new run.
    std::erase_if(m_runs, [](const auto &run) { return run.second.due.empty(); });
    m_folder = notesKeyOf(folder);
    if (!folder.isEmpty())
        QDir().mkpath(folder);
    set(Part::Setup, [setup](const RunDirectory &directory) { return directory.create(setup); });
}

void RunNotes::setTitle(const QString &title, bool isOwn)
{
    set(Part::Title,
        [=](const RunDirectory &directory) { return directory.setTitle(title, isOwn); });
}

void RunNotes::setProgress(Instant end, const StoredView &view)
{
    m_runs[m_folder].latestWrites.erase(Part::View); // It would write an older view afterwards.
    set(Part::Progress,
        [=](const RunDirectory &directory) { return directory.setProgress(end, view); });
}

void RunNotes::setView(const StoredView &view)
{
    set(Part::View, [view](const RunDirectory &directory) { return directory.setView(view); });
}

void RunNotes::setBookmarks(const std::vector<RunBookmark> &bookmarks)
{
    m_runs[m_folder].bookmarks = bookmarks;
    set(Part::Bookmarks,
        [bookmarks](const RunDirectory &directory) { return directory.setBookmarks(bookmarks); });
}

std::vector<RunBookmark> RunNotes::bookmarksOf(const QString &folder) const
{
    const auto run = m_runs.find(notesKeyOf(folder));
    return run != m_runs.end() && run->second.due.contains(Part::Bookmarks)
               ? run->second.bookmarks
               : RunDirectory(folder).bookmarks();
}

bool RunNotes::isCurrentRunUnstored() const
{
    const auto run = m_runs.find(m_folder);
    return run != m_runs.end() && !run->second.due.empty();
}

void RunNotes::set(Part part, Write write)
{
    if (m_folder.isEmpty())
        return;
    Run &run = m_runs[m_folder];
    run.latestWrites[part] = std::move(write);
    run.due.insert(part);
    writeDue();
}

void RunNotes::writeDue()
{
    QString why;
    for (auto &[folder, run] : m_runs)
        if (const QString own = writeDuePartsOf(run, folder);
            !own.isEmpty() && (why.isEmpty() || folder == m_folder))
            why = own;
    if (!why.isEmpty())
        m_retryTimer.start(kNotesRetryPause);
    if (std::exchange(m_why, why) != why)
        Q_EMIT unstoredChanged();
}

QString RunNotes::writeDuePartsOf(Run &run, const QString &folder)
{
    if (run.due.empty())
        return {};
    if (!QFileInfo(folder).isDir())
        return tr("the folder %1 is gone").arg(QDir::toNativeSeparators(folder));
    const RunDirectory directory(folder);
    if (!directory.lastPlayed().isValid()) // run.ini is new, or another program has deleted it.
        for (const auto &[part, write] : run.latestWrites)
            run.due.insert(part);
    for (const auto &[part, write] : run.latestWrites) {
        if (run.due.contains(part))
            if (const auto saved = write(directory); !saved)
                return QString::fromStdString(saved.error().message);
        run.due.erase(part);
    }
    run.due.clear();
    return {};
}

} // namespace flotilla
