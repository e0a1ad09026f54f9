#pragma once

#include "explain/disk_facts.h"
#include "picture/stage/log_cell.h"
#include "picture/stage/log_table.h"

#include <span>
#include <vector>

namespace flotilla {

/// The labels of the entries in the wide columns of a table. They are shortened together so that,
/// as far as space allows, an entry reads the same in every row and different entries read
/// differently.
class EntryLabels {
public:
    EntryLabels(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                std::span<const LostEntries> losses);

    /// Sets the text of `cell` to the label of `entry`, whose index is `at`. Only entries in wide
    /// columns have a label; for other entries the text stays empty.
    void setCellText(LogCell &cell, Index at, const Entry &entry) const;

private:
    struct LabelledEntry {
        Index at;
        Entry entry;
        QString fullText;
        QString label = {};
        /// A one-line label for a half-height cell. Only computed while the table has lost or
        /// overwritten entries to show.
        QString halfHeightLabel = {};
    };

    [[nodiscard]] const LabelledEntry *find(Index at, const Entry &entry) const;
    void collectEntriesAt(const ClusterView &view, Index at, std::span<const LostEntries> losses);

    std::vector<LabelledEntry> m_entries;
};

} // namespace flotilla
