#pragma once

#include "model/action.h"

#include <deque>
#include <string>
#include <variant>

namespace flotilla {

/// Holds the user's actions while the back end is busy, and knows which of them belong to the same
/// click. One Undo takes back the actions of one click.
class ClickQueue {
public:
    /// A request to make the server `name` a voter. It has a name and no id, because an earlier
    /// action may still have to create the server.
    struct AddVoterRequest {
        std::string name;
    };
    using Item = std::variant<Action, AddVoterRequest>;

    /// Makes the next action that is added a part of the last click.
    void joinNextToLastClick() { m_nextJoinsLastClick = true; }
    /// Appends an action, unless it is a part of a click that was refused.
    void add(const Item &item);
    /// Marks the current click as refused, so that add() drops its remaining actions.
    void refuseClick() { m_isClickRefused = true; }
    /// Removes the waiting actions of the last click.
    void dropLastClick();
    /// Removes all waiting actions. Call this when the run switches to another state, as for Undo,
    /// because the actions were meant for the old state. Pass true for `resumesClick` after a Redo:
    /// a later action that is marked as part of the restored click then gets no Undo of its own.
    void clear(bool resumesClick);

    [[nodiscard]] bool isEmpty() const { return m_waitingActions.empty(); }
    /// Removes and returns the oldest action.
    [[nodiscard]] Item take();
    /// Call this once the action from take() has been recorded. Returns true for the first such
    /// action of a click. The caller must then make that action the point that Undo goes back to.
    [[nodiscard]] bool claimUndoPoint();
    /// True if the click of the action from take() already has a point that Undo goes back to.
    [[nodiscard]] bool hasUndoPoint() const { return m_hasUndoPoint; }

private:
    struct QueuedItem {
        Item item;
        /// True if `item` belongs to the same click as the item that was added before it.
        bool isInPreviousClick = false;
    };

    std::deque<QueuedItem> m_waitingActions;
    bool m_nextJoinsLastClick = false;
    bool m_isClickRefused = false; ///< True from refuseClick() until the next click begins.
    /// True if the current click has an Undo point, from claimUndoPoint() or from clear(true).
    bool m_hasUndoPoint = false;
};

} // namespace flotilla
