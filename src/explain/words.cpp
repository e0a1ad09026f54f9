#include "explain/words.h"

#include "core/key_value.h"
#include "explain/action_words.h"
#include "explain/disk_facts.h"
#include "explain/tally.h"
#include "explain/violation_words.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

void Words::begin(const TraceHeader &header)
{
    m_isEtcd = !header.etcdVersion.empty();
    m_proposedVoters.clear();
    const Configuration first{header.voters};
    m_known.fill({{}, {}, first, {}});
    m_configurations = {{{Term{}, Index{}}, first}};
    for (const TraceHeader::Server &server : header.servers) {
        const Log &log = server.log;
        Known &known = m_known[server.id.value];
        known.status = server.status;
        for (Index at = log.firstIndex().previous(); at <= log.lastIndex(); at = at.next()) {
            const auto members = log.membersAt(at);
            known.members = members ? members->configuration : first;
            if (const auto *same = configurationAt(log.termAt(at), at);
                !same || *same != known.members)
                m_configurations[{log.termAt(at), at}] = known.members;
        }
    }
    m_voters = m_known.front().members.allVoters();
}

Configuration Words::ownMembers() const
{
    return m_isEtcd ? Configuration{m_voters} : m_known[m_node.value].members;
}

const Configuration *Words::configurationAt(Term term, Index index) const
{
    auto found = m_configurations.upper_bound({term, index});
    return found != m_configurations.begin() && (--found)->first.first == term ? &found->second
                                                                               : nullptr;
}

std::string Words::countWords(NodeSet some) const
{
    return talliesWords(talliesOf(ownMembers(), some));
}

Words::Line Words::sayOf(const Event &event)
{
    static const Status none;
    m_node = event.node;
    m_now = event.status;
    m_before = m_node.isServer() ? &m_known[m_node.value].status : &none;
    Line said;
    if (!m_isEtcd || !sayOfEtcd(event, said))
        said = std::visit([this](const auto &what) { return say(what); }, event.body);
    return said;
}

std::optional<FeedLine> Words::describe(const Event &event, const Names &names)
{
    m_names = &names;
    const Line said = sayOf(event);
    std::optional<FeedLine> line;
    if (said) {
        line = FeedLine{event.seq, event.at, m_node, {}, said->kind, name(m_node), said->text};
        if (hasEllipsis(said->text)) {
            const SentenceRoom room(SentenceRoom::kWhole);
            line->whole = std::make_shared<const std::string>(sayOf(event).value_or(*said).text);
        }
        if (m_now)
            line->term = m_now->currentTerm;
        else if (m_node.isServer())
            line->term = m_before->currentTerm;
        if (line->subject.empty())
            line->subject =
                said->kind == FeedKind::Act ? phrase("Words", "Action:") : phrase("Words", "Safety:");
    }
    remember(event);
    return line;
}

void Words::remember(const Event &event)
{
    if (!event.node.isServer() || !event.status)
        return;
    Known &known = m_known[event.node.value];
    if (const auto *propose = std::get_if<what::Propose>(&event.body)) {
        const Term term = propose->entry.term;
        known.members = propose->entry.configuration().value_or(known.members);
        if (const auto *same = configurationAt(term, propose->index);
            !same || *same != known.members)
            m_configurations[{term, propose->index}] = known.members;
    } else if (const auto *members =
                   configurationAt(event.status->lastLogTerm, event.status->lastLogIndex)) {
        known.members = *members;
    }
    if (seeksVotes(event.status->role))
        known.votesGranted = event.status->votesGranted;
    const auto *receive = std::get_if<what::Receive>(&event.body);
    const bool fromLeader = receive && isOfLeader(*receive->message)
                            && receive->message->term == event.status->currentTerm
                            && event.status->role == Role::Follower;
    if (fromLeader)
        known.following = receive->message->from;
    else if (known.status.currentTerm != event.status->currentTerm
             || std::holds_alternative<what::Crash>(event.body)
             || event.status->role != Role::Follower)
        known.following.reset();
    known.status = *event.status;
    if (const what::OfDisk *ofDisk = diskEventIn(event.body))
        known.disk = ofDisk->disk;
}

Words::Line Words::say(const what::Timeout &)
{
    const bool again = m_before->role == Role::Candidate;
    return Said{FeedKind::Election, (again ? phrase("Words", "starts another election, in term %1")
                                           : phrase("Words", "starts an election in term %1"))
                                        .arg(numeral(m_now->currentTerm))};
}

