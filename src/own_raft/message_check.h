#pragma once

namespace flotilla {

class Evidence;

/// Compares the fields of sent requests with the states of their senders. If a wrong field counts
/// as a fault, most findings at the receiver's `Handler` step are suppressed. So call this before
/// checking the receivers' steps.
void checkRequestFields(Evidence &evidence);
/// Compares replies that have arrived with the states of their senders, unless another locked
/// section may have changed that state during the handler. Also reports messages that have changed
/// in transit, or else labgob's warning about an unexported field.
void checkRepliesAndTransit(Evidence &evidence);

} // namespace flotilla
