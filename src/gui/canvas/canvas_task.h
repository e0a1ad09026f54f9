#pragma once

#include "picture/hit.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace flotilla {

/// Configures the canvas for answering an exercise. While a task is set, a click selects an item.
/// If `pressWords` has a text for that item, the click also emits ClusterCanvas::activated().
///
/// With `hidesCommits` or `hidesReach`, the canvas describes servers and entries only briefly,
/// because their details could reveal the answer.
struct CanvasTask {
    /// Returns a description of what a click on the given item does, such as "choose S2". Returns
    /// "" if the click only selects the item.
    std::function<QString(const Hit &)> pressWords;
    /// The default instruction in the canvas's footer. The text from `pressWords` for the hovered
    /// or selected item takes priority over it.
    QString prompt;
    std::vector<Hit> picked; ///< The items that the user has picked as the answer.
    Hit asked;               ///< The entry or server that the question is about.
    /// If true, committed and uncommitted entries look alike. The stage also omits the row for
    /// leader_logs.db and the values of the state machines.
    bool hidesCommits = false;
    /// Omits the signs that show which servers can reach a majority.
    bool hidesReach = false;
    /// The election timeouts that the question states, such as "150 ms", indexed by server id.
    QStringList timeouts;
    bool hasLongTitle = false; ///< Gives the title two lines on a narrow stage.
};

} // namespace flotilla
