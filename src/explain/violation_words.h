#pragma once

#include "model/text/json_writer.h"
#include "model/violation.h"

#include <string>

namespace flotilla {

/// Returns the English sentence that describes `violation` in traces and on the command line. Its
/// wording is part of those formats.
[[nodiscard]] std::string violationSentence(const Violation &violation);
/// Returns the sentence that describes `violation` in the window. It is in the user's language if
/// the kind of violation has a translated wording; otherwise it is violationSentence().
[[nodiscard]] std::string violationWords(const Violation &violation);
/// Returns the translated name that the window shows for one of kSafetyProperties. Returns "" for
/// any other property.
[[nodiscard]] std::string propertyTitle(const std::string &property);
/// Returns propertyTitle() for use as the subject of a sentence. The title is put in quotes, unless
/// it is a property of Figure 3 or Linearizability.
[[nodiscard]] std::string propertySubject(const std::string &property);
/// Returns a clause that names the violated property, such as "Election Safety is violated", or
/// "the rule “…” is violated" for a property without a title. For a rule that a recorded program
/// breaks, it names the consequence instead, as in "This costs progress".
[[nodiscard]] std::string violatedWords(const Violation &violation);
/// Formats a client's call with its result, such as `get x = "3"`.
[[nodiscard]] std::string calledWords(const CalledSpan &call);
/// Returns a sentence that says what was not checked, and why.
[[nodiscard]] std::string uncheckedWords(const Unchecked &gap);
/// Writes `gaps` as the JSON field "unchecked": a list of objects with "property" and "text".
void writeUnchecked(JsonWriter &json, const std::vector<Unchecked> &gaps);

/// Reconstructs a violation from a trace line, which stores only the property and the English
/// sentence. The kind and arguments are recovered if the window has its own wording for that
/// sentence; otherwise the kind is Other.
[[nodiscard]] Violation violationInTrace(const std::string &property, const std::string &sentence);

} // namespace flotilla
