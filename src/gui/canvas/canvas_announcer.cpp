#include "gui/canvas/canvas_announcer.h"

#include "explain/message_words.h"
#include "gui/base/words.h"
#include "gui/canvas/canvas_accessible.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/widgets/speech.h"

#include <chrono>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kPause{400}; ///< between two announcements

void send(QAccessibleInterface *about, QAccessible::Event what)
{
    if (!about)
        return;
    QAccessibleEvent event(about, what);
    QAccessible::updateAccessibility(&event);
}

} // namespace

CanvasAnnouncer::CanvasAnnouncer(ClusterCanvas *canvas) : QObject(canvas), m_canvas(canvas)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(kPause);
    connect(&m_pause, &QTimer::timeout, this, &CanvasAnnouncer::tell);
}

void CanvasAnnouncer::lookAt()
{
    if (!m_pause.isActive())
        tell();
}

void CanvasAnnouncer::tellFocus()
{
    const Hit focused = m_canvas->hasFocus() ? m_canvas->selection().chosen() : Hit();
    if (focused == m_focused)
        return;
    m_focused = focused;
    CanvasAccessible *canvas =
        QAccessible::isActive() && m_canvas->hasFocus() ? CanvasAccessible::of(m_canvas) : nullptr;
    if (canvas)
        send(focused == Hit() ? canvas : canvas->figure(focused), QAccessible::Focus);
    const QString help = m_canvas->accessibleDescription();
    if (m_canvas->hasFocus() && m_canvas->isNavigated() && std::exchange(m_help, help) != help)
        announce(help);
}

void CanvasAnnouncer::tell()
{
    const std::shared_ptr<const ClusterView> now = m_canvas->view();
    CanvasAccessible *canvas =
        now && QAccessible::isActive() ? CanvasAccessible::of(m_canvas) : nullptr;
    if (!canvas) {
        m_told.reset();
        return;
    }
    if (now == m_told)
        return;
    canvas->forgetGone();
    // Another run, or an earlier moment: nothing happened, one looks at something else.
    const bool goesOn =
        m_told && m_told->servers.size() == now->servers.size() && m_told->now <= now->now;
    if (goesOn) {
        tellMessages(*now);
        tellServers(*now);
    }
    m_told = now;
    m_pause.start();
}

void CanvasAnnouncer::tellHeadline(const Headline &headline, bool isSettled)
{
    const bool isNew = isSettled ? headline.title != m_title || headline.detail != m_detail
                                 : headline.title != m_title && m_nextHeadline.hasExpired();
    if (!isNew || headline.title.empty())
        return;
    m_title = headline.title;
    m_detail = headline.detail;
    m_nextHeadline.setRemainingTime(kPause);
    const QString words = QString::fromStdString(followedBy(m_title, m_detail));
    announce(headline.flag == Headline::Flag::Title ? bookmarkWords(words) : words);
}

void CanvasAnnouncer::tellServers(const ClusterView &now) const
{
    for (const ServerView &server : now.servers) {
        const ServerView *was = m_told->server(server.id);
        if (was && was->up == server.up && was->paused == server.paused
            && was->status.role == server.status.role
            && was->status.currentTerm == server.status.currentTerm)
            continue;
        send(CanvasAccessible::of(m_canvas)->figure(server.id), QAccessible::DescriptionChanged);
    }
}

/// Those that were not there the last time.
void CanvasAnnouncer::tellMessages(const ClusterView &now) const
{
    for (const MessageView &message : now.inFlight) {
        if (m_told->inFlight.empty() || message.id > m_told->inFlight.back().id)
            send(CanvasAccessible::of(m_canvas)->figure(MessageHit{message.id}),
                 QAccessible::ObjectCreated);
    }
}

void CanvasAnnouncer::announce(const QString &words)
{
    m_words = words;
    flotilla::announce(m_canvas, words);
}

} // namespace flotilla
