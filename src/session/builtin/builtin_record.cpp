#include "session/builtin/builtin_backend.h"

#include "model/time_text.h"
#include "servers/cluster/folder_history.h"
#include "session/builtin/file_branches.h"
#include "sim/pure_engine.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QThread>

#include <algorithm>

namespace flotilla {

namespace {

/// No progress is reported for a run that opens within this time.
constexpr qint64 kOpeningProgressDelayMillis = 300;
constexpr qint64 kOpeningProgressIntervalMillis = 100;

bool isQuitting()
{
    return QThread::currentThread()->isInterruptionRequested();
}

} // namespace

/// Resumes a suspended run. If leader_logs.db has rows that `checkpoint` lacks, another run may
/// have used the folder meanwhile. The folder's run is then backed up first.
Result<Done> BuiltInBackend::resumeSuspendedRun(const BuiltInCheckpoint &checkpoint)
{
    if (auto opened = openFolder(true); !opened)
        return opened;
    if (m_folder) {
        m_folder->adoptCluster();
        FolderHistory history(m_folder);
        const auto isOwn = [&](const LedgerRow &row) {
            return checkpoint.engine->state.ledger.holds(row);
        };
        if (auto kept = std::ranges::all_of(history.intactLedgerRows(), isOwn)
                            ? Done{}
                            : history.backUpStoredRun();
            !kept)
            return kept;
        reportFolderNote(history.notes().join(u' '));
    }
    return continueFrom(checkpoint);
}

ReplayProgressCallback BuiltInBackend::makeProgressCallback()
{
    return [this, nextReport = QDeadlineTimer(kOpeningProgressDelayMillis)](double share) mutable {
        if (!nextReport.hasExpired())
            return true;
        nextReport.setRemainingTime(kOpeningProgressIntervalMillis);
        Q_EMIT openingProgressed(static_cast<int>(share * 100));
        return !isQuitting();
    };
}

Result<Done> BuiltInBackend::backUpOtherRun(FolderHistory &history)
{
    if (auto settled = history.prepareForReplay(); !settled)
        return settled;
    return m_folder->directory().describe() && !m_source.replacesUnplayed
               ? history.backUpStoredRun()
               : Done{};
}

Result<Done> BuiltInBackend::startPrePlayedScenario(const Script &script)
{
    auto done = openFolder(true);
    FolderHistory history(m_folder);
    if (done && m_folder)
        done = backUpOtherRun(history);
    reportFolderNote(history.notes().join(u' '));
    if (!done)
        return done;
    auto played = playAllBranches(script, makeProgressCallback());
    if (!played)
        return played.error();
    m_initialSetup = script.setup;
    m_scriptPlayOutcome = std::make_shared<const ScriptPlayOutcome>(std::move(played->lines));
    m_loadedHistory = std::move(played->history);
    m_journal.setLoadedBranch(m_loadedHistory->branches.current);
    done = continueFrom(played->current);
    for (const auto &[id, end] : m_loadedHistory->branchEndCheckpoints)
        m_journal.addLeftBranch(id, PureEngine(*end->engine));
    return done;
}

Result<Done> BuiltInBackend::startRecordedRun(RecordedRun run)
{
    auto done = openFolder(true);
    FolderHistory history(m_folder);
    if (done && m_folder)
        done = run.isStored ? prepareFolder(history, run) : backUpOtherRun(history);
    if (done)
        done = replayRecordedRun(history, run);
    reportFolderNote(history.notes().join(u' '));
    return done;
}

Result<Done> BuiltInBackend::prepareFolder(FolderHistory &history, RecordedRun &run)
{
    const RunDirectory &directory = m_folder->directory();
    if (auto settled = history.prepareForReplay(); !settled)
        return settled;
    if (!QFile::exists(directory.pendingFile()))
        return Done{};
    // Read the journal again, because prepareForReplay() may have replaced it with the journal of
    // another branch.
    auto journal = directory.readJournal();
    if (!journal)
        return journal.error();
    run.record = std::move(journal->run);
    run.branches = directory.readBranches();
    return Done{};
}

Result<Done> BuiltInBackend::startWithServerFiles()
{
    const auto past = m_folder->directory().describe();
    if (!past)
        return Error{m_folder->directory().path().toStdString()
                         + " has no stored run; choose another folder",
                     Fault::BadInput};
    m_source.options.resume = true;
    m_source.options.guessesServers = past->guessesServers;
    return startFromSetup(past->setup);
}

Result<Done> BuiltInBackend::replayRecordedRun(FolderHistory &history, const RecordedRun &run)
{
    // The first point at which a replay may differ from its record. The current branch is replayed
    // first, so its deviation takes precedence over those of the other branches.
    std::optional<ReplayDeviation> deviation;
    const auto replays = static_cast<double>(run.branches.left.size() + 1);
    double replaysDone = 0;
    const ReplayProgressCallback watch = makeProgressCallback();
    const auto onProgress = [&](double share) { return watch((replaysDone + share) / replays); };
    const auto replayed = [&](const Recording &actions,
                              const RunPlace &end) -> Result<BuiltInCheckpoint> {
        auto played = replay(run.record.begun, actions, end, run.record.revision, onProgress);
        if (!played)
            return played.error();
        // A record from an earlier revision of Raft may replay differently because of a later
        // correction to Raft. Report the correction as the cause, unless the replay had already
        // omitted a recorded action or event before that time.
        auto &[state, omission, correction] = *played;
        const bool isCorrected =
            run.isOfEarlierRaft && correction && (!omission || correction->at <= omission->at);
        if (!deviation)
            deviation = isCorrected ? correction : omission;
        return std::move(state);
    };
    m_initialSetup = run.record.begun;
    auto current = replayed(run.record.actions, run.record.end);
    if (current && run.isStored && !(deviation && run.isOfEarlierRaft)
        && !QFile::exists(m_folder->directory().pendingFile())) {
        const auto later =
            FolderHistory::advanceToIncludeRows(*current->engine, history.intactLedgerRows());
        if (!later && startWithServerFiles()) {
            reportFolderNote(
                tr("leader_logs.db has commits that the record of this run lacks, so a new "
                   "run starts with the data that the servers had saved."));
            return Done{};
        }
        if (auto kept = later ? Done{} : history.backUpStoredRun(); !kept)
            return kept;
        if (later && later->state.now > run.record.end.at)
            current = replayed(run.record.actions, {run.record.end.actions, later->state.now, 0});
    }
    if (!current)
        return current.error();

    m_loadedHistory = LoadedHistory{current->engine->state.place().actions, run.branches.facts};
    for (const auto &[id, branch] : run.branches.left) {
        ++replaysDone;
        auto state = replayed(branch.actions, branch.end);
        if (!state && isQuitting())
            return state.error();
        if (!state) {
            m_loadedHistory->branchEndCheckpoints.clear();
            Q_EMIT warned(QString::fromStdString(state.error().message));
            break;
        }
        m_loadedHistory->branchEndCheckpoints[id] =
            std::make_shared<const BuiltInCheckpoint>(*std::move(state));
    }
    if (auto kept = deviation ? handleDeviation(*deviation, run.isOfEarlierRaft) : Done{}; !kept)
        return kept;
    m_journal.setLoadedBranch(run.branches.facts.current);
    return continueFrom(*current);
}

Result<BackendCheckpointPtr> BuiltInBackend::simulate(const BackendCheckpoint &from,
                                                      const std::function<bool(Engine &)> &playNext)
{
    auto state =
        continueSimulation(static_cast<const BuiltInCheckpoint &>(from), [&](Engine &simulation) {
            return !isQuitting() && playNext(simulation);
        });
    if (!state)
        return state.error();
    if (isQuitting())
        return Error{"the simulation was interrupted", Fault::Refused};
    return {std::make_shared<const BuiltInCheckpoint>(*std::move(state))};
}

/// Warns that the replay may differ from the record. If an earlier revision of Raft recorded the
/// run, also copies the old files. If that copy fails, the run continues without its folder.
Result<Done> BuiltInBackend::handleDeviation(const ReplayDeviation &deviation, bool isOfEarlierRaft)
{
    const QString seconds = QString::fromStdString(inSeconds(deviation.at));
    if (!isOfEarlierRaft) {
        Q_EMIT warned(tr("From %1 s on, the run may differ from its record: %2.")
                          .arg(seconds, deviation.why));
        return Done{};
    }
    const QString differs =
        tr("An earlier version recorded this run. From %1 s on it may take another course, because "
           "of a correction: %2.")
            .arg(seconds, deviation.why);
    const auto copy = m_folder->directory().copyToEarlierFolder();
    if (copy) {
        Q_EMIT warned(tr("%1 The old files, with the entries that were committed, are kept in %2.")
                          .arg(differs, QDir::toNativeSeparators(*copy)));
        return Done{};
    }
    Q_EMIT warned(tr("%1 The old files stay as they are, and the run is not stored: %2.")
                      .arg(differs, QString::fromStdString(copy.error().message)));
    m_source.journalFolder.clear();
    m_source.options.dataFolder.clear();
    return openFolder(false);
}

} // namespace flotilla
