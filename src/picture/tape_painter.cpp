#include "model/time_text.h"
#include "picture/lettering.h"
#include "picture/marks.h"
#include "picture/tape.h"
#include "picture/text.h"

#include <QLocale>
#include <QPainter>
#include <QPainterPath>
#include <QPolygonF>

#include <algorithm>
#include <array>
#include <cmath>

namespace flotilla {

namespace {

// In sizes of type, from the top.
constexpr qreal kBand = 1.6;    ///< the leaders
constexpr qreal kCommits = 0.4; ///< ticks below them
constexpr qreal kSigns = 1.15;
constexpr qreal kAxis = 1.15;
constexpr qreal kGap = 0.75; ///< for the knob of the playhead
/// Signs nearer than this are drawn as one: the gravest.
constexpr qreal kCell = 1.25;

/// The gravest first.
constexpr std::array kGrave{
    Mark::Violation, Mark::Crash, Mark::Restart, Mark::Cut,    Mark::Heal,
    Mark::Leader,    Mark::Pause, Mark::Resume,  Mark::Create, Mark::Election,
};

struct Rows {
    QRectF band;
    QRectF commits;
    QRectF signs;
    QRectF axis;
};

Rows rowsOf(const QRectF &rect, qreal em)
{
    qreal top = rect.top() + em * kGap;
    const auto next = [&](qreal height) {
        const QRectF row(rect.left(), top, rect.width(), height * em);
        top += height * em;
        return row;
    };
    return {next(kBand), next(kCommits), next(kSigns), next(kAxis)};
}

/// Calls visit(sign, mark) for the sign that stands for all of its cell, and its gravest mark.
/// Cells lie fast in the time, so that signs do not jump while the tape moves.
template <typename Visit>
void forEachDrawn(const Tape &tape, const TapePlace &place, qreal em, Visit visit)
{
    const qreal perPixel = static_cast<qreal>((place.to - place.from).micros) / place.rect.width();
    const auto cell = std::max<std::int64_t>(1, std::llround(perPixel * em * kCell));
    const auto &rare = tape.rareSigns();
    const auto timeOf = [&tape](std::size_t sign) { return tape.signs()[sign].at; };
    const Instant from{std::max<std::int64_t>(0, place.from.micros - cell)};
    auto next = std::ranges::lower_bound(rare, from, {}, timeOf);
    while (next != rare.end() && timeOf(*next) <= place.to) {
        const Instant end{(timeOf(*next).micros / cell + 1) * cell};
        const Tape::Sign *drawn = nullptr;
        auto gravest = kGrave.end();
        // A sign just behind the cell's end would cover the one that is drawn.
        const auto isNear = [&] {
            return drawn && (timeOf(*next) - drawn->at).micros < cell * 3 / 4;
        };
        for (; next != rare.end() && (timeOf(*next) < end || isNear()); ++next) {
            const Tape::Sign *sign = &tape.signs()[*next];
            if (drawn && sign->marks == drawn->marks)
                continue;
            const auto has = [&sign](Mark mark) { return sign->marks.contains(mark); };
            if (const auto graver = std::find_if(kGrave.begin(), gravest, has); graver != gravest) {
                gravest = graver;
                drawn = sign;
            }
        }
        if (drawn)
            visit(*drawn, *gravest);
    }
}

/// Returns the range of a term on the band; nothing if it is out of sight.
std::optional<QRectF> boxOfTerm(const Tape &tape, const Tape::Stretch &term, const TapePlace &place,
                                qreal em)
{
    const QRectF band = rowsOf(place.rect, em).band;
    const qreal from = std::max(band.left() - em, place.x(term.from));
    const qreal to = std::min(band.right() + em, place.x(tape.endOf(term)));
    if (to < band.left() - em || from > band.right() + em)
        return std::nullopt;
    return QRectF(from, band.top(), std::max(1.0, to - from), band.height());
}

/// Finds the words for one term after the other, and their places.
class TapeLabeller {
public:
    TapeLabeller(const Tape &tape, const TapePlace &place, const TapeLook &look, const Theme &theme)
        : m_tape(tape), m_place(place), m_theme(theme), m_em(theme.readingSize()),
          m_knob(place.x(look.seen))
    {
        for (const std::vector<Instant> *marks : {&look.partings, &look.bookmarks})
            for (const Instant at : *marks)
                m_onBand.push_back(place.x(at));
        std::sort(m_onBand.begin(), m_onBand.end());
    }

