#pragma once

#include "practice/question.h"

#include <QJsonObject>
#include <QString>

#include <cstddef>
#include <optional>
#include <vector>

namespace flotilla::practice {

/// Returns an answer without any pick.
[[nodiscard]] Answer emptyAnswer(const Question &question);
/// Returns everything that can be picked for a part, in ascending order.
[[nodiscard]] std::vector<unsigned> possiblePicks(const Question &question, std::size_t part);
/// Applies a click: toggles the pick if the part takes many, else replaces the earlier pick.
/// Returns false, and changes nothing, if the pick is not possible.
bool pick(const Question &question, Answer &answer, std::size_t part, unsigned picked);
/// True if every part that takes one pick has one, and all picks are possible.
[[nodiscard]] bool isComplete(const Question &question, const Answer &answer);

/// Returns the short text for files, the same in every language: "S2,S4", "none", "3;5,6".
[[nodiscard]] QString serializeAnswer(const Question &question, const Answer &answer);
/// Reads answerText(). Returns nothing unless it is a complete answer to this question.
[[nodiscard]] std::optional<Answer> parseAnswerText(const Question &question, const QString &text);

/// Returns the picks of one part for people: "S2, S4", "entry 3", the label of an option.
[[nodiscard]] QString pickWords(const Question &question, std::size_t part, const Picks &picks);
/// Returns pickWords() of all parts.
[[nodiscard]] QString answerWords(const Question &question, const Answer &answer);

/// Returns the question with its right answer, as `flotilla-cli question --json` prints it.
[[nodiscard]] QJsonObject questionJson(const Question &question);

} // namespace flotilla::practice
