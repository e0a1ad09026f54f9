#include "servers/cluster/cluster.h"

#include "formats/files/held_files.h"
#include "servers/cluster/node_host.h"
#include "servers/data_folder/data_folder.h"
#include "servers/sqlite/ledger_file.h"
#include "servers/sqlite/node_store.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace flotilla {

// Requests to the servers' threads and the ledger's thread

void Cluster::startLedgerHost()
{
    m_ledger = std::make_unique<LedgerHost>(
        ledgerFile(), folder()->cluster(), m_options, &m_mailbox,
        [this](const LedgerHost::Answer &answer) { m_ledgerAnswer = answer; });
}

Result<Done> Cluster::awaitLedger()
{
    m_ledgerAnswer.reset();
    const auto done = waitUntil([this] { return m_ledgerAnswer.has_value(); });
    return done ? m_ledgerAnswer->done : done;
}

void Cluster::askForFile(NodeId server, std::function<void(Node &)> request)
{
    ++m_filesAsked;
    hostOf(server).post(std::move(request));
}

Result<Done> Cluster::awaitFiles()
{
    m_fileAnswers.clear();
    auto done = waitUntil([this] { return m_fileAnswers.size() == m_filesAsked; });
    m_filesAsked = 0;
    for (const auto &[id, answer] : m_fileAnswers)
        if (done)
            done = answer.done;
    return done;
}

// File operations that the engine requests

Result<Done> Cluster::putAside(NodeId server)
{
    if (!folder())
        return Done{};
    auto aside = RunDirectory::moveDatabaseAside(folder()->directory().serverFile(names(), server));
    return aside ? Done{} : outlive(aside.error());
}

Result<Done> Cluster::replaceFile(NodeId server, const PersistentState &state,
                                  const FileDamage &damage)
{
    if (!folder())
        return Done{};
    if (auto done = damage.any() ? makeRoomFor(server, damage.isWiped, false) : Done{}; !done)
        return outlive(done);
    askForFile(server, [state, damage, names = names()](Node &node) {
        node.replaceFile(state, damage, names);
    });
    const auto done = awaitFiles();
    if (done)
        tellRewritten(folder()->directory().serverFile(names(), server));
    return outlive(done);
}

Result<Done> Cluster::writeLedger(const std::vector<LedgerRow> &rows)
{
    if (m_broken)
        return *m_broken;
    auto done = m_ledger ? outlive(appendToLedger(rows)) : Done{};
    m_hasUnwrittenRows = !done;
    return done;
}

Result<Done> Cluster::appendToLedger(const std::vector<LedgerRow> &rows)
{
    m_ledger->append(rows);
    auto done = awaitLedger();
    if (!done || m_ledgerAnswer->change == FileChange::None)
        return done;
    const FileChange change = m_ledgerAnswer->change;
    done = mendFolder();
    if (done)
        done = keepChanged(ledgerFile(), change);
    return done ? rewriteLedger() : done;
}

void Cluster::flushLedgerFile()
{
    if (m_ledger)
        m_ledger->flush();
}

// Closing the files and opening them again during a run

Result<Done> Cluster::outlive(const Result<Done> &result)
{
    if (result || !m_options.isWatched || m_broken || result.error().fault != Fault::Environment)
        return result;
    closeFiles();
    Q_EMIT filesFailed(QString::fromStdString(result.error().message));
    return Done{};
}

void Cluster::closeFiles()
{
    for (const NodeId id : names().serverIds())
        askForFile(id, &Node::closeFile);
    m_ledger.reset();
    (void)awaitFiles(); // If the cluster is broken, the next request reports that.
    setFolder(nullptr);
}

Result<Done> Cluster::useFiles(std::shared_ptr<DataFolder> files, bool mayBeEdited)
{
    if (const auto reclaimed = files->reclaim(); !reclaimed)
        return reclaimed.error();
    setFolder(std::move(files));
    startLedgerHost();
    const bool isFirstUse = folder()->beginWriting();
    auto done = makeRoom(mayBeEdited || isFirstUse);
    if (done)
        done = rewriteServerFiles();
    if (done)
        done = rewriteLedger();
    if (!done)
        closeFiles();
    return done;
}

