#pragma once

#include <QString>

#include <cstddef>
#include <optional>

namespace flotilla {

/// The content of the log editor.
struct EditedLogs {
    QString text;
    /// False for logs from elsewhere, such as a link, that have not replaced the user's stored logs.
    bool isOwn = true;
    bool isShown = true; ///< False while the editor is kept behind a run.
    /// The time of the last edit in this editor, in milliseconds since 1970; 0 if there was none.
    qint64 editedAt = 0;

    bool operator==(const EditedLogs &) const = default;
};

/// Names what the window has to open after a reload of the web page, so that the visitor can
/// continue.
struct ReloadTarget {
    /// The folder of a stored run, or the file of a built-in script with pages, such as a lesson.
    /// If it is empty, the window opens whatever its other start arguments specify.
    QString source;
    std::size_t page = 0; ///< The script's page to open, from 1; 0 unless `source` is a script.
    std::optional<EditedLogs> logs = {}; ///< Empty unless the log editor is to be restored.
    /// Tells the visitor after the reload what was not kept; "" if nothing is lost.
    QString loss = {};

    /// Returns the target as a text, which the web page keeps for fromText().
    [[nodiscard]] QString toText() const;
    /// Returns an empty target if `text` does not come from toText().
    [[nodiscard]] static ReloadTarget fromText(const QString &text);

    bool operator==(const ReloadTarget &) const = default;
};

} // namespace flotilla
