#pragma once

#include "gui/panels/panel.h"

class QCheckBox;
class QTreeView;

namespace flotilla {

class ElidedLabel;
class InspectorModel;

/// The foot of the panel "Why?": the state of what the user points at, or else has selected. The command "Inspect"
/// unfolds it.
class InspectorPanel : public Panel {
    Q_OBJECT

public:
    InspectorPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;

    void fold();
    /// The selected lines, or all of them, a line each; field and value parted by a tab.
    [[nodiscard]] QString text(bool selectedOnly) const;

Q_SIGNALS:
    void unfolded(bool isOpen);

private:
    void setUpList();
    void follow();

    QCheckBox *m_fold; ///< names the selection, and shows the list
    ElidedLabel *m_kind;
    QTreeView *m_list;
    InspectorModel *m_model;
};

} // namespace flotilla
