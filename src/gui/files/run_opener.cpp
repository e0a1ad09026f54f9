#include "gui/files/run_opener.h"

#include "etcd/stages.h"
#include "explain/violation_words.h"
#include "gui/dialogs/etcd_dialogs.h"
#include "gui/files/lesson_shelf.h"
#include "gui/words.h"
#include "input/trace_file.h"
#include "player/runner.h"
#include "scenario/parser.h"
#include "storage/run_directory.h"
#include "text/plain_text.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QLocale>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// How often the run book is told how far a run has come, should the program be killed.
constexpr qint64 kNoteMillis = 5'000;

/// The name of a stored run; of one without, the day and hour at which it was last played.
QString titleOf(const PastRun &past)
{
    const QString &title = past.title;
    const QDateTime &played = past.lastPlayed;
    return !title.isEmpty() ? title
           : played.isValid()
               ? RunOpener::tr("Run of %1").arg(QLocale().toString(played, QLocale::ShortFormat))
               : QFileInfo(past.root).fileName();
}

/// From where it was left on.
RunRequest livedAgain(RunRecord record)
{
    RunRequest run;
    run.setup = std::move(record.begun);
    run.lived = std::move(record.actions);
    run.goesOnFrom = record.end;
    return run;
}

/// "5 servers, 1.284 310 s".
QString extentOf(std::size_t servers, Instant lived)
{
    return servers == 1 ? RunOpener::tr("1 server, %1").arg(clockText(lived))
                        : RunOpener::tr("%1 servers, %2").arg(servers).arg(clockText(lived));
}

/// A scenario that is a saved run: nothing but what was done, and at the end how far time had come.
std::optional<RunRecord> savedRunIn(const Script &script)
{
    const bool endsInTime =
        !script.statements.empty()
        && (std::holds_alternative<line::At>(script.statements.back().what)
            || std::holds_alternative<line::Step>(script.statements.back().what));
    auto run = endsInTime ? recordOf(script) : Error{{}, Fault::BadInput};
    if (!run || run->end == RunPlace{})
        return std::nullopt;
    return *std::move(run);
}

} // namespace

RunOpener::RunOpener(RunBook book, Begin begin, QObject *parent)
    : QObject(parent), m_book(std::move(book)), m_begin(std::move(begin))
{
}

QString RunOpener::wordsOf(const PastRun &past)
{
    return tr("%1 (%2)").arg(titleOf(past), extentOf(past.setup.servers.size(), past.end));
}

QString RunOpener::durabilityKey()
{
    return QStringLiteral("durability");
}

void RunOpener::openFirst()
{
    if (!m_begin.file.isEmpty())
        return Q_EMIT fileNamed(m_begin.file);
    m_book.forgetUnlived();
    const bool named = !m_begin.dataFolder.isEmpty();
    if (const auto past = named ? RunDirectory(m_begin.dataFolder).describe() : std::nullopt)
        return m_begin.simulated || RunDirectory(past->folder).serversWithFiles().empty()
                   ? openPast(*past)
                   : resume(*past);
    const auto last = named ? std::nullopt : m_book.lastRun();
    const QString lesson = named ? QString() : openLesson();
    if (m_begin.continues && !lesson.isEmpty() && openScenario(lesson, lessonPage(lesson)))
        return;
    if (m_begin.continues && last)
        return openPast(*last);
    openPlain(5, kUsualSeed);
    if (!lesson.isEmpty())
        m_news = {MessageBar::Tone::Offer,
                  tr("Your lesson is kept at page %1.").arg(lessonPage(lesson)), tr("Continue it"),
                  [this, lesson] { openScenario(lesson, lessonPage(lesson)); }};
    else if (last)
        m_news = {MessageBar::Tone::Offer, tr("Your last run is kept: %1.").arg(wordsOf(*last)),
                  tr("Continue it"), [this, past = *last] { openPast(past); }};
}

