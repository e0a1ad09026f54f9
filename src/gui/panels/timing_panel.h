#pragma once

#include "gui/panels/panel.h"
#include "gui/widgets/edit_rest.h"

#include <memory>

namespace flotilla {

class ExtensionRows;

namespace Ui {
class TimingPanel;
}

/// Election timeouts and heartbeats, and the extensions of Raft, of all servers or of one. Also the
/// timeout of the clients.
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
    /// What was typed and turned goes out as one action.
    void change();
    void set(const OptionsChange &change);
    /// Of the servers that are shown: all, or one.
    [[nodiscard]] RaftOptions shownOptions() const;
    /// Returns the timeouts that the built-in clients use, or else that of the next new client.
    [[nodiscard]] std::vector<Duration> clientTimeouts() const;

    std::unique_ptr<Ui::TimingPanel> m_ui;
    ExtensionRows *m_extensions;
    std::vector<RaftOptions> m_options; ///< by server; empty without a run
    RaftOptions m_shown;                ///< in the boxes, before anybody turned them
    EditRest m_rest;
};

} // namespace flotilla
