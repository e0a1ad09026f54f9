#include "gui/window/presentation.h"

#include "gui/base/appearance.h"
#include "gui/input/key_router.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/window/side_panel.h"
#include "gui/window/talk_remote.h"

#include <QMainWindow>
#include <QMenuBar>
#include <QScreen>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// The font size of a presentation, in per cent. On a small screen it is reduced to fit
/// kMinLettersAcross and kMinLettersDown letters, and then rounded to the nearest size that
/// Appearance offers. If the user's font size is larger, that size is kept.
constexpr int kPresentationFontPercent = 175;
constexpr int kMinLettersAcross = 56;
constexpr int kMinLettersDown = 42;

} // namespace

Presentation::Presentation(Commands *commands, Appearance *appearance, SidePanel *side,
                           TalkRemote *talk, QMainWindow *window)
    : QObject(window), m_commands(commands), m_appearance(appearance), m_window(window),
      m_sidePanel(side), m_talk(talk)
{
    connect(this, &Presentation::activeChanged, talk, &TalkRemote::setPresenting);
    commands->when(CommandId::ToBeginning, talk, &TalkRemote::goToBeginning);
    connect((*commands)[CommandId::Present], &QAction::toggled, this,
            [this](bool on) { on ? begin() : end(); });
    connect(this, &Presentation::activeChanged, commands->keys(), &KeyRouter::setPresenting);
    connect(commands->keys(), &KeyRouter::presenterKeyPressed, this,
            &Presentation::handleRemoteKey);
    // In a browser, the screen is the page, which grows when the browser grants full screen.
    connect(window->screen(), &QScreen::geometryChanged, this, [this] {
        if (m_isActive)
            fitFontToScreen();
    });
}

void Presentation::begin()
{
    if (std::exchange(m_isActive, true))
        return;
    Q_EMIT activeChanged(true);
    m_previousPanel = m_sidePanel->chosenPanel();
    m_wasLessonHidden = m_sidePanel->lessons()->isOpen() && !m_sidePanel->lessons()->isVisible();
    QAction *full = (*m_commands)[CommandId::FullScreen];
    m_wasFullScreen = full->isChecked();
    m_usualFontPercent = m_appearance->size();
    m_appearance->setPassing(true);
    fitFontToScreen();
    m_sidePanel->choose(std::nullopt); // This hides the side panel, unless a lesson is open.
    m_window->menuBar()->hide();
    full->setChecked(true);
}

void Presentation::fitFontToScreen()
{
    const qreal letter = m_appearance->theme().readingSize() / m_appearance->size();
    const QSize screen = m_window->screen()->size();
    const int widest = static_cast<int>(screen.width() / (kMinLettersAcross * letter));
    const int highest = static_cast<int>(screen.height() / (kMinLettersDown * letter));
    m_appearance->setSize(
        std::max(m_usualFontPercent, std::min({kPresentationFontPercent, widest, highest})));
}

void Presentation::end()
{
    if (!std::exchange(m_isActive, false))
        return;
    (*m_commands)[CommandId::Present]->setChecked(false);
    m_window->menuBar()->show();
    (*m_commands)[CommandId::FullScreen]->setChecked(m_wasFullScreen);
    m_appearance->setPassing(false);
    m_sidePanel->choose(m_previousPanel);
    if (m_sidePanel->lessons()->isOpen() && !m_wasLessonHidden)
        m_sidePanel->showPanel(CommandId::ShowLessons);
    Q_EMIT activeChanged(false);
}

void Presentation::handleRemoteKey(int key)
{
    if (key == Qt::Key_Escape)
        return end();
    const bool isNext = key == Qt::Key_PageDown || key == Qt::Key_Right;
    LessonPanel *lesson = m_sidePanel->lessons();
    if (!lesson->isOpen() && m_talk->turnPage(isNext))
        return;
    const bool isArrow = key == Qt::Key_Right || key == Qt::Key_Left;
    if (!lesson->isOpen() || (isArrow && !lesson->leadsOn(isNext)))
        return (*m_commands)[isNext ? CommandId::NextStep : CommandId::PreviousStep]->trigger();
    m_sidePanel->showPanel(CommandId::ShowLessons);
    if (isNext)
        lesson->presentNext();
    else
        lesson->presentPrevious();
}

} // namespace flotilla
