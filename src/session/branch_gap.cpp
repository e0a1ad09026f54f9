#include "session/branch_gap.h"

#include "session/backend/backend.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True for a command that is not among those seen so far.
template <typename Seen>
bool isNewMessage(const Entry &entry, Seen &seen)
{
    if (!entry.command || entry.configuration())
        return false;
    return !entry.fromClient() || seen.emplace(entry.command->client, entry.command->op).second;
}

std::uint64_t commandHashOf(const Entry &entry)
{
    return entry.command ? entry.command->hash : 0;
}

/// Returns false if the key is not there.
template <typename Container>
bool eraseFirstOf(Container &all, const typename Container::key_type &key)
{
    const auto [first, end] = all.equal_range(key);
    if (first == end)
        return false;
    all.erase(first);
    return true;
}

} // namespace

BranchGap::BranchGap(const BackendCheckpoint &left, const Engine &live)
{
    const EngineState &state = left.engine->state;
    const Recording &theirs = state.recording;
    const Recording &ours = live.recording();
    const auto isShared = [&](std::size_t i) {
        return theirs[i].at == ours[i].at && theirs[i].turnsFirst == ours[i].turnsFirst
               && actionText(theirs[i].action, state.names)
                      == actionText(ours[i].action, live.names());
    };
    while (m_actionsRead < std::min(theirs.size(), ours.size()) && isShared(m_actionsRead))
        ++m_actionsRead;
    m_parting = std::min(lastPlaceWith(m_actionsRead, theirs, state.place()),
                         lastPlaceWith(m_actionsRead, ours, live.place()));
    for (std::size_t i = m_actionsRead; i < theirs.size(); ++i)
        m_actions.emplace(std::pair(theirs[i].at, actionText(theirs[i].action, state.names)), i);

    const Timeline timeline = live.timeline();
    const std::uint64_t shared = timeline.lastUpTo(m_parting.at - Duration{1});
    if (const Moment moment = timeline.moment(shared); moment.at < m_parting.at)
        m_rowsRead = moment.ledgerRows;
    SeenCommands seen;
    for (std::uint32_t place = m_rowsRead; place < state.ledger.size(); ++place) {
        if (const Entry entry = left.timeline.ledgerRow(place).entry; isNewMessage(entry, seen))
            m_messages.emplace(entry.value());
        else
            m_otherRows.insert(commandHashOf(entry));
    }
    follow(live, timeline);
}

void BranchGap::follow(const Engine &live, const Timeline &timeline)
{
    for (; m_actionsRead < live.recording().size(); ++m_actionsRead) {
        const RecordedAction &done = live.recording()[m_actionsRead];
        if (!eraseFirstOf(m_actions, {done.at, actionText(done.action, live.names())}))
            m_own.push_back(m_actionsRead);
    }
    for (; m_rowsRead < live.ledger().size() && behind().rows > 0; ++m_rowsRead) {
        if (const Entry entry = timeline.ledgerRow(m_rowsRead).entry; isNewMessage(entry, m_seen))
            eraseFirstOf(m_messages, std::string(entry.value()));
        else
            eraseFirstOf(m_otherRows, commandHashOf(entry));
    }
}

LeftBehind BranchGap::behind() const
{
    return {m_messages.size(), m_messages.size() + m_otherRows.size(), m_actions.size()};
}

std::vector<std::size_t> BranchGap::missingActions() const
{
    std::vector<std::size_t> numbers;
    numbers.reserve(m_actions.size());
    for (const auto &[action, number] : m_actions)
        numbers.push_back(number);
    std::ranges::sort(numbers);
    return numbers;
}

bool BranchGap::hasActionFrom(Instant at) const
{
    return !m_actions.empty() && m_actions.rbegin()->first.first >= at;
}

} // namespace flotilla
