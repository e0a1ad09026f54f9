#pragma once

#include "model/view.h"

#include <QStringList>

#include <vector>

namespace flotilla {

/// Returns the log indexes that a lesson page mentions, in ascending order. `text` is the page's
/// text as written in the lesson file. It mentions an entry by number ("entry 2") or by command
/// (“two” or x=1); commands are looked up near the end of each log in `view`. A range such as
/// "entries 2 to 5" yields just its two ends. `looks` lists what the page highlights, and names an
/// entry as "entry.2".
[[nodiscard]] std::vector<Index> entriesNamedBy(const QString &text, const QStringList &looks,
                                                const ClusterView &view);

} // namespace flotilla
