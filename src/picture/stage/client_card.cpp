#include "model/time_text.h"
#include "picture/marks.h"
#include "picture/shortening.h"
#include "picture/stage/stage_parts.h"
#include "picture/stage/stage_words.h"
#include "picture/text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if the client's retry timer is worth showing. That needs a pending command and a running
/// timer. In addition, the client must have waited unusually long, or still be assigned to the
/// server that has just redirected it.
bool isClientLate(const ClusterView &view, const ClientView &client, Instant at)
{
    constexpr int kHopsOfCommit = 4;
    const ClientStatus &status = client.status;
    if (!status.open || client.timer.due.isNever())
        return false;
    const Duration waited = at - client.timer.set;
    return status.redirectedFrom == status.server || waited >= client.timer.due - at
           || waited > view.links.commonTraits().delayMax * (kHopsOfCommit + 1);
}

/// Describes the client's queued commands, as in "then x=2, x=3 and 4 more". Commands whose text is
/// unknown or does not fit into the width `room` are only counted. Returns "" if the queue is
/// empty.
QString queueText(const Drawing &drawing, const ClientView &client, Lettering::Type type,
                  qreal room)
{
    const std::vector<ClientQueue> &queues = drawing.view.history.queues;
    const std::size_t place = client.id.clientPlace();
    const ClientQueue queue =
        place < queues.size() ? queues[place] : ClientQueue{client.status.waiting, {}};
    QString best = queue.count == 0 ? QString() : Text::tr("then %1 more").arg(queue.count);
    QStringList names;
    for (const CommandPtr &command : queue.next) {
        names << commandText(command->text);
        const QString list = names.join(QStringLiteral(", "));
        const std::size_t rest = queue.count - static_cast<std::size_t>(names.size());
        const QString text = rest == 0
                                 ? Text::tr("then %1").arg(list)
                                 : Text::tr("then %1 and %2 more").arg(list, QString::number(rest));
        if (drawing.lettering.width(text, type) <= room)
            best = text;
    }
    return best;
}

/// Draws `text` left-aligned in a row of the client's card. A text that is too long gets a smaller
/// font, and is then shortened.
void writeOnCard(const Drawing &drawing, const ClientView &client, const QLineF &row,
                 const QString &text, bool isTitle)
{
    Lettering &lettering = drawing.lettering;
    Lettering::Type type{drawing.layout.readingSize, isTitle};
    if (lettering.width(text.left(kLongestLabel), type) > row.dx())
        type.pixels *= 0.85;
    QStringList set;
    if (!lettering.fits(text, type, row.dx()))
        set = withEachOf(text, QString::fromStdString(client.name), namesIn(drawing.layout.clients))
              + withEachOf(text, commandOfClient(drawing.view, client),
                           recentCommandTexts(drawing.view));
    lettering.draw(row.p1(), lettering.fittedAmong(text, set, type, row.dx()), type,
                   isTitle ? drawing.theme.quiet : drawing.theme.ink, Lettering::Anchor::Left);
}

bool fitsOnCard(const Drawing &drawing, const QLineF &row, const QString &text, bool isTitle)
{
    return drawing.lettering.width(text.left(kLongestLabel),
                                   {drawing.layout.readingSize * 0.85, isTitle})
           <= row.dx();
}

/// Returns how long the client's last command took, including any recorded wait in the client's
/// queue. Returns "" if the command has not been acknowledged, or if the time is unknown.
QString answerLatencyText(const ClusterView &view, const ClientView &client)
{
    const ClientAnswer *answer = view.lastAnswer(client);
    return answer != nullptr && answer->took != Duration{}
               ? lengthWords(answer->timeQueued + answer->took)
               : QString();
}

/// Returns the title of a client's card. Besides the client's name, it gives the time until a retry
/// if the answer is late, or else the latency of the last command. A time that does not fit into
/// `row` is left out.
QString cardTitle(const Drawing &drawing, const ClientView &client, const QLineF &row)
{
    const QString name = QString::fromStdString(client.name);
    const QString countdown = Text::tr("%1 retries in %2 ms");
    if (isClientLate(drawing.view, client, drawing.at)
        && fitsOnCard(drawing, row, countdown.arg(name, QStringLiteral("000")), true)) {
        const Duration left = std::max(client.timer.due - drawing.at, Duration{});
        return countdown.arg(name, QString::fromStdString(inMillis(left, 0)));
    }
    if (const ClientAnswer *answer = drawing.view.lastAnswer(client);
        answer != nullptr && answer->timeQueued > Duration{})
        if (QString both =
                Text::tr("%1 waited %2 (queue) + %3")
                    .arg(name, lengthWords(answer->timeQueued), lengthWords(answer->took));
            fitsOnCard(drawing, row, both, true))
            return both;
    const QString took = answerLatencyText(drawing.view, client);
    const QString waited = Text::tr("%1 waited %2").arg(name, took);
    return !took.isEmpty() && fitsOnCard(drawing, row, waited, true)
               ? waited
               : Text::tr("Client %1").arg(name);
}

