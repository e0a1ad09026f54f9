#include "gui/files/run_opener.h"

#include "gui/base/words.h"
#include "gui/files/lesson_shelf.h"
#include "gui/time/branch_words.h"
#include "servers/data_folder/data_folder.h"
#include "session/branch_title.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>

#include <algorithm>

namespace flotilla {

namespace {

/// How often the run's directory gets the run's time, in case the program is killed.
constexpr qint64 kNoteMillis = 5'000;

bool isStoredIn(const LoadedRun &run, const QString &folder)
{
    const QString &own = run.source.journalFolder;
    return !own.isEmpty() && !folder.isEmpty() && (own == folder || QDir(own) == QDir(folder));
}

} // namespace

RunOpener::RunOpener(SessionLink *session, RunBook book, Begin begin, QObject *parent)
    : QObject(parent), m_session(session), m_notes(new RunNotes(this)),
      m_unstored(new UnstoredWork(session, m_notes, this)), m_book(std::move(book)),
      m_begin(std::move(begin))
{
    connect(session, &SessionLink::speedRequested, this, [this](double speed) {
        if (!m_snapshot.can.isRealTime() && std::exchange(m_speed, speed) != speed)
            noteView();
    });
    if (!m_begin.reloadTarget.source.isEmpty())
        m_begin.file.clear(); // The visitor has moved on from the link in the page's address.
}

bool RunOpener::open(Result<LoadedRun> loaded)
{
    if (!loaded) {
        tell({MessageBar::Tone::Problem, QString::fromStdString(loaded.error().message)});
        return false;
    }
    if (loaded->puzzle) {
        openAny();
        Q_EMIT puzzleLoaded(*loaded->puzzle);
        return true;
    }
    if (loaded->logs) {
        openAny();
        Q_EMIT logsLoaded(*loaded->logs);
        return true;
    }
    RunSource &source = loaded->source;
    note();
    if (loaded->storage == LoadedRun::Storage::NewFolder)
        giveFolder(*loaded);
    m_isNamedFolderUsed = m_isNamedFolderUsed || isStoredIn(*loaded, m_begin.dataFolder);
    source.options.simulated = m_begin.simulated;
    source.options.durability = QSettings().value(kDurabilityKey) == QStringLiteral("os")
                                    ? Durability::Os
                                    : Durability::Full;
    if (!source.token)
        source.token = std::make_shared<const bool>();

    const bool waits = isOpening();
    if (m_state == State::Open && (isOwn() || !m_previous || !m_previous->isOwn))
        keep();
    else if (waits && !m_superseded)
        m_superseded = m_run;
    if (!waits)
        setState(State::Opening);
    if (!m_run.setup.servers.empty())
        Q_EMIT ended();
    m_run = *std::move(loaded);
    Q_EMIT titled(m_run.title);
    if (!waits)
        Q_EMIT m_session->openRequested(m_run.source);
    return true;
}

void RunOpener::giveFolder(LoadedRun &run)
{
    const QString &named = m_begin.dataFolder;
    const bool isFirst = !named.isEmpty() && !m_isNamedFolderUsed;
    RunSource &source = run.source;
    source.options.resume = isFirst && m_begin.resume;
    source.replacesUnplayed = !named.isEmpty() && !source.options.resume && hasUnplayedRun(named);
    const bool hasRun = !named.isEmpty() && RunDirectory(named).describe();
    if (source.options.resume || source.replacesUnplayed || (isFirst && !hasRun)) {
        run.storage = LoadedRun::Storage::AsGiven;
        source.journalFolder = source.options.dataFolder = named;
        return;
    }
    source.journalFolder = source.options.dataFolder = m_book.newFolder();
    if (named.isEmpty())
        return;
    m_isNamedFolderUsed = true;
    const QString place =
        (hasRun ? tr("The folder %1 keeps its earlier run. This one is stored in %2.")
                : tr("The folder %1 stays as it is. This run is stored in %2."))
            .arg(QDir::toNativeSeparators(named), QDir::toNativeSeparators(source.journalFolder));
    if (run.notice.text.isEmpty())
        run.notice.tone = MessageBar::Tone::Note;
    run.notice.text += run.notice.text.isEmpty() ? place : u' ' + place;
    if (isFirst && !run.notice.action) {
        run.notice.actionText = tr("Open the earlier run");
        run.notice.action = [this] { openStored(m_begin.dataFolder); };
    }
}

bool RunOpener::hasUnplayedRun(const QString &folder) const
{
    if (m_state == State::None || !isStoredIn(m_run, folder))
        return RunDirectory(folder).isUnplayed() && DataFolder::isFree(folder);
    if (!std::holds_alternative<NewRun>(m_run.source.run) || m_run.source.options.resume)
        return (isOpening() || !m_hasChanged) && RunDirectory(folder).isUnplayed();
    // This window has begun it, so its presets and its script's bookmarks are no loss.
    const bool isPlain = m_run.source.script() == nullptr;
    return isOpening() ? isPlain : !m_hasChanged && (!isPlain || m_run.bookmarks.empty());
}

void RunOpener::openFirst()
{
    openFirstRun();
    const ReloadTarget &reloaded = m_begin.reloadTarget;
    if (!reloaded.loss.isEmpty()) {
        m_run.notice.tone = std::max(m_run.notice.tone, MessageBar::Tone::Note);
        m_run.notice.text = (reloaded.loss + u' ' + m_run.notice.text).trimmed();
    }
    if (reloaded.logs)
        Q_EMIT logsRestored(*reloaded.logs);
}

void RunOpener::openFirstRun()
{
    if (!m_begin.file.isEmpty())
        return Q_EMIT fileNamed(m_begin.file);
    if (openReloadTarget())
        return;
    m_book.forgetUnlived();
    const bool named = !m_begin.dataFolder.isEmpty();
    if (const auto past = named ? storedRunAt(m_begin.dataFolder) : std::nullopt) {
        const bool resumes = m_begin.resume && !m_begin.simulated
                             && !RunDirectory(past->folder).serversWithFiles().empty();
        m_begin.dataFolder = past->root;
        if (resumes)
            open(loadServerFiles(*past));
        else
            openPast(*past);
        return;
    }
    const auto last = named ? std::nullopt : m_book.lastRun();
    const QString lesson = named ? QString() : openLesson();
    if (m_begin.continues && !lesson.isEmpty() && openScenario(lesson, lessonPage(lesson)))
        return;
    if (m_begin.continues && !named && m_book.isLastRunInUse())
        return openInsteadOfBusyRun();
    if (m_begin.continues && last)
        return openPast(*last);
    LoadedRun plain = loadSetup(plainSetup(m_begin.servers, kUsualSeed));
    if (!lesson.isEmpty())
        plain.notice = {MessageBar::Tone::Offer,
                        tr("Your lesson is kept at page %1.").arg(lessonPage(lesson)),
                        tr("Continue it"),
                        [this, lesson] { openScenario(lesson, lessonPage(lesson)); }};
    else if (last)
        plain.notice = {MessageBar::Tone::Offer,
                        tr("Your last run is kept: %1.").arg(pastRunWords(*last)),
                        tr("Continue it"), [this, past = *last] { openPast(past); }};
    open(std::move(plain));
}

bool RunOpener::openReloadTarget()
{
    const QString &source = m_begin.reloadTarget.source;
    if (m_begin.reloadTarget.page > 0)
        return openScenario(source, m_begin.reloadTarget.page);
    const auto past = source.isEmpty() ? std::nullopt : storedRunAt(source);
    if (past && DataFolder::isFree(past->folder))
        openPast(*past);
    else if (past)
        openInsteadOfBusyRun();
    return past.has_value();
}

void RunOpener::openInsteadOfBusyRun()
{
    LoadedRun plain = loadSetup(plainSetup(m_begin.servers, kUsualSeed));
    plain.notice = {MessageBar::Tone::Offer,
                    tr("Your last run is open in another window or tab, so this is a new run.")};
    open(std::move(plain));
}

void RunOpener::openPast(const PastRun &run)
{
    if (isStoredIn(m_run, run.root) && (isOpening() || m_state == State::Open))
        return tell({MessageBar::Tone::Note,
                     tr("The run in %1 is open already.").arg(QDir::toNativeSeparators(run.root))});
    if (m_previous && isStoredIn(m_previous->run, run.root)) {
        if (!m_previous->isOnDisk)
            return openPrevious();
        m_previous.reset(); // it would write an older state over the folder
    }
    open(loadPast(run));
}

bool RunOpener::openStored(const QString &path)
{
    const auto past = storedRunAt(path);
    if (past)
        openPast(*past);
    return past.has_value();
}

void RunOpener::openAtPage(std::size_t page)
{
    LoadedRun again = m_run;
    if (std::holds_alternative<KeptRun>(again.source.run) && again.begun)
        again.source.run = *again.begun;
    auto *plan = std::get_if<NewRun>(&again.source.run);
    if (!plan)
        return;
    plan->firstPage = page;
    plan->playTo = {};
    again.source.token.reset();
    again.plan = {};
    again.view = {};
    if (!again.source.journalFolder.isEmpty())
        again.storage = LoadedRun::Storage::NewFolder;
    note();
    m_isPlayed = m_hasChanged = false; // the run that is left is not worth keeping
    open(std::move(again));
}

void RunOpener::openPlain(int servers, std::uint64_t seed)
{
    openSetup(plainSetup(static_cast<std::size_t>(servers), seed));
}

void RunOpener::openAny()
{
    if (m_run.setup.servers.empty())
        openPlain(5, kUsualSeed);
}

void RunOpener::openUnkept()
{
    LoadedRun plain = loadSetup(plainSetup(5, kUsualSeed));
    plain.storage = LoadedRun::Storage::AsGiven;
    plain.isUnkept = true;
    open(std::move(plain));
}

void RunOpener::openResized(std::size_t servers)
{
    RunSetup now = m_run.setup;
    if (m_snapshot.view)
        now.links.setTraits(m_snapshot.view->links.commonTraits());
    if (m_snapshot.options.size() == now.servers.size() && !m_snapshot.options.empty()) {
        for (std::size_t i = 0; i < now.servers.size(); ++i)
            now.servers[i].options = m_snapshot.options[i];
        now.options = m_snapshot.options.front();
    }
    openSetup(resized(now, servers));
}

bool RunOpener::keep()
{
    const bool isTrace = !m_snapshot.traceFile.isEmpty();
    if ((!isTrace && !m_hasChanged) || (isLesson() && m_snapshot.lesson->isOver))
        return false;
    Previous previous{m_run,
                      {},
                      isOwn()      ? tr("Back to your run")
                      : isTrace    ? tr("Back to the trace")
                      : isLesson() ? tr("Back to the lesson")
                                   : tr("Back to the example"),
                      isOwn(),
                      m_state == State::Open && isOnDisk() && !m_unstored->isOfCurrentRun()};
    if (const auto *plan = std::get_if<NewRun>(&m_run.source.run))
        previous.run.begun = *plan;
    previous.run.source.run = KeptRun{};
    previous.run.storage = LoadedRun::Storage::AsGiven;
    previous.run.notice = {};
    previous.run.plan = {.look = isTrace ? m_run.plan.look : std::nullopt};
    previous.run.view = {std::nullopt, m_wishes().moved};
    const Timeline &all = m_snapshot.timeline;
    if (isTrace)
        previous.words = tr("The trace that was open before is kept.");
    else if (isLesson())
        previous.words = tr("Your lesson is kept at page %1.").arg(m_snapshot.lesson->pages.size());
    else if (m_snapshot.can.isRealTime())
        previous.words = tr("Your etcd run is paused, and kept until you leave another run.");
    else
        previous.words = (isOwn() ? tr("Your run is kept: %1.") : tr("The example is kept: %1."))
                             .arg(runExtent(all.isEmpty() ? m_run.setup.servers.size()
                                                          : all.names().servers.size(),
                                            all.isEmpty() ? Instant{} : all.frontier()));
    m_previous = std::move(previous);
    return true;
}

QString RunOpener::wayBack() const
{
    if (leadsToParent())
        return tr("Back to “%1”")
            .arg(briefBranchTitle(*parentBranch()).replace(u'&', QStringLiteral("&&")));
    if (!m_previous || ownBranch())
        return tr("Back to &your run");
    if (!m_previous->isOwn)
        return m_previous->wayBack;
    return isOwn() ? tr("Back to &your earlier run") : tr("Back to &your run");
}

const BranchFacts *RunOpener::ownBranch() const
{
    const auto &branches = m_snapshot.branches;
    const BranchFacts *shown =
        m_state == State::Open && branches ? branches->find(branches->current) : nullptr;
    return shown ? branches->find(shown->own) : nullptr;
}

const BranchFacts *RunOpener::parentBranch() const
{
    const bool canSwitch = m_state == State::Open && m_snapshot.branches && m_snapshot.can.repeats;
    return canSwitch ? m_snapshot.branches->parent() : nullptr;
}

bool RunOpener::leadsToParent() const
{
    const bool isGuided = isLesson() || isDemonstration(m_snapshot);
    return parentBranch() != nullptr && ownBranch() == nullptr && !(m_previous && isGuided);
}

void RunOpener::goBack()
{
    if (const BranchFacts *own = ownBranch())
        Q_EMIT m_session->goToBranchRequested(own->id);
    else if (leadsToParent())
        Q_EMIT m_session->parentRequested();
    else
        openPrevious();
}

void RunOpener::openPrevious()
{
    if (auto previous = std::exchange(m_previous, std::nullopt)) // the current run takes its place
        open(std::move(previous->run));
}

void RunOpener::setState(State state)
{
    m_state = state;
    m_session->setOpening(isOpening());
}

bool RunOpener::requestWaiting()
{
    if (!std::exchange(m_superseded, std::nullopt))
        return false;
    setState(State::Skipping);
    Q_EMIT m_session->openRequested(m_run.source);
    return true;
}

void RunOpener::tellOpened(const Snapshot &opened)
{
    OpeningOffers offers{[this] { goToEnd(); }, [this] { showFirstBookmark(); }, {}};
    if (m_previous && !std::holds_alternative<KeptRun>(m_run.source.run))
        offers.previous = {MessageBar::Tone::Offer, m_previous->words, m_previous->wayBack,
                           [this] { openPrevious(); }};
    m_notice = openingNotice(m_run, opened, offers);
    m_run.notice = {};
    if (!m_notice.first.text.isEmpty())
        tell(m_notice.first);
    if (!m_notice.wayBack.isEmpty())
        Q_EMIT wayBackOffered(m_notice.wayBack);
}

void RunOpener::goToEnd()
{
    if (m_run.plan.isWhole()) {
        Q_EMIT m_session->instantRequested(Instant::never());
        keepWayBack();
    } else {
        open(loadWhole(m_run));
    }
}

void RunOpener::showFirstBookmark()
{
    Q_EMIT firstBookmarkRequested();
    keepWayBack();
}

void RunOpener::keepWayBack()
{
    if (!m_notice.wayBack.isEmpty())
        tell(m_notice.rest);
}

bool RunOpener::showOpened(const Snapshot &opened)
{
    if (m_superseded) {
        // Another run was requested while this one was opening.
        m_notes->begin(m_superseded->source.journalFolder, m_superseded->setup);
        m_notes->setTitle(m_superseded->title, m_superseded->hasOwnTitle);
    }
    if (requestWaiting())
        return false;
    setState(State::Open);
    m_isPlayed = m_hasChanged = false;
    m_openedActionCount = opened.acts;
    m_snapshot = {};
    // A record that could not be continued has been moved, and its bookmarks with it.
    if (const auto *recorded = std::get_if<RecordedRun>(&m_run.source.run);
        recorded && recorded->isStored)
        m_run.bookmarks = m_notes->bookmarksOf(folder());
    const bool isKept = std::holds_alternative<KeptRun>(m_run.source.run);
    const std::vector<RunBookmark> earlier = m_run.bookmarks; // of a lesson that begins again
    for (const RunBookmark &mark : opened.bookmarksOfFile())
        if (!isKept && std::ranges::count(earlier, mark) == 0)
            m_run.bookmarks.push_back(mark);
    m_notes->begin(folder(), m_run.setup);
    name(m_run.title);
    if (m_run.view.speed)
        Q_EMIT m_session->speedRequested(*m_run.view.speed);
    tellOpened(opened);
    return true;
}

void RunOpener::leaveOpenedPoint()
{
    if (!isOpening() && std::exchange(m_notice.point, std::nullopt))
        Q_EMIT noticeOutdated(m_notice.first.text, m_notice.rest);
}

bool RunOpener::failed(const QString &message)
{
    if (requestWaiting())
        return false;
    RunNotice notice{MessageBar::Tone::Problem, {}, tr("New cluster"),
                     [this] { openPlain(5, kUsualSeed); }};
    const auto offer = [&notice](const QString &text, std::function<void()> action) {
        notice.actionText = text;
        notice.action = std::move(action);
    };
    if (isOpening()) {
        setState(State::None);
        m_snapshot = {};
        m_isPlayed = m_hasChanged = false;
        notice.text = tr("The run cannot start: %1").arg(message);
        if (m_run.storage == LoadedRun::Storage::NewFolder)
            offer(tr("Run in memory"), [this] { openUnkept(); });
        else if (m_previous)
            offer(m_previous->wayBack, [this] { openPrevious(); });
    } else {
        note();
        notice.text = tr("The run has stopped: %1").arg(message);
        if (std::exchange(m_state, State::Stopped) == State::Open && m_snapshot.can.repeats && keep())
            offer(tr("Continue the run"), [this] { openPrevious(); });
    }
    tell(notice);
    return m_state == State::None;
}

void RunOpener::showSnapshot(const Snapshot &snapshot)
{
    if (isOpening())
        return;
    const Snapshot before = std::exchange(m_snapshot, snapshot);
    m_snapshot.feed.clear();
    const auto titleOf = [](const Snapshot &of) { return of.lesson ? of.lesson->title : QString(); };
    if (!titleOf(snapshot).isEmpty() && titleOf(snapshot) != titleOf(before))
        name(lessonTitle(titleOf(snapshot)));
    const bool begins = !m_isPlayed && (snapshot.playing || snapshot.turns > 0);
    if (begins) {
        m_isPlayed = true;
        noteOpenLesson(snapshot.lesson ? snapshot.lesson->file : QString());
    }
    m_hasChanged = m_hasChanged || m_isPlayed || snapshot.acts != m_openedActionCount;
    const auto isAtOpenedPoint = [this](const Snapshot &of) {
        return of.view && of.view->now == m_notice.point->at
               && (of.past || of.moment() == m_notice.point->moment);
    };
    if (m_notice.point ? isAtOpenedPoint(before) && !isAtOpenedPoint(snapshot) : begins) {
        leaveOpenedPoint();
        Q_EMIT begun();
    }
    const bool stopped = before.playing && !snapshot.playing;
    if (begins || stopped || (snapshot.playing && m_sinceNoted.elapsed() > kNoteMillis)) {
        note();
        m_sinceNoted.start();
    }
}

std::optional<BranchPoint> RunOpener::firstShownPoint(const Snapshot &opened) const
{
    std::optional<Instant> at = m_run.plan.look;
    // A lesson about a trace is loaded with all its pages. To open it at a later page, show the
    // time of that page.
    if (const auto *fresh = std::get_if<NewRun>(&m_run.source.run);
        fresh && fresh->firstPage > 1 && !opened.traceFile.isEmpty() && opened.lesson
        && !opened.lesson->pages.empty())
        at = opened.lesson->pages[std::min(fresh->firstPage, opened.lesson->pages.size()) - 1].at;
    const Timeline &timeline = opened.timeline;
    if (!at || timeline.isEmpty())
        return m_run.plan.start;
    std::uint64_t moment = timeline.lastUpTo(*at);
    for (int later = m_run.plan.laterMoments;
         later > 0 && moment > timeline.first() && timeline.moment(moment).at == *at; --later)
        --moment;
    return BranchPoint{moment, *at};
}

void RunOpener::tell(const RunNotice &notice)
{
    Q_EMIT told(notice.tone, notice.text, notice.actionText, notice.action);
}

void RunOpener::name(const QString &title)
{
    m_run.title = title;
    m_notes->setTitle(title, m_run.hasOwnTitle);
    Q_EMIT titled(title);
}

bool RunOpener::isOwn() const
{
    return !m_run.isFound && m_snapshot.traceFile.isEmpty()
           && (!m_snapshot.lesson || m_snapshot.lesson->pageCount == 0);
}

bool RunOpener::isLesson() const
{
    return m_snapshot.lesson && isOnShelf(m_snapshot.lesson->file);
}

/// False while the disk fails, and the run continues in memory.
bool RunOpener::isOnDisk() const
{
    const QString &root = m_run.source.journalFolder;
    return !root.isEmpty() && m_snapshot.real.files != RealParts::Files::Unwritable
           && m_snapshot.dataFolder.startsWith(QFileInfo(root).absoluteFilePath());
}

QString RunOpener::unsavedParts() const
{
    const bool isStored = isOnDisk() || m_begin.simulated;
    return unsavedPartsWords(m_snapshot, isStored ? m_run.source.journalFolder : QString());
}

bool RunOpener::isOnlyInMemory() const
{
    // Lessons and examples have no folder on purpose, also after the user has acted in them.
    const bool needsFolder = m_run.isUnkept || !m_run.source.journalFolder.isEmpty();
    return m_hasChanged && !isOpening() && m_snapshot.can.repeats && needsFolder
           && !m_snapshot.dataFolder.isEmpty() && !isOnDisk();
}

void RunOpener::note()
{
    if (m_isPlayed && !isOpening() && m_snapshot.view && isOnDisk())
        m_notes->setProgress(std::max(m_snapshot.view->now, Instant{1}),
                             {m_speed, m_wishes().moved});
}

void RunOpener::noteView()
{
    if (!isOpening() && m_snapshot.view && isOnDisk())
        m_notes->setView({m_speed, m_wishes().moved});
}

void RunOpener::note(const std::vector<RunBookmark> &bookmarks)
{
    if (isOpening())
        return;
    const bool isEdited = !std::ranges::is_permutation(bookmarks, m_run.bookmarks);
    m_run.bookmarks = bookmarks;
    m_notes->setBookmarks(bookmarks);
    if (isEdited)
        Q_EMIT bookmarksEdited();
}

} // namespace flotilla
