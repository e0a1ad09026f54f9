#pragma once

#include "sim/engine.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace flotilla {

/// The time from which a replay may differ from the run that was recorded, and why.
struct ReplayDeviation {
    Instant at;
    QString why; ///< A clause, such as "a change of members is given up".
};

/// Watches the replay of a run that was recorded with an earlier revision of Flotilla's Raft. It
/// looks for the first sign that a later correction to Raft may change the run. The corrections are
/// listed in the README of this folder; not all of them are detected.
class CorrectionWatch final : public TraceSink {
    Q_DECLARE_TR_FUNCTIONS(CorrectionWatch)

public:
    CorrectionWatch(const Engine &engine, int revision)
        : m_engine(engine), m_recordedRaftRevision(revision)
    {
    }

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;
    /// Checks whether a correction may affect `action`. Call this before each action is applied.
    void checkAction(const Action &action);

    /// Returns the first possible deviation, or nothing if none has been detected so far.
    [[nodiscard]] const std::optional<ReplayDeviation> &deviation() const { return m_deviation; }

private:
    void checkMessageToLeader(const Event &event, const Message &message);
    [[nodiscard]] bool usesLeases() const;
    /// Records a deviation at the current time. `correctedIn` is the revision of Raft that
    /// introduced the correction. Does nothing if the run was recorded with that revision or a
    /// later one, or if a deviation has already been recorded.
    void recordDeviation(int correctedIn, const QString &why);

    const Engine &m_engine;
    int m_recordedRaftRevision;
    /// True once the replay has shown a sign that a leader's read lease may be shorter than its
    /// options say, such as a change of the read option.
    bool m_mayLeaseBeShorter = false;
    bool m_wasPipelineTurnedOff = false;
    std::optional<ReplayDeviation> m_deviation;
};

} // namespace flotilla
