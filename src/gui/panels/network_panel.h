#pragma once

#include "gui/panels/panel.h"
#include "gui/widgets/edit_rest.h"

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

namespace Ui {
class NetworkPanel;
}

/// Shows and changes what all links, or one, do to messages. It turns to the link that is selected on the stage.
class NetworkPanel : public Panel {
    Q_OBJECT

public:
    NetworkPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);
    ~NetworkPanel() override;

    void beginRun() override;
    void beginBranch() override;
    void showSnapshot(const Snapshot &snapshot) override;
    [[nodiscard]] QScrollArea *optionsArea() const override;

private:
    void listLinks(const ClusterView &view);
    void followSelection();
    /// Empty: all links.
    void turnTo(std::optional<LinkHit> link);
    void showTraits();
    [[nodiscard]] QString note() const;
    /// Returns the direction of m_link that the fields show.
    [[nodiscard]] LinkHit direction() const;
    [[nodiscard]] const LinkTraits &traits() const;
    /// Requests what was typed and turned, as one action.
    void change();

    std::unique_ptr<Ui::NetworkPanel> m_ui;
    Names m_names;                 ///< of the endpoints that m_links are between
    std::vector<LinkHit> m_links;  ///< as in the list, below "all links"
    std::optional<LinkHit> m_link; ///< empty: all links
    Hit m_followed;                ///< the selection that was seen last
    LinkTraits m_shown;            ///< in the fields, before the user changed them
    EditRest m_rest;
};

} // namespace flotilla
