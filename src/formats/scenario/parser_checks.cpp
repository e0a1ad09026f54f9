#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"
#include "model/safety_properties.h"

#include <QRegularExpression>

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::uint64_t kMostCount = std::uint64_t{1} << 53;

const QStringList &serverFields()
{
    static const QStringList fields =
        QStringLiteral(
            "state currentTerm votedFor commitIndex lastApplied lastLogIndex lastLogTerm "
            "last log values up paused match.SERVER next.SERVER firstIndex snapshot "
            "voters joint learner saved flushed")
            .split(u' ');
    return fields;
}

const QStringList &stateNames()
{
    static const QStringList states{QStringLiteral("Follower"), QStringLiteral("PreCandidate"),
                                    QStringLiteral("Candidate"), QStringLiteral("Leader")};
    return states;
}

const QStringList &conditionHeads()
{
    static const QStringList heads =
        QStringLiteral("leaders sync safe inflight applied ledger client messages leader committed "
                       "quiet violation followed")
            .split(u' ');
    return heads;
}

/// `commitIndex=4` or `commitIndex>=4`.
bool isField(const Word &word)
{
    return word.option
           || (word.isPlain() && word.raw.contains(QRegularExpression(QStringLiteral("\\w[<>]"))));
}

} // namespace

Parser::Reading Parser::readRun()
{
    if (skip(u"until"))
        return readUntil();
    if (!atEnd() && !here().raw.front().isDigit()) {
        const Word &word = here();
        if (!nearestWord(word.raw, {QStringLiteral("until")}).isEmpty())
            return complain(word.column,
                            QStringLiteral("%1 is not a duration. Did you mean \"until\"?")
                                .arg(told(word.raw)));
        if (conditionHeads().contains(word.raw))
            return complain(word.column, QStringLiteral("%1 is a condition: write \"run until %2\"")
                                             .arg(told(word.raw), word.raw));
    }
    const QString wanted = QStringLiteral("a duration, or until and a condition,");
    if (!atEnd() && (here().raw.contains(u"..") || here().raw.indexOf(u'-') > 0)) {
        const auto limits = takeAs(wanted, &Parser::range);
        return limits ? ended(line::Run{limits->first, limits->second}) : std::nullopt;
    }
    const auto by = takeAs(wanted, &Parser::duration);
    return by ? ended(line::Run{*by, *by}) : std::nullopt;
}

Parser::Reading Parser::readMeasure()
{
    static const QRegularExpression plain(QStringLiteral("^\\p{L}[\\p{L}\\p{N}_.-]*$"));
    const Word *word = take(QStringLiteral("a name for the time, such as election,"));
    if (!word)
        return std::nullopt;
    const QString name = word->raw;
    const int column = word->column;
    if (word->is(u"until") || !name.contains(plain) || !skip(u"until"))
        return complain(column, QStringLiteral("a measure has a name of one word, and a condition: "
                                               "write \"measure election until leader\""));
    if (m_measures.contains(name))
        return complain(
            column,
            QStringLiteral("an earlier line measures \"%1\": choose another name").arg(name));
    auto until = readUntil();
    if (until)
        until->measure = name;
    return until;
}

std::optional<line::RunUntil> Parser::readUntil()
{
    line::RunUntil until;
    const std::size_t count = m_words.size();
    if (count >= m_at + 2 && m_words[count - 2].is(u"within")) {
        until.within = duration(valueOf(m_words[count - 1]));
        if (!until.within)
            return std::nullopt;
        m_words.resize(count - 2);
    } else if (!atEnd() && m_words.back().is(u"within")) {
        return complain(m_words.back().column,
                        QStringLiteral("\"within\" needs a duration, such as 10s"));
    }
    auto what = readCondition();
    if (!what || !expectEnd())
        return std::nullopt;
    until.condition = std::move(*what);
    return until;
}

Parser::Reading Parser::readStep()
{
    if (atEnd())
        return line::Step{};
    const auto turns = number(valueOf(m_words[m_at++]), 0, kMostCount);
    return turns ? ended(line::Step{*turns}) : std::nullopt;
}

Parser::Reading Parser::readAt()
{
    const auto at = takeAs(QStringLiteral("a time, such as 183250us,"), &Parser::duration);
    return at ? ended(line::At{Instant{at->micros}}) : std::nullopt;
}

Parser::Reading Parser::readExpect()
{
    auto what = readCondition();
    return what ? ended(line::Expect{std::move(*what)}) : std::nullopt;
}

