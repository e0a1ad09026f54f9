#pragma once

#include "core/result.h"
#include "core/types.h"

#include <QString>

#include <optional>
#include <variant>

namespace flotilla {

/// A lesson that comes with the program; number and page count from 1.
struct LinkedLesson {
    int number = 1;
    int page = 1;
    bool operator==(const LinkedLesson &) const = default;
};
/// A scenario that comes with the program, played up to a time.
struct LinkedBuiltInScenario {
    QString name;
    std::optional<Instant> at; ///< empty: it has not begun
    bool operator==(const LinkedBuiltInScenario &) const = default;
};
/// A saved run, as text in the scenario language, shown at a time.
struct LinkedRun {
    QString scenario;
    std::optional<Instant> at; ///< empty: its end
    bool operator==(const LinkedRun &) const = default;
};
/// A table of logs, as text.
struct LinkedLogTable {
    QString text;
    bool operator==(const LinkedLogTable &) const = default;
};
using LinkTarget = std::variant<LinkedLesson, LinkedBuiltInScenario, LinkedRun, LinkedLogTable>;

/// Longer links are cut by some programs that pass them on.
inline constexpr qsizetype kMostLinkLength = 8000;

/// Returns true if a text is a web address or a flotilla:// address, or ends like a link to Flotilla.
[[nodiscard]] bool isLink(const QString &text);
/// Returns a link that opens the target. page: address of the web page that has the program; if it is empty,
/// the link is a flotilla:// link for the desktop program. Refused if the link would be longer than kMostLinkLength.
[[nodiscard]] Result<QString> linkTo(const LinkTarget &target, const QString &pageUrl);
/// Returns what a link opens, whatever page it names.
[[nodiscard]] Result<LinkTarget> parseLink(const QString &link);

} // namespace flotilla
