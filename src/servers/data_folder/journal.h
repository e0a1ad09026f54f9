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
#include <optional>
#include <string>

namespace flotilla {

/// Writes a run as a recording (recording.h) while it is played, so that it can be repeated after the
/// program was killed. Each piece ends with a seal: a comment with a checksum of everything before it.
///
/// Without a directory, all functions succeed and write nothing. After false, error() has the cause.
class Journal {
public:
    /// Called with the first write error after open(); may be empty.
    std::function<void(const Error &)> onFailure;

    /// Sets the directory and the initial setup of the next run. Nothing is written yet.
    void open(RunDirectory directory, RunSetup begun);
    /// Replaces the file by the whole run so far.
    bool rewrite(const Engine &run);
    /// Appends the new actions and the current time. Writes the whole run if the file has none of it.
    bool append(const Engine &run);
    /// Keeps the file as the journal of this branch, before rewrite() replaces it by another branch's.
    bool leave(int branch, const Engine &run);
    /// Writes the branch that is about to replace this one to RunDirectory::pendingFile(), before the
    /// databases change.
    bool announce(const Engine &next);
    /// Says whether the databases may differ from the journal: leaves that file empty, or deletes it.
    bool setPending(bool isPending);
    /// True if another program has deleted or replaced the file, or has changed its length.
    [[nodiscard]] bool isChanged() const;
    void setBranches(const Branches &branches);

    /// True if half a second has passed since the last attempt to write.
    [[nodiscard]] bool isDue() const;
    [[nodiscard]] const Error &error() const { return m_error; }

private:
    [[nodiscard]] bool isOpen() const { return !m_directory.path().isEmpty(); }
    [[nodiscard]] std::string linesSince(const Engine &run);
    [[nodiscard]] std::string sealed(std::string lines, Instant now);
    [[nodiscard]] std::string wholeText(const Engine &run);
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
    Error m_error; ///< the last one since open()
};

/// Reads a journal. One that has lost an action is refused. Time that is missing at its end does no harm,
/// since it passes again in the same way.
[[nodiscard]] Result<JournalledRun> readJournalFile(const QString &fileName);
/// True if all lines of a file are as a journal has written them.
[[nodiscard]] bool isWholeJournal(const QString &fileName);
/// Returns the time in a journal's last seal, without checking it; empty if there is none.
[[nodiscard]] std::optional<Instant> endOfJournalFile(const QString &fileName);

} // namespace flotilla
