#include "formats/scenario/parser.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace flotilla {

namespace {

/// Returns the value of a number word from "two" to "fifteen", or std::nullopt for other text.
/// "one" is not needed: `cluster one` is read as one server called "one", so the count is right.
std::optional<qsizetype> spelledOutNumber(const QString &text)
{
    static const QStringList words =
        QStringLiteral("two three four five six seven eight nine ten eleven twelve thirteen "
                       "fourteen fifteen")
            .split(u' ');
    const qsizetype at = words.indexOf(text.toLower());
    return at < 0 ? std::nullopt : std::optional(at + 2);
}

constexpr std::uint32_t kMostEntries = 1'000'000;

} // namespace

bool Parser::fitsTimer(const Value &value, Duration time)
{
    return time > Duration{0}
           || refuse(value.column,
                     QStringLiteral("\"%1\" is too short: a timer runs for at least 1us")
                         .arg(value.text));
}

std::optional<Duration> Parser::timerDuration(const Value &value)
{
    const auto time = duration(value);
    return time && fitsTimer(value, *time) ? time : std::nullopt;
}

std::vector<Parser::Option> Parser::raftOptions(OptionsChange &change)
{
    const auto onOffInto = [this](std::optional<bool> &place) {
        return into(place, &Parser::onOff);
    };
    const auto countInto = [this](std::optional<std::uint32_t> &place, std::uint32_t least = 1,
                                  std::uint32_t most = kMostEntries) {
        return into(place, &Parser::count, least, most);
    };
    // `words` lists the option's possible values in the order of the enumerators.
    const auto enumInto = [this]<typename Enum>(std::optional<Enum> &place, const char *words) {
        return [this, &place, words](const Word &option) {
            int position = 0;
            if (into(position, &Parser::choice, words)(option))
                place = static_cast<Enum>(position);
            return place.has_value();
        };
    };
    std::vector<Option> options{
        {QStringLiteral("electionTimeout"),
         [this, &change](const Word &option) {
             return into(change.electionTimeout, &Parser::range)(option)
                    && fitsTimer(*single(option), change.electionTimeout->first);
         }},
        {QStringLiteral("heartbeat"), into(change.heartbeat, &Parser::timerDuration)},
        {QStringLiteral("noop"), onOffInto(change.noop)},
        {QStringLiteral("replicate"), enumInto(change.replicate, "eager or heartbeat")},
        {QStringLiteral("maxEntries"), countInto(change.maxEntries)},
        {QStringLiteral("splitTerms"), onOffInto(change.splitTerms)},
        {QStringLiteral("preVote"), onOffInto(change.preVote)},
        {QStringLiteral("checkQuorum"), onOffInto(change.checkQuorum)},
        {QStringLiteral("pipeline"), onOffInto(change.pipeline)},
        {QStringLiteral("inflight"), countInto(change.inflight)},
        {QStringLiteral("read"), enumInto(change.read, "log, index or lease")},
        {QStringLiteral("membership"), enumInto(change.membership, "joint or single")},
        {QStringLiteral("joinTimeout"), into(change.joinTimeout, &Parser::duration)},
        {QStringLiteral("quietWhenRemoved"), onOffInto(change.quietWhenRemoved)},
        {QStringLiteral("snapshotCatchUp"), onOffInto(change.snapshotCatchUp)},
        {QStringLiteral("compactAfter"), countInto(change.compactAfter, 0)},
        {QStringLiteral("keepEntries"), countInto(change.keepEntries, 0)},
        {QStringLiteral("chunk"), countInto(change.chunk, 1, kMaxCommandBytes)},
        {QStringLiteral("persist"), enumInto(change.persist, "implicit or explicit")},
        {QStringLiteral("clientTimeout"), into(change.clientTimeout, &Parser::timerDuration)},
        {QStringLiteral("invariants"), onOffInto(change.invariants)},
    };
    for (std::size_t i = 0; i < kRules; ++i)
        options.push_back({QStringLiteral("rule.") + QLatin1StringView(ruleName(Rule(i))),
                           [this, &change, rule = Rule(i)](const Word &option) {
                               const Value *value = single(option);
                               const auto on = value ? onOff(*value) : std::nullopt;
                               if (on)
                                   (*on ? change.rulesOn : change.rulesOff).insert(rule);
                               return on.has_value();
                           }});
    return options;
}

