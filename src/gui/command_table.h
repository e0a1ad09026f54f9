#pragma once

#include "gui/commands.h"

#include <array>

namespace flotilla {

/// The topics of commands, in the order of the menu bar.
enum class Menu {
    File,
    Cluster,
    Selection,
    Time,
    History,
    View,
    Panels,
    Theme,
    Terms,
    Lessons,
    Help
};
inline constexpr std::size_t kMenuTopicCount = static_cast<std::size_t>(Menu::Help) + 1;

struct MenuSpec {
    Menu within; ///< the menu that has its frequent commands
    const char *name;
    const char *title;
};

/// Commands of the same group stand together in the menu, with a line between groups.
struct CommandSpec {
    CommandId command;
    const char *name;
    Menu menu;
    int group;
    const char *keys; ///< on Linux, separated by "; ", the one to be shown first; "": none
    bool checkable;
    const char *text;
    const char *tip;
};

/// Returns the menus, in the order of the enumeration.
[[nodiscard]] const std::array<MenuSpec, kMenuTopicCount> &menuTable();
/// Returns the commands, in the order of the enumeration.
[[nodiscard]] const std::array<CommandSpec, kCommands> &commandTable();
/// Returns the command of this name, such as "CrashLeader", or nullptr.
[[nodiscard]] const CommandSpec *commandNamed(QStringView name);
/// As commandNamed(). For a removed command, which lessons and settings may name, returns the one in its place.
[[nodiscard]] const CommandSpec *commandNamedOrReplacement(QStringView name);
/// True for the frequent commands. The others are in context menus, in panels and in the command search.
[[nodiscard]] bool isInMenuBar(CommandId command);
/// Returns a text of these tables in the user's language.
[[nodiscard]] QString saidInTable(const char *text);

} // namespace flotilla
