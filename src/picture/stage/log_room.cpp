#include "picture/stage/log_room.h"

#include "picture/stage/log_cell.h"
#include "picture/stage/stage_words.h"

#include <QtMath>

#include <algorithm>
#include <cmath>
#include <map>

namespace flotilla {

namespace {

// Widths, in multiples of the font size.
constexpr qreal kNarrowColumn = 1.5;
constexpr qreal kTightColumn = 2.9;
/// The width for a shortened command. It has room for the first and last words of a sentence.
constexpr qreal kShortenedColumn = 6.8;
constexpr qreal kWidestColumn = 24;
constexpr qreal kFoldedColumn = 3.3;
constexpr qreal kLetterWidth = 0.58;
/// If old entries are folded into one column, the columns that show commands may take this fraction
/// of the available width, before any spare width is shared out. The newest entry and those of
/// Priority::Named may exceed it.
constexpr qreal kWideShare = 0.65;
/// The maximum number of entries that maySetValue() examines. With more entries, it assumes that
/// one of them writes a value.
constexpr std::uint32_t kMostSearchedForValues = 500;

qreal termWidthOf(Term term)
{
    return kLetterWidth * static_cast<qreal>(QString::number(term.value).size());
}

/// True if an entry of `log` at or after `first` may write to the key-value store.
bool maySetValue(const Log &log, Index first)
{
    if (log.lastIndex() < first)
        return false;
    if (!log.has(first) || log.lastIndex().value - first.value >= kMostSearchedForValues)
        return true;
    for (Index at = first; at <= log.lastIndex(); at = at.next())
        if (const std::string_view text = log.at(at).value();
            text.starts_with("put ") || text.starts_with("append ") || text.starts_with("cas "))
            if (callIn(text))
                return true;
    return false;
}

/// True if the table needs its Values column, because the run has a ledger and some entry may write
/// to the key-value store. Uncommitted writes count too, so that the columns do not change their
/// widths when the first write commits.
bool needsValues(const ClusterView &view)
{
    const auto hasNewWrite =
        [first = view.history.committed.lastIndex().next()](const ServerView &server) {
            return maySetValue(server.log, first);
        };
    return hasCommittedWrite(view)
           || (view.history.ledger.exists() && std::ranges::any_of(view.servers, hasNewWrite));
}

/// The width, in pixels, that the column for one log index needs, and its priority when the table
/// is short of width.
struct ColumnRequest {
    enum class Priority : std::uint8_t { Named, NewestOrConflicting, Command, Noop };

    Index at;
    Priority priority = Priority::Noop;
    /// The width that shows shortened text in a small font. A Plan may raise or lower it.
    qreal least = 0;
    qreal fullWidth = 0;
    bool isCommand = false;
    qreal existingWidth = 0; ///< Like `fullWidth`, but without the entries that are struck through.
};

class LogColumnAllocator {
public:
    LogColumnAllocator(const LogTable &table, const ClusterView &view, std::span<const Index> named)
        : m_table(table), m_view(view), m_namedIndexes(named.begin(), named.end()),
          m_lastIndex(lastIndexOfTable(view)),
          m_termWidth(termWidthOf(highestTermOf(view.servers))),
          m_narrowWidth(
              std::max(1, qRound(table.type * std::max(kNarrowColumn, m_termWidth + 0.5)))),
          m_foldedWidth(qRound(table.type * std::max(kFoldedColumn, m_termWidth + 2.1)))
    {
    }

    /// Returns the columns. They are first allocated without regard to `focus`, which holds the
    /// selected entry and the overwritten entries. If the entries from focusedIndexesUpTo() are
    /// then not readable, the columns are allocated again in their favour.
    std::vector<LogColumn> allocate(std::optional<Index> anchor, LogWidthPriorities focus)
    {
        std::vector<LogColumn> best = allocateOnce(anchor);
        const Index newest = std::min(m_lastIndex, anchor.value_or(m_lastIndex));
        m_focus = focus;
        m_wasUnfolded = !std::ranges::contains(best, Folded, &LogColumn::kind);
        const std::vector<Index> subjects = focusedIndexesUpTo(newest);
        if (std::ranges::all_of(subjects, [&](Index at) {
                return textWidthAt(at)
                       >= (m_table.termColumns > 0 ? 1 : requestFor(at, newest).least);
            }))
            return best;
        // Allocate again with several widths for shortened commands, and keep the best result. What
        // counts most is how many focused entries show text. A readable newest entry breaks a tie.
        const auto hasText = [this](Index at) { return textWidthAt(at) > 0; };
        const auto merit = [&] {
            const bool keepsNewest = hasText(newest) && m_shortenedTextWidth > kTightColumn;
            return 2 * std::ranges::count_if(subjects, hasText) + (keepsNewest ? 1 : 0);
        };
        for (const Index at : subjects)
            if (!std::ranges::contains(m_namedIndexes, at))
                m_namedIndexes.push_back(at);
        auto most = merit() - 1;
        for (const qreal shortened : {kShortenedColumn, 5.2, 4.0, kTightColumn, kNarrowColumn}) {
            m_shortenedTextWidth = shortened;
            if (auto columns = allocateOnce(anchor); merit() > most) {
                most = merit();
                best = std::move(columns);
            }
        }
        return best;
    }

private:
    using enum LogColumn::Kind;
    using Priority = ColumnRequest::Priority;

