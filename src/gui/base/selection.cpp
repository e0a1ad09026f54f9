#include "gui/base/selection.h"

#include "core/types.h"
#include "picture/stage/log_table.h"

namespace flotilla {

namespace {

bool has(const ClusterView &view, const Hit &what)
{
    const auto hasEndpoint = [&view](NodeId id) { return view.server(id) || view.client(id); };
    return std::visit(
        Overload{
            [](std::monostate) { return true; },
            [&](NodeId id) { return hasEndpoint(id); },
            [&](const MessageHit &message) { return view.message(message.id) != nullptr; },
            [&](const LinkHit &link) { return hasEndpoint(link.from) && hasEndpoint(link.to); },
            [&](const EntryHit &entry) {
                return (entry.server == NodeId{} || hasEndpoint(entry.server))
                       && entry.index <= lastIndexOfRow(view, entry.server);
            },
        },
        what);
}

} // namespace

const Hit &Selection::current() const
{
    return std::holds_alternative<std::monostate>(m_pointed) ? m_chosen : m_pointed;
}

std::optional<NodeId> Selection::server() const
{
    const auto *entry = std::get_if<EntryHit>(&current());
    const NodeId *id = entry ? &entry->server : std::get_if<NodeId>(&current());
    return id && id->isServer() ? std::optional(*id) : std::nullopt;
}

const ServerView *Selection::serverIn(const ClusterView *view) const
{
    const auto id = server();
    return view && id ? view->server(*id) : nullptr;
}

std::optional<std::uint32_t> Selection::message() const
{
    const MessageHit *hit = std::get_if<MessageHit>(&current());
    return hit ? std::optional(hit->id) : std::nullopt;
}

std::optional<LinkHit> Selection::link() const
{
    const LinkHit *hit = std::get_if<LinkHit>(&current());
    return hit ? std::optional(*hit) : std::nullopt;
}

void Selection::keepTo(const ClusterView *view)
{
    const Hit before = current();
    if (!view || !has(*view, m_pointed))
        m_pointed = {};
    if (!view || !has(*view, m_chosen))
        m_chosen = {};
    if (!(before == current()))
        Q_EMIT changed();
}

void Selection::point(const Hit &at)
{
    if (std::exchange(m_pointed, at) != at)
        Q_EMIT changed();
}

void Selection::choose(const Hit &what)
{
    if (m_chosen == what && std::holds_alternative<std::monostate>(m_takenUp))
        return;
    m_chosen = what;
    m_takenUp = {};
    Q_EMIT changed();
}

void Selection::takeUp(const WhyHit &what)
{
    if (std::exchange(m_takenUp, what) != what)
        Q_EMIT changed();
}

void Selection::light(const Lit &lit)
{
    if (m_lit == lit)
        return;
    m_lit = lit;
    Q_EMIT changed();
}

void Selection::ask()
{
    const WhyHit what = asks();
    if (!std::holds_alternative<std::monostate>(what))
        Q_EMIT asked(what);
}

WhyHit Selection::asks() const
{
    const auto isOf = [this](const auto &one) {
        return m_pointed == Hit() || m_pointed == Hit(one.server);
    };
    if (const auto *entry = std::get_if<EntryHit>(&m_takenUp); entry && isOf(*entry))
        return *entry;
    if (const auto *event = std::get_if<EventHit>(&m_takenUp); event && isOf(*event))
        return *event;
    return std::visit(Overload{
                          [](NodeId id) { return WhyHit(id); },
                          [](const MessageHit &message) { return WhyHit(message); },
                          [](const EntryHit &entry) {
                              return entry.index != Index{}    ? WhyHit(entry)
                                     : entry.server.isServer() ? WhyHit(entry.server)
                                                               : WhyHit();
                          },
                          [](const auto &) { return WhyHit(); },
                      },
                      current());
}

} // namespace flotilla