/// Draws the client's status, such as its pending command or last answer. Draws its queued commands
/// at the right if there is room.
void writeCommands(const Drawing &drawing, const ClientView &client, QLineF row,
                   const QString &prefix)
{
    Lettering &lettering = drawing.lettering;
    const qreal em = drawing.layout.readingSize;
    const Lettering::Type small{em * 0.92};
    QString text = prefix + clientStatusText(drawing.view, client);
    const QString queue = queueText(
        drawing, client, small, row.dx() - lettering.width(text.left(kLongestLabel), {em}) - em);
    if (const qreal width = lettering.width(queue, small) + em / 2;
        !queue.isEmpty() && width + em * 2 < row.dx()) {
        lettering.draw(row.p2(), queue, small, drawing.theme.quiet, Lettering::Anchor::Right);
        row.setP2(row.p2() - QPointF(width, 0));
    }
    const QString took = prefix.isEmpty() ? QString() : answerLatencyText(drawing.view, client);
    if (const QString timed = text + QStringLiteral(" · ") + took;
        !took.isEmpty() && fitsOnCard(drawing, row, timed, false))
        text = timed;
    if (client.status.open && !fitsOnCard(drawing, row, text, false))
        // The text is too long, so show just the command and drop the server's name. The dashed
        // line from the card already points at that server.
        text = prefix + wholeCommandText(client.command);
    writeOnCard(drawing, client, row, text, false);
}

} // namespace

void drawClientWay(const Drawing &drawing, const ClientView &client)
{
    if (!client.status.open || !client.status.server.isServer()
        || !drawing.layout.has(client.status.server))
        return;
    // Qt draws a line of one pixel several times as fast as a wider one.
    QPen pen(mixed(drawing.theme.thin, drawing.theme.quiet, 0.9), 1, Qt::CustomDashLine);
    pen.setDashPattern({4, 5});
    drawing.painter.setPen(pen);
    drawing.painter.drawLine(drawing.layout.linkLine(client.id, client.status.server));
}

void drawClientCard(const Drawing &drawing, const ClientView &client, const ClientPlace &place)
{
    const Theme &theme = drawing.theme;
    const PaintOptions &options = drawing.options;
    const qreal em = drawing.layout.readingSize;
    const QRectF &box = place.box;
    if (!options.exposes(box.adjusted(-em, -em, em, em)))
        return;
    drawHighlightBackground(drawing, box.adjusted(-3, -3, 3, 3), options.hovered == client.id,
                            options.focused == client.id,
                            std::ranges::contains(options.lit, client.id));
    const qreal edge = drawing.line(1.2);
    drawStamped(drawing,
                Stamps::look(Stamps::Figure::Card, client.status.open, qRound(box.width() * 8),
                             qRound(box.height() * 8), qRound(em * 8)),
                box.adjusted(-edge, -edge, edge, edge), [&](const Drawing &on) {
                    on.painter.setPen(QPen(client.status.open ? theme.ink : theme.thin, edge));
                    on.painter.setBrush(theme.panel);
                    on.painter.drawRoundedRect(box, em * 0.55, em * 0.55);
                });

    const bool waits = drawing.layout.clientsTell && isClientLate(drawing.view, client, drawing.at);
    const qreal ringRoom = waits ? std::min(box.height(), em * 2.4) - em * 0.3 : 0;
    if (waits) {
        QRectF ring(0, 0, ringRoom * 0.72, ringRoom * 0.72);
        ring.moveCenter({box.right() - em * 0.35 - ringRoom / 2, box.center().y()});
        drawTimerRing(drawing, client.timer, ring, ring.width() * 0.18, theme.ink, theme.thin);
    }
    Lettering &lettering = drawing.lettering;
    if (!drawing.layout.clientsTell) {
        lettering.draw(box.center(),
                       lettering.fittedAmong(place.name, namesIn(drawing.layout.clients),
                                             {em, true}, box.width() - 2),
                       {em, true}, theme.ink);
        return;
    }
    const qreal y = box.center().y();
    const QLineF row(box.left() + em * 0.8, y, box.right() - em * 0.6 - ringRoom, y);
    if (box.height() < em * 3)
        return writeCommands(drawing, client, row, place.name + QStringLiteral(": "));
    writeOnCard(drawing, client, row.translated(0, -em * 0.7), cardTitle(drawing, client, row),
                true);
    writeCommands(drawing, client, row.translated(0, em * 0.7), {});
}

} // namespace flotilla
