#include "mixing/generator.h"

#include <algorithm>

namespace flotilla::mixing {

std::vector<Generator::Move> Generator::hazardMoves()
{
    return {&Generator::askFromOutside, &Generator::askAgainFromOutside, &Generator::switchRule,
            &Generator::leadApart, &Generator::leadApart};
}

std::string Generator::ruleOff()
{
    const auto last = static_cast<std::int64_t>(kRules) - 1;
    // Most rules matter only in rare runs. These lead to violations soon.
    const Rule rule = m_dice.chance(0.5)
                          ? static_cast<Rule>(m_dice.between(0, last))
                          : m_dice.oneOf({Rule::UpToDate, Rule::UpToDate, Rule::Majority,
                                          Rule::OneVote, Rule::PrevLogTerm, Rule::KeepMatching,
                                          Rule::LastNewEntry, Rule::AckChecked, Rule::PersistTerm});
    return "rule." + std::string(ruleName(rule)) + "=off";
}

void Generator::switchRule()
{
    if (m_isSafe)
        return;
    std::string option = ruleOff();
    if (m_dice.chance(0.3))
        option.replace(option.find('=') + 1, std::string::npos, "on");
    add({"set", maybe(0.4, server()), option});
}

void Generator::injectFromOutside(std::uint64_t op)
{
    add({"inject", oneOf({leader(), leader(), server()}), "ClientRequest from=X1 client=X1",
         "op=" + std::to_string(op), "command=" + flotilla::quoted(m_outsideCommands.at(op))});
}

/// The program may have given up its open command.
void Generator::askFromOutside()
{
    const std::uint64_t last = m_outsideCommands.empty() ? 0 : m_outsideCommands.rbegin()->first;
    const std::uint64_t op = std::max(last, engine().lastOpOf(*engine().names().find("X1"))) + 1;
    const std::string unique = "o" + std::to_string(op);
    m_outsideCommands[op] =
        oneOf({"get x", "put x " + unique, "append x " + unique, "cas y 0 " + unique, unique});
    injectFromOutside(op);
    if (m_dice.chance(0.7))
        add({"run until client X1 done within 80ms"});
    if (m_dice.chance(0.5))
        askAgainFromOutside();
}

/// The program has not got the answer that its client in the run has; or an old request is late.
void Generator::askAgainFromOutside()
{
    if (m_outsideCommands.empty())
        return;
    if (m_dice.chance(0.5))
        work();
    passTime();
    auto sent = m_outsideCommands.rbegin();
    if (m_outsideCommands.size() > 1 && m_dice.chance(0.2))
        ++sent;
    injectFromOutside(sent->first);
}

/// A leader takes entries with some of the servers, then another server starts an election.
void Generator::leadApart()
{
    const std::string old = leader();
    const std::string rival = serverBut(old);
    add({"isolate", oneOf({rival, rival, old})});
    work();
    passTime();
    if (m_dice.chance(0.5))
        add({oneOf({"crash", "isolate", "compact"}), oneOf({old, old, server()})});
    if (m_dice.chance(0.3))
        crash();
    add({"heal", maybe(0.3, rival)});
    for (std::int64_t count = m_dice.between(1, 2); count > 0 && mayJump(); --count) {
        add({"timeout", rival});
        add({"run", millis(1, 40)});
    }
}

} // namespace flotilla::mixing
