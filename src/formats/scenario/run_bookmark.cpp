#include "formats/scenario/run_bookmark.h"

#include "core/hash.h"

namespace flotilla {

ActionDigests::ActionDigests(const Recording &actions, const Names &names)
    : m_actions(actions), m_names(names)
{
}

RunBookmark::Anchor ActionDigests::anchorAt(const RunPlace &place)
{
    while (m_digestByActionCount.size() <= place.actions) {
        const RecordedAction &done = m_actions[m_digestByActionCount.size() - 1];
        m_digestByActionCount.push_back(hashOf(m_digestByActionCount.back(), done.at.micros,
                                               done.turnsFirst,
                                               hashOf(actionText(done.action, m_names))));
    }
    return {place.actions, place.turnsFirst, m_digestByActionCount[place.actions]};
}

bool ActionDigests::hasPassed(const RunBookmark &bookmark, const RunPlace &end)
{
    const RunPlace place = bookmark.place();
    return place <= lastPlaceWith(place.actions, m_actions, end)
           && anchorAt(place) == bookmark.anchor;
}

} // namespace flotilla