std::optional<Condition> Parser::readCondition()
{
    const Word *head = take(QStringLiteral("a condition"));
    if (!head)
        return std::nullopt;
    if (head->is(u"not")) {
        if (!atEnd() && here().is(u"not"))
            return complain(here().column, QStringLiteral("one \"not\" is enough"));
        auto inner = readCondition();
        if (inner)
            inner->negated = !inner->negated;
        return inner;
    }
    if (head->option && head->key.startsWith(QStringLiteral("rule.")))
        return readRuleIs(*head);
    if (head->is(u"new") && !atEnd() && here().is(u"leader")) {
        ++m_at;
        const Word &verb = m_words.front();
        if (verb.is(u"expect") || verb.is(u"ask") || verb.is(u"goal"))
            return complain(head->column,
                            QStringLiteral("\"new leader\" compares with the start of a wait: "
                                           "write \"run until new leader\""));
        return Condition{false, condition::NewLeader{}};
    }
    // A server may be called like one of these; with fields behind it, it is the server.
    const bool isNamed = head->isPlain() && isEndpointName(valueOf(*head));
    const bool isHead = conditionHeads().contains(head->raw);
    if (isNamed && (atEnd() ? !head->is(u"leader") : isField(here()) || !isHead)) {
        --m_at;
        return readServerIs();
    }
    if (head->is(u"leader") && !atEnd() && here().isPlain() && isEndpointName(valueOf(here())))
        return complain(head->column,
                        QStringLiteral("\"leader\" means any leader: write \"%1 state=Leader\" "
                                       "for this server")
                            .arg(here().raw));
    if (head->is(u"leader"))
        return Condition{false, condition::SomeLeader{}};
    if (head->is(u"followed"))
        return Condition{false, condition::Followed{}};
    if (head->is(u"quiet"))
        return Condition{false, condition::Quiet{}};
    if (head->is(u"violation"))
        return readViolated();
    if (head->is(u"committed")) {
        if (!atEnd() && (here().isText() || (here().isPlain() && here().raw.front().isLetter()))
            && !here().is(u"within"))
            return complain(columnHere(),
                            QStringLiteral("\"committed\" needs a number, the index of an entry. To "
                                           "check a text, write in its place: ledger INDEX \"TEXT\""));
        const auto at = takeAs(QStringLiteral("a number"), &Parser::index);
        return at ? std::optional(Condition{false, condition::Committed{*at}}) : std::nullopt;
    }
    if (head->is(u"leaders")) {
        const auto n =
            takeAs(QStringLiteral("a number"), &Parser::count, 0U, std::uint32_t{kMaxServers});
        return n ? std::optional(Condition{false, condition::Leaders{*n}}) : std::nullopt;
    }
    if (head->is(u"sync")) {
        const auto servers = takeServers();
        return servers ? std::optional(Condition{false, condition::InSync{*servers}})
                       : std::nullopt;
    }
    if (head->is(u"safe")) {
        condition::Safe safe;
        if (!atEnd() && !(safe.server = takeServer()))
            return std::nullopt;
        return Condition{false, safe};
    }
    if (head->is(u"inflight"))
        return readInFlight();
    if (head->is(u"applied") || head->is(u"ledger")) {
        const bool ofServer = head->is(u"applied");
        if (ofServer && m_at + 1 == m_words.size()) {
            const auto at = index(valueOf(m_words[m_at++]));
            return at ? std::optional(Condition{false, condition::AllApplied{*at}}) : std::nullopt;
        }
        const auto id = ofServer ? takeServer() : std::optional(NodeId{0});
        const auto at =
            id ? takeAs(QStringLiteral("an index of the log"), &Parser::index) : std::nullopt;
        const auto text = at ? takeText(QStringLiteral("a text")) : std::nullopt;
        if (!text)
            return std::nullopt;
        if (ofServer)
            return Condition{false, condition::Applied{*id, *at, text->toStdString()}};
        return Condition{false, condition::LedgerHas{*at, text->toStdString()}};
    }
    if (head->is(u"client"))
        return readClientIs();
    if (head->is(u"messages"))
        return readMessages();

    QStringList known = conditionHeads();
    for (const std::string &name : m_names.servers)
        known.append(QString::fromStdString(name));
    return complain(head->column, QStringLiteral("\"%1\" is neither a server nor a condition.%2")
                                      .arg(head->raw, suggestion(head->raw, known)));
}

/// Of any safety property, or of the one that is named.
std::optional<Condition> Parser::readViolated()
{
    if (atEnd() || !here().isText())
        return Condition{false, condition::Violated{}};
    const Word &word = m_words[m_at++];
    const QString &property = word.values[0].text;
    QStringList known;
    for (const std::string_view name : kSafetyProperties)
        known.append(QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())));
    if (!known.contains(property))
        return complain(word.column, QStringLiteral("\"%1\" is not a safety property.%2")
                                         .arg(property, suggestion(property, known)));
    return Condition{false, condition::Violated{property.toStdString()}};
}

