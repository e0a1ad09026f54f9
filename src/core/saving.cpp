// Asynchronous saves, which let a server keep working while its disk writes. Messages that promise
// persistent state, such as a granted vote, wait for the save (Figure 2, State;
// dissertation, 10.2.1).

#include "core/invariant.h"
#include "core/raft.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

void Raft::beginSave()
{
    FLOTILLA_INVARIANT(!m_saving, "a server has one save in progress at most");
    m_saving.emplace();
}

/// Records that the persistent state changed during a save. `from` is the first changed log index,
/// if the log changed. Messages that are queued after this change must wait for the next save.
void Raft::changedWhileSaving(std::optional<Index> from)
{
    if (!m_saving->coveredMessages)
        m_saving->coveredMessages = static_cast<std::uint32_t>(m_waitingForSave.size());
    if (from)
        m_saving->changedFrom = std::min(*from, m_saving->changedFrom.value_or(*from));
}

void Raft::dropWaitingMessages()
{
    m_waitingForSave.clear();
    if (m_saving && m_saving->coveredMessages)
        m_saving->coveredMessages = 0;
}

/// Finishes a save that is outdated, because the persistent state changed again while it was being
/// written. Records how much of the log is now saved. Sends the messages that were queued before
/// the change; the others wait for the next save.
void Raft::endOutdatedSave()
{
    const Saving ended = *std::exchange(m_saving, std::nullopt);
    m_unsavedFrom = ended.changedFrom;
    m_savedIndex = ended.changedFrom ? ended.changedFrom->previous() : m_log.lastIndex();
    const auto covered = m_waitingForSave.begin() + *ended.coveredMessages;
    std::move(m_waitingForSave.begin(), covered, std::back_inserter(m_effects->sends));
    m_waitingForSave.erase(m_waitingForSave.begin(), covered);
}

void Raft::doubtAcknowledgements()
{
    if (auto *leader = std::get_if<Leader>(&m_role))
        leader->doubtsAcknowledgements = true;
}

} // namespace flotilla