    /// Returns the indexes up to `newest` whose text should stay readable. One is the selected
    /// index. A table that mainly shows commands, not terms, adds the highest index at which a
    /// command has just been overwritten. Earlier overwritten commands are left out, because they
    /// would take the room of the entries that follow them.
    [[nodiscard]] std::vector<Index> focusedIndexesUpTo(Index newest) const
    {
        Index overwritten;
        for (const LostEntries &lost : m_focus.losses) {
            const ServerView *server = m_view.server(lost.server);
            Index at = std::min(lost.logBeforeLoss.lastIndex(), newest);
            while (at >= lost.firstLostIndex && lost.logBeforeLoss.has(at)
                   && !lost.logBeforeLoss.at(at).command)
                at = at.previous();
            if (server != nullptr && server->up && at >= lost.firstLostIndex
                && m_table.termColumns == 0)
                overwritten = std::max(overwritten, at);
        }
        std::vector<Index> subjects{m_focus.selected, overwritten};
        std::erase_if(subjects, [newest](Index at) { return at == Index{} || at > newest; });
        return subjects;
    }

    /// Returns the width of the column for `at` in the latest allocation, or 0 if `at` has no wide
    /// column.
    [[nodiscard]] qreal textWidthAt(Index at) const
    {
        const auto column = std::ranges::find(m_columns, at, &LogColumn::first);
        return column != m_columns.end() && column->kind == Wide ? column->width : 0;
    }

    std::vector<LogColumn> allocateOnce(std::optional<Index> anchor)
    {
        m_columns.clear();
        qreal room = m_table.cellsRight - m_table.cellsLeft;
        if (tryAddTermColumns(room) || tryAddFullWidthColumns(room))
            return m_columns;
        if (m_table.hasLedger && !m_table.alwaysShowsValues && !needsValues(m_view)) {
            room = m_table.rect.right() - m_table.cellsLeft;
            if (tryAddFullWidthColumns(room))
                return m_columns;
        }
        if (anchor && *anchor < m_lastIndex) {
            addCompressedColumns(*anchor, room - m_foldedWidth);
            add(Folded, anchor->next(), m_lastIndex, m_foldedWidth);
            return m_columns;
        }
        addCompressedColumns(m_lastIndex, room - (m_table.expectsNewEntries ? m_narrowWidth : 0));
        if (m_table.expectsNewEntries || m_columns.empty())
            add(Narrow, m_lastIndex.next(), m_lastIndex.next(), m_narrowWidth);
        return m_columns;
    }

    /// One possible allocation of the columns. Each index from `oldest` on has a column of its own.
    /// Earlier indexes share folded columns, except for those in `wideColumns`.
    struct Plan {
        std::map<Index, ColumnRequest> wideColumns;
        Index oldest{1};
        qreal spareWidth = 0;
    };

