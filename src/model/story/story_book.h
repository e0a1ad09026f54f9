#pragma once

#include "model/story/run_story.h"
#include "model/story/story_memory.h"

#include <memory>
#include <vector>

namespace flotilla {

/// Groups facts into steps, and keeps them for a RunStory.
class StoryBook {
public:
    explicit StoryBook(StoryMemory first);
    /// Continues the story `before` right after `moment`, whose time is `at`.
    StoryBook(const RunStory &before, std::uint64_t moment, Instant at);

    /// Adds the facts of one event or action, and empties the list. most: that their captions may say.
    void add(std::vector<StoryFact> &facts, StoryFact::Depth most);
    void add(const Reign &reign);
    void add(const AnsweredWait &wait);
    /// Sets the value of RunStory::oldestOpenWait().
    void setOldestOpenWait(Instant since);

    [[nodiscard]] const StoryMemory &memory() const { return m_memory; }
    [[nodiscard]] const Series<Reign> &reigns() const { return m_reigns; }
    [[nodiscard]] std::shared_ptr<const RunStory> publish();

private:
    [[nodiscard]] bool continuesStep(const StoryFact &next) const;
    void write(StoryFact fact);

    std::shared_ptr<const StoryMemory> m_firstMemory;
    StoryMemory m_memory;
    RunStory::Pages m_pages;
    std::vector<StoryFact> m_open;
    Series<Reign> m_reigns;
    Series<AnsweredWait> m_waits;
    Instant m_oldestOpenWait = Instant::never();
    std::size_t m_pageBytes = 0;
    std::shared_ptr<const RunStory> m_published; ///< null after a change
};

} // namespace flotilla
