#include "gui/panels/why/why_model.h"

#include "gui/base/words.h"
#include "gui/widgets/plain_tip.h"
#include "model/text/plain_text.h"

namespace flotilla {

void WhyModel::show(const QList<WhyLine> &lines)
{
    if (m_lines == lines)
        return;
    beginResetModel();
    m_lines = lines;
    endResetModel();
}

void WhyModel::setSource(std::function<WhyAnswer()> source)
{
    m_source = std::move(source);
    m_whole.reset();
}

const WhyAnswer &WhyModel::whole() const
{
    if (!m_whole) {
        const SentenceRoom room(SentenceRoom::kWhole);
        m_whole = m_source ? m_source() : WhyAnswer();
    }
    return *m_whole;
}

bool WhyModel::goesOn(int row, std::size_t depth) const
{
    for (int next = row + 1; next < m_lines.size(); ++next) {
        const WhyLine &line = m_lines[next];
        if (line.kind != WhyLine::Kind::Step || line.depth < depth)
            return false;
        if (line.depth == depth)
            return true;
    }
    return false;
}

int WhyModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_lines.size());
}

QVariant WhyModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const bool isWhole = role == CopyRole && whole().lines.size() == m_lines.size();
    const WhyLine &line = (isWhole ? whole().lines : m_lines)[index.row()];
    if (role == Qt::DisplayRole)
        return line.text;
    const auto spoken = [&line] {
        const QString at = line.kind == WhyLine::Kind::Step
                               ? tr("%1, at %2").arg(line.text, clockWords(line.at))
                               : line.text;
        return line.section.isEmpty() ? at : tr("%1 (%2)").arg(at, line.section);
    };
    if (role == Qt::AccessibleTextRole)
        return spoken();
    if (role == CopyRole)
        return (line.kind == WhyLine::Kind::Holds   ? QStringLiteral("✓ ")
                : line.kind == WhyLine::Kind::Fails ? QStringLiteral("✗ ")
                                                    : QString())
               + spoken();
    if (role == Qt::ToolTipRole && line.kind == WhyLine::Kind::Step)
        return plainTip(tr("Click: go to this time"));
    return {};
}

} // namespace flotilla
