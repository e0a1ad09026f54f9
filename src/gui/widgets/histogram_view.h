#pragma once

#include <utility>

#include "picture/histograms.h"

#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

namespace flotilla {

/// A widget that draws a Histograms object across its width, and sets its own height to fit. A
/// tooltip describes the bar under the mouse.
class HistogramView : public QWidget {
public:
    explicit HistogramView(QWidget *parent);

    /// Sets the histograms to show, one per element of `rows`. `barHeight` is the height of a
    /// full-size bar, in multiples of the font size.
    void setRows(std::vector<Histograms::Row> rows, qreal barHeight);
    /// Makes the bars clickable, and sets the function that a click calls.
    void setBarAction(std::function<void(Histograms::Bar)> action);
    void setTheme(const Theme &theme);
    [[nodiscard]] const Histograms &histograms() const { return m_histograms; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool event(QEvent *event) override;

private:
    void layOut();

    std::vector<Histograms::Row> m_rows;
    qreal m_barHeight = 0;
    Theme m_theme = Theme::light();
    Histograms m_histograms{{}, 0, 0, m_theme};
    std::optional<Histograms::Bar> m_hoveredBar;
    std::function<void(Histograms::Bar)> m_barAction;
};

} // namespace flotilla
