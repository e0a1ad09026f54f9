#pragma once

#include <QLabel>

namespace flotilla {

/// A line of text that gives way when there is little room; the whole stands in its tooltip.
class ElidedLabel : public QLabel {
    Q_OBJECT

public:
    using QLabel::QLabel;
    /// Where the words are cut.
    void setElideMode(Qt::TextElideMode mode) { m_elide = mode; }
    /// Sets words that take the place of a text that does not fit; "" for none.
    void setShortText(const QString &text) { m_shortText = text; }
    /// Returns the words as they are painted.
    [[nodiscard]] QString shownText() const;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_shortText;
    Qt::TextElideMode m_elide = Qt::ElideRight;
};

} // namespace flotilla
