#pragma once

namespace flotilla {

class Evidence;

/// Compares the fields of sent requests with the states of their senders. A receiver is not to
/// blame for acting on a faulty request, so this function may suppress findings at its `Handler`
/// step. Call it before checking the receivers' steps.
void checkRequestFields(Evidence &evidence);
/// Looks for replies that contradict the state of their sender, and for messages that have changed
/// in transit. If no changed message is reported, looks in the test's output for a warning from
/// labgob, the MIT labs' encoder, about an unexported field.
void checkRepliesAndTransit(Evidence &evidence);

} // namespace flotilla
