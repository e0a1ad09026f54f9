#pragma once

#include "explain/telling/news.h"
#include "formats/trace/trace_import.h"
#include "model/story/run_story.h"

#include <QByteArray>

#include <string>

namespace flotilla::test {

/// Returns the captions of a trace, one per line, or why it cannot be read.
inline QByteArray toldStory(const std::string &trace)
{
    const auto imported = importTrace(trace);
    if (!imported)
        return QByteArray::fromStdString(imported.error().message);
    std::string story;
    imported->timeline.story().forEachStep([&](const StoryStep &step) {
        const News news = newsOf(step, imported->timeline);
        story += news.title + ' ' + news.detail + '\n';
    });
    return QByteArray::fromStdString(story);
}

} // namespace flotilla::test
