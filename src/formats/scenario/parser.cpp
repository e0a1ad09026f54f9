#include "formats/scenario/parser.h"

#include "formats/scenario/guessed_line.h"
#include "formats/scenario/lexer_tidy.h"
#include "formats/scenario/nearest.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace flotilla {

namespace {

/// Longer lines are written by programs, which don't need to be understood.
constexpr qsizetype kLongestTidied = 4000;

} // namespace

QString told(const QString &word)
{
    constexpr qsizetype kShown = 60;
    const bool hasQuotes = word.size() > 1 && word.startsWith(u'"') && word.endsWith(u'"');
    const QString bare = hasQuotes ? word.sliced(1, word.size() - 2) : word;
    if (bare.size() <= kShown)
        return QStringLiteral("\"%1\"").arg(bare);
    return QStringLiteral("\"%1…\"").arg(bare.left(kShown));
}

Error errorAt(const QString &fileName, int line, int column, const QString &text)
{
    const QString place = QStringLiteral(":%1:%2: ").arg(line).arg(column);
    return {(fileName + place + text).toStdString(), Fault::BadInput};
}

Parser::Parser(QString fileName, Naming naming, ScriptOrigin origin)
    : m_fileName(std::move(fileName)), m_origin(origin), m_naming(naming)
{
}

Result<std::optional<Statement>> Parser::read(const QString &text, int number)
{
    if (!m_hasCluster && text.trimmed().startsWith(kRecordHeading))
        m_hasRecordHeading = true;
    if (!m_hasCluster && text.trimmed().startsWith(kOldRecordHeading)) {
        m_hasRecordHeading = true;
        m_origin = ScriptOrigin::Stored;
    }
    // A refused line changes nothing.
    const std::tuple before(m_names, m_hasCluster, m_begun, m_counted);
    const auto takeBack = [&] { std::tie(m_names, m_hasCluster, m_begun, m_counted) = before; };
    QStringList raw;
    const auto readAs = [&](std::variant<std::vector<Word>, Complaint> split) {
        m_complaint.reset();
        raw.clear();
        if (const auto *wrong = std::get_if<Complaint>(&split)) {
            m_complaint = *wrong;
            return Reading();
        }
        const auto &words = std::get<std::vector<Word>>(split);
        for (const Word &word : words)
            raw.append(word.raw);
        return words.empty() ? Reading() : readWords(words);
    };
    Reading reading = readAs(splitLine(text));
    if (!reading && m_complaint && text.size() <= kLongestTidied) {
        takeBack();
        m_isTidied = true;
        reading = readAs(splitAsMeant(text));
        m_isTidied = false;
    }
    if (!reading && !m_complaint)
        return std::optional<Statement>(); // it is blank
    if (!reading) {
        takeBack();
        const auto isGood = [this](const QString &other) {
            return Parser(*this).read(other, 1).ok();
        };
        const QString advice =
            text.size() <= kLongestTidied ? adviceForGuess(text, m_names, isGood) : QString();
        return errorAt(m_fileName, number, m_complaint->column,
                       advice.isEmpty() ? m_complaint->text : advice);
    }
    if (const auto *until = std::get_if<line::RunUntil>(&*reading))
        m_measures.insert(until->measure);
    if (auto *action = std::get_if<line::Do>(&*reading))
        action->mayBeIgnored = m_hasRecordHeading || m_origin == ScriptOrigin::Stored;
    m_isTask = std::holds_alternative<line::Try>(*reading)
               || std::holds_alternative<line::Answer>(*reading);
    m_mayAsk = std::holds_alternative<line::Say>(*reading)
               || (m_mayAsk && !std::holds_alternative<line::Ask>(*reading));
    return std::optional(Statement{number, raw.join(u' '), std::move(*reading)});
}

