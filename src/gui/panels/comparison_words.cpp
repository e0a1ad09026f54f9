#include "gui/panels/comparison_words.h"

#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

struct ComparisonWords {
    Q_DECLARE_TR_FUNCTIONS(ComparisonWords)
};

using ComparedSide = BranchComparison::Side;

constexpr std::size_t kFewestJudgedRuns = 200;
/// The threshold for caveats, as a fraction of the reruns. For example, an action gets a caveat if
/// it is impossible in more than this fraction of them.
constexpr double kNotableShare = 0.1;

QString timedWords(Instant at, const QString &action)
{
    return ComparisonWords::tr("“%1” at %2 s").arg(action, clockWords(at));
}

/// Returns the action of `line` and its time in words for the user. The text in `line` must be in
/// the scenario language.
QString timedLineWords(const TimedLine &line)
{
    return timedWords(line.first, actionWords(QString::fromStdString(line.second)));
}

QString shortListWords(const QStringList &items, qsizetype mostNamed)
{
    QStringList named = items.mid(0, mostNamed);
    if (items.size() > mostNamed)
        named << ComparisonWords::tr("and %1 more").arg(items.size() - mostNamed);
    return named.join(u", ");
}

QString roundedShareWords(double share)
{
    return ComparisonWords::tr("%1 %").arg(std::lround(share * 100)).replace(u' ', QChar::Nbsp);
}

double shareOf(std::size_t count, const BranchTrials &trials)
{
    return static_cast<double>(count) / static_cast<double>(trials.runs);
}

double shareOf(const std::map<TimedLine, std::size_t> &counts, const TimedLine &line,
               const BranchTrials &trials)
{
    const auto found = counts.find(line);
    return found == counts.end() ? 0 : shareOf(found->second, trials);
}

QString verdictWords(const FigureVerdict &verdict)
{
    using enum FigureVerdict::Trend;
    if (verdict.usual == Unclear)
        return verdict.badRuns == Better  ? ComparisonWords::tr("better in its bad runs")
               : verdict.badRuns == Worse ? ComparisonWords::tr("worse in its bad runs")
                                          : ComparisonWords::tr("no clear difference");
    const bool isBetter = verdict.usual == Better;
    if (verdict.badRuns == verdict.usual)
        return isBetter ? ComparisonWords::tr("better") : ComparisonWords::tr("worse");
    if (verdict.badRuns == Unclear)
        return isBetter ? ComparisonWords::tr("usually better")
                        : ComparisonWords::tr("usually worse");
    return isBetter ? ComparisonWords::tr("usually better, but worse in its bad runs")
                    : ComparisonWords::tr("usually worse, but better in its bad runs");
}

/// Returns caveats about faults that hit the leader in the user's run, but in under half of the
/// reruns. Also covers shared faults that hit the leader notably more often in one of the branches.
QStringList leaderHitSentences(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    QStringList sentences;
    const auto &own = comparison.actionsOf(ComparedSide::Branch);
    for (const ComparedSide side : {ComparedSide::Parent, ComparedSide::Branch}) {
        const bool isParent = side == ComparedSide::Parent;
        for (const BranchComparison::ComparedAction &action : comparison.actionsOf(side)) {
            if (action.kind != ActionKind::Fault || (action.isShared && !isParent))
                continue;
            const double inParent = shareOf(trials.parent.leaderHits, action.line, trials.parent);
            const double here = shareOf(trials.branch.leaderHits, action.line, trials.branch);
            const double share = isParent ? inParent : here;
            const bool isSeldom = action.hitLeader && share < 0.5;
            if (!action.isShared && isSeldom)
                sentences << ComparisonWords::tr("%1 hit the leader in your run, but does so in "
                                                 "only %2 of these runs.")
                                 .arg(timedLineWords(action.line), roundedShareWords(share));
            if (!action.isShared)
                continue;
            const auto twin =
                std::ranges::find(own, action.line, &BranchComparison::ComparedAction::line);
            const QString shares =
                ComparisonWords::tr(
                    "%1 hits the leader in %2 of the parent's runs, and in %3 here.")
                    .arg(timedLineWords(action.line), roundedShareWords(inParent),
                         roundedShareWords(here));
            if (std::abs(inParent - here) > kNotableShare)
                sentences << ComparisonWords::tr("%1 That can be the whole cause of a difference.")
                                 .arg(shares);
            else if (isSeldom || (twin->hitLeader && here < 0.5))
                sentences << ComparisonWords::tr("%1 In your run, it did.").arg(shares);
        }
    }
    return sentences;
}

/// Returns a caveat for each action that was impossible in a notable share of the reruns. An
/// example is a leadership transfer from a server that is not the leader in those reruns.
QStringList refusalSentences(const ComparisonTrials &trials)
{
    QStringList sentences;
    for (const BranchTrials *side : {&trials.parent, &trials.branch})
        for (const auto &[line, count] : side->refusals)
            if (shareOf(count, *side) > kNotableShare)
                sentences << (side == &trials.parent
                                  ? ComparisonWords::tr("%1 is not possible in %2 of the parent's "
                                                        "runs.")
                                  : ComparisonWords::tr(
                                      "%1 is not possible in %2 of the runs here."))
                                 .arg(timedWords(line.first, QString::fromStdString(line.second)),
                                      roundedShareWords(shareOf(count, *side)));
    return sentences;
}

