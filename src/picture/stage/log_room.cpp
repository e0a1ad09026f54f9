#include "picture/stage/log_room.h"

#include "picture/stage/log_cell.h"
#include "picture/stage/stage_words.h"

#include <QtMath>

#include <algorithm>
#include <cmath>
#include <map>

namespace flotilla {

namespace {

// Lengths in sizes of type.
constexpr qreal kNarrowColumn = 1.5;
constexpr qreal kTightColumn = 2.9;
constexpr qreal kShortenedColumn = 6.8; ///< enough for the beginning and the end of a sentence
constexpr qreal kWidestColumn = 24;
constexpr qreal kFoldedColumn = 3.3;
constexpr qreal kLetterWidth = 0.58;
constexpr qreal kWideShare = 0.65; ///< of the room, if old entries are folded
/// A longer log is taken to have set a value.
constexpr std::uint32_t kMostSearchedForValues = 500;

qreal termWidthOf(Term term)
{
    return kLetterWidth * static_cast<qreal>(QString::number(term.value).size());
}

/// True if the entries of a log from an index on may set a value.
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

/// Uncommitted entries count, so that no width changes at a commit.
bool needsValues(const ClusterView &view)
{
    const Log &committed = view.history.committed;
    return view.history.ledger.exists()
           && (maySetValue(committed, Index{1})
               || std::ranges::any_of(view.servers, [&](const ServerView &server) {
                      return maySetValue(server.log, committed.lastIndex().next());
                  }));
}

/// What the entries at one index ask for. Widths are in pixels.
struct ColumnWish {
    enum class Rank : std::uint8_t { Named, Subject, Command, Noop };

    Index at;
    Rank rank = Rank::Noop;
    qreal least = 0; ///< in small type, and shortened
    qreal whole = 0;
    bool isCommand = false;
};

class RoomDivider {
public:
    RoomDivider(const LogTable &table, const ClusterView &view, std::span<const Index> named)
        : m_table(table), m_view(view), m_named(named.begin(), named.end()),
          m_end(lastIndexOfTable(view)), m_term(termWidthOf(highestTermOf(view.servers))),
          m_narrow(std::max(1, qRound(table.type * std::max(kNarrowColumn, m_term + 0.5)))),
          m_fold(qRound(table.type * std::max(kFoldedColumn, m_term + 2.1)))
    {
    }

    /// No column moves for an entry of the focus that can be read anyway.
    std::vector<LogColumn> divide(std::optional<Index> anchor, LogFocus focus)
    {
        std::vector<LogColumn> best = divideOnce(anchor);
        const Index newest = std::min(m_end, anchor.value_or(m_end));
        m_focus = focus;
        m_wasUnfolded = std::ranges::count(best, Folded, &LogColumn::kind) == 0;
        const std::vector<Index> subjects = subjectsUpTo(newest);
        if (std::ranges::all_of(subjects, [&](Index at) {
                return textWidthAt(at) >= (m_table.termColumns > 0 ? 1 : wishOf(at, newest).least);
            }))
            return best;
        // Texts get shorter until the subjects have one, and if possible the newest entry too.
        const auto hasText = [this](Index at) { return textWidthAt(at) > 0; };
        const auto merit = [&] {
            const bool keepsNewest = hasText(newest) && m_shortened > kTightColumn;
            return 2 * std::ranges::count_if(subjects, hasText) + (keepsNewest ? 1 : 0);
        };
        for (const Index at : subjects)
            if (std::ranges::count(m_named, at) == 0)
                m_named.push_back(at);
        auto most = merit() - 1;
        for (const qreal shortened : {kShortenedColumn, 5.2, 4.0, kTightColumn, kNarrowColumn}) {
            m_shortened = shortened;
            if (auto columns = divideOnce(anchor); merit() > most) {
                most = merit();
                best = std::move(columns);
            }
        }
        return best;
    }

private:
    using enum LogColumn::Kind;
    using Rank = ColumnWish::Rank;

    /// Returns the selected index, and that of the last command that has just been overwritten. More
    /// of those would crowd out what happens next.
    [[nodiscard]] std::vector<Index> subjectsUpTo(Index newest) const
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

