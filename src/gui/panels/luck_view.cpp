#include "gui/panels/luck_view.h"

#include "explain/luck.h"
#include "gui/background.h"
#include "gui/widgets/plain_tip.h"
#include "gui/words.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace flotilla {

constexpr std::size_t kFirstLuckBatch = 8;
constexpr std::size_t kLargestLuckBatch = 125;

LuckView::LuckView(SessionLink *session, QWidget *parent) : QWidget(parent), m_session(session)
{
    setMouseTracking(true);
    setAccessibleName(tr("Histograms of the other runs"));
    connect(session, &SessionLink::rerunsPrepared, this, &LuckView::begin);
    connect(session, &SessionLink::textsChanged, this, &LuckView::followSettings);
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun)
            forget();
    });
    connect(&m_batch, &QFutureWatcher<Trial>::finished, this, &LuckView::takeBatch);
    hide();
}

LuckView::~LuckView()
{
    m_batch.cancel();
}

void LuckView::ask(const Wait &wait)
{
    if (m_wait
        && std::tie(m_wait->client, m_wait->cause, m_wait->from, m_wait->end)
               == std::tie(wait.client, wait.cause, wait.from, wait.end))
        return;
    forget();
    m_wait = wait;
    const Timeline &timeline = m_session->shown().timeline;
    m_reason = QString::fromStdString(waitLengthExplanationWords(timeline, wait));
    const auto survivor = survivingLeaderOf(timeline, wait);
    m_survivor = survivor ? QString::fromStdString(timeline.names().of(*survivor)) : QString();
    show();
    Q_EMIT m_session->rerunsRequested(wait);
}

void LuckView::forget()
{
    stopBatch();
    m_wait.reset();
    m_reruns = {};
    m_trials.clear();
    m_hasLateChange = false;
    lay();
    hide();
    Q_EMIT forgotten();
}

void LuckView::forgetUnlessIn(const Snapshot &live)
{
    if (m_wait && live.branches && live.branches->find(live.branches->current)->own == 0
        && !hasWait(live.timeline, *m_wait))
        forget();
}

void LuckView::begin(const SessionReruns &reruns)
{
    if (m_wait != reruns.reruns.wait || m_reruns.from)
        return;
    m_reruns = reruns;
    const RerunSettings &own = m_reruns.reruns.settings;
    addTrial(own);
    const Snapshot &shown = m_session->shown();
    shown.timeline.forEachMarked(reruns.reruns.wait.cause, shown.moment() + 1, Mark::Act,
                                 [&](const Moment &act) {
                                     addTrial({shown.timeline.options(act.number), own.links});
                                 });
    followSettings(shown);
    startBatch();
}

void LuckView::followSettings(const Snapshot &shown)
{
    if (!m_reruns.from || !shown.view || shown.view->now < m_reruns.reruns.wait.from)
        return;
    addTrial({shown.timeline.options(shown.moment()), shown.view->links.commonTraits()});
    startBatch();
}

/// Keeps the settings of the wait itself, and the two newest others.
void LuckView::addTrial(RerunSettings settings)
{
    if (std::ranges::any_of(m_trials, [&](const Trial &trial) {
            return trial.settings.changesTo(settings).empty();
        }))
        return;
    if (!m_trials.empty() && !m_survivor.isEmpty()) {
        if (!std::exchange(m_hasLateChange, true))
            lay();
        return;
    }
    if (m_trials.size() == 3)
        m_trials.erase(m_trials.begin() + 1);
    m_trials.push_back({std::move(settings), {}});
    m_pointed.reset();
    lay(); // a click must not meet the bars of a trial that is gone
}

/// The runs come in batches, so that the first bars appear at once.
void LuckView::startBatch()
{
    const auto next = std::ranges::min_element(
        m_trials, {}, [](const Trial &trial) { return trial.samples.size(); });
    if (!isVisible() || m_isWorking || next == m_trials.end() || next->samples.size() == kRuns)
        return;
    m_isWorking = true;
    m_batch.setFuture(inBackground<Trial>([reruns = m_reruns.reruns, trial = *next](auto &promise) {
        const std::size_t done = trial.samples.size();
        const std::size_t count =
            std::min(std::clamp(done, kFirstLuckBatch, kLargestLuckBatch), kRuns - done);
        const Samples more =
            reruns.play(trial.settings, done, count, [&promise] { return promise.isCanceled(); });
        Trial longer = trial;
        longer.samples.insert(longer.samples.end(), more.begin(), more.end());
        return longer;
    }));
}

void LuckView::stopBatch()
{
    m_batch.cancel();
    m_batch.setFuture({});
    m_isWorking = false;
}

void LuckView::takeBatch()
{
    if (!m_batch.isFinished() || m_batch.future().resultCount() == 0)
        return;
    m_isWorking = false;
    const Trial longer = m_batch.result();
    for (Trial &trial : m_trials)
        if (trial.settings == longer.settings)
            trial = longer;
    lay();
    startBatch();
}

