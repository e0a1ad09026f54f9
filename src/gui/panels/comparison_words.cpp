#include "gui/panels/comparison_words.h"

#include "gui/base/words.h"
#include "model/command_label.h"
#include "sim/random/steady_client.h"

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

/// The verdict on one figure, with the values of the two sides that it rests on.
struct JudgedFigure {
    FigureVerdict verdict;
    QString values; ///< The parent's value and the branch's; empty if one of them is unknown.
};

/// Returns the quantile that illustrates `verdict`: that of the bad runs if only they differ, and
/// otherwise the median.
std::size_t shownPerMilleOf(const FigureVerdict &verdict)
{
    using enum FigureVerdict::Trend;
    return verdict.usual == Unclear && verdict.badRuns != Unclear ? 900 : 500;
}

JudgedFigure judgedWaitOf(const PairedTrials &trials)
{
    const FigureVerdict verdict = verdictOn(trials.branch.longestWait, trials.parent.longestWait);
    const auto valueOf = [&](const BranchTrials &side) {
        return Distribution(side.longestWait.finished()).within(shownPerMilleOf(verdict));
    };
    const auto inParent = valueOf(trials.parent);
    const auto here = valueOf(trials.branch);
    if (!inParent || !here)
        return {verdict, {}};
    return {verdict,
            ComparisonWords::tr("%1 and %2").arg(lengthWords(*inParent), lengthWords(*here))};
}

JudgedFigure judgedAnswersOf(const PairedTrials &trials)
{
    return {verdictOn(trials.branch.answeredCommands, trials.parent.answeredCommands), {}};
}

/// Returns the verdict of `judge` on one figure, as the argument of `sentence`. Adds the verdict
/// with the short timeout if that one differs.
QString figureSentence(const QString &sentence, JudgedFigure (*judge)(const PairedTrials &),
                       const ComparisonTrials &trials)
{
    const JudgedFigure own = judge(trials);
    const JudgedFigure second =
        trials.withShortTimeout.branch.runs > 0 ? judge(trials.withShortTimeout) : own;
    if (second.verdict == own.verdict)
        return sentence.arg(verdictWords(own.verdict));
    const auto withValues = [](const QString &words, const JudgedFigure &figure) {
        return figure.values.isEmpty() ? words
                                       : ComparisonWords::tr("%1 (%2)").arg(words, figure.values);
    };
    const QString forClients =
        ComparisonWords::tr("%1 for your clients").arg(verdictWords(own.verdict));
    return ComparisonWords::tr("%1 With a timeout of %2: %3.")
        .arg(sentence.arg(withValues(forClients, own)), lengthWords(SteadyClient::kShortTimeout),
             withValues(verdictWords(second.verdict), second));
}

/// True if `side` is worse than the other side in one of the two figures, with either timeout.
bool isWorseInAFigure(ComparedSide side, const ComparisonTrials &trials)
{
    using enum FigureVerdict::Trend;
    const FigureVerdict::Trend trend = side == ComparedSide::Branch ? Worse : Better;
    const auto isWorseIn = [trend](const PairedTrials &pair) {
        return judgedWaitOf(pair).verdict.has(trend) || judgedAnswersOf(pair).verdict.has(trend);
    };
    return isWorseIn(trials) || isWorseIn(trials.withShortTimeout);
}

/// Returns why the reruns cannot judge the branch, or "" if they can.
QString noVerdictReason(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    if (!comparison.hasRoomForSteadyClient())
        return ComparisonWords::tr("There is no verdict. The comparison needs one more client, and "
                                   "a run can have at most %1.")
            .arg(kMaxClients);
    if (comparison.from() == comparison.to())
        return ComparisonWords::tr("There is no verdict, because no time has passed since the "
                                   "branches parted. Let this branch run on.");
    std::set<TimedLine> all = trials.parent.unrepeatable;
    all.insert(trials.branch.unrepeatable.begin(), trials.branch.unrepeatable.end());
    if (all.empty())
        return {};
    QStringList actions;
    for (const auto &[at, words] : all)
        actions << timedWords(at, QString::fromStdString(words));
    return ComparisonWords::tr("There is no verdict. Other runs have other messages, so they "
                               "cannot repeat %1. Branch off after that, or cut a link instead.")
        .arg(shortListWords(actions, 3));
}

