#include "picture/stage/log_cell.h"

#include "picture/marks.h"
#include "picture/stage/stage_parts.h"

#include <QHash>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

qreal paddingOfCell(qreal fontSize)
{
    return std::max(1.5, fontSize * 0.25);
}

Lettering::Type termFontOfCell(qreal fontSize)
{
    return {std::max(7.0, fontSize * 0.8), true};
}

QString termOfCell(const LogCell &cell)
{
    return cell.term == Term{} ? QString() : QString::number(cell.term.value);
}

qreal fontSizeOfCell(const QRectF &box, const LogCell &cell, qreal fontSize)
{
    return cell.isHalfHeight ? std::min(fontSize, box.height() * 0.85) : fontSize;
}

/// The area for a cell's text, and the font sizes that the text may use.
struct CellTextArea {
    QRectF box;
    qreal usualFontSize = 0;
    /// The normal font size for a shortened or two-line text. Other texts shrink towards this size
    /// if they do not fit.
    qreal smallFontSize = 0;
    /// The smallest font size allowed. In a half-height cell it may be less than `smallFontSize`,
    /// so that the cell can show the same text as a full-height cell.
    qreal leastFontSize = 0;
};

CellTextArea textAreaOfCell(Lettering &lettering, const QRectF &box, const LogCell &cell,
                            qreal fontSize)
{
    const qreal pad = paddingOfCell(fontSize);
    CellTextArea field{box.adjusted(pad, fontSize * 0.75, -pad, 0), fontSize};
    if (!isTallCell(box.height(), fontSize))
        field.box =
            box.adjusted(pad * 2.2 + lettering.width(termOfCell(cell), termFontOfCell(fontSize)), 0,
                         -pad * 1.9, 0);
    else if (cell.isTermLarge)
        field = {box.adjusted(2, box.height() * 0.52, -2, -1), fontSize * 0.88};
    const auto downTo = [&field](qreal pixels) {
        return field.usualFontSize - std::floor(std::max(0.0, field.usualFontSize - pixels));
    };
    field.smallFontSize = downTo(std::max(7.0, field.usualFontSize * 0.78));
    field.leastFontSize =
        cell.isHalfHeight
            ? std::min(field.smallFontSize, downTo(std::max(8.0, field.usualFontSize * 0.62)))
            : field.smallFontSize;
    return field;
}

/// Returns the box for the first line of a cell's two-line text. The box is right of the term
/// number, and leaves room for the check mark that shows the leader's matchIndex.
QRectF upperLineOfCell(Lettering &lettering, const QRectF &box, const LogCell &cell, qreal fontSize,
                       const CellTextArea &field)
{
    const qreal height = field.smallFontSize * 1.15;
    const qreal tick = fontSize * kMatchIndexTickRadius;
    const qreal belowTick =
        box.top() + (kMatchIndexTickOffset.y() + 1) * tick - field.smallFontSize * 0.1;
    QRectF line(box.left(), box.center().y() - height, box.width() - 1.5, height);
    line.setLeft(box.left() + paddingOfCell(fontSize) * 2.4
                 + lettering.width(termOfCell(cell), termFontOfCell(fontSize)));
    if (const qreal lowest = box.bottom() - 2 * height - 1; belowTick <= lowest)
        line.moveTop(std::max(line.top(), std::min(belowTick + field.smallFontSize * 0.2, lowest)));
    else
        line.setRight(box.right() + (kMatchIndexTickOffset.x() - 1) * tick - 1);
    return line;
}

void writeTwoLines(Lettering &lettering, const CellTextArea &field, const QRectF &upper,
                   const QString &text, const QColor &ink)
{
    const QString first = text.section(u'\n', 0, 0);
    const qreal half = lettering.width(first, {field.smallFontSize}) / 2;
    const qreal middle = field.box.center().x();
    const qreal clearOfTerm = std::max(middle, upper.left() + half + field.smallFontSize * 0.4);
    lettering.draw({std::min(clearOfTerm, upper.center().x()), upper.center().y()}, first,
                   {field.smallFontSize}, ink);
    lettering.draw({middle, upper.center().y() + upper.height()}, text.section(u'\n', 1),
                   {field.smallFontSize}, ink);
}

