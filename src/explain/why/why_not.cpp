#include "explain/why/why_not.h"

#include "core/key_value.h"
#include "explain/disk_facts.h"
#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/tally.h"
#include "model/committed.h"
#include "model/durations.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if the open command of `client` is neither on its way, nor being answered, nor pending at
/// the leader. The command or its reply was dropped, or the command was rejected.
bool waitsOnlyForItsTimer(const ClusterView &view, const ClientView &client)
{
    const NodeId asked = client.status.server;
    const auto isBetween = [&](const MessageView &one) {
        const Message &message = *one.message;
        return (message.from == client.id && message.to == asked)
               || (message.from == asked && message.to == client.id);
    };
    const ServerView *server = view.server(asked);
    if (client.timer.due.isNever() || server == nullptr || (server->disk && server->disk->save)
        || std::ranges::any_of(view.inFlight, isBetween)
        || view.buriedOn(client.id, asked) + view.buriedOn(asked, client.id) > 0)
        return false;
    if (!server->leads())
        return true;
    // A read may be pending without an entry.
    if (const auto call = callIn(client.command); call && call->kind == Call::Kind::Get)
        return false;
    for (Index at = server->status.lastApplied.next(); server->log.has(at); at = at.next())
        if (const Entry &entry = server->log.at(at); entry.fromClient()
                                                     && entry.command->client == client.name
                                                     && entry.command->op == client.status.op)
            return false;
    return true;
}

class Asking {
public:
    Asking(const ClusterView &view, const Names &names, ServerOptions options)
        : m_view(view), m_names(names), m_options(options)
    {
    }

    WhyNot ask(const why::Uncommitted &entry);
    WhyNot ask(const why::Unelected &server);
    WhyNot ask(const why::Waiting &client);

private:
    [[nodiscard]] const std::string &name(NodeId id) const { return m_names.of(id); }
    void say(std::string text, const char *section)
    {
        m_told.missing.push_back({std::move(text), section});
    }
    /// What stands between a server and each other voter.
    void sayObstacles(NodeId around);
    void sayLink(NodeId one, NodeId other);
    void sayRefusals(const ServerView &candidate);
    /// Names the `holders` of the entry `at` whose confirmations `leader` lacks for a majority.
    void sayMissingConfirmations(const ServerView &leader, NodeSet holders, Index at);
    void sayWhenLeaderReplies(const ServerView &leader, const ClientView &client);
    /// Says how many voters are needed, if too few of them are running.
    void sayLackOfVoters();
    void sayManual()
    {
        if (m_view.links.isManual())
            say(phrase("WhyNot", "Messages are held until you deliver them"), "");
    }
    void saySlowSave(const ServerView &server);
    /// Checks whether a server has committed an entry that conflicts with the log of `holder` at or
    /// before `index`. If so, reports that as an obstacle and returns true.
    bool sayRivalCommit(const ServerView &holder, Index index);
    /// Returns "3", or "both majorities".
    [[nodiscard]] static std::string neededWords(const std::vector<Tally> &tallies)
    {
        return tallies.size() > 1 ? phrase("WhyNot", "both majorities")
                                  : numeral(tallies.front().needs);
    }

    const ClusterView &m_view;
    const Names &m_names;
    ServerOptions m_options;
    WhyNot m_told;
};

void Asking::sayObstacles(NodeId around)
{
    m_view.voters.forEach([&](NodeId peer) {
        const ServerView &server = *m_view.server(peer);
        if (!server.up)
            say(phrase("WhyNot", "%1 is down").arg(name(peer)), "§5.5");
        if (server.isDamaged())
            say(phrase("WhyNot", "%1 is damaged: %2")
                    .arg(name(peer), fileDamageWords(server.disk->damage)),
                "Figure 2");
        if (server.disk && server.disk->save)
            say((server.isBlocked()
                     ? phrase("WhyNot", "%1 handles nothing until it has saved %2")
                     : phrase("WhyNot", "%1 is saving %2, which counts only after the save"))
                    .arg(name(peer),
                         newContentWords(server.disk->saved, server.disk->save->content)),
                "Figure 2");
        saySlowSave(server);
        if (server.up && server.paused)
            say(phrase("WhyNot", "%1 is paused").arg(name(peer)), "");
        if (peer != around)
            sayLink(around, peer);
    });
}

