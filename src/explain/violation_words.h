#pragma once

#include "model/text/json_writer.h"
#include "model/violation.h"

#include <string>

namespace flotilla {

/// Returns the English sentence that describes `violation` in traces and on the command line. Its
/// wording is part of those formats.
[[nodiscard]] std::string violationSentence(const Violation &violation);
/// Returns the sentence that describes `violation` in the window and in captions. It is in the
/// user's language if there is a translated wording for this violation; otherwise it is
/// violationSentence().
[[nodiscard]] std::string violationWords(const Violation &violation);
/// Returns the translated name that the window shows for one of kSafetyProperties. Returns "" for
/// any other property.
[[nodiscard]] std::string propertyTitle(const std::string &property);
/// Returns propertyTitle() for use as the subject of a sentence. A non-empty title is put in
/// quotes, except for Linearizability and the five properties of the paper's Figure 3.
[[nodiscard]] std::string propertySubject(const std::string &property);
/// Returns a clause that names the violated property, such as "Election Safety is violated". A
/// property without a propertyTitle() gives "the rule “…” is violated". For a finding in a
/// recording of another Raft program, the clause names the consequence instead, as in "This costs
/// progress".
[[nodiscard]] std::string violatedWords(const Violation &violation);
/// Formats a client's call with its result, such as `get x = "3"`.
[[nodiscard]] std::string calledWords(const CalledSpan &call);
/// Returns a sentence that says what was not checked, and why.
[[nodiscard]] std::string uncheckedWords(const Unchecked &gap);
/// Writes `gaps` as the JSON field "unchecked": a list of objects with "property" and "text".
void writeUnchecked(JsonWriter &json, const std::vector<Unchecked> &gaps);

/// Reconstructs a violation from the property and the English sentence in a trace line. The kind
/// and the arguments are parsed from the sentence, so that the window can translate it. Only kinds
/// that have a translated template are tried. If none matches, the kind is ViolationKind::Other,
/// and the sentence is the only argument.
[[nodiscard]] Violation violationInTrace(const std::string &property, const std::string &sentence);

} // namespace flotilla
