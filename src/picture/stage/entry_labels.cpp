#include "picture/stage/entry_labels.h"

#include "picture/stage/stage_words.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Searches `committed` backwards from the index before `at` for a command that is easily confused
/// with the command of `entry`: it begins the same way, but is not equal. Returns its index, or
/// nothing if it finds none within 30 entries.
std::optional<Index> earlierSimilarCommand(const Entry &entry, Index at, const Log &committed)
{
    constexpr std::size_t kAlike = 10; // The length of the compared prefix, in bytes.
    constexpr int kMostSearched = 30;
    at = std::min(at.previous(), committed.lastIndex());
    for (int left = kMostSearched; left > 0 && committed.has(at); --left, at = at.previous())
        if (const std::string_view other = committed.at(at).value();
            other.substr(0, kAlike) == entry.value().substr(0, kAlike) && other != entry.value())
            return at;
    return std::nullopt;
}

} // namespace

EntryLabels::EntryLabels(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                         std::span<const LostEntries> losses)
{
    const auto isWide = [&columns](Index at) {
        const LogColumn *column = columns.find(at);
        return column != nullptr && column->kind == LogColumn::Kind::Wide;
    };
    // Only wide columns show labels. Collect the entries of the adjacent columns too, so that a
    // shortened label also differs from the commands next to it.
    for (const LogColumn &column : columns.all())
        if (const Index at = column.last; isWide(at) || isWide(at.next()) || isWide(at.previous()))
            collectEntriesAt(drawing.view, at, losses);
    for (std::size_t i = m_entries.size(); i-- > 0;)
        if (const LabelledEntry &one = m_entries[i]; isWide(one.at))
            if (const auto twin =
                    earlierSimilarCommand(one.entry, one.at, drawing.view.history.committed))
                collectEntriesAt(drawing.view, *twin, losses);
    QStringList set;
    for (const LabelledEntry &one : m_entries)
        set << one.fullText;
    for (LabelledEntry &one : m_entries) {
        if (!isWide(one.at))
            continue;
        const LogColumn &column = *columns.find(one.at);
        LogCell cell{LogCell::Shape::Entry, one.entry.term, true, one.fullText, {},
                     table.termColumns > 0};
        const QRectF usual = columns.cell({}, column);
        one.label = wrappedCellLabel(drawing.lettering, usual, cell, table.type, set);
        if (losses.empty())
            continue;
        one.halfHeightLabel = oneLineCellLabel(drawing.lettering, usual, cell, table.type, set);
        cell.isHalfHeight = true;
        for (const ServerView &server : drawing.view.servers) {
            const QRectF box = columns.cell(server.id, column);
            if (box.height() >= table.cellHeight || !server.log.has(one.at)
                || server.log.at(one.at) != one.entry)
                continue;
            cell.text = one.halfHeightLabel;
            if (oneLineCellLabel(drawing.lettering, box, cell, table.type, {})
                != one.halfHeightLabel) {
                cell.text = one.fullText;
                one.halfHeightLabel =
                    oneLineCellLabel(drawing.lettering, box, cell, table.type, set);
            }
            // An entry should read the same in all rows, so use this half-height label for its
            // full-height cells too. Skip that if the half-height cell is too small for four
            // letters and an ellipsis.
            cell.text = QStringLiteral("abcd…");
            if (oneLineCellLabel(drawing.lettering, box, cell, table.type, {}) == cell.text)
                one.label = one.halfHeightLabel;
            break;
        }
    }
}

void EntryLabels::collectEntriesAt(const ClusterView &view, Index at,
                                   std::span<const LostEntries> losses)
{
    const auto add = [&](const Entry &entry, const Log &log) {
        if (find(at, entry) == nullptr)
            m_entries.push_back({at, entry, entryText(view, entry, at, log)});
    };
    for (const ServerView &server : view.servers)
        if (server.log.has(at))
            add(server.log.at(at), server.log);
    for (const LostEntries &lost : losses)
        if (lost.logBeforeLoss.has(at))
            add(lost.logBeforeLoss.at(at), lost.logBeforeLoss);
    if (const auto row = at <= lastIndexOfRow(view, {}) ? committedEntry(view, at) : std::nullopt)
        add(*row, view.history.committed);
}

const EntryLabels::LabelledEntry *EntryLabels::find(Index at, const Entry &entry) const
{
    const auto found = std::ranges::find_if(
        m_entries, [&](const LabelledEntry &one) { return one.at == at && one.entry == entry; });
    return found == m_entries.end() ? nullptr : &*found;
}

void EntryLabels::setCellText(LogCell &cell, Index at, const Entry &entry) const
{
    if (const LabelledEntry *one = find(at, entry)) {
        cell.text = cell.isHalfHeight ? one->halfHeightLabel : one->label;
        cell.isShortened = cell.text != one->fullText;
    }
}

} // namespace flotilla