/// Reports the disk of `server` as an obstacle if its saves are slow enough to disturb elections.
/// Reports nothing if there is a working leader.
void Asking::saySlowSave(const ServerView &server)
{
    const RaftOptions &options = optionsIn(m_options, server.id);
    if (!server.up || !server.disk || !isStall(server.disk->options.delayMax, options)
        || workingLeaderAmong(m_view.servers, m_view.links, m_options) != nullptr)
        return;
    const auto rangeWords = [](Duration least, Duration most) {
        return least == most
                   ? durationWords(most)
                   : phrase("WhyNot", "%1 to %2").arg(durationWords(least), durationWords(most));
    };
    say(phrase("WhyNot", "Each save of %1 takes %2, and an election timer expires after %3")
            .arg(server.name,
                 rangeWords(server.disk->options.delayMin, server.disk->options.delayMax),
                 rangeWords(options.electionTimeoutMin, options.electionTimeoutMax)),
        "§5.6");
}

void Asking::sayLink(NodeId one, NodeId other)
{
    const LinkTable &links = m_view.links;
    const bool there = carriesMessages(links, one, other);
    const bool back = carriesMessages(links, other, one);
    const bool isCutThere = !links.isUp(one, other);
    const bool isCutBack = !links.isUp(other, one);
    if (isCutThere && isCutBack)
        say(phrase("WhyNot", "The link between %1 and %2 is cut").arg(name(one), name(other)), "");
    else if (isCutThere || isCutBack)
        say(phrase("WhyNot", "The link from %1 to %2 is cut")
                .arg(name(isCutThere ? one : other), name(isCutThere ? other : one)),
            "");
    else if (!there && !back)
        say(phrase("WhyNot", "All messages between %1 and %2 are lost").arg(name(one), name(other)),
            "");
    else if (!there || !back)
        say(phrase("WhyNot", "All messages from %1 to %2 are lost")
                .arg(name(there ? other : one), name(there ? one : other)),
            "");
}

void Asking::sayRefusals(const ServerView &candidate)
{
    for (const ServerView &voter : m_view.servers) {
        if (!voter.voter || voter.id == candidate.id
            || isAtLeastAsUpToDate(candidate.log, voter.log))
            continue;
        if (voter.log.lastTerm() != candidate.log.lastTerm())
            say(phrase("WhyNot", "%1 would reject a RequestVote from %2: the last entry of %1 has "
                                 "the newer term %3, the last entry of %2 has term %4")
                    .arg(name(voter.id), name(candidate.id), numeral(voter.log.lastTerm()),
                         numeral(candidate.log.lastTerm())),
                "§5.4.1");
        else
            say(phrase("WhyNot", "%1 would reject a RequestVote from %2: both logs end in term %3, "
                                 "but the log of %1 is longer (%4 entries, not %5)")
                    .arg(name(voter.id), name(candidate.id), numeral(voter.log.lastTerm()),
                         numeral(voter.log.lastIndex()), numeral(candidate.log.lastIndex())),
                "§5.4.1");
    }
}

void Asking::sayMissingConfirmations(const ServerView &leader, NodeSet holders, Index at)
{
    // The confirmations may have arrived, and wait in the leader's own queue.
    const auto isQueued = [&](const MessageView &one) {
        return one.message->to == leader.id && one.arrives && one.waitsAt(m_view.now);
    };
    if (!isRunning(leader) || leader.isBlocked() || std::ranges::any_of(m_view.inFlight, isQueued))
        return;
    const Configuration members = membersFor(m_view, leader);
    const NodeSet confirmed = confirmedHoldersOf(leader, at);
    if (isMajorityOf(members, holders) && !isMajorityOf(members, confirmed))
        say(phrase("WhyNot", "%1 has not received a confirmation of this entry from %2. A leader "
                             "counts only confirmed copies")
                .arg(name(leader.id),
                     listWords((holders & members.allVoters()) - confirmed, m_names)),
            "§5.3");
}

bool Asking::sayRivalCommit(const ServerView &holder, Index index)
{
    for (const ServerView &server : m_view.servers) {
        // Compare the logs at the highest committed index up to `index`. A hash covers all entries
        // up to its index, so this also detects a conflict at an earlier index.
        const Index at = std::min(index, server.status.commitIndex);
        if (!server.log.has(at) || !holder.log.has(at)
            || server.log.hashAt(at) == holder.log.hashAt(at))
            continue;
        say(phrase("WhyNot", "Another entry is committed at index %1: the one of term %3 on "
                             "%2. So this entry will be deleted")
                .arg(numeral(at), name(server.id), numeral(server.log.termAt(at))),
            "§5.4.3");
        return true;
    }
    return false;
}

