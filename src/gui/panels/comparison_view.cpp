#include "gui/panels/comparison_view.h"

#include "gui/base/words.h"
#include "gui/input/commands.h"
#include "gui/widgets/histogram_view.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "session/branch_title.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

#include <utility>

namespace flotilla {

namespace {

/// Returns the histogram of the longest waits of one side, whose runs ended at `end`.
Histograms::Row longestWaitRow(const QString &title, const FigureSamples &waits, Instant end)
{
    Samples open;
    for (std::size_t run = 0; run < waits.finished().size(); ++run)
        if (!waits.finished()[run])
            open.push_back(waits.lowerBounds()[run]);
    const QString unfinished =
        ComparisonView::tr("%1 of %2 still waited at %3 s, half of them for at least %4")
            .arg(QString::number(open.size()), QString::number(waits.finished().size()),
                 clockWords(end), lengthWords(Distribution(open).within(500).value_or(Duration{})));
    return {.title = title,
            .distribution = Distribution(waits.finished()),
            .unfinishedRunsText = unfinished,
            .showsNineOfTen = true};
}

void showUnlessEmpty(QLabel *label, const QString &text)
{
    label->setText(text);
    label->setHidden(text.isEmpty());
}

} // namespace

ComparisonView::ComparisonView(SessionLink *session, QAction *repeat, QWidget *parent)
    : QWidget(parent), m_session(session), m_repeat(repeat),
      m_repeatHint(new QLabel(tr("This branch lacks your later actions."), this)),
      m_repeatButton(commandButton(repeat, this)), m_heading(new QLabel(this)),
      m_title(new QLabel(this)), m_differences(new QLabel(this)), m_verdict(new QLabel(this)),
      m_caveats(new QLabel(this)), m_method(new QLabel(steadyClientWords(), this)),
      m_commands(new QLabel(this)), m_waits(new HistogramView(this)),
      m_answers(new HistogramView(this)),
      m_loop(
          this, [this] { return nextBatch(); },
          [this](const ComparisonTrials &trials) { takeBatch(trials); })
{
    setUpPlainLabel(m_repeatHint, "comparisonRepeatHint");
    setUpPlainLabel(m_heading, "comparisonHeading");
    setUpPlainLabel(m_title, "comparisonTitle");
    setUpPlainLabel(m_differences, "comparisonDifferences");
    setUpPlainLabel(m_verdict, "comparisonVerdict");
    setUpPlainLabel(m_caveats, "comparisonCaveats");
    setUpPlainLabel(m_method, "comparisonMethod");
    setUpPlainLabel(m_commands, "comparisonCommands");
    m_waits->setObjectName(QStringLiteral("comparisonWaits"));
    m_waits->setAccessibleName(tr("Histograms of the longest wait"));
    m_answers->setObjectName(QStringLiteral("comparisonAnswers"));
    m_answers->setAccessibleName(tr("Histograms of the answered commands"));
    m_repeatButton->setObjectName(QStringLiteral("comparisonRepeatButton"));
    m_repeatButton->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_repeatButton->setMinimumWidth(1);
    auto *area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(new QWidget(area));
    auto *content = columnIn(area->widget(), {8, 8, 8, 8}, 8);
    for (QWidget *part : std::initializer_list<QWidget *>{
             m_repeatHint, m_repeatButton, m_heading, m_differences, m_commands, m_verdict,
             m_caveats, m_title, m_waits, m_answers, m_method})
        content->addWidget(part);
    content->addStretch();
    for (QLabel *label : {m_differences, m_commands, m_verdict, m_caveats, m_method})
        makeTabStop(label);
    auto *close = new QPushButton(tr("Close"), this);
    close->setObjectName(QStringLiteral("closeComparisonButton"));
    setFocusProxy(area);
    auto *page = columnIn(this, {4, 0, 4, 8}, 6);
    page->addWidget(area, 1);
    page->addWidget(close);
    offerRepeat();

    connect(repeat, &QAction::changed, this, &ComparisonView::offerRepeat);
    connect(close, &QPushButton::clicked, this, &ComparisonView::closeRequested);
    connect(session, &SessionLink::aboutToSwitch, this, &ComparisonView::handleSwitch);
    connect(session, &SessionLink::textsChanged, this, &ComparisonView::requestIfOutdated);
    connect(session, &SessionLink::comparisonPrepared, this, &ComparisonView::start);
}

void ComparisonView::setBranch(int id)
{
    if (std::exchange(m_branchId, id) != id)
        forget();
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
    const bool involvesLiveRun =
        live.branches && live.branches->find(m_branchId) != nullptr
        && (live.branches->current == m_branchId
            || live.branches->current == live.branches->find(m_branchId)->parent);
    if (m_requestedPlace && !involvesLiveRun)
        return;
    if (m_comparison && m_requestedPlace && m_requestedPlace->actions == live.livePlace.actions
        && live.livePlace.at <= m_comparison->to())
        return;
    forget();
    m_requestedPlace = live.livePlace;
    Q_EMIT m_session->comparisonRequested(m_branchId);
}

void ComparisonView::start(const BranchComparisonPtr &comparison)
{
    const BranchesPtr &branches = m_session->live().branches;
    const BranchFacts *branch = branches ? branches->find(m_branchId) : nullptr;
    if (!m_requestedPlace || branch == nullptr || branch->parent == 0)
        return;
    m_loop.cancel();
    m_comparison = comparison;
    m_trials = {};
    m_heading->setText(
        tr("“%1” against its parent “%2”")
            .arg(branchTitle(*branch), branchTitle(*branches->find(branch->parent))));
    m_differences->setText(differenceSentences(*comparison).join(u'\n'));
    showUnlessEmpty(m_commands, committedCommandsWords(*comparison));
    showResults();
    m_loop.resume();
}

void ComparisonView::forget()
{
    m_loop.cancel();
    m_requestedPlace.reset();
    m_comparison.reset();
    m_trials = {};
    m_differences->clear();
    showUnlessEmpty(m_commands, {});
    showResults();
}

RerunLoop<ComparisonTrials>::Batch ComparisonView::nextBatch() const
{
    if (!m_comparison || !canBeJudged(*m_comparison, m_trials)
        || m_trials.branch.runs == kRerunCount)
        return {};
    return [comparison = m_comparison, done = m_trials](const Reruns::StopPredicate &isStopped) {
        using enum BranchComparison::Side;
        using enum BranchComparison::Timeout;
        const std::size_t end = done.branch.runs + nextRerunBatchSize(done.branch.runs);
        const auto fill = [&](BranchComparison::Timeout timeout, PairedTrials &trials) {
            const std::size_t first = trials.branch.runs;
            comparison->play(Parent, timeout, first, end - first, trials.parent, isStopped);
            comparison->play(Branch, timeout, first, end - first, trials.branch, isStopped);
        };
        ComparisonTrials more = done;
        fill(OfClients, more);
        // The first bars do not wait for the short timeout, which the charts do not show.
        if (comparison->sharesLongTimeout() && done.branch.runs > 0)
            fill(Short, more.withShortTimeout);
        return more;
    };
}

void ComparisonView::takeBatch(const ComparisonTrials &trials)
{
    m_trials = trials;
    showResults();
    if (!nextBatch())
        announce(this, m_verdict->text());
}

void ComparisonView::offerRepeat()
{
    const bool isOffered = m_repeat->isEnabled() && m_comparison && m_comparison->canRepeatMore();
    m_repeatHint->setVisible(isOffered);
    m_repeatButton->setVisible(isOffered);
}

void ComparisonView::showResults()
{
    const std::size_t runs = m_trials.branch.runs;
    const bool isJudged = m_comparison && canBeJudged(*m_comparison, m_trials);
    offerRepeat();
    m_waits->setVisible(isJudged && runs > 0);
    m_answers->setVisible(isJudged && runs > 0);
    m_title->setVisible(isJudged);
    m_method->setVisible(isJudged);
    for (QLabel *label : {m_heading, m_verdict, m_caveats})
        label->setVisible(m_comparison != nullptr);
    if (!m_comparison)
        return;
    const QString end = clockWords(m_comparison->to());
    const QString begin = clockWords(m_comparison->from());
    m_title->setText(
        runs == kRerunCount
            ? tr("1,000 runs each, from %1 to %2 s.").arg(begin, end)
            : tr("%3 runs so far, from %1 to %2 s.").arg(begin, end, QString::number(runs)));
    m_verdict->setText(verdictSentences(*m_comparison, m_trials).join(u'\n'));
    showUnlessEmpty(m_caveats, caveatSentences(*m_comparison, m_trials).join(u'\n'));
    showHistograms();
}

void ComparisonView::showHistograms()
{
    constexpr qreal kBarHeight = 3;
    const Instant end = m_comparison->to();
    m_waits->setRows({longestWaitRow(tr("Longest wait, parent"), m_trials.parent.longestWait, end),
                      longestWaitRow(tr("Longest wait, here"), m_trials.branch.longestWait, end)},
                     kBarHeight);
    m_answers->setRows(
        {{.title = tr("Answered commands, parent"), .counts = m_trials.parent.answeredCommands},
         {.title = tr("Answered commands, here"), .counts = m_trials.branch.answeredCommands}},
        kBarHeight);
}

void ComparisonView::setTheme(const Theme &theme)
{
    m_verdict->setFont(theme.font(theme.readingSize(), true));
    m_waits->setTheme(theme);
    m_answers->setTheme(theme);
}

void ComparisonView::showEvent(QShowEvent * /*event*/)
{
    requestIfOutdated();
}

} // namespace flotilla
