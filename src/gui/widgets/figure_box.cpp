#include "gui/widgets/figure_box.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

bool isSign(QChar c)
{
    return QStringLiteral(".,\u066b\uff0e\uff0c\u3002").contains(c);
}

/// The number with digits and signs as the locale writes them, each in its place. The last sign is the
/// decimal one, unless it parts thousands: "1,250" in English.
QString inOwnSigns(QString text, const QLocale &locale)
{
    const QChar group = locale.groupSeparator().at(0);
    qsizetype last = -1;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i].isDigit())
            text[i] = QChar(u'0' + text[i].digitValue());
        if (!isSign(text[i]))
            continue;
        if (last >= 0)
            text[last] = group;
        last = i;
    }
    if (last < 0)
        return text;
    qsizetype end = last + 1;
    while (end < text.size() && text[end].isDigit())
        ++end;
    const bool partsThousands = text[last] == group && end - last == 4 && last > 0
                                && text[last - 1].isDigit() && !text.trimmed().startsWith(u'0');
    if (!partsThousands)
        text[last] = locale.decimalPoint().at(0);
    return text;
}

} // namespace

FigureBox::FigureBox(QWidget *parent) : QDoubleSpinBox(parent)
{
    setKeyboardTracking(false);
    setDecimals(3);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // or layouts ignore its minimum
}

Duration FigureBox::duration() const
{
    return Duration{std::llround(value() * 1000)};
}

void FigureBox::show(Duration duration)
{
    setValue(static_cast<double>(duration.micros) / 1000);
}

QString FigureBox::textFromValue(double value) const
{
    QString text = locale().toString(value, 'f', QLocale::FloatingPointShortest);
    text.remove(locale().groupSeparator());
    return text;
}

double FigureBox::valueFromText(const QString &text) const
{
    return QDoubleSpinBox::valueFromText(inOwnSigns(text, locale()));
}

QValidator::State FigureBox::validate(QString &text, int &place) const
{
    QString own = inOwnSigns(text, locale());
    return QDoubleSpinBox::validate(own, place);
}

QSize FigureBox::minimumSizeHint() const
{
    const QFontMetrics metrics = fontMetrics();
    const int spared = metrics.horizontalAdvance(textFromValue(maximum()) + suffix())
                       - metrics.horizontalAdvance(QStringLiteral("1000") + suffix());
    return sizeHint() - QSize(std::max(0, spared), 0);
}

void FigureBox::keyPressEvent(QKeyEvent *event)
{
    const QString typed = event->text();
    const auto numberEnd = static_cast<int>(text().size() - suffix().size());
    if (text().endsWith(suffix()) && lineEdit()->cursorPosition() > numberEnd
        && !lineEdit()->hasSelectedText()) {
        if (event->key() == Qt::Key_Backspace)
            lineEdit()->setCursorPosition(numberEnd);
        else if (!typed.isEmpty() && (typed[0].isDigit() || isSign(typed[0])))
            selectAll();
    }
    QDoubleSpinBox::keyPressEvent(event);
}

void FigureBox::wheelEvent(QWheelEvent *event)
{
    if (hasFocus())
        QDoubleSpinBox::wheelEvent(event);
    else
        event->ignore();
}

void keepInOrder(FigureBox *least, FigureBox *most)
{
    QObject::connect(least, &QDoubleSpinBox::valueChanged, most,
                     [most](double value) { most->setValue(std::max(value, most->value())); });
    QObject::connect(most, &QDoubleSpinBox::valueChanged, least,
                     [least](double value) { least->setValue(std::min(value, least->value())); });
}

} // namespace flotilla