WhyNot Asking::ask(const why::Uncommitted &entry)
{
    const ServerView *holder = m_view.server(entry.server);
    if (!holder || !holder->log.has(entry.index)) {
        say(phrase("WhyNot", "%1 has no entry %2").arg(name(entry.server), numeral(entry.index)),
            "");
        return m_told;
    }
    if (isCommitted(m_view, *holder, entry.index)) {
        m_told.isSo = true;
        return m_told;
    }
    const std::uint64_t hash = holder->log.hashAt(entry.index);
    const Term term = holder->log.termAt(entry.index);
    const auto has = [&](const ServerView &server) {
        return server.log.hashAt(entry.index) == hash;
    };
    if (sayRivalCommit(*holder, entry.index)) {
        m_told.isImpossible = std::ranges::all_of(m_options, &RuleSet::empty, &RaftOptions::broken);
        return m_told;
    }
    m_told.goal = goal::Commit{entry.index, term};
    const NodeSet holders = m_view.voters.where([&](NodeId id) { return has(*m_view.server(id)); });
    if (m_view.members.isJoint())
        say(phrase("WhyNot", "The members are changing. So the entry needs a majority of the old "
                             "voters and one of the new voters")
                .arg(),
            "§6");
    const std::vector<Tally> copies = talliesOf(
        m_view.members.isJoint() ? m_view.members : Configuration{m_view.voters}, holders);
    say((!m_view.isMajority(holders) ? phrase("WhyNot", "Entry %1 is on %2 servers; it needs %3")
                                     : phrase("WhyNot", "Entry %1 is on a majority (%2 servers)"))
            .arg(numeral(entry.index), talliesWords(copies), neededWords(copies)),
        "§5.3");
    const ServerView *leader = m_view.leader();
    const NodeId around = leader ? leader->id : entry.server;
    if (!leader)
        say(phrase("WhyNot", "There is no leader that could commit it"), "§5.2");
    else if (!has(*leader))
        say(phrase("WhyNot", "%1, the leader of term %2, does not have this entry and will replace "
                             "it with its own")
                .arg(name(leader->id), numeral(leader->status.currentTerm)),
            "§5.3");
    else if (term != leader->status.currentTerm
             && !optionsIn(m_options, leader->id).isOff(Rule::CurrentTermCommit))
        say(phrase("WhyNot", "It is of term %1, but %2 leads term %3. It is committed together "
                             "with the first committed entry of term %3")
                .arg(numeral(term), name(leader->id), numeral(leader->status.currentTerm)),
            "§5.4.2");
    else
        sayMissingConfirmations(*leader, holders, entry.index);
    sayManual();
    sayObstacles(around);
    if (!leader || !has(*leader))
        sayRefusals(*holder);
    return m_told;
}

WhyNot Asking::ask(const why::Unelected &asked)
{
    const ServerView *server = m_view.server(asked.server);
    if (!server || !server->voter) {
        say(phrase("WhyNot", "%1 is a non-voting server, so it cannot become leader")
                .arg(name(asked.server)),
            "§5.2");
        return m_told;
    }
    const ServerView *leader = m_view.leader();
    const bool leads = server->leads();
    if (leader && leads && server->status.currentTerm == leader->status.currentTerm) {
        m_told.isSo = true;
        return m_told;
    }
    const RuleSet off = optionsIn(m_options, asked.server).broken;
    const std::vector<Tally> votes =
        talliesOf(membersFor(m_view, *server), server->status.votesGranted, off);
    if (leads)
        say(phrase("WhyNot", "%1 still acts as leader of term %2, but %3 leads the newer term %4")
                .arg(name(asked.server), numeral(server->status.currentTerm), name(leader->id),
                     numeral(leader->status.currentTerm)),
            "§5.1");
    else if (leader && canAct(*leader, m_options) && canAct(*server, m_options)
             && !off.contains(Rule::HeartbeatReset) && !m_view.links.isManual()
             && server->status.currentTerm <= leader->status.currentTerm
             && carriesMessages(m_view.links, leader->id, asked.server))
        say(phrase("WhyNot", "%1 receives heartbeats from %2, the leader of term %3. Each one "
                             "restarts its election timer")
                .arg(name(asked.server), name(leader->id), numeral(leader->status.currentTerm)),
            "§5.2");
    else if (server->up && server->status.role == Role::PreCandidate)
        say(phrase("WhyNot",
                   "%1 is asking whether it could win: %2 servers would vote for it; it needs %3")
                .arg(name(asked.server), talliesWords(votes), neededWords(votes)),
            "");
    else if (server->up && server->status.role == Role::Candidate)
        say(phrase("WhyNot", "%1 is a candidate in term %2 and has %3 votes; it needs %4")
                .arg(name(asked.server), numeral(server->status.currentTerm), talliesWords(votes),
                     neededWords(votes)),
            "§5.2");
    else if (server->up)
        say(phrase("WhyNot", "The election timer of %1 has not expired yet")
                .arg(name(asked.server)),
            "§5.2");
    sayManual();
    sayObstacles(asked.server);
    sayRefusals(*server);
    m_told.goal = goal::Lead{asked.server};
    return m_told;
}

