#pragma once

#include "app/cli/cli_tables.h"
#include "explain/telling/news.h"

#include <map>

namespace flotilla {

/// Extra lines to print between the steps of a story. The key is the number of steps that precede
/// the lines.
using StoryInserts = std::map<std::size_t, PrintedLines>;

/// Prints one line for each step of a run's story, with the step's time and its caption. The text
/// format may begin with a line about the run's start conditions. With `isJson`, each step is a
/// JSON object that also lists the step's facts. `inserts` are plain text in both formats.
void printStory(const Timeline &timeline, bool isJson, Telling captionContext,
                const StoryInserts &inserts = {});

/// Produces the story of a run line by line, while the run is still playing.
class LiveStory {
public:
    /// Returns the lines of the steps that have ended since the last call. If the back end has
    /// dropped its timeline to save memory, one last line says that the story ends.
    ///
    /// The latest step may still be open, which means that it can gain more facts. With
    /// `includesOpenStep`, that step gets a provisional line. A later call returns another line for
    /// the step only if its text has changed.
    [[nodiscard]] PrintedLines newLines(Backend &backend, bool includesOpenStep);

private:
    std::size_t m_nextStep = 0;
    /// The provisional line of step `m_nextStep`, which was still open at the last call of
    /// newLines(). Empty if no provisional line was returned for this step.
    std::string m_provisionalLine;
    /// The number of facts that `m_provisionalLine` covers.
    std::size_t m_provisionalFactCount = 0;
    bool m_hasReportedEnd = false;
};

} // namespace flotilla
