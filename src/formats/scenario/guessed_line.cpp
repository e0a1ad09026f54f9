#include "formats/scenario/guessed_line.h"

#include "formats/scenario/lexer.h"
#include "model/action.h"
#include "model/command_label.h"
#include "model/text/plain_text.h"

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
    // Do not suggest an external client (X1, X2, ...) by default, because it takes no commands from
    // a scenario.
    static const QRegularExpression external(QStringLiteral("^X\\d+$"));
    QString client = typed.isKeyValueCommand() ? QString() : typed.takeClient(names);
    for (const std::string &name : names.clients)
        if (client.isEmpty() && !QString::fromStdString(name).contains(external))
            client = QString::fromStdString(name);
    const QString text = QString::fromStdString(
        flotilla::quoted(typed.rest.isEmpty() ? "hello" : typed.clientCommand()));
    return client.isEmpty()
               ? QStringLiteral("Add the line \"client C1\", then write: submit C1 %1").arg(text)
               : QStringLiteral("Write: submit %1 %2").arg(client, text);
}

/// Returns the content of `line` without its quotes if the whole line is one quoted string.
std::optional<QString> textInQuotes(const QString &line)
{
    const auto split = splitLine(line);
    const auto *words = std::get_if<std::vector<Word>>(&split);
    if (!words || words->size() != 1 || !words->front().isText() || words->front().raw != line)
        return std::nullopt;
    return words->front().values[0].text;
}

/// Returns the servers that a line such as `kill -9 node 1, 2` names. The fillers `the`, `and` and
/// `-9` are dropped. Other words, such as `leader` or an unknown name, are returned too.
QStringList targetServersOf(const TypedLine &typed, const Names &names)
{
    static const QRegularExpression between(QStringLiteral(R"([\s,]+)"));
    const QString rest = normalizeServerNames(u' ' + typed.rest.section(u'#', 0, 0), names);
    QStringList targets;
    for (const QString &word : rest.split(between, Qt::SkipEmptyParts)) {
        const QString lower = word.toLower();
        if (names.find(word.toStdString()))
            targets << word;
        else if (lower != u"the" && lower != u"and" && word != u"-9")
            targets << (lower == u"leader" || lower == u"all" ? lower : word);
    }
    return targets;
}

} // namespace

TypedLine::TypedLine(const QString &line)
    : verb(firstWordOfLine(line).toLower()), rest(line.trimmed().mid(verb.size()).trimmed())
{
}

bool TypedLine::isKeyValueCommand() const
{
    return callKindNamed(verb.toStdString()) && callIn(clientCommand());
}

std::string TypedLine::clientCommand() const
{
    if (callKindNamed(verb.toStdString()))
        return typedCommand(verb.toStdString() + ' ' + rest.toStdString());
    const std::optional<QString> text = textInQuotes(rest);
    return text ? quotedCommand(text->toStdString()) : typedCommand(rest.toStdString());
}

bool TypedLine::isRestQuoted() const
{
    return textInQuotes(rest).has_value();
}

bool TypedLine::isVerbOneOf(const char *verbs) const
{
    return QString::fromLatin1(verbs).split(u' ').contains(verb);
}

QString TypedLine::takeClient(const Names &names)
{
    QString name = firstWordOfLine(rest);
    if (!std::ranges::contains(names.clients, name.toStdString()))
        return {};
    rest = rest.mid(name.size()).trimmed();
    return name;
}

QString serverMeantBy(const QString &word, const Names &names)
{
    static const QRegularExpression numbered(QStringLiteral(R"(^(?:s|n|node|server)?[-_ ]?(\d+)$)"),
                                             QRegularExpression::CaseInsensitiveOption);
    const auto number = numbered.match(word);
    const QString usual = number.hasMatch() ? u'S' + number.captured(1) : word;
    QStringList servers;
    for (const std::string &name : names.servers)
        servers << QString::fromStdString(name);
    if (names.find(word.toStdString()))
        return word;
    for (const QString &wanted : {word, usual})
        for (const QString &server : servers)
            if (server.compare(wanted, Qt::CaseInsensitive) == 0)
                return server;
    return {};
}