QStringList Parser::optionNames()
{
    OptionsChange change;
    Parser parser{QString()};
    QStringList names;
    for (const Option &option : parser.raftOptions(change))
        names << option.name;
    return names;
}

Parser::Option Parser::seedOption(std::optional<std::uint64_t> &seed)
{
    return {QStringLiteral("seed"), [this, &seed](const Word &option) {
                const Value *value = single(option);
                if (value && needsSetUp(QStringLiteral("seed"), option.column))
                    seed = number(*value, 0, std::numeric_limits<std::uint64_t>::max());
                return seed.has_value();
            }};
}

/// Expands a count or a range, such as `3`, `S1-S5` or `2..4`, into server names ("S1", "S2", ...).
/// Stops after kMaxServers + 1 names. Returns std::nullopt if `word` is neither a count nor a valid
/// range.
std::optional<QStringList> Parser::countedServers(const Value &word)
{
    static const QRegularExpression range(
        QStringLiteral("^(\\p{L}*)(\\d{1,9})(?:-|\\.{2,})(\\p{L}*)(\\d{1,9})$"));
    static const QRegularExpression count(QStringLiteral("^\\d{1,9}$"));
    int first = 1;
    int last = 0;
    QString stem;
    if (count.match(word.text).hasMatch()) {
        last = word.text.toInt();
    } else if (const auto ends = range.match(word.text); ends.hasMatch()) {
        first = ends.captured(2).toInt();
        last = ends.captured(4).toInt();
        stem = ends.captured(1);
        if ((!ends.captured(3).isEmpty() && ends.captured(3) != stem) || last < first)
            return std::nullopt;
    } else {
        return std::nullopt;
    }
    QStringList names;
    for (int i = first; i <= last && names.size() <= qsizetype{kMaxServers}; ++i)
        names.append((stem.isEmpty() ? QStringLiteral("S") : stem) + QString::number(i));
    return names;
}

/// Checks `given`, the server names in a `cluster` line, for words that are probably not meant as
/// names. A count or range that stands alone, as in `cluster 3`, is replaced by the servers that it
/// means. A lone number word, a filler such as "and", or an option without a value is an error.
/// With Naming::AsWritten, such words stay names, and are just added to m_doubtfulNames.
void Parser::readAsMeant(std::vector<Value> &given, const std::vector<Option> &options)
{
    const auto isDoubtful = [&](const Value &word) {
        m_doubtfulNames.insert(word.text);
        return m_naming == Naming::AsMeant;
    };
    // `cluster 3 servers` means the same as `cluster 3`.
    static const QStringList nouns{QStringLiteral("servers"), QStringLiteral("server"),
                                   QStringLiteral("nodes"), QStringLiteral("node")};
    const bool isAlone = given.size() == 1 || (given.size() == 2 && nouns.contains(given[1].text));
    const auto counted = isAlone ? countedServers(given[0]) : std::nullopt;
    const auto number = isAlone ? spelledOutNumber(given[0].text) : std::nullopt;
    if (counted || number) {
        bool isCount = true;
        for (const Value &word : given)
            isCount = isDoubtful(word) && isCount;
        if (isCount && number) {
            complain(given[0].column,
                     QStringLiteral("\"%1\" would be the name of one server here. For %2 servers "
                                    "write \"cluster %2\"")
                         .arg(given[0].text)
                         .arg(*number));
        } else if (isCount) {
            const int column = given[0].column;
            for (const Value &word : given)
                m_counted.insert(word.text);
            given.clear();
            for (const QString &name : *counted)
                given.push_back({name, false, column});
        }
    }
    static const QStringList between{QStringLiteral("and"), QStringLiteral("to"),
                                     QStringLiteral("with"), QStringLiteral("servers"),
                                     QStringLiteral("nodes")};
    for (const Value &value : given) {
        const bool isOption = std::ranges::contains(options, value.text, &Option::name);
        if ((isOption || between.contains(value.text)) && isDoubtful(value))
            complain(value.column,
                     isOption ? QStringLiteral("\"%1\" is an option without a value: write %1=…")
                                    .arg(value.text)
                              : QStringLiteral("\"%1\" cannot be the name of a server here: write "
                                               "\"cluster 3\" or \"cluster S1 S2 S3\"")
                                    .arg(value.text));
    }
}

