#pragma once

#include <QFontMetricsF>
#include <QPaintEngine>
#include <QPainterPath>

#include <vector>

namespace flotilla {

/// A text or an opaque shape.
struct Ink {
    QPainterPath shape;
    QRectF box;
    QString text;
    QColor colour = {}; ///< The colour of the letters, or of the shape's fill.
    QColor ground = {}; ///< For a text, the colour that was drawn below its middle.
    qreal fontSize = 0; ///< For a text, in pixels.
};

/// Lists the texts and opaque shapes of a drawing, from the lowest to the uppermost.
class InkRecorder : public QPaintEngine {
public:
    InkRecorder() : QPaintEngine(AllFeatures) {}

    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState &) override {}
    [[nodiscard]] Type type() const override { return User; }
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}

    void drawPath(const QPainterPath &path) override
    {
        if (painter()->brush().style() == Qt::SolidPattern)
            m_fills.push_back({painter()->transform().map(path),
                               {},
                               {},
                               withOpacity(painter()->brush().color())});
        if (painter()->brush().isOpaque())
            add(path, {});
    }
    using QPaintEngine::drawPolygon;
    void drawPolygon(const QPointF *points, int count, PolygonDrawMode mode) override
    {
        QPainterPath path;
        path.addPolygon(QList<QPointF>(points, points + count));
        if (mode != PolylineMode)
            drawPath(path);
    }
    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        QPainterPath path;
        path.addRect(QFontMetricsF(item.font()).tightBoundingRect(item.text()).translated(at));
        if (item.text().trimmed().isEmpty())
            return;
        add(path, item.text());
        Ink &text = inks.back();
        for (const Ink &fill : m_fills)
            if (fill.shape.contains(text.box.center()))
                text.ground = over(fill.colour, text.ground);
        text.colour = over(withOpacity(painter()->pen().color()), text.ground);
        text.fontSize = item.font().pixelSize();
    }

    std::vector<Ink> inks;

private:
    void add(const QPainterPath &path, const QString &text)
    {
        const QPainterPath shape = painter()->transform().map(path);
        inks.push_back({shape, shape.boundingRect(), text});
    }
    [[nodiscard]] QColor withOpacity(QColor colour) const
    {
        colour.setAlphaF(colour.alphaF() * static_cast<float>(painter()->opacity()));
        return colour;
    }
    /// Returns the opaque colour that results when `top` is drawn on `ground`.
    [[nodiscard]] static QColor over(const QColor &top, const QColor &ground)
    {
        const auto blend = [share = top.alphaF()](float upper, float lower) {
            return upper * share + lower * (1 - share);
        };
        return QColor::fromRgbF(blend(top.redF(), ground.redF()),
                                blend(top.greenF(), ground.greenF()),
                                blend(top.blueF(), ground.blueF()));
    }

    std::vector<Ink> m_fills; ///< All filled shapes, including translucent ones.
};

class InkSheet : public QPaintDevice {
public:
    [[nodiscard]] QPaintEngine *paintEngine() const override { return &recorder; }

    mutable InkRecorder recorder;

protected:
    [[nodiscard]] int metric(PaintDeviceMetric which) const override
    {
        if (which == PdmWidth || which == PdmHeight)
            return 2000;
        if (which >= PdmDpiX && which <= PdmPhysicalDpiY)
            return 96;
        return which <= PdmDevicePixelRatio ? 1 : QPaintDevice::metric(which);
    }
};

} // namespace flotilla
