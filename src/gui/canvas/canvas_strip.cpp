#include "gui/canvas/canvas_strip.h"

#include "gui/base/keyboard.h"
#include "gui/base/words.h"
#include "gui/canvas/log_words.h"
#include "gui/input/key_texts.h"
#include "picture/lettering.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct Strip {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Strip)
};

QString endpointWords(const ClusterView &view, NodeId id)
{
    if (const ServerView *server = view.server(id))
        return inspectServer(view, *server);
    const ClientView *client = view.client(id);
    return client ? inspectClient(view, *client) : QString();
}

} // namespace

QString inspectionOf(const ClusterView &view, const Hit &what, AppliedValues &values)
{
    return std::visit(
        Overload{
            [](std::monostate) { return QString(); },
            [&view](NodeId id) { return endpointWords(view, id); },
            [&view](MessageHit hit) {
                const MessageView *message = view.message(hit.id);
                return message ? inspectMessage(view, *message) : QString();
            },
            [&view](const LinkHit &link) { return inspectLink(view, link.from, link.to); },
            [&](const EntryHit &entry) { return logWords(view, entry, values); },
        },
        what);
}

QString pressWords(const ClusterView &view, const Hit &what)
{
    const auto server = [&view](NodeId id) {
        const ServerView *pressed = view.server(id);
        if (!pressed)
            return QString();
        return (!pressed->up      ? Strip::tr("restart %1")
                : pressed->paused ? Strip::tr("resume %1")
                                  : Strip::tr("crash %1"))
            .arg(nameOf(view, id));
    };
    const auto link = [&view](const LinkHit &pressed) {
        if (!pressed.from.isServer() || !pressed.to.isServer())
            return QString();
        const bool up =
            view.links.isUp(pressed.from, pressed.to) || view.links.isUp(pressed.to, pressed.from);
        return up ? Strip::tr("cut the link") : Strip::tr("heal the link");
    };
    return std::visit(Overload{
                          [](std::monostate) { return QString(); },
                          server,
                          [](MessageHit) { return Strip::tr("deliver now"); },
                          link,
                          [](const EntryHit &entry) {
                              return entry.server.isServer() || entry.index != Index{}
                                         ? Strip::tr("ask why")
                                         : QString();
                          },
                      },
                      what);
}

QStringList actWords(const ClusterView &view, const Hit &what, bool byKeyboard)
{
    if (what == Hit())
        return {};
    const QString press = pressWords(view, what);
    const auto *endpoint = std::get_if<NodeId>(&what);
    const bool isServer = endpoint && endpoint->isServer();
    const bool isEntry = std::holds_alternative<EntryHit>(what) && !press.isEmpty();
    if (!byKeyboard && isTouchInUse())
        return {isServer || isEntry ? Strip::tr("Tap: %1").arg(press) : Strip::tr("Tap: select"),
                Strip::tr("Long press: more")};
    if (!byKeyboard)
        return {isServer || isEntry ? Strip::tr("Click: %1").arg(press) : Strip::tr("Click: select"),
                Strip::tr("Right click: more")};
    QStringList acts;
    if (!press.isEmpty())
        acts << withKeys(Strip::tr("{key:Return}: %1")).arg(press);
    acts << withKeys(Strip::tr("{key:Menu}: more"));
    if (isServer)
        acts << withKeys(Strip::tr("{key:Ctrl+Right}: links"))
             << withKeys(Strip::tr("{key:PgDown}: messages"));
    else if (std::holds_alternative<LinkHit>(what))
        acts << withKeys(Strip::tr("{key:Ctrl+Down}: other way"));
    return acts;
}

QStringList hintsForNothingPointedAt(const ClusterView &view, bool namesNextEvent, bool showsEntries,
                                     bool knowsSingleEvents)
{
    const NodeSet up = view.voters.where([&](NodeId id) { return view.server(id)->up; });
    const bool hasMajority = view.voters.empty() || view.isMajority(up);
    if (isTouchInUse())
        return {hasMajority ? Strip::tr("Tap a server to crash it")
                            : Strip::tr("Tap a crashed server to restart it"),
                Strip::tr("Long press: more")};
    QStringList hints{hasMajority ? Strip::tr("Click a server to crash it")
                                  : Strip::tr("Click a crashed server to restart it")};
    if (!knowsSingleEvents && namesNextEvent)
        hints << withKeys(Strip::tr("{Step} or {key:Shift+}click on Step plays only the next event"));
    else if (!knowsSingleEvents && !showsEntries)
        hints << withKeys(Strip::tr("{Step} plays a single event"));
    else if (showsEntries)
        hints << Strip::tr("Click an entry to ask about it") << Strip::tr("Right-click for more");
    return hints;
}

void markHit(PaintOptions &options, const Hit &what, bool isFocus)
{
    if (const auto *endpoint = std::get_if<NodeId>(&what))
        (isFocus ? options.focused : options.hovered) = *endpoint;
    else if (const auto *message = std::get_if<MessageHit>(&what))
        (isFocus ? options.focusedMessage : options.hoveredMessage) = message->id;
    else if (const auto *link = std::get_if<LinkHit>(&what))
        (isFocus ? options.focusedLink : options.hoveredLink) = *link;
    else if (const auto *entry = std::get_if<EntryHit>(&what))
        (isFocus ? options.focusedEntry : options.hoveredEntry) = {entry->server, entry->index};
}

void StageFoot::paint(QPainter &painter, const QRectF &rect, const Theme &theme, qreal em, Words words)
{
    auto &[text, textMatters, acts] = words;
    m_text.set(text, theme.font(em), rect.size());
    m_text.draw(painter, rect.topLeft(), textMatters ? theme.ink : theme.quiet);
    Lettering lettering(painter, theme);
    const QString between = QStringLiteral(" · ");
    while (!acts.isEmpty() && lettering.width(acts.join(between), {em}) > rect.width())
        acts.removeLast();
    const qreal line = em * 1.35;
    if (static_cast<qreal>(text.isEmpty() ? 1 : m_text.lineCount() + 1) * line <= rect.height())
        lettering.draw({rect.left(), rect.bottom() - line / 2}, acts.join(between), {em},
                       theme.quiet, Lettering::Anchor::Left);
}

} // namespace flotilla
