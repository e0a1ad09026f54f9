#pragma once

#include "formats/trace/trace_fold.h"
#include "model/timeline_recorder.h"

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace flotilla {

class Chronicler;

/// Groups the events of a trace into moments and records them as a timeline. It must get each event before that
/// changes the state, because the moment before ends then.
class TimelineSink final : public TraceSink {
public:
    /// Returns when a message arrives; nothing if it waits to be delivered.
    using ArrivalTimeLookup = std::function<std::optional<Instant>(std::uint32_t id, Instant sent)>;

    /// words: gets all events, and those that a change of role implies. from: the time of the first moment.
    TimelineSink(const TraceFold &state, const LinkTable &links, ArrivalTimeLookup arrival,
                 TraceSink &nextSink, Instant startTime = {});
    ~TimelineSink() override;

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// Sets the options of all servers, from the next action on.
    void setOptions(const RaftOptions &options) { m_header.options = options; }

    /// Returns all moments so far. More events may follow.
    [[nodiscard]] Timeline timeline(Instant now);
    [[nodiscard]] const TraceHeader &header() const { return m_header; }
    /// Returns the violations that the trace itself names.
    [[nodiscard]] const std::vector<Violation> &violations() const { return m_violationsInTrace; }

private:
    enum class MomentCause { Timer, Message, Loss, Act };

    [[nodiscard]] std::optional<MomentCause> causeOfNewMoment(const Event &event) const;
    void ensureStarted();
    void finishMoment();
    void recordTurn();
    void chronicleLastEvent();
    void readOptions();
    void addToMoment(const Event &event);
    void addNoteFor(const Event &event);
    [[nodiscard]] std::optional<Event> impliedRoleEvent(const Event &event) const;
    [[nodiscard]] RunFacts facts();

    struct SentMessage {
        std::uint32_t id;
        MessagePtr message;
        Instant at;
        bool doomed;
        bool lost;
    };

    const TraceFold &m_traceFold;
    const LinkTable &m_links;
    ArrivalTimeLookup m_arrivalTimeOf;
    TraceSink &m_nextSink;
    TraceHeader m_header;
    std::vector<RaftOptions> m_optionsByServer; ///< by server: as far as a trace tells
    std::vector<Violation> m_violationsInTrace;
    std::optional<TimelineRecorder> m_recorder;
    std::unique_ptr<Chronicler> m_chronicler;
    std::optional<Event> m_lastEvent; ///< the chronicler gets it once it has changed the state
    Status m_lastStatus;

    // The current moment.
    std::optional<MomentCause> m_momentCause; ///< none: the run has not begun
    NodeId m_momentNode;
    std::uint32_t m_momentMessageId = 0;
    Instant m_momentTime;
    std::uint64_t m_lastSeq = 0;
    bool m_logChangedInMoment = false;
    bool m_mayStartElection = false;   ///< the message at hand may begin an election
    bool m_lastEventWasInject = false; ///< an injected message is about to be received
    std::vector<SentMessage> m_messagesSentInMoment;
    std::vector<std::pair<NodeId, NoteBody>> m_momentNotes;
    struct PendingLedgerRow {
        LedgerRow row;
        NodeId leader;
    };
    std::vector<PendingLedgerRow> m_pendingLedgerRows;
    bool m_momentHasViolation = false;
    bool m_momentHasAction = false;
};

} // namespace flotilla
