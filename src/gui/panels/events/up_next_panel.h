#pragma once

#include "gui/panels/panel.h"

class QLabel;
class QListView;

namespace flotilla {

class RowDelegate;
class UpNextModel;

/// The top of the panel "Events": the next events, and the commands for them.
class UpNextPanel : public Panel {
    Q_OBJECT

public:
    UpNextPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    /// Sets its height to at most so many pixels, in whole rows. Without room for a row, it is hidden.
    void fit(int room);

private:
    void choose(const QModelIndex &index);
    void followSelection();
    void showMenu(QPoint at);

    QLabel *m_heading;
    QListView *m_list;
    UpNextModel *m_model;
    RowDelegate *m_delegate;
    bool m_following = false; ///< rows change by themselves, nobody chooses
};

} // namespace flotilla
