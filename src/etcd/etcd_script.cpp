#include "etcd/etcd_script.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the first set-up line that contains `word`, or else the script's first statement.
const Statement &setUpLineWith(const Script &script, const char *word)
{
    const auto found =
        std::find_if(script.statements.begin(), script.statements.end(), [&](const auto &each) {
            return std::holds_alternative<line::SetUp>(each.what)
                   && each.text.contains(QLatin1StringView(word));
        });
    return found == script.statements.end() ? script.statements.front() : *found;
}

std::optional<std::string> whyUnsupported(const Condition &condition)
{
    if (std::holds_alternative<condition::RuleIs>(condition.what))
        return "etcd's rules cannot be disabled";
    if (const auto *ofLeader = std::get_if<condition::OfLeader>(&condition.what))
        return whyUnsupported(ofLeader->byServer->front());
    if (const auto *server = std::get_if<condition::ServerIs>(&condition.what))
        for (const condition::Field &field : server->fields)
            if (field.name == u"saved" || field.name == u"flushed")
                return "etcd does not report what it has saved";
    if (std::holds_alternative<condition::Violated>(condition.what))
        return "the safety properties are checked at the end of the run";
    return std::nullopt;
}

std::optional<std::string> whyUnsupported(const line::Do &act)
{
    if (!act.leader)
        return EtcdCluster::whyUnsupported(act.action);
    for (const Result<Action> &action : act.byLeader)
        if (action)
            return EtcdCluster::whyUnsupported(*action);
    return std::nullopt;
}

std::optional<std::string> whyUnsupported(const line::Ask &ask)
{
    return ask.conditions.empty() ? std::nullopt : whyUnsupported(ask.conditions.front());
}

std::optional<std::string> whyUnsupported(const Statement &statement)
{
    return std::visit(
        Overload{
            [](const line::SetUp &setUp) { return EtcdCluster::whyUnsupported(setUp.options); },
            [](const line::Do &act) { return whyUnsupported(act); },
            [](const line::Answer &answer) { return whyUnsupported(answer.act); },
            [](const line::RunUntil &until) { return whyUnsupported(until.condition); },
            [](const line::Try &task) { return whyUnsupported(task.until.condition); },
            [](const line::Ask &ask) { return whyUnsupported(ask); },
            [](const line::Expect &expect) { return whyUnsupported(expect.condition); },
            [](const auto &) -> std::optional<std::string> { return std::nullopt; }},
        statement.what);
}

/// Returns an error about a statement, in the form "FILE:LINE: statement: why".
Error statementError(const Script &script, const Statement &statement, const std::string &why)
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
        return statementError(script, setUpLineWith(script, "preset"),
                              "etcd members begin with an empty log");
    const auto hasOwnOptions = [&](const ServerSetup &server) {
        return server.options != setup.options;
    };
    if (setup.voters.size() != setup.servers.size())
        return statementError(script, setUpLineWith(script, "voters"),
                              "all members of a new etcd cluster vote; add others with create");
    if (!setup.ledger.empty())
        return statementError(script, setUpLineWith(script, "ledger"),
                              "a new etcd cluster has no earlier entries");
    if (std::ranges::any_of(setup.servers, hasOwnOptions))
        return statementError(script, setUpLineWith(script, "set"),
                              "all members are started with the same options");
    for (const Statement &statement : script.statements)
        if (const auto why = whyUnsupported(statement))
            return statementError(script, statement, *why);
    // Start from etcd's default timers, and apply only the options that the scenario's set-up lines
    // name. A scenario's default timers would not work, because etcd requires an election timeout
    // of at least 5 heartbeat intervals.
    EtcdOptions options;
    options.names = setup.names().servers;
    options.seed = setup.seed;
    for (const Statement &statement : script.statements)
        if (const auto *setUp = std::get_if<line::SetUp>(&statement.what))
            options = EtcdCluster::optionsAfter(std::move(options), setUp->options);
    return options;
}

} // namespace flotilla
