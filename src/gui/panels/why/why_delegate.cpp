#include "gui/panels/why/why_delegate.h"

#include "gui/base/words.h"
#include "gui/panels/why/why_model.h"
#include "gui/widgets/chosen_row.h"

#include <QAbstractItemView>
#include <QPainter>
#include <QPainterPath>
#include <QScrollBar>

#include <algorithm>

namespace flotilla {

namespace {

// In sizes of type.
constexpr qreal kMargin = 0.9;
constexpr qreal kStep = 1.15;
constexpr qreal kWhySpace = 0.4;
/// Deeper than so, steps are no more set in.
constexpr std::size_t kDeepest = 7;

const WhyModel &modelOf(const QModelIndex &index)
{
    return *static_cast<const WhyModel *>(index.model());
}

const WhyLine &lineOf(const QModelIndex &index)
{
    return modelOf(index).line(index.row());
}

/// Returns a tick, a cross or an arrow around the origin, in sizes of type.
QPainterPath signOf(const WhyLine &line)
{
    QPainterPath sign;
    if (line.kind == WhyLine::Kind::Holds) {
        sign.addPolygon(QPolygonF(QList<QPointF>{{-0.35, 0.02}, {-0.1, 0.27}, {0.35, -0.27}}));
    } else if (line.kind == WhyLine::Kind::Fails) {
        sign.addPolygon(QPolygonF(QList<QPointF>{{-0.27, -0.27}, {0.27, 0.27}}));
        sign.addPolygon(QPolygonF(QList<QPointF>{{-0.27, 0.27}, {0.27, -0.27}}));
    } else if (line.kind == WhyLine::Kind::Follows) {
        sign.addPolygon(
            QPolygonF(QList<QPointF>{{0.1, -0.25}, {0.35, 0}, {-0.35, 0}, {0.35, 0}, {0.1, 0.25}}));
    }
    return sign;
}

/// Returns the small line below a text: its time, its values and its section.
QString footOf(const WhyLine &line)
{
    QStringList below;
    if (line.kind == WhyLine::Kind::Step)
        below << clockWords(line.at);
    if (!line.section.isEmpty())
        below << line.section;
    return below.join(QStringLiteral("  ·  "));
}

/// The scroll bar always has its room: it may appear after the rows have been measured.
qreal widthOf(const QStyleOptionViewItem &option)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    return view ? view->maximumViewportSize().width() - view->verticalScrollBar()->sizeHint().width()
                : option.rect.width();
}

} // namespace

qreal WhyDelegate::indent(const QModelIndex &index) const
{
    const qreal em = m_theme.readingSize();
    const WhyLine &line = lineOf(index);
    const qreal bullet = line.kind == WhyLine::Kind::Missing ? em
                         : signOf(line).isEmpty()            ? 0
                                                             : em * 1.5;
    return em * kMargin + bullet + em * kStep * static_cast<qreal>(std::min(line.depth, kDeepest));
}

QFont WhyDelegate::textFont(const QModelIndex &index) const
{
    const WhyLine &line = lineOf(index);
    const bool first = line.kind == WhyLine::Kind::Step && line.depth == 0;
    return m_theme.font(m_theme.readingSize(), line.kind == WhyLine::Kind::Heading || first);
}

QRectF WhyDelegate::textRect(const QModelIndex &index, qreal width) const
{
    const qreal em = m_theme.readingSize();
    const QRectF room(indent(index), em * kWhySpace, width - indent(index) - em * kMargin, 100'000);
    const QRectF needed =
        QFontMetricsF(textFont(index)).boundingRect(room, Qt::TextWordWrap, lineOf(index).text);
    return {room.left(), room.top(), room.width(), needed.height()};
}

QSize WhyDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const qreal em = m_theme.readingSize();
    const WhyLine &line = lineOf(index);
    const QRectF words = textRect(index, widthOf(option));
    const QString foot = footOf(line);
    const QFontMetricsF metrics(m_theme.font(em * 0.9));
    const qreal footHeight =
        foot.isEmpty() ? 0 : metrics.boundingRect(words, Qt::TextWordWrap, foot).height();
    const qreal height = words.bottom() + footHeight + em * kWhySpace;
    return {100, static_cast<int>(std::ceil(height))};
}

void WhyDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                        const QModelIndex &index) const
{
    const WhyLine &line = lineOf(index);
    const qreal em = m_theme.readingSize();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintChosenRow(*painter, option, m_theme);
    const QRectF row(option.rect);
    paintRails(painter, row, index);

    const QRectF words = textRect(index, widthOf(option)).translated(row.topLeft());
    const QFontMetricsF metrics(textFont(index));
    if (line.kind == WhyLine::Kind::Missing) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(m_theme.quiet);
        painter->drawEllipse(QPointF(words.left() - em * 0.65, words.top() + metrics.height() / 2),
                             em * 0.17, em * 0.17);
    }
    const QTransform toSign(em, 0, 0, em, words.left() - em * 1.05,
                            words.top() + metrics.height() / 2);
    painter->strokePath(toSign.map(signOf(line)),
                        QPen(m_theme.ink, em * 0.12, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter->setFont(textFont(index));
    painter->setPen(m_theme.ink);
    painter->drawText(words, Qt::TextWordWrap, line.text);

    painter->setFont(m_theme.font(em * 0.9));
    painter->setPen(m_theme.quiet);
    painter->drawText(QRectF(words.left(), words.bottom(), words.width(), row.bottom()),
                      Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, footOf(line));
    painter->restore();
}

/// Down from the step that came of it, to this one; and on to others of which that came too.
void WhyDelegate::paintRails(QPainter *painter, const QRectF &row, const QModelIndex &index) const
{
    const WhyLine &line = lineOf(index);
    if (line.kind != WhyLine::Kind::Step)
        return;
    const qreal em = m_theme.readingSize();
    const auto x = [&](std::size_t depth) {
        return row.left() + em * (kMargin + kStep * (static_cast<qreal>(depth) - 0.65));
    };
    painter->setPen(QPen(m_theme.quiet, std::max(1.0, em * 0.08)));
    painter->setBrush(Qt::NoBrush);
    for (std::size_t depth = 1; depth <= std::min(line.depth, kDeepest); ++depth) {
        const bool own = depth == line.depth;
        const qreal middle =
            row.top() + em * kWhySpace + QFontMetricsF(textFont(index)).height() / 2;
        if (modelOf(index).goesOn(index.row(), depth))
            painter->drawLine(QPointF(x(depth), row.top()), QPointF(x(depth), row.bottom()));
        if (!own)
            continue;
        const qreal tip = x(depth) + em * 0.5;
        painter->drawLine(QPointF(x(depth), row.top()), QPointF(x(depth), middle));
        painter->drawLine(QPointF(x(depth), middle), QPointF(tip, middle));
    }
}

} // namespace flotilla
