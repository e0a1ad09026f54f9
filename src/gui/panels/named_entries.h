#pragma once

#include "model/view.h"

#include <QStringList>

#include <vector>

namespace flotilla {

/// Returns the indexes that a page of a lesson names, ascending: by `look entry.2`, as "entry 2", or
/// by a command such as “two” or x=1. text: as its file has it.
[[nodiscard]] std::vector<Index> entriesNamedBy(const QString &text, const QStringList &looks,
                                                const ClusterView &view);

} // namespace flotilla
