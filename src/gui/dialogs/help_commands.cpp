#include "gui/dialogs/help_commands.h"

#include "gui/dialogs/about_dialog.h"
#include "gui/dialogs/cheat_sheet.h"
#include "gui/dialogs/command_palette.h"
#include "gui/dialogs/manual.h"
#include "gui/files/run_opener.h"
#include "gui/input/commands.h"
#include "gui/input/key_bindings.h"
#include "session/session_link.h"

#include <QMainWindow>

#include <utility>

namespace flotilla {

HelpCommands::HelpCommands(const SessionLink *session, Commands *commands, Selection *selection,
                           RunOpener *opener, QMainWindow *window)
    : QObject(window), m_commands(commands), m_window(window)
{
    auto *palette = new CommandPalette(commands, selection, window);
    commands->when(CommandId::CommandPalette, this, [palette, session, window] {
        QStringList serverNames;
        if (const auto &view = session->shown().view)
            for (const ServerView &server : view->servers)
                serverNames << QString::fromStdString(server.name);
        palette->open(window->centralWidget()->geometry(), serverNames);
    });
    connect(palette, &CommandPalette::sectionChosen, this, &HelpCommands::openManual);
    connect(palette, &CommandPalette::answerChosen, opener,
            [opener](const QString &file) { opener->openScenario(file); });
    commands->when(CommandId::CheatSheet, this, [this] { switchSheet(); });
    commands->when(CommandId::Manual, this, [this] { openManual(QStringLiteral("README")); });
    commands->when(CommandId::FirstSteps, this, [this] { openManual(QStringLiteral("stage")); });
    commands->when(CommandId::ScenarioLanguage, this,
                   [this] { openManual(QStringLiteral("scenario")); });
    commands->when(CommandId::TraceFormat, this, [this] { openManual(QStringLiteral("trace")); });
    KeyBindings::follow(this, [this] { delete m_sheet; }); // it would show the old key
    commands->when(CommandId::About, this, [this] { (new AboutDialog(m_window))->show(); });
}

void HelpCommands::switchSheet()
{
    if (m_sheet) {
        m_sheet->close();
        return;
    }
    m_sheet = new CheatSheet(*m_commands, m_window);
    m_sheet->show();
    m_sheet->activateWindow(); // so that Escape closes it
}

void HelpCommands::openManual(const QString &page, const QString &heading)
{
    if (!m_manual) {
        m_manual = new Manual(m_window);
        // Avoid show(): in a browser, the manual would fill the page and have no close button.
        m_manual->showNormal();
    }
    m_manual->open(page, heading);
    m_manual->raise();
    m_manual->activateWindow();
}

} // namespace flotilla
