#include "core/state_machine.h"

namespace flotilla {

std::string StateMachine::apply(Index at, const Entry &entry)
{
    if (!entry.fromClient())
        return {};
    const auto call = callIn(entry.command->text);
    std::string answer = call ? values.apply(*call, entry.command) : std::to_string(at.value);
    Session &session = sessions[entry.command->client];
    if (entry.command->op > session.op) {
        session.op = entry.command->op;
        session.answer = answer;
    }
    return answer;
}

} // namespace flotilla
