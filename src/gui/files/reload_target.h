#pragma once

#include <QString>

#include <cstddef>

namespace flotilla {

/// Names what the window has to open after a reload of the web page, so that the visitor can
/// continue.
struct ReloadTarget {
    /// The folder of a stored run, or the file of a built-in script with pages, such as a lesson.
    /// If it is empty, the window opens whatever its other start arguments specify.
    QString source;
    std::size_t page = 0; ///< The script's page to open, from 1; 0 unless `source` is a script.
    /// A link that encodes the text of the log editor; empty unless that editor is shown.
    QString logsLink = {};

    bool operator==(const ReloadTarget &) const = default;
};

} // namespace flotilla
