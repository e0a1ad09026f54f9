#include "gui/input/key_texts.h"

#include "gui/base/keyboard.h"
#include "gui/input/command_table.h"
#include "gui/input/key_bindings.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <functional>

namespace flotilla {

namespace {

QString replaceMatches(const QString &text, const QRegularExpression &pattern,
                       const std::function<QString(const QRegularExpressionMatch &)> &replacement)
{
    QString result;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        result += text.sliced(done, match.capturedStart() - done) + replacement(match);
        done = match.capturedEnd();
    }
    return result + text.sliced(done);
}

QString keyTextOrCommandName(const CommandSpec &spec, const KeyBindings &bindings)
{
    QString key = keyText(bindings.of(spec.command).value(0));
    if (!key.isEmpty())
        return key;
    const QString name = Commands::nameOf(saidInTable(spec.text));
    if (isInMenuBar(spec.command)) {
        const Menu within = menuTable()[static_cast<std::size_t>(spec.menu)].within;
        const char *title = menuTable()[static_cast<std::size_t>(within)].title;
        return QCoreApplication::translate("KeyCap", "“%1” (in the menu %2)")
            .arg(name, Commands::nameOf(saidInTable(title)));
    }
    return (spec.menu == Menu::Selection
                ? QCoreApplication::translate("KeyCap", "“%1” (in its context menu)")
                : QCoreApplication::translate("KeyCap", "“%1” (Help > Ask a question)"))
        .arg(name);
}

} // namespace

QString withKeys(const QString &text)
{
    static const QRegularExpression place(QStringLiteral(R"(\{(key:)?([A-Za-z0-9+]+)\})"));
    return replaceMatches(text, place, [](const QRegularExpressionMatch &match) {
        const QString name = match.captured(2);
        if (match.capturedLength(1) > 0 && name == u"Shift+")
            return keyText(QKeySequence(Qt::SHIFT | Qt::Key_A)).chopped(1);
        if (match.capturedLength(1) > 0) {
            const QKeySequence key(name, QKeySequence::PortableText);
            return key[0].key() == Qt::Key_unknown ? match.captured() : keyText(key);
        }
        const CommandSpec *spec = commandNamedOrReplacement(name);
        return spec != nullptr ? keyTextOrCommandName(*spec, KeyBindings()) : match.captured();
    });
}

QString withShortcutsInManualPage(const QString &page)
{
    static const QRegularExpression place(QStringLiteral("<kbd>([^<]+)</kbd>"));
    static const QRegularExpression markup(QStringLiteral(R"([\\`*_<>\[\]|&#])"));
    const KeyBindings bindings;
    return replaceMatches(page, place, [&](const QRegularExpressionMatch &match) {
        const QKeySequence key(match.captured(1), QKeySequence::PortableText);
        QString text = keyText(key);
        for (const CommandSpec &spec : commandTable())
            if (QKeySequence::listFromString(QLatin1StringView(spec.keys)).value(0) == key)
                text = keyTextOrCommandName(spec, bindings);
        return replaceMatches(text, markup, [](const QRegularExpressionMatch &sign) {
            return u'\\' + sign.captured();
        });
    });
}

} // namespace flotilla
