#include "session/player/check.h"

#include "model/working_leader.h"

#include <QStringList>

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

QString text(std::uint64_t number)
{
    return QString::number(number);
}

QString onOrOff(bool on)
{
    return on ? QStringLiteral("on") : QStringLiteral("off");
}

QString quotedText(std::string_view value)
{
    return QString::fromStdString(quoted(std::string(value)));
}

/// Returns the terms of a log's entries, or their values.
QString listOf(const Log &log, bool ofTerms)
{
    QStringList all;
    for (Index at = log.firstIndex(); log.has(at); at = at.next())
        all.append(ofTerms ? text(log.at(at).term.value) : quotedText(log.at(at).value()));
    return all.join(u',');
}

const char *signOf(Comparison comparison)
{
    constexpr std::array kSigns{"<", "<=", "=", ">=", ">"};
    return kSigns.at(static_cast<std::size_t>(comparison));
}

bool compares(std::uint64_t left, Comparison comparison, std::uint64_t right)
{
    switch (comparison) {
    case Comparison::Less:
        return left < right;
    case Comparison::AtMost:
        return left <= right;
    case Comparison::Equal:
        return left == right;
    case Comparison::AtLeast:
        return left >= right;
    case Comparison::Greater:
        return left > right;
    }
    return false;
}

bool compares(const QString &is, const condition::Field &field)
{
    if (field.comparison == Comparison::Equal)
        return is == field.value;
    bool isNumber = false; // of a server that does not lead, `match` is none
    const std::uint64_t number = is.toULongLong(&isNumber);
    return isNumber && compares(number, field.comparison, field.value.toULongLong());
}

/// Looks at one run; a function for each kind of condition.
class Reading {
public:
    Reading(const ClusterState &run, const SentMarks &marks) : m_run(run), m_marks(marks) {}

    Finding at(const condition::SomeLeader &) const
    {
        return {leaderAmong(m_run.servers) != nullptr, QStringLiteral("no leader"),
                QStringLiteral("a leader")};
    }

    Finding at(const condition::NewLeader &wanted) const
    {
        static const LinkTable kAllUp;
        const ServerView *leader =
            connectedLeaderAmong(m_run.servers, m_run.links ? *m_run.links : kAllUp);
        return {leader && leader->status.currentTerm > wanted.after,
                leader ? QStringLiteral("the same leader") : QStringLiteral("no working leader"),
                QStringLiteral("a new leader")};
    }

    Finding at(const condition::Followed &) const
    {
        const ServerView *leader = leaderAmong(m_run.servers);
        const auto follows = [leader](const ServerView &server) {
            return &server == leader || !server.up || server.paused || !server.voter
                   || (server.leader == leader->id
                       && server.status.currentTerm == leader->status.currentTerm);
        };
        return {leader && std::ranges::all_of(m_run.servers, follows),
                leader ? QStringLiteral("a server that does not follow the leader")
                       : QStringLiteral("no leader"),
                QStringLiteral("a leader that all running voters follow")};
    }

    Finding at(const condition::Committed &what) const
    {
        const Index highest = highestCommitOf(m_run.servers);
        return {highest >= what.index, QStringLiteral("commitIndex %1 at most").arg(highest.value),
                QStringLiteral("a server with commitIndex %1").arg(what.index.value)};
    }

    Finding at(const condition::AllApplied &what) const
    {
        QStringList got;
        bool holds = true;
        for (const ServerView &server : m_run.servers) {
            if (!server.up)
                continue;
            holds = holds && server.status.lastApplied >= what.index;
            got.append(QStringLiteral("%1 lastApplied=%2")
                           .arg(name(server.id))
                           .arg(server.status.lastApplied.value));
        }
        return {holds && !got.isEmpty(),
                got.isEmpty() ? QStringLiteral("no running server")
                              : got.join(QStringLiteral(", ")),
                QStringLiteral("lastApplied=%1 on all running servers").arg(what.index.value)};
    }

