#pragma once

#include <QString>

namespace flotilla {

/// Returns a text with the keys of this system and user. `{CrashLeader}` becomes the key of that
/// command, or its name if it has no key. `{key:Ctrl+Left}` is a key that cannot be changed. Other
/// text in braces stays.
[[nodiscard]] QString withKeys(const QString &text);

/// Does the same for a page of the manual, which is also read outside the program. There,
/// `<kbd>Ctrl+Z</kbd>` stands for the command that has this key on Linux, or else for the key.
[[nodiscard]] QString withShortcutsInManualPage(const QString &page);

} // namespace flotilla
