#pragma once

#include "model/applied_values.h"
#include "model/view.h"

#include <QString>
#include <QStringList>

namespace flotilla {

// These functions make the texts on the stage.

/// Returns a command as one line, such as "x=3". A very long command is shortened.
[[nodiscard]] QString commandText(std::string_view command);
/// Returns a whole command as one line, to be shortened by Lettering::fittedAmong().
[[nodiscard]] QString wholeCommandText(std::string_view command);
/// Returns the commands from which the label of a message or client must stay distinct: each
/// client's current or last command, and the commands at the end of each log.
[[nodiscard]] QStringList recentCommandTexts(const ClusterView &view);
/// Returns the full text of an entry of `log`, such as "x=3", "+S4" or "no-op".
[[nodiscard]] QString entryText(const ClusterView &view, const Entry &entry, Index at,
                                const Log &log);
/// True if an exercise can show just the entry's term and omit its command. False for client
/// commands, for membership changes, and if a different entry has the same index and term.
[[nodiscard]] bool isIdentifiedByTerm(const ClusterView &view, const Entry &entry, Index at);
/// Returns the `most` key-value pairs that were written last, as texts such as "x=3", sorted by
/// key. An extra item such as "2 more" counts the other pairs. Long keys and values are truncated
/// unless `isWhole` is set.
[[nodiscard]] QStringList recentKeyValueTexts(const ServerValues &values, std::size_t most,
                                              bool isWhole = false);
/// Returns a client's pending command, or else its last answered command, or else "". This is the
/// command that clientStatusText() quotes.
[[nodiscard]] QString commandOfClient(const ClusterView &view, const ClientView &client);
/// Describes a client's pending command and the server that it was sent to, or else the client's
/// last answer.
[[nodiscard]] QString clientStatusText(const ClusterView &view, const ClientView &client);

/// Returns the `name` of each element, for a list of ServerPlace, ClientPlace or Diagram::Lane.
template <typename Places>
[[nodiscard]] QStringList namesIn(const Places &places)
{
    QStringList names;
    for (const auto &place : places)
        names << place.name;
    return names;
}

} // namespace flotilla
