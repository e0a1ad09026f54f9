#include "practice/puzzle.h"

#include "formats/files/held_files.h"
#include "session/player/check.h"
#include "sim/exhaustive/move_stepper.h"
#include "sim/pure_engine.h"

#include <QFileInfo>
#include <QStringList>

#include <algorithm>
#include <utility>
#include <variant>

namespace flotilla::practice {

namespace {

/// Adds to `named` the servers that the condition `goal` refers to. A condition on the leader's
/// fields refers to every server, because any of them may lead. Returns true if `goal` is a
/// condition on the servers' state that puzzles support.
bool addServersOfGoal(const Condition &goal, const Names &names, NodeSet &named)
{
    if (const auto *server = std::get_if<condition::ServerIs>(&goal.what)) {
        named.insert(server->server);
        for (const condition::Field &field : server->fields) {
            const auto peer = field.name == u"votedFor" ? names.find(field.value.toStdString())
                                                        : std::optional(field.peer);
            if (peer && peer->isServer())
                named.insert(*peer);
        }
        return true;
    }
    if (const auto *sync = std::get_if<condition::InSync>(&goal.what)) {
        for (const NodeId id : sync->servers)
            named.insert(id);
        return true;
    }
    if (const auto *leader = std::get_if<condition::OfLeader>(&goal.what))
        return std::all_of(leader->byServer->begin(), leader->byServer->end(),
                           [&](const Condition &of) { return addServersOfGoal(of, names, named); });
    return std::holds_alternative<condition::SomeLeader>(goal.what)
           || std::holds_alternative<condition::Leaders>(goal.what)
           || std::holds_alternative<condition::Committed>(goal.what)
           || std::holds_alternative<condition::AllApplied>(goal.what);
}

bool changesLinks(const Action &action)
{
    const auto *link = std::get_if<act::SetLink>(&action);
    return (link && !link->oneWay) || std::holds_alternative<act::Partition>(action)
           || std::holds_alternative<act::Isolate>(action)
           || std::holds_alternative<act::Heal>(action);
}

/// Builds a puzzle from the lines of a script. Each handleLine() overload returns an error message,
/// or "" on success.
class PuzzleReader {
public:
    explicit PuzzleReader(const Script &script) : m_script(script), m_linkEngine(script.setup)
    {
        m_puzzle.problem.setup = script.setup;
        m_puzzle.title = QFileInfo(script.fileName).completeBaseName();
        (void)m_linkEngine.start(); // Starting the reference simulation cannot fail.
    }

    Result<Puzzle> read()
    {
        for (const Statement &statement : m_script.statements) {
            m_currentStatement = &statement;
            const QString wrong = std::visit(
                [this](const auto &what) { return this->handleLine(what); }, statement.what);
            if (!wrong.isEmpty())
                return errorAt(statement.number, wrong);
            m_puzzle.source += statement.text + u'\n';
        }
        if (m_puzzle.goalConditions.empty())
            return errorAt(1, QStringLiteral("the puzzle has no goal: add a line such as "
                                             "\"goal S1 state=Leader\""));
        if (!m_script.setup.clients.empty())
            return errorAt(1, QStringLiteral("a puzzle has no clients: remove the client line, and "
                                             "allow the move \"command\""));
        addMoves();
        addLinks();
        addConditions();
        if (const auto why = search::whyUnsearchable(m_puzzle.problem))
            return errorAt(1, QString::fromStdString(why->message));
        if (search::MoveStepper(m_puzzle.problem).isAtGoal())
            return errorAt(m_goalLineNumber,
                           QStringLiteral("the goal is reached before the first move: "
                                          "change the goal or the presets"));
        return std::move(m_puzzle);
    }

private:
    [[nodiscard]] Error errorAt(int line, const QString &text) const
    {
        return inputError(
            QStringLiteral("%1:%2: %3").arg(m_script.fileName, QString::number(line), text));
    }

