#include "mixing/generator.h"

namespace flotilla::mixing {

Generator::Generator(std::uint64_t seed, Focus focus)
    : m_dice(seed), m_focus(focus), m_isSafe(m_dice.chance(focus == Focus::Hazards ? 0.35
                                                           : focus == Focus::Disks ? 0.95
                                                                                   : 0.8)),
      m_usesLeases(m_dice.chance(0.35)),
      m_usesDisks(focus == Focus::Disks || (focus == Focus::Hazards && m_dice.chance(0.5)))
{
    for (const Move move : moves())
        m_moves.insert(m_moves.end(), m_dice.oneOf<std::size_t>({0, 0, 1, 1, 4}), move);
    for (const Move move : {&Generator::work, &Generator::restart, &Generator::heal})
        m_moves.insert(m_moves.end(), 2, move);
    if (focus == Focus::Hazards) {
        std::erase(m_moves, &Generator::workFromOutside); // it numbers its commands on its own
        for (const Move move : hazardMoves())
            m_moves.insert(m_moves.end(), m_dice.oneOf<std::size_t>({1, 3, 5}), move);
    }
    if (focus == Focus::Stalls || focus == Focus::Lags)
        for (const Move move : focus == Focus::Stalls ? stallMoves() : lagMoves())
            m_moves.insert(m_moves.end(), m_dice.oneOf<std::size_t>({1, 3, 6}), move);
    if (!m_usesDisks)
        return;
    m_losesState = m_dice.chance(focus == Focus::Hazards ? 0.7 : m_isSafe ? 0.15 : 0.5);
    for (const Move move : diskMoves())
        m_moves.insert(m_moves.end(), m_dice.oneOf<std::size_t>({2, 4, 6}), move);
}

bool Generator::add(Words words)
{
    std::string text;
    for (const std::string &word : words)
        text += (text.empty() || word.empty() ? "" : " ") + word;
    return m_writer->add(text);
}

std::string Generator::maybe(double share, const std::string &text)
{
    return m_dice.chance(share) ? text : std::string();
}

std::string Generator::number(std::int64_t low, std::int64_t high)
{
    return std::to_string(m_dice.between(low, high));
}

std::string Generator::millis(std::int64_t low, std::int64_t high)
{
    return number(low, high) + "ms";
}

std::string Generator::onOff(double share)
{
    return m_dice.chance(share) ? "on" : "off";
}

/// Returns options that go together: a lease needs check-quorum.
std::string Generator::leaseOption()
{
    if (m_usesLeases && m_dice.chance(0.6))
        return "read=lease checkQuorum=on";
    const std::string read = oneOf({"read=log", "read=index", "read=index"});
    return read + " checkQuorum=" + onOff();
}

std::string Generator::option()
{
    if (!m_isSafe && m_dice.chance(0.3)) {
        const auto rule = static_cast<Rule>(m_dice.between(
            0, static_cast<std::int64_t>(Rule::RefuseDamaged) - 1)); // damageFile() has that
        return "rule." + std::string(ruleName(rule)) + "=" + onOff(0.2);
    }
    const std::string timeout = "electionTimeout=" + oneOf({"150..300", "70..120", "600..900"});
    return oneOf({timeout,
                  timeout,
                  leaseOption(),
                  leaseOption(),
                  "heartbeat=" + millis(30, 90),
                  "noop=" + onOff(0.7),
                  "replicate=" + oneOf({"eager", "heartbeat"}),
                  "maxEntries=" + oneOf({"1", "2", "64"}),
                  "splitTerms=" + onOff(),
                  "persist=" + oneOf({"implicit", "implicit", "explicit"}),
                  "preVote=" + onOff(),
                  "pipeline=" + onOff(0.7),
                  "pipeline=on inflight=" + oneOf({"1", "1", "2", "8"}),
                  "compactAfter=" + oneOf({"0", "1", "3", "8"}),
                  "keepEntries=" + oneOf({"0", "0", "2", "100"}),
                  "chunk=" + oneOf({"40", "100", "16384"}),
                  "membership=" + oneOf({"joint", "single"}),
                  "joinTimeout=" + oneOf({"0", "200ms", "30s"}),
                  "snapshotCatchUp=" + onOff(0.7),
                  "quietWhenRemoved=" + onOff(0.7)});
}

std::string Generator::clientOptions()
{
    if (m_focus == Focus::Hazards) // its listed seeds keep their runs
        return {};
    return oneOf(
        {"", "retry=next", "retry=all", "retry=twice", "retry=twice timeout=" + millis(20, 800)});
}

void Generator::writeSetUp(ScenarioWriter &writer)
{
    m_writer = &writer;
    const auto servers = m_dice.oneOf<std::int64_t>({1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 7});
    std::string names;
    for (std::int64_t i = 1; i <= servers; ++i)
        names += (i == 1 ? "S" : " S") + std::to_string(i);
    add({"engine", "builtin"});
    add({"title", "\"Mixed\""});
    add({"cluster", names, maybe(servers > 3 ? 0.3 : 0, "voters=S1,S2,S3"),
         maybe(0.05, oneOf({"links=up", "links=down"})), "seed=" + number(1, 1'000'000),
         leaseOption()});
    for (std::int64_t count = m_dice.between(0, 10); count > 0; --count)
        add({"set", maybe(0.25, "S" + number(1, servers)), option()});
    if (m_focus == Focus::Hazards && !m_isSafe)
        for (std::int64_t count = m_dice.between(1, 3); count > 0; --count)
            add({"set", maybe(0.25, "S" + number(1, servers)), ruleOff()});
    if (m_dice.chance(0.3))
        writePresets(servers);
    for (const char *name : {"C1", "C2", "C3"})
        add({"client", name, maybe(0.5, "at=S" + number(1, servers)), clientOptions()});
    add({"client", "X1", "outside"});
}

/// The logs are beginnings of one log, and all have its committed entries. Unless the run is safe,
/// each server has a snapshot of its own.
void Generator::writePresets(std::int64_t servers)
{
    const auto drawIndex = [this] { return m_dice.oneOf<std::int64_t>({0, 0, 5, 128, 1 << 30}); };
    std::int64_t before = drawIndex();
    const bool isLed = m_dice.chance(0.4);
    if (before > 0 && m_dice.chance(0.5)) // a ledger may end before the snapshots do
        add({"ledger", "log=1", "values=\"old\"", "sessions=-", "from=1", "leaderTerms=1"});
    for (std::int64_t i = 1; i <= servers; ++i) {
        const std::string name = "S" + std::to_string(i);
        if (i == 3 && m_dice.chance(0.2)) {
            const bool hasRest = m_focus == Focus::Hazards && before == 0;
            add({"preset", name,
                 hasRest ? R"(disk=damaged log=1 values="put y 0" sessions=C2.1)" : "disk=lost",
                 "term=2"});
            continue;
        }
        before = m_isSafe ? before : drawIndex();
        const std::string snapshot = "snapshot=1." + std::to_string(before)
                                     + R"( logHash=7 holds="put x 0" answered=C1.3 answers="ok")";
        const bool isWhole = i == 1 || m_dice.chance(0.5);
        add({"preset", name, "term=2", before > 0 ? snapshot : "",
             isWhole ? R"(log=1,2 values="put y 0","b" sessions=C2.1,-)"
                     : R"(log=1 values="put y 0" sessions=C2.1)",
             maybe(0.3, "commit=" + std::to_string(before + 1)), isLed ? "votedFor=S1" : "",
             isLed && i == 1 ? "state=Leader" : ""});
    }
}

void Generator::writeMoves(ScenarioWriter &writer, int count)
{
    m_writer = &writer;
    add({"set invariants=on"});
    if (m_usesDisks)
        add({"disk", "delay=" + oneOf({"0..2ms", "1ms..10ms", "5ms..30ms"}),
             maybe(0.25, "blocking=on"),
             maybe(m_losesState ? 0.7 : 0, "flush=" + millis(20, 400))});
    if (m_dice.chance(0.7))
        add({"run until leader within 700ms"});
    for (; count > 0; --count) {
        const auto last = static_cast<std::int64_t>(m_moves.size()) - 1;
        (this->*m_moves[static_cast<std::size_t>(m_dice.between(0, last))])();
        if (m_dice.chance(0.7))
            passTime();
    }
}

void Generator::writeEnd(ScenarioWriter &writer)
{
    m_writer = &writer;
    for (const ServerView &each : engine().servers())
        add({"crash", each.name});
    add({"end"});
}

} // namespace flotilla::mixing