Result<line::RunUntil> Parser::until(const QString &text, const Names &names)
{
    Parser parser{QString()};
    parser.m_names = names;
    parser.m_hasCluster = true;
    // The whole line means the same as its condition.
    static const QRegularExpression beginning(QStringLiteral("^\\s*(run\\s+)?(until\\s+)?"));
    const QString condition = QString(text).remove(beginning);
    auto read = parser.read(QStringLiteral("run until ") + condition, 1);
    if (!read)
        return Error{parser.m_complaint->text.toStdString(), Fault::BadInput};
    return std::get<line::RunUntil>((*read)->what);
}

Result<Instant> Parser::timeIn(const QString &text)
{
    Parser parser{QString()};
    parser.m_hasCluster = true;
    const auto read = parser.read(QStringLiteral("at ") + text, 1);
    if (!read)
        return Error{parser.m_complaint->text.toStdString(), Fault::BadInput};
    const auto &[at] = std::get<line::At>((*read)->what);
    return at;
}

Result<Names> Parser::withServers(const Names &names, const QStringList &servers)
{
    Parser parser{QString()};
    parser.m_names = names;
    for (const QString &server : servers) {
        Value value{};
        value.text = server;
        const auto name = parser.freshName(value);
        if (!name)
            return Error{parser.m_complaint->text.toStdString(), Fault::BadInput};
        parser.m_names.servers.push_back(*name);
    }
    return parser.m_names;
}

Parser::Reading Parser::readStatement()
{
    const Word verb = here();
    ++m_at;
    // Word processors begin a line with a capital.
    const QString name = m_isTidied ? verb.raw.toLower() : verb.raw;
    const auto known = std::find_if(verbs().begin(), verbs().end(), [&](const Verb &v) {
        return verb.isPlain() && name == QLatin1StringView(v.name);
    });
    if (known == verbs().end()) {
        const QString near = nearestWord(verb.raw, commandNames());
        return complain(verb.column,
                        near.isEmpty()
                            ? QStringLiteral("%1 is not a command: begin the line with a command "
                                             "such as cluster, run, submit, crash or expect")
                                  .arg(told(verb.raw))
                            : QStringLiteral("%1 is not a command. Did you mean \"%2\"?")
                                  .arg(told(verb.raw), near));
    }
    if (!m_hasCluster && known->when != Verb::When::Always)
        return complain(
            verb.column,
            QStringLiteral(
                "%1 needs servers: begin the file with a line such as \"cluster S1 S2 S3\"")
                .arg(told(verb.raw)));
    Reading reading = (this->*known->read)();
    if (reading && known->when == Verb::When::Run)
        m_begun = true;
    return reading;
}

Result<Done> Parser::finish() const
{
    if (m_hasCluster)
        return Done{};
    return errorAt(m_fileName, 1, 1,
                   QStringLiteral("the file has no servers: begin it with a line such as "
                                  "\"cluster S1 S2 S3\""));
}

std::nullopt_t Parser::complain(int column, const QString &text)
{
    if (!m_complaint)
        m_complaint = Complaint{column, text};
    return std::nullopt;
}

bool Parser::refuse(int column, const QString &text)
{
    complain(column, text);
    return false;
}

std::nullopt_t Parser::missing(const QString &what)
{
    return complain(
        columnHere(),
        QStringLiteral("%1 is missing after %2: add it").arg(what, told(m_words.back().raw)));
}

int Parser::columnHere() const
{
    if (!atEnd())
        return here().column;
    const Word &last = m_words.back();
    return last.column + static_cast<int>(last.raw.toUcs4().size());
}

int Parser::columnOf(QStringView option) const
{
    const auto word =
        std::ranges::find_if(m_words, [&](const Word &one) { return one.key == option; });
    return (word == m_words.end() ? m_words.front() : *word).column;
}

bool Parser::skip(QStringView plain)
{
    const bool isNext = !atEnd() && here().is(plain);
    m_at += isNext ? 1 : 0;
    return isNext;
}

const Word *Parser::take(const QString &what)
{
    if (!atEnd())
        return &m_words[m_at++];
    missing(what);
    return nullptr;
}

