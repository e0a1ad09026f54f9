#include "gui/input/typing.h"

#include "gui/base/application_events.h"
#include "gui/input/key_router.h"
#include "gui/input/key_texts.h"
#include "gui/input/pasted_lines.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/speech.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QInputMethod>
#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

#ifdef Q_OS_WASM
// In a browser, other widgets do not request an input method on behalf of the command field.
// Otherwise a phone would open its on-screen keyboard as soon as the page loads.
constexpr bool kOffersInputMethod = false;
#else
constexpr bool kOffersInputMethod = true;
#endif

/// Shown in the field in place of the line break between two pasted lines.
constexpr QStringView kPastedLineSeparator = u" ↵ ";

/// Returns the command whose shortcut is `sign`, or nullptr. Only a space, ".", ",", "<" and ">"
/// are looked up. Their full-width forms count too, because Chinese and Japanese input methods
/// produce those forms when the user presses the keys for Play and Step.
QAction *commandForPunctuation(const QString &sign, const KeyRouter &keys)
{
    constexpr QStringView kSigns = u" .,<>\u3000。，、《》＜＞";
    constexpr QStringView kKeys = u" .,<> .,,<><>";
    static_assert(kSigns.size() == kKeys.size());
    const qsizetype place = sign.size() == 1 ? kSigns.indexOf(sign.front()) : -1;
    return place < 0 ? nullptr : keys.commandForKey(kKeys[place].unicode());
}

} // namespace

Typing::Typing(QLineEdit *field, KeyRouter *keys)
    : QObject(field), m_field(field), m_keyRouter(keys)
{
    keys->setCommandField(this);
    connect(field, &QLineEdit::textEdited, this, &Typing::showLineBreaksAsSymbols);
    ApplicationEvents::instance().addFilter(EventStage::Typing, this);
}

QStringList Typing::commands() const
{
    static const QRegularExpression lineEnd(QStringLiteral(" ?↵ ?"));
    QString text = m_field->text();
    if (m_hasMultipleLines && m_historyIndex == 0)
        return nonBlankLinesOf(text.replace(lineEnd, QStringLiteral("\n")));
    return text.trimmed().isEmpty() ? QStringList() : QStringList{text};
}

void Typing::showLineBreaksAsSymbols()
{
    const QString text = m_field->text();
    if (!text.contains(u'\n') && !text.contains(u'\r'))
        return;
    const QStringList lines = nonBlankLinesOf(text);
    m_field->setText(lines.join(kPastedLineSeparator));
    if (lines.size() < 2)
        return;
    m_hasMultipleLines = true;
    m_historyIndex = 0;
    const QString offer =
        withKeys(QCoreApplication::translate("flotilla::TransportBar",
                                             "%1 commands: {key:Return} sends them in order."))
            .arg(commands().size());
    QToolTip::showText(m_field->mapToGlobal(QPoint(0, m_field->height() / 2)), plainTip(offer),
                       m_field);
    announce(m_field, offer);
}

void Typing::commitComposedWord()
{
    if (m_composedWord.isEmpty())
        return;
    QInputMethodEvent word;
    word.setCommitString(m_composedWord);
    // Some input methods ignore commit(). Of these, some commit on reset(), and others discard.
    const QString before = m_field->text();
    QGuiApplication::inputMethod()->commit();
    QGuiApplication::inputMethod()->reset();
    m_isComposing = false;
    if (m_field->text() == before)
        QCoreApplication::sendEvent(m_field, &word);
}

void Typing::handleKey(const QKeyEvent &key)
{
    if (key.matches(QKeySequence::Paste)) {
        insertText(nonBlankLinesOf(QGuiApplication::clipboard()->text()).join(u'\n'));
    } else if (key.key() == Qt::Key_Up || key.key() == Qt::Key_Down) {
        moveInCommandHistory(key.key() == Qt::Key_Up ? 1 : -1);
    } else if (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter) {
        Q_EMIT m_field->returnPressed();
    } else if (key.key() == Qt::Key_Backspace) {
        insertText({});
        m_field->backspace();
    } else {
        insertText(key.text());
    }
}

void Typing::insertText(const QString &text)
{
    if (m_field->window()->focusWidget() != m_field) {
        m_field->setFocus(Qt::OtherFocusReason);
        m_field->end(false);
    }
    m_field->insert(text);
}

