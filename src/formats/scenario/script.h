#pragma once

#include "core/result.h"
#include "model/action.h"
#include "model/setup.h"

#include <QString>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace flotilla {

/// `leader`, or `leader@3`: the server in role Leader that is up, of that term or of the highest.
struct LeaderRef {
    std::optional<Term> term;
};

enum class Comparison { Less, AtMost, Equal, AtLeast, Greater };
enum class ClientState { Done, Pending, Unknown };

struct Condition;

/// What can be expected of a run, or waited for.
namespace condition {

struct SomeLeader {};
/// A leader works (model/working_leader.h) that did not lead when the wait began.
struct NewLeader {
    Term after = {}; ///< the highest term that had a leader then; beginWait() sets it
};
/// A server leads, and every other running voter has got a message from it as the leader.
struct Followed {};
struct Committed {
    Index index;
};
struct AllApplied {
    Index index;
};
struct Quiet {};
/// A safety property was seen not to hold.
struct Violated {
    std::string property; ///< "": any
};
/// One field of a server: `commitIndex=4`, `match.S2>=3`.
struct Field {
    QString name;
    NodeId peer;   ///< of match and next
    QString value; ///< in canonical wording: what the check compares with
    Comparison comparison = Comparison::Equal; ///< another one for numbers only
};
struct ServerIs {
    NodeId server;
    std::vector<Field> fields;
};
/// Every server keeps the rule, or every one breaks it.
struct RuleIs {
    Rule rule;
    bool on = true;
};
struct Leaders {
    std::size_t count = 0;
};
struct InSync {
    std::vector<NodeId> servers; ///< none: all that are up
};
struct Safe {
    std::optional<NodeId> server; ///< nothing: all
};
struct InFlight {
    std::size_t count = 0;
    Match match;
};
struct Applied {
    NodeId server;
    Index index;
    std::string text;
};
struct LedgerHas {
    Index index;
    std::string text;
};
struct ClientIs {
    NodeId client;
    ClientState state = ClientState::Done;
};
/// The condition that the last reply that `client` has received is `value`.
struct ClientGot {
    NodeId client;
    std::string value;
};
struct Messages {
    Comparison comparison = Comparison::AtMost;
    std::uint64_t count = 0;
    QString since; ///< a mark; "": the run's beginning
};

/// What a condition says of the leader; false if no server leads.
struct OfLeader {
    LeaderRef who;
    std::shared_ptr<const std::vector<Condition>> byServer; ///< what it says if that server leads
};

} // namespace condition

struct Condition {
    bool negated = false;
    std::variant<condition::SomeLeader, condition::Committed, condition::AllApplied,
                 condition::Quiet, condition::ServerIs, condition::Leaders, condition::InSync,
                 condition::Safe, condition::InFlight, condition::Applied, condition::LedgerHas,
                 condition::ClientIs, condition::Messages, condition::Violated, condition::RuleIs,
                 condition::OfLeader, condition::Followed, condition::NewLeader,
                 condition::ClientGot>
        what;
};

