#pragma once

#include "picture/hit.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace flotilla {

/// Makes the stage the place where an exercise is answered. A click then only emits
/// ClusterCanvas::activated(), and the words for servers and entries say no more than the picture.
struct CanvasTask {
    /// Returns what a click on this does, such as "choose S2"; "" if it does nothing.
    std::function<QString(const Hit &)> pressWords;
    QString prompt;            ///< at the foot, while nothing is pointed at
    std::vector<Hit> picked;   ///< marked with a dot
    Hit asked;                 ///< the entry or server that a question is about
    bool hidesCommits = false; ///< as in PaintOptions
    bool hidesReach = false;
    QStringList timeouts;
    bool hasLongTitle = false; ///< as in StageOptions
};

} // namespace flotilla
