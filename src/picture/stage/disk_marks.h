#pragma once

#include "explain/disk_facts.h"
#include "picture/painters.h"
#include "picture/stage/entry_labels.h"
#include "picture/stage/log_table.h"

namespace flotilla {

// The signs of the disk. A cluster without a DiskView has none of them.

/// Draws the line below a server's entries, which says where each of them is, and marks an unreadable one.
void drawPersistenceBar(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                        const ServerView &server);
/// Says behind a server's last entry where it is, unless it is on the disk.
void drawPersistenceLabel(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                          const ServerView &server);
/// Frees the upper half of a row for its overwritten entries, and for the word behind them.
void makeRoomForLostEntries(const Drawing &drawing, const LogTable &table, LogColumns &columns,
                            const LostEntries &lost);
/// Draws the outlines of entries that a failure has taken, or that were overwritten.
void drawLostEntries(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                     const EntryLabels &labels, const LostEntries &lost);
/// Draws one stretch of that line. progress: of a save, from 0 to 1.
void drawPlaceMark(const Drawing &drawing, const QRectF &bar, EntryPlace place, qreal progress);
/// Draws a small disk that fills while a server saves.
void drawSaveBadge(const Drawing &drawing, QPointF centre, qreal radius, qreal progress);
/// Draws that badge on a server that saves, and its waiting messages at the start of their lanes.
void drawSave(const Drawing &drawing, const ServerView &server);
/// Draws the key of the disk's signs, as far as the cluster can show them.
void drawDiskLegend(const Drawing &drawing, const QRectF &rect);

} // namespace flotilla
