#pragma once

#include <QLabel>

namespace flotilla {

/// A running number, aligned right. Each digit has the same width in every font, so nothing trembles.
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
