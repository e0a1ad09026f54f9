#include "explain/why/why.h"
#include "explain/words.h"
#include "gui/claims.h"
#include "gui/every_state.h"
#include "mixing/every_run.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <utility>

using namespace flotilla;
using namespace flotilla::mixing;
using namespace flotilla::test;

namespace {

/// A server right after an event of its own.
struct Now {
    NodeId self;
    const Status &status;
    const Names &names;
    const Event &event;
    const Status &before; ///< after its event before that

    template <typename What>
    [[nodiscard]] const What *is() const
    {
        return std::get_if<What>(&event.body);
    }
    /// Returns the message that it has received from this sender, or nullptr.
    [[nodiscard]] const Message *from(const QString &sender) const
    {
        const auto *receive = is<what::Receive>();
        return receive != nullptr && receive->message->from == id(sender) ? receive->message.get()
                                                                          : nullptr;
    }
    [[nodiscard]] NodeId id(const QString &name) const
    {
        return names.find(name.toStdString()).value_or(NodeId{});
    }
    [[nodiscard]] bool isInTerm(const QString &term) const
    {
        return status.currentTerm.value == term.toUInt();
    }
    [[nodiscard]] bool hasVotedFor(NodeId candidate) const { return status.votedFor == candidate; }
};

Index index(const QString &number)
{
    return Index{number.toUInt()};
}

/// The last entry of "entry 3" or "entries 3 to 5".
Index lastOf(const Found &m, int first)
{
    return index(m.captured(first + 1).isEmpty() ? m.captured(first) : m.captured(first + 1));
}

bool areStoredOn(const QString &holders, Index last, const Now &now)
{
    const QStringList names = holders.split(QStringLiteral(", "));
    return std::all_of(names.begin(), names.end(), [&](const QString &name) {
        const NodeId id = now.id(name);
        return (id == now.self ? now.status.lastLogIndex : now.status.matchIndex[id.value]) >= last;
    });
}

#define ENTRIES "entr(?:y|ies) (\\d+)(?: to (\\d+))?"

const Claims<const Now &> &claims()
{
    static const Claims<const Now &> all{
        {"starts (?:an|another) election,? in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(1)) && n.status.role != Role::Follower
                    && n.hasVotedFor(n.self);
         }},
        {"(?:steps down, )?votes for (\\S+) in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(2)) && n.hasVotedFor(n.id(m.captured(1)));
         }},
        {"(?:steps down, )?rejects (\\S+): its log is out of date",
         [](const Found &m, const Now &n) { return !n.hasVotedFor(n.id(m.captured(1))); }},
        {"rejects (\\S+): voted for itself in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(2)) && n.hasVotedFor(n.self);
         }},
        {"rejects (\\S+): voted for another server in term (\\d+)",
         [](const Found &m, const Now &n) { return n.isInTerm(m.captured(2)); }},
        {"rejects (\\S+): voted for (\\S+) in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(3)) && n.hasVotedFor(n.id(m.captured(2)));
         }},
        {"rejects (\\S+): term (\\d+) is old, now (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(3)) && m.captured(2).toUInt() < m.captured(3).toUInt();
         }},
        {"gets no vote from (\\S+)",
         [](const Found &m, const Now &n) {
             return !n.status.votesGranted.contains(n.id(m.captured(1)));
         }},
        {"(?:gets|would get) the vote of (\\S+): .*",
         [](const Found &m, const Now &n) {
             return n.status.votesGranted.contains(n.id(m.captured(1)));
         }},
        {"asks whether it could win an election in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.currentTerm.next().value == m.captured(1).toUInt();
         }},
        {"would (not )?vote for (\\S+) in term (\\d+)",
         [](const Found &m, const Now &n) {
             const Message *message = n.from(m.captured(2));
             const auto *request = message ? std::get_if<RequestVote>(&message->body) : nullptr;
             return request != nullptr && request->preVote
                    && message->term.value == m.captured(3).toUInt()
                    && n.status.votedFor == n.before.votedFor
                    && m.hasCaptured(1) == (n.is<what::Receive>()->verdict != Verdict::Granted);
         }},
        {"is to take over from (\\S+)",
         [](const Found &m, const Now &n) {
             const Message *message = n.from(m.captured(1));
             return message != nullptr && std::holds_alternative<TimeoutNow>(message->body)
                    && message->term == n.status.currentTerm;
         }},
        {"would get no vote from \\S+",
         [](const Found &, const Now &n) { return n.status.role == Role::PreCandidate; }},
        {"ignores \\S+: (?:(a majority has answered its heartbeats)|it has just heard a leader, "
         ".*)",
         [](const Found &m, const Now &n) {
             return (n.status.role == Role::Leader) == m.hasCaptured(1);
         }},
        {"steps down: (?:it is not a voter any more|it has received no answers from a majority "
         "in time)|learns from \\S+ that it has lost its vote.*",
         [](const Found &, const Now &n) { return n.status.role == Role::Follower; }},
        {"gives up the change of members: .*|is handing its leadership over.*|begins again to send "
         ".*|learns that \\S+ has stored a part of its snapshot",
         [](const Found &, const Now &n) { return n.status.role == Role::Leader; }},
        {"learns that (\\S+) has all entries up to (\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.matchIndex[n.id(m.captured(1)).value] >= index(m.captured(2));
         }},
        {"(?:takes a snapshot|installs the snapshot of \\S+) up to entry (\\d+)(?:; its log begins "
         "with entry (\\d+))?",
         [](const Found &m, const Now &n) {
             return n.status.snapshotIndex == index(m.captured(1))
                    && (!m.hasCaptured(2) || n.status.firstLogIndex == index(m.captured(2)));
         }},
        {"(?:already has all entries of|receives a part of) the snapshot of \\S+",
         [](const Found &, const Now &n) { return n.status.role != Role::Leader; }},
        {"ignores AppendEntries from \\S+: it contradicts the log of term (\\d+)",
         [](const Found &m, const Now &n) { return n.isInTerm(m.captured(1)); }},
        {"(?:steps down, )?follows (\\S+) in term (\\d+);?",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(2)) && n.status.role == Role::Follower;
         }},
        {"(?:stores|appends|replaces conflicting entries with|already has) " ENTRIES " from \\S+",
         [](const Found &m, const Now &n) { return n.status.lastLogIndex >= lastOf(m, 1); }},
        {"rejects (?:the heartbeat|AppendEntries) from \\S+: entry (\\d+) is missing",
         [](const Found &m, const Now &n) { return n.status.lastLogIndex < index(m.captured(1)); }},
        {"rejects (?:the heartbeat|AppendEntries) from \\S+: entry (\\d+) has term (\\d+), not "
         "(\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.lastLogIndex == index(m.captured(1))
                    && n.status.lastLogTerm.value == m.captured(2).toUInt()
                    && m.captured(2) != m.captured(3);
         }},
        {"rejects (?:the heartbeat|AppendEntries) from \\S+: entry (\\d+) does not have term \\d+",
         [](const Found &m, const Now &n) { return n.status.lastLogIndex > index(m.captured(1)); }},
        {"learns from \\S+ that " ENTRIES " (?:is|are) committed",
         [](const Found &m, const Now &n) { return n.status.commitIndex == lastOf(m, 1); }},
        {"receives a heartbeat from \\S+",
         [](const Found &, const Now &n) { return n.status.role == Role::Follower; }},
        {"sets nextIndex of (\\S+) back to (\\d+): its log is (?:shorter|different)",
         [](const Found &m, const Now &n) {
             return n.status.nextIndex[n.id(m.captured(1)).value] == index(m.captured(2));
         }},
        {"learns that (\\S+) has stored all entries up to (\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.matchIndex[n.id(m.captured(1)).value] == index(m.captured(2));
         }},
        {"receives a reply from (\\S+): it has all entries up to (\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.matchIndex[n.id(m.captured(1)).value] >= index(m.captured(2));
         }},
        {"(?:steps down|ends its election|enters term \\d+): \\S+ is in term (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(1)) && n.status.role == Role::Follower;
         }},
        {"becomes leader of term (\\d+) with .* votes",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(1)) && n.status.role == Role::Leader;
         }},
        {"appends .* as entry (\\d+)(?:: .*)?",
         [](const Found &m, const Now &n) {
             return n.status.lastLogIndex >= index(m.captured(1)) && n.status.role == Role::Leader;
         }},
        {"commits " ENTRIES "(?(2); entry \\2 is|, stored) on (.*)",
         [](const Found &m, const Now &n) {
             return n.status.commitIndex == lastOf(m, 1)
                    && areStoredOn(m.captured(3), lastOf(m, 1), n);
         }},
        {"applies entry (\\d+)(?:: .*)?",
         [](const Found &m, const Now &n) {
             return n.status.lastApplied >= index(m.captured(1))
                    && n.status.commitIndex >= index(m.captured(1));
         }},
        {"saves its term, vote and log up to entry (\\d+)",
         [](const Found &m, const Now &n) {
             return n.status.lastLogIndex == index(m.captured(1));
         }},
        {"restarts with the state on its disk: term (\\d+), log up to entry (\\d+)",
         [](const Found &m, const Now &n) {
             return n.isInTerm(m.captured(1)) && n.status.lastLogIndex == index(m.captured(2))
                    && n.status.role == Role::Follower;
         }},
        {"(?:loses power|is damaged: |does not restart: ).*",
         [](const Found &, const Now &n) { return n.status.role == Role::Follower; }},
        {"begins to save (?:.*?" ENTRIES ")?.*?(, and handles nothing meanwhile)?$",
         [](const Found &m, const Now &n) {
             const auto *begin = n.is<what::SaveBegin>();
             return begin != nullptr && begin->disk && begin->disk->save
                    && (!m.hasCaptured(1) || begin->disk->save->content.lastIndex == lastOf(m, 1))
                    && m.hasCaptured(3) == begin->disk->isBlocked();
         }},
        {"has saved (?:.*?" ENTRIES ")?.*?( to the cache)?$",
         [](const Found &m, const Now &n) {
             const auto *end = n.is<what::SaveEnd>();
             return end != nullptr
                    && (!m.hasCaptured(1) || !end->disk
                        || end->disk->saved.lastIndex == lastOf(m, 1))
                    && m.hasCaptured(3) == (end->disk && end->disk->options.hasCache());
         }},
        {"flushes (?:.*?" ENTRIES ")?.*? to the disk",
         [](const Found &m, const Now &n) {
             const auto *flush = n.is<what::Flush>();
             return flush != nullptr
                    && (!m.hasCaptured(1) || !flush->disk
                        || flush->disk->flushed.lastIndex == lastOf(m, 1));
         }},
        {"holds a message back until .*",
         [](const Found &, const Now &n) {
             const auto *change = n.is<what::DiskChange>();
             return change != nullptr && change->disk && !change->disk->waiting.empty();
         }},
        {"steps down", [](const Found &, const Now &n) { return n.status.role != Role::Leader; }},
        {"is not the leader, redirects \\S+ to (\\S+)",
         [](const Found &m, const Now &n) {
             return n.status.role != Role::Leader && n.id(m.captured(1)) != n.self;
         }},
        {"is not the leader and knows no leader, so \\S+ must try again",
         [](const Found &, const Now &n) { return n.status.role != Role::Leader; }},
        {"crashes",
         [](const Found &, const Now &n) {
             return n.is<what::Crash>() != nullptr && n.status.commitIndex == Index{};
         }},
        {"is (?:(paused)|resumed)",
         [](const Found &m, const Now &n) {
             return m.hasCaptured(1) ? n.is<what::Pause>() != nullptr
                                     : n.is<what::Resume>() != nullptr;
         }},
        {"starts, and is not a member yet",
         [](const Found &, const Now &n) {
             return n.self == n.names.serverIds().back() && n.status.lastLogIndex == Index{};
         }},
        {"ignores the term of (\\S+), .*",
         [](const Found &m, const Now &n) {
             return n.from(m.captured(1)) != nullptr
                    && n.status.currentTerm == n.before.currentTerm;
         }},
        {"already has the command .* from (\\S+)",
         [](const Found &m, const Now &n) {
             return n.from(m.captured(1)) != nullptr && n.status.role == Role::Leader
                    && n.status.lastLogIndex == n.before.lastLogIndex;
         }},
        {"writes entry (\\d+) to leader_logs\\.db",
         [](const Found &m, const Now &n) {
             const auto *row = n.is<what::Ledger>();
             return row != nullptr && row->index == index(m.captured(1))
                    && row->index <= n.status.commitIndex;
         }},
        {"→ (\\S+): .*",
         [](const Found &m, const Now &n) {
             const auto *send = n.is<what::Send>();
             return send != nullptr && send->message->to == n.id(m.captured(1));
         }},
    };
    return all;
}