/// Prepares the folder's databases for being rewritten. Discards the file of a server whose disk is
/// wiped, or that the current branch does not have; see discard(). Of the other databases, those
/// that another program has changed are preserved under a new name. So is a server's file that is
/// marked as lost.
Result<Done> Cluster::makeRoom(bool mayBeEdited)
{
    const RunDirectory &directory = folder()->directory();
    const auto change = LedgerFile::changeOf(ledgerFile(), folder()->cluster());
    if (!change)
        return change.error();
    const std::vector<std::string> stored = directory.serversWithFiles();
    const QStringList files = directory.serverFiles();
    QStringList needed;
    for (const NodeId id : names().serverIds()) {
        needed << directory.serverFile(names(), id);
        const ServerView &its = server(id);
        if (state().isLost.test(id.value)) {
            if (const auto aside = RunDirectory::moveDatabaseAside(needed.back()); !aside)
                return aside.error();
        } else if (auto done = makeRoomFor(id, its.isDamaged() && its.disk->damage.isWiped,
                                           mayBeEdited && !its.isDamaged());
                   !done) {
            return done;
        }
    }
    for (std::size_t i = 0; const QString &file : files)
        if (const std::string &name = stored[i++]; !needed.contains(file))
            (void)discard(file, name); // If this fails, the next branch switch tries again.
    return keepIfChanged(ledgerFile(), *change);
}

/// Prepares the closed file of the server `id` for being rewritten. Discards the file if `isWiped`.
/// Otherwise, if another program has changed the file, preserves it under a new name. `isComplete`
/// says that the file should have all its rows, so missing rows at its end also count as a change.
Result<Done> Cluster::makeRoomFor(NodeId id, bool isWiped, bool isComplete)
{
    const QString file = folder()->directory().serverFile(names(), id);
    if (isWiped)
        return discard(file, names().of(id));
    const FileOwner owner{folder()->cluster(), QString::fromStdString(names().of(id))};
    const auto change = NodeStore::changeOf(file, owner, isComplete);
    return change ? keepIfChanged(file, *change) : change.error();
}

/// Deletes a server's file. If another program has edited the file or added to it, moves the file
/// aside instead, and tells the user.
Result<Done> Cluster::discard(const QString &file, const std::string &server)
{
    const FileOwner owner{folder()->cluster(), QString::fromStdString(server)};
    const auto change = NodeStore::changeOf(file, owner, false);
    if (!change)
        return change.error();
    if (*change != FileChange::Edited && !NodeStore::hasAdditions(file)) {
        if (RunDirectory::removeDatabase(file))
            return Done{};
        return fileError(QStringLiteral("%1 cannot be deleted; check its permissions, and close "
                                        "the program that has it open")
                             .arg(QDir::toNativeSeparators(file)));
    }
    const auto aside = RunDirectory::moveDatabaseAside(file);
    if (!aside)
        return aside.error();
    Q_EMIT folderNoteRaised(
        tr("The run no longer has the file %1. It was changed outside of Flotilla, "
           "so it is kept as %2.")
            .arg(QFileInfo(file).fileName(), QDir::toNativeSeparators(*aside)));
    return Done{};
}

void Cluster::askToRewrite(NodeId id)
{
    FileDamage damage = server(id).isDamaged() ? server(id).disk->damage : FileDamage();
    damage.isWiped = damage.isWiped || state().isLost.test(id.value);
    askForFile(id, [file = folder()->directory().serverFile(names(), id),
                    cluster = folder()->cluster(), saved = diskOf(id), damage, names = names()](
                       Node &node) { node.useFile(file, cluster, saved, damage, names); });
}

Result<Done> Cluster::rewriteServerFiles()
{
    for (const NodeId id : names().serverIds())
        askToRewrite(id);
    if (auto done = awaitFiles(); !done)
        return done;
    storeRunMetadata();
    for (const NodeId id : names().serverIds())
        tellRewritten(folder()->directory().serverFile(names(), id));
    return Done{};
}

Result<Done> Cluster::rewriteLedger()
{
    std::vector<LedgerRow> rows = ledger().rows();
    const std::size_t forgotten = ledger().size() - rows.size();
    m_ledger->rewrite(std::move(rows), forgotten);
    if (auto done = awaitLedger(); !done)
        return done;
    if (const std::size_t missing = m_ledgerAnswer->missing; missing > 0)
        m_changeNotes[ledgerFile()] += missingRowsWords(QString::number(missing));
    tellRewritten(ledgerFile());
    return Done{};
}

// Changes by other programs

Result<Done> Cluster::checkFiles()
{
    if (!folder() || m_broken)
        return Done{};
    auto done = mendFolder();
    if (done)
        done = mendServerFiles();
    if (done)
        done = appendToLedger({});
    return outlive(done);
}