/// Reads the server names that precede the first option of a `cluster` line.
bool Parser::readClusterNames(const std::vector<Option> &options)
{
    std::vector<Value> given;
    for (; !atEnd() && !here().option; ++m_at)
        given.push_back(valueOf(here()));
    // Flotilla writes many options when it saves a run. A line with at least this many is assumed
    // to be from such a file, so its server names are taken literally.
    constexpr std::size_t kOptionsOfRecording = 9;
    if (m_words.size() - m_at < kOptionsOfRecording)
        readAsMeant(given, options);
    for (const Value &value : given) {
        const auto name = m_complaint ? std::nullopt : freshName(value);
        if (!name)
            return false;
        if (m_names.servers.size() == kMaxServers)
            return refuse(value.column,
                          QStringLiteral("a cluster can have at most %1 servers: remove the others")
                              .arg(kMaxServers));
        m_names.servers.push_back(*name);
    }
    if (m_names.servers.empty())
        complain(given.empty() ? columnHere() : given[0].column,
                 QStringLiteral(
                     "a cluster needs at least one server: name it, as in \"cluster S1 S2 S3\""));
    return !m_complaint;
}

Parser::Reading Parser::readCluster()
{
    if (m_hasCluster)
        return complain(m_words.front().column,
                        QStringLiteral("a file can have one cluster line only: remove this one"));
    OptionsChange change;
    std::optional<std::vector<NodeId>> voters;
    int links = 0;
    std::vector<Option> options = raftOptions(change);
    std::optional<std::uint64_t> seed;
    options.push_back(seedOption(seed));
    options.push_back({QStringLiteral("voters"), listInto(voters, &Parser::serverList)});
    options.push_back({QStringLiteral("links"), into(links, &Parser::looseChoice, "up or down")});
    if (!readClusterNames(options))
        return std::nullopt;
    m_hasCluster = true;
    if (!readOptions(QStringLiteral("cluster"), options))
        return std::nullopt;

    const RunSetup before = m_setup;
    m_setup.seed = seed.value_or(m_setup.seed);
    m_setup.options = defaults().server;
    const std::vector<NodeId> servers = m_names.serverIds();
    for (const NodeId id : voters ? *voters : servers)
        m_setup.voters.insert(id);
    for (const NodeId id : servers) {
        m_setup.servers.push_back({m_names.of(id), defaults().server, {}, {}});
        for (const NodeId other : servers)
            m_setup.links.setUp(id, other, links == 0 || id == other);
    }
    if (setOptions({}, change))
        return line::SetUp{change};
    m_setup = before;
    return std::nullopt;
}

bool Parser::setOptions(const std::vector<NodeId> &servers, const OptionsChange &change)
{
    const std::vector<NodeId> meant = servers.empty() ? m_names.serverIds() : servers;
    for (const NodeId id : meant) {
        RaftOptions options = m_setup.servers[id.value].options;
        change.applyTo(options);
        if (!options.leaseIsSafe())
            return refuse(
                columnOf(change.read ? u"read" : u"checkQuorum"),
                QStringLiteral("read=lease needs checkQuorum=on: write both in one line, or "
                               "read=index"));
    }
    for (const NodeId id : meant)
        change.applyTo(m_setup.servers[id.value].options);
    if (servers.empty())
        change.applyTo(m_setup.options);
    if (change.invariants)
        m_setup.invariants = *change.invariants;
    m_namedOptions.push_back({servers, change});
    return true;
}

Parser::Reading Parser::readSet()
{
    const auto servers = takeServers();
    if (!servers)
        return std::nullopt;
    if (atEnd())
        return missing(QStringLiteral("an option, such as heartbeat=20,"));
    OptionsChange change;
    std::vector<Option> options = raftOptions(change);
    std::optional<std::uint64_t> seed;
    options.push_back(seedOption(seed));
    const int column = columnHere();
    if (!readOptions(QStringLiteral("set"), options))
        return std::nullopt;
    if ((change.invariants || change.clientTimeout) && !servers->empty())
        return complain(
            column,
            QStringLiteral("\"%1\" applies to the whole cluster: remove the servers before it")
                .arg(QLatin1StringView(change.invariants ? "invariants" : "clientTimeout")));
    m_setup.seed = seed.value_or(m_setup.seed);
    if (!m_begun && !m_hasCreated)
        return setOptions(*servers, change) ? Reading(line::SetUp{change}) : std::nullopt;
    return line::Do{act::Set{*servers, change}};
}

} // namespace flotilla
