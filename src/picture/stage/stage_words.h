#pragma once

#include "model/applied_values.h"
#include "model/view.h"

#include <QString>
#include <QStringList>

namespace flotilla {

// The texts on the stage. Screen readers get the same ones.

/// Returns the beginning of a command in one line, such as "x=3".
[[nodiscard]] QString commandText(std::string_view command);
/// Returns all of a command in one line, for Lettering::fittedAmong().
[[nodiscard]] QString wholeCommandText(std::string_view command);
/// Returns the commands that a message or a client is compared with: those of the clients, and the
/// last ones of the logs.
[[nodiscard]] QStringList recentCommandTexts(const ClusterView &view);
/// Returns all that an entry of this server's log says: "x=3", "+S4" or "no-op".
[[nodiscard]] QString entryText(const ClusterView &view, const Entry &entry, Index at,
                                const Log &log);
/// True if an exercise need not show an entry's command. That is not so for those of clients, for
/// changes of members, and if another entry has the same index and term.
[[nodiscard]] bool isIdentifiedByTerm(const ClusterView &view, const Entry &entry, Index at);
/// Returns at most `most` values such as "x=3": those written last, sorted by key. A last item
/// such as "2 more" counts the others. isWhole: long keys and values are not cut.
[[nodiscard]] QStringList recentKeyValueTexts(const ServerValues &values, std::size_t most,
                                              bool isWhole = false);
/// Returns the command that clientText() quotes; "" if there is none.
[[nodiscard]] QString commandOfClient(const ClusterView &view, const ClientView &client);
/// Returns a client's open command and the server that it asks, or its last answer.
[[nodiscard]] QString clientStatusText(const ClusterView &view, const ClientView &client);

/// Returns the names of the places of servers or clients, or of lanes.
template <typename Places>
[[nodiscard]] QStringList namesIn(const Places &places)
{
    QStringList names;
    for (const auto &place : places)
        names << place.name;
    return names;
}

} // namespace flotilla
