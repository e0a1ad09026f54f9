#pragma once

#include "model/timeline.h"

#include <QMultiHash>
#include <QString>

namespace flotilla {

/// Finds the whole commands behind the shortened ones in the sentences about a run.
class WholeCommands {
public:
    /// Sets the run, which continues the one before unless clear() was called. It is read only when
    /// a sentence needs it.
    void follow(const Timeline &timeline) { m_timeline = timeline; }
    void clear() { *this = {}; }

    /// True if a sentence or a whole command in it has this text, in any case.
    [[nodiscard]] bool contains(const QString &sentence, const QString &text) const;
    /// Returns a sentence with its commands whole. One stays short if two commands fit.
    [[nodiscard]] QString expanded(const QString &sentence) const;

private:
    struct Command {
        QString shortened;
        QString whole;

        bool operator==(const Command &) const = default;
    };

    [[nodiscard]] QList<Command> commandsIn(const QString &sentence) const;
    void readOn() const;
    void add(std::string_view text) const;

    Timeline m_timeline;
    mutable std::size_t m_commandsRead = 0;
    mutable std::uint32_t m_rowsRead = 0;
    mutable QMultiHash<QString, Command> m_commands; ///< by the characters around the ellipsis
};

} // namespace flotilla