#undef ENTRIES

/// Checks what is told of each event against the server's state right after it.
class Listener final : public TraceSink {
public:
    /// A line that counts votes, and the votes by then.
    struct Count {
        FeedLine line;
        QString words;
        NodeSet votes;
    };

    void begin(const TraceHeader &header) override
    {
        m_words.begin(header);
        m_lie.clear();
        m_counts.clear();
        m_statuses = {};
        for (const TraceHeader::Server &server : header.servers)
            m_statuses.at(server.id.value) = server.status;
    }
    void take(const Event &event, const Names &names) override
    {
        const auto line = m_words.describe(event, names);
        if (event.status && event.node.isServer() && seeksVotes(event.status->role))
            m_votes.at(event.node.value) = event.status->votesGranted;
        if (!event.status || !event.node.isServer())
            return;
        const Status before = std::exchange(m_statuses.at(event.node.value), *event.status);
        if (!line || !m_lie.isEmpty())
            return;
        static const QRegularExpression count(
            QStringLiteral("^(?|.* the vote of \\S+: (.*)|becomes leader .* with (.*) votes)$"));
        if (const Found m = count.match(QString::fromStdString(line->text)); m.hasMatch())
            m_counts.push_back({*line, m.captured(1), m_votes.at(event.node.value)});
        m_lie = claims().firstLie(QString::fromStdString(line->text),
                                  Now{event.node, *event.status, names, event, before});
        ++m_told;
    }
    [[nodiscard]] const QString &lie() const { return m_lie; }
    [[nodiscard]] const std::vector<Count> &counts() const { return m_counts; }
    [[nodiscard]] int told() const { return m_told; }

private:
    Words m_words;
    QString m_lie;
    std::array<NodeSet, kMaxServers> m_votes{};
    std::array<Status, kMaxServers> m_statuses{};
    std::vector<Count> m_counts;
    int m_told = 0;
};

} // namespace

