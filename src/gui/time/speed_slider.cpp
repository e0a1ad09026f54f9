#include "gui/time/speed_slider.h"

#include "explain/telling/step_clock.h"

#include <QMouseEvent>
#include <QPainter>
#include <QSignalBlocker>
#include <QStyleOptionSlider>

#include <array>
#include <cmath>
#include <limits>

namespace flotilla {

namespace {

constexpr std::array kSpeeds{
    kNormalSpeed / 20, kNormalSpeed / 10, kNormalSpeed / 4, kNormalSpeed / 2, kNormalSpeed / 1.5,
    kNormalSpeed,
    kNormalSpeed * 1.25, kNormalSpeed * 1.5, kNormalSpeed * 2, kNormalSpeed * 3, kNormalSpeed * 5,
    kNormalSpeed * 10, kNormalSpeed * 25,
    1.0, 10.0, std::numeric_limits<double>::infinity()};

} // namespace

SpeedSlider::SpeedSlider(QWidget *parent) : QSlider(Qt::Horizontal, parent)
{
    setRange(0, static_cast<int>(kSpeeds.size()) - 1);
    setPageStep(1);
    setValue(placeOf(kNormalSpeed));
    setToolTip(tr("Left is slower, right is faster. The notch is the normal pace"));
    connect(this, &QSlider::valueChanged, this,
            [this](int place) { Q_EMIT speedChosen(speedAt(place)); });
}

QRect SpeedSlider::handleAt(int place) const
{
    QStyleOptionSlider option;
    initStyleOption(&option);
    option.sliderPosition = place;
    return style()->subControlRect(QStyle::CC_Slider, &option, QStyle::SC_SliderHandle, this);
}

void SpeedSlider::paintEvent(QPaintEvent *event)
{
    const QRect handle = handleAt(placeOf(kNormalSpeed));
    QPainter(this).fillRect(handle.center().x(), handle.top() + 1, 2, handle.height() - 2,
                            palette().placeholderText());
    QSlider::paintEvent(event);
}

/// The places are only a few pixels apart, so a click near the notch means the notch.
void SpeedSlider::mousePressEvent(QMouseEvent *event)
{
    const int x = event->position().toPoint().x();
    const auto wayTo = [&](int place) { return std::abs(handleAt(place).center().x() - x); };
    const QRect handle = handleAt(value());
    const int normal = placeOf(kNormalSpeed);
    const bool isOnNotch = wayTo(normal) <= handle.width() / 4 && wayTo(normal) < wayTo(value());
    if (event->button() == Qt::LeftButton && (isOnNotch || x < handle.left() || x > handle.right())) {
        int nearest = normal;
        for (int place = minimum(); !isOnNotch && place <= maximum(); ++place)
            if (wayTo(place) < wayTo(nearest))
                nearest = place;
        setValue(nearest);
    }
    // At the height of the handle, so that this begins a drag and no page step.
    QMouseEvent onHandle(event->type(), QPointF(x, handle.center().y()), event->globalPosition(),
                         event->button(), event->buttons(), event->modifiers());
    QSlider::mousePressEvent(&onHandle);
}

void SpeedSlider::mouseDoubleClickEvent(QMouseEvent *)
{
    setValue(placeOf(kNormalSpeed));
}

void SpeedSlider::setSpeed(double speed)
{
    const QSignalBlocker quiet(this);
    setValue(placeOf(speed));
}

double SpeedSlider::speedAt(int place)
{
    return kSpeeds.at(static_cast<std::size_t>(place));
}

int SpeedSlider::placeOf(double speed)
{
    if (std::isinf(speed))
        return static_cast<int>(kSpeeds.size()) - 1;
    int best = 0;
    for (std::size_t i = 1; i + 1 < kSpeeds.size(); ++i) {
        const double distance = std::abs(std::log(kSpeeds[i] / speed));
        if (distance < std::abs(std::log(speedAt(best) / speed)))
            best = static_cast<int>(i);
    }
    return best;
}

} // namespace flotilla
