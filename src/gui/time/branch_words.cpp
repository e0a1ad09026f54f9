#include "gui/time/branch_words.h"

#include "explain/action_words.h"
#include "gui/base/words.h"
#include "picture/paragraph.h"
#include "session/backend/run_source.h"
#include "session/branch_title.h"

#include <QCoreApplication>
#include <QDir>
#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

struct BranchWords {
    Q_DECLARE_TR_FUNCTIONS(BranchWords)
};

/// Returns `one` if `count` is 1, "" if it is 0, and otherwise `several` with the count filled in.
QString singularOrPluralWords(std::size_t count, const QString &one, const QString &several)
{
    if (count == 0)
        return {};
    return count == 1 ? one : several.arg(count);
}

/// Returns a sentence about the committed client commands ("messages") and the actions that stay
/// behind in the branch `in`. `actions` is the text for the number of actions, such as "2 later
/// actions".
QString leftBehindWords(const LeftBehind &behind, const QString &actions, const BranchFacts &in)
{
    const QString messages =
        singularOrPluralWords(behind.messages, BranchWords::tr("1 committed command"),
                              BranchWords::tr("%1 committed commands"));
    const QString both = messages.isEmpty() || actions.isEmpty()
                             ? messages + actions
                             : BranchWords::tr("%1 and %2").arg(messages, actions);
    return (behind.messages + behind.actions == 1 ? BranchWords::tr("%1 stays behind in “%2”.")
                                                  : BranchWords::tr("%1 stay behind in “%2”."))
        .arg(both, briefBranchTitle(in));
}

QString roleNounOf(Role role)
{
    if (role == Role::Leader)
        return BranchWords::tr("the leader");
    return seeksVotes(role) ? BranchWords::tr("a candidate") : BranchWords::tr("a follower");
}

/// Lists at most `mostNamed` of `actions` with their times, followed by the number of the others.
QString namedActionsWords(const std::vector<RepeatReport::DescribedAction> &actions,
                          std::size_t mostNamed = 3)
{
    QStringList words;
    for (std::size_t i = 0; i < std::min(actions.size(), mostNamed); ++i)
        words << BranchWords::tr("“%1” at %2 s")
                     .arg(QString::fromStdString(actions[i].words), clockWords(actions[i].at));
    if (actions.size() > mostNamed)
        words << BranchWords::tr("and %1 more").arg(actions.size() - mostNamed);
    return words.join(u", ");
}

QString skipReasonTemplate(RepeatReport::SkipReason reason)
{
    using enum RepeatReport::SkipReason;
    switch (reason) {
    case TimeAlreadyPassed:
        return BranchWords::tr("Skipped, since your last action is later: %1.");
    case TargetsMessage:
        return BranchWords::tr("Skipped, since this branch has other messages: %1.");
    case OverwritesBranchSetting:
        return BranchWords::tr("Skipped, to keep your change: %1.");
    case StillMember:
        return BranchWords::tr("Skipped, since the server is still a member here: %1.");
    case NoLeader:
        return BranchWords::tr("Skipped, since no leader could change the members: %1.");
    case Inapplicable:
        break;
    }
    return BranchWords::tr("Skipped as no longer possible: %1.");
}

/// Returns the quoted captions of the bookmarks after `end`, and of those whose lines the run has
/// not reached yet. A long list is cut off, and ends with "and N more".
QStringList unreachedBookmarkCaptions(const Snapshot &shown, Instant end)
{
    constexpr qsizetype kMostNamed = 10;
    QStringList captions;
    for (const ShownBookmark &one : shown.bookmarks)
        if (one.mark.at > end)
            captions << one.mark.caption;
    if (shown.lesson)
        captions += shown.lesson->captions.mid(shown.lesson->bookmarks.size());
    QStringList words;
    for (const QString &caption : captions.mid(0, kMostNamed))
        words << QStringLiteral("“%1”").arg(drawnPartOf(caption).simplified());
    if (captions.size() > kMostNamed)
        words << BranchWords::tr("and %1 more").arg(captions.size() - kMostNamed);
    // Name no bookmarks for a run without recorded actions, such as a trace.
    return shown.actions ? words : QStringList();
}

/// Returns sentences about the lines and bookmarks that a file lacks if it reaches up to `end`.
QStringList unreachedPartsWords(const Snapshot &shown, Instant end)
{
    QStringList words;
    if (shown.hasUnplayedScript)
        words << unplayedScriptWords(shown);
    if (const QStringList later = unreachedBookmarkCaptions(shown, end); !later.isEmpty())
        words << BranchWords::tr("It lacks the bookmarks that the run has not reached: %1.")
                     .arg(later.join(u", "));
    return words;
}

} // namespace

QString branchStartWords(const BranchFacts &branch)
{
    return BranchWords::tr("A new branch starts at %1 s: %2. The other branches are kept in the "
                           "panel “Branches”.")
        .arg(clockWords(branch.parting), branchTitle(branch));
}