bool RunOpener::leave()
{
    if (m_hasStopped)
        return false; // it has been left already
    const TellingPtr &telling = m_snapshot.telling;
    const bool isLesson = telling && isOnShelf(telling->file);
    if ((!m_trace && !m_played) || (isLesson && telling->isOver))
        return false;
    m_before = {{}, isOnDisk() ? m_folder : QString(), m_title, m_setup, m_marks, {}, {}, m_trace};
    m_before.stage = m_stage;
    if (m_trace) {
        m_before.traceFile = m_snapshot.traceFile;
        m_before.words = tr("The trace that was open before is kept.");
    } else if (isLesson) {
        m_before.words = tr("Your lesson is kept at page %1.").arg(telling->pages.size());
    } else if (m_stage) {
        m_before.words = tr("Your etcd run is paused, and kept until you leave another run.");
    } else {
        const Timeline &all = m_snapshot.timeline;
        m_before.words =
            tr("Your run is kept: %1.")
                .arg(extentOf(m_setup.servers.size(), all.isEmpty() ? Instant{} : all.frontier()));
    }
    return true;
}

void RunOpener::showLeft(const LeftRunPtr &run)
{
    if (!m_opening)
        m_stopped = run;
    else if (std::exchange(m_awaitsLeft, false))
        m_before.run = run;
}

void RunOpener::goBack()
{
    const Before before = std::exchange(m_before, {}); // the run at hand takes its place
    if (before.trace)
        openTrace(before.traceFile, before.trace);
    else if (before.stage)
        openStage(before.stage, before.title);
    else if (before.run)
        openLeft(before);
    else if (!before.root.isEmpty())
        openStored(before.root);
    else
        tell(MessageBar::Tone::Problem, tr("That run was not on the disk, and its state is lost."));
    m_isGoingBack = m_opening;
}

void RunOpener::openLeft(const Before &before)
{
    RunRequest run;
    run.setup = before.setup;
    run.left = before.run;
    run.options.dataFolder = before.root;
    if (before.root.isEmpty())
        beginUnkept(std::move(run));
    else
        request(std::move(run), before.root);
    m_bookmarks = before.bookmarks;
    name(before.title);
}

void RunOpener::openStored(const QString &root)
{
    if (const auto past = RunDirectory(root).describe())
        openPast(*past);
    else
        tell(MessageBar::Tone::Problem,
             tr("The run is no longer in %1. If it was moved, open it with flotilla --data FOLDER.")
                 .arg(QDir::toNativeSeparators(root)));
}

/// What was to be told of the run, and the way back to the one before it.
void RunOpener::tellNews()
{
    News news = std::exchange(m_news, {});
    if (canGoBack() && !news.action && !m_isGoingBack) {
        news.text = news.text.isEmpty() ? m_before.words : news.text + u' ' + m_before.words;
        news.actionText = tr("Back to your run");
        news.action = [this] { goBack(); };
    }
    m_isGoingBack = false;
    if (!news.text.isEmpty())
        tell(news.tone, news.text, news.actionText, news.action);
}

void RunOpener::name(const QString &title)
{
    m_title = title;
    RunDirectory(m_folder).setTitle(title);
    Q_EMIT titled(title);
}

void RunOpener::openPlain(int servers, std::uint64_t seed)
{
    openSetup(plainSetup(static_cast<std::size_t>(servers), seed));
}

RunSetup RunOpener::setupNow() const
{
    RunSetup now = m_setup;
    if (m_snapshot.view)
        now.links.setTraits(m_snapshot.view->links.commonTraits());
    if (m_snapshot.options.size() == now.servers.size() && !m_snapshot.options.empty()) {
        for (std::size_t i = 0; i < now.servers.size(); ++i)
            now.servers[i].options = m_snapshot.options[i];
        now.options = m_snapshot.options.front();
    }
    return resized(now, now.servers.size());
}

void RunOpener::openResized(std::size_t servers)
{
    openSetup(resized(setupNow(), servers));
}

void RunOpener::openSetup(const RunSetup &setup)
{
    RunRequest run;
    run.setup = setup;
    request(std::move(run));
}

