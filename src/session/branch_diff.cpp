#include "session/branch_diff.h"

#include "core/key_value.h"
#include "session/backend/backend.h"
#include "session/branch_course.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if `entry` is a command, unless it is a client's retry that is already in `seen`. Adds the
/// client and the operation number of a client's command to `seen`.
template <typename Seen>
bool isUnseenCommand(const Entry &entry, Seen &seen)
{
    if (!entry.command || entry.configuration())
        return false;
    return !entry.fromClient() || seen.emplace(entry.command->client, entry.command->op).second;
}

std::uint64_t commandHashOf(const Entry &entry)
{
    return entry.command ? entry.command->hash : 0;
}

/// Erases one element with `key`. Returns false if there is none.
template <typename Container>
bool eraseFirstOf(Container &all, const typename Container::key_type &key)
{
    const auto [first, end] = all.equal_range(key);
    if (first == end)
        return false;
    all.erase(first);
    return true;
}

/// Returns the texts of the commands other than reads in the ledger of `end`, from row `first` on.
std::vector<std::string> committedWritesOf(const BackendCheckpoint &end, std::size_t first)
{
    std::vector<std::string> texts;
    std::set<std::pair<std::string, std::uint64_t>> seen;
    for (std::size_t place = first; place < end.engine->state.ledger.size(); ++place) {
        const Entry entry = end.timeline.ledgerRow(static_cast<std::uint32_t>(place)).entry;
        if (!isUnseenCommand(entry, seen))
            continue;
        if (const auto call = callIn(entry.value()); !call || call->kind != Call::Kind::Get)
            texts.emplace_back(entry.value());
    }
    return texts;
}

} // namespace

std::vector<std::string> commandsCommittedOnlyIn(const BackendCheckpoint &one,
                                                 const BackendCheckpoint &other,
                                                 std::size_t sharedRows)
{
    const std::vector<std::string> theirs = committedWritesOf(other, sharedRows);
    std::multiset<std::string> unmatched(theirs.begin(), theirs.end());
    std::vector<std::string> own;
    for (std::string &text : committedWritesOf(one, sharedRows))
        if (!eraseFirstOf(unmatched, text))
            own.push_back(std::move(text));
    return own;
}

BranchDiff::BranchDiff(const BackendCheckpoint &left, const Engine &live)
{
    const EngineState &state = left.engine->state;
    const Recording &theirs = state.recording;
    m_lastCommonPlace = lastCommonPlace(theirs, state.names, state.place(), live.recording(),
                                        live.names(), live.place());
    m_liveActionsRead = m_lastCommonPlace.actions;
    for (std::size_t i = m_liveActionsRead; i < theirs.size(); ++i)
        m_missingActions.emplace(std::pair(theirs[i].at, actionText(theirs[i].action, state.names)),
                                 i);

    const Timeline timeline = live.timeline();
    const std::uint64_t shared = timeline.lastUpTo(m_lastCommonPlace.at - Duration{1});
    if (const Moment moment = timeline.moment(shared); moment.at < m_lastCommonPlace.at)
        m_ledgerRowsRead = moment.ledgerRows;
    SeenCommands seen;
    for (std::uint32_t place = m_ledgerRowsRead; place < state.ledger.size(); ++place) {
        if (const Entry entry = left.timeline.ledgerRow(place).entry; isUnseenCommand(entry, seen))
            m_missingCommands.emplace(entry.value());
        else
            m_missingNonCommandRows.insert(commandHashOf(entry));
    }
    update(live, timeline);
}

void BranchDiff::update(const Engine &live, const Timeline &timeline)
{
    for (; m_liveActionsRead < live.recording().size(); ++m_liveActionsRead) {
        const RecordedAction &done = live.recording()[m_liveActionsRead];
        if (!eraseFirstOf(m_missingActions, {done.at, actionText(done.action, live.names())}))
            m_liveOnlyActionIndexes.push_back(m_liveActionsRead);
    }
    for (; m_ledgerRowsRead < live.ledger().size() && leftBehind().rows > 0; ++m_ledgerRowsRead) {
        if (const Entry entry = timeline.ledgerRow(m_ledgerRowsRead).entry;
            isUnseenCommand(entry, m_seenCommands))
            eraseFirstOf(m_missingCommands, std::string(entry.value()));
        else
            eraseFirstOf(m_missingNonCommandRows, commandHashOf(entry));
    }
}

LeftBehind BranchDiff::leftBehind() const
{
    return {m_missingCommands.size(), m_missingCommands.size() + m_missingNonCommandRows.size(),
            m_missingActions.size()};
}

std::vector<std::size_t> BranchDiff::missingActionIndexes() const
{
    std::vector<std::size_t> numbers;
    numbers.reserve(m_missingActions.size());
    for (const auto &[action, number] : m_missingActions)
        numbers.push_back(number);
    std::ranges::sort(numbers);
    return numbers;
}

bool BranchDiff::hasMissingActionFrom(Instant at) const
{
    return !m_missingActions.empty() && m_missingActions.rbegin()->first.first >= at;
}

} // namespace flotilla
