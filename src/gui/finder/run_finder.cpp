#include "gui/finder/run_finder.h"

#include "explain/violation_words.h"
#include "gui/base/safety_words.h"
#include "gui/files/run_opener.h"
#include "gui/time/time_cursor.h"
#include "model/check/broken_rules.h"
#include "session/player/staged_run.h"

#include <QLocale>

#include <algorithm>

namespace flotilla {

namespace {

/// Slow enough to see each message on its way, and slower where it would be over before one has looked.
constexpr double kSlowMotion = 0.02;
/// A move takes 4 s, which is enough to read its sentence.
constexpr double kMoveMotion = 0.0075;
constexpr double kSlowest = 0.001;
constexpr Duration kLeastToWatch = Duration::seconds(8);
/// Of the run, so much before the property falls is shown.
constexpr Duration kLead = Duration::millis(600);
/// Where a rule is off; where none is, there is nothing to be found, and somebody waits.
constexpr std::uint64_t kManySeeds = 20'000;
constexpr std::uint64_t kSomeSeeds = 1'000;

double speedFor(Duration length)
{
    return std::clamp(ratioOf(length, kLeastToWatch), kSlowest, kSlowMotion);
}

QString grouped(std::uint64_t number)
{
    return QLocale().toString(static_cast<qulonglong>(number));
}

QString hoursOf(const explore::Counts &counts)
{
    return QLocale().toString(static_cast<double>(counts.time.micros) / 3.6e9, 'f', 1);
}

} // namespace

RunFinder::RunFinder(SessionLink *session, RunOpener *opener, TimeCursor *cursor, FinderBar *bar)
    : QObject(bar), m_session(session), m_opener(opener), m_cursor(cursor), m_bar(bar),
      m_search(new RunSearch(this))
{
    connect(session, &SessionLink::checkpointTaken, this, &RunFinder::showCheckpoint);
    connect(session, &SessionLink::liveChanged, this, &RunFinder::showLive);
    connect(session, &SessionLink::switched, this, &RunFinder::showOpened);
    connect(m_bar, &FinderBar::cancelled, m_search, &RunSearch::cancel);
    connect(m_bar, &FinderBar::showItRequested, m_search, &RunSearch::takeWhatIsFound);
    connect(m_bar, &FinderBar::againRequested, this, &RunFinder::watch);
    connect(m_bar, &FinderBar::anotherRequested, this, &RunFinder::beginRandom);
    connect(m_bar, &FinderBar::moveRequested, this, &RunFinder::goToMove);
    connect(m_cursor, &TimeCursor::moved, this, &RunFinder::showMove);
    connect(m_search, &RunSearch::deepening, this,
            [this](const search::Progress &progress, quint64 servers) {
                m_bar->tell(
                    State::Looking,
                    tr("Searching for a shortest run with %1 servers. Runs up to "
                       "move %2 are checked, %3 states.")
                        .arg(grouped(servers), grouped(progress.depth), grouped(progress.states)));
            });
    connect(m_search, &RunSearch::foundShortest, this, &RunFinder::openShortest);
    connect(m_search, &RunSearch::foundNoShortRun, this, &RunFinder::beginRandom);
    connect(m_search, &RunSearch::looking, this, [this](const explore::Counts &counts) {
        m_bar->tell(State::Looking,
                    (m_broken.empty() ? tr("All rules are on, so no violation is expected. "
                                           "%1 runs tried, %2 hours of virtual time.")
                                      : tr("Searching for a run that violates a property. "
                                           "%1 runs tried, %2 hours of virtual time."))
                        .arg(grouped(counts.runs), hoursOf(counts)));
    });
    connect(
        m_search, &RunSearch::shortening, this,
        [this](const explore::Finding &shortest, quint64 before) {
            m_bar->tell(
                State::Shortening,
                tr("%1 is violated after %2 events. Looking for a shorter run: %3 events so far.")
                    .arg(propertyName(shortest.violation.property), grouped(before),
                         grouped(shortest.turns)));
        });
    connect(m_search, &RunSearch::found, this, &RunFinder::open);
    connect(m_search, &RunSearch::foundNothing, this, [this](const explore::Counts &counts) {
        m_nextSeed += m_broken.empty() ? kSomeSeeds : kManySeeds;
        m_bar->tell(State::Nothing,
                    tr("No property was violated in %1 runs: %2 hours of virtual time, %3 "
                       "crashes, %4 partitions.")
                        .arg(grouped(counts.runs), hoursOf(counts), grouped(counts.crashes),
                             grouped(counts.partitions)));
    });
}

void RunFinder::begin()
{
    if (m_broken.empty() || m_bar->beginsHere())
        return beginRandom();
    m_showsMoves = m_isAsking = false;
    m_bar->tell(State::Looking, tr("Searching for a run that violates a property …"));
    m_search->beginShortest(m_broken);
}

void RunFinder::beginRandom()
{
    m_showsMoves = false;
    m_search->cancel();
    m_bar->tell(State::Looking, tr("Searching for a run that violates a property …"));
    m_isAsking = m_bar->beginsHere();
    if (m_isAsking)
        Q_EMIT m_session->checkpointRequested();
    else
        look(nullptr);
}

void RunFinder::showCheckpoint(const SessionCheckpointPtr &checkpoint)
{
    if (std::exchange(m_isAsking, false))
        look(checkpoint);
}

void RunFinder::look(const SessionCheckpointPtr &from)
{
    m_from = from;
    explore::Search search;
    search.firstSeed = m_nextSeed;
    search.lastSeed = m_nextSeed + (m_broken.empty() ? kSomeSeeds : kManySeeds) - 1;
    search.profiles = m_bar->profiles();
    search.broken = m_broken;
    search.servers = std::clamp<std::size_t>(m_servers, 3, kMaxServers);
    search.from = from ? engineStateOf(*from) : nullptr;
    m_search->begin(search);
}

void RunFinder::open(const explore::SearchResult &result, quint64 before)
{
    m_nextSeed = result.plan.seed + 1;
    const explore::Finding &finding = *result.finding;
    const FoundRun run = foundRunOf(finding);
    const QString property = propertyName(finding.violation.property);
    const Instant begin = std::max(finding.story.begin(), run.end - kLead);
    m_found = {begin, run.end, speedFor(run.end - begin),
               tr("%1 is violated: %2. The run was shortened from %4 events to %3.")
                   .arg(property, QString::fromStdString(violationWords(finding.violation)),
                        grouped(finding.turns), grouped(before))};
    const QString title = tr("%1 is violated").arg(property);
    if (m_from)
        Q_EMIT m_session->playBranchRequested({m_from, run.script, title, run.end});
    else
        m_opener->open(loadFound(run, title));
}

void RunFinder::openShortest(const search::StagedRun &run)
{
    const Violation &violation = run.violations.front();
    const QString property = propertyName(violation.property);
    FoundRun found = foundRunOf(run);
    found.end = violation.at + Duration{1};
    m_found = {Instant{}, found.end, kMoveMotion,
               tr("%1 is violated: %2. With %3 servers, this takes only %4 moves.")
                   .arg(property, QString::fromStdString(violationWords(violation)),
                        grouped(run.setup.servers.size()), grouped(run.moves.size()))};
    for (const search::StagedMove &move : run.moves)
        m_found->moves << QString::fromStdString(move.sentence);
    m_opener->open(loadFound(found, tr("%1 is violated").arg(property)));
}

int RunFinder::shownMove() const
{
    const std::int64_t place = m_cursor->instant().micros / search::kMoveLength.micros;
    return static_cast<int>(std::min<std::int64_t>(place, m_found->moves.size() - 1));
}

void RunFinder::showMove()
{
    if (m_showsMoves)
        m_bar->showMove(shownMove() + 1, static_cast<int>(m_found->moves.size()),
                        m_found->moves[shownMove()]);
}

/// Shows the state at the end of a move, before the actions of the next one.
void RunFinder::goToMove(int step)
{
    if (!m_showsMoves)
        return;
    const int place =
        std::clamp(shownMove() + step, 0, static_cast<int>(m_found->moves.size()) - 1);
    m_isToPlay = false;
    m_cursor->pause();
    const Instant next = search::beginOfMove(static_cast<std::size_t>(place) + 1);
    m_cursor->lookAt(std::min(next, m_found->end) - Duration{1});
}

void RunFinder::showLive(const Snapshot &snapshot)
{
    m_broken = brokenIn(snapshot.options);
    if (snapshot.view)
        m_servers = snapshot.view->servers.size();
    if (m_isToPlay && (snapshot.speed == m_found->speed || snapshot.playsSteps())) {
        m_isToPlay = false;
        m_cursor->play();
    }
}

void RunFinder::showOpened(const Snapshot &snapshot)
{
    if (hasFallen(snapshot))
        watch();
    else
        forget();
}

bool RunFinder::hasFallen(const Snapshot &present) const
{
    return m_found && present.view && present.view->now == m_found->end;
}

void RunFinder::watch()
{
    m_bar->tell(State::Found, m_found->words);
    m_showsMoves = !m_found->moves.isEmpty();
    if (m_showsMoves)
        m_cursor->toBeginning();
    else
        m_cursor->lookAt(m_found->begin);
    showMove();
    m_isToPlay = true; // once the speed is there: at the old one it may be over in a blink
    Q_EMIT m_session->speedSuggested(m_found->speed);
}

void RunFinder::forget()
{
    m_search->cancel();
    m_found.reset();
    m_showsMoves = m_isToPlay = false;
    m_nextSeed = 1;
    m_bar->hide();
}

} // namespace flotilla
