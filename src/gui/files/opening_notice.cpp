#include "gui/files/opening_notice.h"

#include "gui/base/words.h"
#include "model/time_text.h"
#include "session/branch_course.h"
#include "session/branch_title.h"
#include "session/snapshot.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

struct OpeningWords {
    Q_DECLARE_TR_FUNCTIONS(OpeningWords)
};

/// Returns a sentence about the scenario lines that have failed for the same reason as `failure`.
/// `numbers` lists their line numbers.
QString lineFailureWords(const ScriptPlayOutcome::Failure &failure, const QString &numbers,
                         bool areSeveral)
{
    using enum ScriptPlayOutcome::Failure::Kind;
    if (failure.kind == TimedOut)
        return OpeningWords::tr("Line %1, “%2”, has waited %3 s in vain.")
            .arg(numbers, failure.text,
                 QString::fromStdString(withoutZeros(inSeconds(failure.waited, 6))));
    if (failure.kind == Failed)
        return (areSeveral ? OpeningWords::tr("Lines %1 have failed (%2).")
                           : OpeningWords::tr("Line %1 has failed (%2)."))
            .arg(numbers, failure.why);
    return (areSeveral ? OpeningWords::tr("Lines %1 are left out (%2).")
                       : OpeningWords::tr("Line %1 is left out (%2)."))
        .arg(numbers, failure.why);
}

/// Returns sentences that list the failed lines of a saved run, grouped by reason. Long lists are
/// cut short. Returns "" if there is nothing to report.
QString failedLinesWords(const ScriptPlayOutcome &lines)
{
    constexpr qsizetype kMostReasons = 4;
    constexpr qsizetype kMostNamed = 12;
    const auto listed = [](const QStringList &numbers) {
        return numbers.mid(0, kMostNamed).join(u", ")
               + (numbers.size() > kMostNamed ? QStringLiteral(", …") : QString());
    };
    QList<const ScriptPlayOutcome::Failure *> reasons; // The first failure with each reason.
    // The line numbers for each entry of `reasons`. One extra list at the end collects the lines
    // whose reasons exceed the limit kMostReasons.
    QList<QStringList> numbers(kMostReasons + 1);
    for (const ScriptPlayOutcome::Failure &failure : lines.failures) {
        const auto same = std::ranges::find_if(reasons, [&](const auto *earlier) {
            return failure.kind != ScriptPlayOutcome::Failure::Kind::TimedOut
                   && earlier->kind == failure.kind && earlier->why == failure.why
                   && earlier->branch == failure.branch;
        });
        const qsizetype place = same - reasons.begin();
        if (place == reasons.size() && place < kMostReasons)
            reasons << &failure;
        numbers[place] << QString::number(failure.line);
    }
    QStringList words;
    for (qsizetype i = 0; i < reasons.size(); ++i) {
        const QString sentence =
            lineFailureWords(*reasons[i], listed(numbers[i]), numbers[i].size() > 1);
        words << (reasons[i]->branch.isEmpty()
                      ? sentence
                      : OpeningWords::tr("Branch %1: %2").arg(reasons[i]->branch, sentence));
    }
    if (!numbers.last().isEmpty())
        words << OpeningWords::tr("Further lines that have failed or are left out: %1.")
                     .arg(listed(numbers.last()));
    if (lines.isExploreFinding)
        words << OpeningWords::tr("That is what “flotilla-cli explore” has found.");
    return words.join(u' ');
}

/// Returns sentences that name the branches that cannot be played. Only the first get their reason.
QString lostBranchesWords(const ScriptPlayOutcome &lines)
{
    constexpr qsizetype kMostReasons = 3;
    QStringList words;
    QStringList further;
    for (const auto &[branch, why] : lines.lostBranches) {
        if (words.size() == kMostReasons)
            further << branch;
        else if (branch.isEmpty())
            words << OpeningWords::tr("A marked line is left out (%1).").arg(why);
        else
            words << OpeningWords::tr("Branch %1 is left out (%2).").arg(branch, why);
    }
    further.removeAll(QString());
    if (!further.isEmpty())
        words
            << OpeningWords::tr("Further branches that are left out: %1.").arg(further.join(u", "));
    return words.join(u' ');
}