std::optional<QString> Parser::takeText(const QString &what)
{
    const Word *word = take(what);
    if (!word)
        return std::nullopt;
    if (!word->isText())
        return complain(
            word->column,
            QStringLiteral("%1 is not %2: put it in \"double quotes\"").arg(told(word->raw), what));
    return word->values[0].text;
}

bool Parser::expectEnd()
{
    return atEnd()
           || refuse(here().column, QStringLiteral("%1 is unexpected after %2: remove it")
                                        .arg(told(here().raw), told(m_words.front().raw)));
}

bool Parser::expectNoSecondServer()
{
    const auto next = atEnd() ? std::nullopt : names().find(here().raw.toStdString());
    return !next || !next->isServer()
           || refuse(here().column, QStringLiteral("%1 takes one server: give %2 a line of its own")
                                        .arg(told(m_words.front().raw), told(here().raw)));
}

Parser::Reading Parser::ended(Body statement)
{
    return expectEnd() ? Reading(std::move(statement)) : std::nullopt;
}

Parser::Option Parser::flag(const QString &name, bool &isGiven)
{
    return {name, [&isGiven](const Word &) { return isGiven = true; }, true};
}

std::optional<int> Parser::choice(const Value &value, const char *words)
{
    const QStringList all = QString::fromLatin1(words)
                                .remove(u',')
                                .replace(QLatin1StringView(" or "), QLatin1StringView(" "))
                                .split(u' ');
    if (!value.quoted && all.contains(value.text))
        return static_cast<int>(all.indexOf(value.text));
    return complain(value.column, QStringLiteral("\"%1\" is not possible here: write %2")
                                      .arg(value.text, QString::fromLatin1(words)));
}

std::optional<int> Parser::looseChoice(const Value &value, const char *words)
{
    return choice({value.text, false, value.column}, words);
}

std::optional<int> Parser::takeChoice(const char *words)
{
    const Word *word = take(QString::fromLatin1(words));
    return word ? choice({word->raw, !word->isPlain(), word->column}, words) : std::nullopt;
}

bool Parser::lacksCommas()
{
    static const QStringList lists =
        QStringLiteral("log values voters timeout vote append command reboot").split(u' ');
    const auto isValue = [&](const Word &word) {
        return word.isText()
               || (word.isPlain() && (word.raw.front().isDigit() || isEndpointName(valueOf(word))));
    };
    const Word &list = m_words[m_at - 1];
    if (!list.option || !lists.contains(list.key) || !isValue(here()))
        return false;
    QString joined = list.raw;
    for (std::size_t at = m_at; at < m_words.size() && isValue(m_words[at]); ++at)
        joined += u',' + m_words[at].raw;
    complain(here().column,
             QStringLiteral("the values of %1= need commas: write %2").arg(list.key, joined));
    return true;
}

bool Parser::readOptions(const QString &verb, const std::vector<Option> &options)
{
    QStringList names;
    for (const Option &option : options)
        names.append(option.flag ? option.name : option.name + u'=');
    QSet<QString> seen;
    for (; !atEnd(); ++m_at) {
        const Word &word = here();
        const QString name = word.option ? word.key : word.raw;
        const auto known = std::find_if(options.begin(), options.end(), [&](const Option &option) {
            return option.name == name && option.flag != word.option;
        });
        if (known == options.end()) {
            if (options.empty())
                return expectEnd();
            const bool halfKnown = std::ranges::count(options, name, &Option::name) > 0;
            if (!halfKnown && lacksCommas())
                return false;
            if (halfKnown && !word.option)
                return refuse(word.column,
                              QStringLiteral("%1 has no value: write %2=…").arg(told(name), name));
            return refuse(word.column,
                          QStringLiteral("%1 is not an option of %2.%3")
                              .arg(told(name), told(verb),
                                   suggestion(word.option ? name + u'=' : name, names)));
        }
        if (seen.contains(name))
            return refuse(word.column,
                          QStringLiteral("%1 is given twice: remove one").arg(told(name)));
        seen.insert(name);
        if (!known->read(word))
            return false;
    }
    return true;
}

} // namespace flotilla
