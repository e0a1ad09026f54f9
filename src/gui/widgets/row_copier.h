#pragma once

#include <QList>
#include <QObject>
#include <QString>

#include <functional>

class QAbstractItemView;
class QModelIndex;

namespace flotilla {

/// Copies the selected rows of a view, or all: a line for each row, with tabs between its columns, as
/// spreadsheets take them. It adds the commands to the view's own actions.
class RowCopier : public QObject {
    Q_OBJECT

public:
    /// A model that shows a part of a cell gives all of it for this role.
    static constexpr int kWholeRole = Qt::UserRole + 100;

    /// roles: what the columns are, for a list that draws several things in one; empty: the columns of
    /// the model.
    explicit RowCopier(QAbstractItemView *view, QList<int> columnRoles = {});

    /// The selected rows, from the top; "" if none is selected.
    [[nodiscard]] QString selectedText() const;
    /// Returns all rows, below the heading.
    [[nodiscard]] QString allText() const;
    void setHeading(std::function<QString()> heading) { m_makeHeading = std::move(heading); }

private:
    [[nodiscard]] QString rowAsLine(const QModelIndex &row) const;

    std::function<QString()> m_makeHeading;
    QAbstractItemView *m_view;
    QList<int> m_columnRoles;
};

/// A text as one cell: without tabs and line breaks, and never taken for a formula.
[[nodiscard]] QString asCell(QString text);

} // namespace flotilla
