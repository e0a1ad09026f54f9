#include "formats/scenario/guessed_line.h"

#include "formats/scenario/lexer.h"
#include "model/action.h"
#include "model/command_label.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

QString firstWordOfLine(const QString &line)
{
    return line.simplified().section(u' ', 0, 0);
}

QString submitAdvice(TypedLine typed, const Names &names)
{
    static const QRegularExpression external(QStringLiteral("^X\\d+$")); // they take no commands
    QString client = typed.isCall() ? QString() : typed.takeClient(names);
    for (const std::string &name : names.clients)
        if (client.isEmpty() && !QString::fromStdString(name).contains(external))
            client = QString::fromStdString(name);
    const QString text =
        QString::fromStdString(flotilla::quoted(typed.rest.isEmpty() ? "hello" : typed.command()));
    return client.isEmpty()
               ? QStringLiteral("Add the line \"client C1\", then write: submit C1 %1").arg(text)
               : QStringLiteral("Write: submit %1 %2").arg(client, text);
}

/// Returns the lines that may be meant, the nearest first. The last one fits every cluster.
QStringList linesMeantBy(const TypedLine &typed)
{
    const auto isOneOf = [&](const char *words) {
        return QString::fromLatin1(words).split(u' ').contains(typed.verb);
    };
    const QString rest = typed.rest.startsWith(u"for ") ? typed.rest.mid(4) : typed.rest;
    const QString crash = QStringLiteral("crash ");
    const QString restart = QStringLiteral("restart ");
    const QString run = QStringLiteral("run ");
    if (isOneOf("kill stop") && rest == u"all")
        return {QStringLiteral("powerfail all")};
    if (isOneOf("kill stop"))
        return {crash + rest, crash + rest.toUpper(), QStringLiteral("crash leader")};
    if (isOneOf("start revive recover")) // a server that is down is no leader
        return {restart + (rest == u"leader" ? QString() : rest), restart + rest.toUpper(),
                QStringLiteral("restart all")};
    if (isOneOf("wait sleep"))
        return {run + (rest.toDouble() > 0 ? rest + u's' : rest),
                QStringLiteral("run until ") + rest, QStringLiteral("run 1s")};
    if (isOneOf("quit exit"))
        return {QStringLiteral("end")};
    return {};
}

} // namespace

TypedLine::TypedLine(const QString &line)
    : verb(firstWordOfLine(line).toLower()), rest(line.trimmed().mid(verb.size()).trimmed())
{
}

bool TypedLine::isCall() const
{
    return callKindNamed(verb.toStdString()) && callIn(command());
}

std::string TypedLine::command() const
{
    if (callKindNamed(verb.toStdString()))
        return typedCall(verb.toStdString() + ' ' + rest.toStdString());
    const auto split = splitLine(rest);
    const auto *words = std::get_if<std::vector<Word>>(&split);
    const bool isQuoted = words && words->size() == 1 && words->front().isText();
    return typedCommand((isQuoted ? words->front().values[0].text : rest).toStdString());
}

QString TypedLine::takeClient(const Names &names)
{
    QString name = firstWordOfLine(rest);
    if (std::ranges::count(names.clients, name.toStdString()) == 0)
        return {};
    rest = rest.mid(name.size()).trimmed();
    return name;
}

QString adviceForGuess(const QString &line, const Names &names,
                       const std::function<bool(const QString &)> &isGood)
{
    TypedLine typed(line);
    if (typed.verb == u"submit") {
        static const QRegularExpression nameAndText(QStringLiteral("^[\\w-]+\\s+[\"“„]|^C\\d+\\b"));
        if (typed.rest.contains(nameAndText) || !typed.takeClient(names).isEmpty())
            return {};
        return QStringLiteral("a client's name is missing after \"submit\". ")
               + submitAdvice(typed, names);
    }
    const QString unknown = QStringLiteral("\"%1\" is not a command. ").arg(firstWordOfLine(line));
    if (typed.verb == u"send" || typed.isCall())
        return unknown + submitAdvice(typed, names);
    const QStringList meant = linesMeantBy(typed);
    if (meant.isEmpty())
        return {};
    return unknown + QStringLiteral("Write: ")
           + *std::find_if(meant.begin(), meant.end() - 1, isGood);
}

} // namespace flotilla
