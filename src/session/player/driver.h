#pragma once

#include <utility>

#include "session/player/autopilot.h"
#include "session/player/member_changes.h"
#include "session/player/runner.h"

#include <cstdint>
#include <optional>

namespace flotilla {

/// Moves a run's time, and applies the actions that do not come from the user: a script's, then the autopilot's.
/// It is a value, so a copy can continue in another branch.
///
/// The autopilot's crashes, cuts, repairs and commands are hashes of its seed. It needs Backend::engine().
class Driver {
public:
    Driver() = default;
    explicit Driver(Runner script) : m_script(std::move(script)) {}

    /// Handles the events before a time, at most so many, and counts them down. The call in which the script ends
    /// leaves the time there.
    Result<Done> advance(Backend &backend, Instant until, std::uint64_t &events);
    Result<Done> advance(Backend &backend, Instant until)
    {
        std::uint64_t events = kAllEvents;
        return advance(backend, until, events);
    }

    /// Returns nullptr if there is no script, or if it has ended.
    [[nodiscard]] Runner *script()
    {
        return m_script && !m_script->ending() ? &*m_script : nullptr;
    }
    [[nodiscard]] std::optional<Ending> ending() const
    {
        return m_script ? m_script->ending() : std::nullopt;
    }
    /// Returns nullptr if no script has a reader.
    [[nodiscard]] Lesson *lesson() { return m_script ? m_script->lesson() : nullptr; }

    /// As in Runner, also if the script has ended.
    bool takeAction(Backend &backend) { return m_script && m_script->takeAction(backend); }
    void watchPage(Backend &backend)
    {
        if (m_script)
            m_script->watchPage(backend);
    }

    /// If the autopilot is switched on, or gets another seed, it begins with its first fault.
    void setAutopilot(const Autopilot &autopilot, Instant now);
    [[nodiscard]] const Autopilot &autopilot() const { return m_autopilot; }
    /// Returns the time of the autopilot's next action; never if it is off.
    [[nodiscard]] Instant nextAction() const;

    /// Returns the user's changes of members, which advance() tends after each event.
    [[nodiscard]] MemberChanges &members() { return m_members; }
    /// Returns the driver for an earlier place of the run. It has no script and no autopilot.
    [[nodiscard]] Driver rewoundTo(const RunPlace &place) const;

private:
    struct Stream {
        Instant next = Instant::never();
        std::uint64_t count = 0;
    };
    [[nodiscard]] Duration faultPause() const;
    [[nodiscard]] Duration workPause() const;
    Result<Done> applyDueAction(Backend &backend, std::uint64_t &events);
    /// As Runner::advance(), and tends the changes of members after each event.
    Result<Done> playScript(Backend &backend, Instant until, std::uint64_t &events);
    Result<Done> tendMembers(Backend &backend);
    /// As passEvents(), and tends the changes of members after each event.
    Result<Done> pass(Backend &backend, Instant until, std::uint64_t &events);

    std::optional<Runner> m_script;
    Autopilot m_autopilot;
    bool m_isFlying = false; ///< the streams have begun
    Stream m_faults;
    Stream m_work;
    MemberChanges m_members;
};

} // namespace flotilla