void Typing::moveInCommandHistory(int offset)
{
    if (m_historyIndex + offset < 0 || m_historyIndex + offset >= m_commandHistory.size())
        return;
    if (m_historyIndex == 0)
        m_commandHistory.front() = m_field->text();
    m_historyIndex += offset;
    m_field->setFocus(Qt::OtherFocusReason);
    m_field->setText(m_commandHistory[m_historyIndex]);
}

void Typing::finish(const QStringList &sent)
{
    constexpr qsizetype kMostLines = 500;
    for (const QString &command : sent)
        if (command != m_commandHistory.value(1))
            m_commandHistory.insert(1, command);
    m_commandHistory.resize(std::min(m_commandHistory.size(), kMostLines));
    m_hasMultipleLines = false;
    m_historyIndex = 0;
    // Use setText() instead of clear(), because clear() can be undone. Ctrl+Z would then bring the
    // text back, and the user would think that the command had been undone.
    m_field->setText({});
    m_composedWord.clear();
}

bool Typing::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        noteTouch(false);
        return false;
    case QEvent::InputMethod: {
        auto &input = *static_cast<QInputMethodEvent *>(event);
        if (watched == m_field)
            m_composedWord = input.preeditString();
        return receivesTextForField(watched, input.commitString() + input.preeditString())
               && handleInputMethodEvent(input);
    }
    case QEvent::InputMethodQuery:
        return kOffersInputMethod && !m_isTouchInUse && receivesTextForField(watched)
               && answerInputMethodQuery(*static_cast<QInputMethodQueryEvent *>(event),
                                         *static_cast<QWidget *>(watched));
    // End the input method's composition when the focus moves. Qt does that only if the input field
    // itself has the focus, and here another widget has it.
    case QEvent::FocusAboutToChange:
        if (m_isComposing && receivesTextForField(watched)) {
            QGuiApplication::inputMethod()->reset();
            QInputMethodEvent nothing;
            handleInputMethodEvent(nothing);
        }
        return false;
    // Also reset m_isComposing when the field gains the focus. Qt sends no FocusAboutToChange if no
    // widget had the focus before.
    case QEvent::FocusIn:
        m_isComposing = m_isComposing && watched != m_field;
        return false;
    case QEvent::TouchBegin:
        noteTouch(static_cast<QTouchEvent *>(event)->deviceType()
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

bool Typing::receivesTextForField(const QObject *receiver, const QString &text) const
{
    const QWidget *focus = m_field->window()->focusWidget();
    if (focus == nullptr)
        focus = m_field->window();
    return receiver == focus && focus != m_field
           && (m_isComposing || m_keyRouter->forwardsTextToCommandField(focus)
               || m_keyRouter->beginsMessageInNumberField(text, focus));
}

/// Forwards an input method's text to the field. The field gets the focus only when the text is
/// committed, because moving the focus earlier would end the composition. A shortcut that
/// commandForPunctuation() recognises triggers its command instead, unless it ends a composition.
bool Typing::handleInputMethodEvent(QInputMethodEvent &input)
{
    const bool wasComposing = std::exchange(m_isComposing, !input.preeditString().isEmpty());
    if (QAction *command = commandForPunctuation(input.commitString(), *m_keyRouter);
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

bool Typing::answerInputMethodQuery(QInputMethodQueryEvent &query, const QWidget &focus)
{
    QCoreApplication::sendEvent(m_field, &query);
    const QPoint offset = m_field->mapToGlobal(QPoint()) - focus.mapToGlobal(QPoint());
    for (const Qt::InputMethodQuery place :
         {Qt::ImCursorRectangle, Qt::ImAnchorRectangle, Qt::ImInputItemClipRectangle})
        if (query.queries().testFlag(place))
            query.setValue(place, query.value(place).toRectF().translated(offset));
    return true;
}

/// Records whether the touch screen is in use. While it is, input method queries are not forwarded
/// to the command field. Otherwise the on-screen keyboard would open and cover the stage.
void Typing::noteTouch(bool isInUse)
{
    if (std::exchange(m_isTouchInUse, isInUse) != isInUse)
        QGuiApplication::inputMethod()->update(Qt::ImEnabled);
}

} // namespace flotilla
