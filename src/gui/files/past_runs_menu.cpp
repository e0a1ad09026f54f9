#include "gui/files/past_runs_menu.h"

#include "gui/files/run_opener.h"
#include "gui/widgets/plain_tip.h"

#include <QDir>
#include <QMenu>
#include <QWidget>

namespace flotilla {

PastRunsMenu::PastRunsMenu(RunOpener *opener, QWidget *parent)
    : QObject(parent), m_opener(opener), m_menu(new QMenu(tr("Earlier r&uns"), parent))
{
    m_menu->setObjectName(QStringLiteral("menuPastRuns"));
    m_menu->setToolTipsVisible(true);
    connect(m_menu, &QMenu::aboutToShow, this, &PastRunsMenu::fill);
}

/// When it is opened: the runs are read from the disk.
void PastRunsMenu::fill()
{
    m_menu->clear();
    int number = 1;
    for (const PastRun &run : m_opener->book().pastRuns(kMost)) {
        QString words = pastRunWords(run);
        words.replace(u'&', QStringLiteral("&&"));
        QAction *action = m_menu->addAction(
            number < 10 ? QStringLiteral("&%1  %2").arg(number).arg(words) : words);
        action->setStatusTip(QDir::toNativeSeparators(run.root));
        action->setToolTip(plainTip(action->statusTip()));
        connect(action, &QAction::triggered, m_opener, [this, run] { m_opener->openPast(run); });
        ++number;
    }
    if (m_menu->isEmpty())
        m_menu->addAction(tr("There is no earlier run"))->setEnabled(false);
}

} // namespace flotilla
