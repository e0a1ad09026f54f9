#pragma once

#include "sim/engine.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace flotilla {

/// The time from which a replay may differ from the run that was recorded, and why.
struct ReplayDeviation {
    Instant at;
    QString why; ///< a clause, such as "a change of members is given up"
};

/// Watches the replay of a run that was recorded with an earlier revision of Raft. It finds the first
/// event at which one of the later corrections may take effect. The changelog lists them.
class CorrectionWatch final : public TraceSink {
    Q_DECLARE_TR_FUNCTIONS(CorrectionWatch)

public:
    CorrectionWatch(const Engine &engine, int revision)
        : m_engine(engine), m_recordedRaftRevision(revision)
    {
    }

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;
    /// To be called before each action.
    void checkAction(const Action &action);

    /// Returns nothing if the replay is the recorded run so far.
    [[nodiscard]] const std::optional<ReplayDeviation> &deviation() const { return m_deviation; }

private:
    void checkMessageToLeader(const Event &event, const Message &message);
    [[nodiscard]] bool usesLeases() const;
    /// since: the revision that has this correction.
    void recordDeviation(int correctedIn, const QString &why);

    const Engine &m_engine;
    int m_recordedRaftRevision;
    bool m_mayLeaseBeShorter = false; ///< a lease may be shorter than the leader's options say
    bool m_wasPipelineTurnedOff = false;
    std::optional<ReplayDeviation> m_deviation;
};

} // namespace flotilla
