#include "mixing/generator.h"

namespace flotilla::mixing {

std::vector<Generator::Move> Generator::stallMoves()
{
    return {&Generator::pauseLong, &Generator::blockBySave, &Generator::holdMessages,
            &Generator::slowDown, &Generator::electSlowly};
}

/// Lets a time pass that is about as long as an election timeout, or several times as long.
void Generator::outlastTimeouts()
{
    add({"run", oneOf({millis(100, 350), millis(300, 1200)})});
}

/// Makes a server wait for answers, which the following fault may keep from it.
void Generator::beginWait()
{
    add({"set", oneOf({"checkQuorum=on", "checkQuorum=on", "joinTimeout=200ms"})});
    add({"run until leader within 700ms"});
    if (m_dice.chance(0.2))
        add({"timeout", server()});
    else
        (this
             ->*m_dice.oneOf(
                 {&Generator::work, &Generator::changeMembers, &Generator::transfer}))();
    add({"step", number(0, 6)});
}

void Generator::pauseLong()
{
    beginWait();
    const std::string who = oneOf({server(), leader(), leader()});
    add({"pause", who});
    outlastTimeouts();
    add({"resume", who});
}

void Generator::blockBySave()
{
    const std::string who = maybe(0.8, oneOf({server(), leader(), leader()}));
    beginWait();
    add({"disk", who, "delay=" + oneOf({"30ms", "120ms", "100ms..700ms"}), "blocking=on"});
    work();
    outlastTimeouts();
    if (m_dice.chance(0.8))
        add({"disk", who, oneOf({"delay=0 blocking=off", "delay=0", "blocking=off"})});
}

void Generator::holdMessages()
{
    beginWait();
    add({"net manual"});
    outlastTimeouts();
    add({"net auto"});
}

void Generator::slowDown()
{
    const std::string verb = oneOf({"net", "net", "disk"});
    add({verb, "delay=" + oneOf({"200ms", "50ms..400ms"})});
    if (m_dice.chance(0.5)) {
        crash();
        crash();
        restart();
    }
    outlastTimeouts();
    add({verb, verb == "net" ? "delay=5ms..15ms" : "delay=0"});
}

/// Starts elections in which votes wait for slow saves, and crashes servers before or after a save.
void Generator::electSlowly()
{
    const auto hasVoted = [](const ServerView &each) { return each.up && each.status.votedFor; };
    const auto isSaving = [](const ServerView &each) { return each.disk && each.disk->save; };
    const std::string who = maybe(0.5, server());
    add({"disk", who, "delay=" + oneOf({"5ms", "20ms", "130ms", "400ms", "10ms..300ms"}),
         "blocking=" + onOff(0.3)});
    if (m_dice.chance(0.5))
        add({oneOf({"crash", "isolate"}), leader()});
    for (std::int64_t count = m_dice.between(1, 4); count > 0; --count) {
        add({"timeout", server()});
        add({"run", oneOf({millis(1, 15), millis(10, 50), millis(100, 450)})});
        const std::string voter = oneOf({server(isSaving), server(hasVoted)});
        if (m_dice.chance(0.6) && add({oneOf({"crash", "crash", "powerfail"}), voter}))
            add({"restart", voter});
    }
    outlastTimeouts();
    add({"restart all"});
    add({"heal"});
    if (m_dice.chance(0.8))
        add({"disk", who, "delay=0 blocking=off"});
}

} // namespace flotilla::mixing
