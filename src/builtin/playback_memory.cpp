#include "builtin/playback.h"

#include <algorithm>
#include <utility>

namespace flotilla {

void Playback::refuse(const Action &action, const Error &error)
{
    const auto *restart = std::get_if<act::Restart>(&action);
    const auto stillDown = [&](const ServerView &server) {
        return restart && !server.up
               && (restart->servers.empty()
                   || std::find(restart->servers.begin(), restart->servers.end(), server.id)
                          != restart->servers.end());
    };
    const auto &servers = m_run->engine().servers();
    const auto down = std::find_if(servers.begin(), servers.end(), stillDown);
    if (down == servers.end() || m_run->cluster->isBroken())
        return refuse(error);
    Q_EMIT staysDown(down->id, QString::fromStdString(down->name),
                     QString::fromStdString(error.message));
}

bool Playback::escape(const RunPlace &from, const QString &why)
{
    if (m_branches.isInMemory())
        return false;
    if (!std::exchange(m_escapes, true))
        whenIdle([this, from, why] { goOnInMemory(from, why); });
    return true;
}

void Playback::goOnInMemory(const RunPlace &from, const QString &why)
{
    if (!std::exchange(m_escapes, false))
        return; // another run has begun
    auto state = m_run->stateAt(from);
    if (!state)
        return refuse(state.error());
    state->driver = m_run->driver->copyFor(m_run->engine());
    auto run = m_branches.moveToMemory(*state, m_run->options);
    if (!run) {
        setPlaying(false);
        return refuse(run.error());
    }
    adopt(*std::move(run));
    Q_EMIT branched(snapshot());
    Q_EMIT refused(tr("The files of the run cannot be written (%1). The run continues in memory, "
                      "and no data is lost. Save the run before you close the window.")
                       .arg(why));
}

} // namespace flotilla
