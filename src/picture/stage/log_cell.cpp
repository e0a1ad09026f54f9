#include "picture/stage/log_cell.h"

#include "picture/marks.h"
#include "picture/stage/stage_parts.h"

#include <QHash>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

qreal paddingOfCell(qreal type)
{
    return std::max(1.5, type * 0.25);
}

Lettering::Type termTypeOfCell(qreal type)
{
    return {std::max(7.0, type * 0.8), true};
}

QString termOfCell(const LogCell &cell)
{
    return cell.term == Term{} ? QString() : QString::number(cell.term.value);
}

qreal typeOfCell(const QRectF &box, const LogCell &cell, qreal type)
{
    return cell.isLowered ? std::min(type, box.height() * 0.85) : type;
}

/// The place of a cell's text, and the sizes of its type.
struct CellField {
    QRectF box;
    qreal usual = 0;
    qreal small = 0; ///< of a text that is short of room
    qreal least = 0; ///< of one that has to read as in a larger cell
};

CellField fieldOfCell(Lettering &lettering, const QRectF &box, const LogCell &cell, qreal type)
{
    const qreal pad = paddingOfCell(type);
    CellField field{box.adjusted(pad, type * 0.75, -pad, 0), type};
    if (!isTallCell(box.height(), type))
        field.box = box.adjusted(
            pad * 2.2 + lettering.width(termOfCell(cell), termTypeOfCell(type)), 0, -pad * 1.9, 0);
    else if (cell.isTermLarge)
        field = {box.adjusted(2, box.height() * 0.52, -2, -1), type * 0.88};
    const auto downTo = [&field](qreal pixels) {
        return field.usual - std::floor(std::max(0.0, field.usual - pixels));
    };
    field.small = downTo(std::max(7.0, field.usual * 0.78));
    field.least = cell.isLowered ? std::min(field.small, downTo(std::max(8.0, field.usual * 0.62)))
                                 : field.small;
    return field;
}

/// Returns the first of two lines. It is beside the term, and below or beside the place of the tick.
QRectF upperLineOfCell(Lettering &lettering, const QRectF &box, const LogCell &cell, qreal type,
                       const CellField &field)
{
    const qreal height = field.small * 1.15;
    const qreal tick = type * kTickRadius;
    const qreal belowTick = box.top() + (kTickCentre.y() + 1) * tick - field.small * 0.1;
    QRectF line(box.left(), box.center().y() - height, box.width() - 1.5, height);
    line.setLeft(box.left() + paddingOfCell(type) * 2.4
                 + lettering.width(termOfCell(cell), termTypeOfCell(type)));
    if (const qreal lowest = box.bottom() - 2 * height - 1; belowTick <= lowest)
        line.moveTop(std::max(line.top(), std::min(belowTick + field.small * 0.2, lowest)));
    else
        line.setRight(box.right() + (kTickCentre.x() - 1) * tick - 1);
    return line;
}

void writeTwoLines(Lettering &lettering, const CellField &field, const QRectF &upper,
                   const QString &text, const QColor &ink)
{
    const QString first = text.section(u'\n', 0, 0);
    const qreal half = lettering.width(first, {field.small}) / 2;
    const qreal middle = field.box.center().x();
    const qreal clearOfTerm = std::max(middle, upper.left() + half + field.small * 0.4);
    lettering.draw({std::min(clearOfTerm, upper.center().x()), upper.center().y()}, first,
                   {field.small}, ink);
    lettering.draw({middle, upper.center().y() + upper.height()}, text.section(u'\n', 1),
                   {field.small}, ink);
}

/// Writes a cell's text in the middle of its field, smaller or cut if it is too long.
void writeInCell(Lettering &lettering, const CellField &field, const LogCell &cell,
                 const QColor &ink)
{
    Lettering::Type type{cell.isShortened ? field.small : field.usual};
    const qreal room = field.box.width();
    while (type.pixels > field.small + 0.5 && lettering.width(cell.text, type) > room)
        type.pixels -= 1;
    while (type.pixels > field.least + 0.5 && !lettering.fits(cell.text, type, room + 1))
        type.pixels -= 1;
    lettering.draw(field.box.center(),
                   cell.isShortened ? cell.text : lettering.fitted(cell.text, type, room + 1), type,
                   ink);
}

/// A part of a number would be another number, so a term is written whole or not at all.
void writeTerm(Lettering &lettering, const QRectF &box, const QString &term, Lettering::Type type,
               const QColor &ink)
{
    while (type.pixels >= 7 && lettering.width(term, type) > box.width())
        type.pixels -= 1;
    if (lettering.width(term, type) <= box.width() + 2)
        lettering.draw(box.center(), term, type, ink);
}

/// Draws the edges of two more sheets at the left of a stack. Returns the top sheet.
QRectF drawSheetEdges(const Drawing &drawing, QRectF box, const LogCell &cell, qreal type)
{
    const qreal edge = std::max(1.0, std::round(type * 0.14));
    for (int i = 0; i < 2 && box.width() > type * 1.6; ++i) {
        const qreal inset = box.height() * 0.09 * (2 - i);
        drawing.painter.fillRect(
            QRectF(box.left(), box.top() + inset, edge, box.height() - 2 * inset),
            drawing.theme.termColour(cell.term));
        box.setLeft(box.left() + 2 * edge);
    }
    return box;
}

