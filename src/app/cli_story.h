#pragma once

#include "app/cli_tables.h"
#include "explain/telling/news.h"

#include <map>

namespace flotilla {

/// Lines to print in a story, by the number of steps that come before them.
using StoryInserts = std::map<std::size_t, PrintedLines>;

/// Prints a line for each step of a run's story: its time and both sentences, or an object of JSON
/// with its facts too.
void printStory(const Timeline &timeline, bool isJson, Telling captionContext,
                const StoryInserts &inserts = {});

/// The story of a run that is still playing.
class LiveStory {
public:
    /// Returns the lines of the steps that have ended since the last call. isLast: also the line of
    /// a step that more servers could join. If they do, a further line follows later.
    [[nodiscard]] PrintedLines newLines(Backend &backend, bool includesOpenStep);

private:
    std::size_t m_nextStep = 0;
    std::string m_provisionalLine;          ///< of the step m_told, if that was told before its end
    std::size_t m_provisionalFactCount = 0; ///< the facts of that step that have been told
    bool m_hasReportedEnd = false;
};

} // namespace flotilla