/// Returns caveats about faults that hit the leader in the user's run, but in under half of the
/// reruns. Also covers shared faults that hit the leader notably more often on the worse side.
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
            const ComparedSide hitHarder =
                inParent > here ? ComparedSide::Parent : ComparedSide::Branch;
            if (std::abs(inParent - here) > kNotableShare && isWorseInAFigure(hitHarder, trials))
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

bool canBeJudged(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    return noVerdictReason(comparison, trials).isEmpty();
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
    if (sentences.isEmpty())
        sentences << ComparisonWords::tr("Apart from commands, the two have the same actions.");
    return sentences;
}

QString committedCommandsWords(const BranchComparison &comparison)
{
    const auto listOf = [&](ComparedSide side) {
        constexpr qsizetype kMostNamed = 3;
        constexpr std::size_t kLongestCommand = 24;
        QStringList commands;
        for (const std::string &command : comparison.commandsCommittedOnlyIn(side))
            commands << QString::fromStdString(shownCommand(command, kLongestCommand));
        return shortListWords(commands, kMostNamed);
    };
    const bool isAnyInParent = !comparison.commandsCommittedOnlyIn(ComparedSide::Parent).empty();
    const bool isAnyHere = !comparison.commandsCommittedOnlyIn(ComparedSide::Branch).empty();
    if (!isAnyInParent && !isAnyHere)
        return {};
    const QString parents = listOf(ComparedSide::Parent);
    const QString own = listOf(ComparedSide::Branch);
    QString words;
    if (isAnyInParent && isAnyHere)
        words = ComparisonWords::tr("In your own runs, only the parent has committed %1, and only "
                                    "this branch %2.")
                    .arg(parents, own);
    else if (isAnyInParent)
        words =
            ComparisonWords::tr("In your own runs, only the parent has committed %1.").arg(parents);
    else
        words =
            ComparisonWords::tr("In your own runs, only this branch has committed %1.").arg(own);
    const QString parentEnd = clockWords(comparison.endOf(ComparedSide::Parent));
    const QString ownEnd = clockWords(comparison.endOf(ComparedSide::Branch));
    if (parentEnd == ownEnd)
        return words;
    return ComparisonWords::tr("%1 The parent ends at %2 s, and this branch at %3 s.")
        .arg(words, parentEnd, ownEnd);
}

QString steadyClientWords()
{
    return ComparisonWords::tr("The charts show an extra client with your clients' timeout. It "
                               "writes and reads in turn, at most every %1. A quiet cluster can "
                               "hold more elections than this busy one.")
        .arg(lengthWords(SteadyClient::kInterval));
}

QStringList verdictSentences(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    if (const QString reason = noVerdictReason(comparison, trials); !reason.isEmpty())
        return {reason};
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
                                         "parent. That includes the extra client's commands.")
                         .arg(QString::number(trials.branch.violatedRuns),
                              QString::number(trials.parent.violatedRuns));
    sentences << figureSentence(ComparisonWords::tr("Longest wait: %1."), judgedWaitOf, trials)
              << figureSentence(ComparisonWords::tr("Answered commands: %1."), judgedAnswersOf,
                                trials);
    return sentences;
}

QStringList caveatSentences(const BranchComparison &comparison, const ComparisonTrials &trials)
{
    if (!canBeJudged(comparison, trials) || trials.branch.runs < kFewestJudgedRuns)
        return {};
    QStringList sentences;
    if (comparison.differsInClientLink())
        sentences << ComparisonWords::tr("The two differ in a client's link. That is not measured, "
                                         "because the extra client has links of its own.");
    sentences << firstSentencesOf(leaderHitSentences(comparison, trials))
              << firstSentencesOf(refusalSentences(trials));
    const auto isOftenOpen = [](const BranchTrials &side) {
        const std::size_t open = Distribution(side.longestWait.finished()).notReached();
        return shareOf(open, side) > kNotableShare / 2;
    };
    if (isOftenOpen(trials.parent) || isOftenOpen(trials.branch))
        sentences << ComparisonWords::tr(
                         "Some runs still wait at %1 s, and cannot count as better. "
                         "To compare a longer time, let this branch run on.")
                         .arg(clockWords(comparison.to()));
    return sentences;
}

} // namespace flotilla
