#pragma once

#include "gui/input/commands.h"

#include <array>

namespace flotilla {

/// The topics of commands, in the order of the menu bar. Some topics share one top-level menu; see
/// MenuSpec::within.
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
    /// The top-level menu that shows those commands of this topic for which isInMenuBar() is true.
    /// A menu without such commands is left out of the menu bar.
    Menu within;
    const char *name;
    const char *title;
};

/// One row of the command table, from which Commands creates a QAction.
struct CommandSpec {
    CommandId command;
    const char *name;
    Menu menu;
    /// Menus draw a separator between adjacent commands whose groups differ.
    int group;
    /// The default shortcuts on Linux, separated by "; ", or "" if there are none. The main
    /// shortcut comes first.
    const char *keys;
    bool checkable;
    const char *text;
    const char *tip;
};

/// Returns the table of topics, indexed by Menu.
[[nodiscard]] const std::array<MenuSpec, kMenuTopicCount> &menuTable();
/// Returns the table of commands, indexed by CommandId.
[[nodiscard]] const std::array<CommandSpec, kCommands> &commandTable();
/// Returns the command with the given name, such as "CrashLeader", or nullptr if it is unknown.
[[nodiscard]] const CommandSpec *commandNamed(QStringView name);
/// Works like commandNamed(), but maps the name of a removed command to its replacement. Lessons
/// and settings may still contain such names.
[[nodiscard]] const CommandSpec *commandNamedOrReplacement(QStringView name);
/// True if the command is used often enough to be in the menu bar. Other commands are reached
/// through context menus, panels or the command search.
[[nodiscard]] bool isInMenuBar(CommandId command);
/// Translates a title, text or tip from these tables into the user's language.
[[nodiscard]] QString saidInTable(const char *text);

} // namespace flotilla
