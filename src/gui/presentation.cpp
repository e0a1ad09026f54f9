#include "gui/presentation.h"

#include "gui/appearance.h"
#include "gui/panels/lesson_panel.h"
#include "gui/side_panel.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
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
    qApp->installEventFilter(this);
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

std::function<void()> Presentation::effectOf(int key)
{
    LessonPanel *lesson = m_side->lessons();
    const auto either = [this, lesson](void (LessonPanel::*inLesson)(), CommandId otherwise) {
        return [this, lesson, inLesson, otherwise] {
            if (!lesson->isOpen())
                return (*m_commands)[otherwise]->trigger();
            m_side->turnTo(CommandId::ShowLessons);
            (lesson->*inLesson)();
        };
    };
    switch (key) {
    case Qt::Key_PageDown:
        return either(&LessonPanel::presentNext, CommandId::NextStep);
    case Qt::Key_PageUp:
        return either(&LessonPanel::presentPrevious, CommandId::PreviousStep);
    case Qt::Key_Escape:
        return [this] { end(); };
    default:
        return {};
    }
}

/// These keys come before the shortcuts that they have otherwise.
bool Presentation::eventFilter(QObject *watched, QEvent *event)
{
    const bool isKey =
        event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const auto *widget = qobject_cast<QWidget *>(watched);
    if (!m_isOn || !isKey || !widget || widget->window() != m_window)
        return QObject::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    const std::function<void()> effect = effectOf(key->key());
    const bool leavesField =
        key->key() == Qt::Key_Escape && qobject_cast<const QLineEdit *>(widget);
    if (!effect || leavesField || key->modifiers() & ~Qt::KeypadModifier)
        return QObject::eventFilter(watched, event);
    event->accept();
    if (event->type() == QEvent::KeyPress)
        effect();
    return true;
}

} // namespace flotilla