Words::Line Words::say(const what::PreTimeout &)
{
    return Said{FeedKind::Election,
                phrase("Words", "asks whether it could win an election in term %1")
                    .arg(numeral(m_now->currentTerm.next()))};
}

Words::Line Words::say(const what::StepDown &stepDown)
{
    return Said{FeedKind::Election,
                stepDown.isRemoved
                    ? phrase("Words", "steps down: it is not a voter any more")
                    : phrase("Words", "steps down: it has received no answers from a majority in time")};
}

Words::Line Words::say(const what::GiveUpChange &givenUp)
{
    return Said{FeedKind::Fault,
                phrase("Words", "gives up the change of members: it has received no answer in time "
                                "from %1, which stays a learner")
                    .arg(name(givenUp.silent))};
}

/// Of what is sent only a client's command is told; the rest is told by whoever hears it.
Words::Line Words::say(const what::Send &send)
{
    const auto *request = std::get_if<ClientRequest>(&send.message->body);
    if (!request)
        return std::nullopt;
    return Said{FeedKind::Client, phrase("Words", "sends %1 to %2")
                                      .arg(commandWords(request->command), name(send.message->to))};
}

Words::Line Words::say(const what::Receive &receive)
{
    const bool isAnswer = std::holds_alternative<ClientReply>(receive.message->body);
    if (isAnswer != m_node.isClient())
        return std::nullopt; // made up, and passed over
    if (receive.verdict == Verdict::Removed)
        return Said{FeedKind::Vote,
                    phrase("Words", "ignores the term of %1, which has lost its vote")
                        .arg(name(receive.message->from))};
    if (isReply(*receive.message) && !isAnswer) {
        if (m_now->currentTerm > m_before->currentTerm)
            return hearNewerTerm(*receive.message);
        if (receive.verdict != Verdict::Plain)
            return std::nullopt; // an answer to a question of the past
    }
    return std::visit([&](const auto &body) { return hear(receive, body); }, receive.message->body);
}

Words::Line Words::hear(const what::Receive &receive, const TimeoutNow &)
{
    if (receive.verdict != Verdict::Plain)
        return std::nullopt;
    return Said{FeedKind::Election,
                phrase("Words", "is to take over from %1").arg(name(receive.message->from))};
}

Words::Line Words::hear(const what::Receive &receive, const RequestVote &request)
{
    const std::string candidate = name(receive.message->from);
    if (receive.verdict == Verdict::HearsLeader)
        return Said{FeedKind::Vote,
                    (m_now->role == Role::Leader
                         ? phrase("Words", "ignores %1: a majority has answered its heartbeats")
                         : phrase("Words", "ignores %1: it has just heard a leader, or restarted"))
                        .arg(candidate)};
    if (request.preVote)
        return Said{FeedKind::Vote, (receive.verdict == Verdict::Granted
                                         ? phrase("Words", "would vote for %1 in term %2")
                                         : phrase("Words", "would not vote for %1 in term %2"))
                                        .arg(candidate, numeral(receive.message->term))};
    const std::string term = numeral(m_now->currentTerm);
    const bool resigns = m_before->role == Role::Leader && m_now->role != Role::Leader;
    if (receive.verdict == Verdict::Granted)
        return Said{FeedKind::Vote,
                    (resigns ? phrase("Words", "steps down, votes for %1 in term %2")
                             : phrase("Words", "votes for %1 in term %2"))
                        .arg(candidate, term)};
    if (receive.verdict == Verdict::StaleTerm)
        return Said{FeedKind::Vote, staleTerm(receive)};
    if (receive.verdict == Verdict::AlreadyVoted)
        return Said{FeedKind::Vote, alreadyVoted(candidate, term)};
    if (receive.verdict == Verdict::LogBehind)
        return Said{FeedKind::Vote,
                    (resigns ? phrase("Words", "steps down, rejects %1: its log is out of date")
                             : phrase("Words", "rejects %1: its log is out of date"))
                        .arg(candidate)};
    return std::nullopt;
}

std::string Words::staleTerm(const what::Receive &receive) const
{
    return phrase("Words", "rejects %1: term %2 is old, now %3")
        .arg(name(receive.message->from), numeral(receive.message->term),
             numeral(m_now->currentTerm));
}

