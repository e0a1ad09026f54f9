#include "mixing/trial.h"

#include "explain/violation_words.h"
#include "formats/scenario/recording.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_import.h"
#include "mixing/audit.h"
#include "mixing/figure3.h"
#include "mixing/file_watch.h"
#include "mixing/generator.h"
#include "mixing/timeline_faults.h"
#include "servers/cluster/cluster.h"
#include "servers/data_folder/run_directory.h"
#include "servers/data_folder/stored_disks.h"
#include "servers/sqlite/node_store.h"
#include "session/backend/engine_backend.h"
#include "session/builtin/replay.h"
#include "session/player/runner.h"

#include <QDir>
#include <QTemporaryDir>

#include <algorithm>
#include <sstream>

namespace flotilla::mixing {

namespace {

/// Returns the first line in which two texts differ; "" if there is none.
std::string differenceOf(const std::string &text, const std::string &expected)
{
    const auto same = static_cast<std::size_t>(
        std::mismatch(text.begin(), text.end(), expected.begin(), expected.end()).first
        - text.begin());
    if (same == text.size() && same == expected.size())
        return {};
    const std::size_t begin = same == 0 ? 0 : text.rfind('\n', same - 1) + 1;
    const auto lineOf = [&](const std::string &all) {
        return all.substr(begin, all.find('\n', begin) - begin);
    };
    return "got " + lineOf(text) + ", expected " + lineOf(expected);
}

/// Compares up to the last violation that `check` lists.
std::string checkFaultOf(const TraceVerdict &verdict, const std::vector<Violation> &violations)
{
    const Instant end = verdict.proofs.size() < TraceVerdict::kMostProofs
                            ? Instant::never()
                            : verdict.proofs.back().violation.at;
    FirstViolations checked;
    FirstViolations run;
    for (const Proof &proof : verdict.proofs)
        if (proof.violation.at < end)
            checked.try_emplace(proof.violation.property, proof.violation.at);
    for (const Violation &violation : violations)
        if (violation.at < end)
            run.try_emplace(violation.property, violation.at);
    return disagreementOf(checked, run);
}

/// Returns how a run begins that resumes one whose servers are all down.
RunSetup resumedFrom(const Engine &run, const RunSetup &begun, NodeSet lost)
{
    RunSetup setup = run.setup();
    setup.links = {};
    setup.clients = begun.clients;
    setup.ledger = run.ledger().rows();
    std::sort(setup.ledger.begin(), setup.ledger.end(),
              [](const LedgerRow &a, const LedgerRow &b) { return a.index < b.index; });
    Term highest;
    for (const ServerView &server : run.servers()) {
        Log log = server.log;
        if (log.snapshot())
            log.beginAt(std::clamp(server.status.snapshotIndex.next(), log.firstIndex(),
                                   log.lastIndex().next()));
        setup.servers[server.id.value] = {server.name,
                                          run.optionsOf(server.id),
                                          {server.status.currentTerm, server.status.votedFor, log},
                                          {}};
        highest = lost.contains(server.id) ? highest : std::max(highest, server.status.currentTerm);
    }
    lost.forEach([&](NodeId id) {
        setup.servers[id.value].state = {highest, {}, {}};
        setup.servers[id.value].isLost = true;
    });
    return setup;
}

/// One generated run, and all that is done with it. Each step returns its fault, or "".
class Run {
public:
    Run(Generator &generator, std::uint64_t seed) : m_generator(generator), m_seed(seed) {}

    ScenarioWriter writer;
    Figure3 figure3;
    /// The first actions of a resumed run. On real servers they come from the folder.
    std::vector<Action> resumingActions;
    std::uint64_t filesCompared = 0;
    int clientsAwaited = 0;

    std::string generate(int moves)
    {
        writer.start(&m_audit, &figure3);
        if (!writer.hasStarted())
            return "the set-up is refused: " + writer.complaint();
        m_audit.watch(writer.engine());
        figure3.watch(writer.engine());
        for (const Action &action : resumingActions)
            writer.add(actionText(action, writer.engine().names()));
        m_generator.writeMoves(writer, moves);
        m_lost = lostServers();
        std::string stall = mustHold() ? stallAfterRepair(writer.engine()) : "";
        if (mustHold() && stall.empty())
            stall = stallOfClients(writer.engine(), clientsAwaited);
        m_generator.writeEnd(writer);
        if (!writer.complaint().empty())
            return "a line is refused: " + writer.complaint();
        if (const std::string other = figure3.disagreement(); !other.empty())
            return "Figure 3: " + other;
        if (!mustHold())
            return {};
        if (const auto &violations = writer.engine().violations(); !violations.empty())
            return "violation: " + violations.front().property + ": "
                   + violationSentence(violations.front());
        return !m_audit.fault().empty() ? "audit: " + m_audit.fault()
               : stall.empty()          ? stall
                                        : "stall: " + stall;
    }