QString normalizeServersInOptions(const QString &line, const Names &names)
{
    static const QRegularExpression textOrOption(QStringLiteral(
        R"("(?:[^"\\]++|\\.)*+"|\s(?:at|from|to|connect|voters|learners|votedFor|leader)=([^\s"]+))"));
    QString named;
    qsizetype copied = 0;
    for (const auto &match : textOrOption.globalMatch(line)) {
        if (match.capturedLength(1) == 0)
            continue;
        QStringList values = match.captured(1).split(u',');
        for (QString &value : values)
            if (const QString server = serverMeantBy(value, names); !server.isEmpty())
                value = server;
        named += line.mid(copied, match.capturedStart(1) - copied) + values.join(u',');
        copied = match.capturedEnd(1);
    }
    return named + line.mid(copied);
}

QString normalizeServerNames(const QString &line, const Names &names)
{
    static const QRegularExpression word(
        QStringLiteral(R"(=\S*|(?<=[\s{,])(?:(?:node|server) \d+|[\w-]+)(?=[\s},]|$))"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    QString named;
    qsizetype copied = 0;
    for (const auto &match : word.globalMatch(line.section(u'"', 0, 0)))
        if (const QString server = serverMeantBy(match.captured(), names); !server.isEmpty()) {
            named += line.mid(copied, match.capturedStart() - copied) + server;
            copied = match.capturedEnd();
        }
    return named + line.mid(copied);
}

QStringList scenarioLinesMeantBy(const TypedLine &typed, const Names &names,
                                 const LineValidator &isValidLine)
{
    if (typed.isVerbOneOf("kill stop crash")) {
        QStringList lines = targetServersOf(typed, names);
        if (lines == QStringList{QStringLiteral("all")})
            return {QStringLiteral("powerfail all")};
        for (QString &line : lines)
            line.prepend(u"crash ");
        return lines;
    }
    if (typed.isVerbOneOf("start revive recover restart")) {
        const QString targets = targetServersOf(typed, names).join(u' ');
        if (!targets.isEmpty() || typed.verb != u"restart")
            return {QStringLiteral("restart %1")
                        .arg(targets.isEmpty() ? u"all" : QStringView(targets))};
    }
    if (typed.isVerbOneOf("wait sleep")) {
        const QString rest = typed.rest.startsWith(u"for ") ? typed.rest.mid(4) : typed.rest;
        const QString time = rest.isEmpty() ? QStringLiteral("1") : rest;
        for (const QString &line : {QStringLiteral("run ") + time
                                        + (time.toDouble() > 0 ? QStringLiteral("s") : QString()),
                                    QStringLiteral("run until ") + rest})
            if (isValidLine(line))
                return {line};
    }
    return {};
}

QString adviceForAdminCommand(const TypedLine &typed, const Names &names)
{
    static const QRegularExpression member(
        QStringLiteral(
            R"(^(?:an? |the )?(?:new )?(?:(?:node|server|member|peer) ?)?(?:s?\d+|leader)?$)"),
        QRegularExpression::CaseInsensitiveOption);
    QStringList voters;
    for (const std::string &name : names.servers)
        voters << QString::fromStdString(name);
    const QString target = targetServersOf(typed, names).value(0);
    const bool isKnown = voters.contains(target);
    if (voters.isEmpty() || (!typed.rest.contains(member) && !(isKnown && typed.rest == target)))
        return {};
    if (typed.verb == u"snapshot")
        return QStringLiteral("Write: compact ") + (isKnown ? target : QStringLiteral("leader"));
    if (typed.verb == u"promote")
        return QStringLiteral("Write: learner promote ") + (isKnown ? target : voters.back());
    const QString change =
        QStringLiteral("all servers that shall vote, as in: reconfig leader voters=");
    if (typed.isVerbOneOf("remove rm leave") && voters.size() > 1) {
        voters.removeAt(isKnown ? voters.indexOf(target) : voters.size() - 1);
        return QStringLiteral("Name ") + change + voters.join(u',');
    }
    if (!typed.isVerbOneOf("add join"))
        return {};
    if (isKnown)
        return QStringLiteral("Name ") + change + voters.join(u',');
    qsizetype number = voters.size() + 1;
    while (names.find("S" + std::to_string(number)))
        ++number;
    voters << QStringLiteral("S%1").arg(number);
    return QStringLiteral("Write \"create %1\". Then name ").arg(voters.back()) + change
           + voters.join(u',');
}

QString adviceForGuess(const QString &line, const Names &names, const LineValidator &isValidLine)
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
    if (typed.verb == u"send" || typed.isKeyValueCommand())
        return unknown + submitAdvice(typed, names);
    // `crash` and `restart` are real commands, so the parser's own error message is more precise.
    if (typed.isVerbOneOf("crash restart"))
        return {};
    if (const QString advice = adviceForAdminCommand(typed, names); !advice.isEmpty())
        return unknown + advice;
    const QString write = unknown + QStringLiteral("Write: ");
    const QStringList meant = scenarioLinesMeantBy(typed, names, isValidLine);
    // A crashed server is not the leader, so `restart leader` can never work.
    if (meant == QStringList{QStringLiteral("restart leader")})
        return write + QStringLiteral("restart all");
    if (!meant.isEmpty() && std::ranges::all_of(meant, isValidLine))
        return write + meant.join(QStringLiteral(", and in the next line: "));
    if (!meant.isEmpty())
        return write + firstWordOfLine(meant.front()) + QStringLiteral(" SERVER")
               + QString::fromStdString(
                   names.servers.empty() ? "" : ", with one of " + joinedWords(names.servers));
    if (typed.isVerbOneOf("kill stop"))
        return write + QStringLiteral("crash leader");
    if (typed.isVerbOneOf("wait sleep"))
        return write + QStringLiteral("run TIME, with a time such as 50ms or 2s");
    return typed.isVerbOneOf("quit exit") ? write + QStringLiteral("end") : QString();
}

} // namespace flotilla