    [[nodiscard]] ColumnRequest requestFor(Index at, Index newest) const
    {
        qreal text = 0;
        Term seen;
        Term highest;
        bool conflicts = false;
        bool isCommand = false;
        const auto consider = [&](const Log &log) {
            if (!log.has(at) || log.termAt(at) == seen)
                return;
            conflicts = conflicts || seen != Term{};
            seen = log.termAt(at);
            highest = std::max(highest, seen);
            isCommand = isCommand || log.at(at).command;
            text = std::max(text, roughWidthOf(entryText(m_view, log.at(at), at, log)));
        };
        for (const ServerView &server : m_view.servers)
            consider(server.log);
        // If snapshots have replaced the entry on all servers, leader_logs.db may still show it.
        if (seen == Term{})
            consider(m_view.history.committed);
        const qreal existingText = text;
        for (const LostEntries &lost : m_focus.losses)
            consider(lost.logBeforeLoss);
        // In a tall cell the term is above the text, on one line with the check mark for
        // matchIndex. In other cells the term is beside the text, and adds to the width.
        const bool isTall = isTallCell(m_table.cellHeight, m_table.type);
        const qreal beside = termWidthOf(highest) + 0.55;
        const qreal term = isTall ? 0 : beside;
        const qreal tight = std::max(kTightColumn, isTall ? termWidthOf(highest) + 2 : 0);
        const qreal shortened = at == m_focus.selected ? kShortenedColumn : m_shortenedTextWidth;
        const qreal least = std::max(tight, std::min(text * 0.86 + 0.8, shortened) + term);
        // An index in `m_namedIndexes` may hold an overwritten entry. Its cell then has half the
        // height, with the term beside the text. So add the term's width for these indexes.
        const bool isNamed = std::ranges::contains(m_namedIndexes, at);
        const Priority priority = isNamed                     ? Priority::Named
                                  : conflicts || at == newest ? Priority::NewestOrConflicting
                                  : isCommand                 ? Priority::Command
                                                              : Priority::Noop;
        const qreal pixels = std::ceil(least * m_table.type);
        const auto widthFor = [&](qreal letters) {
            const qreal full =
                std::min(letters * 0.92 + 0.9, kWidestColumn) + (isNamed ? beside : term);
            return std::max(pixels, std::floor(full * m_table.type));
        };
        return {at, priority, pixels, widthFor(text), isCommand, widthFor(existingText)};
    }

    /// Adds the columns for a table whose cells mainly show terms, as in an exercise. Returns false
    /// if this is not such a table, or if the columns do not fit.
    ///
    /// An index in `m_namedIndexes` gets a column even if it is a little past the end of the logs,
    /// as after a deletion. If such an index holds a client's command, its column may be widened to
    /// show the text.
    bool tryAddTermColumns(qreal room)
    {
        constexpr std::uint32_t kMostDeleted = 4;
        if (m_table.termColumns == 0)
            return false;
        std::uint32_t all = std::max(m_table.termColumns, m_lastIndex.value);
        std::map<Index, qreal> commands;
        qreal rest = room;
        for (const Index at : m_namedIndexes) {
            const auto hasCommand = [at](const ServerView &server) {
                return server.log.has(at) && server.log.at(at).fromClient();
            };
            if (at.value <= m_lastIndex.value + kMostDeleted)
                all = std::max(all, at.value);
            if (std::ranges::any_of(m_view.servers, hasCommand))
                rest -= commands[at] = requestFor(at, m_lastIndex).fullWidth;
        }
        const qreal usual = std::min(room / all, LogColumns::wideWidth(m_table) * 1.15);
        const auto others = static_cast<qreal>(all - commands.size());
        if (rest < others * m_narrowWidth
            || std::ranges::any_of(commands, [usual](auto one) { return one.second < usual; }))
            commands.clear();
        if (all * m_narrowWidth > room)
            return false;
        for (Index at{1}; at.value <= all; at = at.next())
            add(Wide, at, at,
                commands.contains(at) ? commands[at]
                : commands.empty()    ? usual
                                      : std::min(usual, rest / others));
        return true;
    }

    /// Gives every entry a column of at least its full width, and fills the remaining width with
    /// empty columns. Returns false, and adds nothing, if the width `rest` is too small. A table
    /// that expects new entries needs room for at least one narrow empty column.
    bool tryAddFullWidthColumns(qreal rest)
    {
        const qreal wide = std::max(1.0, LogColumns::wideWidth(m_table));
        const qreal usualRoom = m_table.cellsRight - m_table.cellsLeft;
        const qreal usual = std::clamp(
            std::floor(usualRoom / std::max(1, qFloor(usualRoom / wide))), 1.0, wide * 1.3);
        Index at{1};
        for (; at <= m_lastIndex && rest >= 0; at = at.next()) {
            add(Wide, at, at, std::max(usual, requestFor(at, m_lastIndex).fullWidth));
            rest -= m_columns.back().width;
        }
        if (rest < (m_table.expectsNewEntries ? m_narrowWidth : 0)) {
            m_columns.clear();
            return false;
        }
        if (rest < usual && rest >= m_narrowWidth)
            add(Narrow, at, at, rest);
        for (int free = qFloor(rest / usual); free > 0; --free, at = at.next())
            add(Wide, at, at, usual);
        return !m_columns.empty();
    }

