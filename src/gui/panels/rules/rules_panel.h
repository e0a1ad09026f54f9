#pragma once

#include "core/rules.h"
#include "gui/panels/panel.h"

#include <optional>

class QLabel;
class QListView;

namespace flotilla {

class ClaimDelegate;
class ClaimModel;
class SafetyPanel;

/// The rules of Raft, each a switch: what it says, what it guards. Turning one off is an act of the run
/// like any other. The safety properties are below them.
class RulesPanel : public Panel {
    Q_OBJECT

public:
    RulesPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    /// Unfolds the safety properties.
    void showSafety();

private:
    void shareRoom();
    /// A run whose rules cannot be changed has only the properties, and the panel is named after them.
    void fitTo(const Snapshot &run);
    void showLit();

    QListView *m_list;
    ClaimModel *m_model;
    ClaimDelegate *m_delegate;
    QLabel *m_hint;
    SafetyPanel *m_safety;
    bool m_hasRules = true;
    bool m_showsSafety = false;
    std::optional<Rule> m_lit; ///< the one that a lesson speaks of
};

} // namespace flotilla
