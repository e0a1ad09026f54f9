#pragma once

#include "explain/argument.h"
#include "model/real_parts.h"
#include "picture/hit.h"
#include "picture/link_signs.h"

#include <QPainter>
#include <QStringList>

#include <optional>

namespace flotilla {

class Stamps;

/// An entry or a row of the logs, as in EntryHit.
struct MarkedEntry {
    std::optional<NodeId> server; ///< empty if nothing is marked
    Index index;
};

/// The marks of the logs that appear only at some times.
struct PassingMarks {
    bool nextIndex = false;
    bool compared = false;
    bool onDisk = false;
    bool inCache = false;
    bool slowSaves = false;
};

/// What of the user's doings shows in a picture.
struct PaintOptions {
    Changes changed;                   ///< what changed a moment ago
    std::optional<NodeId> hovered;     ///< a server or a client
    std::optional<NodeId> focused;     ///< likewise
    std::optional<std::uint32_t> hoveredMessage;
    std::optional<std::uint32_t> focusedMessage;
    std::optional<LinkHit> hoveredLink; ///< one direction
    std::optional<LinkHit> focusedLink;
    MarkedEntry hoveredEntry;
    MarkedEntry focusedEntry;
    bool showsIndexes = false; ///< the leader's nextIndex and matchIndex
    std::vector<NodeId> lit;                ///< endpoints that a chain of causes went through
    std::vector<std::uint32_t> litMessages; ///< by id
    std::optional<LinkHit> litLink;         ///< both of its directions
    Argument argument;
    std::vector<Hit> picked;                ///< servers and entries of a student's answer
    Hit asked;                              ///< the entry that a question is about
    /// For a question: all entries look alike, and leader_logs.db and the values are left out.
    bool hidesCommits = false;
    bool hidesReach = false; ///< likewise: who can reach a majority
    bool hidesRoles = false; ///< For an exercise: the words "follower" and "leader" are left out.
    bool hidesOutcome = false; ///< for a prediction: the signs that tell what will happen
    QStringList timeouts;    ///< by server: those that a question gives, such as "150 ms"
    std::vector<QRectF> buttons; ///< that lie on the picture; its texts keep clear of them
    RealParts real;              ///< only on the screen, and only for the live run
    /// For an animation: the marks that any of its frames has. The legend then lists those in each
    /// frame, so that its words do not change.
    std::optional<PassingMarks> fixedLegend;
    /// The part that is painted again, in the layout's coordinates; empty: all. The caller clips.
    QRegion exposed;

    /// False if nothing within a box has to be drawn.
    [[nodiscard]] bool exposes(const QRectF &box) const
    {
        return exposed.isEmpty() || exposed.intersects(box.toAlignedRect());
    }
};

// The circle in two parts. The first changes seldom, so it can be kept as an image.

/// The paper, the links and the sides of a partition.
void paintGround(QPainter &painter, const ClusterView &view, const Theme &theme,
                 const ClusterLayout &layout, const PaintOptions &options = {});
/// Servers, clients, messages and all words. stamps: where their figures are kept for the next
/// frame; null: all are drawn as vectors. signs: of the links, if they have been placed before.
void paintMoving(QPainter &painter, const ClusterView &view, Instant at, const Theme &theme,
                 const ClusterLayout &layout, const PaintOptions &options = {},
                 Stamps *stamps = nullptr, const std::vector<LinkSign> *signs = nullptr);

} // namespace flotilla
