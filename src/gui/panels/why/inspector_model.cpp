#include "gui/panels/why/inspector_model.h"

#include "gui/widgets/plain_tip.h"

#include <algorithm>

namespace flotilla {

namespace {

bool tellTheSame(const std::vector<InspectionLine> &before,
                 const std::vector<InspectionLine> &after)
{
    return std::equal(before.begin(), before.end(), after.begin(), after.end(),
                      [](const InspectionLine &a, const InspectionLine &b) {
                          return a.field == b.field && a.isHeading == b.isHeading;
                      });
}

} // namespace

int InspectorModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_lines.size());
}

int InspectorModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant InspectorModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount())
        return {};
    const InspectionLine &line = this->line(index.row());
    const qreal em = m_theme.readingSize();
    switch (role) {
    case Qt::DisplayRole: // one line each; the whole is in the tip and in the copy
        return index.column() == FieldColumn ? line.field : line.value.left(500).simplified();
    case Qt::AccessibleTextRole:
        return line.isHeading ? line.field : QStringLiteral("%1: %2").arg(line.field, line.value);
    case Qt::ToolTipRole:
        return line.isHeading ? QVariant() : plainTip(line.field + u'\n' + line.value);
    case Qt::FontRole:
        return line.isHeading ? m_theme.font(em, true) : m_theme.font(em);
    case Qt::ForegroundRole:
        return line.isHeading || index.column() == FieldColumn ? m_theme.quiet
               : line.isBroken                                 ? m_theme.alarm
                                                               : m_theme.ink;
    case Qt::SizeHintRole:
        return QSize(0, static_cast<int>(em * (line.isHeading ? 2.3 : 1.65)));
    case Qt::TextAlignmentRole:
        return line.isHeading ? QVariant(Qt::AlignLeft | Qt::AlignBottom) : QVariant();
    default:
        return {};
    }
}

void InspectorModel::show(const std::vector<InspectionLine> &lines)
{
    if (!tellTheSame(m_lines, lines)) {
        beginResetModel();
        m_lines = lines;
        endResetModel();
        return;
    }
    for (std::size_t row = 0; row < lines.size(); ++row) {
        if (m_lines[row] == lines[row])
            continue;
        m_lines[row] = lines[row];
        const QModelIndex changed = index(static_cast<int>(row), ValueColumn);
        Q_EMIT dataChanged(changed, changed);
    }
}

} // namespace flotilla
