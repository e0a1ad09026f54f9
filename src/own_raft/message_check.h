#pragma once

namespace flotilla {

class Evidence;

/// Compares the fields of sent requests with the states of their senders. Call this before checking
/// the other rules, because it suppresses findings against a receiver that acts on a wrong field.
void checkRequestFields(Evidence &evidence);
/// Compares the replies that have arrived with the states of their senders, and reports requests
/// and replies that have changed in transit.
void checkRepliesAndTransit(Evidence &evidence);

} // namespace flotilla