std::string Words::alreadyVoted(const std::string &candidate, const std::string &term) const
{
    if (m_now->votedFor == m_node)
        return phrase("Words", "rejects %1: voted for itself in term %2").arg(candidate, term);
    if (!m_now->votedFor)
        return phrase("Words", "rejects %1: voted for another server in term %2")
            .arg(candidate, term);
    return phrase("Words", "rejects %1: voted for %2 in term %3")
        .arg(candidate, name(*m_now->votedFor), term);
}

Words::Line Words::hear(const what::Receive &receive, const RequestVoteReply &reply)
{
    const std::string voter = name(receive.message->from);
    if (reply.removed)
        return Said{FeedKind::Election,
                    phrase("Words", "learns from %1 that it has lost its vote, and starts no more "
                                    "elections")
                        .arg(voter)};
    if (reply.preVote && reply.voteGranted)
        return Said{FeedKind::Vote, phrase("Words", "would get the vote of %1: %2")
                                        .arg(voter, countWords(m_now->votesGranted))};
    if (reply.preVote)
        return Said{FeedKind::Vote, phrase("Words", "would get no vote from %1").arg(voter)};
    if (!reply.voteGranted)
        return Said{FeedKind::Vote, phrase("Words", "gets no vote from %1").arg(voter)};
    return Said{
        FeedKind::Vote,
        phrase("Words", "gets the vote of %1: %2").arg(voter, countWords(m_now->votesGranted))};
}

Words::Line Words::hear(const what::Receive &receive, const AppendEntries &request)
{
    const Message &message = *receive.message;
    const std::string sender = name(message.from);
    if (receive.verdict == Verdict::StaleTerm)
        return Said{FeedKind::Replication, staleTerm(receive)};
    if (receive.verdict == Verdict::Contradiction)
        return Said{
            FeedKind::Fault,
            phrase("Words", "ignores AppendEntries from %1: it contradicts the log of term %2")
                .arg(sender, numeral(message.term))};
    return follow(receive, hearLeader(receive, request));
}

Words::Line Words::follow(const what::Receive &receive, Line heard)
{
    const Message &message = *receive.message;
    const bool known = m_known[m_node.value].following == message.from
                       && m_before->currentTerm == m_now->currentTerm;
    if (known)
        return heard;
    const std::string follows =
        (m_before->role == Role::Leader ? phrase("Words", "steps down, follows %1 in term %2")
                                        : phrase("Words", "follows %1 in term %2"))
            .arg(name(message.from), numeral(m_now->currentTerm));
    if (!heard || heard->kind == FeedKind::Heartbeat)
        return Said{FeedKind::Election, follows};
    return Said{heard->kind == FeedKind::Confirmation ? FeedKind::Election : heard->kind,
                phrase("Words", "%1; %2").arg(follows, heard->text)};
}

/// What a follower makes of its leader's entries.
Words::Line Words::hearLeader(const what::Receive &receive, const AppendEntries &request)
{
    const std::string leader = name(receive.message->from);
    const Index prev = request.prevLogIndex;
    const Index last = prev.plus(request.entries.size());
    const DiskRef &disk = m_known[m_node.value].disk;
    if (receive.verdict == Verdict::Appended)
        return Said{FeedKind::Replication,
                    (disk && disk->options.isSlow() ? phrase("Words", "appends %1 from %2")
                                                    : phrase("Words", "stores %1 from %2"))
                        .arg(diskEntriesWords(std::max(prev, m_before->lastLogIndex).next(), last),
                             leader)};
    if (receive.verdict == Verdict::Replaced)
        return Said{FeedKind::Replication,
                    phrase("Words", "replaces conflicting entries with %1 from %2")
                        .arg(diskEntriesWords(prev.next(), last), leader)};
    if (receive.verdict == Verdict::NoSuchEntry || receive.verdict == Verdict::TermMismatch)
        return Said{FeedKind::Replication,
                    (request.entries.empty() ? phrase("Words", "rejects the heartbeat from %1: %2")
                                             : phrase("Words", "rejects AppendEntries from %1: %2"))
                        .arg(leader, mismatch(receive.verdict, request))};
    if (m_now->commitIndex > m_before->commitIndex)
        return Said{
            FeedKind::Confirmation,
            (m_now->commitIndex == m_before->commitIndex.next()
                 ? phrase("Words", "learns from %1 that %2 is committed")
                 : phrase("Words", "learns from %1 that %2 are committed"))
                .arg(leader, diskEntriesWords(m_before->commitIndex.next(), m_now->commitIndex))};
    if (request.entries.empty())
        return Said{FeedKind::Heartbeat,
                    phrase("Words", "receives a heartbeat from %1").arg(leader)};
    return Said{
        FeedKind::Heartbeat,
        phrase("Words", "already has %1 from %2").arg(diskEntriesWords(prev.next(), last), leader)};
}