    /// Plays the scenario on real servers, or else in the simulation.
    std::string playScenario(const ClusterOptions *servers)
    {
        auto script = parseScript(QStringLiteral("mixed"), writer.scenario().c_str());
        if (!script)
            return "the scenario is refused: " + script.error().message;
        if (servers == nullptr) {
            PureEngine engine(script->setup);
            return withTopic("scenario", play(*script, engine));
        }
        RunSetup setup = script->setup;
        if (servers->resume) {
            setup.ledger.clear();
            for (ServerSetup &server : setup.servers)
                server = {server.name, server.options, {}, {}};
            const auto first = std::ranges::find_if(script->statements, [](const Statement &each) {
                return std::holds_alternative<line::Do>(each.what);
            });
            script->statements.erase(first, first + std::ssize(resumingActions));
        }
        const auto cluster = Cluster::make(std::move(setup), *servers);
        if (!cluster)
            return "resume: " + cluster.error().message;
        if (const auto other =
                differenceOf(beginningOf((*cluster)->setup()), beginningOf(script->setup));
            !other.empty())
            return "resume: " + other;
        FileWatch files(**cluster, servers->dataFolder);
        (*cluster)->addSink(&files);
        const std::string fault = play(*script, **cluster);
        filesCompared += files.comparisons();
        return withTopic("real servers", fault.empty() ? files.fault() : fault);
    }

    std::string playRecord(bool withServers)
    {
        const auto script = parseScript(QStringLiteral("record"),
                                        recordingOf(writer.begun(), writer.engine()).toUtf8());
        const auto record = script ? recordOf(*script) : script.error();
        if (!record)
            return "the record is refused: " + record.error().message;
        PureEngine engine(script->setup);
        if (const std::string fault = play(*script, engine); !fault.empty())
            return "record: " + fault;
        const auto opened = replay(record->begun, record->actions, record->end);
        if (!opened || opened->omission
            || opened->state.engine->state.runHash != writer.engine().runHash())
            return "the stored run opens as another one";
        return withServers ? branch(*record) : "";
    }

    std::string openTrace()
    {
        const auto verdict = checkTrace(std::string_view(writer.trace()));
        const auto imported = importTrace(std::string_view(writer.trace()));
        if (imported)
            lookAt(imported->timeline, m_seed);
        if (!verdict || !imported)
            return "the trace is refused: "
                   + (verdict ? imported.error() : verdict.error()).message;
        if (const std::string other = checkFaultOf(*verdict, writer.engine().violations());
            !other.empty())
            return "check: " + other;
        if (imported->violations.size() != writer.engine().violations().size())
            return "the trace opens with other violations";
        return withTopic("trace", logsThatDiffer(imported->timeline, writer.engine().view()));
    }

    std::string seek()
    {
        const Timeline timeline = writer.engine().timeline();
        lookAt(timeline, m_seed);
        return withTopic("timeline", viewsThatDiffer(timeline, writer.views()));
    }

    /// Returns the servers that had no file, and those whose files nobody needs any more.
    [[nodiscard]] NodeSet lost() const { return m_lost; }

private:
    [[nodiscard]] bool mustHold() const
    {
        return m_generator.isSafe() && !m_generator.losesState();
    }

    static std::string withTopic(const char *topic, const std::string &fault)
    {
        return fault.empty() ? fault : topic + (": " + fault);
    }

    [[nodiscard]] NodeSet lostServers() const
    {
        const PureEngine &engine = writer.engine();
        const auto isLost = engine.checkpoint().state.isLost;
        const NodeSet members = engine.members().members();
        const bool isSettled = std::all_of(
            engine.servers().begin(), engine.servers().end(), [&](const ServerView &server) {
                const auto latest = server.log.members();
                return !members.contains(server.id)
                       || (latest && latest->configuration == engine.members()
                           && latest->index <= server.status.commitIndex && !server.disk
                           && engine.optionsOf(server.id).persist == Persist::Implicit);
            });
        NodeSet lost;
        for (const NodeId id : engine.names().serverIds())
            if (isLost.test(id.value) || (isSettled && !members.contains(id) && m_seed % 3 == 0))
                lost.insert(id);
        return lost;
    }

    /// A run that is not safe goes on after its violations, as in the window.
    std::string play(const Script &script, Engine &engine)
    {
        std::string trace;
        TraceWriter traceWriter([&](std::string_view piece) { trace += piece; });
        engine.addSink(&traceWriter);
        auto done = engine.start();
        if (done && mustHold()) {
            done = playScript(script, engine).done;
        } else {
            EngineBackend backend(engine);
            Player player;
            for (auto line = script.statements.begin(); done && line != script.statements.end();
                 ++line) {
                std::uint64_t events = kAllEvents;
                player.begin(*line, backend);
                if (const auto played = player.go(backend, Instant::never(), events); !played)
                    done = played.error();
            }
        }
        traceWriter.flush();
        return (done ? "" : done.error().message + "; ") + differenceOf(trace, writer.trace());
    }

