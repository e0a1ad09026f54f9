#include "app/cli_story.h"

#include "app/terminal.h"
#include "explain/telling/news.h"
#include "explain/telling/story_text.h"
#include "model/story/run_story.h"

#include <cstdio>

namespace flotilla {

void printStory(const Timeline &timeline, bool isJson, Telling how)
{
    if (const std::string start = isJson ? std::string() : startLine(timeline); !start.empty())
        say(stdout, start);
    timeline.story().forEachStep([&](const StoryStep &step) {
        const News news = newsOf(step, timeline, how);
        if (isJson)
            std::puts(stepJson(step, news, timeline.names()).c_str());
        else
            say(stdout, stepLine(step, news));
    });
}

} // namespace flotilla
