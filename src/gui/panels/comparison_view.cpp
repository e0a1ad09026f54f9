#include "gui/panels/comparison_view.h"

#include "gui/base/background.h"
#include "gui/base/words.h"
#include "gui/input/commands.h"
#include "gui/widgets/histogram_view.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

namespace flotilla {

ComparisonView::ComparisonView(SessionLink *session, QAction *repeat, QWidget *parent)
    : QWidget(parent), m_session(session), m_title(new QLabel(this)),
      m_differences(new QLabel(this)), m_verdict(new QLabel(this)), m_caveats(new QLabel(this)),
      m_leaderless(new HistogramView(this)), m_waits(new HistogramView(this))
{
    setUpPlainLabel(m_title, "comparisonTitle");
    setUpPlainLabel(m_differences, "comparisonDifferences");
    setUpPlainLabel(m_verdict, "comparisonVerdict");
    setUpPlainLabel(m_caveats, "comparisonCaveats");
    m_leaderless->setAccessibleName(tr("Histograms of the time without a leader"));
    m_waits->setAccessibleName(tr("Histograms of the longest wait"));
    auto *repeatHint = new QLabel(tr("This branch lacks your later actions."), this);
    setUpPlainLabel(repeatHint, "comparisonRepeatHint");
    QToolButton *repeatButton = commandButton(repeat, this);
    repeatButton->setObjectName(QStringLiteral("comparisonRepeatButton"));
    repeatButton->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    repeatButton->setMinimumWidth(1);
    const auto offerRepeat = [repeat, repeatHint, repeatButton] {
        repeatHint->setVisible(repeat->isEnabled());
        repeatButton->setVisible(repeat->isEnabled());
    };
    auto *area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(new QWidget(area));
    auto *content = columnIn(area->widget(), {8, 8, 8, 8}, 8);
    for (QWidget *part :
         std::initializer_list<QWidget *>{repeatHint, repeatButton, m_title, m_differences,
                                          m_verdict, m_caveats, m_leaderless, m_waits})
        content->addWidget(part);
    content->addStretch();
    for (QLabel *label : {m_differences, m_verdict, m_caveats})
        makeTabStop(label);
    auto *close = new QPushButton(tr("Close"), this);
    close->setObjectName(QStringLiteral("closeComparisonButton"));
    setFocusProxy(area);
    auto *page = columnIn(this, {4, 0, 4, 8}, 6);
    page->addWidget(area, 1);
    page->addWidget(close);
    offerRepeat();

    connect(repeat, &QAction::changed, this, offerRepeat);
    connect(close, &QPushButton::clicked, this, &ComparisonView::closeRequested);
    connect(session, &SessionLink::aboutToSwitch, this, &ComparisonView::handleSwitch);
    connect(session, &SessionLink::textsChanged, this, &ComparisonView::requestIfOutdated);
    connect(session, &SessionLink::comparisonPrepared, this, &ComparisonView::start);
    connect(&m_batch, &QFutureWatcherBase::finished, this, &ComparisonView::takeBatch);
}

ComparisonView::~ComparisonView()
{
    m_batch.cancel();
}

void ComparisonView::handleSwitch(const Snapshot &next, bool isOtherRun)
{
    forget();
    const BranchesPtr &before = m_session->live().branches;
    if (isOtherRun || !before || !next.branches || before->current != next.branches->current)
        Q_EMIT closeRequested();
}

void ComparisonView::requestIfOutdated()
{
    const Snapshot &live = m_session->live();
    if (!isVisible() || m_requestedPlace == live.livePlace || (m_requestedPlace && live.playing))
        return;
    if (m_comparison && m_requestedPlace && m_requestedPlace->actions == live.livePlace.actions
        && live.livePlace.at <= m_comparison->to())
        return;
    forget();
    m_requestedPlace = live.livePlace;
    Q_EMIT m_session->comparisonRequested();
}

void ComparisonView::start(const BranchComparisonPtr &comparison)
{
    if (!m_requestedPlace)
        return;
    cancelBatch();
    m_comparison = comparison;
    m_trials = {};
    m_differences->setText(differenceSentences(*comparison).join(u'\n'));
    showResults();
    startBatch();
}

void ComparisonView::forget()
{
    cancelBatch();
    m_requestedPlace.reset();
    m_comparison.reset();
    m_trials = {};
    m_differences->clear();
    showResults();
}

void ComparisonView::startBatch()
{
    if (!isVisible() || !m_comparison || !m_trials.areValid()
        || m_trials.branch.runs == kRerunCount)
        return;
    m_batch.setFuture(
        inBackground<ComparisonTrials>([comparison = m_comparison, done = m_trials](auto &promise) {
            using enum BranchComparison::Side;
            const auto isStopped = [&promise] { return promise.isCanceled(); };
            const std::size_t first = done.branch.runs;
            ComparisonTrials more = done;
            comparison->play(Parent, first, nextRerunBatchSize(first), more.parent, isStopped);
            comparison->play(Branch, first, nextRerunBatchSize(first), more.branch, isStopped);
            return more;
        }));
}

void ComparisonView::cancelBatch()
{
    m_batch.cancel();
    m_batch.setFuture({});
}

void ComparisonView::takeBatch()
{
    if (!m_batch.isFinished() || m_batch.future().resultCount() == 0)
        return;
    m_trials = m_batch.result();
    showResults();
    if (!m_trials.areValid() || m_trials.branch.runs == kRerunCount)
        announce(this, m_verdict->text());
    startBatch();
}

void ComparisonView::showResults()
{
    const std::size_t runs = m_trials.branch.runs;
    const bool hasBars = m_comparison && runs > 0 && m_trials.areValid();
    m_leaderless->setVisible(hasBars);
    m_waits->setVisible(hasBars && comparesWaits(*m_comparison, m_trials));
    for (QLabel *label : {m_title, m_verdict, m_caveats})
        label->setVisible(m_comparison != nullptr);
    if (!m_comparison)
        return;
    const QString end = clockWords(m_comparison->to());
    const QString begin = clockWords(m_comparison->from());
    m_title->setText(
        runs == kRerunCount
            ? tr("1,000 runs each, from %1 to %2 s.").arg(begin, end)
            : tr("%3 runs so far, from %1 to %2 s.").arg(begin, end, QString::number(runs)));
    m_title->setVisible(m_trials.areValid());
    m_verdict->setText(verdictSentences(*m_comparison, m_trials).join(u'\n'));
    m_caveats->setText(caveatSentences(*m_comparison, m_trials).join(u'\n'));
    m_caveats->setHidden(m_caveats->text().isEmpty());
    const auto rowOf = [&](const QString &title, const FigureSamples &samples) {
        const Distribution all(samples.finished());
        return Histograms::Row{.title = title,
                               .distribution = all,
                               .unfinishedRunsText = tr("%1 of %2 had not ended at %3 s")
                                                         .arg(QString::number(all.notReached()),
                                                              QString::number(runs), end),
                               .showsNineOfTen = true};
    };
    constexpr qreal kBarHeight = 3;
    m_leaderless->setRows({rowOf(tr("No leader, parent"), m_trials.parent.timeWithoutLeader),
                           rowOf(tr("No leader, here"), m_trials.branch.timeWithoutLeader)},
                          kBarHeight);
    m_waits->setRows({rowOf(tr("Longest wait, parent"), m_trials.parent.longestWait),
                      rowOf(tr("Longest wait, here"), m_trials.branch.longestWait)},
                     kBarHeight);
}

void ComparisonView::setTheme(const Theme &theme)
{
    m_verdict->setFont(theme.font(theme.readingSize(), true));
    m_leaderless->setTheme(theme);
    m_waits->setTheme(theme);
}

void ComparisonView::showEvent(QShowEvent * /*event*/)
{
    requestIfOutdated();
    startBatch();
}

void ComparisonView::hideEvent(QHideEvent * /*event*/)
{
    cancelBatch();
}

} // namespace flotilla
