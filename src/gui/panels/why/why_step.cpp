#include "explain/telling/news.h"
#include "explain/telling/step_checks.h"
#include "gui/base/safety_words.h"
#include "gui/panels/why/why_answer.h"
#include "gui/panels/why/why_computer.h"
#include "model/committed.h"
#include "model/story/run_story.h"
#include "model/working_leader.h"

#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

WhyLine lineOfCheck(const StepChecks::Line &check)
{
    using Kind = StepChecks::Line::Kind;
    QStringList below{QString::fromStdString(check.values), paperSectionWords(check.section)};
    below.removeAll(QString());
    WhyLine line;
    line.kind = check.kind == Kind::Satisfied      ? WhyLine::Kind::Holds
                : check.kind == Kind::NotSatisfied ? WhyLine::Kind::Fails
                : check.kind == Kind::Consequence  ? WhyLine::Kind::Follows
                                                   : WhyLine::Kind::Fact;
    line.text = QString::fromStdString(check.text);
    line.section = below.join(QStringLiteral("  ·  "));
    return line;
}

/// Returns the Raft conditions that the "Why?" panel lists for an idle leader. If the leader has
/// committed its whole log, they explain its heartbeats. Otherwise, if its last entry is from an
/// older term, they explain why the leader cannot commit it (§5.4.2), provided that this rule is
/// on. Returns nothing in all other cases.
std::optional<StepChecks> checksOfIdleLeader(const Snapshot &snapshot, const ServerView &leader)
{
    const Status &status = leader.status;
    if (status.commitIndex == status.lastLogIndex)
        return checksOfHeartbeats(leader, snapshot.moment());
    if (status.lastLogTerm < status.currentTerm && leader.id.value < snapshot.options.size()
        && !snapshot.options[leader.id.value].isOff(Rule::CurrentTermCommit))
        return checksOfOlderTermEntry(leader, snapshot.moment(),
                                      isCommitted(*snapshot.view, leader, status.lastLogIndex));
    return std::nullopt;
}

} // namespace

WhyAnswer answerOfStep(const Snapshot &snapshot)
{
    const Timeline &timeline = snapshot.timeline;
    if (!snapshot.view || timeline.isEmpty())
        return {};
    const ClusterView &view = *snapshot.view;
    const ServerView *leader = workingLeaderAmong(view.servers, view.links, snapshot.options);
    const bool isQuiet =
        leader != nullptr && !leader->status.peers.empty() && snapshot.news.title.empty()
        && timeline.traits() == ServerTraits{}
        && newsAt(timeline, snapshot.moment(), view.now).title.empty()
        && std::ranges::none_of(view.clients, &ClientStatus::open, &ClientView::status);
    const auto ofIdleLeader = isQuiet ? checksOfIdleLeader(snapshot, *leader) : std::nullopt;
    const std::size_t steps = std::min(snapshot.news.steps, timeline.story().stepCount());
    auto checks = ofIdleLeader;
    if (!checks && steps > 0) {
        const StoryStep step = timeline.story().step(steps - 1);
        checks = checksOf(stepAsKnownAt(timeline, step, snapshot.moment()), timeline);
    }
    if (!checks)
        return {};
    WhyAnswer answer;
    answer.title = QString::fromStdString(checks->title);
    for (const StepChecks::Line &check : checks->lines)
        answer.lines << lineOfCheck(check);
    if (!ofIdleLeader && checks->moment > timeline.first())
        answer.lines += linesOnThisComputer(snapshot, checks->moment, checks->who);
    return answer;
}

} // namespace flotilla