Result<Done> Cluster::mendFolder()
{
    const auto wasDeleted = folder()->reclaim();
    if (!wasDeleted)
        return wasDeleted.error();
    return *wasDeleted ? rewriteServerFiles() : Done{};
}

/// Checks the file of each server that is up, and rewrites the file if another program has changed
/// it. A crashed server is skipped, because it has no state in memory to write. Its file is checked
/// when it restarts.
Result<Done> Cluster::mendServerFiles()
{
    for (const NodeId id : names().serverIds())
        if (m_up.test(id.value))
            askForFile(id, [saved = diskOf(id)](Node &node) { node.checkFile(saved); });
    if (auto done = awaitFiles(); !done)
        return done;
    for (const auto &[id, answer] : std::exchange(m_fileAnswers, {})) {
        if (answer.change == FileChange::None)
            continue;
        const QString file = folder()->directory().serverFile(names(), id);
        if (auto done = keepChanged(file, answer.change); !done)
            return done;
        askToRewrite(id);
        if (auto done = awaitFiles(); !done)
            return done;
        tellRewritten(file);
    }
    return Done{};
}

/// Writes the run's initial rows to leader_logs.db. If another program has changed the file since
/// the previous run, preserves the changed file and rewrites the ledger.
Result<Done> Cluster::beginLedger()
{
    folder()->beginWriting();
    if (folder()->ledgerChange() == FileChange::None)
        return appendToLedger(ledger().rows());
    if (auto done = keepChanged(ledgerFile(), folder()->ledgerChange()); !done)
        return done;
    m_changeNotes[ledgerFile()] += lackingRowsWords();
    return rewriteLedger();
}

/// Returns sentences for the user about rows that are missing from the ledger of a resumed run.
/// They say how many rows cannot be restored, and whether the next leader will add the remaining
/// ones. Returns "" if there is nothing to say.
QString Cluster::lackingRowsWords() const
{
    const auto lackingBefore = [this](Index end) {
        std::uint32_t count = 0;
        for (Index at{1}; at < end; at = at.next())
            count += ledger().has(at) ? 0U : 1U;
        return count;
    };
    // A new leader adds missing ledger rows from its log, but cannot add those that its snapshot
    // has replaced. `missing` has the number of such rows for each server that is up.
    std::vector<std::uint32_t> missing;
    Index last;
    for (const ServerView &each : servers())
        if (each.up) {
            missing.push_back(lackingBefore(each.log.firstIndex()));
            last = std::max(last, each.log.lastIndex());
        }
    if (missing.empty())
        return {};
    const auto [least, most] = std::ranges::minmax(missing);
    QString words;
    if (most > 0)
        words = missingRowsWords(least == most ? QString::number(most)
                                               : QStringLiteral("%1–%2").arg(least).arg(most));
    if (lackingBefore(last.next()) > most && !LedgerFile::hasUniqueIndex(ledgerFile()))
        words += u' ' + tr("The next leader adds the committed entries of its log.");
    return words;
}

QString Cluster::missingRowsWords(const QString &count)
{
    return u' '
           + tr("Rows that are missing, because a snapshot has replaced their entries: %1.")
                 .arg(count);
}

/// Preserves `file` under a new name if `change` says that another program has changed it. A
/// missing or empty file whose WrittenMark is absent or 0 is ignored, because the file may never
/// have been written.
Result<Done> Cluster::keepIfChanged(const QString &file, FileChange change)
{
    const bool isNew = change == FileChange::Deleted && WrittenMark(file).read() == 0U;
    return change == FileChange::None || isNew ? Done{} : keepChanged(file, change);
}

Result<Done> Cluster::keepChanged(const QString &file, FileChange change)
{
    if (m_changeNotes.contains(file))
        return Done{};
    const auto kept = RunDirectory::preserveChangedFile(file, change);
    if (!kept)
        return kept.error();
    m_changeNotes[file] = rewrittenWords(QFileInfo(file).fileName(), *kept);
    return Done{};
}

QString Cluster::rewrittenWords(const QString &name, const QString &kept)
{
    return kept.isEmpty() ? tr("%1 was deleted or moved. Flotilla has written it again.").arg(name)
                          : tr("%1 was changed outside of Flotilla, which has written it again. "
                               "The changed file is kept as %2.")
                                .arg(name, QDir::toNativeSeparators(kept));
}

void Cluster::tellRewritten(const QString &file)
{
    if (const auto note = m_changeNotes.extract(file))
        Q_EMIT folderNoteRaised(note.mapped());
}

} // namespace flotilla
