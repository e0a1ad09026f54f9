#pragma once

#include "explain/disk_facts.h"
#include "picture/painters.h"
#include "picture/stage/entry_labels.h"
#include "picture/stage/log_table.h"

namespace flotilla {

// These functions draw the marks that show what each server has persisted, and which entries it
// has lost.

/// Draws the bar below a server's entries that shows where each entry is: on disk, in the cache,
/// being saved or in memory. Also crosses out an unreadable entry, unless its column is folded.
/// Draws nothing if no server has a DiskView.
void drawPersistenceBar(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                        const ServerView &server);
/// Draws a note such as "in memory" after a running server's last entry. Draws nothing if that
/// entry is on disk, or if the note does not fit.
void drawPersistenceLabel(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                          const ServerView &server);
/// Makes room in a server's row for the overwritten entries that drawLostEntries() draws as cells.
/// Some cells shrink to their lower half, so that those entries and the note "overwritten" fit
/// above them.
void makeRoomForLostEntries(const Drawing &drawing, const LogTable &table, LogColumns &columns,
                            const LostEntries &lost);
/// Draws the entries that a server lost in a failure, or that a leader overwrote, as struck-out
/// cells or as a note after the row.
void drawLostEntries(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                     const EntryLabels &labels, const LostEntries &lost);
/// Draws one segment of the bar below a server's entries (see drawPersistenceBar()), in the style
/// for `place`. `progress` is the completed fraction of the current save, from 0 to 1.
void drawPlaceMark(const Drawing &drawing, const QRectF &bar, EntryPlace place, qreal progress);
/// Draws a small disk icon that fills up as `progress` goes from 0 to 1.
void drawSaveBadge(const Drawing &drawing, QPointF centre, qreal radius, qreal progress);
/// Draws the disk icon on a server that is saving. Also draws the messages that wait for the save,
/// at the start of their links. Messages with the same type and receiver are drawn as one.
void drawSave(const Drawing &drawing, const ServerView &server);
/// Returns `marks` plus the persistence marks that can occur with the disk settings of `view`.
[[nodiscard]] PassingMarks withDiskMarks(PassingMarks marks, const ClusterView &view);
/// Draws the legend for the persistence marks among `marks`, as far as they fit into `rect`.
void drawDiskLegend(const Drawing &drawing, const PassingMarks &marks, const QRectF &rect);

} // namespace flotilla
