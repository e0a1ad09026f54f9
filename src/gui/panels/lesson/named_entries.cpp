#include "gui/panels/lesson/named_entries.h"

#include "model/command_label.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace flotilla {

namespace {

/// The number of entries at the end of each log whose commands are looked for in the page's text.
constexpr std::uint32_t kMostEntriesCompared = 64;

bool textMentionsCommand(const QString &text, std::string_view command)
{
    const QString label = QString::fromStdString(commandLabel(command));
    if (label.isEmpty())
        return false;
    if (!callIn(command))
        return text.contains(u'“' + label + u'”') || text.contains(u'"' + label + u'"');
    for (qsizetype at = text.indexOf(label); at >= 0; at = text.indexOf(label, at + 1)) {
        const qsizetype end = at + label.size();
        if ((at == 0 || !text[at - 1].isLetterOrNumber())
            && (end == text.size() || !text[end].isLetterOrNumber()))
            return true;
    }
    return false;
}

} // namespace

std::vector<Index> entriesNamedBy(const QString &text, const QStringList &looks,
                                  const ClusterView &view)
{
    static const QRegularExpression numbered(
        QStringLiteral(R"(\b(?:entry|entries|index)[ .](\d{1,6})(?: (?:and|to) (\d{1,6}))?)"),
        QRegularExpression::CaseInsensitiveOption);
    std::set<Index> named;
    for (const auto &match : numbered.globalMatch(text + u' ' + looks.join(u' ')))
        for (const int group : {1, 2})
            named.insert(Index{match.captured(group).toUInt()});
    named.erase(Index{});
    for (const ServerView &server : view.servers) {
        const Log &log = server.log;
        for (Index at = log.lastIndex();
             log.has(at) && log.lastIndex().value - at.value < kMostEntriesCompared;
             at = at.previous())
            if (!named.contains(at) && textMentionsCommand(text, log.at(at).value()))
                named.insert(at);
    }
    return {named.begin(), named.end()};
}

} // namespace flotilla
