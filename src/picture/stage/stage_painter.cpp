#include "picture/stage/stage_painter.h"

#include "picture/diagram/diagram.h"
#include "picture/marks.h"
#include "picture/stage/disk_marks.h"
#include "picture/stage/stage_parts.h"
#include "picture/text.h"

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

/// Divides the headline's height between the title and the detail text, and returns the title's
/// font size. A long title gets a second line if the detail fits into one line and there is enough
/// height. This saves the title from shrinking to the detail's font size. Adjusts the rectangles
/// `title` and `detail` in that case.
qreal shareHeadlineRoom(Lettering &&lettering, const StageLayout &layout, const QString &titleText,
                        const QString &detailText, QRectF &title, QRectF &detail)
{
    constexpr qreal kLine = 1.36;
    const qreal room = title.height() + detail.height() - layout.readingSize * kLine;
    const qreal wrapped = layout.titleSize * (layout.keepsTitleSize ? 1 : 0.9);
    const qreal shrunk = std::floor(layout.titleSize * (layout.keepsTitleSize ? 1 : 0.85));
    const qreal size = std::floor(std::min(wrapped, room / (2 * kLine)));
    if (title.height() > layout.titleSize * 2 || size < layout.titleSize * 0.75
        || lettering.width(titleText, {shrunk, true}) <= title.width()
        || lettering.width(detailText, {layout.readingSize}) + layout.readingSize > detail.width())
        return layout.titleSize;
    title.setHeight(2 * kLine * size);
    detail.setTop(title.bottom());
    return size;
}

/// Draws a bookmark flag left of a text's first line, and narrows the rectangle `text` to make room
/// for the flag.
void putFlagBefore(QPainter &painter, QRectF &text, qreal type, const QColor &colour)
{
    drawFlag(painter, text.topLeft() + QPointF(type * 0.1, type), type * 0.55, type * 0.8, colour);
    text.setLeft(text.left() + type);
}

} // namespace

QStringList diagramKey()
{
    return {Text::tr("Diamond: vote. Square: entries. Circled minus: refused. Red cross: dropped"),
            Text::tr("Grey bands are folded time")};
}

void StagePainter::paint(QPainter &painter, const ClusterView &view, const Theme &theme,
                         const StageLayout &layout, const StageContent &content)
{
    const bool isPixels = m_medium == Medium::Pixels;
    PaintOptions marks = content.marks;
    marks.argument = content.headline.argument;
    if (!marks.argument.isShownByDefault && !marks.argument.groups.empty())
        marks.lit.clear(); // The marked groups of servers already show which ones matter.
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    if (content.diagram != nullptr) {
        painter.fillRect(layout.rect, theme.paper);
        paintDiagram(painter, *content.diagram, view, theme, marks);
        if (content.hasDiagramKey) {
            m_diagramLegend.set(diagramKey().join(u" · "), theme.font(layout.em),
                                layout.foot.size());
            m_diagramLegend.draw(painter, layout.foot.topLeft(), theme.quiet);
        }
        paintHeadline(painter, theme, layout, content);
        return painter.restore();
    }
    // A screen reader reads a document in the order in which it was drawn.
    const bool isHeadlineFirst = !isPixels && content.camera.isIdentity();
    if (isPixels) {
        m_circlePicture.paint(painter, layout.rect.size().toSize(), view, theme, layout.circle,
                              marks, content.camera);
    } else {
        painter.fillRect(layout.rect, theme.paper);
        if (isHeadlineFirst)
            paintHeadline(painter, theme, layout, content);
        paintGround(painter, view, theme, layout.circle, marks);
        paintMoving(painter, view, view.now, theme, layout.circle, marks);
    }
    Lettering lettering(painter, theme);
    const Drawing drawing{painter,
                          view,
                          view.now,
                          theme,
                          layout.circle,
                          marks,
                          lettering,
                          newestTerm(view),
                          isPixels ? &m_circlePicture.stamps() : nullptr};
    painter.save();
    painter.setTransform(content.camera, true);
    // The margin covers marks and highlights that extend beyond the table.
    const qreal rim = layout.table.type;
    const QRectF table = (layout.table.rect | layout.table.legend).adjusted(-rim, -rim, rim, rim);
    if (layout.hasLogs && marks.exposes(table)) {
        LogColumns columns(layout.table, view, content.anchor, content.named,
                           {content.selected, content.headline.losses});
        for (const LostEntries &lost : content.headline.losses)
            makeRoomForLostEntries(drawing, layout.table, columns, lost);
        drawLogTable(drawing, layout.table, columns, m_appliedValues, content.headline.losses);
    }
    painter.restore();
    if (!content.camera.isIdentity()) {
        const QRectF &all = layout.rect;
        painter.fillRect(QRectF(all.topLeft(), QPointF(all.right(), layout.body.top())),
                         theme.paper);
        painter.fillRect(QRectF(QPointF(all.left(), layout.body.bottom()), all.bottomRight()),
                         theme.paper);
    }
    if (!isHeadlineFirst && marks.exposes(content.camera.inverted().mapRect(layout.head())))
        paintHeadline(painter, theme, layout, content);
    painter.restore();
}

