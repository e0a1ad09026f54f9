#include "explain/argument.h"

#include "explain/disk_facts.h"
#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/tally.h"
#include "explain/violation_focus.h"
#include "explain/why/why.h"
#include "model/check/broken_rules.h"
#include "model/committed.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

Argument::Group electionVotersGroup(const Timeline &timeline, const Majority &votes)
{
    const Phrase label = verifiedVotersOf(timeline, votes) == votes.servers
                             ? phrase("Argument", "elected %1")
                             : phrase("Argument", "counted by %1");
    return {votes.servers, votes.term, label.arg(timeline.names().of(votes.leader))};
}

Argument::Group storedEntryGroup(NodeSet servers, Term term, Index at)
{
    return {servers, term, phrase("Argument", "stored entry %1").arg(numeral(at))};
}

/// Returns a group for `majority` whose label includes its tally. The placeholder %1 in `label` is
/// replaced with a text such as "3 of 5".
Argument::Group groupWithTally(const Majority &majority, const Phrase &label)
{
    return {majority.servers, majority.term,
            label.arg(talliesWords(talliesOf(majority.members, majority.servers)))};
}

/// Returns the group of a commit. Its label names the entry whose copies were counted, unless that
/// is `implied`, the entry that the user has in mind anyway.
Argument::Group commitTallyGroup(const Majority &copies, Index implied)
{
    if (copies.countedEntry == implied)
        return groupWithTally(copies, phrase("Argument", "%1: committed"));
    return {copies.servers, copies.term,
            phrase("Argument", "%1: entry %2 committed")
                .arg(talliesWords(talliesOf(copies.members, copies.servers)),
                     numeral(copies.countedEntry))};
}

Argument::Group voteTallyGroup(const Majority &votes)
{
    return groupWithTally(votes, phrase("Argument", "%1 votes"));
}

/// Appends the group's term to its label. The user may have asked about an old decision, whose term
/// differs from the term that the headline names.
Argument::Group withTermInLabel(Argument::Group group)
{
    group.label = phrase("Argument", "%1 in term %2").arg(group.label, numeral(group.term));
    return group;
}

/// True if the fact `one` has the same timestamp as `view`, but `view` does not show its effect
/// yet. Only two kinds of fact are checked: a server stops or starts running, or a client sends a
/// command.
bool isActionAfterView(const StoryFact &one, const ClusterView &view)
{
    if (one.at != view.now)
        return false;
    if (const auto *health = one.as<fact::Health>(); health && view.server(one.who) != nullptr)
        return isRunning(*view.server(one.who)) != health->isRunningAfterwards();
    return one.as<fact::SentCommand>() && view.client(one.who) != nullptr
           && !view.client(one.who)->status.open;
}

bool logReachesIndex(const ClusterView &view, NodeId server, Index at)
{
    return view.server(server) != nullptr && view.server(server)->log.lastIndex() >= at;
}

/// Returns the group for a commit that has just happened. The label says so if the commit was
/// decided by a no-op. Otherwise it gives the entry's index if the leader's log has later entries,
/// or if the commit may include entries of an older term.
Argument::Group recentCommitGroup(const Majority &copies, const fact::Committed &commit,
                                  const ServerView &leader)
{
    if (commit.countsNoop)
        return groupWithTally(copies, phrase("Argument", "%1: no-op committed"));
    const bool isPlain = leader.log.lastIndex() <= commit.index
                         && leader.log.termAt(commit.from) == commit.countedEntryTerm;
    return commitTallyGroup(copies, isPlain ? commit.index : Index{});
}

