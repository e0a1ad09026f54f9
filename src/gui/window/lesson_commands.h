#pragma once

namespace flotilla {

class Commands;
class RunOpener;
class SidePanel;

/// Connects the lesson panel and the lesson commands to the side panel and to `opener`, and adds
/// each built-in lesson to the command search.
void connectLessons(Commands *commands, SidePanel *side, RunOpener *opener);

} // namespace flotilla
