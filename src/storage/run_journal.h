#pragma once

#include "core/result.h"
#include "schedule/engine.h"
#include "schedule/setup.h"
#include "storage/branches.h"

#include <QString>

namespace flotilla {

/// Writes a run down while it is lived; on the conductor's thread.
class RunJournal {
public:
    virtual ~RunJournal() = default;
    /// All of a run so far, in place of what was there. folder: where the run keeps its files; begun: how
    /// it began.
    virtual Result<Done> begin(const QString &folder, const RunSetup &begun, const Engine &run) = 0;
    /// What has been done since, and how far time has come. After a failure it is all written again.
    virtual Result<Done> goOn(const Engine &run) = 0;
    /// The run goes another way, by begin(): what was written so far is kept as that branch's.
    virtual Result<Done> leave(int branch) = 0;
    /// Which branches there are; what was kept of others goes.
    virtual void tell(const Branches &branches) = 0;
    /// Copies the records in a run's folder, and the servers' files in another, to a new folder. Returns its path.
    [[nodiscard]] virtual Result<QString> keepCopy(const QString &folder, const QString &files) const = 0;
};

} // namespace flotilla
