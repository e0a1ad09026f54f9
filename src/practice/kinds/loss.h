#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QCoreApplication>

namespace flotilla::practice {

class Demo;

/// A position in which one server loses one variable. Either a run violates safety, or a proof
/// shows that none can.
class Loss {
    Q_DECLARE_TR_FUNCTIONS(Loss)

public:
    enum class Variable { VotedFor, CurrentTerm, Log, CommitIndex, LastApplied, MatchIndex };

    /// isUnsafe: has to be false for a volatile variable.
    Loss(Dice &dice, Grade grade, Variable variable, bool isUnsafe);

    [[nodiscard]] const MiniCluster &cluster() const { return m_cluster; }
    [[nodiscard]] NodeId crashingServer() const { return m_crashingServer; }
    /// Returns the name of the variable in Figure 2.
    [[nodiscard]] QString lostVariableName() const;
    /// Returns how the server restarts.
    [[nodiscard]] QString crashAndRestartWords() const;
    /// Returns the reason, the label and the run that show the consequence. preface: begins the
    /// first page of the run.
    [[nodiscard]] Feedback explainOutcome(const QString &title, const QString &preface = {}) const;

private:
    [[nodiscard]] bool generateVoteLoss(Dice &dice);
    [[nodiscard]] bool generateLogLoss(Dice &dice);
    [[nodiscard]] bool generateVolatileLoss(Dice &dice);
    /// Returns the position after the restart.
    [[nodiscard]] MiniCluster clusterAfterRestart() const;
    /// Returns who has voted for the leader in its term.
    [[nodiscard]] static NodeSet votersForLeader(const MiniCluster &cluster);

    [[nodiscard]] Feedback explainVoteLoss(const QString &title, const QString &firstPage) const;
    [[nodiscard]] Feedback explainLogLoss(const QString &title, const QString &firstPage) const;
    void addEntryOverwriteSteps(Demo &demo, EntryKey entry, const QString &reason) const;
    [[nodiscard]] Feedback explainVolatileLoss(const QString &title) const;

    Variable m_lostVariable;
    bool m_lossViolatesSafety;
    MiniCluster m_cluster;
    NodeId m_leader;
    NodeId m_crashingServer;
    NodeId m_rivalCandidate; ///< tries to be elected
};

} // namespace flotilla::practice
