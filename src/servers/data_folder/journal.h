#pragma once

#include "formats/scenario/recording.h"
#include "servers/data_folder/run_directory.h"
#include "servers/sqlite/written_mark.h"
#include "sim/engine.h"

#include <QElapsedTimer>
#include <QFile>
#include <QString>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace flotilla {

/// Writes a run as a recording (recording.h) while it is played, so that the run can be replayed
/// after the program was killed. Each appended block ends with a seal: a comment with a checksum of
/// everything before it.
///
/// The class also stores the journals of the run's other branches, and the list of branches. The
/// order of the writes ensures that no branch loses its stored actions or its name in a kill or a
/// write error (see README.md). After an error, the next append() writes the missing data.
///
/// Without a directory, all functions succeed and write nothing. If a function returns false,
/// error() has the cause.
class Journal {
public:
    /// Sets the directory and the initial setup of the next run. Nothing is written yet.
    void open(RunDirectory directory, RunSetup begun);
    /// Sets the id of the current branch for a run that is loaded. The default is 1.
    void setLoadedBranch(int id) { m_branch = id; }
    /// Replaces the file by the whole run so far.
    [[nodiscard]] bool rewrite(const Engine &run);
    /// Appends the new actions and the current time. Writes the whole run if the file has none of it.
    [[nodiscard]] bool append(const Engine &run);
    /// Begins a switch to another engine, as for a change of branch. Keeps the journal of the
    /// outgoing engine `run` in memory until announce() stores it. Call setBranches() next, and
    /// then write the new engine's run with rewrite() or append().
    void leave(const Engine &run);
    /// Takes `run` as the branch `id`, which is not the current one. Its journal is stored before
    /// the next list of branches.
    void addLeftBranch(int id, const Engine &run);
    /// Sets the run's branches, which the next append() or rewrite() stores.
    void setBranches(const Branches &branches);
    /// Stores the journals of the branches that were left, and writes the journal of the new engine
    /// `next` to RunDirectory::pendingFile(). Call this after leave() and setBranches(), before the
    /// databases change. Otherwise rewrite() calls it.
    [[nodiscard]] bool announce(const Engine &next);
    /// Says whether the databases may differ from the journal: leaves that file empty, or deletes it.
    [[nodiscard]] bool setPending(bool isPending);
    /// True if another program has deleted or replaced the file, or has changed its length.
    [[nodiscard]] bool isChanged() const;

    /// True if half a second has passed since the last attempt to write.
    [[nodiscard]] bool isDue() const;
    [[nodiscard]] const Error &error() const { return m_error; }

private:
    [[nodiscard]] bool isOpen() const { return !m_directory.path().isEmpty(); }
    [[nodiscard]] std::string linesSince(const Engine &run);
    [[nodiscard]] std::string sealed(std::string lines, Instant now);
    [[nodiscard]] std::string wholeText(const Engine &run);
    [[nodiscard]] std::string wholeTextOf(const Engine &run) const;
    [[nodiscard]] bool save(const QString &name, const std::string &text);
    [[nodiscard]] bool storeLeftJournals();
    [[nodiscard]] bool storeBranchList();
    bool failToWrite(const QString &why);
    bool fail(const QString &message);

    RunDirectory m_directory;
    RunSetup m_begun;
    QFile m_file;      ///< open while all is well
    qint64 m_size = 0; ///< what was written whole
    FileStamp m_stamp;
    std::optional<WrittenMark> m_mark; ///< the seal of the last piece that holds an action
    RecordedLines m_lines;
    std::size_t m_actions = 0; ///< written
    std::uint64_t m_seal = 0;  ///< the last one
    QElapsedTimer m_sinceWritten;
    int m_branch = 1; ///< The id of the current branch.
    /// The branch list that still has to be written to branches.ini; empty if no write is due.
    std::optional<Branches> m_unstoredBranches;
    /// The journal texts of the branches that were left, by branch id. storeLeftJournals() saves
    /// each text to its file and removes it from this map.
    std::map<int, std::string> m_unstoredJournals;
    /// True from leave() until rewrite() has written the new engine's run.
    bool m_isSwitching = false;
    /// True from a successful announce() until the next rewrite() or leave().
    bool m_isAnnounced = false;
    Error m_error; ///< the last one since open()
};

/// Reads a journal. One that has lost an action is refused. Time that is missing at its end does no harm,
/// since it passes again in the same way.
[[nodiscard]] Result<JournalledRun> readJournalFile(const QString &fileName);
/// True if `fileName` is a complete journal with valid checksums, and names either `branch` or no
/// branch at all.
[[nodiscard]] bool isWholeJournalOf(int branch, const QString &fileName);
/// Returns the id of the branch that the journal `fileName` names. Returns nothing if the file is
/// unreadable or names no branch, like the journals of version 0.12.0 and earlier.
[[nodiscard]] std::optional<int> branchOfJournalFile(const QString &fileName);
/// Returns the time in a journal's last seal, without checking it; empty if there is none.
[[nodiscard]] std::optional<Instant> endOfJournalFile(const QString &fileName);

} // namespace flotilla
