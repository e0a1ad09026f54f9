#pragma once

#include "model/view.h"

#include <QStringList>

#include <vector>

namespace flotilla {

/// Returns, in ascending order, the log indexes that a lesson page mentions: in `looks` (as
/// "entry.2"), in its text (as "entry 2"), or by an entry's command, such as “two” or x=1. `text`
/// is the page's text as it is written in the lesson file.
[[nodiscard]] std::vector<Index> entriesNamedBy(const QString &text, const QStringList &looks,
                                                const ClusterView &view);

} // namespace flotilla
