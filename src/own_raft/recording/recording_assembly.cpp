#include "own_raft/recording/recording_assembly.h"

#include "model/text/phrases.h"
#include "model/text/plain_text.h"
#include "own_raft/recording/call_matcher.h"
#include "own_raft/recording/complaint.h"
#include "own_raft/recording/machine_merge.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

namespace flotilla {

namespace {

/// A process that records `Alive` lines counts as killed if it has written nothing for this long
/// before the recording's last step.
constexpr std::int64_t kDeadProcessMicros = 1'000'000;

bool isNumericServerId(const std::string &id)
{
    return !id.empty() && id.find_first_not_of("0123456789") == std::string::npos;
}

/// Completes the list `seen` of server ids with the servers that never occur in the recording, and
/// returns it sorted. `stated` is the cluster size from the header, or 0. Missing ids are inferred
/// if the known ids fit a numbering of the servers from 0 or 1. Otherwise they are "", and come
/// last.
std::vector<std::string> completeServerIds(std::vector<std::string> seen, std::size_t stated)
{
    std::ranges::sort(seen, [](const std::string &a, const std::string &b) {
        return a.size() != b.size() ? a.size() < b.size() : a < b;
    });
    std::size_t count = std::max(stated, seen.size());
    if (std::ranges::all_of(seen, isNumericServerId) && (seen.empty() || seen.back().size() <= 2)) {
        const std::size_t highest = seen.empty() ? 0 : std::stoul(seen.back());
        const bool hasZero = seen.empty() || seen.front() == "0";
        if (hasZero && stated == 0 && highest < kMaxServers)
            count = std::max(count, highest + 1);
        if (highest < count || (highest == count && !hasZero)) {
            seen.clear();
            for (std::size_t id = highest == count ? 1 : 0; seen.size() < count; ++id)
                seen.push_back(std::to_string(id));
        }
    }
    seen.resize(count);
    return seen;
}

/// Maps the server ids that a program uses to consecutive numbers from 0.
class ServerNumbers {
public:
    ServerNumbers(const std::vector<RecordingFilePart> &parts, const ServerIdNumbering &ids);

    [[nodiscard]] std::vector<std::string> names() const;
    [[nodiscard]] std::vector<RecordedStep> stepsOf(std::vector<ScannedLine> lines) const;

private:
    [[nodiscard]] std::map<std::uint8_t, std::int64_t>
    indexesByServer(const ScannedLine::LogIndexesByServer &indexes) const;