/// Returns at most one group: the majority of the latest election or commit, if it is known and
/// still of interest. Interest ends after kStepStaysOpenFor, or when the story moves on to another
/// topic. For a commit, it also ends with the next command.
std::vector<Argument::Group> recentMajorityGroups(const ClusterView &view, const Timeline &timeline)
{
    std::vector<Argument::Group> groups;
    bool hasNextCommand = false;
    timeline.story().forEachBackFrom(timeline.lastUpTo(view.now), [&](const StoryFact &one) {
        if (view.now - one.at >= kStepStaysOpenFor)
            return false;
        const auto *appended = one.as<fact::Appended>();
        // A newer command hides the majority of an earlier commit. Look for it in every fact,
        // because it may share a story step with the answer to the previous command.
        const bool isNextCommand =
            appended ? appended->entry.type == fact::EntrySummary::Type::Command
                           && logReachesIndex(view, one.who, appended->entry.index)
                     : one.as<fact::SentCommand>() && !isActionAfterView(one, view);
        hasNextCommand = hasNextCommand || isNextCommand;
        // These facts count as consequences of the election or commit, so they do not end the
        // search for it. Appending an entry that is not a command is among them, because the commit
        // of a membership change starts the change's next phase.
        const bool follows =
            one.as<fact::Answered>() || one.as<fact::Violated>()
            || (appended && appended->entry.type != fact::EntrySummary::Type::Command);
        if (!one.as<fact::Elected>() && !one.as<fact::Committed>())
            return follows || one.stepRole != StoryFact::StepRole::OpensStep
                   || isActionAfterView(one, view);
        const auto majority = majorityOfDecision(one);
        const auto *commit = one.as<fact::Committed>();
        const ServerView *leader = view.server(one.who);
        // Several events can share a timestamp, so `view` may show the state before this election
        // or commit. In that case, go on to older facts.
        if (!majority || leader == nullptr || leader->status.currentTerm != majority->term
            || (commit ? leader->status.commitIndex < commit->index : !leader->leads()))
            return !commit || majority;
        if (!commit)
            groups = {voteTallyGroup(*majority)};
        else if (!hasNextCommand)
            groups = {recentCommitGroup(*majority, *commit, *leader)};
        return false;
    });
    return groups;
}

std::string votedForWords(const ClusterView &view, NodeId candidate)
{
    return phrase("Argument", "voted %1").arg(view.server(candidate)->name);
}

void addVoterNotes(Argument &argument, const Timeline &timeline, const ClusterView &view,
                   const Majority &votes)
{
    verifiedVotersOf(timeline, votes).forEach([&](NodeId voter) {
        if (voter != votes.leader && !argument.stressed.contains(voter))
            argument.notes.push_back({voter, votedForWords(view, votes.leader)});
    });
}

/// True if `leader` has an entry of its own term, but has not committed one yet. A leader without
/// such an entry counts as new while a reachable, active peer is about to follow it.
bool isNewLeader(const ClusterView &view, const ServerView &leader, ServerOptions options)
{
    const Term term = leader.status.currentTerm;
    const auto isAboutToFollow = [&](const ServerView &other) {
        return leader.status.peers.contains(other.id) && canAct(other, options)
               && carriesMessages(view.links, leader.id, other.id)
               && other.status.currentTerm <= term && other.leader != leader.id;
    };
    return leader.log.termAt(leader.status.commitIndex) != term
           && (leader.log.lastTerm() == term || std::ranges::any_of(view.servers, isAboutToFollow));
}

void addCurrentVoteNotes(Argument &argument, const ClusterView &view, ServerOptions options)
{
    for (const ServerView &voter : view.servers) {
        const ServerView *chosen = view.server(voter.status.votedFor.value_or(NodeId{}));
        if (!voter.up || chosen == nullptr || chosen == &voter)
            continue;
        const Term term = voter.status.currentTerm;
        // A restarted server has forgotten its leader, but its log may show that the term had one.
        const bool awaitsLeader =
            voter.status.role == Role::Follower && !voter.leader && voter.log.lastTerm() < term;
        const bool isInTerm = chosen->up && chosen->status.currentTerm == term;
        if (awaitsLeader || (isInTerm && chosen->status.role == Role::Candidate)
            || (isInTerm && chosen->leads() && isNewLeader(view, *chosen, options)))
            argument.notes.push_back({voter.id, votedForWords(view, chosen->id)});
    }
}