    std::optional<TapeLabel> labelOf(std::size_t term)
    {
        const Tape::Stretch &stretch = m_tape.terms()[term];
        const bool isLed = stretch.leader.has_value();
        const auto box = boxOfTerm(m_tape, stretch, m_place, m_em);
        if (!box || (!isLed && !m_tape.hasLengths()))
            return std::nullopt;
        // What is written is seen as far as the box is.
        const QRectF seen = box->intersected(m_place.rect).adjusted(m_em * 0.5, 0, -m_em * 0.3, 0);
        if (seen.width() < m_em * 0.4 && (isLed || box->width() < 2))
            return std::nullopt;
        const QStringList choices = wordsFor(stretch);
        qreal width = 0;
        for (const QString &words : choices) {
            width = letteredWidth(m_theme, words, {m_em * 0.85, isLed});
            if (const qreal left = freeOnBand(seen.left(), width); left + width <= seen.right())
                return TapeLabel{term, words, left, width};
        }
        // A short time without a leader has its length above it.
        const qreal clear = m_em * kGap * 0.6; // of the playhead's knob
        qreal left = std::max(box->center().x() - width / 2, m_place.rect.left());
        if (left < m_knob + clear && m_knob - clear < left + width)
            left = m_knob - clear - width >= std::max(m_freeAbove, m_place.rect.left())
                       ? m_knob - clear - width
                       : m_knob + clear;
        if (isLed || left < m_freeAbove || m_tape.endOf(stretch) == stretch.from)
            return std::nullopt;
        m_freeAbove = left + width + m_em;
        return TapeLabel{term, choices.back(), left, width, true};
    }

private:
    /// Returns the longest first.
    [[nodiscard]] QStringList wordsFor(const Tape::Stretch &stretch) const
    {
        if (!stretch.leader) {
            const QString length = lengthWords(m_tape.endOf(stretch) - stretch.from);
            return {Text::tr("%1 without a working leader").arg(length), length};
        }
        const QString number = QLocale::c().toString(qulonglong(stretch.term.value));
        const QString name = QString::fromStdString(m_tape.names().of(*stretch.leader));
        QStringList choices{Text::tr("term %1 · %2 leads").arg(number, name),
                            QStringLiteral("%1 · %2").arg(number, name)};
        QPainter unused; // the name is only measured
        Lettering lettering(unused, m_theme);
        const Lettering::Type type{m_em * 0.85, true};
        if (const qreal room = m_em * 4.6; !lettering.fits(name, type, room)) {
            QStringList names;
            for (const std::string &other : m_tape.names().servers)
                names << QString::fromStdString(other);
            choices << QStringLiteral("%1 · %2").arg(
                number, lettering.fittedAmong(name, names, type, room));
        }
        return choices << number;
    }

    /// The first place from there on where so much is free of the signs that stand on the band.
    [[nodiscard]] qreal freeOnBand(qreal left, qreal width) const
    {
        const qreal room = m_em * 0.85;
        for (const qreal at : m_onBand) {
            if (at + room > left && at - room < left + width)
                left = at + room;
        }
        return left;
    }

    const Tape &m_tape;
    const TapePlace &m_place;
    const Theme &m_theme;
    qreal m_em;
    qreal m_knob;
    qreal m_freeAbove = 0;       ///< where the next label above the band may begin
    std::vector<qreal> m_onBand; ///< the signs that stand on it, from the left
};

/// Draws one tape.
class TapePainter {
public:
    TapePainter(QPainter &painter, const Tape &tape, const TapePlace &place, const Theme &theme)
        : m_painter(painter), m_tape(tape), m_place(place), m_theme(theme),
          m_em(theme.readingSize()), m_rows(rowsOf(place.rect, m_em))
    {
    }

