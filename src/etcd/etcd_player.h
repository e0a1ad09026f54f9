#pragma once

#include <utility>

#include "etcd/etcd_cluster.h"
#include "player/check.h"
#include "scenario/script.h"

#include <deque>
#include <functional>

namespace flotilla {

/// Plays a scenario on real members that have begun. It never waits: goOn() is called again and again.
class EtcdPlayer {
public:
    /// What happens with the next line.
    enum class Cue {
        Wait, ///< not yet
        Play,
        Reader ///< it is a task, and the reader does it
    };
    struct Hooks {
        std::function<Cue(const Statement &)> begins;
        std::function<void(const Statement &)> ended;
        std::function<void()> needsTime; ///< a line lets time pass, maybe after a step
    };

    EtcdPlayer(Script script, EtcdCluster &cluster, Hooks hooks);

    /// Plays as many lines as are due. An error names the line that failed, and ends the script.
    Result<Done> goOn();
    /// Notes whether the awaited condition is met. To be called after each event.
    void look();
    /// Gives the answers of the current task.
    void help();
    [[nodiscard]] bool isFinished() const { return m_next >= m_script.statements.size(); }

private:
    Result<Done> begin(const Statement &statement, Cue cue);
    /// Returns true if the current line is done.
    Result<bool> play();
    Result<Done> act(const line::Do &what);

    Script m_script;
    EtcdCluster &m_cluster;
    Hooks m_hooks;
    SentMarks m_marks;
    std::size_t m_next = 0;
    // What is left of the current line:
    bool m_hasBegun = false;
    std::deque<line::Do> m_actions;
    std::uint64_t m_steps = 0;
    const Condition *m_awaited = nullptr;
    Instant m_since;
    Instant m_end;
};

} // namespace flotilla