    Finding at(const condition::Quiet &) const
    {
        QStringList waiting;
        for (const ClientView &client : m_run.clients)
            if (!client.status.done())
                waiting.append(QString::fromStdString(client.name));
        const std::size_t count = m_run.inFlightCount;
        QString got = QStringLiteral("%1 messages in flight").arg(count);
        if (!waiting.isEmpty())
            got += QStringLiteral(", and %1 waiting").arg(waiting.join(QStringLiteral(", ")));
        const auto saving = std::ranges::find_if(m_run.servers, [](const ServerView &server) {
            return server.disk && server.disk->save;
        });
        if (saving != m_run.servers.end())
            got += QStringLiteral(", and %1 saving").arg(name(saving->id));
        return {count == 0 && waiting.isEmpty() && saving == m_run.servers.end(), got,
                QStringLiteral("no message in flight and no waiting client")};
    }

    Finding at(const condition::ServerIs &what) const
    {
        QStringList got;
        QStringList expected;
        bool holds = true;
        for (const condition::Field &field : what.fields) {
            const QString is = valueOf(serverOf(what.server), field);
            const bool same = compares(is, field);
            holds = holds && same;
            if (same && what.fields.size() > 1)
                continue;
            const QString key = keyOf(field);
            got.append(QStringLiteral("%1=%2").arg(key, is));
            expected.append(key + QLatin1StringView(signOf(field.comparison)) + field.value);
        }
        return {holds, got.join(u' '), expected.join(u' ')};
    }

    Finding at(const condition::Leaders &what) const
    {
        QStringList leaders;
        for (const ServerView &server : m_run.servers)
            if (server.leads())
                leaders.append(QStringLiteral("%1 in term %2")
                                   .arg(name(server.id))
                                   .arg(server.status.currentTerm.value));
        QString got = text(static_cast<std::uint64_t>(leaders.size()));
        if (!leaders.isEmpty())
            got += QStringLiteral(" (%1)").arg(leaders.join(QStringLiteral(", ")));
        return {static_cast<std::size_t>(leaders.size()) == what.count, got, text(what.count)};
    }

    Finding at(const condition::InSync &what) const
    {
        std::vector<NodeId> meant = what.servers;
        if (meant.empty())
            for (const ServerView &server : m_run.servers)
                if (server.up)
                    meant.push_back(server.id);
        QStringList got;
        bool holds = true;
        for (const NodeId id : meant) {
            const ServerView &server = serverOf(id);
            const ServerView &first = serverOf(meant.front());
            holds = holds && server.up && server.status.currentTerm == first.status.currentTerm
                    && server.status.commitIndex == first.status.commitIndex
                    && server.log == first.log;
            got.append(QStringLiteral("%1%2 currentTerm=%3 commitIndex=%4 last=%5.%6")
                           .arg(name(id), server.up ? QString() : QStringLiteral(" up=off"))
                           .arg(server.status.currentTerm.value)
                           .arg(server.status.commitIndex.value)
                           .arg(server.log.lastTerm().value)
                           .arg(server.log.lastIndex().value));
        }
        return {holds, got.join(QStringLiteral("; ")),
                QStringLiteral("the same term, commitIndex and log")};
    }

    Finding at(const condition::Safe &what) const
    {
        const QString expected = QStringLiteral("every entry up to its commitIndex on a majority");
        for (const ServerView &server : m_run.servers) {
            if (what.server && *what.server != server.id)
                continue;
            const std::vector<Configuration> deciding = mayHaveCommitted(server);
            for (Index at = server.log.firstIndex(); at <= server.status.commitIndex;
                 at = at.next()) {
                const NodeSet holders = holdersOf(server, at);
                if (std::ranges::any_of(deciding, [&](const Configuration &members) {
                        return isMajorityOf(members, holders);
                    }))
                    continue;
                const NodeSet voters = votersWithoutMajority(deciding.front(), holders);
                return {false,
                        QStringLiteral("entry %1 of %2 on %3 of %4 servers")
                            .arg(at.value)
                            .arg(name(server.id))
                            .arg((holders & voters).size())
                            .arg(voters.size()),
                        expected};
            }
        }
        return {true, QStringLiteral("all on a majority"), expected};
    }

