#pragma once

#include "model/view.h"

#include <QJsonObject>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace flotilla::practice {

class QuestionCase;

/// The difficulty of a question.
enum class Grade { Easy, Medium, Hard };
/// Returns "easy", "medium" or "hard", as used in files and on the command line.
[[nodiscard]] QString difficultyId(Grade grade);
[[nodiscard]] std::optional<Grade> difficultyFromId(const QString &id);
/// Returns the name of a grade in the user's language.
[[nodiscard]] QString difficultyTitle(Grade grade);

/// Describes one kind of practice question. All texts except `id` are in the user's language.
struct QuestionKind {
    QString id; ///< Stable across releases, such as "electable".
    QString title;
    QString about; ///< A one-line description.
    /// The heading that the kind is listed under. Kinds with the same topic are adjacent in
    /// questionKinds().
    QString topic;
};
/// Returns all kinds of question, in a suitable order for learning.
[[nodiscard]] std::vector<QuestionKind> questionKinds();
[[nodiscard]] QStringList questionKindIds();

/// One sub-question, with its prompt and the way in which it is answered. Each server, log entry or
/// option that the user selects is called a pick.
struct QuestionPart {
    enum class InputType {
        Servers, ///< Any number of servers. A pick is a NodeId::value.
        Server,  ///< Exactly one server.
        Entries, ///< Any number of entries in the log of `logOwner`. A pick is a log index.
        Entry,   ///< Exactly one entry in the log of `logOwner`.
        Option,  ///< Exactly one of `options`. A pick is its index, from 0.
    };
    struct Option {
        QString id; ///< Stable across releases. Contains no space, comma or semicolon.
        QString label;
    };

    QString id; ///< Stable across releases.
    /// The instruction, such as "Choose every server that can win the next election."
    QString prompt;
    InputType inputType = InputType::Option;
    std::vector<Option> options = {};
    NodeId logOwner = {};

    /// True if the user may select any number of items, including zero.
    [[nodiscard]] bool allowsMultiplePicks() const
    {
        return inputType == InputType::Servers || inputType == InputType::Entries;
    }
    [[nodiscard]] bool asksForServers() const
    {
        return inputType == InputType::Servers || inputType == InputType::Server;
    }
};

/// The servers, log indexes or options that are selected in one part of a question.
using Picks = std::set<unsigned>;

/// The user's selections, one set per part of a question. answer.h has the functions that edit,
/// write and parse an answer.
struct Answer {
    std::vector<Picks> parts;
    bool operator==(const Answer &) const = default;
};

/// The optional details in the picture of a question. The picture shows them in addition to the
/// servers' roles, terms and logs.
struct ShownPictureDetails {
    /// True if the picture shows commitIndex and marks the committed entries.
    bool commits = false;
    bool commands = false; ///< True if the commands in the log entries matter for the answer.
    bool timers = false;   ///< True if the election timers matter for the answer and are shown.
};

/// Identifies an entry in one server's log.
struct EntryLocation {
    NodeId server;
    Index index;
};

/// A question with its picture and its right answer. Its texts are plain text. Those that Flotilla
/// writes are in the user's language.
struct Question {
    QString kind;
    Grade grade = Grade::Easy;
    std::uint64_t seed = 0;

    QString headline; ///< Shown above the picture.
    QString detail;   ///< Shown below the headline.
    QString title;    ///< Usually the title of the question's kind.
    /// Describes the situation and asks the question; may be empty. Excludes the prompts of
    /// `parts`.
    QString text;
    QStringList facts; ///< Further information needed for the answer, one line each.
    ClusterView view;
    ShownPictureDetails shown;
    /// The log entry or the server that the question is about, if any. A log index of 0 highlights
    /// the server instead of one of its entries.
    std::optional<EntryLocation> highlighted;
    std::vector<QuestionPart> parts;
    Answer right;
    /// Identifies the pitfall that the question tests. A review treats questions of one kind as
    /// similar if they have the same number. Not set for a question about a teacher's own logs.
    unsigned pitfallId = 0;

    /// The kind-specific facts in machine-readable form, for questionJson().
    QJsonObject factsJson;
    std::shared_ptr<const QuestionCase> questionCase;
};

/// The feedback on an answer, as plain text in the user's language.
struct Feedback {
    bool isRight = false;
    QString verdict = {}; ///< A short judgement, such as "Not S4, and one is missing."
    /// Explains the verdict, usually with a reference to a section of the paper.
    QString reason = {};
    /// A hint for the next attempt; empty if the answer is right or the question offers no hint.
    QString retryHint = {};
    /// The label of the button that plays `scenario`, such as "Watch S4 try".
    QString watchButtonLabel = {};
    /// The script of a short lesson that refutes a wrong answer or demonstrates the right one.
    /// Empty if there is no such lesson, or if it is left to Quiz::computeFeedbackScenario().
    QString scenario = {};
};

/// Generates a question. The same arguments give the same state, options and right answer on every
/// platform and in every release; only the wording may change. `kind` must be one of
/// questionKindIds().
[[nodiscard]] Question makeQuestion(const QString &kind, Grade grade, std::uint64_t seed);

/// Checks `answer` and returns the feedback. The answer must satisfy isComplete(). `question` must
/// have a `questionCase`; for a role-play question, which has none, use Quiz::judge().
[[nodiscard]] Feedback judge(const Question &question, const Answer &answer);
/// Returns feedback that reveals the right answer, with the explanation and any scenario for it.
/// `question` must have a `questionCase`; for a role-play question, use Quiz::solution().
[[nodiscard]] Feedback solution(const Question &question);

/// Returns a scenario that leads from empty logs to the state shown in the question. Returns an
/// empty string if no such run is known, for example because the logs are impossible. `question`
/// must have a `questionCase`, which role-play questions lack.
[[nodiscard]] QString historyScenarioOf(const Question &question);

} // namespace flotilla::practice