std::optional<Condition> Parser::readRuleIs(const Word &word)
{
    const auto rule = ruleNamed(word.key.mid(5).toStdString());
    if (!rule) {
        QStringList known;
        for (std::size_t i = 0; i < kRules; ++i)
            known.append(QLatin1StringView(ruleName(Rule(i))));
        return complain(word.column, QStringLiteral("\"%1\" is not a rule.%2")
                                         .arg(word.key.mid(5), suggestion(word.key.mid(5), known)));
    }
    const Value *value = single(word);
    const auto on = value ? onOff(*value) : std::nullopt;
    return on ? std::optional(Condition{false, condition::RuleIs{*rule, *on}}) : std::nullopt;
}

std::optional<Condition> Parser::readServerIs()
{
    const auto id = takeServer();
    if (!id)
        return std::nullopt;
    condition::ServerIs is{*id, {}};
    if (atEnd())
        return missing(QStringLiteral("a field and its value, such as state=Leader,"));
    for (; !atEnd(); ++m_at) {
        auto field = lacksCommas() ? std::nullopt : readField(here());
        if (!field)
            return std::nullopt;
        is.fields.push_back(std::move(*field));
    }
    return Condition{false, std::move(is)};
}

std::optional<condition::Field> Parser::readField(const Word &word)
{
    condition::Field field;
    if (!word.option && isField(word))
        return readComparison(word);
    if (!word.option) {
        QString example = QStringLiteral("commitIndex=4");
        for (const QString &state : stateNames())
            if (state.compare(word.raw, Qt::CaseInsensitive) == 0)
                example = QStringLiteral("state=") + state;
        return complain(
            word.column,
            QStringLiteral("\"%1\" is not a field: write a field and its value, such as %2")
                .arg(word.raw, example));
    }
    field.name = word.key == u"term"     ? QStringLiteral("currentTerm") // as in `preset`
                 : word.key == u"commit" ? QStringLiteral("commitIndex")
                                         : word.key;
    const bool ofPeer = field.name.startsWith(u"match.") || field.name.startsWith(u"next.");
    if (ofPeer) {
        const qsizetype dot = word.key.indexOf(u'.');
        const auto peer =
            server({word.key.mid(dot + 1), false, word.column + static_cast<int>(dot) + 1});
        if (!peer)
            return std::nullopt;
        field.name = word.key.left(dot);
        field.peer = *peer;
    } else if (!serverFields().contains(field.name)) {
        return complain(word.column, QStringLiteral("\"%1\" is not a field of a server.%2")
                                         .arg(word.key, suggestion(word.key, serverFields())));
    }
    auto value = fieldValue(field.name, word);
    if (!value)
        return std::nullopt;
    field.value = std::move(*value);
    return field;
}

/// `currentTerm>=3`: of the fields that are numbers.
std::optional<condition::Field> Parser::readComparison(const Word &word)
{
    static const QRegularExpression parts(QStringLiteral("^([^<>]+)([<>]=?)(.*)$"));
    const auto match = parts.match(word.raw);
    const QString sign = match.captured(2);
    Word equal = word;
    equal.option = true;
    equal.key = match.captured(1);
    equal.values = {
        {match.captured(3), false, word.column + static_cast<int>(match.capturedStart(3))}};
    auto field = readField(equal);
    if (!field)
        return std::nullopt;
    bool isNumber = false;
    (void)field->value.toULongLong(&isNumber);
    if (!isNumber || field->name == u"log" || field->name == u"values")
        return complain(word.column,
                        QStringLiteral("%1 is not a number, so %2 cannot compare it: write %1=")
                            .arg(equal.key, sign));
    field->comparison = sign == u"<"    ? Comparison::Less
                        : sign == u"<=" ? Comparison::AtMost
                        : sign == u">"  ? Comparison::Greater
                                        : Comparison::AtLeast;
    return field;
}

