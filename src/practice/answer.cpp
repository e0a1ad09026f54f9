#include "practice/answer.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <algorithm>

namespace flotilla::practice {

namespace {

constexpr QLatin1StringView kNoPick("none");

QString pickId(const Question &question, const QuestionPart &part, unsigned picked)
{
    if (part.inputType == QuestionPart::InputType::Option)
        return part.options[picked].id;
    return part.asksForServers() ? QString::fromStdString(question.view.servers[picked].name)
                                 : QString::number(picked);
}

QStringList pickIds(const Question &question, const QuestionPart &part, const Picks &picks)
{
    QStringList ids;
    for (const unsigned picked : picks)
        ids << pickId(question, part, picked);
    return ids;
}

QJsonValue idToJson(const QString &id)
{
    bool isNumber = false;
    const int number = id.toInt(&isNumber);
    return isNumber ? QJsonValue(number) : QJsonValue(id);
}

QJsonValue picksJson(const Question &question, const QuestionPart &part, const Picks &picks)
{
    QJsonArray values;
    for (const QString &id : pickIds(question, part, picks))
        values << idToJson(id);
    return part.allowsMultiplePicks() ? QJsonValue(values) : values.at(0);
}

QJsonObject partJson(const Question &question, const QuestionPart &part)
{
    QJsonObject json{{QStringLiteral("id"), part.id}, {QStringLiteral("prompt"), part.prompt}};
    QJsonArray options;
    for (const QuestionPart::Option &option : part.options)
        options << QJsonObject{{QStringLiteral("id"), idToJson(option.id)},
                               {QStringLiteral("label"), option.label}};
    if (part.inputType == QuestionPart::InputType::Option)
        json[u"options"] = options;
    else if (!part.asksForServers())
        json[u"log"] = QString::fromStdString(question.view.server(part.logOwner)->name);
    return json;
}

QJsonObject serverJson(const Question &question, const ServerView &server)
{
    const Status &status = server.status;
    QJsonArray log;
    for (Index at{1}; server.log.has(at); at = at.next())
        log << static_cast<qint64>(server.log.termAt(at).value);
    QJsonObject json{{QStringLiteral("name"), QString::fromStdString(server.name)},
                     {QStringLiteral("up"), server.up},
                     {QStringLiteral("state"), QLatin1StringView(roleName(status.role))},
                     {QStringLiteral("currentTerm"), static_cast<qint64>(status.currentTerm.value)},
                     {QStringLiteral("votedFor"),
                      status.votedFor ? QJsonValue(
                          QString::fromStdString(question.view.server(*status.votedFor)->name))
                                      : QJsonValue()},
                     {QStringLiteral("log"), log}};
    if (question.shown.commits)
        json[u"commitIndex"] = static_cast<qint64>(status.commitIndex.value);
    return json;
}

} // namespace

Answer emptyAnswer(const Question &question)
{
    return {std::vector<Picks>(question.parts.size())};
}

std::vector<unsigned> possiblePicks(const Question &question, std::size_t part)
{
    const QuestionPart &asked = question.parts[part];
    const bool isOption = asked.inputType == QuestionPart::InputType::Option;
    const bool isEntry = !isOption && !asked.asksForServers();
    const std::size_t count = isEntry    ? question.view.server(asked.logOwner)->log.count()
                              : isOption ? asked.options.size()
                                         : question.view.servers.size();
    std::vector<unsigned> picks(count);
    for (unsigned i = 0; i < count; ++i)
        picks[i] = isEntry ? i + 1 : i;
    return picks;
}

bool pick(const Question &question, Answer &answer, std::size_t part, unsigned picked)
{
    const std::vector<unsigned> possible = possiblePicks(question, part);
    if (!std::binary_search(possible.begin(), possible.end(), picked))
        return false;
    answer.parts.resize(question.parts.size());
    Picks &picks = answer.parts[part];
    if (!question.parts[part].allowsMultiplePicks())
        picks = {picked};
    else if (picks.erase(picked) == 0)
        picks.insert(picked);
    return true;
}

bool isComplete(const Question &question, const Answer &answer)
{
    if (answer.parts.size() != question.parts.size())
        return false;
    for (std::size_t part = 0; part < answer.parts.size(); ++part) {
        const Picks &picks = answer.parts[part];
        const std::vector<unsigned> possible = possiblePicks(question, part);
        if ((!question.parts[part].allowsMultiplePicks() && picks.size() != 1)
            || !std::includes(possible.begin(), possible.end(), picks.begin(), picks.end()))
            return false;
    }
    return true;
}

QString serializeAnswer(const Question &question, const Answer &answer)
{
    QStringList parts;
    for (std::size_t part = 0; part < answer.parts.size(); ++part)
        parts << (answer.parts[part].empty()
                      ? QString(kNoPick)
                      : pickIds(question, question.parts[part], answer.parts[part]).join(u','));
    return parts.join(u';');
}

std::optional<Answer> parseAnswerText(const Question &question, const QString &text)
{
    Answer answer;
    for (const QString &piece : text.split(u';')) {
        const std::size_t part = answer.parts.size();
        if (part == question.parts.size())
            return std::nullopt;
        const QStringList ids = piece == kNoPick ? QStringList() : piece.split(u',');
        Picks &picks = answer.parts.emplace_back();
        for (const unsigned possible : possiblePicks(question, part))
            if (ids.contains(pickId(question, question.parts[part], possible)))
                picks.insert(possible);
        if (static_cast<qsizetype>(picks.size()) != ids.size())
            return std::nullopt;
    }
    return isComplete(question, answer) ? std::optional(answer) : std::nullopt;
}

QString pickWords(const Question &question, std::size_t part, const Picks &picks)
{
    const QuestionPart &asked = question.parts[part];
    if (picks.empty())
        return QCoreApplication::translate("Question", "none");
    if (asked.inputType == QuestionPart::InputType::Option)
        return asked.options[*picks.begin()].label;
    QString ids = pickIds(question, asked, picks).join(QStringLiteral(", "));
    if (asked.asksForServers())
        return ids;
    return (picks.size() == 1 ? QCoreApplication::translate("Question", "entry %1")
                              : QCoreApplication::translate("Question", "entries %1"))
        .arg(ids);
}

QString answerWords(const Question &question, const Answer &answer)
{
    QStringList parts;
    for (std::size_t part = 0; part < answer.parts.size(); ++part)
        parts << pickWords(question, part, answer.parts[part]);
    return parts.join(QStringLiteral("; "));
}

QJsonObject questionJson(const Question &question)
{
    QJsonArray servers;
    for (const ServerView &server : question.view.servers)
        servers << serverJson(question, server);
    QJsonArray parts;
    QJsonObject answers;
    for (std::size_t i = 0; i < question.parts.size(); ++i) {
        const QuestionPart &part = question.parts[i];
        parts << partJson(question, part);
        answers[part.id] = picksJson(question, part, question.right.parts[i]);
    }
    QJsonObject json = question.factsJson;
    json[u"kind"] = question.kind;
    json[u"grade"] = difficultyId(question.grade);
    json[u"text"] = question.text;
    json[u"facts"] = QJsonArray::fromStringList(question.facts);
    json[u"servers"] = servers;
    json[u"parts"] = parts;
    json[u"answer"] = parts.size() == 1 ? answers.value(question.parts[0].id) : QJsonValue(answers);
    return json;
}

} // namespace flotilla::practice
