#pragma once

#include "model/story/run_story.h"
#include "model/story/story_memory.h"

#include <memory>
#include <vector>

namespace flotilla {

/// Groups facts into steps, packs them into pages, and publishes them as a RunStory.
class StoryBuilder {
public:
    explicit StoryBuilder(StoryMemory initialMemory);
    /// Continues the story `before` right after `moment`.
    StoryBuilder(const RunStory &before, std::uint64_t moment);

    /// Adds `facts`, which belong to one moment, and clears the vector. `maxDepth` is the highest
    /// StoryFact::CaptionDepth that they may get.
    void add(std::vector<StoryFact> &facts, StoryFact::CaptionDepth maxDepth);
    void add(const Reign &reign);

    [[nodiscard]] const StoryMemory &memory() const { return m_memory; }
    [[nodiscard]] const Series<Reign> &reigns() const { return m_reigns; }
    [[nodiscard]] std::shared_ptr<const RunStory> publish();

private:
    [[nodiscard]] bool continuesStep(const StoryFact &next) const;
    void append(StoryFact fact);

    std::shared_ptr<const StoryMemory> m_initialMemory;
    StoryMemory m_memory;
    RunStory::Pages m_pages;
    std::vector<StoryFact> m_openPage;
    Series<Reign> m_reigns;
    std::size_t m_pageBytes = 0;
    /// The cached result of publish(); null after a change.
    std::shared_ptr<const RunStory> m_cachedPublishedStory;
};

} // namespace flotilla
