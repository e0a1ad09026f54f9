#include "mixing/generator.h"

namespace flotilla::mixing {

std::vector<Generator::Move> Generator::lagMoves()
{
    return {&Generator::loseAnswer, &Generator::sendSnapshot, &Generator::transferToLaggard};
}

/// Drops the answer to a committed write, and usually keeps the client from getting another one.
void Generator::loseAnswer()
{
    add({"run until leader within 700ms"});
    const std::string who = client();
    add({"run until client", who, "done within 300ms"});
    add({"call", who, "put x", value(), "at=" + leader()});
    const Index next = highestCommitOf(engine().servers()).next();
    add({"run until committed", std::to_string(next.value), "within 200ms"});
    add({"drop type=ClientReply"});
    passTime();
    if (m_dice.chance(0.3))
        compact();
    for (std::int64_t count = m_dice.between(0, 3); count > 0; --count)
        add({oneOf({"crash", "crash", "isolate"}), oneOf({server(), leader()})});
    add({"run", millis(600, 2000)});
    add({"restart all"});
    add({"heal"});
}

/// Makes a server miss some entries, and returns its name. A leader also keeps entries that the
/// others never get.
std::string Generator::leaveBehind()
{
    add({"run until leader within 700ms"});
    std::string laggard = oneOf({server(), leader()});
    add({"isolate", laggard});
    for (std::int64_t count = m_dice.between(0, 3); count > 0; --count)
        add({"propose", laggard, "\"alone\""});
    outlastTimeouts();
    work();
    add({"run", millis(30, 120)});
    return laggard;
}

void Generator::sendSnapshot()
{
    add({"set keepEntries=0", "chunk=" + oneOf({"4", "16", "40", "16384"})});
    const std::string laggard = leaveBehind();
    add({"compact", leader()});
    for (std::size_t place = 0; place < engine().servers().size(); ++place)
        if (m_dice.chance(0.7))
            add({"compact", engine().servers()[place].name});
    if (m_dice.chance(0.3))
        add({"disk", laggard, "delay=" + oneOf({"1ms", "30ms", "300ms"}),
             maybe(0.3, "blocking=on")});
    add({"heal"});
    add({"run", millis(20, 200)});
    if (m_dice.chance(0.5))
        (this
             ->*m_dice.oneOf(
                 {&Generator::crash, &Generator::handleMessages, &Generator::compact}))();
    else
        add({"transfer", leader(), laggard});
    outlastTimeouts();
    add({"disk", laggard, "delay=0 blocking=off"});
}

void Generator::transferToLaggard()
{
    const std::string laggard = leaveBehind();
    if (m_dice.chance(0.5))
        add({"heal"});
    add({"transfer", leader(), laggard});
    outlastTimeouts();
    add({"heal"});
}

} // namespace flotilla::mixing
