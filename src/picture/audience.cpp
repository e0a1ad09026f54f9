#include "picture/audience.h"

#include "explain/comparisons.h"
#include "formats/files/held_files.h"
#include "model/time_text.h"
#include "picture/paragraph.h"
#include "picture/stage/disk_marks.h"
#include "picture/text.h"

#include <QDir>

#include <algorithm>

namespace flotilla {

bool ExportedBookmark::isWithin(Instant from, Instant to) const
{
    constexpr Duration kSlack = Duration::millis(1);
    return point.at + kSlack >= from && point.at - kSlack <= to;
}

Error cancelledExport()
{
    return {Text::tr("The export was cancelled. Nothing was written.").toStdString(),
            Fault::Refused};
}

Error unwrittenExport(const QString &name, const QString &why)
{
    return fileError(Text::tr("%1 cannot be written: %2. Choose another place.")
                         .arg(QDir::toNativeSeparators(name), why));
}

ClusterView viewAt(const Timeline &timeline, const BranchPoint &point)
{
    ClusterView view = timeline.at(point.moment);
    view.now = std::max(view.now, point.at);
    return view;
}

News stillNewsAt(const Timeline &timeline, const BranchPoint &point)
{
    return newsSoFar(newsAt(timeline, point.moment, point.at, kAudienceTelling), timeline,
                     point.moment, kAudienceTelling);
}

Headline headlineAt(const Timeline &timeline, std::uint64_t moment, const ClusterView &view,
                    std::vector<Violation> violations, const News &news)
{
    std::erase_if(violations, [seq = timeline.moment(moment).seq](const Violation &one) {
        return one.seq > seq;
    });
    return withNews(headlineOf(view, timeline.options(moment), violations, &timeline), news);
}

Headline withLookAt(Headline headline, const Timeline &timeline, std::uint64_t moment, Index entry)
{
    if (entry == Index{} || headline.isBroken)
        return headline;
    if (Argument look = argumentOfLookAt(timeline, moment, entry); !look.isEmpty())
        headline.argument = std::move(look);
    return headline;
}

std::vector<Index> entriesLookedAt(const Headline &headline)
{
    const Argument &look = headline.argument;
    if (look.entry == Index{})
        return {};
    std::vector<Index> entries{look.entry};
    if (!look.cells.empty() && look.cells.front().index != look.entry)
        entries.push_back(look.cells.front().index);
    return entries;
}

Headline withOtherEnding(Headline headline, const QString &name)
{
    headline.detail = std::move(headline.title);
    headline.title = Text::tr("Another ending: %1").arg(drawnPartOf(name)).toStdString();
    headline.isBroken = false;
    return headline;
}

QString exportedTime(Instant at)
{
    return Text::tr("%1 s").arg(QString::fromStdString(inSeconds(at - Instant{}, 3)));
}

PassingMarks withMarksOf(PassingMarks marks, const ClusterView &view)
{
    marks = withDiskMarks(marks, view);
    marks.nextIndex =
        marks.nextIndex || (view.leader() != nullptr && !logProbesOf(view, *view.leader()).empty());
    marks.compared = marks.compared || marks.nextIndex || !entriesDecidingVotes(view).empty();
    return marks;
}

std::ptrdiff_t countShownCommands(const LogTable &table, const ClusterView &view)
{
    const LogColumns columns(table, view);
    return std::ranges::count_if(columns.all(), [&](const LogColumn &column) {
        const auto hasCommand = [at = column.first](const ServerView &server) {
            return server.log.has(at) && server.log.at(at).command;
        };
        return column.kind == LogColumn::Kind::Wide
               && std::ranges::any_of(view.servers, hasCommand);
    });
}

Theme enlargedForAudience(const Theme &theme, qreal most,
                          const std::function<std::ptrdiff_t(const Theme &)> &countCommands)
{
    const std::ptrdiff_t usual = countCommands(theme);
    Theme enlarged = theme;
    for (const qreal factor : {1.5, 1.35, 1.2}) {
        enlarged.scale = std::max(theme.scale, factor);
        if (factor <= most && countCommands(enlarged) >= usual)
            return enlarged;
    }
    return theme;
}

} // namespace flotilla
