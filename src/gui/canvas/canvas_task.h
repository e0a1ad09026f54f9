#pragma once

#include "picture/hit.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace flotilla {

/// Configures the canvas for answering an exercise. While a task is set, a click only emits
/// ClusterCanvas::activated(). The descriptions of servers and entries can be limited to what the
/// picture shows, so that they do not reveal the answer.
struct CanvasTask {
    /// Returns a description of what a click on the given item does, such as "choose S2". Returns
    /// "" if the click does nothing.
    std::function<QString(const Hit &)> pressWords;
    QString prompt; ///< Shown in the footer, unless `pressWords` has a text for the current item.
    std::vector<Hit> picked; ///< The items that the user has picked as the answer. Each gets a dot.
    Hit asked;               ///< The entry or server that the question is about.
    /// Draws committed and uncommitted entries alike, and omits leader_logs.db and the values.
    bool hidesCommits = false;
    /// Omits the signs that show which servers can reach a majority.
    bool hidesReach = false;
    /// The election timeouts that the question states, such as "150 ms", indexed by server id.
    QStringList timeouts;
    bool hasLongTitle = false; ///< Gives the title two lines on a narrow stage.
};

} // namespace flotilla