bool RunOpener::openScenario(const QString &file, std::size_t fromPage)
{
    auto script = loadScript(file);
    if (const auto done = script ? openLoaded(*std::move(script), fromPage) : script.error();
        !done) {
        tell(MessageBar::Tone::Problem, QString::fromStdString(done.error().message));
        return false;
    }
    name(file.startsWith(u':') ? QFileInfo(file).completeBaseName() : QFileInfo(file).fileName());
    return true;
}

/// Some lessons run on etcd, or explain a recording.
Result<Done> RunOpener::openLoaded(Script script, std::size_t fromPage)
{
    if (isEtcdLesson(script.fileName)) {
        const auto stage = etcdStage(script, chosenEtcdProgram());
        if (!stage)
            return stage.error();
        openStage(*stage, {});
    } else if (const QString file = recordingOfLesson(script.fileName); !file.isEmpty()) {
        const auto trace = std::make_shared<const ImportedTrace>(*loadTrace(file));
        openTrace(file, trace, lessonAbout(trace->timeline, script));
    } else {
        openScript(std::move(script), fromPage);
    }
    return Done{};
}

void RunOpener::openStage(const StageMaker &stage, const QString &title)
{
    RunRequest run;
    run.setup = plainSetup(5, kUsualSeed); // unused, but an empty one means that no run is open
    run.stage = stage;
    beginUnkept(std::move(run));
    name(title);
}

void RunOpener::openScript(Script script, std::size_t fromPage, std::optional<Instant> look)
{
    auto bookmarks = bookmarksOf(script);
    if (auto saved = savedRunIn(script)) {
        const Instant at = std::min(look.value_or(saved->end.at), saved->end.at);
        if (at == saved->end.at)
            look.reset();
        request(livedAgain(*std::move(saved)));
        m_look = look;
        m_news = {MessageBar::Tone::Note,
                  tr("The run is open at %1, as it was saved. Press Home to see its start.")
                      .arg(clockText(at)),
                  {},
                  {}};
    } else {
        const QString file = script.fileName;
        RunRequest run;
        run.setup = script.setup;
        run.playedTo = look.value_or(Instant{});
        run.driver = [script = std::move(script), fromPage](Engine &engine) {
            return std::make_unique<Runner>(script, engine, fromPage);
        };
        if (isOnShelf(file))
            beginUnkept(std::move(run));
        else
            request(std::move(run));
    }
    m_bookmarks = std::move(bookmarks);
}

bool RunOpener::openLink(const QString &link)
{
    const auto target = targetOf(link);
    if (target)
        return std::visit([this](const auto &what) { return openLinked(what); }, *target);
    tell(MessageBar::Tone::Problem, QString::fromStdString(target.error().message));
    return false;
}

bool RunOpener::openLinked(const LinkedLesson &lesson)
{
    const QList<ShelfLesson> lessons = shelfLessons();
    if (lesson.number <= lessons.size())
        return openScenario(lessons[lesson.number - 1].file, static_cast<std::size_t>(lesson.page));
    tell(MessageBar::Tone::Problem, tr("The link names lesson %1, but there are %2 lessons.")
                                        .arg(lesson.number)
                                        .arg(lessons.size()));
    return false;
}

bool RunOpener::openLinked(const LinkedScenario &scenario)
{
    const QString folder = QStringLiteral(":/flotilla/scenarios/");
    const QStringList names = QDir(folder).entryList();
    if (const QString file = scenario.name + QStringLiteral(".flotilla"); names.contains(file)) {
        auto script = loadScript(folder + file);
        openScript(*std::move(script), 1, scenario.at);
        name(scenario.name);
        return true;
    }
    tell(MessageBar::Tone::Problem,
         tr("The link names the scenario “%1”, which this version does not have.")
             .arg(scenario.name.left(80)));
    return false;
}

bool RunOpener::openLinked(const LinkedRun &run)
{
    const QString title = tr("Run from a link");
    auto script = parseScript(title, run.scenario.toUtf8());
    if (!script) {
        tell(MessageBar::Tone::Problem, QString::fromStdString(script.error().message));
        return false;
    }
    openScript(*std::move(script), 1, run.at);
    name(title);
    return true;
}