    /// Continues from the middle of the run on real servers, as the window does for a branch.
    std::string branch(const RunRecord &record)
    {
        const std::size_t actions = m_seed % record.actions.size();
        const RecordedAction &next = record.actions[actions];
        const auto before =
            replay(record.begun, record.actions, {actions, next.at, next.turnsFirst});
        ClusterOptions options;
        options.durability = Durability::Os;
        const auto cluster = Cluster::branch(*before->state.engine, options, before->state.past());
        auto done = cluster ? (*cluster)->start() : cluster.error();
        if (done)
            done = replayTo(**cluster, record.actions, record.end);
        if (!done)
            return "branch: " + done.error().message;
        return (*cluster)->runHash() == writer.engine().runHash() ? "" : "branch: another run";
    }

    Generator &m_generator;
    std::uint64_t m_seed;
    Audit m_audit;
    NodeSet m_lost;
};

std::string faultOf(Run &run, int moves, const ClusterOptions *servers)
{
    std::string fault = run.generate(moves);
    if (fault.empty())
        fault = run.playScenario(servers);
    if (fault.empty())
        fault = run.playRecord(servers != nullptr);
    if (fault.empty())
        fault = run.openTrace();
    return fault.empty() ? run.seek() : fault;
}

/// Deletes the files of lost servers, and sometimes the list of servers. Returns a fault if the
/// folder no longer tells who takes part.
std::string damage(const QString &folder, const RunSetup &setup, bool losesList)
{
    const RunDirectory directory(folder);
    const Names names = setup.names();
    for (const NodeId id : names.serverIds())
        if (setup.servers[id.value].isLost) {
            losesList = false; // the other files may be older than that server
            for (const char *part : {"", "-mark", "-wal", "-shm"})
                QFile::remove(directory.serverFile(names, id) + QLatin1StringView(part));
        }
    // A folder with blank files and no list is an interrupted first start, which begins a new run.
    if (losesList && !directory.holdsNothing())
        QDir(folder).remove(RunDirectory::memberListFileName());
    const auto stored = directory.storedSetup();
    return stored && stored->setup.names().servers == names.servers
                   && stored->setup.voters == setup.voters
               ? ""
               : "resume: the folder names other servers or voters";
}

} // namespace

Trial tryMix(std::uint64_t seed, bool withServers, Focus focus)
{
    constexpr int kFirstMoves = 24;
    constexpr int kLaterMoves = 8;
    Generator generator(seed, focus);
    std::optional<QTemporaryDir> folder;
    ClusterOptions options;
    options.durability = Durability::Os;
    options.dataFolder = withServers ? folder.emplace().path() : QString();
    const ClusterOptions *servers = withServers ? &options : nullptr;

    Run first(generator, seed);
    generator.writeSetUp(first.writer);
    Trial trial{faultOf(first, kFirstMoves, servers), first.writer.scenario(),
                generator.isSafe() && !generator.losesState(), first.filesCompared};
    trial.trace = first.writer.trace();
    trial.clientsAwaited = first.clientsAwaited;
    for (const auto &[property, at] : first.figure3.violations())
        trial.violated.insert(property);
    // After a violation the logs may be such that no preset can describe them.
    if (!trial.fault.empty() || !first.writer.engine().violations().empty())
        return trial;

    const RunSetup resumed = resumedFrom(first.writer.engine(), first.writer.begun(), first.lost());
    if (withServers)
        trial.fault = damage(options.dataFolder, resumed, seed % 4 < 2);
    options.resume = true;
    Run second(generator, seed);
    if (const LinkTraits &network = first.writer.engine().links().commonTraits();
        network != LinkTraits())
        second.resumingActions.emplace_back(act::Net{false, TraitsChange::to(network)});
    for (const act::Disk &disk : diskOptionActionsOf(first.writer.engine()))
        second.resumingActions.emplace_back(disk);
    std::istringstream lines(beginningOf(resumed));
    for (std::string line; std::getline(lines, line);)
        second.writer.add(line);
    if (!trial.fault.empty() || (!trial.isSafe && !second.writer.complaint().empty()))
        return trial;
    trial.fault = faultOf(second, kLaterMoves, servers);
    trial.trace = second.writer.trace();
    trial.filesCompared += second.filesCompared;
    trial.scenario = (trial.fault.empty() ? trial.scenario : "") + second.writer.scenario();
    return trial;
}

} // namespace flotilla::mixing
