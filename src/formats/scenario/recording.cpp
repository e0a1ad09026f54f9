#include "formats/scenario/recording.h"

#include "formats/scenario/parser.h"
#include "formats/scenario/script.h"
#include "model/action.h"
#include "sim/engine.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <variant>

namespace flotilla {

namespace {

std::string onOff(bool on)
{
    return on ? "on" : "off";
}

std::string rulesText(RuleSet broken)
{
    std::string text;
    broken.forEach([&](Rule rule) { text += " rule." + std::string(ruleName(rule)) + "=off"; });
    return text;
}

/// The rules that one server keeps though the cluster breaks them.
std::string mendedText(RuleSet cluster, RuleSet server)
{
    std::string text;
    cluster.forEach([&](Rule rule) {
        if (!server.contains(rule))
            text += " rule." + std::string(ruleName(rule)) + "=on";
    });
    return text;
}

/// What the dissertation adds to the paper. Recorded runs that use none of it don't name it.
std::string extensionsText(const RaftOptions &options)
{
    return " preVote=" + onOff(options.preVote) + " checkQuorum=" + onOff(options.checkQuorum)
           + " pipeline=" + onOff(options.pipeline)
           + " inflight=" + std::to_string(options.inflight) + " read=" + readByName(options.read)
           + " compactAfter=" + std::to_string(options.compactAfter)
           + (options.keepEntries ? " keepEntries=" + std::to_string(*options.keepEntries) : "")
           + " chunk=" + std::to_string(options.chunk)
           + " membership=" + membershipName(options.membership)
           + " joinTimeout=" + durationText(options.joinTimeout)
           + " snapshotCatchUp=" + onOff(options.snapshotCatchUp)
           + " quietWhenRemoved=" + onOff(options.quietWhenRemoved);
}

bool usesExtensions(const RunSetup &setup)
{
    const std::string usual = extensionsText({});
    return extensionsText(setup.options) != usual
           || std::any_of(
               setup.servers.begin(), setup.servers.end(),
               [&](const ServerSetup &server) { return extensionsText(server.options) != usual; });
}

std::string optionsText(const RaftOptions &options, bool withExtensions)
{
    return "electionTimeout=" + durationText(options.electionTimeoutMin) + ".."
           + durationText(options.electionTimeoutMax)
           + " heartbeat=" + durationText(options.heartbeat) + " noop=" + onOff(options.noop)
           + " replicate=" + (options.replicate == Replicate::Eager ? "eager" : "heartbeat")
           + " maxEntries=" + std::to_string(options.maxEntries)
           + " splitTerms=" + onOff(options.splitTerms)
           + " persist=" + (options.persist == Persist::Implicit ? "implicit" : "explicit")
           + (withExtensions ? extensionsText(options) : std::string()) + rulesText(options.broken);
}

bool linksAreDown(const RunSetup &setup)
{
    return setup.servers.size() > 1 && !setup.links.isUp(NodeId{0}, NodeId{1});
}

std::string clusterLine(const RunSetup &setup)
{
    const Names names = setup.names();
    std::string line = "cluster";
    for (const std::string &name : names.servers)
        line += " " + name;
    if (setup.voters.size() != setup.servers.size())
        line += " voters=" + names.of(setup.voters, ",");
    if (linksAreDown(setup))
        line += " links=down";
    return line + " seed=" + std::to_string(setup.seed) + " invariants=" + onOff(setup.invariants)
           + " " + optionsText(setup.options, usesExtensions(setup)) + "\n";
}

std::string serverLines(const RunSetup &setup)
{
    std::string lines = clusterLine(setup);
    for (const ServerSetup &server : setup.servers)
        if (!(server.options == setup.options))
            lines += "set " + server.name + " " + optionsText(server.options, usesExtensions(setup))
                     + mendedText(setup.options.broken, server.options.broken) + "\n";
    return lines;
}

std::string clientLines(const RunSetup &setup)
{
    const Names names = setup.names();
    std::string lines;
    for (const ClientSetup &client : setup.clients)
        lines +=
            actionText(act::AddClient{client.name, client.at, client.outside, client.options}, names)
            + '\n';
    return lines;
}

/// `log=1,1,2 values="a","b","c" sessions=-,C1.3`; a part that is not needed is left out.
class EntryList {
public:
    explicit EntryList(const Names &names) : m_names(names) {}

