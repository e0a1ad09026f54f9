#pragma once

#include <QMenu>

namespace flotilla {

class RunOpener;

/// The menu of the runs that were played last, newest first. Each continues where it was left.
class PastRunsMenu : public QMenu {
    Q_OBJECT

public:
    static constexpr std::size_t kMostListedRuns = 10;

    PastRunsMenu(RunOpener *opener, QWidget *parent);

private:
    void rebuildEntries();

    RunOpener *m_opener;
};

} // namespace flotilla