Histograms::Row LuckView::rowOf(const Trial &trial) const
{
    const Reruns &reruns = m_reruns.reruns;
    const bool isOwn = &trial == &m_trials.front();
    QStringList changes;
    for (const Action &change : reruns.settings.changesTo(trial.settings))
        changes << actionWords(QString::fromStdString(actionText(change, m_reruns.names)));
    Histograms::Row row{isOwn ? tr("With the settings of that time")
                              : tr("If you %1").arg(changes.join(tr(", then "))),
                        Distribution(trial.samples)};
    // Timeouts are named if all servers have the same, and nothing else has changed.
    const RaftOptions &first = trial.settings.servers.front();
    RerunSettings onlyTimeouts = reruns.settings;
    for (RaftOptions &server : onlyTimeouts.servers) {
        server.electionTimeoutMin = first.electionTimeoutMin;
        server.electionTimeoutMax = first.electionTimeoutMax;
    }
    if (!reruns.wait.client.isClient() && !first.isOff(Rule::RandomTimeouts)
        && onlyTimeouts.changesTo(trial.settings).empty())
        row.title = first.electionTimeoutMin == first.electionTimeoutMax
                        ? tr("Timeouts of exactly %1").arg(lengthWords(first.electionTimeoutMin))
                        : tr("Timeouts of %1 to %2")
                              .arg(lengthWords(first.electionTimeoutMin),
                                   lengthWords(first.electionTimeoutMax));
    if (!isOwn)
        row.title = tr("%1, from %2 on").arg(row.title, clockText(reruns.wait.from));
    if (trial.samples.size() < kRuns)
        row.title = tr("%1 (%2 runs so far)").arg(row.title, QString::number(trial.samples.size()));
    row.notReached = tr("%1 of %2 did not end within %3")
                         .arg(QString::number(row.distribution.notReached()),
                              QString::number(row.distribution.runs()),
                              lengthWords(reruns.patience(trial.settings)));
    if (!isOwn)
        return row;
    if (reruns.wait.end && reruns.areComparable())
        row.own = reruns.wait.length;
    const QString verdict =
        reruns.areComparable()
            ? QString::fromStdString(
                luckVerdictWords(reruns.wait, row.distribution, reruns.patience(trial.settings)))
            : tr("Your run is not compared, since its settings or timers were changed.");
    if (m_showsVerdict && !verdict.isEmpty())
        row.title.prepend((verdict + u' ' + m_reason).trimmed() + QStringLiteral("\n\n"));
    if (m_hasLateChange)
        row.title.prepend(
            tr("Your change is not compared here. The old leader %1 had not crashed, so an earlier "
               "change might prevent this wait. To find out, go back to before your first fault, "
               "make the change there, and press “Repeat my later actions”.")
                .arg(m_survivor)
            + QStringLiteral("\n\n"));
    return row;
}

void LuckView::lay()
{
    std::vector<Histograms::Row> rows;
    rows.reserve(m_trials.size());
    for (const Trial &trial : m_trials)
        rows.push_back(rowOf(trial));
    const qreal barHeight = rows.size() > 2 ? 3.5 : rows.size() > 1 ? 6 : 10;
    m_histograms = {std::move(rows), static_cast<qreal>(width()), barHeight, m_theme};
    setFixedHeight(static_cast<int>(std::ceil(m_histograms.height())));
    setAccessibleDescription(m_histograms.words());
    update();
}

void LuckView::playLongest()
{
    if (m_trials.empty() || m_trials.back().samples.empty())
        return;
    const Distribution all(m_trials.back().samples);
    play(m_trials.back(),
         all.notReached() > 0 ? std::nullopt : std::optional(all.reached().back().run));
}

/// run: nothing for the first one that never ended.
void LuckView::play(const Trial &trial, std::optional<std::size_t> run)
{
    const auto endless =
        std::ranges::find_if(trial.samples, [](const auto &took) { return !took; });
    const std::size_t number =
        run.value_or(static_cast<std::size_t>(endless - trial.samples.begin()));
    const std::optional<Duration> took = trial.samples[number];
    Q_EMIT m_session->playBranchRequested(
        m_reruns.branch(trial.settings, number,
                        took ? tr("another run, with %1").arg(lengthWords(*took))
                             : tr("another run, without an end")));
    Q_EMIT m_session->playRequested();
}

void LuckView::setTheme(const Theme &theme)
{
    m_theme = theme;
    lay();
}

void LuckView::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    m_histograms.paint(painter, m_pointed);
}

void LuckView::resizeEvent(QResizeEvent *event)
{
    if (event->size().width() != event->oldSize().width())
        lay();
}

void LuckView::showEvent(QShowEvent * /*event*/)
{
    startBatch();
}

void LuckView::hideEvent(QHideEvent * /*event*/)
{
    stopBatch();
}

bool LuckView::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    const auto *mouse = dynamic_cast<QMouseEvent *>(event);
    if (mouse == nullptr && type != QEvent::Leave)
        return QWidget::event(event);
    const auto bar = mouse != nullptr ? m_histograms.barAt(mouse->position()) : std::nullopt;
    if (std::exchange(m_pointed, bar) != bar) {
        setCursor(bar ? Qt::PointingHandCursor : Qt::ArrowCursor);
        QToolTip::showText(QCursor::pos(), bar ? plainTip(m_histograms.wordsOf(*bar)) : QString(),
                           this);
        update();
    }
    if (bar && type == QEvent::MouseButtonPress && mouse->button() == Qt::LeftButton)
        play(m_trials[bar->row], m_histograms.runOf(*bar));
    return true;
}

} // namespace flotilla
