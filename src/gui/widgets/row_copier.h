#pragma once

#include <QList>
#include <QObject>
#include <QString>

#include <functional>

class QAbstractItemView;
class QModelIndex;

namespace flotilla {

/// Adds the actions "Copy" and "Copy all" to an item view. They copy one line per row, with tabs
/// between the columns, so that the text can be pasted into a spreadsheet.
class RowCopier : public QObject {
    Q_OBJECT

public:
    /// The item role for a cell's full text, for models that display a shortened text.
    static constexpr int kWholeRole = Qt::UserRole + 100;

    /// Adds the actions to `view`. `columnRoles` is for a list that draws several values in one
    /// item: each of these item roles becomes one copied column. If `columnRoles` is empty, the
    /// model's columns are copied.
    explicit RowCopier(QAbstractItemView *view, QList<int> columnRoles = {});

    /// Returns the selected rows from top to bottom, or "" if no row is selected.
    [[nodiscard]] QString selectedText() const;
    /// Returns the heading, if there is one, followed by all rows. Returns "" if there are no rows.
    [[nodiscard]] QString allText() const;
    void setHeading(std::function<QString()> heading) { m_makeHeading = std::move(heading); }

private:
    [[nodiscard]] QString rowAsLine(const QModelIndex &row) const;

    std::function<QString()> m_makeHeading;
    QAbstractItemView *m_view;
    QList<int> m_columnRoles;
};

/// Converts `text` to one spreadsheet cell. Replaces tabs and line breaks with spaces, and prepends
/// an apostrophe if the text looks like a formula.
[[nodiscard]] QString asCell(QString text);

} // namespace flotilla
