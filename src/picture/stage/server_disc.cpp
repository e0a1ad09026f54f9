#include "explain/tally.h"
#include "model/sides.h"
#include "picture/geometry.h"
#include "picture/marks.h"
#include "picture/stage/stage_parts.h"
#include "picture/stage/stage_words.h"
#include "picture/text.h"

#include <QHash>
#include <QtMath>

#include <algorithm>
#include <numbers>

namespace flotilla {

namespace {

constexpr qreal kLeastRadiusForWords = 29; ///< In pixels.
constexpr qreal kLeastRadiusForNotes = 36;
/// The least font size of the words "follower" and "leader", in pixels.
constexpr qreal kLeastRoleFontSize = 11;

/// The font sizes inside a server's disc, in disc radii.
struct DiscFontSizes {
    qreal name;
    qreal small;
    qreal line; ///< The distance from the name to the words above and below it.
};

DiscFontSizes discFontSizesOf(bool hasWords, bool isEnlarged)
{
    if (hasWords)
        return isEnlarged ? DiscFontSizes{0.68, 0.37, 0.51} : DiscFontSizes{0.48, 0.27, 0.45};
    return isEnlarged ? DiscFontSizes{0.8, 0.52, 0} : DiscFontSizes{0.56, 0.42, 0};
}

/// Returns "follower", "leader", "crashed", "learner" and so on.
QString roleWord(const ClusterView &view, const ServerView &server)
{
    if (!server.up && server.traits.actsOnCommittedMembers && server.status.currentTerm == Term{})
        return Text::tr("not started");
    if (server.isDamaged())
        return Text::tr("damaged");
    // A server with a simulated disk may be down because of a power failure, so do not say
    // "crashed".
    if (!server.up && server.disk)
        return Text::tr("down");
    if (!server.up)
        return !server.traits.showsCrashes ? Text::tr("no reply") : Text::tr("crashed");
    const Configuration &members = view.members;
    // A server also counts as a voter if the configuration in its own log says so.
    if (!server.voter && !server.members.allVoters().contains(server.id))
        return members.learners.contains(server.id) ? Text::tr("learner") : Text::tr("not a voter");
    if (server.status.role == Role::Follower && members.isJoint()) {
        if (!members.voters.contains(server.id))
            return Text::tr("joins");
        if (!members.next.contains(server.id))
            return Text::tr("leaves");
    }
    switch (server.status.role) {
    case Role::Follower:
        return Text::tr("follower");
    case Role::Candidate:
        return Text::tr("candidate");
    case Role::PreCandidate:
        return Text::tr("asks first");
    case Role::Leader:
        break;
    }
    return Text::tr("leader");
}

/// Draws the badge of a server that cannot reach a majority.
void drawNoMajorityBadge(const Drawing &drawing, QPointF centre, qreal half)
{
    const Theme &theme = drawing.theme;
    drawing.painter.setPen(QPen(theme.alarm, drawing.line(1.2)));
    drawing.painter.setBrush(theme.panel);
    drawing.painter.drawEllipse(centre, half, half);
    drawCutStrokes(drawing.painter, centre, {1, 0}, half * 0.62,
                   QPen(theme.alarm, std::max(drawing.line(1.4), half * 0.22)));
}

/// Returns the word above a server's name, such as "paused" or "candidate", or the timeout that an
/// exercise gives the server. Returns "" for a leader, for a member that is down, and for a
/// follower with nothing to report.
QString discStatusWord(const Drawing &drawing, const ServerView &server)
{
    const ClusterView &view = drawing.view;
    const Role role = server.status.role;
    if (server.leads())
        return {};
    if (!isMember(view, server))
        return Text::tr("no member");
    if (!server.up)
        return {};
    if (server.id.value < drawing.options.timeouts.size())
        return drawing.options.timeouts[server.id.value];
    if (server.paused)
        return Text::tr("paused");
    if (server.isBlocked())
        return Text::tr("blocked");
    if (role == Role::Follower && !drawing.options.hidesReach
        && view.reach(server.id) == Reach::CutOff)
        return Text::tr("cut off");
    const QString word = roleWord(view, server);
    return word == Text::tr("follower") ? QString() : word;
}

qreal ringWidthOf(const ClusterLayout &layout, const Theme &theme)
{
    return std::max(2 * theme.lineScale, layout.discRadius * 0.085);
}

/// Returns the timer that a server's ring shows: the lease for a leader, otherwise the election
/// timer. Returns nothing if that timer is not running.
std::optional<TimerView> timerOnRing(const ServerView &server)
{
    const TimerView &timer = server.leads() ? server.lease : server.timer;
    return timer.due.isNever() || timer.due <= timer.set ? std::nullopt : std::optional(timer);
}

class DiscPainter {
public:
    DiscPainter(const Drawing &drawing, const ServerView &server)
        : m_drawing(drawing), m_painter(drawing.painter), m_theme(drawing.theme), m_server(server),
          m_place(drawing.layout.servers[server.id.value]), m_radius(drawing.layout.discRadius),
          m_term(server.status.currentTerm), m_statusWord(discStatusWord(drawing, server)),
          m_leads(server.leads()), m_hasWords(m_radius >= kLeastRadiusForWords)
    {
        for (const Argument::Note &note : drawing.options.argument.notes)
            if (note.server == server.id && isNoteInsideDisc(drawing, note))
                m_statusWord = QString::fromStdString(note.text);
        const PaintOptions &options = drawing.options;
        // The ring of a lease takes the room of the word "leader".
        const bool hasRoom = m_radius >= kLeastRadiusForNotes && m_statusWord.isEmpty()
                             && !(m_leads && timerOnRing(server));
        if (hasRoom && server.up && !options.hidesRoles && !options.hidesCommits)
            m_roleWord = m_leads ? Text::tr("leader") : roleWord(drawing.view, server);
    }

