#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QCoreApplication>

namespace flotilla::practice {

class Demo;

/// A cluster state in which one server crashes and loses one of its variables. The state is chosen
/// so that either an example run violates safety, or a proof shows that no run can.
class Loss {
    Q_DECLARE_TR_FUNCTIONS(Loss)

public:
    enum class Variable { VotedFor, CurrentTerm, Log, CommitIndex, LastApplied, MatchIndex };

    /// Generates a state in which losing `variable` is unsafe or safe, as `isUnsafe` requests.
    /// `isUnsafe` must be false for a volatile variable.
    Loss(Dice &dice, Grade grade, Variable variable, bool isUnsafe);

    [[nodiscard]] const MiniCluster &cluster() const { return m_cluster; }
    [[nodiscard]] NodeId crashingServer() const { return m_crashingServer; }
    /// Returns the name that Figure 2 gives to the lost variable.
    [[nodiscard]] QString lostVariableName() const;
    /// Returns a sentence that says which server crashes, and in which state it restarts.
    [[nodiscard]] QString crashAndRestartWords() const;
    /// Returns feedback with a reason, a button label and a scenario that shows the consequence of
    /// the loss. For a persistent variable, the scenario's first page begins with `preface`.
    [[nodiscard]] Feedback explainOutcome(const QString &title, const QString &preface = {}) const;

private:
    [[nodiscard]] bool generateVoteLoss(Dice &dice);
    [[nodiscard]] bool generateLogLoss(Dice &dice);
    [[nodiscard]] bool generateVolatileLoss(Dice &dice);
    /// Returns the cluster after the server has restarted without its persistent variable.
    [[nodiscard]] MiniCluster clusterAfterRestart() const;
    /// Returns the servers that have voted for the current leader in its term.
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
    /// The server that starts an election after the loss. Unused for a volatile variable.
    NodeId m_rivalCandidate;
};

} // namespace flotilla::practice