    std::vector<std::string> m_ids;
    /// Maps each number from ServerIdNumbering to the final server number; -1 if the id does not
    /// belong to a server.
    std::vector<std::int64_t> m_serverNumbers;
    /// True if the recording identifies the peers in nextIndex and matchIndex by their server ids.
    /// False if it seems to use array positions instead; both variables are then ignored.
    bool m_areIndexKeysServerIds = true;
};

ServerNumbers::ServerNumbers(const std::vector<RecordingFilePart> &parts,
                             const ServerIdNumbering &ids)
{
    std::set<std::size_t> servers;
    std::set<std::size_t> keys;
    std::int64_t stated = 0;
    for (const RecordingFilePart &part : parts) {
        stated = std::max(stated, std::min(part.header.servers, std::int64_t{kMaxServers}));
        for (const ScannedLine &line : part.lines) {
            servers.insert({line.server, line.to});
            for (const auto &[key, index] : line.match)
                keys.insert(key);
        }
    }
    servers.erase(RecordedStep::kNone);
    std::vector<std::string> seen;
    seen.reserve(servers.size());
    for (const std::size_t server : servers)
        seen.push_back(ids.idsByNumber()[server]);
    m_ids = completeServerIds(std::move(seen), static_cast<std::size_t>(stated));
    for (const std::string &id : ids.idsByNumber()) {
        const auto found = std::ranges::find(m_ids, id);
        m_serverNumbers.push_back(found == m_ids.end() || id.empty() ? -1 : found - m_ids.begin());
    }
    const auto hasKey = [&](const std::string &id) {
        return std::ranges::any_of(keys,
                                   [&](std::size_t key) { return ids.idsByNumber()[key] == id; });
    };
    m_areIndexKeysServerIds =
        m_ids.empty() || m_ids.front() == "0" || !hasKey("0") || hasKey(m_ids.back());
}

std::vector<std::string> ServerNumbers::names() const
{
    std::vector<std::string> names;
    names.reserve(m_ids.size());
    for (const std::string &id : m_ids)
        names.push_back(id.empty()              ? '?' + std::to_string(names.size() + 1)
                        : isNumericServerId(id) ? 'S' + id
                                                : plainText(id));
    return names;
}

std::map<std::uint8_t, std::int64_t>
ServerNumbers::indexesByServer(const ScannedLine::LogIndexesByServer &indexes) const
{
    std::map<std::uint8_t, std::int64_t> all;
    for (const auto &[key, index] : indexes)
        if (m_areIndexKeysServerIds && m_serverNumbers[key] >= 0)
            all[static_cast<std::uint8_t>(m_serverNumbers[key])] = index;
    return all;
}

std::vector<RecordedStep> ServerNumbers::stepsOf(std::vector<ScannedLine> lines) const
{
    const auto numberOf = [this](std::int64_t id) {
        return m_serverNumbers[static_cast<std::size_t>(id)];
    };
    std::vector<RecordedStep> steps;
    steps.reserve(lines.size());
    for (ScannedLine &line : lines) {
        const std::int64_t before = steps.empty() ? 0 : steps.back().micros;
        RecordedStep &step = steps.emplace_back(std::move(line.step));
        step.micros = std::max(step.micros, before);
        step.server =
            static_cast<std::uint8_t>(std::max<std::int64_t>(m_serverNumbers[line.server], 0));
        if (line.to != RecordedStep::kNone)
            step.to =
                static_cast<std::uint8_t>(std::max<std::int64_t>(m_serverNumbers[line.to], 0));
        if (step.vote)
            step.vote = numberOf(*step.vote);
        if (auto &from = step.request.from)
            from = numberOf(*from) < 0 ? std::nullopt : std::optional(numberOf(*from));
        step.next = indexesByServer(line.next);
        step.match = indexesByServer(line.match);
    }
    return steps;
}

/// True if the program seems to number its log entries from 0. Such a program sends the index -1
/// for "no entry", while other programs send 0.
///
/// The function counts how often requests send -1 and 0 for "no entry". Normally the majority of
/// the AppendEntries decides. The RequestVotes decide if the AppendEntries give no majority, or if
/// most RequestVotes send 0. A -1 in RequestVotes alone may be a bug, so it counts only if some
/// request is accepted or some leader is elected.
bool usesZeroBasedIndexes(const std::vector<RecordedStep> &steps)
{
    std::int64_t byVotes = 0;
    std::int64_t byAppends = 0;
    bool isAccepted = false;
    for (const RecordedStep &step : steps) {
        const RecordedRequest &request = step.request;
        const auto weight = [&](std::int64_t index, std::optional<std::int64_t> term) {
            return !request.hasLastOrPrevIndex        ? 0
                   : index < 0                        ? 1
                   : index == 0 && term && *term <= 0 ? -1
                                                      : 0;
        };
        if (request.kind == RequestKind::Vote)
            byVotes += weight(request.lastIndex, request.lastTerm);
        else if (request.kind == RequestKind::Append)
            byAppends += weight(request.prevIndex, request.prevTerm);
        isAccepted = isAccepted || step.accepted() == true || step.role == Role::Leader;
    }
    return byAppends != 0 && byVotes >= 0 ? byAppends > 0 : byVotes > 0 && isAccepted;
}

void makeRequestIndexesOneBased(std::vector<RecordedStep> &steps)
{
    const bool isShifted = std::ranges::any_of(steps, &RecordedStep::hasZeroBasedLogIndexes);
    const bool hasZeroBasedLogIndexes = !isShifted && usesZeroBasedIndexes(steps);
    for (RecordedStep &step : steps) {
        RecordedRequest &request = step.request;
        std::int64_t &index =
            request.kind == RequestKind::Append ? request.prevIndex : request.lastIndex;
        request.indexShift =
            isShifted || (hasZeroBasedLogIndexes && request.hasLastOrPrevIndex) ? 1 : 0;
        if (!request.hasLastOrPrevIndex)
            continue;
        if (hasZeroBasedLogIndexes) {
            ++index;
            if (request.commit)
                ++*request.commit;
        }
        request.indexInProgramNumbering = index - request.indexShift;
        // A program may send a negative index to mean "no entries", so treat the index as unknown.
        if (index < 0 && request.kind != RequestKind::Vote) {
            request.hasLastOrPrevIndex = false;
            index = 0;
        }
    }
}

/// Removes the `Apply` steps for index 0, because some programs harmlessly apply the dummy entry at
/// the start of their log. If the test complains that index 0 was applied out of order, the steps
/// for entries are kept as evidence. Those for snapshots are still removed.
void dropAppliedDummies(RaftRecording &recording)
{
    const TestComplaint complaint = parseComplaint(recording.output);
    const bool isBlamed =
        complaint.kind == TestComplaint::Kind::ApplyOutOfOrder && complaint.index == 0;
    std::erase_if(recording.steps, [isBlamed](const RecordedStep &step) {
        return step.kind == RecordedStep::Kind::Apply && step.index == 0
               && (step.isSnapshot || !isBlamed);
    });
}

/// Subtracts 1 from the indexes of `Apply` steps if they seem too high by 1: they run from 2 to the
/// highest commitIndex plus 1, and the test's output does not say "out of order".
///
/// This happens if a program counts its log from 0, but its state machine counts from 1, as in the
/// MIT labs. The recorder then adds 1 to an index that already counts from 1.
void correctAppliedIndexes(RaftRecording &recording)
{
    std::int64_t committed = 0;
    std::set<std::int64_t> applied;
    for (const RecordedStep &step : recording.steps) {
        committed = std::max(committed, step.commit.value_or(0));
        if (step.kind == RecordedStep::Kind::Apply)
            applied.insert(step.index);
    }
    if (applied.empty() || *applied.begin() != 2 || *applied.rbegin() != committed + 1
        || recording.output.contains("out of order"))
        return;
    for (RecordedStep &step : recording.steps)
        step.index -= step.kind == RecordedStep::Kind::Apply ? 1 : 0;
}

/// Inserts `Kill` steps for killed processes, which cannot record their own death. This works for
/// processes that write `Alive` lines. Such a process counts as killed after its last line if its
/// server starts again, or if it falls silent well before the recording ends.
void insertMissingKillSteps(std::vector<RecordedStep> &steps)
{
    // For each server, 1 + the index of the latest step of its process; 0 if no process is tracked.
    std::array<std::size_t, kMaxServers> last{};
    std::set<std::size_t> deaths;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        const RecordedStep &step = steps[at];
        std::size_t &own = last[step.server];
        if (step.kind == RecordedStep::Kind::Start && own != 0)
            deaths.insert(own - 1);
        const bool runs = step.kind == RecordedStep::Kind::Start
                              ? step.writesAliveLines
                              : own != 0 && step.kind != RecordedStep::Kind::Kill;
        own = runs ? at + 1 : 0;
    }
    for (const std::size_t own : last)
        if (own != 0 && steps.back().micros - steps[own - 1].micros >= kDeadProcessMicros)
            deaths.insert(own - 1);
    if (deaths.empty())
        return;
    std::vector<RecordedStep> all;
    all.reserve(steps.size() + deaths.size());
    for (std::size_t at = 0; at < steps.size(); ++at) {
        const RecordedStep &step = all.emplace_back(std::move(steps[at]));
        if (!deaths.contains(at))
            continue;
        RecordedStep kill;
        kill.kind = RecordedStep::Kind::Kill;
        kill.file = step.file;
        kill.line = step.line;
        kill.micros = step.micros;
        kill.server = step.server;
        all.push_back(std::move(kill));
    }
    steps = std::move(all);
}

void mergePartMetadata(RaftRecording &recording, RecordingFilePart &part)
{
    RaftRecording &metadata = part.metadata;
    if (recording.test.empty())
        recording.test = part.header.test;
    recording.setupMistakes.insert(recording.setupMistakes.end(), metadata.setupMistakes.begin(),
                                   metadata.setupMistakes.end());
    recording.result = std::max(recording.result, metadata.result);
    recording.output += metadata.output;
    recording.lines += metadata.lines;
    recording.isCutOff = recording.isCutOff || metadata.isCutOff;
}

} // namespace

