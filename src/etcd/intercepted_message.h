#pragma once

#include "etcd/wire_message.h"

#include <functional>
#include <optional>

namespace flotilla {

/// A Raft message on its way between two members, which Flotilla has received and not yet passed on.
struct InterceptedMessage {
    WireMessage message;
    /// Sends it on, as it came. Returns false if its connection is gone.
    std::function<bool()> forward;
    /// Is called if it will never be passed on, and gives the sender the answer that it waits for. isCut: the
    /// sender sees a broken connection instead.
    std::function<void(bool isLinkCut)> discard;
};

/// Who has opened a connection to a member.
struct DiallerIdentity {
    std::uint16_t fromPort = 0;
    std::uint16_t toPort = 0;
    std::uint64_t memberId = 0;   ///< as its request says; 0: it does not
    std::optional<NodeId> server; ///< once it was looked up; no server's id: it is no member
};

/// Gets what a proxy receives.
struct ProxyCallbacks {
    std::function<void(InterceptedMessage)> onMessage;
    /// Bytes that cannot be read and are passed on untouched: where they were, and why.
    std::function<void(const std::string &)> onDecodeError;
    /// Returns true if a cut link keeps bytes other than Raft messages from passing. isStream: they only flow to the
    /// dialler.
    std::function<bool(DiallerIdentity &, bool isStream)> isLinkCut;
};

} // namespace flotilla