    template <typename Line>
    [[nodiscard]] QString handleLine(const Line &) const
    {
        return QStringLiteral("\"%1\" is not possible in a puzzle: use cluster, set, preset, link, "
                              "partition, isolate, title, say, goal and moves")
            .arg(m_currentStatement->text);
    }
    static QString handleLine(const line::SetUp &) { return {}; }
    QString handleLine(const line::Title &title)
    {
        m_puzzle.title = title.text;
        return {};
    }
    QString handleLine(const line::Say &say)
    {
        QString &text = m_puzzle.goalConditions.empty() ? m_puzzle.text : m_puzzle.textWhenSolved;
        text += text.isEmpty() ? say.text : u'\n' + say.text;
        return {};
    }
    QString handleLine(const line::Do &what)
    {
        if (what.leader || !changesLinks(what.action) || !m_linkEngine.act(what.action))
            return handleLine(line::End{});
        return {};
    }
    QString handleLine(const line::Moves &moves)
    {
        if (std::exchange(m_moves, moves))
            return QStringLiteral("a puzzle has one moves line: join this one with the first");
        return {};
    }
    QString handleLine(const line::Goal &goal)
    {
        m_goalLineNumber = m_currentStatement->number;
        m_puzzle.goalConditions.push_back(m_currentStatement->text.section(u' ', 1));
        const auto *violated = std::get_if<condition::Violated>(&goal.condition.what);
        if (violated && !goal.condition.negated)
            return handleViolationGoal(violated->property);
        if (!addServersOfGoal(goal.condition, m_linkEngine.names(),
                              m_puzzle.problem.goal.distinguishedServers))
            return QStringLiteral("this condition cannot be a goal: use the fields of a server, "
                                  "leader, leaders, committed, applied K, sync or violation");
        m_conditions.push_back(goal.condition);
        return {};
    }

    QString handleViolationGoal(const std::string &name)
    {
        auto &wanted = m_puzzle.problem.goal.violations;
        if (!wanted.empty())
            return QStringLiteral("a puzzle can have one violation as its goal: remove this one");
        wanted = search::anyViolationGoal(m_linkEngine.brokenRules()).violations;
        QStringList possible;
        for (const search::SafetyProperty property : wanted)
            possible << QString::fromLatin1(
                search::kPropertyNames[std::to_underlying(property)].data());
        if (!name.empty())
            std::erase_if(wanted, [&](auto one) { return one != search::propertyNamed(name); });
        if (!wanted.empty())
            return {};
        return QStringLiteral("moves cannot violate \"%1\" here: write one of %2")
            .arg(QString::fromStdString(name), possible.join(QStringLiteral(", ")));
    }

    void addMoves()
    {
        const line::Moves moves = m_moves.value_or(line::Moves{});
        search::Problem &problem = m_puzzle.problem;
        if (moves.servers != line::Moves{}.servers)
            for (std::size_t kind = 0; kind < moves.servers.size(); ++kind)
                problem.forbiddenServersByMoveKind[kind] =
                    problem.setup.voters - moves.servers[kind];
        std::uint64_t terms = 0;
        std::uint32_t entries = 0;
        for (const ServerSetup &server : problem.setup.servers) {
            terms = std::max(terms, server.state.currentTerm.value);
            entries = std::max(entries, server.state.log.lastIndex().value);
        }
        terms = std::min<std::uint64_t>(terms + 2, search::kMostTerms);
        problem.bounds = {moves.terms.value_or(static_cast<std::uint32_t>(terms)),
                          moves.entries.value_or(std::min(entries + 1, search::kMostEntries)),
                          moves.late.value_or(0)};
        if (moves.par)
            m_puzzle.par = static_cast<int>(*moves.par);
    }

    void addLinks()
    {
        const std::vector<NodeId> ids = m_linkEngine.names().serverIds();
        for (const NodeId one : ids)
            for (const NodeId other : ids)
                if (one < other && !m_linkEngine.links().isUp(one, other))
                    m_puzzle.problem.cutLinks.emplace_back(one, other);
    }

    void addConditions()
    {
        if (m_conditions.empty())
            return;
        m_puzzle.problem.goal.predicate = [conditions = m_conditions, names = m_linkEngine.names()](
                                              const std::vector<ServerView> &servers) {
            const std::vector<ClientView> clients;
            const ClusterState state{{}, names, servers, clients};
            return std::ranges::all_of(
                conditions, [&](const Condition &goal) { return look(goal, state).holds; });
        };
    }

    const Script &m_script;
    /// Applies the script's link commands, to find out which links are down.
    PureEngine m_linkEngine;
    Puzzle m_puzzle;
    const Statement *m_currentStatement = nullptr;
    int m_goalLineNumber = 1;
    std::optional<line::Moves> m_moves;
    std::vector<Condition> m_conditions;
};

} // namespace

bool isPuzzle(const Script &script)
{
    return std::any_of(script.statements.begin(), script.statements.end(), [](const auto &line) {
        return std::holds_alternative<line::Goal>(line.what)
               || std::holds_alternative<line::Moves>(line.what);
    });
}

Result<Puzzle> puzzleOf(const Script &script)
{
    return PuzzleReader(script).read();
}

} // namespace flotilla::practice
