#include "picture/histograms.h"

#include "picture/marks.h"
#include "picture/text.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// The height of the labels above and below the bars, in multiples of the font size.
constexpr qreal kHistogramLabelHeight = 1.5;

QString statisticsTextOf(const CountSamples &sorted)
{
    const auto reachedBy = [&sorted](const QString &words, std::size_t perMille) {
        const std::size_t runs = (sorted.size() * perMille + 999) / 1000;
        return words.arg(sorted[sorted.size() - runs]).replace(u' ', QChar::Nbsp);
    };
    return QStringList{reachedBy(Text::tr("half have %1 or more"), 500),
                       reachedBy(Text::tr("9 of 10 have %1 or more"), 900),
                       reachedBy(Text::tr("the fewest %1"), 1000)}
        .join(QStringLiteral(" · "));
}

QString statisticsTextOf(const Histograms::Row &row)
{
    if (!row.counts.empty())
        return statisticsTextOf(row.counts);
    QStringList figures;
    const auto add = [&figures](const QString &words, std::optional<Duration> length) {
        if (length) // Non-breaking spaces keep each statistic on one line.
            figures << words.arg(lengthWords(*length)).replace(u' ', QChar::Nbsp);
    };
    add(Text::tr("half within %1"), row.distribution.within(500));
    if (row.showsNineOfTen)
        add(Text::tr("9 of 10 within %1"), row.distribution.within(900));
    else
        add(Text::tr("99 of 100 within %1"), row.distribution.within(990));
    if (row.distribution.notReached() > 0)
        figures << row.unfinishedRunsText;
    else
        add(Text::tr("the longest %1"), row.distribution.longest());
    return figures.join(QStringLiteral(" · "));
}

} // namespace

Histograms::Histograms(std::vector<Row> rows, qreal width, qreal barHeight, Theme theme)
    : m_rows(std::move(rows)), m_width(width), m_theme(std::move(theme)),
      m_em(m_theme.readingSize()), m_barHeight(barHeight * m_em)
{
    std::vector<std::int64_t> ends;
    bool hasNever = false;
    for (Row &row : m_rows) {
        std::ranges::sort(row.counts);
        if (!row.counts.empty()) {
            m_showsCounts = true;
            ends.insert(ends.end(), {row.counts.front(), row.counts.back()});
        }
        if (const auto &reached = row.distribution.finishedRuns(); !reached.empty())
            ends.insert(ends.end(),
                        {reached.front().duration.micros, reached.back().duration.micros});
        if (row.ownRunDuration)
            ends.push_back(row.ownRunDuration->micros);
        hasNever = hasNever || row.distribution.notReached() > 0;
        m_barBottomYs.push_back(m_rowTops.back() + textHeight(row.title, true)
                                + textHeight(statisticsTextOf(row), false) + m_barHeight
                                + m_em * (row.ownRunDuration ? kHistogramLabelHeight : 0.4));
        m_rowTops.push_back(m_barBottomYs.back() + m_em * (kHistogramLabelHeight + 0.7));
    }
    if (!ends.empty()) {
        const auto [least, most] = std::ranges::minmax(ends);
        const int bars = static_cast<int>(width / (m_em * 0.55));
        if (m_showsCounts)
            m_binEdges = evenBinEdges(least, most, std::max(bars, 1), 1);
        else
            for (const Duration edge : histogramEdges({least}, {most}, bars))
                m_binEdges.push_back(edge.micros);
    }
    // If some runs never finished, their bar is the last one. An empty column separates it from the
    // bars on the time axis.
    m_barSlotCount = std::max<std::size_t>(m_binEdges.size(), 6) + (hasNever ? 1 : 0);
    if (!hasNever && m_binEdges.size() > 6)
        --m_barSlotCount;
}

qreal Histograms::textHeight(const QString &text, bool isBold) const
{
    return QFontMetricsF(m_theme.font(m_em, isBold))
        .boundingRect({0, 0, m_width, 0}, Qt::TextWordWrap, text)
        .height();
}

