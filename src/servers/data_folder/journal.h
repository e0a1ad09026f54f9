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
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace flotilla {

/// Writes a run as a recording (recording.h) while it is played, so that it can be repeated after the
/// program was killed. Each piece ends with a seal: a comment with a checksum of everything before it.
///
/// The journal also stores the run's other branches, and their list. It writes all these files in
/// an order in which a kill or a failure at any point leaves each branch with its actions and its
/// name (see README.md). What a failure has left unwritten is written by the next append().
///
/// Without a directory, all functions succeed and write nothing. After false, error() has the cause.
class Journal {
public:
    /// Called with the first write error after open(); may be empty.
    std::function<void(const Error &)> onFailure;

    /// Sets the directory and the initial setup of the next run. Nothing is written yet.
    void open(RunDirectory directory, RunSetup begun);
    /// Sets the id of the current branch for a run that is loaded. The default is 1.
    void setLoadedBranch(int id) { m_branch = id; }
    /// Replaces the file by the whole run so far.
    [[nodiscard]] bool rewrite(const Engine &run);
    /// Appends the new actions and the current time. Writes the whole run if the file has none of it.
    [[nodiscard]] bool append(const Engine &run);
    /// Begins a switch: `run` ends, and another engine is going to take its place. Call
    /// setBranches() next, and then write the new engine with rewrite() or append().
    void leave(const Engine &run);
    /// Sets the run's branches, which the next append() or rewrite() stores.
    void setBranches(const Branches &branches);
    /// Prepares a switch before the databases change: stores the branches that were left, and
    /// writes `next` to RunDirectory::pendingFile(). rewrite() does so itself if necessary.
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
    [[nodiscard]] bool storeBranchList();
    bool failToWrite(const QString &why);
    bool fail(const QString &message);

    RunDirectory m_directory;
    RunSetup m_begun;
    QFile m_file;                      ///< open while all is well
    qint64 m_size = 0;                 ///< what was written whole
    FileStamp m_stamp;
    std::optional<WrittenMark> m_mark; ///< the seal of the last piece that holds an action
    RecordedLines m_lines;
    std::size_t m_actions = 0; ///< written
    std::uint64_t m_seal = 0;  ///< the last one
    QElapsedTimer m_sinceWritten;
    int m_branch = 1; ///< The id of the current branch.
    /// The list that branches.ini has yet to get; empty if that file is up to date.
    std::optional<Branches> m_unstoredBranches;
    /// The journals of the branches that were left, by id, until they are in their files.
    std::map<int, std::string> m_unstoredJournals;
    bool m_isSwitching = false; ///< True from leave() until the file has the new engine's run.
    bool m_isAnnounced = false; ///< True from announce() until the next write of the file.
    Error m_error; ///< the last one since open()
};

/// Reads a journal. One that has lost an action is refused. Time that is missing at its end does no harm,
/// since it passes again in the same way.
[[nodiscard]] Result<JournalledRun> readJournalFile(const QString &fileName);
/// True if all lines of a file are as a journal has written them, and name no other branch.
[[nodiscard]] bool isWholeJournalOf(int branch, const QString &fileName);
/// Returns the id of the branch that a journal names; empty for one of version 0.12.0 or earlier.
[[nodiscard]] std::optional<int> branchOfJournalFile(const QString &fileName);
/// Returns the time in a journal's last seal, without checking it; empty if there is none.
[[nodiscard]] std::optional<Instant> endOfJournalFile(const QString &fileName);

} // namespace flotilla
