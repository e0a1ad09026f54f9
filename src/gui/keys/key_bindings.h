#pragma once

#include "gui/commands.h"

#include <QKeySequence>
#include <QObject>

#include <functional>
#include <map>

namespace flotilla {

/// The keys of the commands: the usual ones of this system, and the user's changes from the settings.
class KeyBindings {
public:
    /// Reads the settings.
    KeyBindings();

    /// Returns the keys of a command, the one to be shown first. A key that the user gave to a
    /// command is no other command's, whatever it usually does.
    [[nodiscard]] QList<QKeySequence> of(CommandId command) const;
    /// True if the user has given this key to a command.
    [[nodiscard]] bool isAssignedByUser(const QKeySequence &key) const;
    /// Returns the keys that a command has at the first start.
    [[nodiscard]] static QList<QKeySequence> usual(CommandId command);

    /// Gives a command another key, or none, and keeps that in the settings.
    static void change(CommandId command, const QKeySequence &key);
    /// Calls `show` now and after each change, as long as `context` exists.
    static void follow(QObject *context, const std::function<void()> &callback);

private:
    std::map<CommandId, QKeySequence> m_userShortcuts;
};

/// Reports changes to the callers of KeyBindings::follow().
class KeyBindingsNotifier : public QObject {
    Q_OBJECT

Q_SIGNALS:
    void changed();
};

} // namespace flotilla