QString Histograms::edgeWords(std::int64_t edge) const
{
    return m_showsCounts ? QString::number(edge) : lengthWords({edge}, true);
}

std::size_t Histograms::runCountOf(Bar bar) const
{
    const Row &row = m_rows[bar.row];
    if (bar.column + 1 >= m_binEdges.size())
        return bar.column + 1 == m_barSlotCount ? row.distribution.notReached() : 0;
    const std::int64_t from = m_binEdges[bar.column];
    const std::int64_t to = m_binEdges[bar.column + 1];
    if (!m_showsCounts)
        return row.distribution.between({from}, {to}).size();
    return static_cast<std::size_t>(std::ranges::lower_bound(row.counts, to)
                                    - std::ranges::lower_bound(row.counts, from));
}

QRectF Histograms::barSlotRect(Bar bar) const
{
    const qreal width = m_width / static_cast<qreal>(m_barSlotCount);
    return {width * static_cast<qreal>(bar.column), m_barBottomYs[bar.row] - m_barHeight, width,
            m_barHeight};
}

std::optional<Histograms::Bar> Histograms::barAt(QPointF point) const
{
    for (Bar bar; bar.row < m_rows.size(); ++bar.row)
        for (bar.column = 0; bar.column < m_barSlotCount; ++bar.column)
            if (barSlotRect(bar).contains(point) && runCountOf(bar) > 0)
                return bar;
    return std::nullopt;
}

std::optional<std::size_t> Histograms::medianRunOf(Bar bar) const
{
    if (bar.column + 1 >= m_binEdges.size())
        return std::nullopt;
    const auto runs = m_rows[bar.row].distribution.between({m_binEdges[bar.column]},
                                                           {m_binEdges[bar.column + 1]});
    return runs[runs.size() / 2].run;
}

QString Histograms::wordsOf(Bar bar) const
{
    if (bar.column + 1 >= m_binEdges.size())
        return m_rows[bar.row].unfinishedRunsText;
    const Row &row = m_rows[bar.row];
    const QString runs = QString::number(runCountOf(bar));
    const std::int64_t from = m_binEdges[bar.column];
    const std::int64_t to = m_binEdges[bar.column + 1];
    if (!m_showsCounts)
        return Text::tr("%1 of %2 runs took %3 to %4")
            .arg(runs, QString::number(row.distribution.runs()), edgeWords(from), edgeWords(to));
    const QString all = QString::number(row.counts.size());
    return to == from + 1 ? Text::tr("%1 of %2 runs had %3").arg(runs, all, edgeWords(from))
                          : Text::tr("%1 of %2 runs had %3 to %4")
                                .arg(runs, all, edgeWords(from), edgeWords(to - 1));
}

QString Histograms::words() const
{
    QStringList lines;
    for (const Row &row : m_rows)
        lines << row.title << statisticsTextOf(row);
    return lines.join(u'\n');
}

void Histograms::paint(QPainter &painter, std::optional<Bar> hovered) const
{
    for (std::size_t row = 0; row < m_rows.size(); ++row) {
        const QRectF box(0, m_rowTops[row], m_width, m_barBottomYs[row] - m_rowTops[row]);
        painter.setPen(m_theme.ink);
        painter.setFont(m_theme.font(m_em, true));
        painter.drawText(box, Qt::TextWordWrap, m_rows[row].title);
        painter.setFont(m_theme.font(m_em));
        painter.drawText(box.adjusted(0, textHeight(m_rows[row].title, true), 0, 0),
                         Qt::TextWordWrap, statisticsTextOf(m_rows[row]));
        paintBars(painter, row, hovered);
        paintAxis(painter, row);
    }
}

