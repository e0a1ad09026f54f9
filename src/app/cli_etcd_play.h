#pragma once

#include <utility>

#include "etcd/etcd_cluster.h"
#include "scenario/check.h"
#include "scenario/script.h"

#include <functional>

namespace flotilla {

/// Plays a scenario on real members, in real time.
class EtcdPlay {
public:
    /// began: is called when clients can connect. note: with every line, before it is played.
    EtcdPlay(const Script &script, EtcdCluster &cluster, std::function<void()> began,
             std::function<void(const Statement &)> note)
        : m_script(script), m_cluster(cluster), m_began(std::move(began)), m_note(std::move(note))
    {
    }

    /// Error: the line that failed, as FILE:LINE: what was got and what was expected.
    Result<Done> play();

private:
    Result<Done> begin();
    Result<Done> play(std::size_t place);
    Result<Done> act(const line::Do &what);
    Result<Done> settle();
    Result<Done> runUntil(const Condition &condition, Duration within);
    /// Lets the cluster run until it holds, or for that long. Returns whether it holds.
    bool wait(Duration most, const std::function<bool()> &holds);

    const Script &m_script;
    EtcdCluster &m_cluster;
    std::function<void()> m_began;
    std::function<void(const Statement &)> m_note;
    SentMarks m_marks;
};

} // namespace flotilla