/// Adds one group for the old voters and one for the new voters. Each label counts the servers that
/// agree. During an election, these are the votes for a candidate whose term no leader has reached.
/// Otherwise they are the servers that have confirmed the leader's first uncommitted entry, or its
/// last entry if all are committed.
void addJointConsensusGroups(Argument &argument, const ClusterView &view)
{
    const ServerView *leader = view.leader();
    NodeSet agreeing;
    if (leader != nullptr)
        agreeing = confirmedHoldersOf(
            *leader, std::min(leader->status.commitIndex.next(), leader->log.lastIndex()));
    for (const ServerView &server : view.servers)
        if (server.up && server.status.role == Role::Candidate
            && (leader == nullptr || leader->status.currentTerm < server.status.currentTerm))
            agreeing = server.status.votesGranted;
    const auto add = [&](NodeSet voters, const Phrase &label) {
        argument.groups.push_back(
            {voters, {}, label.arg(numeral((agreeing & voters).size()), numeral(voters.size()))});
    };
    add(view.members.voters, phrase("Argument", "old voters: %1 of %2 agree"));
    add(view.members.next, phrase("Argument", "new voters: %1 of %2 agree"));
    argument.groups.back().isHypothetical = true;
}

/// Returns a majority of `voters` that shares as few servers with `stored` as possible. If servers
/// of `stored` are needed, the server `avoided` is the last choice among them.
NodeSet leastOverlappingMajority(NodeSet voters, NodeSet stored, NodeId avoided)
{
    NodeSet chosen = voters - stored;
    for (const bool mayBeAvoided : {false, true})
        (voters & stored).forEach([&](NodeId id) {
            if (chosen.size() < majorityOf(voters.size()) && (mayBeAvoided || id != avoided))
                chosen.insert(id);
        });
    return chosen;
}

void addCellsOfHolders(Argument &argument, const ClusterView &view, NodeSet holders, Index at)
{
    holders.forEach([&](NodeId id) {
        if (view.server(id)->log.has(at))
            argument.cells.push_back({id, at});
    });
}

/// Says which copies have committed the entry `at`, and why every later leader has that entry.
/// `common` are the holders of those copies that belong to the later majority too.
std::string safetyWords(const ClusterView &view, const Names &names, const Majority &copies,
                        NodeSet common, Index at)
{
    const std::string holders = listWords(copies.servers, names);
    if (copies.countedEntry == at)
        return phrase("Argument",
                      "The copies on %1 committed entry %3. Every later leader needs the vote of "
                      "one of them, here of %2. None of them votes for a log that lacks it.")
            .arg(holders, listWords(common, names), numeral(at));
    const Log &committed = view.history.committed;
    const bool isOlder = committed.has(at) && committed.termAt(at) < copies.term;
    return followedBy(
        phrase("Argument",
               "%6 committed entry %3 by counting the copies of entry %4, of its own term %5, on "
               "%1. Every later leader needs the vote of one of them, here of %2. None of them "
               "votes for a log that lacks entry %4.")
            .arg(holders, listWords(common, names), numeral(at), numeral(copies.countedEntry),
                 numeral(copies.term), names.of(copies.leader)),
        isOlder ? phrase("Argument", "Entry %1 is of the older term %2, so its copies alone "
                                     "commit nothing (Figure 8).")
                      .arg(numeral(at), numeral(committed.termAt(at)))
                : std::string());
}

void addTwoLeadersEvidence(Argument &argument, const Timeline &timeline, std::uint64_t moment,
                           const ClusterView &view, Term term)
{
    std::vector<Majority> won;
    for (const ServerView &server : view.servers)
        if (const auto votes = electionMajorityOf(timeline, moment, server.id, term))
            won.push_back(*votes);
    if (won.size() < 2)
        return;
    std::ranges::sort(won, {}, &Majority::moment);
    const Majority &first = won.front();
    const Majority &second = won.back();
    argument.groups = {electionVotersGroup(timeline, first), electionVotersGroup(timeline, second)};
    const NodeSet common = first.servers & second.servers;
    argument.stressed = verifiedVotersOf(timeline, first) & verifiedVotersOf(timeline, second);
    argument.stressed.forEach([&](NodeId voter) {
        argument.notes.push_back(
            {voter,
             phrase("Argument", "voted %1 and %2")
                 .arg(view.server(first.leader)->name, view.server(second.leader)->name),
             true});
    });
    addVoterNotes(argument, timeline, view, first);
    addVoterNotes(argument, timeline, view, second);
    if (common.empty())
        argument.sentence = phrase("Argument", "Their voters have no server in common.");
    else if (!argument.stressed.empty())
        argument.sentence = phrase("Argument", "%1 voted for both.")
                                .arg(listWords(argument.stressed, timeline.names()));
}

