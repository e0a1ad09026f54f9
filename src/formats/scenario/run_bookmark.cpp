#include "formats/scenario/run_bookmark.h"

#include "core/hash.h"
#include "formats/scenario/recording.h"
#include "formats/scenario/script.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True for a lesson, which has its pages, and for a result of `shortest`, which marks each move.
/// Only that begins with a title and a `cluster` line with all options.
bool hasOnlyFlags(const Script &script)
{
    const std::vector<Statement> &lines = script.statements;
    if (std::ranges::any_of(lines, &Statement::is<line::Say, line::Try>))
        return true;
    return !script.hasRecordHeading && lines.size() > 1 && lines[0].is<line::Title>()
           && lines[1].text.contains(u" invariants=") && lines[1].text.contains(u" splitTerms=");
}

Names namesAtEndOf(const RunRecord &run)
{
    Names names = run.begun.names();
    for (const RecordedAction &done : run.actions) {
        if (const auto *server = std::get_if<act::CreateServer>(&done.action))
            names.servers.push_back(server->name);
        if (const auto *client = std::get_if<act::AddClient>(&done.action))
            names.clients.push_back(client->name);
    }
    return names;
}

} // namespace

ActionDigests::ActionDigests(const Recording &actions, const Names &names)
    : m_actions(actions), m_names(names)
{
}

RunBookmark::Anchor ActionDigests::anchorAt(const RunPlace &place)
{
    while (m_digests.size() <= place.actions) {
        const RecordedAction &done = m_actions[m_digests.size() - 1];
        m_digests.push_back(hashOf(m_digests.back(), done.at.micros, done.turnsFirst,
                                   hashOf(actionText(done.action, m_names))));
    }
    return {place.actions, place.turnsFirst, m_digests[place.actions]};
}

bool ActionDigests::hasPassed(const RunBookmark &bookmark, const RunPlace &end)
{
    const RunPlace place = bookmark.place();
    return place <= lastPlaceWith(place.actions, m_actions, end)
           && anchorAt(place) == bookmark.anchor;
}

std::vector<RunBookmark> bookmarksOf(const Script &script)
{
    const auto record = recordOf(script);
    const RunRecord run = record ? *record : RunRecord();
    const Names names = namesAtEndOf(run);
    ActionDigests digests(run.actions, names);
    const bool isOnlyFlag = hasOnlyFlags(script);
    std::vector<RunBookmark> found;
    std::optional<Instant> at = Instant{};
    RunPlace place;
    for (const Statement &statement : script.statements) {
        place = placeAfterLine(statement, place);
        const auto *mark = statement.as<line::Bookmark>();
        if (const auto *to = statement.as<line::At>())
            at = to->instant;
        else if (const auto *wait = statement.as<line::Run>())
            at = at && wait->shortest == wait->longest ? std::optional(*at + wait->shortest)
                                                       : std::nullopt;
        else if (statement.is<line::RunUntil, line::Try>())
            at.reset();
        else if (mark != nullptr && mark->isHere && record)
            found.push_back({place.at, mark->text, digests.anchorAt(place)});
        else if (mark != nullptr && at)
            found.push_back({*at, mark->text, std::nullopt, isOnlyFlag});
    }
    return found;
}

} // namespace flotilla
