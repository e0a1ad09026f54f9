#pragma once

#include "model/distribution.h"
#include "picture/theme.h"

#include <QRectF>
#include <QString>

#include <optional>
#include <vector>

class QPainter;

namespace flotilla {

/// Distributions below each other, with the same axis of time.
class Histograms {
public:
    struct Row {
        QString title;
        Distribution distribution;
        QString unfinishedRunsText = {};             ///< says how many never ended
        std::optional<Duration> ownRunDuration = {}; ///< the length that is marked as "your run"
    };
    /// The bar behind those of the axis has the runs that never ended.
    struct Bar {
        std::size_t row = 0;
        std::size_t column = 0;
        bool operator==(const Bar &) const = default;
    };

    /// barHeight: in sizes of type.
    Histograms(std::vector<Row> rows, qreal width, qreal barHeight, Theme theme);

    [[nodiscard]] qreal height() const { return m_rowTops.back(); }
    void paint(QPainter &painter, std::optional<Bar> hovered = {}) const;
    /// Returns the bar at or below a point, if it has runs.
    [[nodiscard]] std::optional<Bar> barAt(QPointF point) const;
    /// Returns a run of a bar; nothing for the bar of those that never ended.
    [[nodiscard]] std::optional<std::size_t> medianRunOf(Bar bar) const;
    [[nodiscard]] QString wordsOf(Bar bar) const;
    /// Returns all rows as text.
    [[nodiscard]] QString words() const;

private:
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
    std::vector<Duration> m_binEdges;
    std::size_t m_barSlotCount = 0;
    std::vector<qreal> m_rowTops{0};  ///< of the rows, and the end of the last
    std::vector<qreal> m_barBottomYs; ///< on which the bars of each row stand
};

} // namespace flotilla