void addMissingEntryEvidence(Argument &argument, const Timeline &timeline, std::uint64_t moment,
                             const ClusterView &view, const ViolationFocus &focus)
{
    const Index at = focus.indexes.front();
    const auto copies = commitMajorityOf(timeline, moment, at);
    const auto votes = electionMajorityOf(timeline, moment, focus.server, focus.term);
    if (copies)
        argument.groups.push_back(storedEntryGroup(copies->servers, copies->term, at));
    if (votes)
        argument.groups.push_back(electionVotersGroup(timeline, *votes));
    if (!copies || !votes)
        return;
    argument.stressed = copies->servers & verifiedVotersOf(timeline, *votes);
    const auto row = view.history.ledger.row(at);
    argument.stressed.forEach([&](NodeId id) {
        const Log &log = view.server(id)->log;
        const bool hasLost =
            row && !log.isForgotten(at) && !(log.has(at) && log.at(at) == row->entry);
        argument.notes.push_back({id,
                                  hasLost ? phrase("Argument", "lost entry %1").arg(numeral(at))
                                          : votedForWords(view, votes->leader),
                                  true});
    });
    if ((copies->servers & votes->servers).empty())
        argument.sentence = phrase("Argument", "None of its voters had stored that entry.");
}

/// Returns the call of `violation` that was answered last, or nullptr if no call was answered. Its
/// answer is taken as the one that breaks linearizability.
const CalledSpan *lastAnsweredCallOf(const Violation &violation)
{
    const CalledSpan *last = nullptr;
    for (const CalledSpan &call : violation.calls)
        if (call.to && call.answer && (last == nullptr || call.to >= last->to))
            last = &call;
    return last;
}

} // namespace

Argument argumentOfState(const ClusterView &view, const Timeline *timeline,
                         std::span<const RaftOptions> options)
{
    Argument argument;
    argument.isShownByDefault = true;
    addCurrentVoteNotes(argument, view, options);
    if (view.members.isJoint())
        addJointConsensusGroups(argument, view);
    else if (timeline != nullptr && !timeline->isEmpty())
        argument.groups = recentMajorityGroups(view, *timeline);
    return argument;
}

Argument argumentOfLeader(const Timeline &timeline, std::uint64_t moment, NodeId leader)
{
    const ClusterView view = timeline.at(moment);
    const ServerView *server = view.server(leader);
    Argument argument;
    if (server == nullptr || !server->up || server->status.role != Role::Leader)
        return argument;
    if (const auto votes =
            electionMajorityOf(timeline, moment, leader, server->status.currentTerm)) {
        argument.groups = {withTermInLabel(voteTallyGroup(*votes))};
        // Add a note for each other server that is in the leader's term and has voted for it, even
        // if that vote arrived too late to be counted.
        for (const ServerView &voter : view.servers)
            if (voter.id != leader && voter.status.currentTerm == votes->term
                && voter.status.votedFor == leader)
                argument.notes.push_back({voter.id, votedForWords(view, leader)});
    }
    return argument;
}

Argument argumentOfEntry(const Timeline &timeline, std::uint64_t moment, NodeId server, Index at)
{
    const ClusterView view = timeline.at(moment);
    const ServerView *owner = view.server(server);
    Argument argument;
    if (owner != nullptr && !owner->log.has(at))
        return argument;
    if (owner == nullptr || isCommitted(view, *owner, at)) {
        if (const auto copies = commitMajorityOf(timeline, moment, at)) {
            argument.groups = {withTermInLabel(commitTallyGroup(*copies, at))};
            argument.entry = at;
        }
        return argument;
    }
    argument.entry = at;
    NodeSet holders;
    for (const ServerView &other : view.servers)
        if (other.log.has(at) && other.log.hashAt(at) == owner->log.hashAt(at))
            holders.insert(other.id);
    argument.groups = {
        {holders, owner->log.termAt(at),
         phrase("Argument", "entry %1 of term %3: on %2")
             .arg(numeral(at), talliesWords(talliesOf(membersFor(view, *owner), holders)),
                  numeral(owner->log.termAt(at))),
         true}};
    return argument;
}

