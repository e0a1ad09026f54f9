#include "formats/scenario/parser.h"

#include <algorithm>
#include <span>
#include <utility>

namespace flotilla {

namespace {

using LineBody = decltype(Statement::what);

/// Returns the action of a line, or nullptr if the line has no action.
line::Do *actionOfLine(LineBody &body)
{
    auto *answer = std::get_if<line::Answer>(&body);
    return answer ? &answer->act : std::get_if<line::Do>(&body);
}

std::span<Condition> conditionsOfLine(LineBody &body)
{
    return std::visit<std::span<Condition>>(
        Overload{
            [](line::Expect &expect) { return std::span(&expect.condition, 1); },
            [](line::RunUntil &until) { return std::span(&until.condition, 1); },
            [](line::Try &task) { return std::span(&task.until.condition, 1); },
            [](line::Goal &goal) { return std::span(&goal.condition, 1); },
            [](line::Ask &ask) { return std::span(ask.conditions); },
            [](auto &) { return std::span<Condition>(); },
        },
        body);
}

/// Builds the statement for a line that uses the word `leader`. `bodies` has one parse result per
/// server, each assuming that this server is the leader. The returned statement chooses among them
/// when it is played. `joined` is a copy of a successful result, and serves as the starting point.
LineBody mergeLeaderVariants(LineBody joined, std::vector<Result<LineBody>> &bodies, LeaderRef who)
{
    if (auto *query = std::get_if<line::Query>(&joined))
        query->leader = who;
    if (line::Do *act = actionOfLine(joined)) {
        act->leader = who;
        for (auto &body : bodies)
            act->byLeader.push_back(body ? Result<Action>(actionOfLine(*body)->action)
                                         : body.error());
    }
    // Replace each condition by an OfLeader that holds its variant for each possible leader. If the
    // line is invalid for some leader, the condition from `joined` stands in for that variant.
    const std::span<Condition> conditions = conditionsOfLine(joined);
    for (std::size_t i = 0; i < conditions.size(); ++i) {
        auto all = std::make_shared<std::vector<Condition>>();
        for (auto &body : bodies)
            all->push_back(body ? conditionsOfLine(*body)[i] : conditions[i]);
        conditions[i] = {false, condition::OfLeader{who, std::move(all)}};
    }
    return joined;
}

} // namespace

/// Parses the words of a line. A line that uses the word `leader` is parsed once per server,
/// because the leader is not known until the line is played.
Parser::Reading Parser::readWords(const std::vector<Word> &words)
{
    const Names names = m_names;
    const auto readFor = [&](NodeId leads) {
        m_names = names;
        m_words = words;
        m_at = 0;
        m_complaint.reset();
        m_leader.reset();
        m_leads = leads;
        return readStatement();
    };
    Reading first = readFor(Names::serverId(0));
    if (!m_leader)
        return first;
    const LeaderRef who = *m_leader;
    std::vector<Result<Body>> bodies;
    std::optional<Complaint> complaint;
    for (const NodeId id : names.serverIds()) {
        Reading reading = readFor(id);
        if (reading) {
            bodies.emplace_back(*std::move(reading));
            continue;
        }
        bodies.emplace_back(Error{m_complaint->text.toStdString()});
        complaint = complaint ? complaint : m_complaint;
    }
    const auto good = std::ranges::find_if(bodies, &Result<Body>::ok);
    m_complaint = good == bodies.end() ? complaint : std::nullopt;
    return m_complaint ? std::nullopt : Reading(mergeLeaderVariants(**good, bodies, who));
}

/// Parses `leader` or `leader@TERM`. readWords() parses such a line once per server, assuming each
/// time that this server is the leader. Returns the currently assumed server (m_leads), or
/// std::nullopt after an error.
std::optional<NodeId> Parser::leader(const Value &value)
{
    static const QStringList setUp{QStringLiteral("cluster"), QStringLiteral("preset"),
                                   QStringLiteral("ledger")};
    if (setUp.contains(m_words.front().raw))
        return complain(
            value.column,
            QStringLiteral("%1 is unknown before the run begins: write the name of a server")
                .arg(told(value.text)));
    LeaderRef who;
    if (const qsizetype at = value.text.indexOf(u'@'); at > 0) {
        const auto term = number(
            {value.text.mid(at + 1), false, value.column + static_cast<int>(at) + 1}, 1, kMostTerm);
        if (!term)
            return std::nullopt;
        who.term = Term{*term};
    }
    if (m_leader && m_leader->term != who.term)
        return complain(
            value.column,
            QStringLiteral(
                "a line can have \"leader\" only once: write the name of the other server"));
    m_leader = who;
    m_begun = true; // The leader is looked up during the run, so this line ends the set-up.
    return m_leads;
}

} // namespace flotilla