/// Every line of "What happened" is true of the server that it is about.
class TestTrueFeed : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyLineIsTrue()
    {
        int told = 0;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            explore::Plan plan;
            plan.seed = seed;
            plan.profile = seed % 2 == 0 ? explore::Profile::Swarm : explore::Profile::Calm;
            explore::Adversary adversary(plan);
            PureEngine engine(adversary.setup());
            Listener listener;
            engine.addSink(&listener);
            mustWork(engine.start());
            (void)engine.act(adversary.network());
            for (int i = 0; i < 60; ++i) {
                mustWork(engine.run(engine.now() + adversary.pause()));
                if (const auto action = adversary.next(engine))
                    (void)engine.act(*action);
            }
            QVERIFY2(listener.lie().isEmpty(),
                     qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(listener.lie())));
            told += listener.told();
        }
        QVERIFY(told > 2000);
    }

    /// Votes count against the candidate's own configuration. Made-up messages prove nothing.
    void everyLineIsTrueWithAllFeatures()
    {
        Listener listener;
        int ofOtherVoters = 0;
        const auto look = [&](const PlayedRun &run) {
            if (!run.isSafe && !run.isLesson)
                return QString();
            const Timeline timeline = run.engine.timeline();
            for (const auto &[line, words, votes] : listener.counts()) {
                const std::uint64_t number = momentOfEvent(timeline, line.at, line.seq);
                const ClusterView view = timeline.at(number);
                const Configuration &own = view.server(line.who)->members;
                ofOtherVoters += own == view.members ? 0 : 1;
                if (words != countOf(votes, own)
                    && !timeline.moment(number).marks.contains(Mark::Act))
                    return QString::fromStdString(line.text);
            }
            return listener.lie();
        };
        forEveryRun(40, look, &listener);
        QVERIFY(ofOtherVoters > 0);
    }
};

QTEST_GUILESS_MAIN(TestTrueFeed)
#include "tst_true_feed.moc"