void Histograms::paintBars(QPainter &painter, std::size_t row, std::optional<Bar> hovered) const
{
    std::size_t highest = 1;
    for (Bar bar{row, 0}; bar.column < m_barSlotCount; ++bar.column)
        highest = std::max(highest, runCountOf(bar));
    const Distribution &all = m_rows[row].distribution;
    const std::optional<Duration> ownRunDuration = m_rows[row].ownRunDuration;
    for (Bar bar{row, 0}; bar.column < m_barSlotCount; ++bar.column) {
        const bool isOnAxis = bar.column + 1 < m_binEdges.size();
        const bool isOwn = ownRunDuration && isOnAxis
                           && m_binEdges[bar.column] <= ownRunDuration->micros
                           && ownRunDuration->micros < m_binEdges[bar.column + 1];
        const qreal share = static_cast<qreal>(runCountOf(bar)) / static_cast<qreal>(highest);
        QRectF box = barSlotRect(bar).adjusted(1, 0, -1, 0);
        box.setTop(box.bottom() - std::max(share * m_barHeight, share > 0 ? 2.0 : 0.0));
        painter.fillRect(box, hovered == bar ? m_theme.accent
                              : isOwn        ? m_theme.ink
                              : isOnAxis     ? mixed(m_theme.thin, m_theme.quiet, 0.5)
                                             : m_theme.alarm);
        if (!isOwn)
            continue;
        const qreal top = barSlotRect(bar).top() - m_em * 0.15;
        painter.setPen(m_theme.ink);
        painter.drawLine(QLineF(box.center().x(), box.top(), box.center().x(), top));
        painter.setFont(m_theme.font(m_em * 0.85, true));
        const QString words =
            Text::tr("your run: %1 of %2 took longer")
                .arg(QString::number(all.runs()
                                     - all.between({}, *ownRunDuration + Duration{1}).size()),
                     QString::number(all.runs()));
        const qreal width = QFontMetricsF(painter.font()).horizontalAdvance(words);
        const qreal left = std::max(0.0, std::min(box.center().x() - width / 2, m_width - width));
        painter.drawText(QPointF(left, top - m_em * 0.25), words);
    }
}

/// Paints the axis of a row. A label that would overlap another is left out. Labels are placed
/// from right to left, so the rightmost one, which is for unfinished runs, comes first.
void Histograms::paintAxis(QPainter &painter, std::size_t row) const
{
    const qreal base = m_barBottomYs[row];
    painter.setPen(m_theme.quiet);
    painter.drawLine(QLineF(0, base, m_width, base));
    painter.setFont(m_theme.font(m_em * 0.85));
    const QFontMetricsF metrics(painter.font());
    qreal freeUpTo = m_width;
    const auto label = [&](qreal x, const QString &words) {
        const qreal width = metrics.horizontalAdvance(words);
        const qreal left = std::max(0.0, std::min(x - width / 2, m_width - width));
        if (left + width > freeUpTo)
            return;
        freeUpTo = left - m_em * 0.5;
        painter.drawLine(QLineF(x, base, x, base + m_em * 0.25));
        painter.drawText(QPointF(left, base + m_em * 1.2), words);
    };
    if (std::ranges::any_of(m_rows, [](const Row &any) { return any.distribution.notReached(); }))
        label(barSlotRect({row, m_barSlotCount - 1}).center().x(), Text::tr("still waiting"));
    const auto zeros = [](std::int64_t edge) {
        int count = 0;
        for (std::int64_t unit = 10; count < 12 && edge % unit == 0; unit *= 10)
            ++count;
        return count;
    };
    const auto roundest = std::ranges::max_element(m_binEdges, {}, zeros) - m_binEdges.begin();
    // The number of columns that one axis label needs.
    const qreal columns = m_em * (m_showsCounts ? 3 : 4.2) / barSlotRect({row, 0}).width();
    const int stride = columns > 10 ? 20 : columns > 5 ? 10 : columns > 2 ? 5 : columns > 1 ? 2 : 1;
    // A bar that stands for a single count has its label below its middle.
    const bool labelsBars = m_showsCounts && m_binEdges[1] - m_binEdges[0] == 1;
    for (std::size_t column = m_binEdges.size() - (labelsBars ? 1 : 0); column-- > 0;) {
        const QRectF slot = barSlotRect({row, column});
        if ((static_cast<std::ptrdiff_t>(column) - roundest) % stride == 0)
            label(labelsBars ? slot.center().x() : slot.left(), edgeWords(m_binEdges[column]));
    }
}

} // namespace flotilla