    /// Returns the width of an index in the last division; 0 if its column shows no text.
    [[nodiscard]] qreal textWidthAt(Index at) const
    {
        const auto column = std::ranges::find(m_columns, at, &LogColumn::first);
        return column != m_columns.end() && column->kind == Wide ? column->width : 0;
    }

    std::vector<LogColumn> divideOnce(std::optional<Index> anchor)
    {
        m_columns.clear();
        qreal room = m_table.cellsRight - m_table.cellsLeft;
        if (addForTerms(room) || addRoomy(room))
            return m_columns;
        if (m_table.hasLedger && !needsValues(m_view)) {
            room = m_table.rect.right() - m_table.cellsLeft;
            if (addRoomy(room))
                return m_columns;
        }
        if (anchor && *anchor < m_end) {
            addCrowded(*anchor, room - m_fold);
            add(Folded, anchor->next(), m_end, m_fold);
            return m_columns;
        }
        addCrowded(m_end, room - (m_table.grows ? m_narrow : 0));
        if (m_table.grows || m_columns.empty())
            add(Narrow, m_end.next(), m_end.next(), m_narrow);
        return m_columns;
    }

    /// The wide columns by index, and the oldest index of those that have a column in one row.
    struct Plan {
        std::map<Index, ColumnWish> wides;
        Index oldest{1};
        qreal spare = 0;
    };

    [[nodiscard]] ColumnWish wishOf(Index at, Index newest) const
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
        if (seen == Term{}) // snapshots have replaced it, but leader_logs.db shows it
            consider(m_view.history.committed);
        for (const LostEntries &lost : m_focus.losses)
            consider(lost.logBeforeLoss);
        // In a tall cell, the term shares its line with the leader's tick.
        const bool isTall = isTallCell(m_table.cellHeight, m_table.type);
        const qreal beside = termWidthOf(highest) + 0.55;
        const qreal term = isTall ? 0 : beside;
        const qreal tight = std::max(kTightColumn, isTall ? termWidthOf(highest) + 2 : 0);
        const qreal shortened = at == m_focus.selected ? kShortenedColumn : m_shortened;
        const qreal least = std::max(tight, std::min(text * 0.86 + 0.8, shortened) + term);
        // An entry that overwrites another one gets half a cell, with its term beside its text.
        const bool isNamed = std::ranges::count(m_named, at) > 0;
        const qreal whole =
            std::max(least, std::min(text * 0.92 + 0.9, kWidestColumn) + (isNamed ? beside : term));
        const Rank rank = isNamed                     ? Rank::Named
                          : conflicts || at == newest ? Rank::Subject
                          : isCommand                 ? Rank::Command
                                                      : Rank::Noop;
        const qreal pixels = std::ceil(least * m_table.type);
        return {at, rank, pixels, std::max(pixels, std::floor(whole * m_table.type)), isCommand};
    }

    /// A page may name entries that have just been deleted, or a command.
    bool addForTerms(qreal room)
    {
        constexpr std::uint32_t kMostDeleted = 4;
        if (m_table.termColumns == 0)
            return false;
        std::uint32_t all = std::max(m_table.termColumns, m_end.value);
        std::map<Index, qreal> commands;
        qreal rest = room;
        for (const Index at : m_named) {
            const auto hasCommand = [at](const ServerView &server) {
                return server.log.has(at) && server.log.at(at).fromClient();
            };
            if (at.value <= m_end.value + kMostDeleted)
                all = std::max(all, at.value);
            if (std::ranges::any_of(m_view.servers, hasCommand))
                rest -= commands[at] = wishOf(at, m_end).whole;
        }
        const qreal usual = std::min(room / all, LogColumns::wideWidth(m_table) * 1.15);
        const auto others = static_cast<qreal>(all - commands.size());
        if (rest < others * m_narrow
            || std::ranges::any_of(commands, [usual](auto one) { return one.second < usual; }))
            commands.clear();
        if (all * m_narrow > room)
            return false;
        for (Index at{1}; at.value <= all; at = at.next())
            add(Wide, at, at,
                commands.contains(at) ? commands[at]
                : commands.empty()    ? usual
                                      : std::min(usual, rest / others));
        return true;
    }

