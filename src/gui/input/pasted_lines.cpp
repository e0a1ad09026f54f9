#include "gui/input/pasted_lines.h"

#include "formats/input/run_link.h"
#include "formats/situation/situation_text.h"
#include "model/command_label.h"

#include <QRegularExpression>

#include <algorithm>

namespace flotilla {

PastedKind kindOfPasted(const QString &text)
{
    const QStringList lines = nonBlankLinesOf(text);
    if (lines.isEmpty())
        return PastedKind::Nothing;
    // Only Flotilla's own links count as links. Any other URL is treated as ordinary text.
    static const QRegularExpression own(
        QStringLiteral(R"(^\s*flotilla://|#(.*&)?(lesson|scenario|run|logs)=)"));
    if (isLink(text) && text.contains(own))
        return PastedKind::Link;
    const auto isCall = [](const QString &line) {
        const std::string typed = typedCommand(line.trimmed().toStdString());
        const auto call = callIn(typed) ? callIn(typed) : callMeantBy(typed);
        // A row of a table, such as "S1 = 1 1 2", looks like an assignment but is not a command.
        static const QRegularExpression log(QStringLiteral(R"(^[\[({]|^\d+[ ,]+\d)"));
        return call && !QString::fromStdString(call->value).contains(log);
    };
    const bool areCalls = std::ranges::count_if(lines, isCall) * 2 > lines.size();
    return lines.size() > 1 && !areCalls && situation::isSurelyLogTable(text)
               ? PastedKind::TableOfLogs
               : PastedKind::Commands;
}

QStringList nonBlankLinesOf(const QString &text)
{
    static const QRegularExpression lineEnd(QStringLiteral(R"([\r\n\x{2028}\x{2029}]+)"));
    QStringList lines = text.split(lineEnd);
    lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    return lines;
}

} // namespace flotilla