QString newBranchWords(const Snapshot &live)
{
    const BranchFacts &branch = *live.branches->find(live.branches->current);
    if (live.behind.isEmpty())
        return branchStartWords(branch);
    const QString actions =
        singularOrPluralWords(live.behind.actions, BranchWords::tr("1 later action"),
                              BranchWords::tr("%1 later actions"));
    QStringList words{leftBehindWords(live.behind, actions, *live.branches->parent())};
    if (live.filesProblem.isEmpty())
        words << BranchWords::tr("leader_logs.db shows this new branch (%1).")
                     .arg(branchTitle(branch));
    return words.join(u' ');
}

QString returnedToParentWords(const BranchFacts &parent, const BranchFacts &child,
                              const LeftBehind &behind)
{
    const QString actions = singularOrPluralWords(behind.actions, BranchWords::tr("1 action"),
                                                  BranchWords::tr("%1 actions"));
    return BranchWords::tr("You are back in “%1”, where the branch began.")
               .arg(briefBranchTitle(parent))
           + u' ' + (behind.isEmpty() ? QString() : leftBehindWords(behind, actions, child) + u' ')
           + BranchWords::tr("That branch is kept.");
}

QString repeatReportWords(const RepeatReport &report)
{
    constexpr std::size_t kMostNamed = 2;
    QStringList lines{
        report.repeatedCount == 0
            ? BranchWords::tr("No action could be repeated.")
            : singularOrPluralWords(
                report.repeatedCount,
                BranchWords::tr("1 later action is repeated, and is on the timeline."),
                BranchWords::tr("%1 later actions are repeated, and are on the timeline."))};
    constexpr std::size_t kMostNamedSettings = 10;
    if (!report.repeatedSettings.empty())
        lines << BranchWords::tr("That includes these settings: %1.")
                     .arg(namedActionsWords(report.repeatedSettings, kMostNamedSettings));
    lines << singularOrPluralWords(
        report.uncommittedExternalWriteCount,
        BranchWords::tr("1 command of an external client is not committed here. "
                        "Repeat cannot make that client try again."),
        BranchWords::tr("%1 commands of external clients are not committed here. "
                        "Repeat cannot make those clients try again."));
    for (const auto &[reason, actions] : report.skipped)
        lines << skipReasonTemplate(reason).arg(namedActionsWords(actions));
    if (!report.postponedMemberChanges.empty())
        lines << BranchWords::tr("Postponed until a leader was ready: %1.")
                     .arg(namedActionsWords(report.postponedMemberChanges));
    if (!report.lostMemberChanges.empty())
        lines << BranchWords::tr("Lost before a leader had committed it: %1.")
                     .arg(namedActionsWords(report.lostMemberChanges));
    if (!report.uncommittedMemberChanges.empty())
        lines << BranchWords::tr("Not committed by the end of this branch: %1.")
                     .arg(namedActionsWords(report.uncommittedMemberChanges));
    const std::size_t named = std::min(report.roleMismatches.size(), kMostNamed);
    for (std::size_t i = 0; i < named; ++i) {
        const RepeatReport::RoleMismatch &one = report.roleMismatches[i];
        lines << BranchWords::tr("At %1 s, “%2” meets %3 as %4, not as %5.")
                     .arg(clockWords(one.at), QString::fromStdString(briefActionWords(one.action)),
                          QString::fromStdString(one.server), roleNounOf(one.branchRole),
                          roleNounOf(one.parentRole));
    }
    lines << singularOrPluralWords(report.roleMismatches.size() - named,
                                   BranchWords::tr("A role differs in 1 further action."),
                                   BranchWords::tr("A role differs in %1 further actions."));
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString unplayedScriptWords(const Snapshot &shown)
{
    if (!shown.hasUnplayedScript)
        return {};
    return BranchWords::tr("It ends at %1, and lacks the rest of the scenario, which has not "
                           "been played yet.")
        .arg(clockText(shown.timeline.frontier()));
}

QString savedPartsWords(const Snapshot &shown)
{
    QStringList words;
    Instant end = shown.livePlace.at;
    if (shown.branches && shown.branches->all.size() > 1) {
        words << BranchWords::tr("It has %1 branches, with their names and bookmarks.")
                     .arg(shown.branches->all.size());
        for (const BranchFacts &branch : shown.branches->all)
            if (branch.id != shown.branches->current)
                end = std::max(end, branch.end);
    }
    return (words + unreachedPartsWords(shown, end)).join(u' ');
}

QString unsavedPartsWords(const Snapshot &shown, const QString &folder)
{
    QStringList words;
    if (shown.branches && shown.branches->all.size() > 1) {
        const Branches &branches = *shown.branches;
        words << BranchWords::tr("It has only the branch “%1”.")
                     .arg(briefBranchTitle(*branches.find(branches.current)))
              << (folder.isEmpty()
                      ? BranchWords::tr("Other branches are not stored, and end with this run.")
                      : BranchWords::tr("All %1 branches are kept with their bookmarks in %2.")
                            .arg(QString::number(branches.all.size()),
                                 kHasRealServers ? QDir::toNativeSeparators(folder)
                                                 : BranchWords::tr("this browser")));
    }
    return (words + unreachedPartsWords(shown, shown.livePlace.at)).join(u' ');
}

} // namespace flotilla
