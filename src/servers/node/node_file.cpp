#include "servers/node/node.h"

#include "formats/files/held_files.h"

namespace flotilla {

/// Opens the server's file, and returns the state that it holds. If `first` is true, the state
/// `disk` is written to the file beforehand. The same happens if the last save failed: the engine
/// may have discarded that save, although it reached the file. If the server uses no file, returns
/// `disk`.
Result<PersistentState> Node::openStore(const PersistentState &disk, bool first, const Names &names,
                                        FileUse use)
{
    if (m_options.storeFile.isEmpty())
        return disk;
    auto store =
        NodeStore::open(m_options.storeFile, {m_options.cluster, m_options.name},
                        m_options.durability, first ? IfMissing::Create : IfMissing::Refuse, use);
    if (!store)
        return store.error();
    m_store = *std::move(store);
    m_fileChange = FileChange::None;
    m_savedVote = {disk.currentTerm, disk.votedFor};
    if (m_options.outlivesFile)
        m_store->database().setPatience(kShortLock);
    if (first || m_mayHoldMore) {
        auto written = m_store->begin();
        const auto vote = disk.votedFor;
        if (written)
            written = m_store->saveMembers(
                MemberList::of(m_options.cluster, names, m_options.firstVoters));
        if (written)
            written = m_store->save(disk.currentTerm, vote ? names.of(*vote) : "",
                                    disk.log.firstIndex(), disk.log);
        if (written)
            written = m_store->commit();
        if (!written)
            return written.error();
        m_mayHoldMore = false;
    }
    return m_store->load([&](std::string_view name) { return names.find(name); });
}

void Node::replaceFile(const PersistentState &state, const FileDamage &damage, const Names &names)
{
    // If `damage` is to be applied, earlier damage may have made the file impossible to open. So
    // the file is emptied first (FileUse::Renew).
    report::FileAnswer replaced{
        writeFile(state, damage, names, damage.any() ? FileUse::Renew : FileUse::Write)};
    m_store.reset();
    tell(std::move(replaced));
}

Result<Done> Node::writeFile(const PersistentState &state, const FileDamage &damage,
                             const Names &names, FileUse use)
{
    if (damage.isWiped)
        return Done{};
    if (auto written = openStore(state, true, names, use); !written)
        return written.error();
    return damage.any() ? m_store->damage(damage) : Done{};
}

void Node::useFile(const QString &file, const QString &cluster, const PersistentState &state,
                   const FileDamage &damage, const Names &names)
{
    m_store.reset();
    m_options.storeFile = file;
    m_options.cluster = cluster;
    report::FileAnswer answer{writeFile(state, damage, names, FileUse::Renew)};
    if (!m_endpoint || !answer.done)
        m_store.reset();
    tell(std::move(answer));
}

void Node::closeFile()
{
    m_store.reset();
    m_options.storeFile.clear();
    tell(report::FileAnswer{});
}

void Node::checkFile(const PersistentState &saved)
{
    if (m_store) {
        const auto change = m_store->database().outsideChange([&] {
            const auto state =
                m_store->load([this](std::string_view name) { return m_names.find(name); });
            return state && *state == saved;
        });
        // outsideChange() fails if the file is locked. That is ignored here, because the next save
        // reports the lock if it is still held.
        m_fileChange = change ? *change : FileChange::None;
        if (m_fileChange == FileChange::None)
            m_store->database().flush();
        else
            m_store.reset();
    }
    tell(report::FileAnswer{Done{}, m_fileChange});
}

/// Writes the state that the events in `turns` have saved to the server's file, in one transaction.
/// This happens before the messages of these events are sent, because a server must persist its
/// state before it responds (Figure 2, State).
Result<Done> Node::save(const Turns &turns)
{
    std::optional<SaveOrder> order;
    for (const Turn &turn : turns) {
        const auto *facts = std::get_if<ServerFacts>(&turn.facts);
        if (!facts || !facts->save)
            continue;
        if (!order)
            order.emplace(std::nullopt);
        const auto from = facts->save->logFrom;
        if (from && (!order->logFrom || *from < *order->logFrom))
            order->logFrom = from;
        order->state = facts->save->state; // The state of the last save wins.
    }
    if (!order || m_options.storeFile.isEmpty())
        return Done{};
    if (!m_store)
        return fileError(
            QStringLiteral(
                "%1 was changed by another program, and cannot be written again; check its folder")
                .arg(m_options.storeFile));
    const Raft &raft = *m_endpoint->raft();
    const Status &status = raft.status();
    const auto vote = order->state ? order->state->votedFor : status.votedFor;
    const Term term = order->state ? order->state->currentTerm : status.currentTerm;
    auto saved = m_store->begin();
    if (saved)
        saved = m_store->save(term, vote ? m_names.of(*vote) : std::string(), order->logFrom,
                              order->state ? order->state->log : raft.log());
    if (saved)
        saved = m_store->commit();
    if (!saved)
        m_store->rollback();
    return saved;
}

} // namespace flotilla
