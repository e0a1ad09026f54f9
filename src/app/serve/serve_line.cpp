#include "app/serve/serve_line.h"

#include "formats/scenario/guessed_line.h"
#include "formats/scenario/nearest.h"
#include "model/command_label.h"

#include <algorithm>

namespace flotilla {

namespace {

ServeLine makeErrorLine(const QString &why)
{
    return {Error{why.toStdString(), Fault::BadInput}};
}

ServeLine makeSendLine(std::optional<NodeId> client, std::string command,
                       bool isQuotedOrKeyValueCall = true)
{
    if (QByteArrayView(command).trimmed().isEmpty())
        return makeErrorLine(QStringLiteral("the message is missing. Write: send hello"));
    if (command.size() > kMaxCommandBytes)
        return makeErrorLine(QStringLiteral("a message can have at most %1 bytes; shorten it")
                                 .arg(kMaxCommandBytes));
    return {ServeLine::Send{client, std::move(command), isQuotedOrKeyValueCall}};
}

ServeLine readSend(const TypedLine &typed, const Names &names)
{
    TypedLine named = typed; // The line may name a client, as in `send C1 "hello"`.
    const auto client = names.find(named.takeClient(names).toStdString());
    return client && named.isRestQuoted()
               ? makeSendLine(client, named.clientCommand())
               : makeSendLine({}, typed.clientCommand(), typed.isRestQuoted());
}

ServeLine readCall(const QString &line, Call::Kind kind)
{
    // A line that begins with a capital may be a sentence, so its value needs quotes for spaces.
    const TypedLine typed(line);
    const bool isLowerCase = line.trimmed().startsWith(typed.verb);
    if (std::string call =
            isLowerCase ? typed.clientCommand()
                        : quotedCommand(typed.verb.toStdString() + ' ' + typed.rest.toStdString());
        callIn(call))
        return makeSendLine({}, std::move(call));
    const bool needsQuotes = !isLowerCase || kind == Call::Kind::Get || kind == Call::Kind::Cas;
    return makeErrorLine(
        QStringLiteral("this line does not fit the form \"%1\"%2. To store it as text, begin it "
                       "with \"send\"")
            .arg(QString::fromStdString(callText({kind, "KEY", "VALUE", "EXPECTED"})),
                 QLatin1StringView(needsQuotes ? ", with quotes where a part has spaces" : "")));
}

/// Parses the commands that `serve` adds to the scenario language, such as `send`, `status` and
/// `quit`. Returns std::nullopt for any other line.
std::optional<ServeLine> readServeOnlyCommand(const QString &line, const Names &names)
{
    const TypedLine typed(line);
    if (typed.verb == u"send")
        return readSend(typed, names);
    if (const auto kind = callKindNamed(typed.verb.toStdString()))
        return readCall(line, *kind);
    if (std::string call = typedCommand(line.trimmed().toStdString()); callIn(call))
        // An assignment, such as `x=1` or `status = ok`.
        return makeSendLine({}, std::move(call));
    if (typed.isVerbOneOf("status commits") && !typed.rest.isEmpty()
        && !typed.rest.startsWith(u'#'))
        return makeErrorLine(QStringLiteral("\"%1\" takes no arguments; leave out %2")
                                 .arg(typed.verb, told(typed.rest)));
    if (typed.verb == u"status")
        return ServeLine{ServeLine::Show::Status};
    if (typed.verb == u"commits" || (typed.isVerbOneOf("logs log") && typed.rest.isEmpty()))
        return ServeLine{ServeLine::Show::Commits};
    if (typed.isVerbOneOf("logs log"))
        return makeErrorLine(QStringLiteral("\"%1\" alone shows leader_logs.db. For the log of one "
                                            "server, write: query SERVER")
                                 .arg(typed.verb));
    if (typed.isVerbOneOf("help ?"))
        return ServeLine{ServeLine::Show::Help};
    if (typed.isVerbOneOf("quit exit"))
        return typed.rest.isEmpty()
                   ? ServeLine{ServeLine::Quit{}}
                   : makeErrorLine(QStringLiteral("to leave, write \"%1\" alone").arg(typed.verb));
    if (typed.isVerbOneOf("kill stop") && typed.rest.isEmpty())
        return makeErrorLine(
            QStringLiteral("a server is missing. Write \"%1 leader\" or \"%1 %2\", or "
                           "\"quit\" to leave")
                .arg(typed.verb, QString::fromStdString(names.servers.front())));
    return std::nullopt;
}

ServeLine readAsScenarioLines(const QStringList &texts, const Drive &drive)
{
    ServeLine::ScenarioLines play{texts};
    for (const QString &text : texts) {
        const auto read = drive.preview(text);
        if (!read)
            // Return only the invalid line, so that its error is reported and no other line is
            // executed.
            return {ServeLine::ScenarioLines{{text}}};
        if (!*read)
            continue;
        const Statement &statement = **read;
        if (statement.is<line::End>())
            return {ServeLine::Quit{true}};
        if (const auto *pace = statement.as<line::Speed>())
            return {ServeLine::SetSpeed{std::min(pace->speed, kMostServeSpeed)}};
        const auto *act = statement.as<line::Do>();
        if (act == nullptr || !act->leader || act->leader->term
            || std::holds_alternative<act::Restart>(act->action))
            continue;
        // `crash leader` waits for a leader that is connected to a majority, because a leader that
        // is cut off may soon be replaced. The other actions that wait for `leader` may be meant
        // for the cut-off leader, so they accept any leader.
        play.requiredLeader = std::holds_alternative<act::Crash>(act->action)
                                  ? ServeLine::RequiredLeader::ConnectedLeader
                                  : ServeLine::RequiredLeader::AnyLeader;
    }
    return {play};
}

ServeLine unknownCommandError(const QString &line, const Names &names, const Drive &drive)
{
    const QStringList known =
        QStringLiteral("send put get append cas status commits logs help quit exit kill stop start")
            .split(u' ')
        + Parser::commandNames();
    const QString word = line.simplified().section(u' ', 0, 0);
    const QString near = nearestWord(word, known);
    QString advice = adviceForAdminCommand(TypedLine(line), names);
    if (advice.isEmpty())
        advice = near.isEmpty() || near == word.toLower()
                     ? QStringLiteral("To send this line as a message, begin it with \"send\"")
                     : QStringLiteral("Did you mean \"%1\"?").arg(near);
    return {drive.errorHere(QStringLiteral("%1 is not a command. %2").arg(told(word), advice))};
}

} // namespace

ServeLine parseServeLine(const QString &line, const Names &names, const Drive &drive)
{
    const TypedLine typed(line);
    const bool isCommand = Parser::commandNames().contains(typed.verb);
    if (auto own = readServeOnlyCommand(line, names))
        return *std::move(own);
    const auto isGood = [&](const QString &text) { return drive.preview(text).ok(); };
    if (isGood(line))
        return readAsScenarioLines({line}, drive);
    if (const QStringList meant = scenarioLinesMeantBy(typed, names, isGood); !meant.isEmpty()) {
        const bool namesNoServer =
            !isCommand && std::ranges::none_of(meant, isGood)
            && std::ranges::none_of(typed.rest, [](QChar c) { return c.isDigit(); });
        return namesNoServer ? makeErrorLine(
                   QStringLiteral("\"%1\" needs a server, such as %2. To send this "
                                  "line as a message, begin it with \"send\"")
                       .arg(typed.verb, QString::fromStdString(names.servers.front())))
                             : readAsScenarioLines(meant, drive);
    }
    // Suggest `put` or `get` if the line looks like a key-value call. Skip lines with an equals
    // sign, which may be the scenario command `set` with an option.
    if (const auto call = line.contains(u'=') ? std::nullopt : callMeantBy(line.toStdString());
        call && typed.rest.count(u' ') < 2 && !names.find(call->key))
        return makeErrorLine(QStringLiteral("the store has put and get. Write: ")
                             + QString::fromStdString(callText(*call)));
    if (!isCommand)
        return unknownCommandError(line, names, drive);
    // The line is an invalid scenario command. Try again with numbers read as server names, such as
    // 2 for S2. First replace numbers only in options such as `at=2`, because a number elsewhere in
    // the line may be an ordinary value.
    const QString options = normalizeServersInOptions(line, names);
    for (const QString &named : {options, normalizeServerNames(options, names)})
        if (isGood(named))
            return readAsScenarioLines({named}, drive);
    return readAsScenarioLines({line}, drive);
}

} // namespace flotilla
