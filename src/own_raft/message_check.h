#pragma once

namespace flotilla {

class Evidence;

/// Compares the fields of sent requests with the states of their senders. If a wrong field misleads
/// the receiver, most findings about the receiver's reaction are suppressed. So call this before
/// checking the receivers' steps.
void checkRequestFields(Evidence &evidence);
/// Compares the replies that have arrived with the states of their senders, and reports requests
/// and replies that have changed in transit.
void checkRepliesAndTransit(Evidence &evidence);

} // namespace flotilla
