#pragma once

#include "picture/diagram/diagram_notes.h"
#include "picture/diagram/time_axis.h"
#include "picture/hit.h"

#include <QLineF>

class QPainter;

namespace flotilla {

struct PaintOptions;

/// The user's choice of what the diagram shows.
struct DiagramWishes {
    /// A moment that keeps its place while the run grows.
    struct Anchor {
        std::uint64_t moment = 0;
        qreal x = 0;
    };

    std::optional<Anchor> anchor;
    bool followsCurrentTime =
        true; ///< the diagram scrolls as far as needed to show the current time
    bool hidesIdle = true;
    qreal zoom = 1;
};

/// Messages over time, as far as they are in sight: a line for each server and client, and time to
/// the right. All places are in pixels.
struct Diagram {
    struct Lane {
        NodeId id;
        QString name;
        QRectF nameBox; ///< has the name; the line is at its middle
    };
    /// A part of a server's line.
    struct StateSegment {
        QLineF line;
        Standing standing;
    };
    struct Arrow {
        MessageHistory::Arrow passage;
        QLineF line;             ///< as far as the message has come
        bool isInFlight = false; ///< at the current time
        bool isDrawn = true;     ///< false: idle, and drawn only while it is selected
    };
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
        bool hasCrown = false;       ///< left of the text
        qreal x = 0;                 ///< of the event that it is about
        std::optional<qreal> y = {}; ///< likewise, if a line leads there
    };

    QRectF rect;
    QRectF plot; ///< the lines, without their heads and the labels above and below
    qreal em = 0;
    qreal labelSize = 0;
    qreal laneSpacing = 0; ///< from line to line
    TimeAxis axis;
    qreal now = 0; ///< the place of the current time
    std::vector<Lane> lanes;
    std::vector<StateSegment> stateSegments;
    std::vector<Arrow> arrows; ///< by id
    std::vector<FoldedWait> foldedWaits;
    std::vector<QRectF> partitionBoxes; ///< around the lines that are cut off from the largest side
    std::vector<QPointF> commitMarks;
    std::vector<QPointF> deletionMarks;     ///< of entries that conflict
    std::vector<QLineF> leaderlessBrackets; ///< times without a leader
    std::vector<Label> labels;              ///< no two overlap

    /// Returns the height of an endpoint's line.
    [[nodiscard]] qreal y(NodeId id) const;
    /// Returns the drawn message that is nearest to a point; nullptr if none is near.
    [[nodiscard]] const Arrow *arrowAt(QPointF point) const;
    /// Returns the server or client whose name is at a point, or the message in flight.
    [[nodiscard]] Hit hitAt(QPointF point) const;
    /// Returns the box around a name or a message; empty for links and entries.
    [[nodiscard]] QRectF rectOf(const Hit &what) const;
    /// Returns the first and the last moment in sight.
    [[nodiscard]] std::pair<std::uint64_t, std::uint64_t> visibleMoments() const;
    /// Returns the anchor that keeps the diagram where it is.
    [[nodiscard]] DiagramWishes::Anchor anchor() const;
};

/// A time of a run, and how its diagram is to look.
struct DiagramSource {
    Timeline timeline;
    std::uint64_t moment = 0; ///< the last one up to the current time
    Instant now;
    bool showsFuture = false; ///< what has happened after the current time is drawn too, but pale
    DiagramWishes wishes = {};
};

/// Lays out the diagrams of one branch of a run. It keeps what the next frame can use again.
class DiagramMaker {
public:
    /// A diagram reaches between one and two times so many moments to each side. That bounds the
    /// cost of a frame.
    static constexpr std::uint64_t kMomentsAroundFocus = std::uint64_t{16} * Timeline::kChunk;

    /// em: the size of labels on the stage, in pixels.
    [[nodiscard]] Diagram make(const DiagramSource &source, const QRectF &rect, qreal em,
                               const Theme &theme);
    /// As diagramNotesAt().
    [[nodiscard]] const std::vector<DiagramNote> &notes(const Timeline &timeline,
                                                        std::uint64_t moment);

private:
    MessageHistory m_messageHistory;
    std::map<std::uint64_t, std::vector<DiagramNote>> m_notesByMoment;
};

/// view: of the current time. marks: the selection.
void paintDiagram(QPainter &painter, const Diagram &diagram, const ClusterView &view,
                  const Theme &theme, const PaintOptions &marks);

} // namespace flotilla
