#include "gui/presentation.h"

#include "gui/appearance.h"
#include "gui/keys/key_router.h"
#include "gui/panels/lesson_panel.h"
#include "gui/side_panel.h"

#include <QMainWindow>
#include <QMenuBar>
#include <QScreen>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// In per cent; the largest one that leaves the window room for so many letters.
constexpr int kTypeSize = 175;
constexpr int kLettersAcross = 56;
constexpr int kLettersDown = 42;

} // namespace

Presentation::Presentation(Commands *commands, Appearance *appearance, SidePanel *side,
                           QMainWindow *window)
    : QObject(window), m_commands(commands), m_appearance(appearance), m_window(window),
      m_side(side)
{
    connect((*commands)[CommandId::Present], &QAction::toggled, this,
            [this](bool on) { on ? begin() : end(); });
    connect(this, &Presentation::changed, commands->keys(), &KeyRouter::setPresenting);
    connect(commands->keys(), &KeyRouter::remotePressed, this, &Presentation::press);
}

void Presentation::begin()
{
    if (std::exchange(m_isOn, true))
        return;
    Q_EMIT changed(true);
    m_panel = m_side->chosen();
    QAction *full = (*m_commands)[CommandId::FullScreen];
    m_wasFull = full->isChecked();
    const int usual = m_appearance->size();
    const qreal letter = m_appearance->theme().readingSize() / usual;
    const int widest =
        static_cast<int>(m_window->screen()->size().width() / (kLettersAcross * letter));
    m_appearance->setPassing(true);
    const int highest =
        static_cast<int>(m_window->screen()->size().height() / (kLettersDown * letter));
    m_appearance->setSize(std::max(usual, std::min({kTypeSize, widest, highest})));
    m_side->choose(std::nullopt); // a lesson stays
    m_window->menuBar()->hide();
    full->setChecked(true);
}

void Presentation::end()
{
    if (!std::exchange(m_isOn, false))
        return;
    (*m_commands)[CommandId::Present]->setChecked(false);
    m_window->menuBar()->show();
    (*m_commands)[CommandId::FullScreen]->setChecked(m_wasFull);
    m_appearance->setPassing(false);
    m_side->choose(m_panel);
    Q_EMIT changed(false);
}

void Presentation::press(int key)
{
    if (key == Qt::Key_Escape)
        return end();
    const bool isNext = key == Qt::Key_PageDown || key == Qt::Key_Right;
    LessonPanel *lesson = m_side->lessons();
    const bool isArrow = key == Qt::Key_Right || key == Qt::Key_Left;
    if (!lesson->isOpen() || (isArrow && !lesson->leadsOn(isNext)))
        return (*m_commands)[isNext ? CommandId::NextStep : CommandId::PreviousStep]->trigger();
    m_side->turnTo(CommandId::ShowLessons);
    if (isNext)
        lesson->presentNext();
    else
        lesson->presentPrevious();
}

} // namespace flotilla
