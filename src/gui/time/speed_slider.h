#pragma once

#include <QSlider>

namespace flotilla {

/// The speed of virtual time from 1/1000 to as fast as it can, in stops that are closest near the normal pace.
/// A click moves the handle to its place. A notch marks the normal pace, and a double click returns there.
class SpeedSlider : public QSlider {
    Q_OBJECT

public:
    explicit SpeedSlider(QWidget *parent = nullptr);

    /// Virtual time a wall-clock time; infinity at the right end.
    [[nodiscard]] double speed() const { return speedAt(value()); }
    /// Moves to the nearest place; a speed of the program's own is no wish of the user.
    void setSpeed(double speed);

    [[nodiscard]] static double speedAt(int place);
    [[nodiscard]] static int placeOf(double speed);

Q_SIGNALS:
    void speedChosen(double speed);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;

private:
    [[nodiscard]] QRect handleAt(int place) const;
};

} // namespace flotilla
