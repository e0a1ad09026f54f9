#include "formats/scenario/recording.h"

#include "formats/files/held_files.h"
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

/// True if a run uses what the dissertation adds to the paper. Otherwise its record does not name that.
bool usesExtensions(const RunSetup &setup)
{
    const auto uses = [](const RaftOptions &options) {
        RaftOptions ofPaper;
        OptionsChange::to(options, false).applyTo(ofPaper);
        return ofPaper != options;
    };
    return uses(setup.options) || std::ranges::any_of(setup.servers, uses, &ServerSetup::options);
}

/// Returns `action` as a line of a scenario file, without the line ending. It appends details that
/// actionText() omits, such as `retry=next`. actionText() cannot include them, because traces and
/// digests depend on its exact output.
std::string fileLineOf(const Action &action, const Names &names)
{
    std::string line = actionText(action, names);
    if (const auto *client = std::get_if<act::AddClient>(&action);
        client && client->options.retry == ClientOptions::Retry::Next)
        line += " retry=next";
    if (const auto *settle = std::get_if<act::Settle>(&action); settle && settle->mayFail)
        line += " mayFail";
    if (const auto *create = std::get_if<act::CreateServer>(&action); create && create->isToBeAdded)
        line += kServerToBeAdded.data();
    return line;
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
    return line + " seed=" + std::to_string(setup.seed)
           + " invariants=" + (setup.invariants ? "on" : "off")
           + optionsText(OptionsChange::to(setup.options, usesExtensions(setup))) + "\n";
}

std::string serverLines(const RunSetup &setup)
{
    std::string lines = clusterLine(setup);
    for (const ServerSetup &server : setup.servers) {
        if (server.options == setup.options)
            continue;
        OptionsChange change = OptionsChange::to(server.options, usesExtensions(setup));
        // Omit `clientTimeout`, because the parser rejects it on a `set` line that names a server.
        change.clientTimeout.reset();
        // The rules that this server keeps though the cluster breaks them.
        change.rulesOn = setup.options.broken;
        server.options.broken.forEach([&](Rule rule) { change.rulesOn.erase(rule); });
        lines += "set " + server.name + optionsText(change) + "\n";
    }
    return lines;
}

std::string clientLines(const RunSetup &setup)
{
    const Names names = setup.names();
    std::string lines;
    for (const ClientSetup &client : setup.clients)
        lines += fileLineOf(act::AddClient{client.name, client.at, client.outside, client.options},
                            names)
                 + '\n';
    return lines;
}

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
        holds +=
            comma(holds) + quoted(callText({Call::Kind::Put, key, std::string(value.view()), {}}));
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
    line += logText(state.log.slice(state.log.firstIndex(), state.log.count()), names);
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
        std::vector<Entry> entries;
        std::string terms;
        for (; i < setup.ledger.size() && setup.ledger[i].index == at; ++i, at = at.next()) {
            entries.push_back(setup.ledger[i].entry);
            terms += (terms.empty() ? "" : ",") + std::to_string(setup.ledger[i].leaderTerm.value);
        }
        lines += "ledger from=" + std::to_string(from.value) + logText(entries, names)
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

std::string bookmarkLineOf(const RunBookmark &mark)
{
    std::string line = "bookmark " + quoted(mark.caption.toStdString());
    if (mark.entry != Index{})
        line += " look entry." + std::to_string(mark.entry.value);
    return line + (mark.anchor ? kBookmarkHere.data() : "") + '\n';
}

/// Returns where a recorded run is after one of its lines.
RunPlace placeAfterLine(const Statement &statement, RunPlace before)
{
    if (const auto *to = statement.as<line::At>(); to && to->instant != before.at)
        return {before.actions, to->instant, 0};
    if (const auto *step = statement.as<line::Step>())
        return {before.actions, before.at, before.turnsFirst + step->turns};
    if (const auto *act = statement.as<line::Do>())
        return {before.actions + 1, before.at + timeTakenBy(act->action), 0};
    return before;
}

} // namespace

