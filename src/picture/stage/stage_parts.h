#pragma once

#include "model/applied_values.h"
#include "picture/painters.h"
#include "picture/stage/log_table.h"
#include "picture/stage/set_shapes.h"

namespace flotilla {

// The parts that StagePainter draws.

/// Draws the shapes behind the servers, with their labels: the argument's groups, or else the sides
/// of a partition.
void drawSets(const Drawing &drawing);
void drawWalls(const Drawing &drawing, const std::vector<Wall> &walls);
/// Draws the argument's words and marks at the servers.
void drawNotes(const Drawing &drawing);
/// Draws a server as a disc with its name and term inside.
void drawServerDisc(const Drawing &drawing, const ServerView &server);
/// Draws a thin line to the server that a client has asked.
void drawClientWay(const Drawing &drawing, const ClientView &client);
/// Draws a client with its open command or its last answer.
void drawClientCard(const Drawing &drawing, const ClientView &client, const ClientPlace &place);
/// Draws the logs, leader_logs.db and the values.
void drawLogTable(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                  AppliedValues &values);

/// Draws the background of something that is pointed at, selected or highlighted. isRound:
/// it is a disc.
void drawSelectionPlate(const Drawing &drawing, const QRectF &box, bool isPointed, bool isFocused,
                        bool isLit, bool isRound = false);
/// Draws the rest of a timer as an arc, clockwise from the top. track: the colour of the whole ring, if any.
void drawTimerRing(const Drawing &drawing, const TimerView &timer, const QRectF &ring, qreal width,
                   const QColor &colour, const QColor &track = Qt::transparent);
/// Draws an entry without text: solid if it is committed, dashed and tinted if not.
void drawEntryShape(const Drawing &drawing, const QRectF &cell, Term term, bool isCommitted);
/// Draws the tick on a server or entry that is part of a student's answer.
void drawPickedMark(const Drawing &drawing, QPointF centre, qreal radius);
void drawCommitMark(const Drawing &drawing, qreal x, const QRectF &row);
void drawMatchIndexMark(const Drawing &drawing, QPointF centre, qreal half);
void drawNextIndexMark(const Drawing &drawing, QPointF centre, qreal half);

} // namespace flotilla
