#include "gui/time/tape_view.h"

#include "gui/base/words.h"
#include "gui/widgets/plain_tip.h"
#include "picture/paragraph.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <tuple>

namespace flotilla {

namespace {

/// The shortest run that fills the tape.
constexpr std::int64_t kShortestTick = 500'000;
/// The closest look.
constexpr std::int64_t kClosest = 200;
constexpr qreal kNotch = 1.25;
constexpr qreal kTapeMargin = 0.7; ///< at both ends, in sizes of type

/// 1, 2 or 5 times a power of ten, not below.
std::int64_t rounded(std::int64_t micros)
{
    std::int64_t nice = kShortestTick;
    for (int i = 0; nice < micros; ++i)
        nice = i % 3 == 1 ? nice * 5 / 2 : nice * 2; // 0.5, 1, 2, 5 ...
    return nice;
}

} // namespace

TapeView::TapeView(QWidget *parent) : QWidget(parent), m_theme(Theme::light())
{
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::SizeHorCursor);
}

void TapeView::beginRun()
{
    m_tape.clear();
    m_partings.clear();
    m_range.reset();
    m_held.reset();
    m_pointed.reset();
    m_drags = false;
    update();
}

void TapeView::setTheme(const Theme &theme)
{
    m_theme = theme;
    updateGeometry();
    update();
}

void TapeView::show(const Timeline &timeline, Instant seen, bool isPast)
{
    const auto outline = [this] {
        return std::tuple(place(), m_isPast, m_tape.isEmpty(), m_tape.keptFrom(), m_tape.reignCount());
    };
    const auto outlineBefore = outline();
    const std::vector<TapeLabel> labelsBefore = tapeLabels(m_tape, place(), look(), m_theme);
    const Instant endBefore = m_tape.end();
    const std::size_t signsBefore = m_tape.signs().size();
    const Instant seenBefore = std::exchange(m_seen, seen);
    m_tape.takeUp(timeline);
    m_isPast = isPast;
    if (seenBefore != seen && !m_drags)
        follow();
    if (outline() != outlineBefore || m_tape.end() < endBefore)
        return update();
    const TapePlace where = place();
    updateBetween(where.x(seenBefore), where.x(seen));
    // This strip is costly in the history: paintEvent() draws the bounding box of all strips.
    if (m_tape.end() != endBefore || m_tape.signs().size() != signsBefore)
        updateBetween(where.x(endBefore), where.x(m_tape.end()));
    const std::vector<TapeLabel> labels = tapeLabels(m_tape, where, look(), m_theme);
    for (const auto &[some, others] : {std::tie(labels, labelsBefore), std::tie(labelsBefore, labels)})
        for (const TapeLabel &label : some)
            if (std::ranges::count(others, label) == 0)
                updateBetween(label.left, label.left + label.width);
}

/// A new sign may replace a lesser one of its cell.
void TapeView::updateBetween(qreal x, qreal otherX)
{
    const qreal em = m_theme.readingSize();
    const QRectF strip(QPointF(std::min(x, otherX) - 2.2 * em, 0),
                       QPointF(std::max(x, otherX) + em, height()));
    update(strip.intersected(rect()).toAlignedRect());
}

void TapeView::setPartings(QList<Parting> partings)
{
    m_partings = std::move(partings);
    update();
}

void TapeView::setBookmarks(const ShownBookmarks &bookmarks)
{
    if (std::exchange(m_bookmarks, bookmarks) != bookmarks)
        update();
}

const ShownBookmark *TapeView::bookmarkAt(QPointF point) const
{
    const TapePlace where = place();
    const ShownBookmark *nearest = nullptr;
    qreal least = m_theme.readingSize() * 0.9; // the cloth is on the right
    for (const ShownBookmark &one : m_bookmarks) {
        const qreal right = point.x() - where.x(one.mark.at);
        if (const qreal away = std::max(right, -1.5 * right); away < least) {
            least = away;
            nearest = &one;
        }
    }
    return nearest;
}

QList<TapeView::Parting> TapeView::partingsAt(QPointF point) const
{
    const auto distance = [&, where = place()](const Parting &parting) {
        return std::abs(where.x(parting.at) - point.x());
    };
    QList<Parting> found = m_partings;
    found.removeIf([&](const Parting &one) { return distance(one) >= m_theme.readingSize() * 0.6; });
    std::ranges::stable_sort(found, {}, distance);
    return found;
}

TapeView::Range TapeView::whole() const
{
    const std::int64_t length = std::max<std::int64_t>(0, (m_tape.end() - m_tape.begin()).micros);
    return {m_tape.begin(), Instant{m_tape.begin().micros + rounded(length)}};
}