void RunOpener::openFound(const FoundRun &found, const QString &title)
{
    RunRequest run;
    run.setup = found.script.setup;
    run.playedTo = found.end;
    run.driver = [script = found.script](Engine &engine) {
        return std::make_unique<Runner>(script, engine);
    };
    request(std::move(run));
    name(title);
}

void RunOpener::openTrace(const QString &file, std::shared_ptr<const ImportedTrace> trace,
                          TellingPtr lesson)
{
    note();
    RunRequest run;
    const TraceHeader &header = trace->header;
    run.setup = plainSetup(header.servers.size(), header.seed);
    run.traceFile = file;
    run.trace = std::move(trace);
    run.traceLesson = std::move(lesson);
    m_inBook = false;
    std::optional<Violation> broken;
    if (!run.traceLesson && !run.trace->violations.empty() && isRecordingFile(file))
        broken = run.trace->violations.front();
    begin(std::move(run));
    name(QFileInfo(file).fileName());
    if (!broken)
        return;
    m_look = broken->at;
    m_news = {MessageBar::Tone::Problem,
              QString::fromStdString(plainText(violationWords(*broken))),
              {},
              {}};
}

void RunOpener::openPast(const PastRun &past)
{
    const QString title = titleOf(past);
    auto journal = RunDirectory(past.root).readJournal();
    if (journal) {
        RunRequest run = livedAgain(std::move(journal->run));
        run.options.dataFolder = past.root;
        run.branches = RunDirectory(past.root).readBranches();
        if (journal->isOfEarlierRaft)
            run.filesOfEarlierRaft = past.folder;
        request(std::move(run), past.root);
        if (journal->endIsMissing)
            m_news = {MessageBar::Tone::Note,
                      tr("The last events were not written completely, so the run ends a little "
                         "earlier."),
                      {},
                      {}};
    } else {
        resume(past);
        m_news = {MessageBar::Tone::Problem,
                  tr("A new run starts with the data that the servers had saved, because the "
                     "record of this run cannot be used: %1")
                      .arg(QString::fromStdString(journal.error().message)),
                  {},
                  {}};
    }
    m_bookmarks = past.bookmarks;
    name(title);
}

/// A new run of servers that find their files.
void RunOpener::resume(const PastRun &past)
{
    RunRequest run;
    run.setup = past.setup;
    run.options.dataFolder = past.folder;
    run.options.resume = true;
    run.options.guessesServers = past.guessesServers;
    run.journalFolder = past.root;
    request(std::move(run), past.root);
}

/// Ends the run at hand and begins that one, in a folder of its own unless it has one. root: where the
/// book keeps it, if not there.
void RunOpener::request(RunRequest run, const QString &root)
{
    note();
    if (run.options.dataFolder.isEmpty() && !m_begin.dataFolder.isEmpty()) {
        run.options.dataFolder = std::exchange(m_begin.dataFolder, {});
        run.options.resume = m_begin.resume;
    }
    m_inBook = run.options.dataFolder.isEmpty();
    if (m_inBook)
        run.options.dataFolder = m_book.newFolder();
    const QString folder = root.isEmpty() ? run.options.dataFolder : root;
    begin(std::move(run));
    m_folder = folder;
}

void RunOpener::begin(RunRequest run)
{
    run.options.simulated = m_begin.simulated;
    run.options.durability = QSettings().value(durabilityKey()) == QStringLiteral("os")
                                 ? Durability::Os
                                 : Durability::Full;
    const bool waits = std::exchange(m_opening, true);
    if (!waits)
        m_awaitsLeft = leave();
    else if (!m_next)
        m_overtaken = {m_folder, m_setup};
    if (!m_setup.servers.empty())
        Q_EMIT ended();
    m_setup = run.setup;
    m_trace = run.trace;
    m_stage = run.stage;
    m_bookmarks.clear();
    m_look.reset();
    m_news = {};
    m_folder.clear();
    m_toldTitle.clear();
    name({});
    if (waits)
        m_next = std::move(run);
    else
        Q_EMIT openRequested(run);
}

