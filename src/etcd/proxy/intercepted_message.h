#pragma once

#include "etcd/proxy/wire_message.h"

#include <functional>
#include <optional>

namespace flotilla {

/// A Raft message between two members that a proxy has received and not yet forwarded.
struct InterceptedMessage {
    WireMessage message;
    /// Forwards the message to its receiver. A result of false means that the message is lost,
    /// because its connection or stream has been closed.
    std::function<bool()> forward;
    /// Discards the message. If the sender is waiting for an HTTP response, it normally gets one
    /// that reports success. If `isLinkCut` is true or the message is a snapshot, the waiting
    /// sender sees a broken connection instead.
    std::function<void(bool isLinkCut)> discard;
};

/// Identifies the dialler: the process that has opened a connection to a member's proxy.
struct DiallerIdentity {
    std::uint16_t fromPort = 0;
    std::uint16_t toPort = 0;
    /// The dialler's etcd member id; 0 until an HTTP request on the connection names it.
    std::uint64_t memberId = 0;
    /// The server that has opened the connection; empty until it has been looked up. If the lookup
    /// finds no member, this holds a default NodeId, whose isServer() is false.
    std::optional<NodeId> server;
};

/// The callbacks through which a proxy hands over Raft messages and asks about cut links.
struct ProxyCallbacks {
    std::function<void(InterceptedMessage)> onMessage;
    /// Called when a Raft message or a stream's frame cannot be decoded, with a text that says
    /// where and why. The proxy forwards that request, or the rest of that stream, undecoded.
    std::function<void(const std::string &)> onDecodeError;
    /// Returns true if a cut link blocks the dialler's connection. The proxy asks this before it
    /// forwards a stream heartbeat, or a request without a Raft message. If `isStream` is true,
    /// only the link towards the dialler counts, because a stream's data flows in that direction.
    std::function<bool(DiallerIdentity &, bool isStream)> isLinkCut;
};

} // namespace flotilla
