#include "gui/window/lesson_commands.h"

#include "gui/files/lesson_shelf.h"
#include "gui/files/run_opener.h"
#include "gui/input/commands.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/window/side_panel.h"
#include "practice/progress.h"

#include <QFileInfo>

namespace flotilla {

void connectLessons(Commands *commands, SidePanel *side, RunOpener *opener)
{
    LessonPanel *panel = side->lessons();
    QObject::connect(panel, &LessonPanel::lessonChosen, opener, &RunOpener::openScenario);
    QObject::connect(panel, &LessonPanel::pageRequested, opener, &RunOpener::openAtPage);
    QObject::connect(panel, &LessonPanel::turned, side,
                     [side] { side->showPanelUnlessTyping(CommandId::ShowLessons); });
    QObject::connect(
        panel, &LessonPanel::predicted, side, [](const QString &file, int number, bool isRight) {
            if (isRight && isOnShelf(file))
                progress::improve(
                    progress::predictionKey(QFileInfo(file).completeBaseName(), number), 1);
        });
    commands->when(CommandId::Lessons, side, [side, panel] {
        side->choose(CommandId::ShowLessons);
        panel->choose();
    });
    for (const CommandId turn :
         {CommandId::LessonNext, CommandId::LessonBack, CommandId::LessonAnswer})
        commands->when(turn, side, [side] { side->showPanel(CommandId::ShowLessons); });
    for (const ShelfLesson &lesson : shelfLessons()) {
        const QString title = QString(lesson.title).replace(u'&', QStringLiteral("&&"));
        auto *open = new QAction(QStringLiteral("%1  %2").arg(lesson.number).arg(title), side);
        // The search uses the file name to find this action by the text of the lesson's pages.
        open->setData(lesson.file);
        QObject::connect(open, &QAction::triggered, panel,
                         [panel, file = lesson.file] { panel->open(file); });
        commands->offer({open, lesson.needsEtcd
                                   ? lesson.group
                                   : commands->menuOf((*commands)[CommandId::Lessons])});
    }
}

} // namespace flotilla