Result<RaftRecording> assembleRecording(std::vector<RecordingFilePart> parts,
                                        const ServerIdNumbering &ids,
                                        const std::vector<std::string> &files)
{
    const ServerNumbers numbers(parts, ids);
    RaftRecording recording;
    recording.files = files;
    recording.names = numbers.names();
    if (recording.servers() > kMaxServers)
        return Error{phrase("Recording", "%1: the recording has %2 servers; Flotilla reads at most "
                                         "%3. Check the ids that you give to the recorder")
                         .arg(files.front(), std::to_string(recording.servers()),
                              std::to_string(kMaxServers)),
                     Fault::BadInput};
    std::vector<MachineSteps> machines;
    for (RecordingFilePart &part : parts) {
        mergePartMetadata(recording, part);
        machines.push_back(
            {part.header.startUnixMicros.value_or(0), numbers.stepsOf(std::move(part.lines))});
    }
    std::vector<RecordedStep> &steps = recording.steps;
    steps = mergeMachineSteps(std::move(machines));
    dropAppliedDummies(recording);
    makeRequestIndexesOneBased(steps);
    correctAppliedIndexes(recording);
    insertMissingKillSteps(steps);
    matchCalls(recording);
    recording.hasElectionTimerResets =
        std::ranges::any_of(steps, &RecordedStep::hasResetElectionTimer);
    recording.endMicros = std::max(parts.size() == 1 ? parts.front().metadata.endMicros : 0,
                                   steps.empty() ? 0 : steps.back().micros);
    return recording;
}

} // namespace flotilla
