#include "formats/scenario/parser.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// The maximum number of answers that an `ask` line can list as texts. The limit does not apply to
/// `ask ... server`, which offers one answer per server.
constexpr std::size_t kMostAnswerOptions = 9;

} // namespace

Parser::Reading Parser::readAsk()
{
    if (!m_mayAsk)
        return complain(m_words.front().column,
                        QStringLiteral("\"ask\" needs a page of its own: put a line such as say "
                                       "\"S1 leads.\" before it"));
    line::Ask ask;
    const auto question = takeText(QStringLiteral("a question"));
    if (!question)
        return std::nullopt;
    ask.text = *question;
    const auto reason = std::ranges::find(m_words, QStringLiteral("because"), &Word::key);
    if (reason != m_words.end()) {
        if (reason->values.size() != 1 || !reason->values[0].quoted)
            return complain(reason->column,
                            QStringLiteral("the reason is one text: write because=\"REASON\""));
        ask.reason = reason->values[0].text;
        m_words.erase(reason);
    }
    if (skip(u"server"))
        return readAskedServer(ask) ? Reading(std::move(ask)) : std::nullopt;
    if (!skip(u"whether"))
        return readAskedOptions(ask) ? Reading(std::move(ask)) : std::nullopt;
    auto condition = readCondition();
    if (!condition)
        return std::nullopt;
    ask.kind = line::Ask::Kind::Whether;
    ask.conditions.push_back(*std::move(condition));
    return ended(std::move(ask));
}

bool Parser::readAskedOptions(line::Ask &ask)
{
    for (; !atEnd(); ++m_at) {
        const Word &word = here();
        const bool isRight = word.key == u"right";
        if ((word.option && !isRight) || word.values.size() != 1 || !word.values[0].quoted)
            return refuse(word.column,
                          QStringLiteral("%1 is not an answer: write \"WRONG\" or right=\"RIGHT\", "
                                         "and the reason as because=\"REASON\"")
                              .arg(told(word.raw)));
        const QString &option = word.values[0].text;
        if (option.trimmed().isEmpty())
            return refuse(word.column, QStringLiteral("this answer is empty: give it a text"));
        if (std::ranges::contains(ask.options, option))
            return refuse(word.column,
                          QStringLiteral("%1 is given twice: remove one").arg(told(option)));
        if (ask.options.size() == kMostAnswerOptions)
            return refuse(word.column,
                          QStringLiteral("a question can have at most %1 answers: remove this one")
                              .arg(kMostAnswerOptions));
        if (isRight)
            ask.right.push_back(ask.options.size());
        ask.options.push_back(option);
    }
    if (ask.options.size() < 2)
        return refuse(
            columnHere(),
            QStringLiteral("a question needs two answers or more: add \"WRONG\" "
                           "right=\"RIGHT\", or let the run decide with server or whether"));
    if (ask.right.empty())
        return refuse(columnHere(), QStringLiteral("no answer is marked as the right one: write "
                                                   "right= before its opening quote"));
    return true;
}

bool Parser::readAskedServer(line::Ask &ask)
{
    ask.kind = line::Ask::Kind::Server;
    if (atEnd()) {
        take(QStringLiteral("the right server, or a field and its value, such as state=Leader,"));
        return false;
    }
    for (const NodeId id : m_names.serverIds())
        ask.options.push_back(QString::fromStdString(m_names.of(id)));
    if (here().isPlain() && isEndpointName(valueOf(here()))) {
        const int column = columnHere();
        const auto named = takeServers();
        if (named && m_leader)
            complain(column, QStringLiteral("\"leader\" cannot be an answer: write state=Leader"));
        for (const NodeId id : named.value_or(std::vector<NodeId>()))
            ask.right.push_back(id.value);
        return !m_complaint && expectEnd();
    }
    std::vector<condition::Field> fields;
    for (; !atEnd(); ++m_at) {
        auto field = readField(here());
        if (!field)
            return false;
        fields.push_back(*std::move(field));
    }
    for (const NodeId id : m_names.serverIds())
        ask.conditions.push_back({false, condition::ServerIs{id, fields}});
    return true;
}

} // namespace flotilla
