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

QString statisticsTextOf(const Histograms::Row &row)
{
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
    std::vector<Duration> ends;
    bool hasNever = false;
    for (const Row &row : m_rows) {
        if (const auto &reached = row.distribution.finishedRuns(); !reached.empty())
            ends.insert(ends.end(), {reached.front().duration, reached.back().duration});
        if (row.ownRunDuration)
            ends.push_back(*row.ownRunDuration);
        hasNever = hasNever || row.distribution.notReached() > 0;
        m_barBottomYs.push_back(m_rowTops.back() + textHeight(row.title, true)
                                + textHeight(statisticsTextOf(row), false) + m_barHeight
                                + m_em * (row.ownRunDuration ? kHistogramLabelHeight : 0.4));
        m_rowTops.push_back(m_barBottomYs.back() + m_em * (kHistogramLabelHeight + 0.7));
    }
    if (!ends.empty())
        m_binEdges = histogramEdges(std::ranges::min(ends), std::ranges::max(ends),
                                    static_cast<int>(width / (m_em * 0.55)));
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

std::size_t Histograms::runCountOf(Bar bar) const
{
    const Distribution &all = m_rows[bar.row].distribution;
    if (bar.column + 1 < m_binEdges.size())
        return all.between(m_binEdges[bar.column], m_binEdges[bar.column + 1]).size();
    return bar.column + 1 == m_barSlotCount ? all.notReached() : 0;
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
    const auto runs =
        m_rows[bar.row].distribution.between(m_binEdges[bar.column], m_binEdges[bar.column + 1]);
    return runs[runs.size() / 2].run;
}

QString Histograms::wordsOf(Bar bar) const
{
    if (bar.column + 1 >= m_binEdges.size())
        return m_rows[bar.row].unfinishedRunsText;
    return Text::tr("%1 of %2 runs took %3 to %4")
        .arg(QString::number(runCountOf(bar)), QString::number(m_rows[bar.row].distribution.runs()),
             lengthWords(m_binEdges[bar.column], true),
             lengthWords(m_binEdges[bar.column + 1], true));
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
        const bool isOwn = ownRunDuration && isOnAxis && m_binEdges[bar.column] <= *ownRunDuration
                           && *ownRunDuration < m_binEdges[bar.column + 1];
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

/// Paints the time axis of a row. A label that would overlap another is left out. Labels are placed
/// from right to left, so the rightmost one, "no end" for unfinished runs, comes first.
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
        label(barSlotRect({row, m_barSlotCount - 1}).center().x(), Text::tr("no end"));
    const auto zeros = [](Duration edge) {
        int count = 0;
        for (std::int64_t unit = 10; count < 12 && edge.micros % unit == 0; unit *= 10)
            ++count;
        return count;
    };
    const auto roundest = std::ranges::max_element(m_binEdges, {}, zeros) - m_binEdges.begin();
    // The number of columns that one axis label needs.
    const qreal columns = m_em * 4.2 / barSlotRect({row, 0}).width();
    const int stride = columns > 10 ? 20 : columns > 5 ? 10 : columns > 2 ? 5 : columns > 1 ? 2 : 1;
    for (std::size_t column = m_binEdges.size(); column-- > 0;)
        if ((static_cast<std::ptrdiff_t>(column) - roundest) % stride == 0)
            label(barSlotRect({row, column}).left(), lengthWords(m_binEdges[column], true));
}

} // namespace flotilla
