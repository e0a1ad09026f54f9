#include "gui/widgets/row_copier.h"

#include <QAbstractItemView>
#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLocale>

#include <algorithm>
#include <utility>

namespace flotilla {

QString asCell(QString text)
{
    text.replace(u'\t', u' ').replace(u'\n', u' ').remove(u'\r');
    bool isNumber = false;
    (void)QLocale::c().toDouble(text, &isNumber);
    const bool looksLikeFormula =
        !isNumber && !text.isEmpty() && QStringLiteral("=+-@").contains(text.at(0));
    // Spreadsheets treat a cell with a leading apostrophe as text.
    return looksLikeFormula ? u'\'' + text : text;
}

RowCopier::RowCopier(QAbstractItemView *view, QList<int> columnRoles)
    : QObject(view), m_view(view), m_columnRoles(std::move(columnRoles))
{
    auto *copy = new QAction(tr("&Copy"), view);
    copy->setObjectName(QStringLiteral("copyRows"));
    copy->setStatusTip(tr("Copy the selected rows, with tabs between their columns"));
    copy->setToolTip(copy->statusTip());
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    view->addAction(copy);
    auto *copyAll = new QAction(tr("Copy &all"), view);
    copyAll->setObjectName(QStringLiteral("copyAllRows"));
    copyAll->setToolTip(tr("Copy all rows, with their commands whole"));
    view->addAction(copyAll);
    const auto put = [](const QString &rows) {
        if (!rows.isEmpty())
            QGuiApplication::clipboard()->setText(rows);
    };
    connect(copy, &QAction::triggered, this, [this, put] {
        put(m_view->selectionModel()->hasSelection() ? selectedText() : allText());
    });
    connect(copyAll, &QAction::triggered, this, [this, put] { put(allText()); });
}

QString RowCopier::selectedText() const
{
    QModelIndexList rows = m_view->selectionModel()->selectedRows();
    std::sort(rows.begin(), rows.end());
    QString all;
    for (const QModelIndex &row : std::as_const(rows))
        all += rowAsLine(row);
    return all;
}

QString RowCopier::allText() const
{
    const QAbstractItemModel *model = m_view->model();
    if (model->rowCount() == 0)
        return {};
    const QString heading = m_makeHeading ? m_makeHeading() : QString();
    QString all = heading.isEmpty() ? QString() : heading + u'\n';
    for (int row = 0; row < model->rowCount(); ++row)
        all += rowAsLine(model->index(row, 0));
    return all;
}

QString RowCopier::rowAsLine(const QModelIndex &row) const
{
    QStringList cells;
    for (const int role : m_columnRoles)
        cells << row.data(role).toString();
    for (int column = 0; m_columnRoles.isEmpty() && column < m_view->model()->columnCount();
         ++column) {
        const QModelIndex cell = row.siblingAtColumn(column);
        const QVariant whole = cell.data(kWholeRole);
        cells << (whole.isValid() ? whole : cell.data()).toString();
    }
    // Escape quotation marks, as in CSV, only if the view is a table with several columns. The rows
    // of a list are usually pasted into prose, where doubled quotation marks would be wrong.
    const bool isTable = m_columnRoles.isEmpty() && cells.size() > 1;
    for (QString &cell : cells) {
        cell = asCell(cell);
        if (isTable && cell.contains(u'"'))
            cell = u'"' + cell.replace(u'"', QStringLiteral("\"\"")) + u'"';
    }
    return cells.join(u'\t') + u'\n';
}

} // namespace flotilla