bool RunOpener::beginNext()
{
    m_isOvertaken = m_next.has_value();
    if (!m_isOvertaken)
        return false;
    Q_EMIT openRequested(*std::exchange(m_next, std::nullopt));
    return true;
}

void RunOpener::openUnkept()
{
    RunRequest run;
    run.setup = plainSetup(5, kUsualSeed);
    beginUnkept(std::move(run));
}

/// Its files are gone when it ends.
void RunOpener::beginUnkept(RunRequest run)
{
    note();
    m_inBook = false;
    begin(std::move(run));
}

/// And not in memory, since the disk failed.
bool RunOpener::isOnDisk() const
{
    return !m_folder.isEmpty()
           && m_snapshot.dataFolder.startsWith(QFileInfo(m_folder).absoluteFilePath());
}

bool RunOpener::isOnlyInMemory() const
{
    const bool isLesson = m_snapshot.telling && isOnShelf(m_snapshot.telling->file);
    return m_played && !m_trace && !m_stage && !isLesson && !m_snapshot.dataFolder.isEmpty()
           && !isOnDisk();
}

void RunOpener::note() const
{
    if (m_played && m_snapshot.view && m_snapshot.traceFile.isEmpty() && isOnDisk())
        RunDirectory(m_folder).setProgress(m_snapshot.dataFolder,
                                           std::max(m_snapshot.view->now, Instant{1}));
}

void RunOpener::note(const std::vector<RunBookmark> &bookmarks)
{
    m_marks = bookmarks;
    RunDirectory(m_folder).setBookmarks(bookmarks);
}

bool RunOpener::showOpened()
{
    if (beginNext()) {
        RunDirectory(m_overtaken.first).create(m_overtaken.second);
        return false;
    }
    m_played = m_opening = m_hasStopped = m_awaitsLeft = false;
    m_snapshot = {};
    m_stopped.reset();
    RunDirectory(m_folder).create(m_setup);
    name(m_title);
    tellNews();
    return true;
}

void RunOpener::showSnapshot(const Snapshot &snapshot)
{
    const bool stopped = m_snapshot.playing && !snapshot.playing;
    const bool moved = m_snapshot.view && m_snapshot.dataFolder != snapshot.dataFolder;
    m_snapshot = snapshot;
    m_snapshot.feed.clear();
    if (snapshot.telling && snapshot.telling->title != m_toldTitle) {
        m_toldTitle = snapshot.telling->title;
        name(lessonText(m_toldTitle));
    }
    const bool begins = !m_played && (snapshot.playing || snapshot.turns > 0);
    if (begins) {
        m_played = true;
        noteOpenLesson(snapshot.telling ? snapshot.telling->file : QString());
        Q_EMIT begun();
    }
    if (begins || stopped || moved || (snapshot.playing && m_sinceNoted.elapsed() > kNoteMillis)) {
        note();
        m_sinceNoted.start();
    }
}

bool RunOpener::failed(const QString &message)
{
    if (beginNext())
        return false;
    const auto again = [this] { openPlain(5, kUsualSeed); };
    if (!std::exchange(m_opening, false)) {
        note();
        const QString words = tr("The run has stopped: %1").arg(message);
        const bool isKept = !m_stage && leave();
        m_hasStopped = true;
        if (!isKept) {
            tell(MessageBar::Tone::Problem, words, tr("New cluster"), again);
            return false;
        }
        m_before.run = std::exchange(m_stopped, {});
        tell(MessageBar::Tone::Problem, words, tr("Continue the run"), [this] { goBack(); });
        return false;
    }
    m_snapshot = {}; // the run before has ended
    m_trace.reset();
    m_news = {};
    m_played = m_isGoingBack = m_hasStopped = false;
    const QString words = tr("The run cannot start: %1").arg(message);
    if (m_inBook)
        tell(MessageBar::Tone::Problem, words, tr("Run in memory"), [this] { openUnkept(); });
    else if (canGoBack())
        tell(MessageBar::Tone::Problem, words, tr("Back to your run"), [this] { goBack(); });
    else
        tell(MessageBar::Tone::Problem, words, tr("New cluster"), again);
    return true;
}

} // namespace flotilla
