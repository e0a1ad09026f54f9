#include "picture/histograms.h"

#include "picture/marks.h"
#include "picture/text.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr qreal kLabelRow = 1.5; ///< above and below the bars, in sizes of type

QString figuresOf(const Histograms::Row &row)
{
    QStringList figures;
    const auto add = [&figures](const QString &words, std::optional<Duration> length) {
        if (length) // each figure stays on one line
            figures << words.arg(lengthWords(*length)).replace(u' ', QChar::Nbsp);
    };
    add(Text::tr("half within %1"), row.distribution.within(500));
    add(Text::tr("99 of 100 within %1"), row.distribution.within(990));
    if (row.distribution.notReached() > 0)
        figures << row.notReached;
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
        if (row.own)
            ends.push_back(*row.own);
        hasNever = hasNever || row.distribution.notReached() > 0;
        m_bases.push_back(m_tops.back() + textHeight(row.title, true)
                          + textHeight(figuresOf(row), false) + m_barHeight
                          + m_em * (row.own ? kLabelRow : 0.4));
        m_tops.push_back(m_bases.back() + m_em * (kLabelRow + 0.7));
    }
    if (!ends.empty())
        m_edges = histogramEdges(std::ranges::min(ends), std::ranges::max(ends),
                                 static_cast<int>(width / (m_em * 0.55)));
    // An empty column parts the runs that never ended from the others.
    m_columns = std::max<std::size_t>(m_edges.size(), 6) + (hasNever ? 1 : 0);
    if (!hasNever && m_edges.size() > 6)
        --m_columns;
}

qreal Histograms::textHeight(const QString &text, bool isBold) const
{
    return QFontMetricsF(m_theme.font(m_em, isBold))
        .boundingRect({0, 0, m_width, 0}, Qt::TextWordWrap, text)
        .height();
}

std::size_t Histograms::countOf(Bar bar) const
{
    const Distribution &all = m_rows[bar.row].distribution;
    if (bar.place + 1 < m_edges.size())
        return all.between(m_edges[bar.place], m_edges[bar.place + 1]).size();
    return bar.place + 1 == m_columns ? all.notReached() : 0;
}

QRectF Histograms::columnOf(Bar bar) const
{
    const qreal width = m_width / static_cast<qreal>(m_columns);
    return {width * static_cast<qreal>(bar.place), m_bases[bar.row] - m_barHeight, width,
            m_barHeight};
}

std::optional<Histograms::Bar> Histograms::barAt(QPointF point) const
{
    for (Bar bar; bar.row < m_rows.size(); ++bar.row)
        for (bar.place = 0; bar.place < m_columns; ++bar.place)
            if (columnOf(bar).contains(point) && countOf(bar) > 0)
                return bar;
    return std::nullopt;
}

std::optional<std::size_t> Histograms::runOf(Bar bar) const
{
    if (bar.place + 1 >= m_edges.size())
        return std::nullopt;
    const auto runs =
        m_rows[bar.row].distribution.between(m_edges[bar.place], m_edges[bar.place + 1]);
    return runs[runs.size() / 2].run;
}

QString Histograms::wordsOf(Bar bar) const
{
    if (bar.place + 1 >= m_edges.size())
        return m_rows[bar.row].notReached;
    return Text::tr("%1 of %2 runs took %3 to %4")
        .arg(QString::number(countOf(bar)), QString::number(m_rows[bar.row].distribution.runs()),
             lengthWords(m_edges[bar.place], true), lengthWords(m_edges[bar.place + 1], true));
}

QString Histograms::words() const
{
    QStringList lines;
    for (const Row &row : m_rows)
        lines << row.title << figuresOf(row);
    return lines.join(u'\n');
}

void Histograms::paint(QPainter &painter, std::optional<Bar> pointed) const
{
    for (std::size_t row = 0; row < m_rows.size(); ++row) {
        const QRectF box(0, m_tops[row], m_width, m_bases[row] - m_tops[row]);
        painter.setPen(m_theme.ink);
        painter.setFont(m_theme.font(m_em, true));
        painter.drawText(box, Qt::TextWordWrap, m_rows[row].title);
        painter.setFont(m_theme.font(m_em));
        painter.drawText(box.adjusted(0, textHeight(m_rows[row].title, true), 0, 0),
                         Qt::TextWordWrap, figuresOf(m_rows[row]));
        paintBars(painter, row, pointed);
        paintAxis(painter, row);
    }
}

void Histograms::paintBars(QPainter &painter, std::size_t row, std::optional<Bar> pointed) const
{
    std::size_t highest = 1;
    for (Bar bar{row, 0}; bar.place < m_columns; ++bar.place)
        highest = std::max(highest, countOf(bar));
    const Distribution &all = m_rows[row].distribution;
    const std::optional<Duration> own = m_rows[row].own;
    for (Bar bar{row, 0}; bar.place < m_columns; ++bar.place) {
        const bool isOnAxis = bar.place + 1 < m_edges.size();
        const bool isOwn =
            own && isOnAxis && m_edges[bar.place] <= *own && *own < m_edges[bar.place + 1];
        const qreal share = static_cast<qreal>(countOf(bar)) / static_cast<qreal>(highest);
        QRectF box = columnOf(bar).adjusted(1, 0, -1, 0);
        box.setTop(box.bottom() - std::max(share * m_barHeight, share > 0 ? 2.0 : 0.0));
        painter.fillRect(box, pointed == bar ? m_theme.accent
                              : isOwn        ? m_theme.ink
                              : isOnAxis     ? mixed(m_theme.thin, m_theme.quiet, 0.5)
                                             : m_theme.alarm);
        if (!isOwn)
            continue;
        const qreal top = columnOf(bar).top() - m_em * 0.15;
        painter.setPen(m_theme.ink);
        painter.drawLine(QLineF(box.center().x(), box.top(), box.center().x(), top));
        painter.setFont(m_theme.font(m_em * 0.85, true));
        const QString words =
            Text::tr("your run: %1 of %2 took longer")
                .arg(QString::number(all.runs() - all.between({}, *own + Duration{1}).size()),
                     QString::number(all.runs()));
        const qreal width = QFontMetricsF(painter.font()).horizontalAdvance(words);
        const qreal left = std::max(0.0, std::min(box.center().x() - width / 2, m_width - width));
        painter.drawText(QPointF(left, top - m_em * 0.25), words);
    }
}

/// The labels are set from the right, so that "no end" always has its place.
void Histograms::paintAxis(QPainter &painter, std::size_t row) const
{
    const qreal base = m_bases[row];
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
        label(columnOf({row, m_columns - 1}).center().x(), Text::tr("no end"));
    const auto zeros = [](Duration edge) {
        int count = 0;
        for (std::int64_t unit = 10; count < 12 && edge.micros % unit == 0; unit *= 10)
            ++count;
        return count;
    };
    const auto roundest = std::ranges::max_element(m_edges, {}, zeros) - m_edges.begin();
    const qreal columns = m_em * 4.2 / columnOf({row, 0}).width(); // that a label needs
    const int stride = columns > 10 ? 20 : columns > 5 ? 10 : columns > 2 ? 5 : columns > 1 ? 2 : 1;
    for (std::size_t place = m_edges.size(); place-- > 0;)
        if ((static_cast<std::ptrdiff_t>(place) - roundest) % stride == 0)
            label(columnOf({row, place}).left(), lengthWords(m_edges[place], true));
}

} // namespace flotilla