    Finding at(const condition::InFlight &what) const
    {
        const auto count = static_cast<std::size_t>(
            std::ranges::count_if(m_run.inFlight(), [&](const MessageView &message) {
                return what.match.matches(message.id, *message.message, m_run.names);
            }));
        return {count == what.count, text(count), text(what.count)};
    }

    Finding at(const condition::Applied &what) const
    {
        const ServerView &server = serverOf(what.server);
        const bool applied = server.up && what.index.value > 0
                             && server.status.lastApplied >= what.index
                             && server.log.has(what.index);
        const std::string_view value =
            applied ? server.log.at(what.index).value() : std::string_view();
        return {applied && value == what.text,
                applied ? quotedText(value)
                        : QStringLiteral("lastApplied=%1").arg(server.status.lastApplied.value),
                quotedText(what.text)};
    }

    Finding at(const condition::LedgerHas &what) const
    {
        const auto value =
            m_run.ledgerText ? m_run.ledgerText(what.index) : committedText(what.index);
        return {value == what.text, value ? quotedText(*value) : QStringLiteral("no such entry"),
                quotedText(what.text)};
    }

    Finding at(const condition::ClientIs &what) const
    {
        const std::size_t place = what.client.clientPlace();
        if (place >= m_run.clients.size())
            return {false, QStringLiteral("no such client"), QStringLiteral("a client")};
        const ClientStatus &status = m_run.clients[place].status;
        const bool unknown = status.open && status.unknown;
        const QString got = status.done() ? QStringLiteral("done")
                            : unknown     ? QStringLiteral("pending, and its outcome unknown")
                                          : QStringLiteral("pending");
        if (what.state == ClientState::Unknown)
            return {unknown, got, QStringLiteral("unknown")};
        const bool wantsDone = what.state == ClientState::Done;
        return {status.done() == wantsDone, got,
                wantsDone ? QStringLiteral("done") : QStringLiteral("pending")};
    }

    Finding at(const condition::ClientGot &what) const
    {
        const QString expected = QStringLiteral("value=") + quotedText(what.value);
        const std::size_t place = what.client.clientPlace();
        const what::Return *answer = place < m_run.clients.size() && m_run.lastAnswer
                                         ? m_run.lastAnswer(what.client)
                                         : nullptr;
        if (answer == nullptr)
            return {false, QStringLiteral("no reply yet"), expected};
        if (answer->outcome != Outcome::Ok)
            return {false, QStringLiteral("a reply without a result"), expected};
        const bool isWaiting = !m_run.clients[place].status.done();
        return {answer->value == what.value,
                QStringLiteral("value=") + quotedText(answer->value)
                    + QLatin1StringView(isWaiting ? " (a later command has no reply yet)" : ""),
                expected};
    }

    Finding at(const condition::Messages &what) const
    {
        const std::uint64_t sent = m_run.sentCount - m_marks.value(what.since, 0);
        return {compares(sent, what.comparison, what.count), text(sent),
                QStringLiteral("%1 %2")
                    .arg(QLatin1StringView(signOf(what.comparison)))
                    .arg(what.count)};
    }

    Finding at(const condition::RuleIs &what) const
    {
        const auto &servers = m_run.servers;
        const auto breaks = [&](NodeId id) { return m_run.breaks(id, what.rule); };
        const auto breaking = std::ranges::count_if(servers, breaks, &ServerView::id);
        const QString rule = QStringLiteral("rule.") + QLatin1StringView(ruleName(what.rule));
        return {what.on ? breaking == 0 : breaking == std::ssize(servers),
                QStringLiteral("%1=off at %2 of %3 servers")
                    .arg(rule)
                    .arg(breaking)
                    .arg(std::ssize(servers)),
                rule + (what.on ? QStringLiteral("=on") : QStringLiteral("=off"))};
    }