void Asking::sayWhenLeaderReplies(const ServerView &leader, const ClientView &client)
{
    if (leader.id != client.status.server)
        say(phrase("WhyNot", "%1 is not the leader; %2 is")
                .arg(name(client.status.server), name(leader.id)),
            "§8");
    else if (const auto call = callIn(client.command);
             call && call->kind == Call::Kind::Get
             && leader.log.lastIndex() == leader.status.lastApplied)
        say(phrase("WhyNot", "The leader %1 replies when it has committed an entry of its own term "
                             "and a majority has answered its heartbeat")
                .arg(name(leader.id)),
            "§8");
    else
        say(phrase("WhyNot", "The leader %1 replies when the entry is applied, after a majority "
                             "has stored it")
                .arg(name(leader.id)),
            "§5.3");
}

void Asking::sayLackOfVoters()
{
    const ServerView *leader = m_view.leader();
    const Tally running = tallyFurthestFromMajority(
        talliesOf(m_view.members.isJoint() ? m_view.members : Configuration{m_view.voters},
                  runningAmong(m_view.servers),
                  leader != nullptr ? optionsIn(m_options, leader->id).broken : RuleSet()));
    if (running.missing() == 0)
        return;
    const auto sentence =
        running.set == Tally::Set::Old
            ? phrase("WhyNot", "The members are changing. Old voters that are running: %1 of %2; "
                               "their majority needs %3")
        : running.set == Tally::Set::New
            ? phrase("WhyNot", "The members are changing. New voters that are running: %1 of %2; "
                               "their majority needs %3")
            : phrase("WhyNot", "Voters that are running: %1 of %2; a majority needs %3");
    say(sentence.arg(numeral(running.countedVoters), numeral(running.totalVoters),
                     numeral(running.needs)),
        running.set == Tally::Set::All ? "§5.3" : "§6");
}

WhyNot Asking::ask(const why::Waiting &asked)
{
    const ClientView *client = m_view.client(asked.client);
    if (!client || !client->status.open) {
        m_told.isSo = true;
        return m_told;
    }
    const std::string &who = name(asked.client);
    const NodeId server = client->status.server;
    say(phrase("WhyNot", "%1 has sent %3 to %2 and has received no reply yet")
            .arg(who, name(server), commandPhrase(client->command)),
        "§8");
    if (client->status.waiting > 0)
        say(phrase("WhyNot",
                   "%1 sends one command at a time, and keeps %2 more until it has the reply")
                .arg(who, numeral(client->status.waiting)),
            "§8");
    const bool isStalled = waitsOnlyForItsTimer(m_view, *client);
    if (isStalled)
        say(phrase("WhyNot", "Neither the command nor a reply is on its way, so %1 waits for its "
                             "timer")
                .arg(who),
            "§8");
    const ServerView *leader = m_view.leader();
    if (!leader)
        say(phrase("WhyNot", "There is no leader that could accept its command"), "§5.2");
    else if (!isStalled || (leader->id != server && client->status.redirectedFrom == server))
        sayWhenLeaderReplies(*leader, *client);
    sayManual();
    sayLackOfVoters();
    sayObstacles(leader ? leader->id : server);
    sayLink(asked.client, leader ? leader->id : server);
    m_told.goal = goal::Reply{asked.client, client->status.op};
    return m_told;
}

} // namespace

WhyNot whyNot(const ClusterView &view, const Names &names, const WhyNotSubject &subject,
              ServerOptions options)
{
    return std::visit([&](const auto &of) { return Asking(view, names, options).ask(of); },
                      subject);
}

} // namespace flotilla