std::optional<QString> Parser::fieldValue(const QString &field, const Word &word)
{
    if (field == u"log") {
        const auto all = terms(word);
        QStringList list;
        for (const Term each : all.value_or(std::vector<Term>()))
            list.append(QString::number(each.value));
        return all ? std::optional(list.join(u',')) : std::nullopt;
    }
    if (field == u"values") {
        if (word.hasOnly(u""))
            return QString(); // an empty log
        QStringList list;
        for (const Value &value : word.values) {
            const auto one = text(value);
            if (!one)
                return std::nullopt;
            list.append(QString::fromStdString(quoted(one->toStdString())));
        }
        return list.join(u',');
    }
    if (field == u"voters") { // in the order of the servers
        const auto listed = serverList(word);
        const NodeSet voters = listed ? NodeSet::of(*listed) : NodeSet();
        return listed ? std::optional(QString::fromStdString(m_names.of(voters, ",")))
                      : std::nullopt;
    }
    const Value *value = single(word);
    if (!value)
        return std::nullopt;
    if (field == u"state") {
        if (stateNames().contains(value->text))
            return value->text;
        return complain(value->column,
                        QStringLiteral("\"%1\" is not a state.%2")
                            .arg(value->text, suggestion(value->text, stateNames())));
    }
    if (field == u"votedFor") {
        if (value->text == u"none")
            return value->text;
        const auto id = server(*value);
        return id ? std::optional(QString::fromStdString(m_names.of(*id))) : std::nullopt;
    }
    if (field == u"up" || field == u"paused" || field == u"joint" || field == u"learner")
        return onOff(*value) ? std::optional(value->text) : std::nullopt;
    if (field == u"last") {
        const auto entry = termAndIndex(*value);
        if (!entry)
            return std::nullopt;
        return QStringLiteral("%1.%2").arg(entry->first.value).arg(entry->second.value);
    }
    const auto n = number(*value, 0, kMostCount);
    return n ? std::optional(QString::number(*n)) : std::nullopt;
}

std::optional<Condition> Parser::readInFlight()
{
    const auto count =
        takeAs(QStringLiteral("a number of messages"), &Parser::number, 0U, kMostCount);
    if (!count)
        return std::nullopt;
    condition::InFlight inFlight{static_cast<std::size_t>(*count), {}};
    if (!readOptions(QStringLiteral("expect inflight"), matchOptions(inFlight.match, false)))
        return std::nullopt;
    return Condition{false, std::move(inFlight)};
}

std::optional<Condition> Parser::readClientIs()
{
    const auto id = takeClient();
    if (id && !atEnd() && (here().option || here().isText())) {
        const Word &word = m_words[m_at++];
        if (word.key != u"value" || word.values.size() != 1)
            return complain(word.column,
                            QStringLiteral("%1 is not possible here: write value=\"TEXT\", done, "
                                           "pending or unknown")
                                .arg(told(word.raw)));
        return Condition{false, condition::ClientGot{*id, word.values[0].text.toStdString()}};
    }
    const auto state = id ? takeChoice("done, pending or unknown") : std::nullopt;
    if (!state)
        return std::nullopt;
    return Condition{false, condition::ClientIs{*id, static_cast<ClientState>(*state)}};
}

std::optional<Condition> Parser::readMessages()
{
    static const std::vector<std::pair<QString, Comparison>> signs{
        {QStringLiteral("<="), Comparison::AtMost},
        {QStringLiteral(">="), Comparison::AtLeast},
        {QStringLiteral("<"), Comparison::Less},
        {QStringLiteral(">"), Comparison::Greater},
        {QStringLiteral("="), Comparison::Equal}};
    const Word *sign = take(QStringLiteral("<= and a number"));
    if (!sign)
        return std::nullopt;
    // "<=10" without a blank is one word, "messages=10" too.
    const auto known = std::ranges::find_if(
        signs, [&](const auto &s) { return sign->isPlain() && sign->raw.startsWith(s.first); });
    if (known == signs.end())
        return complain(
            sign->column,
            QStringLiteral("\"%1\" is not a comparison: write <=, <, =, > or >= and a number")
                .arg(sign->raw));
    const QString glued = sign->raw.mid(known->first.size());
    const auto count = glued.isEmpty()
                           ? takeAs(QStringLiteral("a number"), &Parser::number, 0U, kMostCount)
                           : number({glued, false, sign->column}, 0, kMostCount);
    if (!count)
        return std::nullopt;
    condition::Messages messages{known->second, *count, {}};
    const Option since{
        QStringLiteral("since"), [&](const Word &option) {
            const Value *value = single(option);
            if (!value)
                return false;
            messages.since = value->text;
            return m_marks.contains(value->text)
                   || refuse(value->column,
                             QStringLiteral(
                                 "the mark \"%1\" is unknown: write \"mark %1\" before this line")
                                 .arg(value->text));
        }};
    if (!readOptions(QStringLiteral("expect messages"), {since}))
        return std::nullopt;
    return Condition{false, std::move(messages)};
}

Parser::Reading Parser::readMark()
{
    const Word *name = take(QStringLiteral("a name for the mark"));
    if (!name || !expectEnd())
        return std::nullopt;
    const QString text = name->isText() ? name->values[0].text : name->raw;
    m_marks.insert(text);
    return line::Mark{text};
}

Parser::Reading Parser::readQuery()
{
    if (atEnd())
        return line::Query{};
    const auto id = takeServer();
    return id ? ended(line::Query{id}) : std::nullopt;
}

} // namespace flotilla