    void add(const Entry &entry)
    {
        const std::string before = m_terms.empty() ? "" : ",";
        m_terms += before + std::to_string(entry.term.value);
        m_values += before + quoted(std::string(entry.value()));
        m_sessions += before;
        m_sessions += sessionText(entry, m_names);
        m_hasSessions = m_hasSessions || (entry.command && entry.command->op > 0);
    }
    [[nodiscard]] std::string text() const
    {
        if (m_terms.empty())
            return {};
        return " log=" + m_terms + " values=" + m_values
               + (m_hasSessions ? " sessions=" + m_sessions : std::string());
    }

private:
    const Names &m_names;
    std::string m_terms;
    std::string m_values;
    std::string m_sessions;
    bool m_hasSessions = false;
};

/// `snapshot=2.16 logHash=N holds="put x 1" answered=C1.3 answers="ok"`: what a log begins behind.
std::string snapshotText(const LogSnapshot &snapshot, const Names &names)
{
    const auto comma = [](const std::string &list) { return list.empty() ? "" : ","; };
    const StateMachine &state = stateIn(snapshot);
    std::string text = " snapshot=" + std::to_string(snapshot.lastIncludedTerm.value) + "."
                       + std::to_string(snapshot.lastIncludedIndex.value)
                       + " logHash=" + std::to_string(snapshot.logHash);
    std::string holds;
    for (const auto &[key, value] : state.values.all())
        holds += comma(holds) + quoted(callText({Call::Kind::Put, key, std::string(value.view()), {}}));
    std::string answered;
    std::string answers;
    for (const auto &[client, session] : state.sessions) {
        answered += comma(answered) + client + "." + std::to_string(session.op);
        answers += comma(answers) + quoted(session.answer);
    }
    if (!holds.empty())
        text += " holds=" + holds;
    if (!answered.empty())
        text += " answered=" + answered + " answers=" + answers;
    if (!snapshot.configuration.voters.empty())
        text += " members=" + membersText(snapshot.configuration, names);
    return text;
}

std::string presetLine(const ServerSetup &server, const Names &names)
{
    const PersistentState &state = server.state;
    const Preset &preset = server.preset;
    if (state == PersistentState{} && preset.commitIndex.value == 0 && !preset.leader
        && !server.isLost)
        return {};
    std::string line = "preset " + server.name + " term=" + std::to_string(state.currentTerm.value);
    if (state.votedFor)
        line += " votedFor=" + names.of(*state.votedFor);
    if (state.log.snapshot())
        line += snapshotText(*state.log.snapshot(), names);
    EntryList entries(names);
    for (Index at = state.log.firstIndex(); state.log.has(at); at = at.next())
        entries.add(state.log.at(at));
    line += entries.text();
    if (preset.commitIndex.value > 0)
        line += " commit=" + std::to_string(preset.commitIndex.value);
    line += server.isDamaged ? " disk=damaged" : server.isLost ? " disk=lost" : "";
    return line + (preset.leader ? " state=Leader\n" : "\n");
}

/// True if a row follows from the first preset that has its entry as committed.
bool isPreset(const LedgerRow &row, const RunSetup &setup)
{
    for (const ServerSetup &server : setup.servers)
        if (row.index <= server.preset.commitIndex && server.state.log.has(row.index))
            return server.state.log.at(row.index) == row.entry && row.leaderTerm == row.entry.term;
    return false;
}

/// The rows that no preset says: those that an earlier run has left, in stretches without a gap.
std::string ledgerLines(const RunSetup &setup)
{
    const Names names = setup.names();
    std::string lines;
    for (std::size_t i = 0; i < setup.ledger.size();) {
        if (isPreset(setup.ledger[i], setup)) {
            ++i;
            continue;
        }
        const Index from = setup.ledger[i].index;
        Index at = from;
        EntryList entries(names);
        std::string terms;
        for (; i < setup.ledger.size() && setup.ledger[i].index == at; ++i, at = at.next()) {
            entries.add(setup.ledger[i].entry);
            terms += (terms.empty() ? "" : ",") + std::to_string(setup.ledger[i].leaderTerm.value);
        }
        lines += "ledger from=" + std::to_string(from.value) + entries.text()
                 + " leaderTerms=" + terms + "\n";
    }
    return lines;
}

/// Only `advance` for all servers moves the time of the run.
Duration timeTakenBy(const Action &action)
{
    const auto *advance = std::get_if<act::Advance>(&action);
    return advance && advance->servers.empty() ? advance->by : Duration{};
}

} // namespace

std::vector<RunBookmark> bookmarksOf(const Script &script)
{
    std::vector<RunBookmark> found;
    std::optional<Instant> at = Instant{};
    for (const Statement &statement : script.statements) {
        if (const auto *to = std::get_if<line::At>(&statement.what))
            at = to->instant;
        else if (const auto *run = std::get_if<line::Run>(&statement.what))
            at = at ? std::optional(*at + run->by) : at;
        else if (std::holds_alternative<line::RunUntil>(statement.what)
                 || std::holds_alternative<line::Try>(statement.what))
            at.reset();
        else if (const auto *mark = std::get_if<line::Bookmark>(&statement.what); mark && at)
            found.push_back({*at, mark->text});
    }
    return found;
}

std::string RecordedLines::done(const RecordedAction &recorded, const Names &names)
{
    const std::string before = passed(recorded.at, recorded.turnsFirst);
    m_turnsTold = 0;
    // An `at` line for this time would handle the events that a resumed server has missed too early.
    m_at = m_at + timeTakenBy(recorded.action);
    const auto *settle = std::get_if<act::Settle>(&recorded.action);
    return before + actionText(recorded.action, names)
           + (settle && settle->mayFail ? " mayFail\n" : "\n");
}

std::string RecordedLines::passed(Instant at, std::uint64_t turnsFirst)
{
    std::string lines;
    if (at != m_at) {
        lines = "at " + std::to_string(at.micros) + "us\n";
        m_at = at;
        m_turnsTold = 0;
    }
    if (turnsFirst > m_turnsTold)
        lines += "step " + std::to_string(turnsFirst - m_turnsTold) + "\n";
    m_turnsTold = std::max(m_turnsTold, turnsFirst);
    return lines;
}

std::string beginningOf(const RunSetup &setup)
{
    const Names names = setup.names();
    std::string text = std::string(kRecordHeading) + "\n";
    text += serverLines(setup);
    for (const ServerSetup &server : setup.servers)
        text += presetLine(server, names);
    return text + ledgerLines(setup) + clientLines(setup);
}

QString recordingOf(const RunSetup &begun, const Engine &engine,
                    const std::vector<RunBookmark> &bookmarks)
{
    std::string text = beginningOf(begun);
    RecordedLines lines;
    auto next = bookmarks.begin();
    const auto markUpTo = [&](Instant instant) {
        for (; next != bookmarks.end() && next->at <= instant; ++next)
            text += lines.passed(next->at, 0) + "bookmark " + quoted(next->caption.toStdString())
                    + "\n";
    };
    for (const RecordedAction &recorded : engine.recording()) {
        markUpTo(recorded.at);
        text += lines.done(recorded, engine.names());
    }
    markUpTo(engine.now());
    if (engine.now() > Instant{} || engine.turnsAtThisInstant() > 0)
        text += lines.passed(engine.now(), engine.turnsAtThisInstant());
    return QString::fromStdString(text);
}

Result<RunRecord> recordOf(const Script &recording)
{
    RunRecord run{recording.setup, {}, {}, {}};
    RunPlace &end = run.end;
    for (const Statement &statement : recording.statements) {
        if (const auto *to = std::get_if<line::At>(&statement.what)) {
            if (to->instant != end.at)
                end.turnsFirst = 0;
            end.at = to->instant;
        } else if (const auto *step = std::get_if<line::Step>(&statement.what)) {
            end.turnsFirst += step->turns;
        } else if (const auto *act = std::get_if<line::Do>(&statement.what); act && !act->leader) {
            run.actions.push({end.at, end.turnsFirst, act->action});
            end.turnsFirst = 0;
            end.at = end.at + timeTakenBy(act->action);
        } else if (!std::holds_alternative<line::Bookmark>(statement.what)
                   && !std::holds_alternative<line::SetUp>(statement.what)) {
            return Error{QStringLiteral("%1:%2: this is not a line of a recorded run: %3")
                             .arg(recording.fileName)
                             .arg(statement.number)
                             .arg(statement.text)
                             .toStdString(),
                         Fault::BadInput};
        }
    }
    end.actions = run.actions.size();
    return run;
}

QString setUpLinesOf(const RunSetup &setup)
{
    return QString::fromStdString(serverLines(setup) + clientLines(setup));
}

} // namespace flotilla
