#pragma once

#include "model/names.h"
#include "model/story/facts.h"

#include <cstdint>
#include <vector>

namespace flotilla {

class JsonWriter;

/// Facts as a story keeps them in memory. They are never stored in a file.
struct PackedFacts {
    std::vector<std::uint8_t> bytes;
    std::vector<CommandPtr> fullTexts; ///< of their excerpts
};

[[nodiscard]] PackedFacts packFacts(const std::vector<StoryFact> &facts);
[[nodiscard]] std::vector<StoryFact> unpackFacts(const PackedFacts &packed);

/// Writes a flat object. Keys whose value is false, empty or unknown are left out.
void writeFact(JsonWriter &json, const StoryFact &fact, const Names &names);

} // namespace flotilla