void StagePainter::paintHeadline(QPainter &painter, const Theme &theme, const StageLayout &layout,
                                 const StageContent &content)
{
    QRectF title = layout.title;
    if (!content.corner.isEmpty()) {
        Lettering lettering(painter, theme);
        const Lettering::Type type{layout.readingSize};
        lettering.draw({title.right(), title.center().y()}, content.corner, type, theme.quiet,
                       Lettering::Anchor::Right);
        title.setRight(title.right() - std::ceil(lettering.width(content.corner, type) / 20) * 20
                       - layout.em / 2);
    }
    const Headline &headline = content.headline;
    const QString titleText = drawnPartOf(QString::fromStdString(headline.title));
    const QString words = drawnPartOf(QString::fromStdString(headline.detail));
    const QString note = drawnPartOf(content.pace);
    if (headline.flag == Headline::Flag::Title)
        putFlagBefore(painter, title, layout.titleSize, theme.ink);
    QRectF detail = layout.detail;
    const qreal titleSize = shareHeadlineRoom(Lettering(painter, theme), layout, titleText,
                                              words + u' ' + note, title, detail);
    m_title.set(titleText, theme.font(titleSize, true), title.size());
    m_title.draw(painter, title.topLeft(), headline.isBroken ? theme.alarm : theme.ink);
    if (!note.isEmpty()) {
        Lettering lettering(painter, theme);
        const Lettering::Type type{layout.readingSize, true};
        const bool hasFlag = headline.flag == Headline::Flag::PaceNote;
        const qreal needed = lettering.width(note, type) + (hasFlag ? type.pixels : 0);
        const qreal indent =
            words.isEmpty() ? 0 : lettering.width(words, {type.pixels}) + type.pixels;
        if (indent + needed > detail.width()) {
            if (hasFlag)
                putFlagBefore(painter, detail, type.pixels, theme.ink);
            m_detail.set(hasFlag ? note + QStringLiteral(" · ") + words : words + u' ' + note,
                         theme.font(type.pixels), detail.size());
            return m_detail.draw(painter, detail.topLeft(), theme.quiet);
        }
        m_playbackNote.set(note, theme.font(type.pixels, true), detail.size());
        QRectF pace = detail.translated(indent, 0);
        if (hasFlag)
            putFlagBefore(painter, pace, type.pixels, theme.ink);
        m_playbackNote.draw(painter, pace.topLeft(), theme.ink);
    }
    m_detail.set(words, theme.font(layout.readingSize), detail.size());
    m_detail.draw(painter, detail.topLeft(), theme.quiet);
}

} // namespace flotilla
