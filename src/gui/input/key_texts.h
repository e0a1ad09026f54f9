#pragma once

#include <QString>

namespace flotilla {

/// Replaces the placeholders in `text` with the shortcuts of this platform and user.
/// `{CrashLeader}` becomes that command's shortcut, or its name if it has no shortcut.
/// `{key:Ctrl+Left}` names a fixed key that the user cannot change, and `{key:Shift+}` the
/// modifier before a word such as "click". Other text in braces is left as it is.
[[nodiscard]] QString withKeys(const QString &text);

/// Replaces the keys in a page of the manual with the shortcuts of this platform and user. The
/// pages are also read outside the program, so they have no placeholders. Instead,
/// `<kbd>Ctrl+Z</kbd>` stands for the command whose first default shortcut on Linux is Ctrl+Z. If
/// there is no such command, it stands for the key itself.
[[nodiscard]] QString withShortcutsInManualPage(const QString &page);

} // namespace flotilla