    Finding at(const condition::Violated &what) const
    {
        const bool holds = std::ranges::any_of(m_run.violations, [&](const Violation &violation) {
            return what.property.empty() || violation.property == what.property;
        });
        const QString got = m_run.violations.empty()
                                ? QStringLiteral("no violation")
                                : QString::fromStdString(m_run.violations.front().property);
        return {holds, got,
                QStringLiteral("a violation of %1")
                    .arg(what.property.empty() ? QStringLiteral("a safety property")
                                               : QString::fromStdString(what.property))};
    }

    Finding at(const condition::OfLeader &what) const
    {
        const ServerView *leader = findLeader(m_run, what.who);
        if (leader && leader->id.value < what.byServer->size())
            return look((*what.byServer)[leader->id.value], m_run, m_marks);
        return {false, QStringLiteral("no leader"), QStringLiteral("a leader")};
    }

private:
    /// A server that is created later counts as down in the history before that.
    [[nodiscard]] const ServerView &serverOf(NodeId id) const
    {
        static const ServerView kAbsent = [] {
            ServerView server;
            server.up = server.voter = false;
            return server;
        }();
        return id.value < m_run.servers.size() ? m_run.servers[id.value] : kAbsent;
    }
    [[nodiscard]] NodeSet voters() const
    {
        return NodeSet::first(m_run.servers.size()).where([this](NodeId id) {
            return m_run.servers[id.value].voter;
        });
    }
    [[nodiscard]] std::optional<std::string> committedText(Index at) const
    {
        for (const ServerView &server : m_run.servers)
            if (server.status.commitIndex >= at && server.log.has(at))
                return std::string(server.log.at(at).value());
        return std::nullopt;
    }
    [[nodiscard]] QString name(NodeId id) const
    {
        return QString::fromStdString(m_run.names.of(id));
    }
    [[nodiscard]] NodeSet holdersOf(const ServerView &holder, Index at) const
    {
        return NodeSet::first(m_run.servers.size()).where([&](NodeId id) {
            const Log &log = m_run.servers[id.value].log;
            return at < log.firstIndex() // in its snapshot
                   || (log.has(at) && holder.log.has(at) && log.at(at) == holder.log.at(at));
        });
    }
    /// Returns the configurations by which a leader may have reached a server's commitIndex, the server's own
    /// first. A leader counts by the latest one in its log (§6), so these are the one at that index and all after it.
    [[nodiscard]] std::vector<Configuration> mayHaveCommitted(const ServerView &server) const
    {
        const Configuration first{m_run.firstVoters.empty() ? voters() : m_run.firstVoters};
        const Index commit = server.status.commitIndex;
        const Index from =
            server.traits.actsOnCommittedMembers && commit > Index{} ? commit.previous() : commit;
        std::vector<Configuration> all;
        const auto addFrom = [&](const Log &log) {
            for (Index last = log.lastIndex();;) {
                const auto members = log.membersAt(last);
                all.push_back(members ? members->configuration : first);
                if (!members || members->index <= from || members->index > last)
                    return;
                last = members->index.previous();
            }
        };
        addFrom(server.log);
        holdersOf(server, commit).forEach([&](NodeId id) { addFrom(serverOf(id).log); });
        return all;
    }
    [[nodiscard]] QString keyOf(const condition::Field &field) const
    {
        const bool ofPeer = field.name == u"match" || field.name == u"next";
        return ofPeer ? QStringLiteral("%1.%2").arg(field.name, name(field.peer)) : field.name;
    }
    [[nodiscard]] QString valueOf(const ServerView &server, const condition::Field &field) const;

    const ClusterState &m_run;
    const SentMarks &m_marks;
};

