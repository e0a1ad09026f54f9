#include "etcd/etcd_script.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// What a scenario's set-up asks for and etcd does not have: a word of the line, and the reason.
struct Unfit {
    const char *word;
    bool isSet;
    const char *why;
};

std::vector<Unfit> unfitIn(const RunSetup &setup)
{
    const RaftOptions usual;
    const RaftOptions &options = setup.options;
    const bool votersAreAll = setup.voters.size() == setup.servers.size();
    const bool isTwice = options.electionTimeoutMax == options.electionTimeoutMin * 2;
    const bool isOwn =
        std::any_of(setup.servers.begin(), setup.servers.end(),
                    [&](const ServerSetup &server) { return server.options != options; });
    return {
        {"voters", !votersAreAll, "all members of a new etcd cluster vote"},
        {"ledger", !setup.ledger.empty(), "a new etcd cluster has no earlier entries"},
        {"noop", !options.noop, "a new etcd leader always appends an empty entry"},
        {"replicate", options.replicate != usual.replicate, "etcd sends new entries at once"},
        {"maxEntries", options.maxEntries != usual.maxEntries,
         "etcd decides how many entries a message has"},
        {"splitTerms", options.splitTerms, "etcd decides how many entries a message has"},
        {"persist", options.persist != usual.persist, "etcd saves its state itself"},
        {"inflight", options.inflight != usual.inflight, "etcd has a limit of its own"},
        {"read", options.read == ReadBy::Lease, "etcd reads by index, as with read=index"},
        {"rule.", !options.broken.empty(), "etcd's rules cannot be disabled"},
        {"electionTimeout", !isTwice,
         "etcd chooses a time between T and 2T: write electionTimeout=200..400, for example"},
        {"set", isOwn, "all members are started with the same options"},
    };
}

/// The set-up line that has this word, or the first line.
const Statement &lineWith(const Script &script, const char *word)
{
    const auto found =
        std::find_if(script.statements.begin(), script.statements.end(), [&](const auto &each) {
            return std::holds_alternative<line::SetUp>(each.what)
                   && each.text.contains(QLatin1StringView(word));
        });
    return found == script.statements.end() ? script.statements.front() : *found;
}

std::optional<std::string> whyNot(const Condition &condition)
{
    if (std::holds_alternative<condition::RuleIs>(condition.what))
        return "etcd's rules cannot be disabled";
    if (std::holds_alternative<condition::Violated>(condition.what))
        return "the safety properties are checked at the end of the run";
    return std::nullopt;
}

std::optional<std::string> whyNot(const line::Do &act)
{
    if (!act.leader)
        return EtcdCluster::whyNot(act.action);
    for (const Result<Action> &action : act.byLeader)
        if (action)
            return EtcdCluster::whyNot(*action);
    return std::nullopt;
}

std::optional<std::string> whyNot(const Statement &statement)
{
    return std::visit(
        Overload{[](const line::Do &act) { return whyNot(act); },
                 [](const line::Answer &answer) { return whyNot(answer.act); },
                 [](const line::RunUntil &until) { return whyNot(until.condition); },
                 [](const line::Try &task) { return whyNot(task.until.condition); },
                 [](const line::Expect &expect) { return whyNot(expect.condition); },
                 [](const auto &) -> std::optional<std::string> { return std::nullopt; }},
        statement.what);
}

/// Returns what is wrong with a line, as FILE:LINE: the line: why.
Error wrongLine(const Script &script, const Statement &statement, const std::string &why)
{
    return {QStringLiteral("%1:%2: %3: ")
                    .arg(script.fileName)
                    .arg(statement.number)
                    .arg(statement.text)
                    .toStdString()
                + why,
            Fault::BadInput};
}

} // namespace

Result<EtcdOptions> etcdOptionsOf(const Script &script)
{
    const RunSetup &setup = script.setup;
    if (script.statements.empty())
        return Error{script.fileName.toStdString() + ": the scenario is empty", Fault::BadInput};
    if (script.hasPresets)
        return wrongLine(script, lineWith(script, "preset"),
                         "etcd members begin with an empty log");
    for (const Unfit &unfit : unfitIn(setup))
        if (unfit.isSet)
            return wrongLine(script, lineWith(script, unfit.word), unfit.why);
    for (const Statement &statement : script.statements)
        if (const auto why = whyNot(statement))
            return wrongLine(script, statement, *why);
    const RaftOptions usual;
    EtcdOptions options;
    options.names = setup.names().servers;
    options.preVote = setup.options.preVote;
    // The paper's timers are too short for etcd; a scenario without timers gets etcd's own.
    if (setup.options.heartbeat != usual.heartbeat)
        options.heartbeat = setup.options.heartbeat;
    if (setup.options.electionTimeoutMin != usual.electionTimeoutMin)
        options.electionTimeout = setup.options.electionTimeoutMin;
    return options;
}

} // namespace flotilla
