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

enum class Grade { Easy, Medium, Hard };
/// Returns "easy", "medium" or "hard", as files and the command line spell it.
[[nodiscard]] QString difficultyId(Grade grade);
[[nodiscard]] std::optional<Grade> difficultyFromId(const QString &id);
/// Returns the name of a grade in the user's language.
[[nodiscard]] QString difficultyTitle(Grade grade);

/// A kind of question. All texts but the id are in the user's language.
struct QuestionKind {
    QString id; ///< never changes: "electable"
    QString title;
    QString about; ///< one line
    QString topic; ///< kinds of one topic follow each other in questionKinds()
};
/// Returns all kinds, in an order in which they can be learned.
[[nodiscard]] std::vector<QuestionKind> questionKinds();
[[nodiscard]] QStringList questionKindIds();

/// One thing that a question asks for.
struct QuestionPart {
    enum class InputType {
        Servers, ///< click any number of servers; a pick is NodeId::value
        Server,  ///< click one server
        Entries, ///< click any number of entries in the log of `row`; a pick is an index
        Entry,   ///< click one entry in the log of `row`
        Option,  ///< choose one of `options`; a pick is its position, from 0
    };
    struct Option {
        QString id; ///< never changes; without spaces, commas and semicolons
        QString label;
    };

    QString id;     ///< never changes
    QString prompt; ///< what to do: "Click every server that can win the next election."
    InputType inputType = InputType::Option;
    std::vector<Option> options = {};
    NodeId logOwner = {};

    /// True if it takes any number of picks, or none.
    [[nodiscard]] bool allowsMultiplePicks() const
    {
        return inputType == InputType::Servers || inputType == InputType::Entries;
    }
    [[nodiscard]] bool asksForServers() const
    {
        return inputType == InputType::Servers || inputType == InputType::Server;
    }
};

using Picks = std::set<unsigned>;

/// The picks for each part of a question. answer.h builds, writes and reads it.
struct Answer {
    std::vector<Picks> parts;
    bool operator==(const Answer &) const = default;
};

/// What the picture of a question shows besides roles, terms and the terms of entries.
struct ShownPictureDetails {
    bool commits =
        false; ///< commitIndex, and which entries are committed; else the view has neither
    bool commands = false; ///< the commands of the entries matter
    bool timers = false;   ///< the election timers matter; else the view has none
};

/// An entry in one server's log.
struct EntryLocation {
    NodeId server;
    Index index;
};

/// A generated question. Its texts are plain text in the user's language.
struct Question {
    QString kind;
    Grade grade = Grade::Easy;
    std::uint64_t seed = 0;

    QString headline;  ///< over the picture
    QString detail;    ///< under the headline
    QString title;     ///< of the kind
    QString text;      ///< the situation and the question, without the parts' prompts
    QStringList facts; ///< what else has to be known, one line each
    ClusterView view;
    ShownPictureDetails shown;
    std::optional<EntryLocation> highlighted; ///< what the question is about; index 0 is the server
    std::vector<QuestionPart> parts;
    Answer right;
    /// Questions of a kind have the same number if they test the same rule or tempt to the same
    /// mistake.
    unsigned pitfallId = 0;

    QJsonObject factsJson; ///< the facts, for programs
    std::shared_ptr<const QuestionCase> questionCase;
};

/// The response to an answer, as plain text in the user's language.
struct Feedback {
    bool isRight = false;
    QString verdict = {};          ///< "Not S4, and one is missing."
    QString reason = {};           ///< about what was chosen, with the section of the paper
    QString retryHint = {};        ///< for another try; "" if the answer is right
    QString watchButtonLabel = {}; ///< of the button that plays the scenario: "Watch S4 try"
    QString scenario = {}; ///< a small lesson that refutes a wrong answer, or shows the right one
};

/// Returns the question of a seed, which is the same on every platform and in every release.
/// kind: one of questionKindIds().
[[nodiscard]] Question makeQuestion(const QString &kind, Grade grade, std::uint64_t seed);

/// answer: a complete one, see isComplete().
[[nodiscard]] Feedback judge(const Question &question, const Answer &answer);
/// Returns the right answer as the verdict, with its reason and its run.
[[nodiscard]] Feedback solution(const Question &question);

/// Returns a scenario that leads from empty logs to the question's state; "" if no run does.
[[nodiscard]] QString historyScenarioOf(const Question &question);

} // namespace flotilla::practice
