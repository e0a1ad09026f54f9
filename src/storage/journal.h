#pragma once

#include "scenario/recording.h"
#include "session/run_request.h"
#include "storage/run_journal.h"
#include "store/written_mark.h"

#include <QFile>
#include <QString>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// A recording (recording.h) that grows while the run is lived, so that it can be lived again after the
/// program was killed. After each piece stands a seal: a comment with a checksum of all up to there.
class Journal final : public RunJournal {
public:
    /// "run.flotilla", in the run's folder.
    [[nodiscard]] static QString fileName();

    Result<Done> begin(const QString &folder, const RunSetup &begun, const Engine &run) override;
    Result<Done> goOn(const Engine &run) override;
    Result<Done> leave(int branch) override;
    void tell(const Branches &branches) override;
    [[nodiscard]] Result<QString> keepCopy(const QString &folder, const QString &files) const override;

private:
    [[nodiscard]] std::string linesSince(const Engine &run);
    [[nodiscard]] std::string sealed(std::string lines, Instant now);
    [[nodiscard]] Error failed(const QString &why);

    QString m_folder;
    RunSetup m_begun;
    QFile m_file;                      ///< open while all is well
    qint64 m_size = 0;                 ///< what was written whole
    std::optional<WrittenMark> m_mark; ///< the seal of the last piece that holds an action
    RecordedLines m_lines;
    std::size_t m_actions = 0; ///< written
    std::uint64_t m_seal = 0;  ///< the last one
};

/// What a journal tells of its run. A journal that has lost an action is refused: time that is missing at
/// its end passes again in the same way, an action does not.
struct JournalledRun {
    RunRecord run;
    bool endIsMissing = false; ///< its last piece was not written whole, and is left out
    bool isOfEarlierRaft = false; ///< it was written before the latest corrections of Raft
};
[[nodiscard]] Result<JournalledRun> readJournal(const QString &folder);
[[nodiscard]] Result<JournalledRun> readJournalFile(const QString &fileName);
/// Its branches, by what was kept of each that was left; those of which nothing can be read are left out.
/// If branches.ini is lost, they come back without their names.
[[nodiscard]] PastBranches readBranches(const QString &folder);
/// How far a run had come, by its journal's last seal; none: no journal tells.
[[nodiscard]] std::optional<Instant> endOfJournal(const QString &folder);

} // namespace flotilla
