#pragma once

#include <QString>

#include <cstddef>

namespace flotilla {

/// Names what the window has to open after a reload of the web page, so that the visitor can
/// continue.
struct ReloadTarget {
    /// The folder of a stored run, or the file of a built-in script with pages. If it is
    /// empty, the window starts as it did before the reload.
    QString source;
    std::size_t page = 0; ///< The page of that script, from 1; 0 for a folder.
    /// A link to the text of the log editor if that editor is in front of the run; otherwise empty.
    QString logsLink = {};

    bool operator==(const ReloadTarget &) const = default;
};

} // namespace flotilla
