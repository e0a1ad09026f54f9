#include "gui/files/file_commands.h"

#include "formats/input/file_kind.h"
#include "formats/input/run_link.h"
#include "formats/scenario/recording.h"
#include "gui/base/application_events.h"
#include "gui/base/clipboard.h"
#include "gui/files/errand.h"
#include "gui/files/film_dialog.h"
#include "gui/files/new_cluster_dialog.h"
#include "gui/files/past_runs_menu.h"
#include "gui/files/recent_files.h"
#include "gui/files/run_opener.h"
#include "gui/files/saved_run_file.h"
#include "gui/files/test_list.h"
#include "gui/input/commands.h"
#include "gui/time/branch_words.h"
#include "practice/assignment.h"
#include "session/backend/backend_request.h"
#include "session/backend/trace_file.h"

#include <QAbstractButton>
#include <QDir>
#include <QFileInfo>
#include <QMainWindow>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QUrl>

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

namespace flotilla {

namespace {

constexpr int kScales[] = {1, 2, 4};

constexpr QLatin1StringView kLastFolderKey("folder");

/// Without what a file's name can't have on some system.
QString asFileName(QString text)
{
    static const QRegularExpression bad(QStringLiteral("[\\x00-\\x1f<>:\"/\\\\|?*]+"));
    text = text.replace(bad, QStringLiteral(" ")).simplified().left(80);
    while (text.endsWith(u'.'))
        text.chop(1);
    return text;
}

/// The files among what is dropped, and links to Flotilla.
QStringList droppedOn(const QMimeData &mime)
{
    QStringList names;
    for (const QUrl &url : mime.urls())
        if (url.isLocalFile())
            names << url.toLocalFile();
        else if (url.hasFragment())
            names << QString::fromLatin1(url.toEncoded());
    return names;
}

/// A lesson can be opened again.
bool needsTraceToBeKept(const Snapshot &live)
{
    return live.view && live.can.clock == Capabilities::Clock::Slowed && !live.isLesson();
}

} // namespace

FileCommands::FileCommands(SessionLink *session, Commands *commands, RunOpener *opener,
                           std::function<Picture()> picture, QMainWindow *window)
    : QObject(window), m_session(session), m_commands(commands), m_opener(opener),
      m_recent(new RecentFiles(window)), m_tests(new TestList(window)),
      m_chooser(FileChooser::make(window)), m_picture(std::move(picture)), m_window(window)
{
    const auto when = [this](CommandId command, auto slot) {
        m_commands->when(command, this, [this, command, slot] {
            if (!m_commands->isDiverted(command))
                slot();
        });
    };
    when(CommandId::NewCluster, [this] { chooseCluster(); });
    when(CommandId::OpenFile, [this] { chooseFile(); });
    when(CommandId::OpenAssignment, [this] { chooseAssignment(); });
    when(CommandId::SaveRun, [this] { saveRun(); });
    when(CommandId::ExportPicture, [this] { choosePicture(); });
    when(CommandId::ExportFilm, [this] { showFilmDialog(); });
    when(CommandId::CopyPicture, [this] { copyPicture(); });
    connect(m_opener, &RunOpener::fileNamed, this, &FileCommands::open);
    connect(m_opener, &RunOpener::ended, this, [this] { m_savedName.clear(); });
    connect(m_recent, &RecentFiles::chosen, this, &FileCommands::open);
    connect(m_tests, &TestList::chosen, this, &FileCommands::open);
    connect(m_tests, &TestList::failed, this, [this](const QString &why) {
        m_opener->openAny();
        Q_EMIT told(MessageBar::Tone::Problem, why);
    });
    when(CommandId::DivergedLogs, [this] {
        m_opener->openScenario(QStringLiteral(":/flotilla/scenarios/figure-7.flotilla"));
    });
    when(CommandId::PreviousRun, [this] {
        if (!m_commands->isDiverted(CommandId::PreviousRun))
            m_opener->goBack();
    });
    auto *menu = commands->topMenuOf(CommandId::PreviousRun);
    QMenu *runs = new PastRunsMenu(opener, window);
    for (QMenu *each : {m_recent->menu(), runs, builtInScenarios()})
        menu->insertMenu((*commands)[CommandId::PreviousRun], each);
    m_recent->menu()->menuAction()->setVisible(m_chooser->hasDisk());
    (*commands)[CommandId::Quit]->setVisible(m_chooser->hasDisk()); // the browser has its own
    connect(session, &SessionLink::saved, this, &FileCommands::endSaving);
    watchUnsavedActions();
    connect(&ApplicationEvents::instance(), &ApplicationEvents::fileOpenRequested, this,
            [this](const QString &fileOrLink) { open(fileOrLink); });
}

QMenu *FileCommands::builtInScenarios()
{
    auto *menu = new QMenu(tr("Open a &built-in scenario"), m_window);
    menu->setObjectName(QStringLiteral("menuScenarios"));
    const std::pair<const char *, QString> scenarios[] = {
        {"walkthrough", tr("Walkthrough of Raft")},
        {"take-over", tr("Another server takes over")},
        {"partition", tr("A partition")},
        {"split-vote", tr("A split vote")},
        {"lossy", tr("A network that drops messages")},
        {"figure-7", tr("Figure 7: logs are repaired")},
        {"figure-8-d", tr("Figure 8 (d): an entry on a majority is lost")},
        {"figure-8-e", tr("Figure 8 (e): an entry on a majority is committed")},
        {"wan-one-down", tr("Across a continent, with one server down")},
        {"wan-two-down", tr("Across a continent, with two servers down")}};
    for (const auto &[name, title] : scenarios) {
        const QString path =
            QStringLiteral(":/flotilla/scenarios/%1.flotilla").arg(QLatin1StringView(name));
        connect(menu->addAction(title), &QAction::triggered, m_opener,
                [this, path] { m_opener->openScenario(path); });
    }
    return menu;
}

void FileCommands::showSnapshot(const Snapshot &snapshot)
{
    for (const CommandId command :
         {CommandId::SaveRun, CommandId::ExportPicture, CommandId::CopyPicture, CommandId::CopyMermaid,
          CommandId::ExportFilm, CommandId::ExportSlides})
        (*m_commands)[command]->setEnabled(snapshot.view != nullptr);
    if (!m_commands->isDiverted(CommandId::PreviousRun)) {
        (*m_commands)[CommandId::PreviousRun]->setEnabled(m_opener->canGoBack());
        (*m_commands)[CommandId::PreviousRun]->setText(m_opener->wayBack());
    }
    m_servers = snapshot.view ? snapshot.view->servers.size() : 0;
    m_timeline = snapshot.timeline;
    m_violations = snapshot.violations;
    m_shownBookmarks = snapshot.bookmarks;
    m_speed = snapshot.playsSteps() ? 0 : snapshot.speed;
    m_repeats = snapshot.can.repeats;
    m_isTrace = !snapshot.traceFile.isEmpty();
}

void FileCommands::chooseCluster()
{
    auto *dialog = new NewClusterDialog(m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &NewClusterDialog::chosen, m_opener, &RunOpener::openSetup);
    dialog->open();
}

void FileCommands::changeServerCount(int by)
{
    // Pressed twice, it counts from the run that is being opened.
    const std::size_t now = m_opener->isOpening() ? m_opener->setup().servers.size() : m_servers;
    if (m_servers > 0)
        m_opener->openResized(static_cast<std::size_t>(std::max(1, static_cast<int>(now) + by)));
}

void FileCommands::chooseFile()
{
    m_chooser->chooseToRead(
        {tr("Open a scenario, a saved run or a trace"),
         {tr("Scenarios, runs, traces and assignments (*.flotilla *.ndjson *.raft *.assignment "
             "*leader_logs.db)"),
          tr("All files (*)")},
         0,
         folder(),
         {}},
        [this](const QString &file) { open(file); });
}

void FileCommands::open(const QString &file)
{
    if (isLink(file) && !QFileInfo::exists(file)) {
        if (!m_opener->openLink(file))
            m_opener->openAny();
        return;
    }
    if (m_opener->openStored(file))
        return;
    if (QFileInfo(file).isDir())
        return m_tests->openFolder(file);
    noteFolder(file);
    const QString path = QFileInfo(file).absoluteFilePath();
    if (!QFileInfo::exists(file) && RecentFiles::list().contains(path)) {
        m_recent->forget(file);
        Q_EMIT told(MessageBar::Tone::Problem,
                    tr("%1 is missing. If it was moved, open it from its new folder.")
                        .arg(QDir::toNativeSeparators(file)));
        m_opener->openAny();
    } else if (kindOfFile(file).kind == FileType::Assignment) {
        openAssignment(file);
    } else if (isTraceFile(file)) {
        openTrace(file);
    } else if (m_opener->openScenario(file)) {
        m_recent->note(file);
    } else {
        m_opener->openAny();
    }
}

void FileCommands::chooseAssignment()
{
    m_chooser->chooseToRead({tr("Open an assignment"),
                             {tr("Assignments (*.assignment)"), tr("All files (*)")},
                             0,
                             folder(),
                             {}},
                            [this](const QString &file) { openAssignment(file); });
}

void FileCommands::openAssignment(const QString &file)
{
    const auto assignment = practice::Assignment::load(file);
    m_opener->openAny();
    if (!assignment)
        return tellFailure(assignment.error());
    m_recent->note(file);
    Q_EMIT assignmentRead(*assignment);
}

void FileCommands::openTrace(const QString &file)
{
    const auto read = std::make_shared<std::shared_ptr<const ImportedTrace>>();
    runErrand(
        m_window, tr("Reading %1").arg(QDir::toNativeSeparators(file)),
        [file, read](const ErrandGoesOn &goOn) -> Result<Done> {
            auto trace = loadTrace(file, goOn);
            if (!trace)
                return trace.error();
            *read = std::make_shared<const ImportedTrace>(*std::move(trace));
            return Done{};
        },
        [this, file, read](const Result<Done> &done) {
            if (!done) {
                m_opener->openAny();
                return tellFailure(done.error());
            }
            m_recent->note(file);
            m_opener->open(loadReadTrace(file, *read));
        });
}

/// Only a run can be lived again.
void FileCommands::saveRun()
{
    m_remarkOnTrace = m_opener->unsavedParts();
    m_remarkOnScenario = savedPartsWords(m_session->shown());
    if (m_isTrace)
        Q_EMIT told(MessageBar::Tone::Problem,
                    tr("A trace contains events but no actions, so it cannot be saved as a "
                       "scenario. The trace file itself is the record."));
    else if (m_repeats)
        Q_EMIT recordingRequested();
    else
        m_chooser->chooseToSave({tr("Save the run"),
                                 {tr("Trace: all events (*.ndjson)")},
                                 0,
                                 folder(),
                                 proposed(QStringLiteral("ndjson"))},
                                [this](const QString &file, int) {
                                    if (const auto checked = FileChooser::checkIsNoDatabase(file);
                                        !checked)
                                        return tellFailure(checked.error());
                                    Q_EMIT m_session->backendRequested(request::SaveTrace{file});
                                },
                                [this] { m_closing = Closing::No; });
}

void FileCommands::watchUnsavedActions()
{
    const auto note = [this] {
        m_hasUnsavedActions = m_hasUnsavedActions || needsTraceToBeKept(m_session->live());
    };
    connect(m_session, &SessionLink::actionRequested, this, note);
    connect(m_session, &SessionLink::voterRequested, this, note);
    connect(m_session, &SessionLink::backendRequested, this, [note](const BackendRequest &asked) {
        if (!std::holds_alternative<request::SaveTrace>(asked))
            note();
    });
    connect(m_session, &SessionLink::saved, this, [this] { m_hasUnsavedActions = false; });
    connect(m_session, &SessionLink::switched, this, [this](const Snapshot &live, bool isOtherRun) {
        if (isOtherRun && needsTraceToBeKept(live) && live.turns == 0) // a new one
            m_hasUnsavedActions = false;
    });
}

bool FileCommands::mayEndExports()
{
    const auto running =
        std::find_if(m_exportErrands.begin(), m_exportErrands.end(), [](const auto &errand) {
            return errand && !errand->isCanceled() && !errand->isFinished();
        });
    if (running == m_exportErrands.end())
        return true;
    auto *box = new QMessageBox(
        QMessageBox::Question, tr("An export is under way"),
        tr("%1 is still being written. If you close the window now, the export is cancelled.")
            .arg(QDir::toNativeSeparators(running.key())),
        QMessageBox::NoButton, m_window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    const QAbstractButton *close = box->addButton(tr("Close anyway"), QMessageBox::DestructiveRole);
    box->setDefaultButton(box->addButton(tr("Keep writing"), QMessageBox::RejectRole));
    connect(running.value(), &QObject::destroyed, box, &QWidget::close);
    connect(close, &QAbstractButton::clicked, this, [this, errand = running.value()] {
        if (errand)
            errand->cancel();
        m_window->close();
    });
    box->open();
    return false;
}

bool FileCommands::mayClose()
{
    if (!mayEndExports())
        return false;
    const bool needsTrace =
        m_hasUnsavedActions && !m_opener->isOpening() && needsTraceToBeKept(m_session->live());
    UnstoredWork &unstored = m_opener->unstoredWork();
    const bool isUnstored = m_opener->isOnlyInMemory() || !unstored.why().isEmpty();
    const bool hasRetried = m_closing == Closing::AfterRetry;
    if (hasRetried)
        m_closing = Closing::No;
    if (m_closing == Closing::Yes || (!needsTrace && !isUnstored))
        return true;
    if (isUnstored && !hasRetried) {
        unstored.retry([this] {
            m_closing = Closing::AfterRetry;
            m_window->close();
        });
        return false;
    }
    QString text = tr("An etcd run ends with the window, and cannot be continued. Save its trace "
                      "to look at it again.");
    QMessageBox::StandardButtons buttons =
        QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel;
    if (m_opener->isOnlyInMemory()) {
        text = tr("The run is only in memory, because its files could not be written. If you close "
                  "the window now, it is lost.");
    } else if (!needsTrace) {
        text = tr("Your last changes are not stored: %1. If you close the window now, they are "
                  "lost. To keep them, cancel and free some space.")
                   .arg(unstored.why());
        buttons.setFlag(QMessageBox::Save, unstored.isOfCurrentRun());
    }
    auto *box = new QMessageBox(QMessageBox::Warning, tr("This run is not on the disk"), text,
                                buttons, m_window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(box, &QMessageBox::buttonClicked, this, [this, box](QAbstractButton *button) {
        const QMessageBox::StandardButton choice = box->standardButton(button);
        if (choice == QMessageBox::Save) {
            m_closing = Closing::WhenSaved;
            saveRun();
        } else if (choice == QMessageBox::Discard) {
            m_closing = Closing::Yes;
            m_window->close();
        }
    });
    box->open();
    return false;
}

bool FileCommands::canDrop(const QMimeData *mime)
{
    return !droppedOn(*mime).isEmpty();
}

void FileCommands::drop(const QMimeData *mime)
{
    const QStringList files = droppedOn(*mime);
    if (files.size() == 1)
        open(files.front());
    else
        Q_EMIT told(
            MessageBar::Tone::Problem,
            tr("You dropped %1 files, but the window shows one run. Drop one scenario or trace.")
                .arg(files.size()));
}

void FileCommands::saveRecording(const RunRecord &run, const QString &branchLines)
{
    m_chooser->chooseToSave(
        {tr("Save the run"),
         {tr("Scenario: your actions, can be played again (*.flotilla)"),
          tr("Trace: all events (*.ndjson)")},
         0,
         m_savedName.isEmpty() ? folder() : QFileInfo(m_savedName).path(),
         m_savedName.isEmpty() ? proposed(QStringLiteral("flotilla"))
                               : QFileInfo(m_savedName).fileName()},
        [this, run, branchLines](const QString &file, int) {
            if (file.endsWith(QStringLiteral(".ndjson"), Qt::CaseInsensitive))
                saveTrace(file, run);
            else
                save(file, run.scenario + branchLines);
        },
        [this] { m_closing = Closing::No; });
}

void FileCommands::saveTrace(const QString &name, const RunRecord &run)
{
    m_exportErrands[name] = runErrand(
        m_window, tr("Writing %1").arg(QDir::toNativeSeparators(name)),
        [run, name](const ErrandGoesOn &goOn) { return writeTrace(run, name, goOn); },
        [this, name](const Result<Done> &done) {
            if (!done)
                return tellFailure(done.error());
            endSaving(name);
        });
}

void FileCommands::save(const QString &name, const QString &scenario)
{
    const SavedRunFile content{scenario, m_opener->hasOwnTitle() ? m_opener->title() : QString(),
                               m_session->live().playedLines.get()};
    const auto copy = content.save(name, m_chooser->hasDisk());
    if (!copy)
        return tellFailure(copy.error());
    if (!copy->isEmpty())
        m_remarkOnScenario +=
            u'\n'
            + tr("The earlier file had text that the new one lacks. It is kept as %1.")
                  .arg(QFileInfo(*copy).dir() == QFileInfo(name).dir()
                           ? QFileInfo(*copy).fileName()
                           : QDir::toNativeSeparators(*copy));
    m_savedName = name;
    endSaving(name);
}

void FileCommands::endSaving(const QString &file)
{
    m_recent->note(file);
    const bool isTrace = !m_repeats || file.endsWith(u".ndjson", Qt::CaseInsensitive);
    QString remark = isTrace ? m_remarkOnTrace : m_remarkOnScenario;
    if (isTrace && !m_session->shown().bookmarks.isEmpty())
        remark += u' ' + tr("A trace has no bookmarks.");
    tellSaved(file, remark);
    if (m_closing != Closing::WhenSaved)
        return;
    m_closing = Closing::Yes;
    m_window->close();
}

/// The sizes of a PNG are offered where the kinds of file are, so that one dialog does.
void FileCommands::choosePicture()
{
    QStringList filters;
    for (const int scale : kScales)
        filters << tr("PNG, %1× (*.png)").arg(scale);
    filters << tr("SVG, sharp at every size (*.svg)") << tr("PDF, one page (*.pdf)");
    m_chooser->chooseToSave(
        {tr("Export picture"), filters, 1, folder(), proposed(QStringLiteral("png"))},
        [this](const QString &file, int filter) {
            savePicture(file, filter < static_cast<int>(std::size(kScales)) ? kScales[filter] : 1);
        });
}

void FileCommands::savePicture(const QString &file, qreal scale)
{
    const Picture picture = m_picture();
    if (!picture.view)
        return;
    if (const auto result = exportPicture(picture, file, scale); !result)
        tellFailure(result.error());
    else
        tellSaved(file);
}

void FileCommands::copyPicture()
{
    const Picture picture = m_picture();
    if (!picture.view)
        return;
    Clipboard::instance().copy(mimeOf(picture), this, [this] {
        Q_EMIT told(MessageBar::Tone::Note, tr("The picture is copied to the clipboard."));
    });
}

void FileCommands::copyMermaid(const Result<QString> &diagram)
{
    if (!diagram)
        return tellFailure(diagram.error());
    Clipboard::instance().copy(QStringLiteral("```mermaid\n%1```\n").arg(*diagram), this, [this] {
        Q_EMIT told(MessageBar::Tone::Note, tr("The Mermaid diagram is copied to the clipboard."));
    });
}

void FileCommands::showFilmDialog()
{
    if (!m_filmDialog) {
        m_filmDialog = new FilmDialog([this] { return wholeFilm(); }, m_window);
        m_filmDialog->setAttribute(Qt::WA_DeleteOnClose);
        m_filmDialog->offerFrames(m_chooser->hasDisk());
        connect(m_filmDialog, &FilmDialog::wished, this, [this](const Film &film, bool isGif) {
            chooseFilm(film, isGif, m_filmDialog.data());
        });
    }
    m_filmDialog->show();
    m_filmDialog->raise();
    m_filmDialog->activateWindow();
}

Film FileCommands::wholeFilm() const
{
    const Picture picture = m_picture();
    Film film;
    film.timeline = m_timeline;
    film.violations = m_violations;
    for (const ShownBookmark &bookmark : m_shownBookmarks)
        if (bookmark.place)
            film.bookmarks.push_back(
                {bookmark.place->point(), bookmark.mark.caption, bookmark.mark.entry});
    film.theme = picture.theme;
    film.size = picture.size;
    film.wishes = picture.wishes;
    film.isStage = true;
    if (picture.diagram)
        film.diagram = DiagramWishes{{}, true, picture.diagram->wishes.hidesIdle, picture.diagram->wishes.zoom};
    if (!m_timeline.isEmpty()) {
        film.from = m_timeline.moment(m_timeline.first()).at;
        film.to = m_timeline.frontier();
    }
    if (!std::isinf(m_speed))
        film.pace = m_speed;
    return film;
}

void FileCommands::exportStory(Instant from, Instant to)
{
    constexpr Duration kLeadIn = Duration::millis(15);
    constexpr double kSeconds = 12;
    Film film = wholeFilm();
    film.from = std::max(film.from, from - kLeadIn);
    film.to = to;
    film.pace =
        static_cast<double>(std::max<std::int64_t>(1, (to - film.from).micros)) / 1e6 / kSeconds;
    chooseFilm(film, true, nullptr);
}

void FileCommands::chooseFilm(const Film &film, bool isGif, const QPointer<QWidget> &dialog)
{
    const ExportWriter write = [film](const QString &name, const ExportProgress &goOn) {
        return writeFilm(film, name, goOn);
    };
    const auto start = [this, write, dialog](const QString &name) {
        writeExport(name, write, {}, dialog);
    };
    if (isGif)
        m_chooser->chooseToSave({tr("Export animation"),
                                 {tr("GIF animation (*.gif)")},
                                 0,
                                 folder(),
                                 proposed(QStringLiteral("gif"))},
                                [start](const QString &name, int) { start(name); });
    else
        m_chooser->chooseFolder(tr("Choose an empty folder for the frames"), folder(), start);
}

void FileCommands::exportFile(const QString &title, const QString &filter, const QString &suffix,
                              const ExportWriter &write, const QString &lacks)
{
    m_chooser->chooseToSave(
        {title, {filter}, 0, folder(), proposed(suffix)},
        [this, write, lacks](const QString &name, int) { writeExport(name, write, lacks); });
}

void FileCommands::writeExport(const QString &name, const ExportWriter &write, const QString &lacks,
                               const QPointer<QWidget> &dialog)
{
    if (const auto checked = FileChooser::checkIsNoDatabase(name); !checked)
        return tellFailure(checked.error());
    if (m_exportErrands.value(name)) {
        Q_EMIT told(MessageBar::Tone::Note,
                    tr("%1 is still being written.").arg(QDir::toNativeSeparators(name)));
        return;
    }
    m_exportErrands[name] = runErrand(
        m_window, tr("Writing %1").arg(QDir::toNativeSeparators(name)),
        [write, name](const ErrandGoesOn &goOn) {
            return write(name, [&goOn](int done, int all) { return goOn(double(done) / all); });
        },
        [this, name, lacks, dialog](const Result<Done> &done) {
            if (!done && dialog)
                dialog->show();
            if (!done)
                return tellFailure(done.error());
            if (dialog)
                dialog->close();
            tellSaved(name, lacks);
        });
    if (dialog) { // It could cover the progress and Cancel.
        dialog->move(dialog->pos()); // Otherwise show() centres it again.
        dialog->hide();
        connect(m_exportErrands[name], &QFutureWatcherBase::canceled, dialog, &QWidget::show);
    }
}

QString FileCommands::runFile() const
{
    return m_savedName.isEmpty() ? m_opener->title() : QFileInfo(m_savedName).fileName();
}

QString FileCommands::folder()
{
    return QSettings().value(kLastFolderKey, QDir::homePath()).toString();
}

QString FileCommands::proposed(const QString &suffix) const
{
    QString title = m_opener->hasOwnTitle() ? m_opener->title() : runFile();
    // A date is unreadable without its slashes and colons, which a file name cannot have.
    if (!m_opener->hasOwnTitle() && isDatedTitle(title))
        title.clear();
    for (const QString &kind : {QStringLiteral(".flotilla"), QStringLiteral(".ndjson")})
        if (title.endsWith(kind, Qt::CaseInsensitive))
            title.chop(kind.size());
    const QString stem = asFileName(title.isEmpty() ? tr("Run") : title);
    const QDir there(folder());
    QString name = stem + u'.' + suffix;
    for (int i = 2; there.exists(name); ++i)
        name = QStringLiteral("%1 %2.%3").arg(stem).arg(i).arg(suffix);
    return name;
}

void FileCommands::noteFolder(const QString &file)
{
    if (!file.startsWith(u':'))
        QSettings().setValue(kLastFolderKey, QFileInfo(file).absolutePath());
}

void FileCommands::tellFailure(const Error &error)
{
    Q_EMIT told(MessageBar::Tone::Problem, QString::fromStdString(error.message));
}

void FileCommands::tellSaved(const QString &file, const QString &lacks)
{
    m_chooser->deliver(file);
    noteFolder(file);
    const QString saved = m_chooser->savedWords(file);
    Q_EMIT told(MessageBar::Tone::Note, lacks.isEmpty() ? saved : saved + u'\n' + lacks.trimmed());
}

} // namespace flotilla
