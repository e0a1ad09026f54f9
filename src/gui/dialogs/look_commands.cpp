#include "gui/dialogs/look_commands.h"

#include "gui/base/appearance.h"
#include "gui/dialogs/preferences_dialog.h"
#include "gui/input/commands.h"

#include <QEvent>
#include <QMainWindow>
#include <QScreen>

#include <algorithm>
#include <span>
#include <utility>

namespace flotilla {

namespace {

constexpr std::pair<CommandId, Appearance::Choice> kThemeChoices[] = {
    {CommandId::ThemeSystem, Appearance::Choice::System},
    {CommandId::ThemeLight, Appearance::Choice::Light},
    {CommandId::ThemeDark, Appearance::Choice::Dark},
    {CommandId::ThemeHighContrast, Appearance::Choice::HighContrast},
    {CommandId::ThemePrint, Appearance::Choice::Print},
};
constexpr std::pair<CommandId, Theme::Palette> kTermChoices[] = {
    {CommandId::TermsStandard, Theme::Palette::Standard},
    {CommandId::TermsOkabeIto, Theme::Palette::OkabeIto},
};

/// Of the window, in sizes of type: a larger one would push it off the screen.
constexpr qreal kLeastWidth = 36;

} // namespace

LookCommands::LookCommands(Commands *commands, Appearance *appearance, QMainWindow *window)
    : QObject(window), m_commands(commands), m_appearance(appearance), m_window(window)
{
    for (const auto &[command, choice] : kThemeChoices)
        commands->when(command, this, [this, choice = choice] { m_appearance->choose(choice); });
    for (const auto &[command, palette] : kTermChoices)
        commands->when(command, this,
                       [this, palette = palette] { m_appearance->chooseTerms(palette); });
    commands->when(CommandId::BiggerType, this, [this] { m_appearance->changeSize(1); });
    commands->when(CommandId::SmallerType, this, [this] { m_appearance->changeSize(-1); });
    commands->when(CommandId::Preferences, this, [this] { showPreferences(); });
    connect(appearance, &Appearance::changed, this, &LookCommands::showChoice);
    showChoice();
    window->installEventFilter(this);
}

bool LookCommands::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::WindowStateChange) // by the system too, or as it was left
        (*m_commands)[CommandId::FullScreen]->setChecked(m_window->isFullScreen());
    else if (event->type() == QEvent::ThemeChange)
        m_appearance->systemChanged();
    return QObject::eventFilter(watched, event);
}

void LookCommands::showChoice()
{
    const Commands &commands = *m_commands;
    for (const auto &[command, choice] : kThemeChoices)
        commands[command]->setChecked(m_appearance->choice() == choice);
    for (const auto &[command, palette] : kTermChoices)
        commands[command]->setChecked(m_appearance->termPalette() == palette);
    const std::span<const int> sizes = Appearance::sizes();
    const auto bigger = std::upper_bound(sizes.begin(), sizes.end(), m_appearance->size());
    const qreal usual = m_appearance->theme().readingSize() / m_appearance->size();
    commands[CommandId::BiggerType]->setEnabled(
        bigger != sizes.end()
        && *bigger * usual * kLeastWidth <= m_window->screen()->availableSize().width());
    commands[CommandId::SmallerType]->setEnabled(m_appearance->size() > sizes.front());
}

void LookCommands::showPreferences()
{
    if (!m_preferences)
        m_preferences = new PreferencesDialog(m_appearance, m_commands, m_window);
    m_preferences->show();
    m_preferences->raise();
    m_preferences->activateWindow();
}

} // namespace flotilla