/// Returns the first few of `sentences`. If any are left out, appends a sentence with their number.
QStringList firstSentencesOf(const QStringList &sentences)
{
    constexpr qsizetype kMostSentences = 3;
    QStringList first = sentences.mid(0, kMostSentences);
    if (sentences.size() > kMostSentences)
        first << ComparisonWords::tr("Further actions of this kind: %1.")
                     .arg(sentences.size() - kMostSentences);
    return first;
}

} // namespace

bool comparesWaits(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    const auto hasWait = [](const BranchTrials &side) {
        return std::ranges::any_of(side.longestWait.lowerBounds(),
                                   [](const auto &wait) { return wait > Duration{}; });
    };
    return comparison.hasSameCommands() && (hasWait(trials.parent) || hasWait(trials.branch));
}

QStringList differenceSentences(const BranchComparison &comparison)
{
    constexpr qsizetype kMostNamed = 6;
    QStringList sentences;
    for (const ComparedSide side : {ComparedSide::Branch, ComparedSide::Parent}) {
        // Settings come first, so that a long list of faults cannot hide them.
        QStringList settings;
        QStringList others;
        for (const BranchComparison::ComparedAction &action : comparison.actionsOf(side))
            if (!action.isShared)
                (action.kind == ActionKind::Setting ? settings : others)
                    << timedLineWords(action.line);
        if (const QStringList all = settings + others; !all.isEmpty())
            sentences << (side == ComparedSide::Branch
                              ? ComparisonWords::tr("Only here: %1.")
                              : ComparisonWords::tr("Only in the parent: %1."))
                             .arg(shortListWords(all, kMostNamed));
    }
    if (!comparison.hasSameCommands())
        sentences << ComparisonWords::tr("Their commands differ, so no wait is compared.");
    if (sentences.isEmpty())
        sentences << ComparisonWords::tr("The two have the same actions.");
    return sentences;
}

QStringList verdictSentences(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    if (!trials.areValid()) {
        std::set<TimedLine> all = trials.parent.unrepeatable;
        all.insert(trials.branch.unrepeatable.begin(), trials.branch.unrepeatable.end());
        QStringList actions;
        for (const auto &[at, words] : all)
            actions << timedWords(at, QString::fromStdString(words));
        return {
            ComparisonWords::tr("There is no verdict. Other runs have other messages, so they "
                                "cannot repeat %1. Branch off after that, or cut a link instead.")
                .arg(shortListWords(actions, 3))};
    }
    if (trials.branch.runs < kFewestJudgedRuns)
        return {};
    QStringList lacking;
    for (const BranchComparison::ComparedAction &action :
         comparison.actionsOf(ComparedSide::Parent))
        if (!action.isShared && action.kind == ActionKind::Fault)
            lacking << timedLineWords(action.line);
    QStringList sentences;
    if (!lacking.isEmpty())
        sentences << ComparisonWords::tr("Without %1:").arg(shortListWords(lacking, 2));
    if (trials.parent.violatedRuns + trials.branch.violatedRuns > 0)
        sentences << ComparisonWords::tr("Safety is violated in %1 runs here, and in %2 of the "
                                         "parent.")
                         .arg(QString::number(trials.branch.violatedRuns),
                              QString::number(trials.parent.violatedRuns));
    sentences << ComparisonWords::tr("Time without a leader: %1.")
                     .arg(verdictWords(verdictOn(trials.branch.timeWithoutLeader,
                                                 trials.parent.timeWithoutLeader)));
    if (comparesWaits(comparison, trials))
        sentences << ComparisonWords::tr("Longest wait: %1.")
                         .arg(verdictWords(
                             verdictOn(trials.branch.longestWait, trials.parent.longestWait)));
    return sentences;
}

QStringList caveatSentences(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    if (!trials.areValid() || trials.branch.runs < kFewestJudgedRuns)
        return {};
    QStringList sentences = firstSentencesOf(leaderHitSentences(comparison, trials))
                            + firstSentencesOf(refusalSentences(trials));
    const auto isOftenOpen = [&](const BranchTrials &side) {
        const std::size_t open =
            std::max(Distribution(side.timeWithoutLeader.finished()).notReached(),
                     comparesWaits(comparison, trials)
                         ? Distribution(side.longestWait.finished()).notReached()
                         : 0);
        return shareOf(open, side) > kNotableShare / 2;
    };
    if (isOftenOpen(trials.parent) || isOftenOpen(trials.branch))
        sentences << ComparisonWords::tr(
                         "Some runs still wait at %1 s, and cannot count as better. "
                         "To compare a longer time, let this branch run on.")
                         .arg(clockWords(comparison.to()));
    if (comparesWaits(comparison, trials))
        sentences << ComparisonWords::tr("The waits are those of your commands, at their times. "
                                         "Other commands may wait longer.");
    if (comparison.hasExternalCommands())
        sentences << ComparisonWords::tr(
            "External clients cannot try again in these runs, so their "
            "waits are left out.");
    return sentences;
}

} // namespace flotilla
