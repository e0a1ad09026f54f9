#include "practice/kinds/loss.h"

#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/wording.h"

#include <array>

namespace flotilla::practice {

Loss::Loss(Dice &dice, Grade grade, Variable variable, bool isUnsafe)
    : m_variable(variable), m_isUnsafe(isUnsafe)
{
    for (bool fits = false; !fits;) {
        m_position = drawPosition(dice, 5, byGrade(grade, 1U, 2U, 3U));
        m_leader = *m_position.leader();
        fits = variable < Variable::Log    ? drawVote(dice)
               : variable == Variable::Log ? drawLog(dice)
                                           : drawVolatile(dice);
    }
}

NodeSet Loss::leadersVoters(const Position &position)
{
    const NodeId leader = *position.leader();
    return position.where([&](const Replica &voter) {
        return voter.term == position[leader].term && voter.votedFor == leader;
    });
}

/// It is safe if the leader's other voters are a majority: they elect nobody else up to its term.
bool Loss::drawVote(Dice &dice)
{
    m_position.reboot(m_leader);
    m_leader = dice.oneOf(m_position.electable(m_position.all()));
    const NodeSet alsoReached = dice.someOf(m_position.all(), dice.between(0, 2));
    elect(m_position, dice, m_leader, alsoReached);
    m_server = dice.oneOf(leadersVoters(m_position) - only(m_leader));
    const unsigned term = m_position[m_leader].term;
    const NodeSet rivals = m_position.where([&](const Replica &r) { return r.term + 1 == term; });
    if (rivals.empty())
        return false;
    m_rival = m_position.newest(rivals);
    Position later = after();
    const bool isBlocked = leadersVoters(later).size() >= later.majority();
    const NodeSet votes = later.stand(m_rival, later.all());
    return votes.contains(m_server) && (m_isUnsafe ? votes.size() >= later.majority() : isBlocked);
}

/// The server has committed entries only, so the leader's matchIndex for it commits nothing more.
bool Loss::drawLog(Dice &dice)
{
    const unsigned committed = m_position[m_leader].commitIndex;
    m_server = dice.oneOf(m_position.all() - only(m_leader));
    const Replica &own = m_position[m_server];
    if (committed == 0 || committed != m_position.committed() || own.length() != committed
        || !own.has(m_position[m_leader].entry(committed)))
        return false;
    const Position later = after();
    const Fate fate(later, m_leader, committed);
    m_rival = later.newest(later.all() - later.holders(own.entry(committed)));
    return m_isUnsafe ? fate.overwriter().has_value() : fate.safeBy().has_value();
}

bool Loss::drawVolatile(Dice &dice)
{
    m_server = m_variable == Variable::MatchIndex ? m_leader
                                                  : dice.oneOf(m_position.all() - only(m_leader));
    return m_position[m_server].commitIndex > 0
           && m_position[m_leader].commitIndex == m_position.committed();
}

Position Loss::after() const
{
    Position later = m_position;
    later.reboot(m_server);
    Replica &own = later[m_server];
    if (m_variable == Variable::CurrentTerm)
        own.term = own.lastTerm();
    if (m_variable == Variable::Log)
        own.log.clear();
    else
        own.votedFor.reset();
    return later;
}

QString Loss::name() const
{
    constexpr std::array kNames{"votedFor",    "currentTerm", "log",
                                "commitIndex", "lastApplied", "matchIndex"};
    return QLatin1StringView(kNames.at(static_cast<std::size_t>(m_variable)));
}

QString Loss::words() const
{
    const QString server = serverName(m_server);
    switch (m_variable) {
    case Variable::VotedFor:
        return tr("%1 crashes, and restarts without its vote.").arg(server);
    case Variable::CurrentTerm:
        return tr("%1 crashes, and restarts without a vote, in the term of its last entry.")
            .arg(server);
    case Variable::Log:
        return tr("%1 crashes, and restarts with an empty log.").arg(server);
    case Variable::CommitIndex:
        return tr("%1 crashes, and restarts with commitIndex 0.").arg(server);
    case Variable::LastApplied:
        return tr("%1 crashes, and restarts with lastApplied 0 and an empty state machine.")
            .arg(server);
    case Variable::MatchIndex:
        return tr("%1 crashes, and restarts as a follower, without matchIndex and nextIndex.")
            .arg(server);
    }
    return {};
}

Feedback Loss::show(const QString &title, const QString &preface) const
{
    if (m_variable > Variable::Log)
        return showVolatile(title);
    const QString opening =
        paragraph({preface, words(), filled(tr("Then %1 starts an election."), m_rival)});
    return m_variable == Variable::Log ? showLog(title, opening) : showVote(title, opening);
}

Feedback Loss::showVote(const QString &title, const QString &opening) const
{
    const unsigned term = m_position[m_leader].term;
    Feedback feedback;
    feedback.reason = paragraph(
        {filled(tr("%1 has voted for %2 in term %3. After the restart it can vote again in that "
                   "term, for %4."),
                m_server, m_leader, term, m_rival),
         m_isUnsafe
             ? filled(tr("That gives %1 a majority, and the term has two leaders (§5.2)."), m_rival)
             : filled(tr("But %1 keep their votes and are a majority, so there is no second leader "
                         "(§5.2)."),
                      leadersVoters(after()))});
    feedback.watchButtonLabel = watchTry(m_rival);
    Demo demo(m_position, title);
    demo.add("run 1us"); // as part of the set-up, the rule would leave the preset on the disk
    demo.add(m_variable == Variable::VotedFor ? "set %1 rule.persistVote=off"
                                              : "set %1 rule.persistTerm=off",
             m_server);
    demo.say(opening, m_server);
    demo.add("crash %1\nrun 10ms\nrestart %1\ntimeout %2", m_server, m_rival);
    demo.add(m_isUnsafe ? "run until violation within 30ms\nexpect leaders 2"
                        : "run 21ms\nexpect leaders 1");
    demo.add("expect %1 votedFor=%2", m_server, m_rival);
    demo.say(feedback.reason, m_rival);
    feedback.scenario = demo.text();
    return feedback;
}

Feedback Loss::showLog(const QString &title, const QString &opening) const
{
    const Position later = after();
    const EntryKey entry = later[m_leader].entry(later.committed());
    Feedback feedback;
    feedback.reason = paragraph(
        {filled(tr("Entry %1 is committed. Without the copy of %2, it is on %3 of %4 servers."),
                entry.index, m_server, later.holders(entry).size(), later.size()),
         m_isUnsafe
             ? filled(tr("Now %1 can be elected without it, and overwrite it (§5.4)."), m_rival)
             : tr("That is still a majority, which votes for no server without it (§5.4).")});
    feedback.watchButtonLabel = watchTry(m_rival);
    // The safety monitor would end the run at once: a committed entry is on a minority.
    Demo demo(later, title, QStringLiteral("invariants=off"));
    demo.say(opening, m_server);
    demo.campaign(m_rival);
    if (m_isUnsafe)
        overwrite(demo, entry, feedback.reason);
    else
        demo.say(feedback.reason, m_rival);
    feedback.scenario = demo.text();
    return feedback;
}

/// A server keeps the entries up to its commitIndex, so those that know of the commit restart.
void Loss::overwrite(Demo &demo, EntryKey entry, const QString &reason) const
{
    const Replica rival = demo.position()[m_rival];
    const NodeSet knowing = demo.position().where(
        [&](const Replica &other) { return other.commitIndex > other.sharedWith(rival); });
    QStringList page{reason, tr("Now it appends an entry and replicates its log.")};
    knowing.forEach([&](NodeId id) {
        page << filled(tr("Meanwhile %1 restarts, which resets its commitIndex."), id);
    });
    demo.say(paragraph(page), m_rival);
    knowing.forEach([&](NodeId id) { demo.crash(id); });
    demo.restart(knowing);
    demo.propose(m_rival);
    demo.add("heartbeat %1\nrun until violation within 1s\nrun until quiet", m_rival);
    demo.say(filled(tr("Entry %1 of term %2 is deleted from every log, although it was committed."),
                    entry.index, entry.term));
}

Feedback Loss::showVolatile(const QString &title) const
{
    Feedback feedback;
    feedback.reason = paragraph(
        {tr("%1 is volatile state: every crash loses it (Figure 2).").arg(name()),
         m_server == m_leader
             ? tr("Each new leader starts it at 0, and learns it from the followers' replies.")
             : tr("The log is still there. The leader's next message tells the server what is "
                  "committed, and it applies those entries again.")});
    feedback.watchButtonLabel = filled(tr("Watch %1 restart"), m_server);
    Demo demo(m_position, title);
    demo.say(words(), m_server);
    demo.crash(m_server);
    demo.add("run 10ms");
    demo.restart(only(m_server));
    if (m_server == m_leader) {
        demo.campaign(m_leader);
        demo.propose(m_leader);
    }
    demo.copy(m_leader, m_server == m_leader ? m_position.all() : only(m_server));
    demo.add("expect %1 lastApplied>=%2", m_server, m_position.committed());
    demo.say(feedback.reason, m_server);
    feedback.scenario = demo.text();
    return feedback;
}

} // namespace flotilla::practice
