#pragma once

#include "gui/input/commands.h"

#include <QKeySequence>
#include <QObject>

#include <functional>
#include <map>

namespace flotilla {

/// Maps commands to their shortcuts: the defaults of this platform, overridden by the user's
/// changes from the settings.
class KeyBindings {
public:
    /// Reads the user's changes from the settings.
    KeyBindings();

    /// Returns the shortcuts of `command`; the first one is shown to the user. A default shortcut
    /// is omitted if the user has assigned it to another command. If the user has removed the
    /// command's shortcut, the list holds one empty sequence.
    [[nodiscard]] QList<QKeySequence> of(CommandId command) const;
    /// True if the user has assigned `key` to some command.
    [[nodiscard]] bool isAssignedByUser(const QKeySequence &key) const;
    /// Returns the default shortcuts of `command` on this platform.
    [[nodiscard]] static QList<QKeySequence> usual(CommandId command);

    /// Assigns `key` to `command`, and saves the change in the settings. An empty `key` leaves the
    /// command without a shortcut. Passing the command's first default shortcut removes the user's
    /// change, so that the defaults apply again.
    static void change(CommandId command, const QKeySequence &key);
    /// Calls `callback` now and after each call of change(), as long as `context` exists.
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
