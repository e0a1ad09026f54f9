#pragma once

#include "core/types.h"
#include "gui/widgets/figure_box.h"

namespace flotilla {

/// A field for a time, which reads the units of the scenario language: "2s", "2,5 ms". The value,
/// the range and a number typed without a unit are in milliseconds, unless useSeconds() is called.
class TimeBox : public FigureBox {
    Q_OBJECT

public:
    explicit TimeBox(QWidget *parent);

    /// Makes seconds the field's unit. The value and the range keep their numbers.
    void useSeconds();
    [[nodiscard]] Duration duration() const;
    void show(Duration duration);

    /// Includes the unit. As a suffix(), Qt would append it to a unit that the user types.
    [[nodiscard]] QString textFromValue(double value) const override;

protected:
    [[nodiscard]] QString unitText() const override;
    [[nodiscard]] Result<double> parse(const QString &typed) const override;

private:
    [[nodiscard]] double microsPerUnit() const { return m_usesSeconds ? 1e6 : 1e3; }

    bool m_usesSeconds = false;
};

} // namespace flotilla
