#pragma once

#include "picture/layout.h"

#include <variant>

namespace flotilla {

struct MessageHit {
    std::uint32_t id = 0;
    bool operator==(const MessageHit &) const = default;
};

/// The direction on whose side of the link the point lies.
struct LinkHit {
    NodeId from;
    NodeId to;
    bool operator==(const LinkHit &) const = default;
};

/// An entry of a server's log. The server NodeId{} is leader_logs.db, and index 0 is the whole row.
struct EntryHit {
    NodeId server;
    Index index;
    bool operator==(const EntryHit &) const = default;
};

using Hit = std::variant<std::monostate, NodeId, MessageHit, LinkHit, EntryHit>;

/// What a user points at: a message before a server or client, and these before a link.
[[nodiscard]] Hit hit(const ClusterLayout &layout, const ClusterView &view, Instant at,
                      QPointF point);

/// The box around what is drawn of a server, a client, a message or one direction of a link, its
/// label left out; empty for an entry, and for what is not in the picture.
[[nodiscard]] QRectF figureOf(const ClusterLayout &layout, const ClusterView &view, Instant at,
                              const Hit &what);

} // namespace flotilla
