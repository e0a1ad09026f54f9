#pragma once

namespace flotilla {

class Commands;
class Selection;
class SidePanel;

/// Lets the command search find the options in the panels, such as pre-vote, and the rules of Raft.
/// Choosing one shows its panel and goes to its control.
void offerPanelOptions(SidePanel *side, Commands *commands, Selection *selection);

} // namespace flotilla
