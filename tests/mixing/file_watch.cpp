#include "mixing/file_watch.h"

#include "servers/data_folder/run_directory.h"
#include "servers/sqlite/node_store.h"

namespace flotilla::mixing {

void FileWatch::take(const Event &event, const Names &names)
{
    const bool isFailure = std::holds_alternative<what::Crash>(event.body)
                           || std::holds_alternative<what::PowerFailure>(event.body)
                           || std::holds_alternative<what::Damage>(event.body);
    // A server that begins without its file has a crash before the first action.
    if (!m_fault.empty() || m_engine.recording().empty() || !event.node.isServer()
        || !(isFailure || m_watchesAll))
        return;
    const ServerView &server = m_engine.server(event.node);
    if (m_engine.setup().servers[server.id.value].isLost && !server.isDamaged()
        && std::holds_alternative<what::PowerFailure>(event.body))
        return;
    ++m_comparisons;
    if (const std::string other = differenceOf(server, names); !other.empty())
        m_fault =
            "the file of " + server.name + " " + other + " at event " + std::to_string(event.seq);
}

std::string FileWatch::differenceOf(const ServerView &server, const Names &names) const
{
    const auto store = NodeStore::open(RunDirectory(m_folder).serverFile(names, server.id),
                                       {{}, QString::fromStdString(server.name)}, Durability::Os,
                                       IfMissing::Refuse);
    const auto file = store
                          ? (*store)->load([&](std::string_view name) { return names.find(name); })
                          : store.error();
    if (server.isDamaged())
        return file ? "is not damaged" : "";
    if (!file)
        return "is refused: " + file.error().message;
    const Index snapshot = file->log.snapshot() ? file->log.snapshot()->lastIncludedIndex : Index{};
    if (server.up && server.disk) {
        const DiskContent &saved = server.disk->saved;
        const Index shared = sharedUpTo(file->log, server.log, file->log.lastIndex());
        return saved == DiskContent{file->currentTerm, file->votedFor, shared, snapshot}
                   ? ""
                   : "is not what is shown as saved";
    }
    const PersistentState shown{server.status.currentTerm, server.status.votedFor, server.log};
    return *file == shown && snapshot == server.status.snapshotIndex ? "" : "is not what is shown";
}

} // namespace flotilla::mixing