TapePlace TapeView::place() const
{
    const qreal margin = m_theme.readingSize() * kTapeMargin;
    const Range range = m_range ? *m_range : m_held.value_or(whole());
    return {QRectF(rect()).adjusted(margin, 0, -margin, 0), range.from, range.to};
}

QSize TapeView::sizeHint() const
{
    return {600, static_cast<int>(std::ceil(tapeHeight(m_theme)))};
}

QSize TapeView::minimumSizeHint() const
{
    return {100, sizeHint().height()};
}

TapeLook TapeView::look() const
{
    TapeLook look{m_seen, m_isPast, hasFocus(), m_pointed, {}, {}};
    for (const Parting &parting : m_partings)
        look.partings.push_back(parting.at);
    for (const ShownBookmark &one : m_bookmarks)
        look.bookmarks.push_back(one.mark.at);
    return look;
}

void TapeView::paintEvent(QPaintEvent *event)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.paper);
    // The ends may be passed by signs and the playhead: half of one is cut off nowhere.
    paintTape(painter, m_tape, place(), look(), m_theme, event->rect());
}

void TapeView::dragTo(qreal x)
{
    Q_EMIT lookRequested(std::clamp(place().at(x), m_tape.keptFrom(), m_tape.end()));
}

void TapeView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || m_tape.isEmpty())
        return QWidget::mousePressEvent(event);
    m_drags = true;
    const ShownBookmark *flag = bookmarkAt(event->position());
    const QList<Parting> forks = partingsAt(event->position());
    // Forks are in the band, above the signs of the run itself. A flag's cloth covers a fork.
    const bool isOnCloth = flag && flag->place && event->position().x() > place().x(flag->mark.at) + 1;
    if (!forks.isEmpty() && !isOnCloth && event->position().y() <= m_theme.readingSize() * 1.6)
        Q_EMIT partingRequested(forks.front().branch, forks.front().at);
    else if (flag && flag->place && !tapeSignAt(m_tape, place(), event->position(), m_theme))
        Q_EMIT pointRequested(flag->place->point());
    else
        Q_EMIT lookRequested(timeAt(event->position()));
}

bool TapeView::meansTime(QPointF point, Instant time) const
{
    return timeAt(point) == time
           || std::abs(place().x(time) - point.x()) <= m_theme.readingSize() * 0.25;
}

Instant TapeView::timeAt(QPointF point) const
{
    if (const Tape::Sign *sign = tapeSignAt(m_tape, place(), point, m_theme))
        return sign->at;
    if (const ShownBookmark *flag = bookmarkAt(point))
        return std::clamp(flag->mark.at, m_tape.begin(), m_tape.end());
    return std::clamp(place().at(point.x()), m_tape.keptFrom(), m_tape.end());
}

void TapeView::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_held)
        m_held = whole();
    m_pointed = place().at(event->position().x());
    if (m_drags)
        dragTo(event->position().x());
    update();
}

void TapeView::mouseReleaseEvent(QMouseEvent *event)
{
    m_drags = false;
    QWidget::mouseReleaseEvent(event);
}

void TapeView::leaveEvent(QEvent *event)
{
    m_pointed.reset();
    m_held.reset();
    update();
    QWidget::leaveEvent(event);
}

KeyClaim TapeView::claimOf(const QKeyEvent &key, const KeyContext &context) const
{
    if (isEnterKey(plainKeyOf(key)))
        return KeyClaim::Yield;
    return isArrowKey(plainKeyOf(key)) && context.isFocusByKeyboard ? KeyClaim::Take
                                                                    : KeyClaim::Usual;
}

void TapeView::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return Q_EMIT stepRequested(-1);
    case Qt::Key_Right:
        return Q_EMIT stepRequested(1);
    case Qt::Key_PageUp:
        return Q_EMIT lookRequested(place().at(place().x(m_seen) - width() / 10.0));
    case Qt::Key_PageDown:
        return Q_EMIT lookRequested(place().at(place().x(m_seen) + width() / 10.0));
    case Qt::Key_Up:
        return zoomIn();
    case Qt::Key_Down:
        return zoomOut();
    default:
        return QWidget::keyPressEvent(event);
    }
}