/// How its own log differs where the leader's new entries are to follow.
std::string Words::mismatch(Verdict verdict, const AppendEntries &request) const
{
    const std::string prev = numeral(request.prevLogIndex);
    const std::string term = numeral(request.prevLogTerm);
    if (verdict == Verdict::NoSuchEntry)
        return phrase("Words", "entry %1 is missing").arg(prev);
    if (request.prevLogIndex == m_now->lastLogIndex)
        return phrase("Words", "entry %1 has term %2, not %3")
            .arg(prev, numeral(m_now->lastLogTerm), term);
    return phrase("Words", "entry %1 does not have term %2").arg(prev, term);
}

Words::Line Words::hear(const what::Receive &receive, const AppendEntriesReply &reply)
{
    const NodeId peer = receive.message->from;
    if (!reply.success)
        return Said{FeedKind::Replication,
                    (reply.conflict && reply.conflict->term == Term{}
                         ? phrase("Words", "sets nextIndex of %2 back to %1: its log is shorter")
                         : phrase("Words", "sets nextIndex of %2 back to %1: its log is different"))
                        .arg(numeral(m_now->nextIndex[peer.value]), name(peer))};
    const Index match = m_now->matchIndex[peer.value];
    if (match > m_before->matchIndex[peer.value])
        return Said{FeedKind::Confirmation,
                    phrase("Words", "learns that %1 has stored all entries up to %2")
                        .arg(name(peer), numeral(match))};
    return Said{FeedKind::Heartbeat,
                phrase("Words", "receives a reply from %1: it has all entries up to %2")
                    .arg(name(peer), numeral(reply.matchIndex))};
}

Words::Line Words::hear(const what::Receive &receive, const InstallSnapshot &chunk)
{
    const std::string leader = name(receive.message->from);
    const std::string last = numeral(chunk.lastIncludedIndex);
    if (receive.verdict == Verdict::StaleTerm)
        return Said{FeedKind::Replication, staleTerm(receive)};
    if (receive.verdict == Verdict::Installed)
        return follow(
            receive,
            Said{FeedKind::Replication,
                 phrase("Words", "installs the snapshot of %1 up to entry %2").arg(leader, last)});
    if (receive.verdict == Verdict::Repeated)
        return follow(
            receive,
            Said{FeedKind::Heartbeat,
                 phrase("Words", "already has all entries of the snapshot of %1").arg(leader)});
    return follow(receive,
                  Said{FeedKind::Heartbeat,
                       phrase("Words", "receives a part of the snapshot of %1").arg(leader)});
}

Words::Line Words::hear(const what::Receive &receive, const InstallSnapshotReply &reply)
{
    const std::string peer = name(receive.message->from);
    if (reply.matchIndex.value > 0)
        return Said{FeedKind::Confirmation,
                    phrase("Words", "learns that %1 has all entries up to %2")
                        .arg(peer, numeral(reply.matchIndex))};
    return Said{FeedKind::Heartbeat,
                (reply.success ? phrase("Words", "learns that %1 has stored a part of its snapshot")
                               : phrase("Words", "begins again to send its snapshot to %1"))
                    .arg(peer)};
}

/// "If RPC request or response contains term T > currentTerm: convert to follower" (§5.1).
Words::Line Words::hearNewerTerm(const Message &message)
{
    const Phrase text =
        m_before->role == Role::Leader      ? phrase("Words", "steps down: %1 is in term %2")
        : m_before->role == Role::Candidate ? phrase("Words", "ends its election: %1 is in term %2")
                                            : phrase("Words", "enters term %2: %1 is in term %2");
    return Said{FeedKind::Election, text.arg(name(message.from), numeral(message.term))};
}

