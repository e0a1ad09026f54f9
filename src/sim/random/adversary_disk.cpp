#include "sim/random/adversary.h"

#include "sim/checkpoint.h"

#include <algorithm>
#include <utility>

namespace flotilla::explore {

/// Chooses the disk options, and how likely each kind of disk fault is. A fault is enabled only if
/// `plan` or its starting state calls for it. The function has its own random generator, so it
/// takes no numbers from `m_dice`.
void Adversary::drawDisks(const Plan &plan)
{
    const auto startsDamaged = [](const RaftOptions &options) {
        return options.broken.contains(Rule::RefuseDamaged);
    };
    const bool damages = plan.from ? std::ranges::any_of(plan.from->state.options, startsDamaged)
                                   : startsDamaged(m_setup.options);
    const bool hasCache = plan.disks.flush > Duration{};
    Dice dice(hashOf(plan.seed, plan.profile, Draw::SaveDelay));
    if (damages)
        m_weights.damage = 4;
    if (hasCache)
        m_disks.push_back({{}, {.flush = plan.disks.flush}});
    if (hasCache || plan.disks.areDrawn || (plan.from && plan.from->state.usesDisks))
        m_weights.powerFailure = static_cast<int>(dice.between(1, 4));
    if (!plan.disks.areDrawn)
        return;
    m_weights.slowDisk = static_cast<int>(dice.between(0, 3));
    const Duration most = Duration::millis(dice.oneOf({1, 5, 15, 40}));
    m_disks.push_back({{}, {std::pair(Duration{most.micros / 4}, most), dice.chance(0.3)}});
}

/// Returns an action that gives a random server a new save delay, from zero to 500 ms, and turns
/// `blocking` on or off at random.
Action Adversary::slowDisk()
{
    const NodeId server = anyServer();
    const Duration most = Duration::millis(m_dice.oneOf({0, 0, 5, 100, 500}));
    return act::Disk{{server}, {std::pair(Duration{most.micros / 2}, most), m_dice.chance(0.5)}};
}

/// Returns a power failure: sometimes of all servers, otherwise of one server, preferably one that
/// is saving. Returns nothing if the chosen server is up and too many others are down already.
std::optional<Action> Adversary::powerFailure(const Engine &engine)
{
    if (m_dice.chance(0.15))
        return act::PowerFail{};
    NodeId chosen = anyServer();
    for (const ServerView &server : engine.servers())
        if (server.disk && server.disk->save && m_dice.chance(0.5))
            chosen = server.id;
    if (engine.server(chosen).up && !crash(engine, chosen))
        return std::nullopt;
    return act::PowerFail{{chosen}};
}

/// Returns an action that damages the intact file of a crashed server, or nothing if no server
/// qualifies. The server must have rule.refuseDamaged=off, or else it would refuse to restart. The
/// engine may refuse the action, for example if a snapshot has replaced the entries to be damaged.
std::optional<Action> Adversary::damage(const Engine &engine)
{
    using How = act::Damage::How;
    for (const ServerView &server : engine.servers()) {
        if (server.up || server.isDamaged()
            || !engine.optionsOf(server.id).broken.contains(Rule::RefuseDamaged))
            continue;
        const How how = m_dice.oneOf({How::Wipe, How::Tail, How::Tail, How::Entry});
        const std::uint32_t last = server.log.lastIndex().value;
        const auto count = static_cast<std::uint32_t>(m_dice.between(1, 4));
        if (how == How::Wipe || count > last)
            return act::Damage{server.id};
        return act::Damage{server.id, how, how == How::Tail ? count : last - count + 1};
    }
    return std::nullopt;
}

} // namespace flotilla::explore
