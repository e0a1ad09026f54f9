#pragma once

#include <QMenu>

namespace flotilla {

class RunOpener;

/// A menu of recently played runs, newest first. A run is left out while its folder is in use.
/// Choosing a run opens it, normally where the user left it.
class PastRunsMenu : public QMenu {
    Q_OBJECT

public:
    /// The maximum number of runs in the menu.
    static constexpr std::size_t kMostListedRuns = 10;

    PastRunsMenu(RunOpener *opener, QWidget *parent);

private:
    void rebuildEntries();

    RunOpener *m_opener;
};

} // namespace flotilla
