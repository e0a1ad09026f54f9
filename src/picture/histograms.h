#pragma once

#include "model/distribution.h"
#include "picture/theme.h"

#include <QRectF>
#include <QString>

#include <optional>
#include <vector>

class QPainter;

namespace flotilla {

/// Draws histograms one below the other, on a common axis. All rows show durations, or all show
/// counts.
class Histograms {
public:
    struct Row {
        QString title;
        Distribution distribution = Distribution();
        /// The text that says in how many runs the measured wait never ended.
        QString unfinishedRunsText = {};
        /// The duration to mark as "your run"; empty for no mark.
        std::optional<Duration> ownRunDuration = {};
        /// If true, the statistics show the 90th percentile ("9 of 10") instead of the 99th.
        bool showsNineOfTen = false;
        /// If not empty, the row shows these counts instead of `distribution`. Its statistics take
        /// the lowest counts for the worst.
        CountSamples counts = {};
    };
    /// Identifies one bar. If the measured wait never ended in some runs, an extra column right of
    /// the time axis counts those runs.
    struct Bar {
        std::size_t row = 0;
        std::size_t column = 0;
        bool operator==(const Bar &) const = default;
    };

    /// Lays out `rows`. `width` is in pixels, and `barHeight` is in multiples of the font size.
    Histograms(std::vector<Row> rows, qreal width, qreal barHeight, Theme theme);

    [[nodiscard]] qreal height() const { return m_rowTops.back(); }
    void paint(QPainter &painter, std::optional<Bar> hovered = {}) const;
    /// Returns the bar whose column contains `point`. Returns nothing if `point` is outside all
    /// columns, or if that bar has no runs.
    [[nodiscard]] std::optional<Bar> barAt(QPointF point) const;
    /// Returns the index of the median run in a non-empty bar of durations, or nothing for the bar
    /// of unfinished runs.
    [[nodiscard]] std::optional<std::size_t> medianRunOf(Bar bar) const;
    [[nodiscard]] QString wordsOf(Bar bar) const;
    /// Returns the title and the statistics of each row as plain text.
    [[nodiscard]] QString words() const;

private:
    [[nodiscard]] QString edgeWords(std::int64_t edge) const;
    [[nodiscard]] std::size_t runCountOf(Bar bar) const;
    [[nodiscard]] QRectF barSlotRect(Bar bar) const;
    [[nodiscard]] qreal textHeight(const QString &text, bool isBold) const;
    void paintBars(QPainter &painter, std::size_t row, std::optional<Bar> hovered) const;
    void paintAxis(QPainter &painter, std::size_t row) const;

    std::vector<Row> m_rows;
    qreal m_width;
    Theme m_theme;
    qreal m_em;
    qreal m_barHeight;
    bool m_showsCounts = false;
    std::vector<std::int64_t> m_binEdges; ///< CountSamples, or durations in microseconds.
    std::size_t m_barSlotCount = 0;
    /// The y coordinate of each row's top, followed by the bottom of the last row.
    std::vector<qreal> m_rowTops{0};
    std::vector<qreal> m_barBottomYs; ///< The y coordinate of the bottom of each row's bars.
};

} // namespace flotilla