    void draw()
    {
        const PaintOptions &options = m_drawing.options;
        const NodeId id = m_server.id;
        drawHighlightBackground(m_drawing, square(m_drawing.layout.figureRadius + 3),
                                options.hovered == id || options.hoveredEntry.server == id,
                                options.focused == id, std::ranges::contains(options.lit, id),
                                true);
        const bool hasCrownOutside = m_leads && !m_hasWords;
        drawStamped(m_drawing, look(), square(m_radius * (hasCrownOutside ? 1.5 : 1) + 2),
                    [this](const Drawing &on) { DiscPainter(on, m_server).drawFigure(); });
        if (m_server.up) {
            drawTimer();
            drawBadges();
        }
        if (std::ranges::contains(options.picked, Hit(id)))
            drawPickedAnswerMark(m_drawing, onRim({1, -1}), badgeRadius() * 1.2);
    }

private:
    [[nodiscard]] QRectF square(qreal half) const
    {
        return {m_place.centre - QPointF(half, half), QSizeF(2 * half, 2 * half)};
    }
    [[nodiscard]] QPointF at(qreal offsetY) const
    {
        return m_place.centre + QPointF(0, m_radius * offsetY);
    }
    [[nodiscard]] qreal ringWidth() const { return ringWidthOf(m_drawing.layout, m_theme); }
    [[nodiscard]] qreal badgeRadius() const { return std::max(5.0, m_radius * 0.24); }
    [[nodiscard]] bool hasChanged() const
    {
        return m_drawing.options.changed.state.contains(m_server.id);
    }
    /// Returns the servers whose votes count in this server's elections.
    [[nodiscard]] NodeSet electorate() const
    {
        const NodeSet own = m_server.members.allVoters();
        return own.empty() ? m_drawing.view.voters : own;
    }

    /// Returns the cache key of the image that drawFigure() paints. Discs with equal keys share
    /// cached images, so state that changes a disc's appearance belongs in the key.
    [[nodiscard]] Stamps::Look look() const
    {
        const Status &status = m_server.status;
        return Stamps::look(
            Stamps::Figure::Disc, qRound(m_radius * 64),
            int{m_server.up} + 2 * int{m_server.traits.showsCrashes} + 4 * int{hasChanged()}
                + 8 * int{m_place.isOutside} + 16 * int{m_server.isDamaged()}
                + 32 * int{m_server.traits.showsTerm} + 64 * int{m_drawing.layout.isEnlarged},
            status.role, m_term.value, status.votesGranted.bits(), electorate().bits(),
            qHashMulti(0, m_place.name, m_statusWord, m_roleWord, legibleFontSize(),
                       namesIn(m_drawing.layout.servers)));
    }