/// Draws a stripe for each earlier term of folded entries. Returns the room that is left.
QRectF drawEarlierTerms(const Drawing &drawing, QRectF box, const LogCell &cell, qreal type)
{
    const qreal own = drawing.lettering.width(QString::number(cell.term.value),
                                              {std::max(7.0, type * 0.8), true});
    const qreal width =
        std::clamp((box.width() - own - type * 0.65) / static_cast<qreal>(cell.earlierTerms.size()),
                   0.0, type * 1.1);
    for (const Term term : cell.earlierTerms) {
        const QRectF stripe(box.left(), box.top(), width, box.height());
        const QString number = QString::number(term.value);
        const Lettering::Type small{std::max(7.0, type * 0.8), true};
        drawing.painter.fillRect(stripe.adjusted(0, 0, width > 3 ? -1 : 0, 0),
                                 cell.isCommitted ? drawing.theme.termColour(term)
                                                  : drawing.theme.termTint(term));
        if (drawing.lettering.width(number, small) < width)
            drawing.lettering.draw(stripe.center(), number, small,
                                   cell.isCommitted ? drawing.theme.termInk(term)
                                                    : drawing.theme.ink);
        box.setLeft(stripe.right());
    }
    return box;
}

void paintLogCell(const Drawing &drawing, QRectF box, const LogCell &cell, qreal type)
{
    const Theme &theme = drawing.theme;
    if (cell.shape == LogCell::Shape::Free) {
        const qreal round = std::min(box.width(), box.height()) * 0.14;
        drawing.painter.setPen(Qt::NoPen);
        drawing.painter.setBrush(mixed(theme.thin, theme.paper, 0.3));
        drawing.painter.drawRoundedRect(box, round, round);
        return;
    }
    if (!cell.earlierTerms.empty())
        box = drawEarlierTerms(drawing, box, cell, type);
    else if (cell.shape == LogCell::Shape::Stack)
        box = drawSheetEdges(drawing, box, cell, type);
    drawEntryShape(drawing, box, cell.term, cell.isCommitted);

    Lettering &lettering = drawing.lettering;
    const bool isSolid = cell.isCommitted && !drawing.options.hidesCommits;
    const QColor ink = isSolid ? theme.termInk(cell.term) : theme.ink;
    const QString term = termOfCell(cell);
    const Lettering::Type termType = termTypeOfCell(type);
    const qreal pad = paddingOfCell(type);
    const CellField field = fieldOfCell(lettering, box, cell, type);
    const bool isTall = isTallCell(box.height(), type);
    const qreal termWidth = lettering.width(term, termType);
    QRectF termBox = box.adjusted(1, 0, -1, 0);
    if (cell.isTermLarge && (cell.text.isEmpty() || isTall)) {
        if (!cell.text.isEmpty()) {
            termBox.setHeight(box.height() * 0.62);
            writeInCell(lettering, field, cell, ink);
        }
        const qreal pixels =
            std::min(termBox.height() * 0.8, std::max(type * 1.5, box.height() * 0.6));
        return writeTerm(lettering, termBox, term,
                         {std::max(7.0, std::min(pixels, box.width() * 0.75)), true}, ink);
    }
    if (isTall && !cell.text.isEmpty())
        termBox.setHeight(type * 1.4);
    if (!cell.text.isEmpty() && pad * 1.3 + termWidth < box.width())
        termBox = QRectF(box.left() + pad * 1.3, termBox.top(), termWidth, termBox.height());
    writeTerm(lettering, termBox, term, termType, ink);
    if (cell.text.contains(u'\n'))
        writeTwoLines(lettering, field, upperLineOfCell(lettering, box, cell, type, field),
                      cell.text, ink);
    else if (!cell.text.isEmpty() && field.box.width() > type)
        writeInCell(lettering, field, cell, ink);
}

} // namespace

QString labelInCell(Lettering &lettering, const QRectF &box, const LogCell &cell, qreal type,
                    const QStringList &set)
{
    const CellField field = fieldOfCell(lettering, box, cell, typeOfCell(box, cell, type));
    return lettering.fittedAmong(cell.text, set, {field.least}, field.box.width() + 1);
}

QString linesInCell(Lettering &lettering, const QRectF &box, const LogCell &cell, qreal type,
                    const QStringList &set)
{
    if (!isTallCell(box.height(), type) || cell.isTermLarge)
        return labelInCell(lettering, box, cell, type, set);
    const CellField field = fieldOfCell(lettering, box, cell, type);
    return lettering.brokenAmong(cell.text, set, {field.small},
                                 upperLineOfCell(lettering, box, cell, type, field).width(),
                                 field.box.width() + 1);
}

void drawLogCell(const Drawing &drawing, const QRectF &box, const LogCell &cell, qreal type)
{
    type = typeOfCell(box, cell, type);
    const int fill = drawing.options.hidesCommits ? 2 : int{cell.isCommitted};
    std::size_t content =
        qHashMulti(0, cell.text, cell.isTermLarge, cell.isLowered, cell.isShortened);
    for (const Term term : cell.earlierTerms)
        content = qHashMulti(content, term.value);
    drawStamped(drawing,
                Stamps::look(Stamps::Figure::Cell, cell.shape, cell.term.value, fill, content,
                             qRound(box.width() * 8), qRound(box.height() * 8), qRound(type * 8)),
                box, [&](const Drawing &on) { paintLogCell(on, box, cell, type); });
}

} // namespace flotilla
