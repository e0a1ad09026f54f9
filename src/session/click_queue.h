#pragma once

#include "model/action.h"

#include <deque>
#include <string>
#include <variant>

namespace flotilla {

/// Holds the user's actions while the back end is busy, and knows which of them belong to the same
/// click. The actions of one click are refused together, and one Undo takes them back.
class ClickQueue {
public:
    /// The wish that the server of this name becomes a voter. An earlier action may still have to
    /// create the server, so it has no id yet.
    struct AddVoterRequest {
        std::string name;
    };
    using Item = std::variant<Action, AddVoterRequest>;

    /// Makes the next action that is added a part of the last click.
    void joinNextToLastClick() { m_nextJoinsLastClick = true; }
    /// Appends an action, unless it is a part of a click that was refused.
    void add(const Item &item);
    /// Drops the further actions of the current click when they arrive.
    void refuseClick() { m_isClickRefused = true; }
    /// Removes the waiting actions of the last click.
    void dropLastClick();
    /// Removes all actions, because they were meant for the state before a switch. With
    /// `resumesClick`, further actions of the last click still share its Undo.
    void clear(bool resumesClick);

    [[nodiscard]] bool isEmpty() const { return m_waitingActions.empty(); }
    /// Removes and returns the oldest action.
    [[nodiscard]] Item take();
    /// To be called when a taken action has been recorded. Returns true for the first such action
    /// of a click, which is the one that Undo goes back to.
    [[nodiscard]] bool claimUndoPoint();
    /// True if an action of the current click has been recorded.
    [[nodiscard]] bool hasUndoPoint() const { return m_hasUndoPoint; }

private:
    struct QueuedItem {
        Item item;
        bool isInPreviousClick =
            false; ///< True if it belongs to the same click as the action before it.
    };

    std::deque<QueuedItem> m_waitingActions;
    bool m_nextJoinsLastClick = false;
    bool m_isClickRefused = false; ///< True if the last click could not start its branch.
    bool m_hasUndoPoint =
        false; ///< True if claimUndoPoint() has been called for the current click.
};

} // namespace flotilla
