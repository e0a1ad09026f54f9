#pragma once

#include "model/story/fact_parts.h"

#include <array>
#include <cstdint>
#include <string>

namespace flotilla::fact {

/// A client sends a command.
struct Sent {
    static constexpr const char *kName = "send";
    enum class Cause { New, Queued, Silence, NoLeader, AskedBefore };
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
    NodeId other = {};      ///< the server that was silent, knew no leader, or was asked before
    bool isRoutine = false; ///< it is the autopilot's

    static void fields(auto &it, auto &&visit)
    {
        visit("command", it.command);
        visit("to", it.to);
        visit("cause", it.cause);
        visit("obstacle", it.obstacle);
        visit("other", it.other);
        visit("routine", it.isRoutine);
    }
};

struct Redirected {
    static constexpr const char *kName = "redirect";

    NodeId client = {};
    NodeId leader = {};      ///< NodeId{} if it names none
    bool isOutdated = false; ///< that server does not lead any more
    bool isHandingOver = false;
    bool isLost = false; ///< the reply is dropped as it leaves

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("leader", it.leader);
        visit("outdated", it.isOutdated);
        visit("handingOver", it.isHandingOver);
        visit("lost", it.isLost);
    }
};

/// A leader knows a client's command already.
struct Repeated {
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
struct Read {
    static constexpr const char *kName = "read";
    enum class Way { Round, AtOnce, AfterCommit };
    friend constexpr auto namesOf(Way) { return std::array{"round", "atOnce", "afterCommit"}; }

    NodeId client = {};
    Excerpt command = {};
    Way way = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("command", it.command);
        visit("way", it.way);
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
    Excerpt value = {};          ///< of a read
    Duration took = {};          ///< 0 if that is not known
    bool hasMore = false;        ///< other commands are open
    std::uint64_t op = 0;        ///< the serial number of the command
    bool isInLongSeries = false; ///< So many commands follow each other that they are told briefly.

    static void fields(auto &it, auto &&visit)
    {
        visit("command", it.command);
        visit("result", it.result);
        visit("value", it.value);
        visit("took", it.took);
        visit("more", it.hasMore);
        visit("_op", it.op);
        visit("_long", it.isInLongSeries);
    }
};

} // namespace flotilla::fact
