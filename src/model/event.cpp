#include "model/event.h"

namespace flotilla {

EventBody::EventBody() = default;
EventBody::EventBody(const EventBody &other) = default;
EventBody::EventBody(EventBody &&other) noexcept = default;
EventBody &EventBody::operator=(const EventBody &other) = default;
EventBody &EventBody::operator=(EventBody &&other) noexcept = default;
EventBody::~EventBody() = default;

const char *dropReasonName(DropReason reason)
{
    switch (reason) {
    case DropReason::Loss:
    case DropReason::Closed:
    case DropReason::Unanswered:
        return "loss";
    case DropReason::Partition:
        return "partition";
    case DropReason::Crash:
        return "crash";
    case DropReason::User:
        return "user";
    }
    return "";
}

} // namespace flotilla
