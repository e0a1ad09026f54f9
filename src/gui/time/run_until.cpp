#include "gui/time/run_until.h"

#include "gui/base/words.h"
#include "gui/time/time_cursor.h"
#include "gui/time/until_bar.h"
#include "session/player/stop_condition.h"

#include <QElapsedTimer>

#include <utility>

namespace flotilla {

namespace {

/// Of a frame; the rest is for the window.
constexpr qint64 kWorkNanos = 8'000'000;

double partOf(Duration part, Duration whole)
{
    return whole.micros > 0 ? ratioOf(part, whole) : 1;
}

} // namespace

RunUntil::RunUntil(SessionLink *session, Commands *commands, TimeCursor *cursor, UntilBar *bar,
                   QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_cursor(cursor), m_bar(bar),
      m_search(this)
{
    QAction *open = (*commands)[CommandId::RunUntil];
    QAction *cancel = (*commands)[CommandId::Cancel];
    bar->setCancel(cancel);
    connect(session, &SessionLink::reached, this, &RunUntil::showReached);
    connect(session, &SessionLink::aboutToSwitch, this, &RunUntil::beginRun);
    connect(session, &SessionLink::textsChanged, this, &RunUntil::show);
    connect(cancel, &QAction::triggered, session, &SessionLink::cancelRequested);
    connect(open, &QAction::triggered, this, [this] {
        if (m_session->shown().view)
            m_bar->open(*m_session->shown().view);
    });
    connect(cancel, &QAction::triggered, this, &RunUntil::cancel);
    connect(bar, &UntilBar::asked, this, &RunUntil::begin);
    connect(&m_search, &QTimer::timeout, this, &RunUntil::searchOn);
}

void RunUntil::beginRun()
{
    cancel();
    m_runs = false;
    m_bar->showHint();
}

void RunUntil::begin(const QString &condition)
{
    if (!m_session->shown().view)
        return;
    m_search.stop();
    const auto stop = StopCondition::parse(condition, namesNow(*m_session->shown().view));
    if (!stop) {
        m_bar->showProblem(QString::fromStdString(stop.error().message));
        return;
    }
    m_from = m_session->shown().view->now;
    if (stop->at && *stop->at < m_from)
        return m_bar->showProblem(
            tr("The clock has passed %1. Type a later time, or click the timeline to go back.")
                .arg(clockText(*stop->at)));
    m_bar->accept(condition);
    m_stop = *stop;
    if (m_stop.at && m_cursor->isPast() && *m_stop.at <= m_session->live().view->now) {
        m_cursor->pause();
        m_cursor->lookAt(*m_stop.at);
        updateCancel();
        return tellHolds(*m_stop.at, *m_stop.at - m_from);
    }
    if (!m_cursor->isPast() || !m_stop.appliesToHistory)
        return runOn();
    m_searched = m_session->shown().timeline;
    m_next = m_cursor->moment();
    m_search.start();
    m_bar->showProgress(tr("Searching the history"), 0);
    updateCancel();
}

void RunUntil::cancel()
{
    if (!m_search.isActive())
        return;
    m_search.stop();
    m_bar->showHint();
    updateCancel();
}

/// The servers go on from the present.
void RunUntil::runOn()
{
    updateCancel();
    m_cursor->toPresent();
    Q_EMIT m_session->runToRequested(m_stop);
}

void RunUntil::searchOn()
{
    QElapsedTimer work;
    work.start();
    bool isMet = false;
    Instant at;
    const auto look = [&](const Moment &moment, const ClusterView &view) {
        m_next = moment.number + 1;
        at = moment.at;
        isMet = m_stop.isMet(stateOf(m_searched, moment, view));
        return !isMet && work.nsecsElapsed() < kWorkNanos;
    };
    m_searched.forEachView(m_next, m_searched.end(), look);
    if (!isMet && m_next < m_searched.end())
        return m_bar->showProgress(
            tr("Searching the history: %1").arg(clockText(at)),
            partOf(at - m_from, m_session->shown().timeline.frontier() - m_from));
    m_search.stop();
    if (!isMet)
        return runOn();
    m_cursor->lookAtMoment(m_next - 1);
    tellHolds(m_cursor->instant(), m_cursor->instant() - m_from);
    updateCancel();
}

void RunUntil::show(const Snapshot &seen)
{
    (*m_commands)[CommandId::RunUntil]->setEnabled(seen.view != nullptr);
    updateCancel();
    const bool runs = seen.view && seen.stop && seen.stop->isMet;
    if (std::exchange(m_runs, runs) && !runs)
        m_bar->showHint(); // what came of it is told by others
    if (!runs)
        return;
    const Duration gone = seen.view->now - seen.stopSince;
    m_bar->showProgress(tr("%1 of virtual time searched").arg(clockText(Instant{gone.micros})),
                        partOf(gone, seen.stop->within));
}

void RunUntil::updateCancel()
{
    (*m_commands)[CommandId::Cancel]->setEnabled(m_session->shown().stop || m_search.isActive());
}

void RunUntil::showReached(Instant at, Duration after)
{
    m_runs = false; // so that the next snapshot leaves it
    tellHolds(at, after);
}

void RunUntil::tellHolds(Instant at, Duration after)
{
    if (m_stop.at)
        return m_bar->showOutcome(tr("The clock has reached %1.").arg(clockText(at)));
    m_bar->showOutcome(after.micros == 0
                           ? tr("The condition is met now, at %1.").arg(clockText(at))
                           : tr("The condition is met at %1, after %2 of virtual time.")
                                 .arg(clockText(at), clockText(Instant{after.micros})));
}

} // namespace flotilla
