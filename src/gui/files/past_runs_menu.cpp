#include "gui/files/past_runs_menu.h"

#include "gui/files/run_opener.h"
#include "gui/widgets/plain_tip.h"

#include <QDir>

namespace flotilla {

PastRunsMenu::PastRunsMenu(RunOpener *opener, QWidget *parent)
    : QMenu(tr("Earlier r&uns"), parent), m_opener(opener)
{
    setObjectName(QStringLiteral("menuPastRuns"));
    setToolTipsVisible(true);
    connect(this, &QMenu::aboutToShow, this, &PastRunsMenu::rebuildEntries);
}

/// Rebuilds the menu from the runs on disk. Called each time the menu opens.
void PastRunsMenu::rebuildEntries()
{
    clear();
    int number = 1;
    for (const PastRun &run : m_opener->book().pastRuns(kMostListedRuns)) {
        QString words = pastRunWords(run);
        words.replace(u'&', QStringLiteral("&&"));
        QAction *action =
            addAction(number < 10 ? QStringLiteral("&%1  %2").arg(number).arg(words) : words);
        action->setStatusTip(QDir::toNativeSeparators(run.root));
        action->setToolTip(plainTip(action->statusTip()));
        connect(action, &QAction::triggered, m_opener, [this, run] { m_opener->openPast(run); });
        ++number;
    }
    if (isEmpty())
        addAction(tr("There is no earlier run"))->setEnabled(false);
}

} // namespace flotilla
