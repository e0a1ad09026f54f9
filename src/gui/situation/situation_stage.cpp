#include "gui/situation/situation_stage.h"

#include "sim/situation/verdicts.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

using situation::CellPosition;
using situation::Situation;

SituationStage::SituationStage()
{
    setObjectName(QStringLiteral("situationStage"));
    setAccessibleName(tr("Table of logs"));
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void SituationStage::setTheme(const Theme &theme)
{
    m_theme = theme;
    layOut();
}

void SituationStage::setSituation(const Situation &logs, const situation::Annotation &answers,
                                  const situation::Reason &detail, bool isImpossible)
{
    m_logs = logs;
    m_verdictAnnotation = answers;
    m_detailReason = detail;
    m_isSituationImpossible = isImpossible;
    if (!logs.rows.empty()) {
        m_selectedCell.server =
            std::min(m_selectedCell.server, Names::serverId(logs.rows.size() - 1));
        m_selectedCell.index =
            std::min(m_selectedCell.index, logs[m_selectedCell.server].length() + 1);
    }
    layOut();
}

void SituationStage::setHighlightedCells(std::vector<CellPosition> cells)
{
    m_highlightedCells = std::move(cells);
    update();
}

void SituationStage::select(CellPosition spot)
{
    m_selectedCell = {spot.server, std::min(spot.index, m_logs[spot.server].length() + 1)};
    m_isTypingTerm = false;
    layOut();
    Q_EMIT selectionChanged();
}

/// Computes the layout. The circle of servers is drawn beside the table, and is left out if both do
/// not fit or there are more than nine servers. If the logs are too long for the table, the columns
/// scroll to keep the selected cell visible.
void SituationStage::layOut()
{
    const qreal em =
        std::round(std::clamp(width() / 72.0, 12.0, 20.0) * std::min(m_theme.scale, 1.3));
    const bool isNarrow = width() < em * 45;
    QRectF room = QRectF(rect()).adjusted(em * (isNarrow ? 1 : 2), em, -em, -em / 2);
    m_titleBox = QRectF(room.topLeft(), QSizeF(room.width(), em * 2.4));
    m_detailBox = QRectF(m_titleBox.bottomLeft(), QSizeF(room.width(), em * 4.7));
    room.setTop(m_detailBox.bottom());
    const std::uint32_t columns = std::max(m_logs.longestLogLength() + 1, 5U);
    const auto rows = static_cast<qreal>(std::max<std::size_t>(m_logs.rows.size(), 1));
    const std::uint32_t firstBefore = m_grid.firstIndex;
    situation::LogGrid grid = logGridOf(m_logs, m_verdictAnnotation, m_theme, em, false);
    const qreal side = std::min(room.width() * 0.42, room.height());
    const bool hasCircle =
        m_logs.rows.size() <= 9 && side >= em * (18 + rows)
        && grid.namesWidth + grid.notesWidth + columns * em * 2.6 + side + em <= room.width();
    m_electionCircleBox = hasCircle ? QRectF(room.topLeft(), QSizeF(side, side)) : QRectF();
    m_tableBox = room.adjusted(hasCircle ? side + em : 0, 0, 0, 0);
    if (!hasCircle)
        grid = logGridOf(m_logs, m_verdictAnnotation, m_theme, em, true);
    if (grid.notesWidth > m_tableBox.width() * 0.6)
        grid.notesWidth = 0;
    const qreal across = m_tableBox.width() - grid.namesWidth - grid.notesWidth;
    const qreal down = (m_tableBox.height() - em * 8) / rows;
    grid.pitch =
        std::floor(std::max(std::min({std::max(across / columns, em * 2), down, em * 4.6}), 12.0));
    grid.columns =
        std::clamp(static_cast<std::uint32_t>(std::max(across / grid.pitch, 1.0)), 1U, columns);
    grid.firstIndex = std::min(firstBefore, columns - grid.columns + 1);
    if (m_selectedCell.index > 0)
        grid.firstIndex =
            std::clamp(grid.firstIndex,
                       m_selectedCell.index - std::min(m_selectedCell.index - 1, grid.columns - 1),
                       m_selectedCell.index);
    grid.origin = m_tableBox.topLeft() + QPointF(0, em * 2.8);
    m_grid = grid;
    update();
}

void SituationStage::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), m_theme.paper);
    const qreal em = m_grid.em;
    m_titleText.set(QString::fromStdString(m_verdictAnnotation.headline),
                    m_theme.font(std::round(em * 1.7), true), m_titleBox.size());
    m_titleText.draw(painter, m_titleBox.topLeft(),
                     m_isSituationImpossible ? m_theme.alarm : m_theme.ink);
    m_detailText.set(QString::fromStdString(m_detailReason.text),
                     m_theme.font(std::round(em * 1.12)), m_detailBox.size());
    m_detailText.draw(painter, m_detailBox.topLeft(), m_theme.quiet);
    if (m_logs.rows.empty())
        return;
    m_hintText.set(tr("Each number is the term of an entry. Click a cell and type."),
                   m_theme.font(em), {m_tableBox.width(), em * 2.8});
    m_hintText.draw(painter, m_tableBox.topLeft() + QPointF(em * 0.4, em * 0.4), m_theme.quiet);
    const NodeSet flawed = m_isSituationImpossible ? m_detailReason.servers : NodeSet();
    if (!m_electionCircleBox.isEmpty())
        paintElectionCircle(painter, m_theme, m_electionCircleBox, m_logs, m_verdictAnnotation,
                            m_selectedCell.index == 0 ? only(m_selectedCell.server) : NodeSet(),
                            flawed);
    situation::Annotation answers = m_verdictAnnotation;
    flawed.forEach([&answers](NodeId id) { answers.impossibleCells.push_back({id, 0}); });
    paintLogGrid(painter, m_theme, m_grid, m_logs, answers,
                 {m_selectedCell, m_highlightedCells, true, m_electionCircleBox.isEmpty()},
                 m_tableBox.width());
}

