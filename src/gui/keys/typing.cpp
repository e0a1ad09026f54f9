#include "gui/keys/typing.h"

#include "gui/focus_keys.h"

#include <QAction>
#include <QComboBox>
#include <QGuiApplication>
#include <QInputMethod>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenuBar>

#include <utility>

namespace flotilla {

namespace {

#ifdef Q_OS_WASM
constexpr bool kOffersInputMethod = false; // a phone would open its keyboard with the page
#else
constexpr bool kOffersInputMethod = true;
#endif

bool usesLetters(const QWidget *widget)
{
    return isTypedIn(widget) || widget->testAttribute(Qt::WA_InputMethodEnabled)
           || qobject_cast<const QMenuBar *>(widget) != nullptr
           || qobject_cast<const QComboBox *>(widget) != nullptr;
}

QAction *commandWith(const QKeySequence &key, const QWidget &window)
{
    for (QAction *command : window.actions())
        if (command->shortcuts().contains(key))
            return command;
    return nullptr;
}

bool isKeyOfCommand(const QKeyEvent &key, const QWidget &window)
{
    const bool mayNeedShift = !key.text().front().isLetter(); // as ">" does
    return commandWith(key.keyCombination(), window) != nullptr
           || (mayNeedShift && commandWith(key.key(), window) != nullptr);
}

/// Input methods for Chinese and Japanese turn the keys for Play and Step into wide signs.
QAction *commandOfSign(const QString &sign, const QWidget &window)
{
    constexpr QStringView kSigns = u" .,<>\u3000。，、《》＜＞";
    constexpr QStringView kKeys = u" .,<> .,,<><>";
    static_assert(kSigns.size() == kKeys.size());
    const qsizetype place = sign.size() == 1 ? kSigns.indexOf(sign.front()) : -1;
    return place < 0 ? nullptr : commandWith(kKeys[place].unicode(), window);
}

} // namespace

Typing::Typing(QLineEdit *field) : QObject(field), m_field(field)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool Typing::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        setTouched(false);
        return standsIn(watched) && takeKey(*static_cast<QKeyEvent *>(event));
    case QEvent::InputMethod:
        return standsIn(watched) && takeComposed(*static_cast<QInputMethodEvent *>(event));
    case QEvent::InputMethodQuery:
        return kOffersInputMethod && !m_isTouched && standsIn(watched)
               && answer(*static_cast<QInputMethodQueryEvent *>(event),
                         *static_cast<QWidget *>(watched));
    case QEvent::FocusAboutToChange: // Qt does this only for its own fields
        if (m_isComposing && standsIn(watched)) {
            QGuiApplication::inputMethod()->reset();
            QInputMethodEvent nothing;
            takeComposed(nothing);
        }
        return false;
    case QEvent::TouchBegin:
        setTouched(static_cast<QTouchEvent *>(event)->deviceType()
                   == QInputDevice::DeviceType::TouchScreen);
        return false;
    case QEvent::EnabledChange:
        if (watched == m_field)
            QGuiApplication::inputMethod()->update(Qt::ImEnabled);
        return false;
    default:
        return false;
    }
}

bool Typing::standsIn(const QObject *receiver) const
{
    const QWidget *focus = m_field->window()->focusWidget();
    if (!m_field->isVisible() || !m_field->isEnabled())
        return false;
    return focus == nullptr ? receiver == m_field->window()
                            : receiver == focus && !usesLetters(focus);
}

bool Typing::takeKey(QKeyEvent &key)
{
    if (!writesCharacter(key) || key.key() == Qt::Key_Space
        || isKeyOfCommand(key, *m_field->window()))
        return false;
    if (key.type() == QEvent::KeyPress) {
        m_field->setFocus(Qt::OtherFocusReason);
        m_field->end(false);
        m_field->insert(key.text());
    }
    key.accept();
    return true;
}

/// The focus follows when the word is complete, because moving it would end the composition.
bool Typing::takeComposed(QInputMethodEvent &input)
{
    const bool wasComposing = std::exchange(m_isComposing, !input.preeditString().isEmpty());
    if (QAction *command = commandOfSign(input.commitString(), *m_field->window());
        command != nullptr && !wasComposing) {
        command->trigger();
        return true;
    }
    if (!wasComposing)
        m_field->end(false);
    QCoreApplication::sendEvent(m_field, &input);
    if (!m_isComposing && !input.commitString().isEmpty())
        m_field->setFocus(Qt::OtherFocusReason);
    return true;
}

bool Typing::answer(QInputMethodQueryEvent &query, const QWidget &focus)
{
    QCoreApplication::sendEvent(m_field, &query);
    const QPoint offset = m_field->mapToGlobal(QPoint()) - focus.mapToGlobal(QPoint());
    for (const Qt::InputMethodQuery place :
         {Qt::ImCursorRectangle, Qt::ImAnchorRectangle, Qt::ImInputItemClipRectangle})
        if (query.queries().testFlag(place))
            query.setValue(place, query.value(place).toRectF().translated(offset));
    return true;
}

/// On a touch screen, an input method would cover the stage with its keyboard.
void Typing::setTouched(bool isTouched)
{
    if (std::exchange(m_isTouched, isTouched) != isTouched)
        QGuiApplication::inputMethod()->update(Qt::ImEnabled);
}

} // namespace flotilla