std::string RecordedLines::done(const RecordedAction &recorded, const Names &names)
{
    const std::string before = passed(recorded.at, recorded.turnsFirst);
    m_turnsTold = 0;
    // An `at` line for this time would handle the events that a resumed server has missed too early.
    m_at = m_at + timeTakenBy(recorded.action);
    return before + fileLineOf(recorded.action, names) + '\n';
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
    std::string text = std::string(kRecordHeading.data()) + "\n";
    text += serverLines(setup);
    for (const ServerSetup &server : setup.servers)
        text += presetLine(server, names);
    return text + ledgerLines(setup) + clientLines(setup);
}

std::string courseLinesOf(const Recording &actions, const Names &names, const RunPlace &end,
                          std::vector<RunBookmark> &bookmarks)
{
    ActionDigests digests(actions, names);
    std::multimap<RunPlace, std::string> marks;
    std::vector<RunBookmark> unreached;
    for (const RunBookmark &mark : bookmarks) {
        // A bookmark without an anchor is written before the actions of its time.
        if (mark.anchor ? digests.hasPassed(mark, end) : mark.at <= end.at)
            marks.emplace(mark.anchor ? mark.place() : firstPlaceAt(mark.at, actions),
                          bookmarkLineOf(mark));
        else
            unreached.push_back(mark);
    }
    bookmarks = std::move(unreached);
    std::string text;
    RecordedLines lines;
    auto next = marks.begin();
    for (std::size_t done = 0; done <= actions.size(); ++done) {
        for (; next != marks.end() && next->first.actions == done; ++next)
            text += lines.passed(next->first.at, next->first.turnsFirst) + next->second;
        if (done < actions.size())
            text += lines.done(actions[done], names);
    }
    if (end.at > Instant{} || end.turnsFirst > 0)
        text += lines.passed(end.at, end.turnsFirst);
    return text;
}

QString recordingOf(const RunSetup &begun, const Engine &engine,
                    const std::vector<RunBookmark> &bookmarks)
{
    std::vector<RunBookmark> unwritten = bookmarks;
    return QString::fromStdString(
        beginningOf(begun)
        + courseLinesOf(engine.recording(), engine.names(), engine.place(), unwritten));
}

bool isLineOfRecord(const Statement &statement)
{
    const auto *action = statement.as<line::Do>();
    return action ? !action->leader
                  : statement.is<line::SetUp, line::At, line::Step, line::Bookmark>();
}

bool isLineOfEditedRecord(const Statement &statement)
{
    return isLineOfRecord(statement)
           || statement
                  .is<line::Title, line::Do, line::Run, line::RunUntil, line::Expect, line::Mark>();
}

bool canBePlayedWhole(const Script &script)
{
    if (!script.branches.empty())
        return std::ranges::all_of(script.statements, isLineOfEditedRecord);
    const auto moves = [](const Statement &one) {
        const auto *at = one.as<line::At>();
        return at ? at->instant > Instant{}
                  : one.is<line::Do, line::Step, line::Run, line::RunUntil>();
    };
    return std::ranges::all_of(script.statements,
                               script.hasRecordHeading ? isLineOfEditedRecord : isLineOfRecord)
           && std::ranges::any_of(script.statements, moves);
}

Result<RunRecord> recordOf(const Script &recording)
{
    RunRecord run{recording.setup, {}, {}, {}};
    RunPlace &end = run.end;
    for (const Statement &statement : recording.statements) {
        if (!isLineOfRecord(statement))
            return inputError(QStringLiteral("%1:%2: this is not a line of a recorded run: %3")
                                  .arg(recording.fileName)
                                  .arg(statement.number)
                                  .arg(statement.text));
        if (const auto *act = statement.as<line::Do>())
            run.actions.push({end.at, end.turnsFirst, act->action});
        end = placeAfterLine(statement, end);
    }
    return run;
}

QString setUpLinesOf(const RunSetup &setup)
{
    return QString::fromStdString(serverLines(setup) + clientLines(setup));
}

} // namespace flotilla