    void paint(const TapeLook &look, const QRectF &exposed)
    {
        m_exposed = exposed;
        m_painter.save();
        // Half a sign and half the playhead may stand over at the ends.
        m_painter.setClipRect(m_place.rect.adjusted(-m_em * 0.7, 0, m_em * 0.7, 0));
        m_painter.setRenderHint(QPainter::Antialiasing);
        paintAxis();
        paintTerms();
        for (const TapeLabel &label : tapeLabels(m_tape, m_place, look, m_theme))
            paintLabel(label);
        paintCommits();
        forEachDrawn(m_tape, m_place, m_em,
                     [this](const Tape::Sign &sign, Mark mark) { paintSign(sign.at, mark); });
        for (const Instant at : look.partings)
            paintParting(QPointF(x(at), m_rows.band.center().y()));
        paintFuture(look);
        paintForgotten();
        for (const Instant at : look.bookmarks)
            drawFlag(m_painter, {x(at), m_rows.band.bottom()}, m_em * 0.8, m_rows.band.height(),
                     m_theme.ink);
        paintPointed(look);
        paintHead(look);
        m_painter.restore();
    }

private:
    [[nodiscard]] qreal x(Instant at) const { return m_place.x(at); }

    [[nodiscard]] bool isExposed(qreal left, qreal right) const
    {
        return m_exposed.isNull() || (right + m_em > m_exposed.left() && left - m_em < m_exposed.right());
    }

    /// Only time with a leader has a colour. The time to come is an empty track.
    void paintTerms()
    {
        fillRange(m_rows.band, greyOf(0.05F));
        for (const Tape::Stretch &term : m_tape.terms())
            if (const auto box = boxOfTerm(m_tape, term, m_place, m_em);
                box && isExposed(box->left(), box->right()))
                paintTerm(term, *box);
    }

    /// Returns the paper with a share of ink.
    [[nodiscard]] QColor greyOf(float share) const
    {
        const QColor &paper = m_theme.paper;
        const QColor &ink = m_theme.ink;
        return QColor::fromRgbF(std::lerp(paper.redF(), ink.redF(), share),
                                std::lerp(paper.greenF(), ink.greenF(), share),
                                std::lerp(paper.blueF(), ink.blueF(), share));
    }

    void fillRange(const QRectF &box, const QColor &fill, const QPen &outline = Qt::NoPen)
    {
        const qreal radius = m_em * 0.28;
        if (box.width() < 3 * radius) // a long run has thousands of these
            return m_painter.fillRect(box, fill);
        m_painter.setPen(outline);
        m_painter.setBrush(fill);
        m_painter.drawRoundedRect(box.adjusted(0, 0, -1, 0), radius, radius);
    }

    void paintTerm(const Tape::Stretch &stretch, const QRectF &box)
    {
        const bool isLed = stretch.leader.has_value();
        const auto outline = isLed ? m_theme.termOutline(stretch.term) : std::nullopt;
        fillRange(box, isLed ? m_theme.termColour(stretch.term) : greyOf(0.13F),
                  outline ? QPen(*outline, 1) : QPen(Qt::NoPen));
    }

    void paintLabel(const TapeLabel &label)
    {
        if (!isExposed(label.left, label.left + label.width))
            return;
        const Tape::Stretch &stretch = m_tape.terms()[label.term];
        const QRectF &band = m_rows.band;
        m_painter.setPen(stretch.leader ? m_theme.termInk(stretch.term) : m_theme.ink);
        m_painter.setFont(m_theme.font(m_em * 0.85, stretch.leader.has_value()));
        if (label.isAbove)
            m_painter.drawText(QPointF(label.left, band.top() - 1), label.text);
        else
            m_painter.drawText(QRectF(label.left, band.top(), label.width + 1, band.height()),
                               Qt::AlignLeft | Qt::AlignVCenter, label.text);
    }

