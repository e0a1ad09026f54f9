#include "gui/widgets/digits_label.h"

#include <QPainter>

namespace flotilla {

int DigitsLabel::widthOf(const QString &text) const
{
    const QFontMetrics metrics = fontMetrics();
    int sum = 0;
    for (const QChar sign : text)
        sum += metrics.horizontalAdvance(sign.isDigit() ? QChar(u'0') : sign);
    return sum;
}

void DigitsLabel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QString shown = text();
    QRect cell(contentsRect().right() + 1 - widthOf(shown), 0, 0, height());
    for (const QChar sign : shown) {
        cell.setWidth(widthOf(sign));
        painter.drawText(cell, Qt::AlignCenter | Qt::TextDontClip, sign);
        cell.translate(cell.width(), 0);
    }
}

} // namespace flotilla