    void drawFigure()
    {
        drawShape();
        const QColor ink = m_leads ? m_theme.termInk(m_term) : m_theme.ink;
        const QColor quiet = m_leads || hasChanged() ? ink : m_theme.quietOnTint(m_term);
        const bool seeks = m_server.up && seeksVotes(m_server.status.role);
        const DiscFontSizes sizes = discFontSizesOf(m_hasWords, m_drawing.layout.isEnlarged);
        const Lettering::Type nameType = nameFontUpTo(std::max(9.0, m_radius * sizes.name));
        const qreal small = std::max(
            8.0, std::min(m_radius * sizes.small, std::max(nameType.pixels, legibleFontSize())));
        const qreal lift = seeks ? 0.13 : 0;
        const qreal roleY = m_leads ? 0.14 - sizes.line * 0.94 : -sizes.line;
        const std::optional<Lettering::Type> roleType = roleFontAt(roleY, small * 0.92);
        // A leader needs room for the crown above the word "leader". So its lines of text are drawn
        // lower and closer together.
        const bool isCrowded = m_leads && roleType;
        qreal nameY = m_hasWords ? -0.13 : -0.24;
        if (m_hasWords && (m_leads || !m_statusWord.isEmpty() || roleType))
            nameY = isCrowded ? 0.14 : -0.01;
        writeName(nameY - lift, nameType, m_server.up ? ink : m_theme.quiet);
        const qreal termLine = sizes.line * (isCrowded ? 0.94 : seeks ? 0.9 : 1);
        const qreal termY = (m_hasWords ? nameY + termLine : 0.4) - lift;
        const QString number = QString::fromStdString(m_server.termText());
        if (m_server.up)
            write(termY, m_hasWords ? Text::tr("term %1").arg(number) : number,
                  {small, hasChanged()}, quiet);
        else if (m_place.isOutside)
            write(termY, m_hasWords ? Text::tr("stopped") : QString(), {small}, m_theme.quiet);
        else if (m_hasWords)
            write(termY, roleWord(m_drawing.view, m_server), {small, true}, m_theme.alarm);
        else
            drawCross(m_painter, at(0.42), m_radius * 0.22, m_theme.alarm);
        if (m_hasWords && !m_statusWord.isEmpty())
            write(-sizes.line - lift / 2, m_statusWord, {small * 0.92}, quiet);
        if (roleType)
            m_drawing.lettering.draw(at(roleY), m_roleWord, *roleType, quiet);
        if (isCrowded)
            drawCrown(m_painter, at(-0.67), m_radius * 0.22, ink);
        else if (m_leads && m_hasWords)
            drawCrown(m_painter, at(-0.1 - sizes.line), m_radius * 0.26, ink);
        else if (m_leads)
            drawCrown(m_painter, at(-1.12), m_radius * 0.42, m_theme.ink);
        if (seeks)
            drawVotes();
    }

    void drawShape()
    {
        qreal width = ringWidth();
        if (!m_server.up) {
            width = std::max(m_drawing.line(1.2), m_radius * 0.035);
            QPen dashes(m_theme.quiet, width, Qt::CustomDashLine);
            dashes.setDashPattern({3.5, 3.5});
            m_painter.setPen(dashes);
            m_painter.setBrush(m_theme.paper);
        } else if (m_leads) {
            const auto outline = m_theme.termOutline(m_term);
            width = m_drawing.line(1.2);
            m_painter.setPen(QPen(outline.value_or(m_theme.termColour(m_term)), width));
            m_painter.setBrush(m_theme.termColour(m_term));
        } else {
            m_painter.setPen(QPen(m_theme.thin, width));
            m_painter.setBrush(m_theme.termTint(m_term));
        }
        m_painter.drawEllipse(square(m_radius - width / 2));
    }

    /// Returns the width available for a line of text that is `offsetY` radii below the centre.
    [[nodiscard]] qreal textWidthAt(qreal offsetY, Lettering::Type type) const
    {
        const qreal edge = std::abs(offsetY) + type.pixels * 0.3 / m_radius;
        return 2 * m_radius * std::sqrt(std::max(0.1, 0.88 - edge * edge));
    }
    [[nodiscard]] static qreal leastFontSizeOf(Lettering::Type type)
    {
        return std::max(7.0, type.pixels * 0.6);
    }

    /// Returns a font close to `pixels` in which the role's word fits `offsetY` radii below the
    /// centre. Returns nothing if there is no such word, or if it would be too small.
    [[nodiscard]] std::optional<Lettering::Type> roleFontAt(qreal offsetY, qreal pixels) const
    {
        const qreal rings = m_leads ? 0 : 2 * ringWidth();
        for (Lettering::Type type{std::max(kLeastRoleFontSize, std::round(pixels))};
             !m_roleWord.isEmpty() && type.pixels >= kLeastRoleFontSize; type.pixels -= 1)
            if (m_drawing.lettering.width(m_roleWord, type) <= textWidthAt(offsetY, type) - rings)
                return type;
        return std::nullopt;
    }

