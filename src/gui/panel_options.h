#pragma once

namespace flotilla {

class Commands;
class Selection;
class SidePanel;

/// Adds the options in the panels, such as pre-vote, and the rules of Raft to the command search.
/// Choosing such a result shows its panel, and focuses the option or highlights the rule.
void offerPanelOptions(SidePanel *side, Commands *commands, Selection *selection);

} // namespace flotilla
