#pragma once

#include "practice/question.h"

#include <QJsonObject>
#include <QString>

#include <cstddef>
#include <optional>
#include <vector>

namespace flotilla::practice {

/// Returns an answer in which nothing is selected yet.
[[nodiscard]] Answer emptyAnswer(const Question &question);
/// Returns the values that can be selected in part number `part`, in ascending order.
[[nodiscard]] std::vector<unsigned> possiblePicks(const Question &question, std::size_t part);
/// Applies a click on `picked` to `answer`. If the part allows multiple picks, the click toggles
/// `picked`; otherwise it replaces the earlier pick. Returns false, and changes nothing, if
/// `picked` is not among possiblePicks().
bool pick(const Question &question, Answer &answer, std::size_t part, unsigned picked);
/// True if `answer` has one set of picks per part of `question`, every single-choice part has
/// exactly one pick, and all picks are among possiblePicks().
[[nodiscard]] bool isComplete(const Question &question, const Answer &answer);

/// Serializes an answer for files, independently of the language: "S2,S4", "none" or "3;5,6".
/// Commas separate picks, and semicolons separate parts.
[[nodiscard]] QString serializeAnswer(const Question &question, const Answer &answer);
/// Parses the format of serializeAnswer(). Returns std::nullopt unless `text` is a complete answer
/// to `question`.
[[nodiscard]] std::optional<Answer> parseAnswerText(const Question &question, const QString &text);

/// Formats the picks of one part for display, such as "S2, S4", "entry 3" or an option's label.
[[nodiscard]] QString pickWords(const Question &question, std::size_t part, const Picks &picks);
/// Formats a whole answer for display: the pickWords() of its parts, separated by semicolons.
[[nodiscard]] QString answerWords(const Question &question, const Answer &answer);

/// Returns the question with its right answer, as `flotilla-cli question --json` prints it.
[[nodiscard]] QJsonObject questionJson(const Question &question);

} // namespace flotilla::practice
