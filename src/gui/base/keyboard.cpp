#include "gui/base/keyboard.h"

#include <QCoreApplication>
#include <QKeyEvent>

#include <array>

namespace flotilla {

namespace {

#if defined(Q_OS_MACOS)
Keyboard keyboardInUse = Keyboard::Mac;
#elif defined(Q_OS_WIN)
Keyboard keyboardInUse = Keyboard::Windows;
#else
Keyboard keyboardInUse = Keyboard::Linux;
#endif
bool isPointerAFinger = false;

/// Control+Return, which opens a context menu on a Mac. Qt calls the Mac's Control key Meta, and
/// its Command key Control.
constexpr QKeyCombination kMenuKeyOfMac(Qt::MetaModifier, Qt::Key_Return);

struct ModifierCap {
    Qt::KeyboardModifier modifier = Qt::NoModifier;
    QStringView cap;
};
// Each array lists the modifiers in the order in which its platform writes them.
constexpr std::array<ModifierCap, 4> kModifiersOfPc{{{Qt::MetaModifier, u"Meta"},
                                                     {Qt::ControlModifier, u"Ctrl"},
                                                     {Qt::AltModifier, u"Alt"},
                                                     {Qt::ShiftModifier, u"Shift"}}};
constexpr std::array<ModifierCap, 4> kModifiersOfMac{{{Qt::MetaModifier, u"⌃"},
                                                      {Qt::AltModifier, u"⌥"},
                                                      {Qt::ShiftModifier, u"⇧"},
                                                      {Qt::ControlModifier, u"⌘"}}};

struct KeyCap {
    Qt::Key key;
    const char *onPc;
    const char *onMac;
};
constexpr std::array<KeyCap, 15> kKeyCaps{{
    {Qt::Key_Left, "←", "←"},
    {Qt::Key_Right, "→", "→"},
    {Qt::Key_Up, "↑", "↑"},
    {Qt::Key_Down, "↓", "↓"},
    {Qt::Key_PageUp, "Page Up", "fn ↑"},
    {Qt::Key_PageDown, "Page Down", "fn ↓"},
    {Qt::Key_Home, "Home", "fn ←"},
    {Qt::Key_End, "End", "fn →"},
    {Qt::Key_Backspace, "Backspace", "⌫"},
    {Qt::Key_Delete, "Del", "fn ⌫"},
    {Qt::Key_Tab, "Tab", "Tab"},
    {Qt::Key_Escape, "Esc", "Esc"},
    {Qt::Key_Return, QT_TRANSLATE_NOOP("KeyCap", "Enter"), QT_TRANSLATE_NOOP("KeyCap", "Return")},
    {Qt::Key_Enter, "Enter", "Return"},
    {Qt::Key_Menu, QT_TRANSLATE_NOOP("KeyCap", "Menu"), "Menu"},
}};

QString capOfKey(Qt::Key key)
{
    for (const KeyCap &known : kKeyCaps)
        if (known.key == key)
            return QCoreApplication::translate(
                "KeyCap", keyboardInUse == Keyboard::Mac ? known.onMac : known.onPc);
    return QKeySequence(key).toString(QKeySequence::NativeText);
}

} // namespace

Keyboard keyboard()
{
    return keyboardInUse;
}

bool isTouchInUse()
{
    return isPointerAFinger;
}

void setTouchInUse(bool isInUse)
{
    isPointerAFinger = isInUse;
}

void setKeyboard(Keyboard kind)
{
    keyboardInUse = kind;
}

QStringList keyCaps(const QKeySequence &keys)
{
    if (keys.isEmpty())
        return {};
    const bool isMac = keyboardInUse == Keyboard::Mac;
    const QKeyCombination pressed =
        isMac && keys[0] == QKeyCombination(Qt::Key_Menu) ? kMenuKeyOfMac : keys[0];
    QStringList caps;
    for (const ModifierCap &each : isMac ? kModifiersOfMac : kModifiersOfPc)
        if (pressed.keyboardModifiers().testFlag(each.modifier))
            caps << each.cap.toString();
    return caps << capOfKey(pressed.key());
}

QString keyText(const QKeySequence &keys)
{
    return keyCaps(keys).join(keyboardInUse == Keyboard::Mac ? QString() : QStringLiteral("+"));
}

bool isMenuKey(const QKeyEvent &event)
{
    const QKeyCombination pressed = event.keyCombination();
    return event.key() == Qt::Key_Menu || pressed == QKeyCombination(Qt::ShiftModifier, Qt::Key_F10)
           || (keyboardInUse == Keyboard::Mac && pressed == kMenuKeyOfMac);
}

} // namespace flotilla