/// Draws a cell's text centred in `field`. A text that is too long gets a smaller font. If that is
/// not enough, it is elided, unless it has been shortened already.
void writeInCell(Lettering &lettering, const CellTextArea &field, const LogCell &cell,
                 const QColor &ink)
{
    Lettering::Type type{cell.isShortened ? field.smallFontSize : field.usualFontSize};
    const qreal room = field.box.width();
    while (type.pixels > field.smallFontSize + 0.5 && lettering.width(cell.text, type) > room)
        type.pixels -= 1;
    while (type.pixels > field.leastFontSize + 0.5 && !lettering.fits(cell.text, type, room + 1))
        type.pixels -= 1;
    lettering.draw(field.box.center(),
                   cell.isShortened ? cell.text : lettering.fitted(cell.text, type, room + 1), type,
                   ink);
}

/// Draws a term number whole or not at all, because a truncated number would read as a different
/// term.
void writeTerm(Lettering &lettering, const QRectF &box, const QString &term, Lettering::Type type,
               const QColor &ink)
{
    while (type.pixels >= 7 && lettering.width(term, type) > box.width())
        type.pixels -= 1;
    if (lettering.width(term, type) <= box.width() + 2)
        lettering.draw(box.center(), term, type, ink);
}

/// Draws up to two vertical lines at the left of `box`, so that the cell looks like a stack of
/// sheets. Returns the box that remains for the top sheet.
QRectF drawSheetEdges(const Drawing &drawing, QRectF box, const LogCell &cell, qreal fontSize)
{
    const qreal edge = std::max(1.0, std::round(fontSize * 0.14));
    for (int i = 0; i < 2 && box.width() > fontSize * 1.6; ++i) {
        const qreal inset = box.height() * 0.09 * (2 - i);
        drawing.painter.fillRect(
            QRectF(box.left(), box.top() + inset, edge, box.height() - 2 * inset),
            drawing.theme.termColour(cell.term));
        box.setLeft(box.left() + 2 * edge);
    }
    return box;
}