    /// Returns a ColumnRequest for each index that could get a column, highest priority first.
    /// These are as many indexes up to `newest` as narrow columns fit into `room`, and the older
    /// indexes in `m_namedIndexes`.
    [[nodiscard]] std::vector<ColumnRequest> requestsUpTo(Index newest, qreal room) const
    {
        std::vector<ColumnRequest> requests;
        Index at = newest;
        for (int left = qCeil(room / m_narrowWidth); at != Index{} && left > 0; --left) {
            requests.push_back(requestFor(at, newest));
            at = at.previous();
        }
        for (const Index one : m_namedIndexes)
            if (one <= at && one != Index{})
                requests.push_back(requestFor(one, newest));
        std::ranges::stable_sort(requests, {}, &ColumnRequest::priority);
        return requests;
    }

    [[nodiscard]] Plan unfoldedPlan(std::span<const ColumnRequest> requests, Index newest,
                                    qreal room) const
    {
        Plan plan{.wideColumns = {}, .spareWidth = room - newest.value * m_narrowWidth};
        for (const ColumnRequest &request : requests)
            if (request.priority != Priority::Noop)
                widen(plan, request);
        return plan;
    }

    [[nodiscard]] Plan foldedPlan(std::span<const ColumnRequest> requests, Index newest,
                                  qreal room) const
    {
        Plan plan{{}, newest.next(), room - m_foldedWidth};
        qreal share = room * kWideShare;
        for (ColumnRequest request : requests) {
            if (request.at == newest) // The newest entry gets a column even if space is short.
                request.least = std::min(request.least, std::max(plan.spareWidth, 1.0));
            const qreal between = request.at < plan.oldest
                                      ? (plan.oldest.value - request.at.value - 1) * m_narrowWidth
                                      : -m_narrowWidth;
            const qreal kept =
                request.at == newest || plan.oldest <= newest ? 0 : kTightColumn * m_table.type;
            const bool keepsNeighbours =
                request.at == m_focus.selected && request.least + between + kept <= plan.spareWidth;
            // An entry of Priority::Named may lie far before `plan.oldest`. Then fold the indexes
            // in between, unless the entry is selected and there is room to give each of them a
            // narrow column.
            const bool standsAlone = request.priority == Priority::Named
                                     && between > m_foldedWidth + m_narrowWidth && !keepsNeighbours;
            const qreal cost = request.least + (standsAlone ? m_foldedWidth : between);
            const bool fits = cost + kept <= plan.spareWidth
                              && (request.least <= share || request.priority == Priority::Named);
            if (request.at != newest && (request.priority == Priority::Noop || !fits))
                continue;
            plan.wideColumns[request.at] = request;
            plan.spareWidth -= cost;
            share -= request.least;
            if (!standsAlone)
                plan.oldest = std::min(plan.oldest, request.at);
        }
        for (; plan.oldest > Index{1} && plan.spareWidth >= m_narrowWidth;
             plan.oldest = plan.oldest.previous())
            plan.spareWidth -=
                plan.wideColumns.contains(plan.oldest.previous()) ? 0 : m_narrowWidth;
        return plan;
    }

    /// Gives the index of `request` a wide column instead of a narrow one, if `plan` has enough
    /// spare width and does not fold that index.
    void widen(Plan &plan, const ColumnRequest &request) const
    {
        const qreal more = std::max(request.least - m_narrowWidth, 1.0);
        if (more <= plan.spareWidth && request.at >= plan.oldest
            && plan.wideColumns.emplace(request.at, request).second)
            plan.spareWidth -= more;
    }

    /// Shares the plan's spare width evenly among its wide columns, but grows none beyond the width
    /// `wanted`. The columns with Priority::Named are served first, and then all columns.
    static void growShortenedColumns(Plan &plan, qreal ColumnRequest::*wanted)
    {
        const auto lackOf = [wanted](const ColumnRequest *one) {
            return std::max(0.0, one->*wanted - one->least);
        };
        for (const Priority priority : {Priority::Named, Priority::Noop}) {
            std::vector<ColumnRequest *> shortened;
            for (auto &[at, request] : plan.wideColumns)
                if (request.priority <= priority)
                    shortened.push_back(&request);
            std::ranges::sort(shortened, {}, lackOf);
            auto left = static_cast<qreal>(shortened.size());
            for (ColumnRequest *request : shortened) {
                const qreal more =
                    std::clamp(std::floor(plan.spareWidth / left--), 0.0, lackOf(request));
                request->least += more;
                plan.spareWidth -= more;
            }
        }
    }