Words::Line Words::hear(const what::Receive &receive, const ClientRequest &request)
{
    const std::string client = name(receive.message->from);
    if (receive.verdict == Verdict::Repeated)
        return Said{FeedKind::Client, phrase("Words", "already has the command %2 from %1")
                                          .arg(client, commandWords(request.command))};
    if (receive.verdict == Verdict::HandingOver)
        return Said{
            FeedKind::Client,
            phrase("Words", "is handing its leadership over, so %1 must try again").arg(client)};
    if (receive.verdict != Verdict::NotLeader)
        return std::nullopt; // the entry that it becomes is told
    const std::optional<NodeId> leader = m_known[m_node.value].following;
    return Said{
        FeedKind::Client,
        leader ? phrase("Words", "is not the leader, redirects %1 to %2").arg(client, name(*leader))
               : phrase("Words", "is not the leader and knows no leader, so %1 must try again")
                     .arg(client)};
}

Words::Line Words::hear(const what::Receive &receive, const ClientReply &reply)
{
    if (reply.outcome != Outcome::Redirect)
        return std::nullopt; // the return is told
    const std::string server = name(receive.message->from);
    if (!reply.leader)
        return Said{FeedKind::Client,
                    phrase("Words", "learns that %1 knows no leader").arg(server)};
    return Said{FeedKind::Client,
                phrase("Words", "is redirected by %1 to %2").arg(server, name(*reply.leader))};
}

Words::Line Words::say(const what::BecomeLeader &)
{
    return Said{FeedKind::Election, phrase("Words", "becomes leader of term %1 with %2 votes")
                                        .arg(numeral(m_now->currentTerm),
                                             countWords(m_known[m_node.value].votesGranted))};
}

Words::Line Words::say(const what::Propose &propose)
{
    if (const auto members = propose.entry.configuration()) {
        return Said{FeedKind::Replication,
                    phrase("Words", "appends new members as entry %1: %2")
                        .arg(numeral(propose.index), membersWords(*members, *m_names))};
    }
    const std::string what =
        propose.entry.command ? commandWords(propose.entry.command) : phrase("Words", "a no-op");
    return Said{FeedKind::Replication,
                phrase("Words", "appends %1 as entry %2").arg(what, numeral(propose.index))};
}

Words::Line Words::say(const what::Commit &commit)
{
    const Index last = m_now->commitIndex;
    NodeSet holding =
        m_now->peers.where([&](NodeId peer) { return m_now->matchIndex[peer.value] >= last; });
    if (!isMajorityOf(ownMembers(), holding)) // else its own copy came too late
        holding.insert(m_node);
    const std::string holders = m_names->of(holding, ", ");
    if (commit.from.next() == last)
        return Said{FeedKind::Commit,
                    phrase("Words", "commits entry %1, stored on %2").arg(numeral(last), holders)};
    // Only the copies of the last entry count: the others may be of an older term (§5.4.2).
    return Said{FeedKind::Commit, phrase("Words", "commits entries %1 to %2; entry %2 is on %3")
                                      .arg(numeral(commit.from.next()), numeral(last), holders)};
}

Words::Line Words::say(const what::Apply &apply)
{
    if (m_now->role != Role::Leader)
        return std::nullopt; // all others follow
    if (!apply.entry.command || apply.entry.configuration())
        return Said{FeedKind::Confirmation,
                    phrase("Words", "applies entry %1").arg(numeral(apply.index))};
    return Said{FeedKind::Confirmation,
                phrase("Words", "applies entry %1: %2")
                    .arg(numeral(apply.index), commandWords(apply.entry.command))};
}

Words::Line Words::say(const what::Persisted &)
{
    return Said{FeedKind::Replication,
                phrase("Words", "saves its term, vote and log up to entry %1")
                    .arg(numeral(m_now->lastLogIndex))};
}

Words::Line Words::say(const what::Compact &compact)
{
    return Said{FeedKind::Replication,
                phrase("Words", "takes a snapshot up to entry %1; its log begins with entry %2")
                    .arg(numeral(compact.lastIncludedIndex), numeral(compact.firstIndex))};
}

Words::Line Words::say(const what::Crash &)
{
    return Said{FeedKind::Fault, phrase("Words", "crashes")};
}

Words::Line Words::say(const what::Restart &)
{
    return Said{FeedKind::Network,
                phrase("Words", "restarts with the state on its disk: term %1, log up to entry %2")
                    .arg(numeral(m_now->currentTerm), numeral(m_now->lastLogIndex))};
}

