#pragma once

namespace flotilla {

class Commands;
class Selection;
class SidePanel;

/// Adds the options of the panels "Timing" and "Network", such as pre-vote, to the command search.
/// Also adds the rules of Raft that the user can turn off. Choosing such a result shows its panel.
/// The panel focuses the option or highlights the rule, if the user can change it in this run.
void offerPanelOptions(SidePanel *side, Commands *commands, Selection *selection);

} // namespace flotilla
