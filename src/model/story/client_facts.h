#pragma once

#include "model/story/fact_parts.h"

#include <array>
#include <cstdint>
#include <string>

namespace flotilla::fact {

/// A client sends a command.
struct SentCommand {
    static constexpr const char *kName = "send";
    enum class Cause { New, Queued, AnswerTimeout, NoLeader, NamedLeaderTried };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"new", "queued", "silence", "noLeader", "askedBefore"};
    }
    enum class Obstacle { None, Down, Paused, Cut };
    friend constexpr auto namesOf(Obstacle) { return std::array{"none", "down", "paused", "cut"}; }

    Excerpt command = {};
    NodeId to = {};
    Cause cause = {};
    Obstacle obstacle = {};
    NodeId triedServer = {}; ///< the server that was silent, knew no leader, or was asked before
    bool isAutopilotCommand = false; ///< it is the autopilot's

    static void fields(auto &it, auto &&visit)
    {
        visit("command", it.command);
        visit("to", it.to);
        visit("cause", it.cause);
        visit("obstacle", it.obstacle);
        visit("other", it.triedServer);
        visit("routine", it.isAutopilotCommand);
    }
};

struct Redirected {
    static constexpr const char *kName = "redirect";

    NodeId client = {};
    NodeId leader = {};            ///< NodeId{} if it names none
    bool isLeaderOutdated = false; ///< that server does not lead any more
    bool isTransferringLeadership = false;
    bool isReplyDropped = false; ///< the reply is dropped as it leaves

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("leader", it.leader);
        visit("outdated", it.isLeaderOutdated);
        visit("handingOver", it.isTransferringLeadership);
        visit("lost", it.isReplyDropped);
    }
};

/// A leader knows a client's command already.
struct DuplicateCommand {
    static constexpr const char *kName = "repeat";

    NodeId client = {};
    Excerpt command = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("command", it.command);
    }
};

/// A leader takes a read that does not go through its log.
struct AcceptedRead {
    static constexpr const char *kName = "read";
    enum class Method { AfterHeartbeatRound, AtOnce, AfterCommit };
    friend constexpr auto namesOf(Method) { return std::array{"round", "atOnce", "afterCommit"}; }

    NodeId client = {};
    Excerpt command = {};
    Method method = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("command", it.command);
        visit("way", it.method);
    }
};

struct Answered {
    static constexpr const char *kName = "answer";
    enum class Kind { Done, Read, NoEffect, Unconfirmed };
    friend constexpr auto namesOf(Kind)
    {
        return std::array{"done", "read", "noEffect", "unconfirmed"};
    }

    Excerpt command = {};
    Kind result = {};
    Excerpt value = {};           ///< of a read
    Duration latency = {};        ///< 0 if that is not known
    bool hasMoreCommands = false; ///< other commands are open
    std::uint64_t op = 0;         ///< the serial number of the command
    bool isInLongSeries = false; ///< So many commands follow each other that they are told briefly.

    static void fields(auto &it, auto &&visit)
    {
        visit("command", it.command);
        visit("result", it.result);
        visit("value", it.value);
        visit("took", it.latency);
        visit("more", it.hasMoreCommands);
        visit("_op", it.op);
        visit("_long", it.isInLongSeries);
    }
};

} // namespace flotilla::fact
