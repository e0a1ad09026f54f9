#include "practice/role_play/role_play_loss.h"

#include "formats/scenario/parser.h"
#include "practice/kinds/wording.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>

#include <algorithm>
#include <string>
#include <vector>

namespace flotilla::practice {

namespace {

struct EntryLossText {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Role)
};

constexpr Duration kLossRoundTrip = Duration::millis(30);
constexpr int kMostLossRounds = 16;

/// One attempt to overwrite an entry that a server has applied. The attempt lets a server without
/// that entry, the rival, become the leader and replicate its log.
class OverwriteAttempt {
public:
    OverwriteAttempt(const EngineCheckpoint &from, const ServerView &applyingServer, NodeId rival)
        : m_engine(from), m_applyingServer(applyingServer.id),
          m_index(applyingServer.status.lastApplied), m_term(applyingServer.log.termAt(m_index)),
          m_rival(rival)
    {
        (void)m_engine.start();
    }

    /// Runs the attempt and returns its scenario lines, or "" if the entry is not lost.
    [[nodiscard]] QString play()
    {
        if (hasEntry(rival()))
            return {};
        QString page = fillPlaceholders(
            EntryLossText::tr("%1 has applied entry %2 of term %3. %4 lacks that entry."),
            m_applyingServer, m_index, m_term, m_rival);
        const std::vector<NodeId> restarting = serversToRestart();
        for (const NodeId id : restarting)
            page += u' '
                    + fillPlaceholders(
                        EntryLossText::tr("%1 restarts, which resets its commitIndex."), id);
        const bool leads = leaderAmong(m_engine.servers()) == &rival();
        addPage(leads
                    ? page
                    : page + u' '
                          + fillPlaceholders(EntryLossText::tr("%1 starts an election."), m_rival));
        perform(act::Heal{});
        perform(act::Drop{});
        for (const NodeId id : restarting) {
            perform(act::Crash{id});
            perform(act::Restart{{id}});
        }
        if (!leads && !electRival())
            return {};
        addPage(fillPlaceholders(
            EntryLossText::tr("%1 leads term %2. It appends an entry, and replicates its log."),
            m_rival, rival().status.currentTerm));
        if (!replicateRivalLog())
            return {};
        // Overwriting the entry violates safety. This scenario line declares violations as
        // expected, so that they do not end the scenario early.
        m_scenarioLines += "run until violation within 1s\n";
        addPage(fillPlaceholders(
            EntryLossText::tr(
                "Entry %1 of term %2 is deleted from every log, although %3 has applied it."),
            m_index, m_term, m_applyingServer));
        return QString::fromStdString(m_scenarioLines);
    }

private:
    [[nodiscard]] const ServerView &rival() const { return m_engine.server(m_rival); }
    [[nodiscard]] bool hasEntry(const ServerView &server) const
    {
        return server.log.has(m_index) && server.log.termAt(m_index) == m_term;
    }

    /// Returns the servers that must restart before the rival can overwrite their logs. These are
    /// the servers whose last committed entry the rival lacks. A server refuses to delete entries
    /// up to its commitIndex, and a restart resets commitIndex. The list is empty if any Raft rule
    /// is disabled, because a server with a disabled rule does not refuse.
    [[nodiscard]] std::vector<NodeId> serversToRestart() const
    {
        std::vector<NodeId> ids;
        for (const ServerView &server : m_engine.servers())
            if (const Index known = server.status.commitIndex;
                m_engine.brokenRules().empty() && known != Index{}
                && (!rival().log.has(known)
                    || rival().log.termAt(known) != server.log.termAt(known)))
                ids.push_back(server.id);
        return ids;
    }

    void addPage(const QString &page)
    {
        m_scenarioLines += "say " + quoted(page.toStdString()) + "\nlook " + rival().name + '\n';
    }
    bool perform(const Action &action)
    {
        const bool isDone = m_engine.act(action).ok();
        if (isDone)
            m_scenarioLines += actionText(action, m_engine.names()) + '\n';
        return isDone;
    }
    void runOneRoundTrip()
    {
        (void)m_engine.run(m_engine.now() + kLossRoundTrip);
        m_scenarioLines += "run " + durationText(kLossRoundTrip) + '\n';
    }

    bool electRival()
    {
        const Term highest = highestTermOf(m_engine.servers());
        for (int round = 0; round < kMostLossRounds && rival().status.currentTerm <= highest;
             ++round) {
            perform(act::Drop{});
            perform(act::Timeout{m_rival});
        }
        runOneRoundTrip();
        return leaderAmong(m_engine.servers()) == &rival();
    }

    bool replicateRivalLog()
    {
        perform(act::Propose{m_rival, "put w 0"});
        for (int round = 0; round < kMostLossRounds && perform(act::Heartbeat{m_rival}); ++round) {
            runOneRoundTrip();
            if (std::ranges::none_of(m_engine.servers(),
                                     [this](const ServerView &one) { return hasEntry(one); }))
                return true;
        }
        return false;
    }

    PureEngine m_engine;
    NodeId m_applyingServer;
    Index m_index;
    Term m_term;
    NodeId m_rival;
    std::string m_scenarioLines;
};

} // namespace

QString extendToEntryLoss(const QString &scenario)
{
    const auto script = parseScript(QStringLiteral("mistake"), scenario.toUtf8());
    FLOTILLA_INVARIANT(script.ok(), "a mistake is written as a valid scenario");
    PureEngine engine(script->setup);
    (void)engine.start();
    EngineBackend backend(engine);
    Runner reader(*script, backend, 1);
    for (std::uint64_t events = kAllEvents; !reader.ending();)
        (void)reader.advance(backend, Instant::never(), events);

    std::vector<NodeId> rivals = engine.names().serverIds();
    std::stable_partition(rivals.begin(), rivals.end(),
                          [&](NodeId id) { return engine.server(id).status.role == Role::Leader; });
    const EngineCheckpoint end = engine.checkpoint();
    for (const NodeId rival : rivals)
        for (const ServerView &applyingServer : engine.servers())
            if (applyingServer.status.lastApplied != Index{})
                if (const QString lines = OverwriteAttempt(end, applyingServer, rival).play();
                    !lines.isEmpty())
                    return scenario + lines;
    return scenario;
}

} // namespace flotilla::practice