/// For a cell that stands for several entries, draws one stripe at the left of `box` for each term
/// in `cell.earlierFoldedTerms`. Returns the rest of `box`.
QRectF drawEarlierTerms(const Drawing &drawing, QRectF box, const LogCell &cell, qreal fontSize)
{
    const qreal own = drawing.lettering.width(QString::number(cell.term.value),
                                              {std::max(7.0, fontSize * 0.8), true});
    const qreal width = std::clamp((box.width() - own - fontSize * 0.65)
                                       / static_cast<qreal>(cell.earlierFoldedTerms.size()),
                                   0.0, fontSize * 1.1);
    for (const Term term : cell.earlierFoldedTerms) {
        const QRectF stripe(box.left(), box.top(), width, box.height());
        const QString number = QString::number(term.value);
        const Lettering::Type small{std::max(7.0, fontSize * 0.8), true};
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

/// Draws three dots in the lower part of `box`. Returns the part above them.
QRectF drawHiddenCommandSign(const Drawing &drawing, QRectF box, qreal fontSize, const QColor &ink)
{
    const qreal step = std::min(fontSize * 0.3, box.width() / 4);
    const qreal dot = std::max(0.8, step * 0.32);
    const qreal spare = std::max(0.0, box.height() - fontSize);
    const qreal y = box.bottom() - std::max(dot + 1.2, spare * 0.42);
    drawing.painter.setPen(Qt::NoPen);
    drawing.painter.setBrush(ink);
    for (const int place : {-1, 0, 1})
        drawing.painter.drawEllipse(QPointF(box.center().x() + place * step, y), dot, dot);
    box.setBottom(y);
    return box;
}

void paintLogCell(const Drawing &drawing, QRectF box, const LogCell &cell, qreal fontSize)
{
    const Theme &theme = drawing.theme;
    if (cell.shape == LogCell::Shape::Empty) {
        const qreal round = std::min(box.width(), box.height()) * 0.14;
        drawing.painter.setPen(Qt::NoPen);
        drawing.painter.setBrush(mixed(theme.thin, theme.paper, 0.3));
        drawing.painter.drawRoundedRect(box, round, round);
        return;
    }
    if (!cell.earlierFoldedTerms.empty())
        box = drawEarlierTerms(drawing, box, cell, fontSize);
    else if (cell.shape == LogCell::Shape::Stack)
        box = drawSheetEdges(drawing, box, cell, fontSize);
    drawEntryShape(drawing, box, cell.term, cell.isCommitted);

    Lettering &lettering = drawing.lettering;
    const bool isSolid = cell.isCommitted && !drawing.options.hidesCommits;
    const QColor ink = isSolid ? theme.termInk(cell.term) : theme.ink;
    const QString term = termOfCell(cell);
    const Lettering::Type termType = termFontOfCell(fontSize);
    const qreal pad = paddingOfCell(fontSize);
    const CellTextArea field = textAreaOfCell(lettering, box, cell, fontSize);
    const bool isTall = isTallCell(box.height(), fontSize);
    const qreal termWidth = lettering.width(term, termType);
    QRectF termBox = box.adjusted(1, 0, -1, 0);
    if (cell.hidesCommand)
        termBox = drawHiddenCommandSign(drawing, termBox, fontSize, ink);
    if (cell.isTermLarge && (cell.text.isEmpty() || isTall)) {
        if (!cell.text.isEmpty()) {
            termBox.setHeight(box.height() * 0.62);
            writeInCell(lettering, field, cell, ink);
        }
        const qreal pixels =
            std::min(termBox.height() * 0.8, std::max(fontSize * 1.5, box.height() * 0.6));
        return writeTerm(lettering, termBox, term,
                         {std::max(7.0, std::min(pixels, box.width() * 0.75)), true}, ink);
    }
    if (isTall && !cell.text.isEmpty())
        termBox.setHeight(fontSize * 1.4);
    if (!cell.text.isEmpty() && pad * 1.3 + termWidth < box.width())
        termBox = QRectF(box.left() + pad * 1.3, termBox.top(), termWidth, termBox.height());
    writeTerm(lettering, termBox, term, termType, ink);
    if (cell.text.contains(u'\n'))
        writeTwoLines(lettering, field, upperLineOfCell(lettering, box, cell, fontSize, field),
                      cell.text, ink);
    else if (!cell.text.isEmpty() && field.box.width() > fontSize)
        writeInCell(lettering, field, cell, ink);
}

} // namespace

QString oneLineCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                         qreal fontSize, const QStringList &set)
{
    const CellTextArea field =
        textAreaOfCell(lettering, box, cell, fontSizeOfCell(box, cell, fontSize));
    return lettering.fittedAmong(cell.text, set, {field.leastFontSize}, field.box.width() + 1);
}

QString wrappedCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                         qreal fontSize, const QStringList &set)
{
    if (!isTallCell(box.height(), fontSize) || cell.isTermLarge)
        return oneLineCellLabel(lettering, box, cell, fontSize, set);
    const CellTextArea field = textAreaOfCell(lettering, box, cell, fontSize);
    return lettering.brokenAmong(cell.text, set, {field.smallFontSize},
                                 upperLineOfCell(lettering, box, cell, fontSize, field).width(),
                                 field.box.width() + 1);
}

void drawLogCell(const Drawing &drawing, const QRectF &box, const LogCell &cell, qreal fontSize)
{
    fontSize = fontSizeOfCell(box, cell, fontSize);
    const int fill = drawing.options.hidesCommits ? 2 : int{cell.isCommitted};
    std::size_t content = qHashMulti(0, cell.text, cell.isTermLarge, cell.isHalfHeight,
                                     cell.isShortened, cell.hidesCommand);
    for (const Term term : cell.earlierFoldedTerms)
        content = qHashMulti(content, term.value);
    drawStamped(drawing,
                Stamps::look(Stamps::Figure::Cell, cell.shape, cell.term.value, fill, content,
                             qRound(box.width() * 8), qRound(box.height() * 8),
                             qRound(fontSize * 8)),
                box, [&](const Drawing &on) { paintLogCell(on, box, cell, fontSize); });
}

} // namespace flotilla
