#pragma once

#include "model/view.h"

#include <QList>
#include <QString>

namespace flotilla {

/// One labelled detail about a server's disk, translated for display.
struct DiskFact {
    QString field;
    QString value;
    /// True if the detail should be shown as a warning, as for damage or a write cache.
    bool isBroken = false;
    /// True if the detail is a setting of the disk rather than its content.
    bool isDiskSetting = false;
};

/// Returns the settings, content, damage and pending writes of the server's disk. Returns an empty
/// list if `server.disk` is null, as it is for an idle, undamaged disk with default settings.
[[nodiscard]] QList<DiskFact> diskFactsOf(const ClusterView &view, const ServerView &server);
/// Returns the result of diskFactsOf() as one line, without the disk's settings.
[[nodiscard]] QString diskSummaryOf(const ClusterView &view, const ServerView &server);
/// Returns where the entry at index `at` is stored, such as "only in the cache", or "unreadable"
/// for a damaged entry. Returns "" if `server.disk` is null.
[[nodiscard]] QString entryStorageWords(const ServerView &server, Index at);

} // namespace flotilla