    /// Where they stand close they become a bar: one for each pixel.
    void paintCommits()
    {
        const auto &signs = m_tape.signs();
        const QRectF &row = m_rows.commits;
        Instant from = m_place.from;
        Instant to = m_place.to;
        if (!m_exposed.isNull()) {
            from = std::max(from, m_place.at(m_exposed.left() - m_em));
            to = std::min(to, m_place.at(m_exposed.right() + m_em));
        }
        auto sign = std::ranges::lower_bound(signs, from, {}, &Tape::Sign::at);
        while (sign != signs.end() && sign->at <= to) {
            const auto here = sign++;
            if (!here->marks.contains(Mark::Commit))
                continue;
            const qreal at = std::floor(x(here->at));
            m_painter.fillRect(QRectF(at, row.top(), 1.5, row.height()), m_theme.ink);
            sign = std::ranges::lower_bound(sign, signs.end(), m_place.at(at + 1), {},
                                            &Tape::Sign::at);
        }
    }

    void paintSign(Instant at, Mark mark)
    {
        const QPointF centre(x(at), m_rows.signs.center().y());
        if (!isExposed(centre.x(), centre.x()))
            return;
        const qreal half = m_em * 0.42;
        const QColor &ink = m_theme.ink;
        switch (mark) {
        case Mark::Violation: {
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(m_theme.alarm);
            m_painter.drawEllipse(centre, half * 1.4, half * 1.4);
            m_painter.setPen(m_theme.paper);
            m_painter.setFont(m_theme.font(m_em * 0.9, true));
            m_painter.drawText(
                QRectF(centre.x() - m_em, m_rows.signs.top(), 2 * m_em, m_rows.signs.height()),
                Qt::AlignCenter, QStringLiteral("!"));
            break;
        }
        case Mark::Crash:
            drawCross(m_painter, centre, half, m_theme.alarm);
            break;
        case Mark::Restart:
            m_painter.setPen(QPen(ink, m_em * 0.13));
            m_painter.drawLine(centre + QPointF(0, half), centre - QPointF(0, half * 0.3));
            drawArrowHead(m_painter, centre - QPointF(0, half), {0, -1}, half * 1.1, ink);
            break;
        case Mark::Cut:
            m_painter.setPen(QPen(ink, m_em * 0.09));
            m_painter.drawLine(centre - QPointF(half, 0), centre + QPointF(half, 0));
            drawCutStrokes(m_painter, centre, {1, 0}, half * 0.75,
                           QPen(m_theme.alarm, m_em * 0.12));
            break;
        case Mark::Heal:
            m_painter.setPen(QPen(ink, m_em * 0.14));
            m_painter.drawLine(centre - QPointF(half, 0), centre + QPointF(half, 0));
            m_painter.setBrush(ink);
            m_painter.setPen(Qt::NoPen);
            m_painter.drawEllipse(centre - QPointF(half, 0), half * 0.36, half * 0.36);
            m_painter.drawEllipse(centre + QPointF(half, 0), half * 0.36, half * 0.36);
            break;
        case Mark::Leader:
            drawCrown(m_painter, centre, half * 1.15, ink);
            break;
        case Mark::Pause:
            drawPauseBars(m_painter, centre, half * 0.8, ink);
            break;
        case Mark::Resume:
            drawArrowHead(m_painter, centre + QPointF(half, 0), {1, 0}, half * 1.6, ink);
            break;
        case Mark::Create:
            m_painter.setPen(QPen(ink, m_em * 0.13));
            m_painter.drawLine(centre - QPointF(half * 0.8, 0), centre + QPointF(half * 0.8, 0));
            m_painter.drawLine(centre - QPointF(0, half * 0.8), centre + QPointF(0, half * 0.8));
            break;
        default: // an election: a rim that is broken, as of a server that stands
            m_painter.setBrush(Qt::NoBrush);
            m_painter.setPen(QPen(ink, m_em * 0.13));
            const QRectF rim(centre.x() - half * 0.85, centre.y() - half * 0.85, half * 1.7,
                             half * 1.7);
            for (int part = 0; part < 4; ++part)
                m_painter.drawArc(rim, (part * 90 + 15) * 16, 60 * 16);
            break;
        }
    }

