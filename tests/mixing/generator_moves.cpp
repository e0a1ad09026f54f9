#include "mixing/generator.h"

#include <algorithm>

namespace flotilla::mixing {

namespace {

/// Some of these read like a call, and still change no value.
std::string plainCommand(const std::string &number)
{
    if (number.ends_with('1'))
        return "\"x=" + number + '"';
    if (number.ends_with('3')) // they differ only at their ends
        return "\"Deliver three parcels of books to the house number " + number + '"';
    if (number.ends_with('4'))
        return "\"会议改到第 " + number + " 号房间，请准时参加 🙂\"";
    return (number.ends_with('2') ? "\"set x " : "\"s") + number + '"';
}

} // namespace

std::vector<Generator::Move> Generator::moves()
{
    return {&Generator::work,           &Generator::read,          &Generator::workFromOutside,
            &Generator::setOptions,     &Generator::toggleOption,  &Generator::crash,
            &Generator::restart,        &Generator::pause,         &Generator::persist,
            &Generator::cutLinks,       &Generator::heal,          &Generator::changeNetwork,
            &Generator::handleMessages, &Generator::jump,          &Generator::transfer,
            &Generator::compact,        &Generator::changeMembers, &Generator::changeMembers,
            &Generator::overthrow,      &Generator::reelect,       &Generator::forge,
            &Generator::lookAround};
}

// Words

std::string Generator::server(const Fits &fits)
{
    std::vector<std::string> names;
    for (const ServerView &each : engine().servers())
        if (!fits || fits(each))
            names.push_back(each.name);
    if (names.empty())
        names = engine().names().servers;
    const auto last = static_cast<std::int64_t>(names.size()) - 1;
    return names[static_cast<std::size_t>(m_dice.between(0, last))];
}

std::string Generator::serverBut(const std::string &name)
{
    return server([&](const ServerView &each) { return each.name != name; });
}

/// Returns a leader of any term, or any server.
std::string Generator::leader()
{
    return server([](const ServerView &each) { return each.status.role == Role::Leader; });
}

std::string Generator::client()
{
    return "C" + number(1, 3);
}

std::string Generator::value()
{
    const std::string unique = "v" + number(1, 999);
    return m_dice.chance(0.1) ? R"("a \"b\"\n é )" + unique + '"' : unique;
}

std::string Generator::match()
{
    return oneOf({"from=" + server(), "from=" + leader(), "to=" + server(), "to=" + leader(),
                  "type="
                      + oneOf({"RequestVote", "RequestVoteReply", "AppendEntries",
                               "AppendEntriesReply", "InstallSnapshot", "TimeoutNow"}),
                  "success=" + onOff(), "max=" + number(1, 3)});
}

std::string Generator::traits()
{
    return oneOf({"delay=5ms..15ms loss=0 dup=0 reorder=0 longreorder=off", "delay=1ms",
                  "delay=1ms..80ms", "loss=0.15", "dup=0.2", "reorder=0.4",
                  "reorder=0.2 longreorder=on"});
}

// Time and work

void Generator::passTime()
{
    const std::string time = millis(1, m_dice.oneOf({5, 40, 40, 120, 400}));
    if (engine().links().isManual())
        add({oneOf({"deliver round", "deliver all rounds=3", "deliver " + match(), "net auto"})});
    for (const ServerView &each : engine().servers())
        if (engine().optionsOf(each.id).persist == Persist::Explicit && m_dice.chance(0.6))
            add({"persist", each.name});
    const std::uint64_t events = engine().turns();
    const bool isPlain = m_focus == Focus::None;
    if (isPlain && events % 7 == 0)
        add({"reseed", std::to_string(events)});
    const std::string range = isPlain && events % 3 == 0 ? "1us.." + time : time;
    add({oneOf({"run " + time, "run " + time, "run " + range, "step " + number(1, 12),
                (isPlain && events % 2 == 0
                     ? "measure m" + std::to_string(++m_measures)
                           + (events % 10 == 0 ? " until new leader" : " until followed")
                     : "run until quiet")
                    + " within " + time})});
}

void Generator::work()
{
    for (std::int64_t count = m_dice.between(1, 3); count > 0; --count) {
        const std::string key = oneOf({"x", "x", "y"});
        const std::string at = maybe(0.7, "at=" + leader());
        switch (m_dice.between(0, 6)) {
        case 0:
            add({"propose", oneOf({"leader", leader()}), "\"p" + number(1, 99) + '"'});
            break;
        case 1:
            add({"submit", client(), plainCommand(number(1, 99)), at});
            break;
        case 2:
            add({"call", client(), "append", key, value(), at});
            break;
        case 3:
            add({"call", client(), "cas", key, value(), oneOf({"0", "\"\""}), at});
            break;
        case 4:
            read();
            break;
        default:
            add({"call", client(), "put", key, value(), at});
        }
    }
}

void Generator::read()
{
    add({"call", client(), "get", oneOf({"x", "x", "y"}), maybe(0.9, "at=" + leader())});
}

/// As the port of an external client does it.
void Generator::workFromOutside()
{
    const NodeId outside = *engine().names().find("X1");
    const ClientView &view = engine().clients()[outside.value - NodeId::kFirstClient];
    const std::uint64_t op = engine().lastOpOf(outside) + (view.status.open ? 0 : 1);
    const std::string command =
        view.status.open ? view.command : oneOf({"get x", "put x o" + number(1, 999)});
    add({"inject", leader(), "ClientRequest from=X1 client=X1", "op=" + std::to_string(op),
         "command=" + quoted(command)});
}

// Options

void Generator::setOptions()
{
    add({"set", maybe(0.6, oneOf({server(), leader()})), option()});
}

/// An option changes and changes back, with lost messages before and in between.
void Generator::toggleOption()
{
    const std::string first = m_dice.chance(0.2) ? "pipeline=on inflight=1" : option();
    const std::string name = first.substr(0, first.find('=') + 1);
    std::string second = option();
    while (!second.starts_with(name) || second.starts_with(first.substr(0, first.find(' '))))
        second = option();
    const std::string who = maybe(0.5, leader());
    const std::string lossy = serverBut(leader());
    add({"set", who, first});
    add({"propose leader \"lost\""});
    add({"drop", "to=" + lossy});
    add({"set", who, second});
    add({"heartbeat leader"});
    add({"deliver", "to=" + lossy});
    add({"deliver", "from=" + lossy});
    add({"drop", "to=" + lossy});
    add({"set", who, first});
}

// Servers

void Generator::crash()
{
    const std::string who = oneOf({server(), leader()});
    add({"crash", who});
    if (m_dice.chance(0.2))
        add({"set", who, option()});
    if (m_dice.chance(0.5))
        add({oneOf({"restart", "restart", "rebuild"}), who});
}

void Generator::restart()
{
    const std::string down = server([](const ServerView &each) { return !each.up; });
    add({oneOf({"restart all", "restart " + down, "rebuild " + down})});
    add({"resume", server([](const ServerView &each) { return each.paused; })});
}

void Generator::pause()
{
    const std::string who = oneOf({server(), leader()});
    add({"pause", who});
    passTime();
    if (m_dice.chance(0.7))
        add({"resume", who});
}

void Generator::persist()
{
    const std::string who = server();
    add({"set", who, "persist=explicit"});
    work();
    passTime();
    add({oneOf({"compact", "persist"}), who});
    add({"crash", who});
    add({"set", who, "persist=implicit"});
    add({"restart", who});
}

void Generator::transfer()
{
    const std::string from = leader();
    add({"transfer", from, serverBut(from)});
    if (m_dice.chance(0.5))
        work();
}

void Generator::compact()
{
    add({"compact", oneOf({server(), leader()})});
}

void Generator::jump()
{
    add({oneOf({"heartbeat " + leader(), "advance " + millis(1, 200)})});
    if (mayJump())
        add({oneOf({"timeout " + server(), "timeout " + server(), "timers align", "timers spread",
                    "advance " + millis(1, 400) + " " + server(),
                    "settle rounds=" + number(1, 3)})});
}

void Generator::changeMembers()
{
    const std::size_t count = engine().servers().size();
    if (count < 7 && m_dice.chance(0.5)) // names sort in another order than they are created
        add({"create", std::string(1, static_cast<char>('Q' - count)),
             maybe(0.3, "connect=" + oneOf({"all", "none", server()}))});
    const auto isLost = [](const ServerSetup &each) { return each.isLost; };
    if (std::any_of(m_writer->begun().servers.begin(), m_writer->begun().servers.end(), isLost))
        return; // the others could come to need its vote
    if (m_dice.chance(0.25)) {
        add({"learner", oneOf({"add", "promote", "remove"}),
             server([](const ServerView &each) { return !each.voter; })});
        return;
    }
    NodeSet voters = engine().members().voters;
    for (std::int64_t changes = m_dice.oneOf({0, 1, 1, 2, 4}); changes > 0; --changes) {
        const NodeId id = *engine().names().find(server());
        voters.contains(id) && voters.size() > 1 ? voters.erase(id) : voters.insert(id);
    }
    std::string list;
    voters.forEach([&](NodeId id) { list += (list.empty() ? "" : ",") + engine().names().of(id); });
    add({"reconfig", leader(), "voters=" + list,
         maybe(0.2, "learners=" + oneOf({"none", server()}))});
    if (m_dice.chance(0.3))
        add({"set", "membership=" + oneOf({"joint", "single"})});
}

// Network

void Generator::cutLinks()
{
    const std::string one = oneOf({server(), leader()});
    const std::string other = serverBut(one);
    if (one == other)
        add({"link", "C1", one, oneOf({"up", "down"})});
    else
        add({oneOf(
            {"isolate " + one, "partition {" + one + "} {" + other + "}",
             "link " + one + " " + other + " down " + maybe(0.5, "oneway"),
             engine().servers().size() > 2 ? "partition {" + one + " " + other + "}" : "heal"})});
}

void Generator::heal()
{
    add({"heal", maybe(0.3, server())});
}

void Generator::changeNetwork()
{
    const std::string one = server();
    const std::string other = serverBut(one);
    if (one != other && m_dice.chance(0.4))
        add({"net", one, other, traits(), maybe(0.5, "oneway")});
    else
        add({"net", oneOf({traits(), traits(), "manual", "auto"})});
}

void Generator::handleMessages()
{
    add({oneOf({"drop " + match(), "drop all", "dup " + match(), "deliver " + match(),
                "delay " + match() + " by=" + millis(50, 1500)})});
}

// Several steps

/// A leader loses its majority without noticing. The next one takes a write, and the old one a read.
void Generator::overthrow()
{
    const std::string old = leader();
    add({"isolate", old});
    if (m_dice.chance(0.5))
        crash();
    if (m_dice.chance(0.5))
        setOptions();
    add({"run until leaders 2 within 500ms"});
    add({"call C1 put x", value(), "at=leader"});
    add({"run until client C1 done within 80ms"});
    add({"call C2 get x", "at=" + old});
}

/// A leader is elected again while messages of its earlier term are in flight. It gets their replies
/// after some of its new heartbeats, and while a read waits.
void Generator::reelect()
{
    const ServerView *led = leaderAmong(engine().servers());
    if (led == nullptr || !mayJump())
        return;
    const std::string who = led->name;
    const std::string oldTerm = "term=" + std::to_string(led->status.currentTerm.value);
    for (const std::string &text :
         {std::string("net manual"), "heartbeat " + who, "crash " + who, "restart " + who,
          "timeout " + who, std::string("deliver type=RequestVote"),
          std::string("deliver type=RequestVoteReply"), "deliver " + oldTerm,
          std::string("deliver type=AppendEntries"), std::string("deliver success=on")})
        add({text});
    for (std::int64_t count = m_dice.between(0, 6); count > 0; --count)
        add({"heartbeat", who});
    add({"call", client(), "get x", "at=" + who});
    add({"deliver type=ClientRequest"});
    add({"drop type=AppendEntries"});
    add({"deliver", "to=" + who});
    add({"net auto"});
}

/// Makes up a message with values near the true ones.
void Generator::forge()
{
    const std::string to = server();
    const std::string from = serverBut(to);
    if (m_isSafe || from == to)
        return;
    const Status &status = engine().server(*engine().names().find(to)).status;
    const auto near = [this](std::uint64_t truth) {
        const auto middle = static_cast<std::int64_t>(truth);
        return number(std::max<std::int64_t>(middle - 2, 1), middle + 3);
    };
    const auto index = [&] { return oneOf({"0", near(status.lastLogIndex.value), "1000000000"}); };
    const std::string term = near(status.currentTerm.value);
    const std::string last = oneOf({term, std::to_string(status.lastLogTerm.value)});
    const auto message = [this](Words words) {
        std::string text;
        for (const std::string &word : words)
            text += word + ' ';
        return text + maybe(0.3, "round=" + number(1, 9));
    };
    add({"inject", to,
         oneOf({"RequestVote lastLogIndex=" + index(), "RequestVoteReply voteGranted=on",
                "RequestVoteReply removed=on", "TimeoutNow",
                message({"AppendEntries", "prevLogIndex=" + index(), "prevLogTerm=" + last,
                         "entries=" + term + "," + term, "leaderCommit=" + index(),
                         maybe(0.3, "sessions=-," + from + "+" + to)}),
                message({"AppendEntriesReply", "success=" + onOff(), "matchIndex=" + index(),
                         maybe(0.5, "conflictIndex=" + index())}),
                message({"InstallSnapshot", "lastIncludedIndex=" + index(),
                         "lastIncludedTerm=" + last, "done=on"}),
                message({"InstallSnapshotReply", "success=" + onOff(), "matchIndex=" + index()})}),
         "from=" + from, "term=" + term});
}

/// The commands that only look, or are for people.
void Generator::lookAround()
{
    const ServerView &first = engine().servers().front();
    add({oneOf({"query " + server(), "mark m" + std::to_string(engine().recording().size()),
                "expect not leaders 15", "expect safe " + server(), "expect sync", "say \"A page\"",
                m_measures % 2 == 0 ? "bookmark \"Here\"" : "bookmark \"Here\" # here",
                "speed " + oneOf({"max", "1/50"}),
                "look "
                    + oneOf({"log", "ledger", "clients", "rules", "safety", "rule.noop", "votes",
                             "entry.2", m_measures % 2 == 0 ? "circle" : "luck"})})});
    if (!engine().clients().empty())
        add({"expect not client", engine().clients().back().name, "value=\"never written\""});
    if (m_focus != Focus::Hazards && engine().recording().size() % 4 == 1)
        add({"set clientTimeout=" + oneOf({"65ms", "200ms", "700ms"})});
    if (engine().recording().size() % 3 == 0) {
        add({"say \"A question\""});
        add({"ask \"Who?\"", oneOf({R"("a" right="b" because="why")", "server state=Leader",
                                    "whether leaders 1"})});
    }
    if (first.up && m_isSafe && !m_losesState && m_dice.chance(0.3)) {
        add({"try \"Crash it\" until", first.name, "up=off within 1s"});
        add({"answer crash", first.name});
    }
}

} // namespace flotilla::mixing
