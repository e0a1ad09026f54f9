#include "gui/widgets/time_box.h"

#include "formats/scenario/parser.h"

#include <QLineEdit>
#include <QPainter>
#include <QRegularExpression>

#include <cmath>
#include <functional>
#include <utility>

namespace flotilla {

namespace {

/// A line edit that draws a unit after a text that ends with a digit. The unit is no part of the
/// text, so the user can type another one.
class UnitHintEdit : public QLineEdit {
public:
    UnitHintEdit(std::function<QString()> unit, QWidget *parent)
        : QLineEdit(parent), m_unit(std::move(unit))
    {
    }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QLineEdit::paintEvent(event);
        if (text().isEmpty() || !text().back().isDigit())
            return;
        QRect room = cursorRect();
        room.setLeft(room.center().x()
                     + fontMetrics().horizontalAdvance(text().mid(cursorPosition())));
        room.setRight(width());
        QPainter painter(this);
        painter.setPen(palette().color(QPalette::PlaceholderText));
        painter.drawText(room, Qt::AlignLeft | Qt::AlignTop, m_unit());
    }

private:
    std::function<QString()> m_unit;
};

} // namespace

TimeBox::TimeBox(QWidget *parent) : FigureBox(parent)
{
    auto *edit = new UnitHintEdit([this] { return unitText(); }, this);
    edit->setObjectName(lineEdit()->objectName()); // Qt's styles know the editor by its name.
    setLineEdit(edit);
    setInputMethodHints(Qt::ImhPreferNumbers); // A unit needs letters.
    setValue(0);                               // The base class has written it without the unit.
}

void TimeBox::useSeconds()
{
    m_usesSeconds = true;
    setValue(value());
}

Duration TimeBox::duration() const
{
    return Duration{std::llround(value() * microsPerUnit())};
}

void TimeBox::show(Duration duration)
{
    showValue(static_cast<double>(duration.micros) / microsPerUnit());
}

QString TimeBox::textFromValue(double value) const
{
    return QString::number(value, 'f', QLocale::FloatingPointShortest) + unitText();
}

QString TimeBox::unitText() const
{
    return m_usesSeconds ? QStringLiteral(" s") : QStringLiteral(" ms");
}

Result<double> TimeBox::parse(const QString &typed) const
{
    // The parser reads a whole line, in which it would skip a comment.
    static const QRegularExpression numberAndUnit(QStringLiteral(R"(^(\d*)([\d.,]*)\s*(\p{L}*)$)"));
    const auto parts = numberAndUnit.match(typed);
    const QString whole = parts.captured(1);
    QString fraction = parts.captured(2);
    const QString unit = parts.captured(3).isEmpty() ? unitText().trimmed() : parts.captured(3);
    // The parser refuses "1,250" as ambiguous. For milliseconds, let the user's locale decide.
    static const QRegularExpression thousands(QStringLiteral(R"(^[1-9]\d{0,2},\d{3}$)"));
    if (unit == u"ms" && locale().groupSeparator() == u","
        && thousands.match(whole + fraction).hasMatch())
        fraction.remove(u',');
    const auto time = Parser::timeIn(
        (whole.isEmpty() && !fraction.isEmpty() ? QStringLiteral("0") : whole) + fraction + unit);
    if (!time)
        return Error{tr("“%1” cannot be read as a time. Type one such as 1250ms or 1.25s.")
                         .arg(typed)
                         .toStdString()};
    return static_cast<double>(time->micros) / microsPerUnit();
}

} // namespace flotilla
