#include "explain/tally.h"
#include "gui/base/saving_words.h"
#include "gui/base/words.h"
#include "gui/panels/why/inspection.h"
#include "model/text/plain_text.h"

#include <QStringList>

#include <map>

namespace flotilla {

namespace {

QString logWords(const Log &log)
{
    if (log.lastIndex().value == 0)
        return Phrases::tr("empty");
    if (log.firstIndex() > Index{1})
        return Phrases::tr("snapshot up to %1; the log ends at index %2 in term %3")
            .arg(log.firstIndex().previous().value)
            .arg(log.lastIndex().value)
            .arg(log.lastTerm().value);
    if (log.lastIndex().value == 1)
        return Phrases::tr("1 entry (term %1)").arg(log.lastTerm().value);
    return Phrases::tr("%1 entries, last one of term %2")
        .arg(log.lastIndex().value)
        .arg(log.lastTerm().value);
}

QString kindOf(const ServerView &server)
{
    const auto term = server.status.currentTerm.value;
    if (!server.up)
        return roleWords(server);
    QString kind = Phrases::tr("follower in term %1").arg(term);
    if (!server.voter && server.status.role == Role::Follower)
        kind = Phrases::tr("not a voter, in term %1").arg(term);
    else if (server.status.role == Role::Leader)
        kind = Phrases::tr("leader of term %1").arg(term);
    else if (server.status.role == Role::Candidate)
        kind = Phrases::tr("candidate in term %1").arg(term);
    else if (server.status.role == Role::PreCandidate)
        kind = Phrases::tr("pre-candidate in term %1").arg(term);
    return server.paused ? Phrases::tr("%1, paused").arg(kind) : kind;
}

void tellPersistent(Inspection &facts, const ClusterView &view, const ServerView &server)
{
    const Status &status = server.status;
    facts.heading(server.up ? Phrases::tr("Persistent state (Figure 2)")
                            : Phrases::tr("Persistent state on disk (Figure 2)"));
    facts.number(QStringLiteral("currentTerm"), status.currentTerm.value);
    facts.line(QStringLiteral("votedFor"),
               status.votedFor ? nameOf(view, *status.votedFor) : Phrases::tr("none"));
    if (server.traits.showsLog)
        facts.line(QStringLiteral("log[]"), logWords(server.log));
}

void tellVolatile(Inspection &facts, const ServerView &server)
{
    facts.heading(Phrases::tr("Volatile state (Figure 2)"));
    facts.number(QStringLiteral("commitIndex"), server.status.commitIndex.value);
    facts.number(QStringLiteral("lastApplied"), server.status.lastApplied.value);
}

void tellLeader(Inspection &facts, const ClusterView &view, const Status &status)
{
    facts.heading(Phrases::tr("Leader's state (Figure 2)"));
    status.peers.forEach([&](NodeId id) {
        facts.line(nameOf(view, id), Phrases::tr("nextIndex %1, matchIndex %2")
                                         .arg(status.nextIndex[id.value].value)
                                         .arg(status.matchIndex[id.value].value));
    });
}

void tellCandidate(Inspection &facts, const Snapshot &snapshot, const ServerView &server)
{
    const ClusterView &view = *snapshot.view;
    const NodeSet votes = server.status.votesGranted;
    const bool hasOptions = server.id.value < snapshot.options.size();
    facts.heading(Phrases::tr("Candidate's votes"));
    facts.line(Phrases::tr("votes received from"),
               QString::fromStdString(namesNow(view).of(votes, ", ")));
    for (const Tally &tally :
         talliesOf(membersFor(view, server), votes,
                   hasOptions ? snapshot.options[server.id.value].broken : RuleSet{}))
        facts.line(Phrases::tr("votes"), Phrases::tr("%1, %2 needed")
                                             .arg(QString::fromStdString(talliesWords({tally})))
                                             .arg(tally.needs));
}

/// What its state machine remembers, so that a command sent twice is applied once: of each client the
/// last command.
void tellSessions(Inspection &facts, const ServerView &server)
{
    constexpr std::uint32_t kMostApplied = 4096; // entries that are looked through for sessions
    std::map<std::string_view, Index> last;
    const std::uint32_t applied = server.status.lastApplied.value;
    for (Index at{applied}; at.value > 0 && applied - at.value < kMostApplied; --at.value)
        if (server.log.has(at) && server.log.at(at).fromClient())
            last.emplace(server.log.at(at).command->client, at);
    if (last.empty())
        return;
    facts.heading(Phrases::tr("Client sessions (§8): last applied command"));
    for (const auto &[client, at] : last) {
        const Command &command = *server.log.at(at).command;
        facts.line(QString::fromStdString(command.client),
                   Phrases::tr("number %1, “%2”, at index %3")
                       .arg(QString::number(command.op),
                            QString::fromStdString(plainText(command.text)),
                            QString::number(at.value)));
    }
}

void tellTime(Inspection &facts, const Snapshot &snapshot, const ServerView &server)
{
    const ClusterView &view = *snapshot.view;
    facts.heading(Phrases::tr("Timer and clock"));
    const bool leads = server.status.role == Role::Leader;
    const QString timer = leads ? Phrases::tr("next heartbeat") : Phrases::tr("election timeout");
    const TimerView &set = server.timer;
    if (set.due.isNever())
        facts.line(timer, Phrases::tr("not running"));
    else if (set.due <= view.now)
        facts.line(timer, Phrases::tr("due"));
    else
        facts.line(timer,
                   Phrases::tr("in %1 of %2")
                       .arg(stretchWords(set.due - view.now), stretchWords(set.due - set.set)));
    if (server.id.value >= snapshot.options.size())
        return;
    const RaftOptions &options = snapshot.options[server.id.value];
    facts.line(Phrases::tr("random between"),
               stretchWords(options.electionTimeoutMin, options.electionTimeoutMax));
    facts.line(Phrases::tr("heartbeat every"), stretchWords(options.heartbeat));
    facts.line(Phrases::tr("server clock"),
               server.clockOffset == Duration{}
                   ? Phrases::tr("same as virtual time")
                   : Phrases::tr("%1 ahead of virtual time").arg(stretchWords(server.clockOffset)));
}

} // namespace

Inspection inspectionOf(const Snapshot &snapshot, const ServerView &server)
{
    const ClusterView &view = *snapshot.view;
    Inspection facts{QString::fromStdString(server.name), kindOf(server)};
    tellPersistent(facts, view, server);
    if (!server.traits.showsLog) {
        tellVolatile(facts, server);
        server.status.peers.forEach([&](NodeId id) {
            facts.number(QStringLiteral("matchIndex[%1]").arg(nameOf(view, id)),
                         server.status.matchIndex[id.value].value);
        });
        return facts;
    }
    if (server.disk)
        facts.heading(Phrases::tr("Disk"));
    for (const DiskFact &fact : diskFactsOf(view, server))
        facts.line(fact.field, fact.value, fact.isBroken);
    if (!server.up) {
        facts.heading(Phrases::tr("Crash"));
        facts.line(Phrases::tr("down since"), clockText(server.downSince), true);
        facts.line(Phrases::tr("volatile state"),
                   Phrases::tr("lost; the restart reads the state on disk"));
        return facts;
    }
    tellVolatile(facts, server);
    if (server.status.role == Role::Leader)
        tellLeader(facts, view, server.status);
    if (seeksVotes(server.status.role))
        tellCandidate(facts, snapshot, server);
    facts.heading(Phrases::tr("Leader"));
    facts.line(Phrases::tr("known leader"), server.status.role == Role::Leader
                                                ? Phrases::tr("itself")
                                            : server.leader ? nameOf(view, *server.leader)
                                                            : Phrases::tr("none"));
    if (!snapshot.can.isRealTime()) { // etcd has no sessions, and does not report its timers
        tellSessions(facts, server);
        tellTime(facts, snapshot, server);
    }
    return facts;
}

} // namespace flotilla