bool TapeView::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), plainTip(wordsAt(help->pos())), this);
        return true;
    }
    if (const auto gesture = m_gestures.read(*event)) {
        if (gesture->kind == Gesture::Kind::Scroll)
            pan(-gesture->distance() / width());
        else
            zoom(gesture->zoom, place().at(gesture->at.x()));
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

QString TapeView::wordsAt(QPointF point) const
{
    if (m_tape.isEmpty())
        return {};
    const TapePlace where = place();
    const Tape::Sign *sign = tapeSignAt(m_tape, where, point, m_theme);
    const Instant at = sign ? sign->at : std::min(where.at(point.x()), m_tape.end());
    QStringList words{clockText(at)};
    if (m_tape.isCut() && at < m_tape.keptFrom())
        words << historyWords(m_tape);
    if (sign) {
        const QString who = QString::fromStdString(m_tape.names().of(sign->who));
        const auto tell = [&](Mark mark, const QString &sentence) {
            if (sign->marks.contains(mark))
                words << QString(sentence).replace(QLatin1String("%1"), who);
        };
        tell(Mark::Violation, m_tape.marksFindings() ? tr("a rule is broken")
                                                     : tr("a safety property is violated"));
        tell(Mark::Crash, m_tape.showsCrashes() ? tr("%1 crashed") : tr("%1 does not reply"));
        tell(Mark::Restart, m_tape.showsCrashes() ? tr("%1 restarted") : tr("%1 replies again"));
        tell(Mark::Pause, tr("%1 paused"));
        tell(Mark::Resume, tr("%1 resumed"));
        tell(Mark::Cut, tr("a link is cut"));
        tell(Mark::Heal, tr("a link is healed"));
        tell(Mark::Create, tr("a server or a client is added"));
        tell(Mark::Election, tr("%1 starts an election"));
        tell(Mark::Leader, tr("%1 becomes leader"));
        tell(Mark::Commit, tr("an entry is committed"));
    }
    if (const ShownBookmark *flag = bookmarkAt(point))
        words << tr("bookmark at %1: %2")
                     .arg(clockText(flag->mark.at), drawnPartOf(flag->mark.caption));
    const QList<Parting> forks = partingsAt(point);
    for (const Parting &parting : forks)
        words << tr("another branch parts at %1: %2")
                     .arg(clockText(parting.at), drawnPartOf(parting.title));
    if (!forks.isEmpty())
        words << tr("Right-click to switch branches.");
    if (const Tape::Stretch *term = m_tape.termAt(at); term && m_tape.hasLengths()) {
        const QString length = lengthWords(m_tape.endOf(*term) - term->from);
        words << (term->leader
                      ? tr("term %1, leader %2, for %3")
                            .arg(QString::number(term->term.value),
                                 QString::fromStdString(m_tape.names().of(*term->leader)), length)
                      : tr("%1 without a working leader").arg(length));
    }
    return words.join(u'\n');
}

void TapeView::zoomIn()
{
    zoom(kNotch * kNotch, m_seen);
}

void TapeView::zoomOut()
{
    zoom(1 / (kNotch * kNotch), m_seen);
}

void TapeView::zoomToFit()
{
    m_range.reset();
    update();
}

void TapeView::zoom(qreal factor, Instant about)
{
    const Range all = whole();
    const Range now = m_range ? *m_range : m_held.value_or(all);
    const auto length = static_cast<qreal>((now.to - now.from).micros);
    const qreal next = std::max<qreal>(kClosest, length / factor);
    if (next >= static_cast<qreal>((all.to - all.from).micros))
        return zoomToFit();
    const qreal share = static_cast<qreal>((about - now.from).micros) / length;
    const auto from = std::max<std::int64_t>(
        all.from.micros, about.micros - static_cast<std::int64_t>(next * share));
    m_range = Range{Instant{from}, Instant{from + static_cast<std::int64_t>(next)}};
    update();
}

/// share: of what is seen.
void TapeView::pan(qreal share)
{
    if (!m_range)
        return;
    const Range all = whole();
    const std::int64_t length = (m_range->to - m_range->from).micros;
    const std::int64_t from = std::clamp(
        m_range->from.micros + static_cast<std::int64_t>(static_cast<qreal>(length) * share),
        all.from.micros, std::max(all.from.micros, all.to.micros - length));
    m_range = Range{Instant{from}, Instant{from + length}};
    update();
}

void TapeView::follow()
{
    for (std::optional<Range> *range : {&m_range, &m_held}) {
        if (!*range || (m_seen >= (*range)->from && m_seen <= (*range)->to))
            continue;
        const std::int64_t length = ((*range)->to - (*range)->from).micros;
        // Ahead there is room for what comes.
        const std::int64_t from = std::max(m_tape.begin().micros, m_seen.micros - length / 5);
        *range = Range{Instant{from}, Instant{from + length}};
    }
}

} // namespace flotilla
