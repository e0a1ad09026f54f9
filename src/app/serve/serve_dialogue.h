#pragma once

#include "app/serve/serve_advice.h"
#include "app/serve/serve_words.h"

#include <QElapsedTimer>

#include <functional>
#include <map>
#include <optional>

namespace flotilla {

/// Executes the input lines of `flotilla-cli serve`, and prints their answers. Call the functions
/// of this class only while the back end is idle.
///
/// A line may have to wait, for example for the cluster's reply to a message or for an election.
/// Time normally passes at the chosen speed meanwhile, and the user can end the wait by typing
/// another line. Some waits fast-forward virtual time instead, for example when the next line of a
/// script has already arrived.
class ServeDialogue final : public TraceSink {
public:
    ServeDialogue(Session &session, Drive &drive, ServeStreams &streams,
                  std::function<bool()> isInterrupted);

    /// Starts virtual time at `speed` (see Session::setSpeed()). Call it after the run has begun.
    void begin(double speed);
    void take(const InputBatch &batch);
    [[nodiscard]] bool isWaiting() const { return m_wait.has_value(); }
    /// Checks whether the waiting input line can be answered. Call this regularly. The wait ends
    /// when its condition is met, on a timeout, or when the cluster seems unable to commit without
    /// the user's help.
    ///
    /// If no line is waiting and the input has ended without `quit`, tells the user once that the
    /// cluster keeps running.
    void look();
    /// Ends the current wait early, if there is one, so that the waiting line gets its answer.
    void stopWaiting();
    /// Prints how many input lines have failed. Prints nothing in interactive mode, or if no line
    /// has failed since the last report. Call it before the program ends.
    void tellFailures() { m_advice.tellFailures(); }
    [[nodiscard]] bool hasFailedLines() const { return m_advice.hasFailedLines(); }
    /// True if `quit` has waited in vain for a change of members.
    [[nodiscard]] bool hasLeftMemberChangeUnfinished() const
    {
        return m_drive.ended() && m_isMemberChangeUnfinished;
    }

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;

private:
    /// Called when a wait ends. `why` is the reason for giving up. It is "" if the condition was
    /// met, or if new input or an interruption cut the wait short.
    using WaitEndHandler = std::function<void(const std::string &why)>;
    struct Wait {
        std::function<bool()> isMet;
        WaitEndHandler onEnd;
        Instant startedAt;
        QElapsedTimer realTimeTimer = {};
    };
    /// The state of a client that the `send` command has used.
    struct SendingClientState {
        /// The value that ClientStatus::answered will reach when the client's most recent `send` is
        /// answered.
        std::uint64_t expectedAnswerCount = 0;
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
    /// Advances virtual time as fast as possible until the current wait ends.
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
    /// The number of the input line that is being executed or is waiting.
    int m_lineNumber = 0;
    double m_speed = 1;
    /// True if the input has ended while the cluster keeps running, and the user has not been told
    /// yet.
    bool m_mustReportEndOfInput = false;
    /// True if a leader has given up a change of members since quit() began, or is still at it.
    bool m_isMemberChangeUnfinished = false;
    std::optional<Wait> m_wait;
    std::map<NodeId, SendingClientState> m_sendingClients;
    QElapsedTimer m_sinceLastLine;
    /// True if the current line seems to be part of a paste or a script, because it arrived right
    /// after the previous line or right after the start.
    bool m_isCurrentLinePasted = false;
    /// True if more input was already waiting when the current line began to execute.
    bool m_hasNextLineArrived = false;
};

} // namespace flotilla
