#include "core/message.h"

namespace flotilla {

const char *typeName(const Message &message)
{
    return std::visit([](const auto &body) { return std::decay_t<decltype(body)>::kName; },
                      message.body);
}

const std::array<MessageBody, std::variant_size_v<MessageBody>> &emptyMessages()
{
    static const auto all = []<std::size_t... kPlaces>(std::index_sequence<kPlaces...>)
    {
        return std::array{MessageBody(std::in_place_index<kPlaces>)...};
    }
    (std::make_index_sequence<std::variant_size_v<MessageBody>>());
    return all;
}

const MessageBody *emptyMessage(std::string_view typeName)
{
    for (const MessageBody &body : emptyMessages())
        if (std::visit([](const auto &message) { return message.kName; }, body) == typeName)
            return &body;
    return nullptr;
}

const char *outcomeName(Outcome outcome)
{
    switch (outcome) {
    case Outcome::Ok:
        return "ok";
    case Outcome::Fail:
        return "fail";
    case Outcome::Unknown:
        return "unknown";
    case Outcome::Redirect:
        return "redirect";
    }
    return "";
}

bool isOfLeader(const Message &message)
{
    return std::holds_alternative<AppendEntries>(message.body)
           || std::holds_alternative<InstallSnapshot>(message.body);
}

bool isHeartbeat(const Message &message)
{
    const auto *append = std::get_if<AppendEntries>(&message.body);
    return append && append->entries.empty();
}

bool isReply(const Message &message)
{
    return std::holds_alternative<RequestVoteReply>(message.body)
           || std::holds_alternative<AppendEntriesReply>(message.body)
           || std::holds_alternative<InstallSnapshotReply>(message.body)
           || std::holds_alternative<ClientReply>(message.body);
}

bool isPreVote(const Message &message)
{
    return std::visit(Overload{
                          [](const RequestVote &request) { return request.preVote; },
                          [](const RequestVoteReply &reply) { return reply.preVote; },
                          [](const auto &) { return false; },
                      },
                      message.body);
}

bool isRefusal(const Message &message)
{
    return std::visit(Overload{
                          [](const RequestVoteReply &reply) { return !reply.voteGranted; },
                          [](const AppendEntriesReply &reply) { return !reply.success; },
                          [](const InstallSnapshotReply &reply) { return !reply.success; },
                          [](const ClientReply &reply) { return reply.outcome != Outcome::Ok; },
                          [](const auto &) { return false; },
                      },
                      message.body);
}

} // namespace flotilla