    /// Returns the width that is available for the server's name, in pixels. The width ignores the
    /// name's position, which changes with the role, so that a long name is shortened the same way
    /// in every role.
    [[nodiscard]] qreal nameWidth() const
    {
        return m_hasWords ? m_radius * 1.74 : m_radius * 1.54 + 1;
    }

    /// Returns the font for the server's name, with a size of at most `pixels`. Normally all
    /// servers use the size at which the longest name fits. If that size is below
    /// legibleFontSize(), a shorter name stays larger, up to the legible size.
    [[nodiscard]] Lettering::Type nameFontUpTo(qreal pixels) const
    {
        const qreal least =
            m_hasWords ? std::max(9.0, m_radius * 0.27) : std::max(7.0, pixels * 0.5);
        const auto fitted = [&](const QString &name, qreal size) {
            while (size > least && !m_drawing.lettering.fits(name, {size, true}, nameWidth()))
                size = std::max(least, size - 1);
            return size;
        };
        qreal common = pixels;
        for (const ServerPlace &server : m_drawing.layout.servers)
            common = fitted(server.name, common);
        return {fitted(m_place.name, std::max(common, std::min(pixels, legibleFontSize()))), true};
    }
    [[nodiscard]] qreal legibleFontSize() const
    {
        return std::max(12.0, std::round(m_drawing.layout.readingSize * 0.65));
    }

    /// Draws the server's name, `offsetY` radii below the centre.
    void writeName(qreal offsetY, Lettering::Type type, const QColor &colour)
    {
        Lettering &lettering = m_drawing.lettering;
        const QStringList names = namesIn(m_drawing.layout.servers);
        // First try to fit the whole name into one line, in a slightly smaller font if necessary.
        // That is easier to read than a wrapped or shortened name.
        const qreal least = std::clamp(9.0, type.pixels * 0.85, type.pixels);
        for (Lettering::Type less = type; less.pixels >= least; --less.pixels)
            if (lettering.fits(m_place.name, less, nameWidth()))
                return lettering.draw(at(offsetY), m_place.name, less, colour);
        if (!m_hasWords)
            return lettering.draw(at(offsetY),
                                  lettering.fittedAmong(m_place.name, names, type, nameWidth()),
                                  type, colour);
        const QStringList lines = lettering.inTwoLines(m_place.name, names, type, m_radius * 1.66);
        for (qsizetype i = 0; i < lines.size(); ++i)
            lettering.draw(at(offsetY + static_cast<qreal>(2 * i + 1 - lines.size()) * 0.145),
                           lines[i], type, colour);
    }

    /// Draws a line of text `offsetY` radii below the centre. A text that is too long gets a
    /// smaller font, down to leastFontSizeOf(), and is elided if that is not enough.
    void write(qreal offsetY, const QString &text, Lettering::Type type, const QColor &colour)
    {
        Lettering &lettering = m_drawing.lettering;
        const qreal room = textWidthAt(offsetY, type);
        const qreal least = leastFontSizeOf(type);
        while (type.pixels - 1 >= least && lettering.width(text, type) > room)
            type.pixels -= 1;
        lettering.draw(at(offsetY), lettering.fitted(text, type, room + 1), type, colour);
    }

    /// Draws one dot per voter. A dot is filled if this server has counted that voter's vote.
    void drawVotes()
    {
        const auto count = static_cast<qreal>(electorate().size());
        const qreal orbit = m_radius * 0.78;
        // The arc has to end below the line with the term, which is wide if it has the word "term".
        const qreal arc = m_hasWords ? 95 : 125;
        const qreal step = qDegreesToRadians(std::min(17.0, arc / std::max(1.0, count)));
        const qreal dot = std::min(m_radius * 0.085, orbit * step * 0.38);
        qreal angle = -step * (count - 1) / 2;
        m_painter.setPen(QPen(m_theme.ink, std::max(0.7, dot * 0.3)));
        electorate().forEach([&](NodeId voter) {
            m_painter.setBrush(m_server.status.votesGranted.contains(voter) ? m_theme.ink
                                                                            : m_theme.panel);
            m_painter.drawEllipse(m_place.centre + QPointF(qSin(angle), qCos(angle)) * orbit, dot,
                                  dot);
            angle += step;
        });
    }