RunNotice noticeOfFailures(const ScriptPlayOutcome &lines)
{
    const bool isProblem =
        (!lines.failures.empty() && !lines.isExploreFinding) || !lines.lostBranches.empty();
    return {isProblem ? MessageBar::Tone::Problem : MessageBar::Tone::Note,
            (lostBranchesWords(lines) + u' ' + failedLinesWords(lines)).trimmed()};
}

/// True if the opening notice should have the button "First bookmark". For that, the run must be
/// played in advance, and open at the end of a branch that has bookmarks.
bool offersFirstBookmark(const LoadedRun &run, const Snapshot &opened)
{
    const OpeningPlan &plan = run.plan;
    return plan.isWhole() && !plan.start && opened.view && opened.branches
           && plan.look.value_or(opened.view->now) >= opened.view->now
           && !bookmarksIn(courseOf(opened, opened.branches->current), *opened.branches,
                           run.bookmarks)
                   .isEmpty();
}

/// Returns a notice that says which time the first frame shows, or an empty notice if that needs no
/// explanation.
RunNotice noticeOfShownTime(const LoadedRun &run, const Snapshot &opened,
                            const OpeningOffers &offers)
{
    const Instant now = opened.view ? opened.view->now : Instant{};
    const OpeningPlan &plan = run.plan;
    if (plan.offeredEndTime || (plan.start && now > Instant{}))
        return {MessageBar::Tone::Offer,
                OpeningWords::tr("The run is at its start. Play repeats it, up to %1.")
                    .arg(clockText(plan.offeredEndTime.value_or(now))),
                OpeningWords::tr("Go to its end"), offers.goToEnd};
    if (!plan.isWhole() || plan.start)
        return {};
    const QString time = clockText(std::min(plan.look.value_or(now), now));
    const BranchesPtr &branches = opened.branches;
    const QString text =
        branches && branches->all.size() > 1
            ? OpeningWords::tr("The run is open at %1, in “%2”. It has %3 branches.")
                  .arg(time, briefBranchTitle(*branches->find(branches->current)),
                       QString::number(branches->all.size()))
            : OpeningWords::tr("The run is open at %1. The timeline has all of it.").arg(time);
    if (offersFirstBookmark(run, opened))
        return {MessageBar::Tone::Offer, text, OpeningWords::tr("First bookmark"),
                offers.showFirstBookmark};
    return {MessageBar::Tone::Note, text};
}

/// Joins the texts of `parts` into one notice, with the first button among them. The result has the
/// given `tone`, or Tone::Problem if any part is a problem.
RunNotice joinedNotice(MessageBar::Tone tone, std::initializer_list<RunNotice> parts)
{
    RunNotice all{tone};
    for (const RunNotice &part : parts) {
        all.text = (all.text + u' ' + part.text).trimmed();
        if (part.tone == MessageBar::Tone::Problem)
            all.tone = part.tone;
        if (!all.action) {
            all.actionText = part.actionText;
            all.action = part.action;
        }
    }
    return all;
}

} // namespace

OpeningNotice openingNotice(const LoadedRun &run, const Snapshot &opened,
                            const OpeningOffers &offers)
{
    const OpeningPlan &plan = run.plan;
    const Instant now = opened.view ? opened.view->now : Instant{};
    const RunNotice &remark = run.notice;
    const RunNotice failures =
        plan.isWhole() && opened.playedLines ? noticeOfFailures(*opened.playedLines) : RunNotice();
    RunNotice position = noticeOfShownTime(run, opened, offers);
    const MessageBar::Tone tone = position.text.isEmpty() ? remark.tone : position.tone;
    if (remark.tone == MessageBar::Tone::Problem && failures.text.isEmpty())
        position.text.clear(); // Let the notice start with the warning in `remark`.
    const RunNotice previous = remark.action ? RunNotice() : offers.previous;
    return {joinedNotice(tone, {failures, position, remark, previous}),
            position.action ? previous.actionText : QString(),
            offersFirstBookmark(run, opened) ? std::optional(BranchPoint{opened.moment(), now})
                                             : plan.start,
            joinedNotice(MessageBar::Tone::Note, {failures, remark, previous})};
}

} // namespace flotilla
