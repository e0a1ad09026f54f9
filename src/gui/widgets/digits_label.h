#pragma once

#include <QLabel>

namespace flotilla {

/// A right-aligned label for a number that changes quickly. It gives all digits the same width in
/// any font, so that the text does not jitter.
class DigitsLabel : public QLabel {
    Q_OBJECT

public:
    using QLabel::QLabel;

    /// Returns the width that a text needs, in pixels.
    [[nodiscard]] int widthOf(const QString &text) const;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace flotilla
