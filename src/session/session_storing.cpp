// The functions of Session that try failed writes again.

#include "session/session.h"

#include "session/session_run.h"

#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kSessionRetryPause{1};

} // namespace

void Session::storeNow()
{
    post([this] {
        if (backend() != nullptr)
            checkFiles();
        retryWrites();
    });
}

void Session::checkFiles()
{
    if (!m_run->backend->checkFiles())
        return;
    m_pacer.restart();
    applyQueuedActions(*m_run);
    update();
}

void Session::retryWrites()
{
    if (Backend *current = backend())
        current->retryWrites();
    for (const auto &run : m_suspendedRuns)
        run->backend->retryWrites();
    watchDueWrites();
}

void Session::watchDueWrites()
{
    std::erase_if(m_suspendedRuns, [](const auto &run) {
        return run->token.expired() && run->backend->whyUnstored().isEmpty();
    });
    QString why = backend() != nullptr ? backend()->whyUnstored() : QString();
    const bool isOfCurrentRun = !why.isEmpty();
    for (const auto &run : m_suspendedRuns)
        if (why.isEmpty())
            why = run->backend->whyUnstored();
    if (!why.isEmpty() && !m_retryTimer->isActive())
        m_retryTimer->start(kSessionRetryPause);
    if (const std::pair now(why, isOfCurrentRun); std::exchange(m_unstored, now) != now)
        Q_EMIT unstoredChanged(why, isOfCurrentRun);
}

} // namespace flotilla
