#pragma once

#include "app/serve/serve_advice.h"
#include "app/serve/serve_words.h"

#include <QElapsedTimer>

#include <functional>
#include <map>
#include <optional>

namespace flotilla {

/// Carries out the lines of `serve`, and answers them.
///
/// A line may wait: for the answer to its message, or for an election. If the next line is there
/// already, virtual time skips ahead, as in `run until`. Otherwise it passes at its speed, and a line
/// that a person types meanwhile ends the wait. Call all functions while the back end is idle.
class ServeDialogue final : public TraceSink {
public:
    ServeDialogue(Session &session, Drive &drive, ServeStreams &streams,
                  std::function<bool()> isInterrupted);

    /// Lets time run, after the run has begun. speed: as of Session::setSpeed().
    /// waits: if false, each line is carried out and answered at once.
    void begin(double speed, bool isWaitingEnabled);
    void take(const InputBatch &batch);
    [[nodiscard]] bool isWaiting() const { return m_wait.has_value(); }
    /// Ends the current wait if it is over. To be called regularly.
    void look();
    /// Answers the line that waits, since the program ends.
    void stopWaiting();
    /// Says how many lines have failed, since the program ends.
    void tellFailures() { m_advice.tellFailures(); }

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;

private:
    /// Gets why it has given up; "" if it has not, or if a person needs no reason.
    using WaitEndHandler = std::function<void(const std::string &why)>;
    struct Wait {
        std::function<bool()> isMet;
        WaitEndHandler onEnd;
        Instant startedAt;
        QElapsedTimer realTimeTimer = {};
    };
    /// A client through which `send` has sent messages.
    struct SendingClientState {
        std::uint64_t expectedAnswerCount = 0; ///< ClientStatus::answered after the last of them
        what::Return lastAnswer = {};
        what::Ledger lastLedgerRow = {};
    };

    void handleBatchLines(const InputBatch &batch);
    void executeLine(const QString &line);
    void executeSend(const ServeLine::Send &message);
    void printSendAnswer(NodeId client, const std::string &why);
    void executeShow(const ServeLine::Show &what);
    void executeScenarioLines(const ServeLine::ScenarioLines &lines);
    void quit();
    void printAnswer(const std::string &json, bool isResultVisible);

    void startWait(std::function<bool()> isMet, WaitEndHandler onEnd);
    /// Runs virtual time until the wait is over.
    void fastForwardWait();
    void endWait(const std::string &why);
    [[nodiscard]] bool isAnswered(NodeId client) const;
    [[nodiscard]] bool areAllClientsAnswered() const;
    [[nodiscard]] const ServerView *connectedLeader() const;
    [[nodiscard]] const Engine &engine() const { return *m_session.backend()->engine(); }

    Session &m_session;
    Drive &m_drive;
    ServeStreams &m_streams;
    std::function<bool()> m_isInterrupted;
    ServeAdvice m_advice;
    LineDecoder m_lineDecoder;
    int m_lineNumber = 0; ///< of the line that is carried out, or waits
    double m_speed = 1;
    bool m_isWaitingEnabled = true;
    bool m_mustReportEndOfInput = false; ///< and that has not been said yet
    std::optional<Wait> m_wait;
    std::map<NodeId, SendingClientState> m_sendingClients;
    QElapsedTimer m_sinceLastLine;
    bool m_isCurrentLinePasted =
        false;                         ///< the current line has come right behind the one before it
    bool m_hasNextLineArrived = false; ///< and the next one is there already
};

} // namespace flotilla
