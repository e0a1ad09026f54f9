#pragma once

#include "core/result.h"
#include "core/types.h"

#include <QString>

#include <optional>
#include <variant>

namespace flotilla {

/// A link to a built-in lesson. `number` and `page` count from 1.
struct LinkedLesson {
    int number = 1;
    int page = 1;
    bool operator==(const LinkedLesson &) const = default;
};
/// A link to a built-in scenario, and optionally to a time in its run.
struct LinkedBuiltInScenario {
    QString name;
    std::optional<Instant> at; ///< Empty if the link names no time.
    bool operator==(const LinkedBuiltInScenario &) const = default;
};
/// A link that contains a run or a puzzle, written in the scenario language.
struct LinkedRun {
    QString scenario;
    std::optional<Instant> at; ///< The time to show; empty if the link names none.
    /// Selects among several moments that have the time `at`, counting backwards: 0 shows the last
    /// of them, 1 the one before it, and so on.
    int laterMoments = 0;
    bool operator==(const LinkedRun &) const = default;
};
/// A link that contains a table of logs, as text.
struct LinkedLogTable {
    QString text;
    bool operator==(const LinkedLogTable &) const = default;
};
using LinkTarget = std::variant<LinkedLesson, LinkedBuiltInScenario, LinkedRun, LinkedLogTable>;

/// The maximum length of a generated link, in characters. Some programs truncate longer links.
inline constexpr qsizetype kMostLinkLength = 8000;

/// True if `text` begins with http://, https:// or flotilla://, or contains the fragment of a
/// Flotilla link, such as "#lesson=". Case and leading white space are ignored.
[[nodiscard]] bool isLink(const QString &text);
/// Returns a link that opens `target`. `pageUrl` is the address of the web page that hosts
/// Flotilla; if it is empty, the result is a flotilla:// link for the desktop program. Fails if the
/// link would be longer than kMostLinkLength.
[[nodiscard]] Result<QString> linkTo(const LinkTarget &target, const QString &pageUrl);
/// Parses the fragment of `link` and returns its target. The address before the # is ignored.
[[nodiscard]] Result<LinkTarget> parseLink(const QString &link);

} // namespace flotilla
