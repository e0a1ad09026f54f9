#include "gui/input/key_bindings.h"

#include "gui/base/keyboard.h"
#include "gui/input/command_table.h"

#include <QSettings>

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

/// The default shortcuts of a command on one platform, which replace those in the command table.
struct PlatformKeyOverride {
    Keyboard system;
    CommandId command;
    const char *keys;
};

// On a Mac, "Ctrl" is the Command key and "Meta" is the Control key. A Mac's function keys need the
// fn key too, so they are never listed first here. F5 remains as a second shortcut, because
// presenter remotes send it.
constexpr std::array<PlatformKeyOverride, 10> kPlatformKeyOverrides{{
    {Keyboard::Windows, CommandId::RedoAct, "Ctrl+Y; Ctrl+Shift+Z"},
    {Keyboard::Mac, CommandId::DropMessage, "Backspace; Del"},
    {Keyboard::Mac, CommandId::RenameBranch, "Ctrl+R; F2"},
    {Keyboard::Mac, CommandId::Cancel, "Ctrl+."},
    {Keyboard::Mac, CommandId::HidePanel, "Meta+Ctrl+S; F9"},
    {Keyboard::Mac, CommandId::FullScreen, "Meta+Ctrl+F"},
    {Keyboard::Mac, CommandId::Present, "Ctrl+Alt+P; F5"},
    {Keyboard::Mac, CommandId::LessonNext, "Alt+Right; Ctrl+]"},
    {Keyboard::Mac, CommandId::LessonBack, "Alt+Left; Ctrl+["},
    {Keyboard::Mac, CommandId::Manual, "Ctrl+?; F1"},
}};

const QString kShortcutsGroup = QStringLiteral("shortcuts");

QString shortcutSettingsKey(CommandId command)
{
    return kShortcutsGroup + u'/'
           + QLatin1StringView(commandTable()[static_cast<std::size_t>(command)].name);
}

KeyBindingsNotifier &keyNotifier()
{
    static KeyBindingsNotifier notifier;
    return notifier;
}

} // namespace

KeyBindings::KeyBindings()
{
    QSettings settings;
    settings.beginGroup(kShortcutsGroup);
    for (const QString &name : settings.childKeys())
        if (const CommandSpec *spec = commandNamed(name))
            m_userShortcuts[spec->command] =
                QKeySequence(settings.value(name).toString(), QKeySequence::PortableText);
}

QList<QKeySequence> KeyBindings::of(CommandId command) const
{
    if (const auto own = m_userShortcuts.find(command); own != m_userShortcuts.end())
        return {own->second};
    QList<QKeySequence> keys = usual(command);
    keys.removeIf([this](const QKeySequence &key) { return isAssignedByUser(key); });
    return keys;
}

bool KeyBindings::isAssignedByUser(const QKeySequence &key) const
{
    return std::ranges::any_of(m_userShortcuts, [&](const auto &one) { return one.second == key; });
}

QList<QKeySequence> KeyBindings::usual(CommandId command)
{
    const char *keys = commandTable()[static_cast<std::size_t>(command)].keys;
    for (const PlatformKeyOverride &other : kPlatformKeyOverrides)
        if (other.system == keyboard() && other.command == command)
            keys = other.keys;
    return QKeySequence::listFromString(QLatin1StringView(keys));
}

void KeyBindings::change(CommandId command, const QKeySequence &key)
{
    if (key == usual(command).value(0))
        QSettings().remove(shortcutSettingsKey(command));
    else
        QSettings().setValue(shortcutSettingsKey(command),
                             key.toString(QKeySequence::PortableText));
    Q_EMIT keyNotifier().changed();
}

void KeyBindings::follow(QObject *context, const std::function<void()> &callback)
{
    QObject::connect(&keyNotifier(), &KeyBindingsNotifier::changed, context, callback);
    callback();
}

} // namespace flotilla
