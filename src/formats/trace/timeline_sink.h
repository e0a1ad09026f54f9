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

/// Groups the events of a trace into moments, and records them as a Timeline.
///
/// Pass each event to take() before applying it to the TraceFold. The event may end the previous
/// moment, and that moment must be recorded with the state from before the event.
class TimelineSink final : public TraceSink {
public:
    /// Returns the known or estimated time at which the message `id` arrives or is dropped. Returns
    /// std::nullopt if the message waits to be delivered by hand, at an unknown time.
    using ArrivalTimeLookup = std::function<std::optional<Instant>(std::uint32_t id, Instant sent)>;

    /// Creates a sink whose first moment is at `startTime`. It forwards every event to `nextSink`.
    /// If a server's status shows a new role as leader, candidate or pre-candidate before any event
    /// has announced it, the sink also forwards a synthetic event for that change.
    TimelineSink(const TraceFold &state, const LinkTable &links, ArrivalTimeLookup arrival,
                 TraceSink &nextSink, Instant startTime = {});
    ~TimelineSink() override;

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// Replaces the Raft options that header() returns. This does not affect the timeline, which
    /// takes its options from the TraceFold.
    void setOptions(const RaftOptions &options) { m_header.options = options; }

    /// Ends the current moment, and returns the timeline so far. More events may follow.
    [[nodiscard]] Timeline timeline(Instant now);
    [[nodiscard]] const TraceHeader &header() const { return m_header; }
    /// Returns the violations that the trace itself reports as events.
    [[nodiscard]] const std::vector<Violation> &violations() const { return m_violationsInTrace; }

private:
    enum class MomentCause { Timer, Message, Loss, Act };

    [[nodiscard]] std::optional<MomentCause> causeOfNewMoment(const Event &event) const;
    void ensureStarted();
    void finishMoment();
    void recordTurn();
    void chronicleLastEvent();
    void readOptions();
    [[nodiscard]] std::vector<MessageView> inFlight() const;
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
    std::vector<RaftOptions>
        m_optionsByServer; ///< Each server's options, as far as the trace shows them.
    std::vector<Violation> m_violationsInTrace;
    std::optional<TimelineRecorder> m_recorder;
    std::unique_ptr<Chronicler> m_chronicler;
    /// The most recent event, until it has been passed to m_chronicler. That has to wait until the
    /// event has been applied to m_traceFold.
    std::optional<Event> m_lastEvent;
    Status m_lastStatus;

    // The members below describe the moment that is being collected.
    std::optional<MomentCause> m_momentCause; ///< Empty while no moment is being collected.
    NodeId m_momentNode;
    std::uint32_t m_momentMessageId = 0;
    Instant m_momentTime;
    std::uint64_t m_lastSeq = 0;
    bool m_logChangedInMoment = false;
    /// The last event was the receipt of a pre-vote or TimeoutNow message, which may start an
    /// election at once.
    bool m_mayStartElection = false;
    /// True if the last event injected a message. A receipt that follows directly belongs to the
    /// same moment.
    bool m_lastEventWasInject = false;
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
