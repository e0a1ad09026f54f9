#pragma once

#include "model/names.h"
#include "model/story/facts.h"

#include <cstdint>
#include <vector>

namespace flotilla {

class JsonWriter;

/// A compressed list of facts. This format exists only in memory, and is never written to a file.
struct PackedFacts {
    std::vector<std::uint8_t> bytes;
    /// The shared full texts of the facts' shortened commands and values.
    std::vector<CommandPtr> fullTexts;
};

[[nodiscard]] PackedFacts packFacts(const std::vector<StoryFact> &facts);
[[nodiscard]] std::vector<StoryFact> unpackFacts(const PackedFacts &packed);

/// Writes `fact` as a flat JSON object. Omits keys that begin with _, and values that are false,
/// empty or NodeId{}. A long command or value (fact::Excerpt) is shortened.
void writeFact(JsonWriter &json, const StoryFact &fact, const Names &names);

} // namespace flotilla