Words::Line Words::say(const what::Create &)
{
    return Said{FeedKind::Network, phrase("Words", "starts, and is not a member yet")};
}

Words::Line Words::say(const what::Pause &)
{
    return Said{FeedKind::Fault, phrase("Words", "is paused")};
}

Words::Line Words::say(const what::Resume &)
{
    return Said{FeedKind::Network, phrase("Words", "is resumed")};
}

Words::Line Words::say(const what::Drop &drop)
{
    const NodeId to = drop.message->to;
    const std::string noun = messageNoun(*drop.message);
    m_node = drop.message->from; // whose message it was
    if (m_node.isServer())
        m_before = &m_known[m_node.value].status;
    // Of a crash and of a cut the cluster has been told; what that costs goes on all the time.
    const bool betweenServers = m_node.isServer() && drop.message->to.isServer();
    const FeedKind again = betweenServers ? FeedKind::Confirmation : FeedKind::Network;
    switch (drop.reason) {
    case DropReason::Loss:
        return Said{FeedKind::Network,
                    phrase("Words", "→ %2: %1 dropped, random loss").arg(noun, name(to))};
    case DropReason::Partition:
        return Said{again,
                    phrase("Words", "→ %2: %1 dropped, the link is cut").arg(noun, name(to))};
    case DropReason::Crash:
        return Said{again, phrase("Words", "→ %2: %1 dropped, %2 is down").arg(noun, name(to))};
    case DropReason::User:
        return Said{FeedKind::Network,
                    phrase("Words", "→ %2: %1 dropped by you").arg(noun, name(to))};
    case DropReason::Closed:
        return Said{
            again,
            phrase("Words", "→ %2: %1 dropped, the connection is closed").arg(noun, name(to))};
    case DropReason::Unanswered:
        return Said{again, phrase("Words", "→ %2: %1 is not answered").arg(noun, name(to))};
    }
    return std::nullopt;
}

Words::Line Words::say(const what::Dup &dup)
{
    m_node = dup.message->from;
    if (m_node.isServer())
        m_before = &m_known[m_node.value].status;
    return Said{FeedKind::Network, phrase("Words", "→ %2: %1 duplicated by the network")
                                       .arg(messageNoun(*dup.message), name(dup.message->to))};
}

Words::Line Words::say(const what::Ledger &ledger)
{
    return Said{FeedKind::Commit,
                phrase("Words", "writes entry %1 to leader_logs.db").arg(numeral(ledger.index))};
}

/// The sending that follows is told.
Words::Line Words::say(const what::Invoke &)
{
    return std::nullopt;
}

Words::Line Words::say(const what::Return &answer)
{
    const std::string command = commandWords(answer.command);
    switch (answer.outcome) {
    case Outcome::Ok:
        if (answer.command && callIn(answer.command->text))
            return Said{FeedKind::Client, phrase("Words", "gets the reply to %1: %2")
                                              .arg(command, commandWords(answer.value))};
        return Said{FeedKind::Client,
                    answer.value.empty()
                        ? phrase("Words", "learns that %1 is committed").arg(command)
                        : phrase("Words", "learns that %1 is committed at index %2")
                              .arg(command, answer.value)};
    case Outcome::Fail:
        return Said{FeedKind::Client, phrase("Words", "learns that %1 failed").arg(command)};
    case Outcome::Unknown:
    case Outcome::Redirect:
        return Said{FeedKind::Client,
                    phrase("Words", "does not know the result of %1").arg(command)};
    }
    return std::nullopt;
}

Words::Line Words::say(const what::Violated &violated)
{
    return Said{FeedKind::Fault,
                phrase("Words", "%1: %2")
                    .arg(violatedWords(violated.violation), violationWords(violated.violation))};
}

/// The action that made it up is told, and the hearing of it.
Words::Line Words::say(const what::Inject &)
{
    return std::nullopt;
}

Words::Line Words::say(const what::Act &act)
{
    return Said{FeedKind::Act, actionWords(act.text)};
}

Words::Line Words::say(const what::Remark &remark)
{
    if (remark.kind == "stepDown")
        return Said{FeedKind::Election, phrase("Words", "steps down")};
    if (remark.text.empty())
        return std::nullopt;
    return Said{FeedKind::Act, remark.text};
}

} // namespace flotilla
