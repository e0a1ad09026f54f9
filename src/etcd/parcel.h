#pragma once

#include "etcd/wire_message.h"

#include <functional>

namespace flotilla {

/// A Raft message on its way between two members, which Flotilla has received and not yet passed on.
struct Parcel {
    WireMessage message;
    /// Sends it on, as it came. Returns false if its connection is gone.
    std::function<bool()> pass;
    /// Is called if it will never be passed on, and gives the sender the answer that it waits for.
    std::function<void()> refuse;
};

/// Gets what a proxy receives.
struct ParcelTaker {
    std::function<void(Parcel)> take;
    /// Bytes that cannot be read and are passed on untouched: where they were, and why.
    std::function<void(const std::string &)> misfit;
};

} // namespace flotilla
