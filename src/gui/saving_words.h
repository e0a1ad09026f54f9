#pragma once

#include "model/view.h"

#include <QList>
#include <QString>

namespace flotilla {

/// One fact about a server's disk, in the user's words.
struct DiskFact {
    QString field;
    QString value;
    bool isBroken = false;
    bool isDiskSetting = false; ///< it says how the disk works, not what it holds
};

/// Returns nothing for a sound disk that saves at once.
[[nodiscard]] QList<DiskFact> diskFactsOf(const ClusterView &view, const ServerView &server);
/// Returns those facts without the options, as one line.
[[nodiscard]] QString diskSummaryOf(const ClusterView &view, const ServerView &server);
/// Returns where an entry is, such as "only in the cache"; "" for a sound disk that saves at once.
[[nodiscard]] QString entryStorageWords(const ServerView &server, Index at);

} // namespace flotilla
