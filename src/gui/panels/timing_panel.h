#pragma once

#include "gui/panels/panel.h"
#include "gui/widgets/edit_rest.h"

#include <memory>

namespace flotilla {

class ExtensionRows;

namespace Ui {
class TimingPanel;
}

/// Lets the user edit the election timeout, the heartbeat interval and the Raft extensions, for all
/// servers or for one. The clients' timeout is edited here too.
class TimingPanel : public Panel {
    Q_OBJECT

public:
    TimingPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);
    ~TimingPanel() override;

    void beginRun() override;
    void beginBranch() override;
    void showSnapshot(const Snapshot &snapshot) override;
    [[nodiscard]] QScrollArea *optionsArea() const override;

private:
    void showScope(const ClusterView &view);
    void showOptions();
    void showWords();
    [[nodiscard]] OptionsChange valuesInBoxes() const;
    /// What was typed and turned goes out as one action.
    void change();
    void set(const OptionsChange &change);
    /// Of the servers that are shown: all, or one.
    [[nodiscard]] RaftOptions shownOptions() const;
    /// Returns the timeouts of the built-in clients. Returns a single value if one timeout is set
    /// for all clients, or the default timeout if there are no clients.
    [[nodiscard]] std::vector<Duration> clientTimeouts() const;

    std::unique_ptr<Ui::TimingPanel> m_ui;
    ExtensionRows *m_extensions;
    std::vector<RaftOptions> m_options; ///< by server; empty without a run
    RaftOptions m_shown;                ///< The options that were last put into the boxes.
    /// The values in the boxes before any edit. They differ from `m_shown` if a box has clamped its
    /// value, and that must not count as an edit.
    OptionsChange m_untouched;
    EditRest m_rest;
};

} // namespace flotilla
