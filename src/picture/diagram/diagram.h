#pragma once

#include "picture/diagram/diagram_notes.h"
#include "picture/diagram/time_axis.h"
#include "picture/hit.h"

#include <QLineF>

class QPainter;

namespace flotilla {

struct PaintOptions;

/// The user's view settings for the diagram.
struct DiagramWishes {
    /// A scroll position: the x coordinate at which a moment should appear. It lets the diagram
    /// stand still while the run grows. `followsCurrentTime` takes precedence.
    struct Anchor {
        std::uint64_t moment = 0;
        qreal x = 0;
    };

    std::optional<Anchor> anchor;
    /// If true, the diagram scrolls as far as needed to show the current time.
    bool followsCurrentTime = true;
    /// If true, idle messages, such as routine heartbeats, are normally not drawn. MessageHistory
    /// decides which messages are idle.
    bool hidesIdle = true;
    qreal zoom = 1;
};

/// The layout of the visible part of a space-time diagram of messages. Each server and client has a
/// horizontal line, and time runs to the right. All coordinates are in pixels.
struct Diagram {
    /// The horizontal line of one server or client.
    struct Lane {
        NodeId id;
        QString name;
        /// The box with the endpoint's name. The line runs at the height of its centre.
        QRectF nameBox;
    };
    /// A part of a server's line during which its term, role and health do not change.
    struct StateSegment {
        QLineF line;
        Standing standing;
    };
    /// One message, drawn from the sender's line towards the receiver's line.
    struct Arrow {
        MessageHistory::Arrow passage;
        /// Ends on the receiver's lane if the message has arrived. Stops short of that lane if the
        /// message is dropped or held back.
        QLineF line;
        bool isInFlight = false; ///< True if the message is in flight at the current time.
        /// If false, the arrow appears only while it is selected, highlighted or hovered. This
        /// hides idle messages, such as routine heartbeats. A message that a link holds back is not
        /// hidden.
        bool isDrawn = true;
    };
    /// A long wait between two points of the time axis, compressed into a grey band of fixed width.
    struct FoldedWait {
        QRectF band;
        Duration length;
        MessageHistory::IdleMessageCounts idle;
    };
    struct Label {
        enum class Tone { Quiet, Strong, Alarm };
        QRectF rect;
        QString text;
        Tone tone = Tone::Quiet;
        bool hasCrown = false; ///< If true, a leader's crown is drawn left of the text.
        qreal x = 0;           ///< The x coordinate of the event or span that is labelled.
        /// The y coordinate at which a dotted line from the label ends: the event's lane, or the
        /// bottom of `plot` for an event without a lane. Empty if the label has no such line.
        std::optional<qreal> y = {};
    };

    QRectF rect;
    /// The area of the lanes, without the name boxes and the label rows above and below.
    QRectF plot;
    /// The font size of the stage's labels, which is the unit for most lengths.
    qreal em = 0;
    qreal labelSize = 0;
    qreal laneSpacing = 0; ///< The vertical distance between two lanes.
    TimeAxis axis;
    qreal now = 0; ///< The x coordinate of the current time, clamped to the ends of `axis`.
    std::vector<Lane> lanes;
    std::vector<StateSegment> stateSegments;
    std::vector<Arrow> arrows; ///< Sorted by message id.
    std::vector<FoldedWait> foldedWaits;
    /// For each network partition, boxes around the lanes of its sides, except for the largest
    /// side.
    std::vector<QRectF> partitionBoxes;
    std::vector<QPointF> commitMarks;
    /// The points at which a server deletes conflicting entries.
    std::vector<QPointF> deletionMarks;
    /// Brackets below the lanes. Each marks a time without a working leader. Empty if there is no
    /// room for them.
    std::vector<QLineF> leaderlessBrackets;
    std::vector<Label> labels; ///< The labels never overlap each other.

    /// Returns the y coordinate of an endpoint's lane, or the bottom of `plot` if the endpoint has
    /// no lane.
    [[nodiscard]] qreal y(NodeId id) const;
    /// Returns the drawn message that is nearest to `point`. Returns nullptr if none is near, or if
    /// `point` is left of `plot`.
    [[nodiscard]] const Arrow *arrowAt(QPointF point) const;
    /// Returns the server or client whose name box contains `point`. Otherwise returns the message
    /// that arrowAt() finds, if that message is in flight. Otherwise returns an empty Hit.
    [[nodiscard]] Hit hitAt(QPointF point) const;
    /// Returns the box around a lane's name or a message's arrow. Returns a null rectangle if
    /// `what` is anything else, or is not in the diagram.
    [[nodiscard]] QRectF rectOf(const Hit &what) const;
    /// Returns the first and the last moment of the visible range. The first is rounded down to a
    /// point of the time axis, so it may lie left of `plot`.
    [[nodiscard]] std::pair<std::uint64_t, std::uint64_t> visibleMoments() const;
    /// Returns an anchor that preserves the current scroll position.
    [[nodiscard]] DiagramWishes::Anchor anchor() const;
};

/// The input for a diagram: a run, the current time in it, and the view settings.
struct DiagramSource {
    Timeline timeline;
    /// The current moment. Later moments count as the future, even if they have the same time.
    std::uint64_t moment = 0;
    Instant now;
    bool showsFuture = false; ///< If true, events after the current time are drawn too, but dimmed.
    DiagramWishes wishes = {};
};

/// Lays out the diagrams of one branch of a run, and caches the messages and notes between frames.
class DiagramMaker {
public:
    /// Limits how much of the run a diagram covers, and so bounds the cost of a frame. A diagram is
    /// built around the current moment, or around the anchor if the user has scrolled away. It
    /// extends at most twice this many moments in each direction. It extends at least this many, if
    /// there are that many to show.
    static constexpr std::uint64_t kMomentsAroundFocus = std::uint64_t{16} * Timeline::kChunk;

    /// Lays out the diagram in `rect`. `em` is the font size of the stage's labels, in pixels.
    [[nodiscard]] Diagram make(const DiagramSource &source, const QRectF &rect, qreal em,
                               const Theme &theme);
    /// Returns the result of diagramNotesAt() from a cache. The notes quote more of a long command
    /// than usual, so that the caller can see where they differ before it shortens them.
    [[nodiscard]] const std::vector<DiagramNote> &notes(const Timeline &timeline,
                                                        std::uint64_t moment);

private:
    MessageHistory m_messageHistory;
    std::map<std::uint64_t, std::vector<DiagramNote>> m_notesByMoment;
};

/// Paints `diagram`. `view` is the cluster state at the current time, and `marks` says what is
/// selected or hovered.
void paintDiagram(QPainter &painter, const Diagram &diagram, const ClusterView &view,
                  const Theme &theme, const PaintOptions &marks);

} // namespace flotilla