    void drawTimer()
    {
        const auto timer = timerOnRing(m_server);
        if (!timer)
            return;
        QColor colour = m_leads ? m_theme.ink : m_theme.termEdge(m_term);
        if (m_server.paused)
            colour = mixed(m_theme.quiet, m_theme.thin, 0.5);
        drawTimerRing(m_drawing, *timer, square(m_radius - ringWidth() / 2), ringWidth(), colour);
    }

    [[nodiscard]] QPointF onRim(QPointF corner) const
    {
        return m_place.centre + corner * (m_radius / std::numbers::sqrt2);
    }

    /// Draws an empty badge on the edge of the server's disc, and returns the badge's centre.
    QPointF drawBadge(QPointF corner, const QColor &fill)
    {
        m_painter.setPen(QPen(m_theme.ink, m_drawing.line(1)));
        m_painter.setBrush(fill);
        m_painter.drawEllipse(onRim(corner), badgeRadius(), badgeRadius());
        return onRim(corner);
    }

    void drawBadges()
    {
        if (m_server.voter && !m_drawing.options.hidesReach
            && m_drawing.view.reach(m_server.id) != Reach::Majority
            && partitionOf(m_drawing.view).empty())
            drawNoMajorityBadge(m_drawing, onRim({-1.1, 1.1}), badgeRadius());
        if (m_server.paused)
            drawPauseBars(m_painter, drawBadge({1.1, 1.1}, m_theme.panel), badgeRadius() * 0.5,
                          m_theme.ink);
        if (m_server.status.role == Role::PreCandidate && !m_hasWords)
            m_drawing.lettering.draw(drawBadge({1, -1}, m_theme.panel), QStringLiteral("?"),
                                     {badgeRadius() * 1.5, true}, m_theme.ink);
    }

    const Drawing &m_drawing;
    QPainter &m_painter;
    const Theme &m_theme;
    const ServerView &m_server;
    const ServerPlace &m_place;
    qreal m_radius;
    Term m_term;
    QString m_statusWord;
    QString m_roleWord; ///< "follower" or "leader"; empty if the role is not to be written.
    bool m_leads;
    bool m_hasWords;
};

} // namespace

bool isNoteInsideDisc(const Drawing &drawing, const Argument::Note &note)
{
    const ServerView *server = drawing.view.server(note.server);
    return !note.isStressed && drawing.layout.discRadius >= kLeastRadiusForNotes
           && server != nullptr && server->up && server->status.role == Role::Follower
           && discStatusWord(drawing, *server).isEmpty();
}

QRectF crownAbove(const Drawing &drawing, const ServerView &server)
{
    const qreal radius = drawing.layout.discRadius;
    if (!server.leads() || radius >= kLeastRadiusForWords || !drawing.layout.has(server.id))
        return {};
    return {drawing.layout.centreOf(server.id) - QPointF(0.45, 1.5) * radius,
            QSizeF(0.9, 0.7) * radius};
}

QRectF signsOnRim(const Drawing &drawing, const ServerView &server)
{
    const bool saves = server.disk && server.disk->options.isSlow();
    if (!server.up || (!server.paused && !saves) || !drawing.layout.has(server.id))
        return {};
    const qreal radius = drawing.layout.discRadius;
    const qreal half = std::max(6.0, radius * 0.25);
    return boxAround(drawing.layout.centreOf(server.id) + QPointF(0.78, 0.78) * radius,
                     QSizeF(2, 2) * half);
}

QRectF changedPartOfTimerRing(const ClusterLayout &layout, const Theme &theme, NodeId server,
                              const ClusterView &before, const ClusterView &after)
{
    const auto timer = timerOnRing(*after.server(server));
    const QSizeF disc = QSizeF(2, 2) * layout.discRadius;
    if (timer != timerOnRing(*before.server(server)))
        return boxAround(layout.centreOf(server), disc);
    const qreal width = ringWidthOf(layout, theme);
    const QRectF ring = boxAround(layout.centreOf(server), disc - QSizeF(width, width));
    return timer ? changedPartOfTimerArc(*timer, ring, width, before.now, after.now) : QRectF();
}

void drawServerDisc(const Drawing &drawing, const ServerView &server)
{
    DiscPainter(drawing, server).draw();
}

} // namespace flotilla