    /// A fork on the band: one way comes in, two go on.
    void paintParting(QPointF centre)
    {
        const qreal half = m_em * 0.58;
        m_painter.setPen(QPen(m_theme.ink, m_em * 0.1));
        m_painter.setBrush(m_theme.paper);
        m_painter.drawEllipse(centre, half, half);
        const qreal arm = half * 0.6;
        QPainterPath fork;
        fork.moveTo(centre - QPointF(arm, 0));
        fork.lineTo(centre - QPointF(arm * 0.2, 0));
        fork.lineTo(centre + QPointF(arm * 0.85, -arm * 0.6));
        fork.moveTo(centre - QPointF(arm * 0.2, 0));
        fork.lineTo(centre + QPointF(arm * 0.85, arm * 0.6));
        m_painter.setPen(QPen(m_theme.ink, m_em * 0.12, Qt::SolidLine, Qt::RoundCap));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawPath(fork);
    }

    void paintAxis()
    {
        const auto whole = static_cast<qreal>((m_place.to - m_place.from).micros);
        const qreal wide = m_em * 6; // room for a number
        const qreal most = std::max(1.0, m_place.rect.width() / wide);
        qreal step = 1;
        for (int i = 0; step * most < whole; ++i)
            step *= i % 3 == 1 ? 2.5 : 2; // 1, 2, 5, 10 ...
        const auto by = static_cast<std::int64_t>(step);
        const int digits = digitsForSteps(Duration{by});
        m_painter.setFont(m_theme.font(m_em * 0.85));
        const QRectF &row = m_rows.axis;
        for (std::int64_t at = m_place.from.micros / by * by; at <= m_place.to.micros; at += by) {
            const qreal line = x(Instant{at});
            const qreal inSight = std::max(line, m_place.rect.left());
            if (!isExposed(inSight - wide, inSight + wide))
                continue;
            m_painter.setPen(QPen(m_theme.thin, 1));
            m_painter.drawLine(QPointF(line, row.top() - m_em * 0.3), QPointF(line, row.top()));
            m_painter.setPen(m_theme.quiet);
            const QString words =
                Text::tr("%1 s").arg(QString::fromStdString(inSeconds(Instant{at}, digits)));
            const bool first = line < m_place.rect.left() + m_em;
            const bool last = line > m_place.rect.right() - m_em * 2;
            const QRectF box(first  ? m_place.rect.left()
                             : last ? m_place.rect.right() - wide
                                    : line - wide / 2,
                             row.top(), wide, row.height());
            const Qt::Alignment side = first  ? Qt::AlignLeft
                                       : last ? Qt::AlignRight
                                              : Qt::AlignHCenter;
            m_painter.drawText(box, static_cast<int>(side | Qt::AlignVCenter), words);
        }
    }

    void paintFuture(const TapeLook &look)
    {
        if (!look.isPast)
            return;
        const qreal from = x(look.seen);
        m_painter.fillRect(QRectF(from, m_place.rect.top(),
                                  std::max(0.0, m_place.rect.right() - from),
                                  m_rows.axis.top() - m_place.rect.top()),
                           translucent(m_theme.paper, 0.6F));
    }

    /// The part that is no longer in memory is faint, and a sentence says so.
    void paintForgotten()
    {
        if (!m_tape.isCut())
            return;
        const qreal edge = std::max(x(m_tape.keptFrom()), m_place.rect.left());
        const QRectF band(m_place.rect.left(), m_rows.band.top(), edge - m_place.rect.left(),
                          m_rows.band.height());
        m_painter.fillRect(band, translucent(m_theme.paper, 0.75F));
        m_painter.setPen(QPen(m_theme.quiet, m_em * 0.12, Qt::DashLine));
        m_painter.drawLine(band.topRight(), band.bottomRight() + QPointF(0, m_em * kCommits));
        m_painter.setFont(m_theme.font(m_em * 0.85));
        const QString words = historyWords(m_tape);
        const qreal width = QFontMetricsF(m_painter.font()).horizontalAdvance(words) + m_em * 0.6;
        const QRectF box(m_place.rect.left(), m_rows.signs.top(), width, m_rows.signs.height());
        m_painter.fillRect(box, m_theme.paper);
        m_painter.setPen(m_theme.ink);
        m_painter.drawText(box, Qt::AlignCenter, words);
    }