QString Reading::valueOf(const ServerView &server, const condition::Field &field) const
{
    const Status &status = server.status;
    if (field.name == u"state")
        return QLatin1StringView(roleName(status.role));
    const std::array<std::pair<QStringView, std::uint64_t>, 7> numbers{{
        {u"currentTerm", status.currentTerm.value},
        {u"commitIndex", status.commitIndex.value},
        {u"lastApplied", status.lastApplied.value},
        {u"lastLogIndex", server.log.lastIndex().value},
        {u"lastLogTerm", server.log.lastTerm().value},
        {u"firstIndex", server.log.firstIndex().value},
        {u"snapshot", status.snapshotIndex.value},
    }};
    for (const auto &[key, number] : numbers)
        if (field.name == key)
            return text(number);
    if (field.name == u"votedFor")
        return status.votedFor ? name(*status.votedFor) : QStringLiteral("none");
    if (field.name == u"saved" || field.name == u"flushed") {
        if (server.disk)
            return text((field.name == u"saved" ? server.disk->saved : server.disk->flushed)
                            .lastIndex.value);
        const bool isKnown = m_run.lastSaved && server.id.isServer();
        return text((isKnown ? m_run.lastSaved(server.id) : server.log.lastIndex()).value);
    }
    if (field.name == u"voters")
        return QString::fromStdString(m_run.names.of(server.members.allVoters(), ","));
    if (field.name == u"joint")
        return onOrOff(server.members.isJoint());
    if (field.name == u"learner") { // which its own log may not say yet
        const ServerView *leader = leaderAmong(m_run.servers);
        const Configuration &members = (leader ? *leader : server).members;
        return onOrOff((members.learners - members.allVoters()).contains(server.id));
    }
    if (field.name == u"last")
        return QStringLiteral("%1.%2")
            .arg(server.log.lastTerm().value)
            .arg(server.log.lastIndex().value);
    if (field.name == u"log" || field.name == u"values")
        return listOf(server.log, field.name == u"log");
    if (field.name == u"up")
        return onOrOff(server.up);
    if (field.name == u"paused")
        return onOrOff(server.paused);
    if (!server.leads() || !status.peers.contains(field.peer))
        return QStringLiteral("none (it does not lead %1)").arg(name(field.peer));
    return text(field.name == u"match" ? status.matchIndex[field.peer.value].value
                                       : status.nextIndex[field.peer.value].value);
}

} // namespace

Finding look(const Condition &condition, const ClusterState &state, const SentMarks &marks)
{
    const Reading reading(state, marks);
    Finding finding =
        std::visit([&](const auto &what) { return reading.at(what); }, condition.what);
    if (condition.negated) {
        finding.holds = !finding.holds;
        finding.got = finding.expected;
        finding.expected = QStringLiteral("another value");
    }
    return finding;
}

Condition beginWait(Condition condition, const ClusterState &state)
{
    const ServerView *leader = leaderAmong(state.servers);
    if (auto *wanted = std::get_if<condition::NewLeader>(&condition.what); wanted && leader)
        wanted->after = leader->status.currentTerm;
    return condition;
}

QString metAtOnceWords(const QString &measure)
{
    return QStringLiteral("the condition of \"measure %1\" was met at once, so it measured 0 ms. "
                          "For a failover, write \"until new leader\": \"leader\" also holds "
                          "for one that is cut off or paused")
        .arg(measure);
}

bool isRecorded(const Condition &condition)
{
    if (const auto *ofLeader = std::get_if<condition::OfLeader>(&condition.what))
        return isRecorded(ofLeader->byServer->front());
    const auto *violated = std::get_if<condition::Violated>(&condition.what);
    return !std::holds_alternative<condition::Messages>(condition.what)
           && !std::holds_alternative<condition::ClientGot>(condition.what)
           && !std::holds_alternative<condition::RuleIs>(condition.what)
           && (!violated || violated->property.empty());
}

const ServerView *findLeader(const ClusterState &state, const LeaderRef &which)
{
    if (!which.term)
        return leaderAmong(state.servers);
    const auto found = std::ranges::find_if(state.servers, [&](const ServerView &server) {
        return server.leads() && server.status.currentTerm == which.term;
    });
    return found == state.servers.end() ? nullptr : &*found;
}

} // namespace flotilla
