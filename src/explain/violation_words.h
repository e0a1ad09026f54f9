#pragma once

#include "model/text/json_writer.h"
#include "model/violation.h"

#include <string>

namespace flotilla {

/// Returns the English sentence of traces and of the command line. It is part of their format.
[[nodiscard]] std::string violationSentence(const Violation &violation);
/// Returns the sentence for the window, in the user's language.
[[nodiscard]] std::string violationWords(const Violation &violation);
/// Returns the name that the window has for one of kSafetyProperties; "" for any other.
[[nodiscard]] std::string propertyTitle(const std::string &property);
/// Returns that name as the subject of a sentence: in quotes, unless it is a noun.
[[nodiscard]] std::string propertySubject(const std::string &property);
/// Returns "Election Safety is violated", or, of a recorded program, "the rule “…” is violated".
[[nodiscard]] std::string violatedWords(const Violation &violation);
/// Returns a call with its result: `get x = "3"`.
[[nodiscard]] std::string calledWords(const CalledSpan &call);
/// Returns a sentence that says what was not checked, and why.
[[nodiscard]] std::string uncheckedWords(const Unchecked &gap);
/// Writes the field "unchecked": a list of objects with "property" and "text".
void writeUnchecked(JsonWriter &json, const std::vector<Unchecked> &gaps);

/// Returns the violation of a trace's line, which has the sentence only. The kind is Other unless
/// the window has its own words for the sentence.
[[nodiscard]] Violation violationInTrace(const std::string &property, const std::string &sentence);

} // namespace flotilla
