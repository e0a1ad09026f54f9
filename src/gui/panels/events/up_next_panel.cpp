#include "gui/panels/events/up_next_panel.h"

#include "gui/panels/events/up_next_model.h"
#include "gui/widgets/empty_note.h"
#include "gui/widgets/row_delegate.h"
#include "gui/widgets/set_up.h"

#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>

#include <algorithm>

namespace flotilla {

namespace {

constexpr int kRowsInSight = 3;

/// A clock that has a quarter left, as around the servers.
void paintTimer(QPainter &painter, const QRectF &within, const Theme &theme)
{
    const qreal r = theme.readingSize() * 0.42;
    QRectF ring(0, 0, 2 * r, 2 * r);
    ring.moveCenter(within.center());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme.thin, r * 0.4));
    painter.drawEllipse(ring);
    painter.setPen(QPen(theme.quiet, r * 0.4));
    painter.drawArc(ring, 90 * 16, 90 * 16);
}

/// When, a clock or the message's term, who, what.
Row describeComing(const QModelIndex &index)
{
    using enum RowPart::Ink;
    const auto waits = static_cast<Coming::Waits>(index.data(UpNextModel::WaitsRole).toInt());
    const bool needsUser = waits == Coming::Waits::ForWord;
    RowPart sign{{}, Plain, false, 2.1, 2.1};
    if (index.data(UpNextModel::TimerRole).toBool())
        sign.sign = paintTimer;
    else
        sign.term = Term{index.data(UpNextModel::TermRole).toULongLong()};
    return {
        {{index.data(UpNextModel::AtRole).toString(), needsUser ? Accent : Quiet, needsUser, 3.2},
         sign,
         {index.data(UpNextModel::WhoRole).toString(), Quiet, true, 2.2, 12.4},
         {index.data(UpNextModel::WhatRole).toString(), Quiet}}};
}

} // namespace

UpNextPanel::UpNextPanel(SessionLink *link, Selection *selection, Commands *commands,
                         QWidget *parent)
    : Panel(link, selection, commands, parent), m_heading(new QLabel(tr("Up next"), this)),
      m_list(new QListView(this)), m_model(new UpNextModel(this)),
      m_delegate(new RowDelegate(RowDelegate::Lines::One, describeComing, this))
{
    setObjectName(QStringLiteral("upNext"));
    setAttribute(Qt::WA_StyledBackground);
    m_heading->setObjectName(QStringLiteral("upNextHeading"));
    auto *column = columnIn(this, {0, 0, 0, 5});
    column->addWidget(m_heading);
    column->addWidget(m_list);
    setUpPanelList(m_list, "upNextView", tr("Scheduled events, next one first"), m_model,
                   m_delegate);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setUniformItemSizes(true);
    // A row that is selected on the stage must not hide the next event.
    m_list->setAutoScroll(false);
    (new EmptyNote(m_list, tr("No event is scheduled.")))->setAlignment(Qt::AlignVCenter);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &UpNextPanel::choose);
    connect(selection, &Selection::changed, this, &UpNextPanel::followSelection);
    connect(m_list, &QWidget::customContextMenuRequested, this, &UpNextPanel::showMenu);
}

void UpNextPanel::beginRun()
{
    m_model->clear();
}

void UpNextPanel::showSnapshot(const Snapshot &snapshot)
{
    std::vector<Coming> rows = snapshot.upNext;
    if (snapshot.playing && std::ssize(rows) > kRowsInSight) // the others would be gone unread
        rows.resize(kRowsInSight);
    {
        const QScopedValueRollback following(m_following, true);
        m_model->show(rows, *snapshot.view);
    }
    followSelection();
}

void UpNextPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_list->doItemsLayout();
}

void UpNextPanel::fit(int room)
{
    const int row = m_delegate->sizeHint({}, {}).height();
    const int rows = std::min((room - m_heading->sizeHint().height()) / row, kRowsInSight);
    if (rows > 0)
        m_list->setFixedHeight(rows * row);
    setVisible(rows > 0);
}

void UpNextPanel::choose(const QModelIndex &index)
{
    if (m_following || !index.isValid())
        return;
    selection().choose(m_model->hitOf(index.row()));
    m_list->scrollTo(index);
}

/// The row of what is chosen is the chosen row.
void UpNextPanel::followSelection()
{
    const QScopedValueRollback following(m_following, true);
    const QModelIndex chosen = m_model->indexOf(selection().chosen());
    if (chosen != m_list->currentIndex()) {
        if (chosen.isValid())
            m_list->setCurrentIndex(chosen);
        else
            m_list->selectionModel()->clear();
    }
}

void UpNextPanel::showMenu(QPoint at)
{
    const QModelIndex under = m_list->indexAt(at);
    const bool byMouse = m_list->viewport()->underMouse() && under.isValid();
    const QModelIndex row = byMouse ? under : m_list->currentIndex();
    if (!row.isValid())
        return;
    m_list->setCurrentIndex(row);
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (m_model->coming(row.row()).message)
        commands().fill(menu,
                        {CommandId::DeliverMessage, CommandId::DropMessage, CommandId::DelayMessage,
                         CommandId::DuplicateMessage, CommandId::Inspect, CommandId::Why});
    else
        commands().fill(menu, {CommandId::ToggleServer, CommandId::PauseServer,
                               CommandId::TimeOutServer, CommandId::Inspect, CommandId::Why});
    menu->popup(m_list->viewport()->mapToGlobal(byMouse ? at : m_list->visualRect(row).center()));
}

} // namespace flotilla
