#include "gui/lesson_commands.h"

#include "gui/commands.h"
#include "gui/docks.h"
#include "gui/files/lesson_shelf.h"
#include "gui/files/run_opener.h"
#include "gui/panels/lesson_panel.h"
#include "gui/time/time_cursor.h"

#include <QMenu>

namespace flotilla {

LessonCommands::LessonCommands(Commands *commands, Docks *docks, RunOpener *opener,
                               TimeCursor *cursor, QMenu *menu)
    : QObject(menu), m_docks(docks)
{
    LessonPanel *panel = &docks->lessons();
    connect(panel, &LessonPanel::lessonChosen, opener, &RunOpener::openScenario);
    connect(panel, &LessonPanel::goOnRequested, this, &LessonCommands::playRequested);
    connect(panel, &LessonPanel::helpRequested, this, &LessonCommands::helpRequested);
    connect(panel, &LessonPanel::momentRequested, cursor, &TimeCursor::lookAtMoment);
    connect(panel, &LessonPanel::returnRequested, this, &LessonCommands::goToBranchRequested);
    connect(panel, &LessonPanel::skipRequested, this, &LessonCommands::skipAhead);
    connect((*commands)[CommandId::Lessons], &QAction::triggered, this, [docks, panel] {
        docks->raise(QStringLiteral("lessonDock"));
        panel->choose();
    });
    menu->addSeparator();
    int number = 0;
    for (const ShelfLesson &lesson : shelfLessons()) {
        const QString title = QString(lesson.title).replace(u'&', QStringLiteral("&&"));
        connect(menu->addAction(QStringLiteral("%1  %2").arg(++number).arg(title)),
                &QAction::triggered, panel, [panel, file = lesson.file] { panel->open(file); });
    }
}

void LessonCommands::openFirst()
{
    m_docks->raise(QStringLiteral("lessonDock"));
    m_docks->lessons().open(shelfLessons().front().file);
}

/// Runs at full speed. The next page stops the time, so the condition itself is never met.
void LessonCommands::skipAhead()
{
    Q_EMIT runToRequested({.kind = StopCondition::Kind::Condition,
                           .text = tr("the next page"),
                           .isMet = [](const ClusterState &) { return false; }});
}

} // namespace flotilla