    void paintPointed(const TapeLook &look)
    {
        if (!look.pointed)
            return;
        m_painter.setPen(QPen(m_theme.quiet, 1, Qt::DashLine));
        const qreal at = x(*look.pointed);
        m_painter.drawLine(QPointF(at, m_place.rect.top()), QPointF(at, m_rows.axis.top()));
    }

    void paintHead(const TapeLook &look)
    {
        const qreal at = x(look.seen);
        const QPointF knob(at, m_place.rect.top() + m_em * kGap * 0.6);
        const qreal radius = m_em * kGap * 0.48;
        m_painter.setPen(QPen(m_theme.accent, std::max(2.0, m_em * 0.16)));
        m_painter.drawLine(knob, QPointF(at, m_rows.signs.top() + m_em * 0.2));
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(m_theme.accent);
        m_painter.drawEllipse(knob, radius, radius);
        if (look.hasFocus) {
            m_painter.setPen(QPen(m_theme.accent, 1.5));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawRoundedRect(m_rows.band.adjusted(-1, 1, 1, 0), m_em * 0.3, m_em * 0.3);
        }
    }

    QPainter &m_painter;
    const Tape &m_tape;
    const TapePlace &m_place;
    const Theme &m_theme;
    qreal m_em;
    Rows m_rows;
    QRectF m_exposed;
};

} // namespace

qreal tapeHeight(const Theme &theme)
{
    return theme.readingSize() * (kGap + kBand + kCommits + kSigns + kAxis);
}

std::vector<TapeLabel> tapeLabels(const Tape &tape, const TapePlace &place, const TapeLook &look,
                                  const Theme &theme)
{
    std::vector<TapeLabel> labels;
    TapeLabeller labeller(tape, place, look, theme);
    for (std::size_t term = 0; term < tape.terms().size(); ++term)
        if (auto label = labeller.labelOf(term))
            labels.push_back(*std::move(label));
    return labels;
}

void paintTape(QPainter &painter, const Tape &tape, const TapePlace &place, const TapeLook &look,
               const Theme &theme, const QRectF &exposed)
{
    if (!tape.isEmpty() && place.rect.width() > 0 && place.from < place.to)
        TapePainter(painter, tape, place, theme).paint(look, exposed);
}

const Tape::Sign *tapeSignAt(const Tape &tape, const TapePlace &place, QPointF point,
                             const Theme &theme)
{
    const qreal em = theme.readingSize();
    const Rows rows = rowsOf(place.rect, em);
    if (tape.isEmpty() || place.rect.width() <= 0 || !(rows.commits | rows.signs).contains(point))
        return nullptr;
    const Tape::Sign *found = nullptr;
    if (rows.commits.contains(point)) {
        const auto &signs = tape.signs();
        const auto commit = std::find_if(
            std::ranges::lower_bound(signs, place.at(point.x() - em * 0.3), {}, &Tape::Sign::at),
            signs.end(), [](const Tape::Sign &sign) { return sign.marks.contains(Mark::Commit); });
        if (commit != signs.end() && commit->at <= place.at(point.x() + em * 0.3))
            return &*commit;
    }
    forEachDrawn(tape, place, em, [&](const Tape::Sign &sign, Mark) {
        if (!found && std::abs(place.x(sign.at) - point.x()) < em * 0.6)
            found = &sign;
    });
    return found;
}

QString historyWords(const Tape &tape)
{
    if (!tape.isCut())
        return {};
    return Text::tr("Events before %1 s are no longer in memory. You can look back to %1 s.")
        .arg(QString::fromStdString(inSeconds(tape.keptFrom(), 1)));
}

} // namespace flotilla