    /// True if the plan `folded`, which folds old entries, is better than the plan `plain`, which
    /// folds nothing. In a table that expects new entries, showing the text of the newest command
    /// counts for more than showing several older commands. `wanted` is the number of indexes that
    /// should show text.
    [[nodiscard]] bool isWorthFolding(const Plan &plain, const Plan &folded,
                                      std::span<const ColumnRequest> requests,
                                      std::size_t wanted) const
    {
        Index latest;
        for (const ColumnRequest &request : requests)
            if (request.isCommand)
                latest = std::max(latest, request.at);
        const auto isDisplacedIn = [latest](const Plan &plan) {
            return !plan.wideColumns.contains(latest)
                   && std::ranges::any_of(plan.wideColumns, [](const auto &one) {
                          return one.second.priority == Priority::Command;
                      });
        };
        if (m_table.expectsNewEntries && isDisplacedIn(plain)
            && folded.wideColumns.contains(latest))
            return true;
        if (isDisplacedIn(folded) && plain.wideColumns.contains(latest))
            return false;
        return plain.wideColumns.size() < std::min<std::size_t>(
                   {m_table.expectsNewEntries ? 3U : 1U, wanted, folded.wideColumns.size()});
    }

    void addCompressedColumns(Index newest, qreal room)
    {
        if (newest == Index{})
            return;
        const std::vector<ColumnRequest> requests = requestsUpTo(newest, std::max(room, 1.0));
        const auto wanted = static_cast<std::size_t>(std::ranges::count_if(
            requests, [](const auto &one) { return one.priority != Priority::Noop; }));
        Plan plan = unfoldedPlan(requests, newest, room);
        if (Plan folded = foldedPlan(requests, newest, room);
            !(m_wasUnfolded && plan.wideColumns.contains(m_focus.selected))
            && isWorthFolding(plan, folded, requests, wanted))
            plan = std::move(folded);
        // If some column is much narrower than its text needs, spend the spare width on the
        // shortened texts first. For a small shortfall, a smaller font is enough.
        if (std::ranges::any_of(plan.wideColumns, [&](const auto &one) {
                return one.second.fullWidth > one.second.least + m_table.type;
            })) {
            growShortenedColumns(plan, &ColumnRequest::existingWidth);
            growShortenedColumns(plan, &ColumnRequest::fullWidth);
        }
        if (plan.wideColumns.size() == wanted)
            for (const ColumnRequest &request : requests)
                widen(plan, request);
        addPlannedColumns(plan, newest);
    }

    void addPlannedColumns(const Plan &plan, Index newest)
    {
        const qreal spareWidth = std::max(plan.spareWidth, 0.0);
        const bool folds = plan.oldest > Index{1};
        const qreal more =
            folds ? 0
                  : spareWidth
                        / static_cast<qreal>(std::max<std::size_t>(plan.wideColumns.size(), 1));
        for (Index at{1}; at <= newest; at = m_columns.back().last.next()) {
            const auto wide = plan.wideColumns.lower_bound(at);
            const bool isWide = wide != plan.wideColumns.end() && wide->first == at;
            const Index next =
                wide == plan.wideColumns.end() ? plan.oldest : std::min(wide->first, plan.oldest);
            if (isWide)
                add(Wide, at, at, wide->second.least + more);
            else if (at >= plan.oldest)
                add(Narrow, at, at, m_narrowWidth);
            else
                add(Folded, at, next.previous(),
                    m_foldedWidth + (m_columns.empty() ? spareWidth : 0));
        }
    }

    void add(LogColumn::Kind kind, Index first, Index last, qreal width)
    {
        m_columns.push_back({kind, first, last, 0, std::floor(width)});
    }

    const LogTable &m_table;
    const ClusterView &m_view;
    std::vector<Index> m_namedIndexes;
    LogWidthPriorities m_focus;
    /// True if the first allocation, which ignores `m_focus`, has no folded column. A later
    /// allocation then avoids folding too, if the selected entry can still show its text. That way,
    /// selecting an entry does not hide its neighbours needlessly.
    bool m_wasUnfolded = false;
    qreal m_shortenedTextWidth = kShortenedColumn;
    Index m_lastIndex;
    qreal m_termWidth; ///< The width of the highest term's number, in multiples of the font size.
    qreal m_narrowWidth;
    qreal m_foldedWidth;
    std::vector<LogColumn> m_columns;
};

} // namespace

bool hasCommittedWrite(const ClusterView &view)
{
    return view.history.ledger.exists() && maySetValue(view.history.committed, Index{1});
}

std::vector<LogColumn> allocateLogColumns(const LogTable &table, const ClusterView &view,
                                          std::optional<Index> anchor, std::span<const Index> named,
                                          LogWidthPriorities focus)
{
    return LogColumnAllocator(table, view, named).allocate(anchor, focus);
}

} // namespace flotilla
