#include "gui/widgets/figure_box.h"

#include "gui/widgets/speech.h"

#include <QDialog>
#include <QKeyEvent>
#include <QLineEdit>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

bool isInDialog(const QWidget *field)
{
    return qobject_cast<const QDialog *>(field->window()) != nullptr;
}

bool isSign(QChar c)
{
    return QStringLiteral(".,\u066b\uff0e\uff0c\u3002").contains(c);
}

/// Replaces the digits and decimal signs of other scripts with those of ASCII.
QString withAsciiDigits(QString text)
{
    for (QChar &c : text)
        if (c.isDigit())
            c = QChar(u'0' + c.digitValue());
        else if (isSign(c))
            c = c == u',' || c == u'\uff0c' ? u',' : u'.';
    return text;
}

/// The number with signs as the locale writes them, each in its place. The last sign is the
/// decimal one, unless it parts thousands: "1,250" in English.
QString inOwnSigns(QString text, const QLocale &locale)
{
    const QChar group = locale.groupSeparator().at(0);
    qsizetype last = -1;
    for (qsizetype i = 0; i < text.size(); ++i) {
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

void FigureBox::showValue(double number)
{
    if (!qFuzzyCompare(number + 1, value() + 1))
        setValue(number);
}

QString FigureBox::withoutUnit(const QString &text) const
{
    return (text.endsWith(unitText()) ? text.chopped(unitText().size()) : text).trimmed();
}

Result<double> FigureBox::parse(const QString &typed) const
{
    const QString unit = unitText().trimmed(); // The user may type it too.
    const QString digits = typed.endsWith(unit) ? typed.chopped(unit.size()) : typed;
    bool isNumber = false;
    const double number = locale().toDouble(inOwnSigns(digits, locale()), &isNumber);
    if (!isNumber || !std::isfinite(number))
        return Error{tr("“%1” is not a number. Type one such as 5.").arg(typed).toStdString()};
    return number;
}

Result<double> FigureBox::checkedValue(const QString &text) const
{
    if (!text.isEmpty() && text == specialValueText())
        return minimum();
    const QString typed = withoutUnit(text);
    auto number = parse(withAsciiDigits(typed));
    if (!number)
        return number;
    const auto shown = [this](double one) { return textFromValue(one) + suffix(); };
    if (*number < minimum() || *number > maximum())
        return Error{tr("“%1” is out of range. Type a value from %2 to %3.")
                         .arg(typed, shown(minimum()), shown(maximum()))
                         .toStdString()};
    const double rounded = QString::number(*number, 'f', decimals()).toDouble();
    if (!qFuzzyCompare(*number + 1, rounded + 1))
        return Error{tr("“%1” is too precise for this field. Round it to %2.")
                         .arg(typed, shown(rounded))
                         .toStdString()};
    return rounded;
}

QString FigureBox::refusal() const
{
    const auto number = checkedValue(text());
    return number || withoutUnit(text()).isEmpty() ? QString()
                                                   : QString::fromStdString(number.error().message);
}

bool FigureBox::applyText()
{
    const QString reason = refusal();
    if (reason.isEmpty()) {
        interpretText();
        return true;
    }
    setFocus(Qt::OtherFocusReason);
    selectAll();
    if (isInDialog(this)) // The window's notice announces itself.
        announce(this, reason);
    Q_EMIT refused(reason);
    return false;
}

QString FigureBox::textFromValue(double value) const
{
    QString text = locale().toString(value, 'f', QLocale::FloatingPointShortest);
    text.remove(locale().groupSeparator());
    return text;
}

double FigureBox::valueFromText(const QString &text) const
{
    const auto number = checkedValue(text);
    return number ? *number : value();
}

QValidator::State FigureBox::validate(QString &text, int & /*place*/) const
{
    return checkedValue(text) ? QValidator::Acceptable : QValidator::Intermediate;
}

void FigureBox::stepBy(int steps)
{
    if (applyText())
        QDoubleSpinBox::stepBy(steps);
}

QSize FigureBox::minimumSizeHint() const
{
    const QFontMetrics metrics = fontMetrics();
    const int spared = metrics.horizontalAdvance(textFromValue(maximum()) + suffix())
                       - metrics.horizontalAdvance(QStringLiteral("1000") + unitText());
    return sizeHint() - QSize(std::max(0, spared), 0);
}

KeyClaim FigureBox::claimOf(const QKeyEvent &key, const KeyContext & /*context*/) const
{
    // A refused text keeps the focus, so that its correction cannot become a client's command.
    if (isEnterKey(plainKeyOf(key)) && !refusal().isEmpty())
        return KeyClaim::Take;
    const bool hasOnlyUnitSelected =
        text().endsWith(unitText())
        && lineEdit()->selectionStart() >= text().size() - unitText().size();
    return hasOnlyUnitSelected && producesCharacter(key) ? KeyClaim::Take : KeyClaim::Usual;
}

void FigureBox::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && !applyText())
        return; // The event stays accepted, so a dialog stays open.
    if (event->key() == Qt::Key_Space && lineEdit()->hasSelectedText())
        return; // It was meant for Play, and would erase the number.
    const QString typed = event->text();
    const auto numberEnd = static_cast<int>(text().size() - unitText().size());
    if (text().endsWith(unitText()) && lineEdit()->cursorPosition() > numberEnd
        && !lineEdit()->hasSelectedText()) {
        if (event->key() == Qt::Key_Backspace)
            lineEdit()->setCursorPosition(numberEnd);
        else if (!typed.isEmpty() && (typed[0].isDigit() || isSign(typed[0])))
            selectAll();
    }
    QDoubleSpinBox::keyPressEvent(event);
}

bool FigureBox::focusNextPrevChild(bool next)
{
    // Qt also calls this function to take the focus from a field that is hidden or disabled.
    return (isVisible() && isEnabled() && !applyText()) || QDoubleSpinBox::focusNextPrevChild(next);
}

/// Qt replaces a wrong text with the current value. That suits a panel, which shows the values in
/// force. A dialog gets the text back, so that a click on OK cannot accept the earlier value.
void FigureBox::focusOutEvent(QFocusEvent *event)
{
    const QString typed = text();
    const QString reason = refusal();
    QDoubleSpinBox::focusOutEvent(event);
    if (reason.isEmpty())
        return;
    const bool isInterrupted =
        event->reason() == Qt::ActiveWindowFocusReason || event->reason() == Qt::PopupFocusReason;
    if (isInterrupted || isInDialog(this))
        lineEdit()->setText(typed);
    else
        Q_EMIT refused(reason);
}

void FigureBox::wheelEvent(QWheelEvent *event)
{
    if (hasFocus())
        QDoubleSpinBox::wheelEvent(event);
    else
        event->ignore();
}

QString refusalIn(const QWidget *form)
{
    for (const FigureBox *box : form->findChildren<FigureBox *>())
        if (QString reason = box->refusal(); !reason.isEmpty())
            return reason;
    return {};
}

bool applyFiguresIn(const QWidget *form)
{
    return std::ranges::all_of(form->findChildren<FigureBox *>(), &FigureBox::applyText);
}

void keepInOrder(FigureBox *least, FigureBox *most)
{
    QObject::connect(least, &QDoubleSpinBox::valueChanged, most,
                     [most](double value) { most->setValue(std::max(value, most->value())); });
    QObject::connect(most, &QDoubleSpinBox::valueChanged, least,
                     [least](double value) { least->setValue(std::min(value, least->value())); });
}

} // namespace flotilla