Argument argumentOfSafety(const Timeline &timeline, std::uint64_t moment, Index at)
{
    const ClusterView view = timeline.at(moment);
    const auto copies = commitMajorityOf(timeline, moment, at);
    if (!copies || copies->members != Configuration{view.members.voters} || view.members.isJoint()
        || !isMajorityOf(view.members, copies->servers)
        || !brokenIn(timeline.options(moment)).empty()
        || !brokenIn(timeline.options(copies->moment)).empty() || savesToCache(view)
        || timeline.previous(moment + 1, Mark::Violation))
        return {};
    const ServerView *leader = view.leader();
    const auto votes =
        leader != nullptr && leader->status.currentTerm > copies->term
            ? electionMajorityOf(timeline, moment, leader->id, leader->status.currentTerm)
            : std::nullopt;
    const bool isPast = votes && votes->members == copies->members;
    Argument argument;
    argument.groups = {
        withTermInLabel({copies->servers, copies->term,
                         phrase("Argument", "had entry %1").arg(numeral(copies->countedEntry))}),
        isPast ? withTermInLabel(electionVotersGroup(timeline, *votes))
               : Argument::Group{
                   leastOverlappingMajority(view.members.voters, copies->servers, copies->leader),
                   {},
                   phrase("Argument", "any later voters"),
                   true}};
    argument.stressed = argument.groups.front().servers & argument.groups.back().servers;
    argument.stressed.forEach([&](NodeId id) {
        argument.notes.push_back({id, phrase("Argument", "in both"), true});
    });
    addCellsOfHolders(argument, view, argument.stressed, copies->countedEntry);
    argument.sentence = safetyWords(view, timeline.names(), *copies, argument.stressed, at);
    argument.entry = at;
    return argument;
}

Argument argumentOfLookAt(const Timeline &timeline, std::uint64_t moment, Index at)
{
    if (Argument safety = argumentOfSafety(timeline, moment, at); !safety.isEmpty())
        return safety;
    if (Argument committed = argumentOfEntry(timeline, moment, {}, at); !committed.isEmpty())
        return committed;
    const ClusterView view = timeline.at(moment);
    const ServerView *owner = view.leader();
    if (owner == nullptr)
        owner = &*std::ranges::max_element(view.servers, {},
                                           [](const ServerView &one) { return endOf(one.log); });
    return argumentOfEntry(timeline, moment, owner->id, at);
}

Argument argumentOfViolation(const Timeline &timeline, const Violation &violation)
{
    Argument argument;
    if (timeline.isEmpty() || violation.at < timeline.moment(timeline.first()).at)
        return argument;
    argument.isBroken = true;
    const std::uint64_t moment = momentOfEvent(timeline, violation.at, violation.seq);
    const ClusterView view = timeline.at(moment);
    const ViolationFocus focus = violationFocusOf(violation, timeline.names(), view);
    const ServerView *server = view.server(focus.server);
    if (violation.kind == ViolationKind::TwoLeaders)
        addTwoLeadersEvidence(argument, timeline, moment, view, focus.term);
    else if (violation.kind == ViolationKind::LeaderLacksEntries
             || violation.kind == ViolationKind::LeaderLackedEntries)
        addMissingEntryEvidence(argument, timeline, moment, view, focus);
    else if (violation.kind == ViolationKind::SecondVoteSent && violation.arguments.size() > 3)
        argument.notes.push_back({focus.server,
                                  phrase("Argument", "voted %1 and %2")
                                      .arg(violation.arguments[3], violation.arguments[1]),
                                  true});
    if (argument.groups.empty() && server != nullptr)
        argument.stressed.insert(server->id);
    if (const CalledSpan *wrong = lastAnsweredCallOf(violation); wrong && wrong->client.isClient())
        argument.stressed.insert(wrong->client);
    for (const Index at : focus.indexes) {
        if (server != nullptr)
            argument.cells.push_back({server->id, at});
        if (view.history.ledger.row(at) || view.history.committed.has(at))
            argument.cells.push_back({NodeId{}, at});
        for (const ServerView &other : view.servers)
            if (server != nullptr && other.log.has(at) && server->log.has(at)
                && other.log.hashAt(at) != server->log.hashAt(at))
                argument.cells.push_back({other.id, at});
    }
    return argument;
}

} // namespace flotilla