/// The lines of a script, one kind each.
namespace line {

/// It has gone into Script::setup.
struct SetUp {
    OptionsChange options = {}; ///< that the line names
};
struct Do {
    Action action;
    std::optional<LeaderRef> leader = {}; ///< the line names it
    /// Then the action is one of these, by the server that leads; an error: it can't be done.
    std::vector<Result<Action>> byLeader = {};
    /// If true, a membership change that the leader ignores during a leadership transfer causes a
    /// warning instead of an error.
    bool mayBeIgnored = false;
};
/// Lets a time of this range pass, which is drawn from the seed.
struct Run {
    Duration shortest;
    Duration longest;
};
struct RunUntil {
    Condition condition;
    std::optional<Duration> within;
    QString measure = {}; ///< the name of a `measure` line; "" for `run until`
};
struct Step {
    std::uint64_t turns = 1;
};
struct At {
    Instant instant;
};
struct Expect {
    Condition condition;
};
struct Mark {
    QString name;
};
struct Query {
    std::optional<NodeId> server;
    std::optional<LeaderRef> leader = {}; ///< it is the one that is asked for
};
struct Title {
    QString text;
};
struct Say {
    QString text;
};
struct Look {
    QString at; ///< a server's name, "ledger", "log", or a link "S1-S2"
};
struct Bookmark {
    QString text;
    bool isHere =
        false; ///< it belongs to the place at which the run reaches it, and not only to its time
    Index entry = {}; ///< The entry of `look entry.N`; 0 if the line lacks these words.
};
struct Speed {
    double speed = 0;     ///< virtual time a wall-clock time; infinity: as fast as it can
    QString caption = {}; ///< of what passes that fast in a lesson
};
struct Try {
    QString text;
    RunUntil until;
};
/// What is done for the `try` before it where nobody does it.
struct Answer {
    Do act;
};
/// Asks the reader for a prediction, which is decided when the next page begins.
struct Ask {
    enum class Kind {
        Choice,  ///< the line says which options are right
        Server,  ///< the options are the servers, each with its condition
        Whether, ///< yes or no, by one condition
    };
    Kind kind = Kind::Choice;
    QString text;
    QString reason; ///< "" if the line gives none
    std::vector<QString> options;
    std::vector<std::size_t> right; ///< of a Choice: places in options
    std::vector<Condition> conditions;
};
/// A condition that solves a puzzle, together with those of its other goal lines.
struct Goal {
    Condition condition;
};
/// The moves that a puzzle allows.
struct Moves {
    /// The servers that may time out, vote, append, take a command and reboot, as in search::MoveKind.
    std::array<NodeSet, 5> servers = {};
    std::optional<std::uint32_t> terms = {};
    std::optional<std::uint32_t> entries = {};
    std::optional<std::uint32_t> late = {};
    std::optional<std::uint32_t> par = {};
};
struct End {};
/// Names the back end that plays the scenario.
struct UseEngine {
    QString name;
    QString argument;
};

} // namespace line

struct Statement {
    int number = 0; ///< of the line, from 1
    QString text;   ///< the line, without its comment and the blanks around it
    std::variant<line::SetUp, line::Do, line::Run, line::RunUntil, line::Step, line::At,
                 line::Expect, line::Mark, line::Query, line::Title, line::Say, line::Look,
                 line::Bookmark, line::Speed, line::Try, line::Answer, line::Ask, line::End,
                 line::UseEngine, line::Goal, line::Moves>
        what;

    /// True if it is of one of these kinds.
    template <typename... Kinds>
    [[nodiscard]] bool is() const
    {
        return (std::holds_alternative<Kinds>(what) || ...);
    }
    /// Returns nullptr if it is of another kind.
    template <typename Kind>
    [[nodiscard]] const Kind *as() const
    {
        return std::get_if<Kind>(&what);
    }
};

/// One of several branches in a saved run; see saved_branches.h.
struct SavedBranch {
    int number = 0; ///< As in the file, where it need not be unique.
    int parent = 0; ///< The number of the parent branch; 0 if the file names none.
    QString name = {};
    /// True for the branch whose lines are Script::statements. Its own `statements` are empty.
    bool isCurrent = false;
    std::vector<Statement> statements = {};
    /// The reason why the branch cannot be played, with the number of the line; "" if it can.
    QString problem = {};
};

/// A whole file, read and found good.
struct Script {
    QString fileName;
    RunSetup setup;
    bool hasPresets = false;
    std::vector<Statement> statements;
    /// The option changes that the script's set-up lines make explicitly, in the order of the
    /// lines. They are already applied to `setup`.
    std::vector<act::Set> namedOptions = {};
    line::UseEngine engine = {};   ///< without a name if the file has no such line
    bool hasRecordHeading = false; ///< above its `cluster` line
    bool isOfExplore = false;      ///< it has kFoundByExplore above its `cluster` line
    /// True if the file has comments other than those that Flotilla writes into a saved run.
    bool hasOwnComments = false;
    bool marksMoves = false; ///< it is a result of `shortest`, with a bookmark for each move
    /// The branches of a saved run, of which exactly one is current. Empty if the file lists none.
    std::vector<SavedBranch> branches = {};

    /// Returns the text of the last non-empty `title` line, or "" if there is no such line.
    [[nodiscard]] QString title() const
    {
        QString text;
        for (const Statement &statement : statements)
            if (const auto *one = statement.as<line::Title>(); one && !one->text.isEmpty())
                text = one->text;
        return text;
    }
    /// True if the bookmarks without `# here` are only flags on the timeline, as in a lesson.
    [[nodiscard]] bool hasOnlyFlags() const
    {
        return marksMoves || std::ranges::any_of(statements, &Statement::is<line::Say, line::Try>);
    }
};

} // namespace flotilla
