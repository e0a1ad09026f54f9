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
    /// For Cause::NamedLeaderTried: the leader that a redirect has named, but that the client has
    /// already tried. For other retries: the server that the client asked last.
    NodeId triedServer = {};
    /// For Cause::NamedLeaderTried: true if this command has timed out twice at `triedServer`.
    bool hasTimedOutTwice = false;
    /// True if an action of the autopilot has directly caused this sending; false for a retry.
    bool isAutopilotCommand = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("command", it.command);
        visit("to", it.to);
        visit("cause", it.cause);
        visit("obstacle", it.obstacle);
        visit("other", it.triedServer);
        visit("_twice", it.hasTimedOutTwice);
        visit("routine", it.isAutopilotCommand);
    }
};

/// A server declines a client's command, and may name a leader to ask instead.
struct Redirected {
    static constexpr const char *kName = "redirect";

    NodeId client = {};
    /// The leader named in the reply; NodeId{} if the reply names none.
    NodeId leader = {};
    bool isLeaderOutdated = false; ///< True if the named server is no longer leader.
    bool isTransferringLeadership = false;
    bool isReplyDropped = false; ///< True if the reply is dropped as soon as it is sent.

    static void fields(auto &it, auto &&visit)
    {
        visit("client", it.client);
        visit("leader", it.leader);
        visit("outdated", it.isLeaderOutdated);
        visit("handingOver", it.isTransferringLeadership);
        visit("lost", it.isReplyDropped);
    }
};

/// A leader recognises a client's command as a duplicate, and does not append it.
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

/// A leader accepts a read request that it serves without a log entry.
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

/// A client gets the result of its command.
struct Answered {
    static constexpr const char *kName = "answer";
    enum class Kind { Done, Read, NoEffect, Unconfirmed };
    friend constexpr auto namesOf(Kind)
    {
        return std::array{"done", "read", "noEffect", "unconfirmed"};
    }

    Excerpt command = {};
    Kind result = {};
    Excerpt value = {};    ///< The value that a read has returned.
    Duration latency = {}; ///< The time from first sending the command to its result; 0 if unknown.
    /// True if some client is still waiting for the answer to another command, from a server that
    /// can give it (see Chronicler::hasOpenCommand()).
    bool hasMoreCommands = false;
    std::uint64_t op = 0; ///< The command's serial number.
    /// True if the command counts as part of a long series, which the story tells more briefly (see
    /// Chronicler::isLongCommandSeries()).
    bool isInLongSeries = false;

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