void SituationStage::resizeEvent(QResizeEvent *)
{
    layOut();
}

void SituationStage::mousePressEvent(QMouseEvent *event)
{
    if (const auto spot = m_grid.cellPositionAt(event->position()))
        return select(*spot);
    for (const NodeId id : situation::idsOf(m_logs.all()))
        if (!m_electionCircleBox.isEmpty()
            && situation::serverRectInElectionCircle(m_electionCircleBox, m_logs.rows.size(), id)
                   .contains(event->position()))
            select({id, 0});
}

void SituationStage::wheelEvent(QWheelEvent *event)
{
    const int turn = event->angleDelta().x() + event->angleDelta().y();
    if (!m_logs.rows.empty() && m_grid.columns <= m_logs.longestLogLength() && turn != 0)
        moveSelectionBy(0, turn < 0 ? 1 : -1);
}

void SituationStage::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return QWidget::keyPressEvent(event);
    if (key == Qt::Key_Plus)
        return addServer();
    if (m_logs.rows.empty())
        return QWidget::keyPressEvent(event);
    if (key >= Qt::Key_0 && key <= Qt::Key_9)
        return typeDigit(static_cast<std::uint32_t>(key - Qt::Key_0));
    const bool isFree = m_selectedCell.index > m_logs[m_selectedCell.server].length();
    switch (key) {
    case Qt::Key_Left:
        return moveSelectionBy(0, -1);
    case Qt::Key_Right:
    case Qt::Key_Space:
    case Qt::Key_Comma:
        return moveSelectionBy(0, 1);
    case Qt::Key_Up:
        return moveSelectionBy(-1, 0);
    case Qt::Key_Down:
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return moveSelectionBy(1, 0);
    case Qt::Key_Home:
        return select({m_selectedCell.server, 1});
    case Qt::Key_End:
        return select({m_selectedCell.server, UINT32_MAX});
    case Qt::Key_Backspace:
        return eraseEntry(m_selectedCell.index - (isFree ? 1 : 0));
    case Qt::Key_Delete:
        return eraseEntry(m_selectedCell.index);
    case Qt::Key_K:
        return toggleCrashed();
    case Qt::Key_L:
        return toggleLeader();
    case Qt::Key_Minus:
        return removeServer();
    default:
        QWidget::keyPressEvent(event);
    }
}

void SituationStage::moveSelectionBy(int rows, int columns)
{
    const int row =
        std::clamp(m_selectedCell.server.value + rows, 0, static_cast<int>(m_logs.rows.size()) - 1);
    select({Names::serverId(static_cast<std::size_t>(row)),
            static_cast<std::uint32_t>(
                std::max(0, static_cast<int>(m_selectedCell.index) + columns))});
}

template <typename Change>
void SituationStage::editSelectedRow(const Change &change)
{
    if (m_logs.rows.empty())
        return;
    Situation logs = m_logs;
    change(logs[m_selectedCell.server]);
    Q_EMIT edited(logs);
}

void SituationStage::typeDigit(std::uint32_t digit)
{
    if (m_selectedCell.index == 0)
        return;
    const std::uint32_t longer =
        m_logs[m_selectedCell.server].termAt(m_selectedCell.index) * 10 + digit;
    const std::uint32_t term =
        m_isTypingTerm && longer <= situation::kHighestJudgedTerm ? longer : digit;
    if (term == 0)
        return;
    editSelectedRow([&](situation::Row &row) {
        row.log.resize(std::max(row.length(), m_selectedCell.index));
        row.log[m_selectedCell.index - 1] = {term};
    });
    m_isTypingTerm = true;
}

void SituationStage::eraseEntry(std::uint32_t index)
{
    m_isTypingTerm = false;
    if (index >= 1 && index <= m_logs[m_selectedCell.server].length())
        editSelectedRow(
            [index](situation::Row &row) { row.log.erase(row.log.begin() + index - 1); });
}

void SituationStage::toggleCrashed()
{
    editSelectedRow([](situation::Row &row) { row.isCrashed = !row.isCrashed; });
}

void SituationStage::toggleLeader()
{
    editSelectedRow([](situation::Row &row) { row.leads = !row.leads; });
}

void SituationStage::removeServer()
{
    if (m_logs.rows.size() < 2)
        return;
    const NodeId gone = m_selectedCell.server;
    Situation logs = m_logs;
    logs.rows.erase(logs.rows.begin() + gone.value);
    for (situation::Row &row : logs.rows) {
        if (row.votedFor == gone)
            row.votedFor.reset();
        else if (row.votedFor > gone && row.votedFor != situation::kVotedForNobody)
            --row.votedFor->value;
    }
    Q_EMIT edited(logs);
}

void SituationStage::addServer()
{
    if (m_logs.rows.size() == kMaxServers)
        return;
    Q_EMIT edited(withExtraServer(m_logs));
    select({Names::serverId(m_logs.rows.size() - 1), 1});
}

} // namespace flotilla