    /// Returns false, and adds nothing, if some entry would be short of room.
    bool addRoomy(qreal rest)
    {
        const qreal wide = std::max(1.0, LogColumns::wideWidth(m_table));
        const qreal usualRoom = m_table.cellsRight - m_table.cellsLeft;
        const qreal usual = std::clamp(
            std::floor(usualRoom / std::max(1, qFloor(usualRoom / wide))), 1.0, wide * 1.3);
        Index at{1};
        for (; at <= m_end && rest >= 0; at = at.next()) {
            add(Wide, at, at, std::max(usual, wishOf(at, m_end).whole));
            rest -= m_columns.back().width;
        }
        if (rest < (m_table.grows ? m_narrow : 0)) {
            m_columns.clear();
            return false;
        }
        if (rest < usual && rest >= m_narrow)
            add(Narrow, at, at, rest);
        for (int free = qFloor(rest / usual); free > 0; --free, at = at.next())
            add(Wide, at, at, usual);
        return !m_columns.empty();
    }

    /// Returns the wishes of all indexes that could get a column, the most important first.
    [[nodiscard]] std::vector<ColumnWish> wishesUpTo(Index newest, qreal room) const
    {
        std::vector<ColumnWish> wishes;
        Index at = newest;
        for (int left = qCeil(room / m_narrow); at != Index{} && left > 0; --left) {
            wishes.push_back(wishOf(at, newest));
            at = at.previous();
        }
        for (const Index one : m_named)
            if (one <= at && one != Index{})
                wishes.push_back(wishOf(one, newest));
        std::ranges::stable_sort(wishes, {}, &ColumnWish::rank);
        return wishes;
    }

    [[nodiscard]] Plan unfoldedPlan(std::span<const ColumnWish> wishes, Index newest,
                                    qreal room) const
    {
        Plan plan{.wides = {}, .spare = room - newest.value * m_narrow};
        for (const ColumnWish &wish : wishes)
            if (wish.rank != Rank::Noop)
                widen(plan, wish);
        return plan;
    }

    [[nodiscard]] Plan foldedPlan(std::span<const ColumnWish> wishes, Index newest,
                                  qreal room) const
    {
        Plan plan{{}, newest.next(), room - m_fold};
        qreal share = room * kWideShare;
        for (ColumnWish wish : wishes) {
            if (wish.at == newest) // it has its column in any case
                wish.least = std::min(wish.least, std::max(plan.spare, 1.0));
            const qreal between = wish.at < plan.oldest
                                      ? (plan.oldest.value - wish.at.value - 1) * m_narrow
                                      : -m_narrow;
            const qreal kept =
                wish.at == newest || plan.oldest <= newest ? 0 : kTightColumn * m_table.type;
            const bool keepsNeighbours =
                wish.at == m_focus.selected && wish.least + between + kept <= plan.spare;
            // A named entry far back stands between two folds.
            const bool standsAlone =
                wish.rank == Rank::Named && between > m_fold + m_narrow && !keepsNeighbours;
            const qreal cost = wish.least + (standsAlone ? m_fold : between);
            const bool fits =
                cost + kept <= plan.spare && (wish.least <= share || wish.rank == Rank::Named);
            if (wish.at != newest && (wish.rank == Rank::Noop || !fits))
                continue;
            plan.wides[wish.at] = wish;
            plan.spare -= cost;
            share -= wish.least;
            if (!standsAlone)
                plan.oldest = std::min(plan.oldest, wish.at);
        }
        for (; plan.oldest > Index{1} && plan.spare >= m_narrow;
             plan.oldest = plan.oldest.previous())
            plan.spare -= plan.wides.contains(plan.oldest.previous()) ? 0 : m_narrow;
        return plan;
    }

    /// Turns a narrow column into a wide one, if there is room.
    void widen(Plan &plan, const ColumnWish &wish) const
    {
        const qreal more = std::max(wish.least - m_narrow, 1.0);
        if (more <= plan.spare && wish.at >= plan.oldest
            && plan.wides.emplace(wish.at, wish).second)
            plan.spare -= more;
    }

    /// Lets the shortened columns grow alike, the named ones first, until they show their whole text.
    static void grow(Plan &plan)
    {
        for (const Rank rank : {Rank::Named, Rank::Noop}) {
            std::vector<ColumnWish *> shortened;
            for (auto &[at, wish] : plan.wides)
                if (wish.rank <= rank)
                    shortened.push_back(&wish);
            std::ranges::sort(shortened, {}, [](auto *one) { return one->whole - one->least; });
            auto left = static_cast<qreal>(shortened.size());
            for (ColumnWish *wish : shortened) {
                const qreal more = std::clamp(std::floor(plan.spare / left--), 0.0,
                                              std::max(0.0, wish->whole - wish->least));
                wish->least += more;
                plan.spare -= more;
            }
        }
    }

    /// The text of the newest command counts for more than that of several older ones.
    [[nodiscard]] bool isWorthFolding(const Plan &plain, const Plan &folded,
                                      std::span<const ColumnWish> wishes, std::size_t wanted) const
    {
        Index latest;
        for (const ColumnWish &wish : wishes)
            if (wish.isCommand)
                latest = std::max(latest, wish.at);
        const auto isDisplacedIn = [latest](const Plan &plan) {
            return !plan.wides.contains(latest)
                   && std::ranges::any_of(plan.wides, [](const auto &one) {
                          return one.second.rank == Rank::Command;
                      });
        };
        if (m_table.grows && isDisplacedIn(plain) && folded.wides.contains(latest))
            return true;
        if (isDisplacedIn(folded) && plain.wides.contains(latest))
            return false;
        return plain.wides.size()
               < std::min<std::size_t>({m_table.grows ? 3U : 1U, wanted, folded.wides.size()});
    }

    void addCrowded(Index newest, qreal room)
    {
        if (newest == Index{})
            return;
        const std::vector<ColumnWish> wishes = wishesUpTo(newest, std::max(room, 1.0));
        const auto wanted = static_cast<std::size_t>(
            std::ranges::count_if(wishes, [](const auto &one) { return one.rank != Rank::Noop; }));
        Plan plan = unfoldedPlan(wishes, newest, room);
        if (Plan folded = foldedPlan(wishes, newest, room);
            !(m_wasUnfolded && plan.wides.contains(m_focus.selected))
            && isWorthFolding(plan, folded, wishes, wanted))
            plan = std::move(folded);
        // Only what is cut needs more than small type.
        if (std::ranges::any_of(plan.wides, [&](const auto &one) {
                return one.second.whole > one.second.least + m_table.type;
            }))
            grow(plan);
        if (plan.wides.size() == wanted)
            for (const ColumnWish &wish : wishes)
                widen(plan, wish);
        addPlanned(plan, newest);
    }

    void addPlanned(const Plan &plan, Index newest)
    {
        const qreal spare = std::max(plan.spare, 0.0);
        const bool folds = plan.oldest > Index{1};
        const qreal more =
            folds ? 0 : spare / static_cast<qreal>(std::max<std::size_t>(plan.wides.size(), 1));
        for (Index at{1}; at <= newest; at = m_columns.back().last.next()) {
            const auto wide = plan.wides.lower_bound(at);
            const bool isWide = wide != plan.wides.end() && wide->first == at;
            const Index next =
                wide == plan.wides.end() ? plan.oldest : std::min(wide->first, plan.oldest);
            if (isWide)
                add(Wide, at, at, wide->second.least + more);
            else if (at >= plan.oldest)
                add(Narrow, at, at, m_narrow);
            else
                add(Folded, at, next.previous(), m_fold + (m_columns.empty() ? spare : 0));
        }
    }

    void add(LogColumn::Kind kind, Index first, Index last, qreal width)
    {
        m_columns.push_back({kind, first, last, 0, std::floor(width)});
    }

    const LogTable &m_table;
    const ClusterView &m_view;
    std::vector<Index> m_named;
    LogFocus m_focus;
    bool m_wasUnfolded = false; ///< without the focus; a click should not fold its neighbours away
    qreal m_shortened = kShortenedColumn;
    Index m_end;
    qreal m_term; ///< the width of the highest one, in sizes of type
    qreal m_narrow;
    qreal m_fold;
    std::vector<LogColumn> m_columns;
};

} // namespace

std::vector<LogColumn> divideLogRoom(const LogTable &table, const ClusterView &view,
                                     std::optional<Index> anchor, std::span<const Index> named,
                                     LogFocus focus)
{
    return RoomDivider(table, view, named).divide(anchor, focus);
}

} // namespace flotilla
