#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"

#include <algorithm>
#include <array>
#include <limits>
#include <set>

namespace flotilla {

bool Parser::needsSetUp(const QString &verb, int column)
{
    if (!m_begun)
        return true;
    complain(column,
             QStringLiteral("\"%1\" must be before the first event: move this line up").arg(verb));
    return false;
}

bool Parser::readValues(const Word &word, std::vector<std::string> &values, std::size_t mostBytes)
{
    for (const Value &value : word.values) {
        const auto one = command(value, mostBytes);
        if (!one)
            return false;
        values.push_back(*one);
    }
    return true;
}

/// The entries of a log as a line gives them: terms, texts, sessions.
struct Parser::EntryWords {
    std::vector<Term> terms;
    std::optional<std::vector<std::string>> values;
    std::optional<Sessions> sessions;
    int column = 1; ///< of the terms
    int valuesColumn = 1;
    int sessionsColumn = 1;
};

std::vector<Parser::Option> Parser::entryOptions(EntryWords &words)
{
    return {
        {QStringLiteral("log"),
         [this, &words](const Word &option) {
             words.column = option.column;
             return readPresetLog(option, words.terms);
         }},
        {QStringLiteral("values"),
         [this, &words](const Word &option) {
             words.valuesColumn = option.column;
             return readValues(option, words.values.emplace());
         }},
        {QStringLiteral("sessions"),
         [this, &words](const Word &option) {
             words.sessionsColumn = option.column;
             return readSessions(option, words.sessions.emplace());
         }},
    };
}

std::optional<std::vector<Entry>> Parser::entriesOf(const EntryWords &words)
{
    const auto sameCount = [&](std::size_t count, int column, const char *name) {
        if (count == words.terms.size())
            return true;
        complain(column, QStringLiteral("%1 has %2 entries and the log has %3: give one for each")
                             .arg(QLatin1StringView(name))
                             .arg(count)
                             .arg(words.terms.size()));
        return false;
    };
    if ((words.values && !sameCount(words.values->size(), words.valuesColumn, "values"))
        || (words.sessions && !sameCount(words.sessions->size(), words.sessionsColumn, "sessions")))
        return std::nullopt;
    std::vector<Entry> entries;
    for (std::size_t i = 0; i < words.terms.size(); ++i) {
        std::string value = words.values ? (*words.values)[i] : "p" + std::to_string(i + 1);
        auto [client, op] =
            words.sessions ? (*words.sessions)[i] : std::pair<std::string, std::uint64_t>();
        entries.push_back({words.terms[i], makeCommand(std::move(value), std::move(client), op)});
    }
    return entries;
}

bool Parser::readPresetLog(const Word &word, std::vector<Term> &log)
{
    const auto read = terms(word);
    if (!read)
        return false;
    const auto falls = std::is_sorted_until(read->begin(), read->end());
    if (falls != read->end()) {
        const Value &value = word.values[static_cast<std::size_t>(falls - read->begin())];
        complain(value.column,
                 QStringLiteral(
                     "the terms of a log never decrease, but here %1 follows %2: put them in order")
                     .arg(falls->value)
                     .arg((falls - 1)->value));
        return false;
    }
    log = *read;
    return true;
}

Parser::Reading Parser::readPreset()
{
    if (!needsSetUp(QStringLiteral("preset"), m_words.front().column))
        return std::nullopt;
    const Word *name = take(QStringLiteral("a server's name"));
    const auto id = name ? server(valueOf(*name)) : std::nullopt;
    if (!id)
        return std::nullopt;
    if (id->value >= m_setup.servers.size())
        return complain(name->column, QStringLiteral("\"%1\" is created after the start: presets "
                                                     "are for servers of the cluster line only")
                                          .arg(name->raw));
    const QString ownName = QString::fromStdString(m_names.of(*id));
    if (m_preset.contains(ownName))
        return complain(
            name->column,
            QStringLiteral("\"%1\" already has a preset: combine the two lines").arg(ownName));
    for (Word &word : m_words) // the names that conditions have for them
        word.key = word.key == u"currentTerm"   ? QStringLiteral("term")
                   : word.key == u"commitIndex" ? QStringLiteral("commit")
                                                : word.key;
    EntryWords words;
    std::optional<Term> currentTerm;
    std::optional<NodeId> votedFor;
    Index commit;
    std::string role = "Follower";
    const auto columnOf = [this](const char *option) {
        for (const Word &word : m_words)
            if (word.option && word.key == QLatin1StringView(option))
                return word.column;
        return m_words.front().column;
    };
    std::vector<Option> options = entryOptions(words);
    SnapshotWords snapshotWords;
    for (Option &option : snapshotOptions(snapshotWords))
        options.push_back(std::move(option));
    options.push_back({QStringLiteral("term"), into(currentTerm, &Parser::term)});
    options.push_back({QStringLiteral("votedFor"), [&](const Word &option) {
                           const Value *value = single(option);
                           if (!value || (!value->quoted && value->text == u"none"))
                               return value != nullptr;
                           votedFor = server(*value);
                           return votedFor.has_value();
                       }});
    options.push_back({QStringLiteral("commit"), into(commit, &Parser::index)});
    options.push_back({QStringLiteral("state"), [&](const Word &option) {
                           const Value *value = single(option);
                           if (value)
                               role = value->text.toStdString();
                           if (value && role != "Leader" && role != "Follower")
                               complain(value->column,
                                        QStringLiteral(
                                            "\"%1\" is not possible here: write Follower or Leader")
                                            .arg(value->text));
                           return !m_complaint;
                       }});
    bool isLost = false;
    bool isDamaged = false;
    options.push_back({QStringLiteral("disk"), [&](const Word &option) {
                           const Value *value = single(option);
                           isDamaged = value && value->text == u"damaged";
                           isLost = isDamaged || (value && value->text == u"lost");
                           if (value && !isLost)
                               complain(value->column,
                                        QStringLiteral("\"%1\" is not possible here: write "
                                                       "disk=lost or disk=damaged, or remove the "
                                                       "option")
                                            .arg(value->text));
                           return isLost;
                       }});
    if (!readOptions(QStringLiteral("preset"), options))
        return std::nullopt;
    const auto entries = entriesOf(words);
    const auto snapshot = entries ? snapshotOf(snapshotWords) : std::nullopt;
    if (!snapshot)
        return std::nullopt;
    Log log;
    if (*snapshot)
        log.install(*snapshot);
    for (const Entry &entry : *entries)
        log.append(entry);
    if (isDamaged && (commit.value > 0 || role == "Leader"))
        return complain(
            columnOf("disk"),
            QStringLiteral("a server with disk=damaged is down: remove commit= and state="));
    if (isLost && !isDamaged && (log.lastIndex().value > 0 || votedFor || role == "Leader"))
        return complain(
            columnOf("disk"),
            QStringLiteral(
                "a server with disk=lost has no saved state: remove all options but term="));

    const Term last = log.lastTerm();
    if (currentTerm && *currentTerm < last)
        return complain(
            columnOf("term"),
            QStringLiteral("term=%1 is lower than the term of the last entry: write at least %2")
                .arg(currentTerm->value)
                .arg(last.value));
    if (commit > log.lastIndex())
        return complain(columnOf("commit"),
                        QStringLiteral("commit=%1 is after the end of the log: write at most %2")
                            .arg(commit.value)
                            .arg(log.lastIndex().value));
    const Term own = currentTerm.value_or(last);
    if (role == "Leader") {
        if (!m_setup.voters.contains(*id))
            return complain(
                columnOf("state"),
                QStringLiteral("\"%1\" has no vote, so it cannot be leader: choose a voter")
                    .arg(name->raw));
        if (own.value == 0)
            return complain(columnOf("state"),
                            QStringLiteral("a leader needs a term of at least 1: add term=1"));
        if (votedFor && *votedFor != *id)
            return complain(
                columnOf("votedFor"),
                QStringLiteral("a leader has always voted for itself: remove votedFor"));
        for (const ServerSetup &other : m_setup.servers)
            if (other.preset.leader && other.state.currentTerm == own)
                return complain(
                    columnOf("state"),
                    QStringLiteral("\"%1\" is already the leader of term %2: write another term")
                        .arg(QString::fromStdString(other.name))
                        .arg(own.value));
        votedFor = *id;
    }
    ServerSetup &target = m_setup.servers[id->value];
    target.state.currentTerm = own;
    target.state.votedFor = votedFor;
    target.state.log = std::move(log);
    target.preset = {commit, role == "Leader"};
    target.isLost = isLost;
    target.isDamaged = isDamaged;
    m_preset.insert(ownName);
    return line::SetUp{};
}

/// Rows that an earlier run has left in the ledger, of a recorded run that went on from one.
Parser::Reading Parser::readLedger()
{
    if (!needsSetUp(QStringLiteral("ledger"), m_words.front().column))
        return std::nullopt;
    EntryWords words;
    std::uint64_t from = 1;
    std::optional<std::vector<Term>> leaderTerms;
    int termsColumn = 1;
    std::vector<Option> options = entryOptions(words);
    options.push_back({QStringLiteral("from"), [&](const Word &option) {
                           const Value *value = single(option);
                           const auto at =
                               value ? number(*value, 1, (std::uint64_t{1} << 31) - 1) : std::nullopt;
                           from = at.value_or(1);
                           return at.has_value();
                       }});
    options.push_back({QStringLiteral("leaderTerms"), [&](const Word &option) {
                           termsColumn = option.column;
                           leaderTerms = terms(option);
                           return leaderTerms.has_value();
                       }});
    if (!readOptions(QStringLiteral("ledger"), options))
        return std::nullopt;
    const auto entries = entriesOf(words);
    if (!entries)
        return std::nullopt;
    if (leaderTerms && leaderTerms->size() != entries->size())
        return complain(termsColumn,
                        QStringLiteral("leaderTerms has %1 terms and the log has %2: give "
                                       "one for each")
                            .arg(leaderTerms->size())
                            .arg(entries->size()));
    for (std::size_t i = 0; i < entries->size(); ++i) {
        const Entry &entry = (*entries)[i];
        m_setup.ledger.push_back({Index{static_cast<std::uint32_t>(from + i)},
                                  entry,
                                  {},
                                  leaderTerms ? (*leaderTerms)[i] : entry.term,
                                  {}});
    }
    return line::SetUp{};
}

/// Entries preset as committed are in the ledger before the first event: an earlier run wrote them.
RunSetup Parser::setup() const
{
    RunSetup setup = m_setup;
    std::set<Index> has;
    for (const LedgerRow &row : m_setup.ledger)
        has.insert(row.index);
    for (const ServerSetup &server : m_setup.servers)
        for (Index at = server.state.log.firstIndex(); at <= server.preset.commitIndex; at = at.next())
            if (has.insert(at).second) {
                const Entry &entry = server.state.log.at(at);
                setup.ledger.push_back({at, entry, {}, entry.term, {}});
            }
    std::stable_sort(setup.ledger.begin(), setup.ledger.end(),
                     [](const LedgerRow &a, const LedgerRow &b) { return a.index < b.index; });
    return setup;
}

Parser::Reading Parser::readCreate()
{
    const Word *word = take(QStringLiteral("a name for the server"));
    const auto name = word ? freshName(valueOf(*word)) : std::nullopt;
    if (!name)
        return std::nullopt;
    if (m_names.servers.size() == kMaxServers)
        return complain(
            word->column,
            QStringLiteral("a run can have at most %1 servers: remove this line").arg(kMaxServers));
    act::CreateServer create{*name, std::nullopt};
    const Option connect{QStringLiteral("connect"), [&](const Word &option) {
                             const bool one = option.values.size() == 1 && !option.values[0].quoted;
                             if (one && option.values[0].text == u"all")
                                 return true;
                             if (one && option.values[0].text == u"none") {
                                 create.connect.emplace();
                                 return true;
                             }
                             create.connect = serverList(option);
                             return create.connect.has_value();
                         }};
    if (!readOptions(QStringLiteral("create"), {connect}))
        return std::nullopt;
    m_names.servers.push_back(create.name);
    m_hasCreated = true;
    return line::Do{std::move(create), std::nullopt};
}

Parser::Reading Parser::readClient()
{
    const Word *word = take(QStringLiteral("a name for the client"));
    const auto name = word ? freshName(valueOf(*word)) : std::nullopt;
    if (!name)
        return std::nullopt;
    if (m_names.clients.size() == kMaxClients)
        return complain(
            word->column,
            QStringLiteral("a run can have at most %1 clients: remove this line").arg(kMaxClients));
    std::optional<NodeId> at;
    const Option first{QStringLiteral("at"), into(at, &Parser::server)};
    bool outside = false;
    const Option other{QStringLiteral("outside"), [&](const Word &) { return outside = true; },
                       true};
    int retry = 0;
    ClientOptions options;
    const Option retries{QStringLiteral("retry"), into(retry, &Parser::choice, "next or all")};
    const Option timeout{QStringLiteral("timeout"), into(options.timeout, &Parser::timerDuration)};
    if (!readOptions(QStringLiteral("client"), {first, retries, timeout, other}))
        return std::nullopt;
    options.retry = static_cast<ClientOptions::Retry>(retry);
    m_names.clients.push_back(*name);
    if (!m_begun && !m_hasCreated) {
        m_setup.clients.push_back(
            {*name, at.value_or(Names::serverId(0)), outside, at.has_value(), options});
        return line::SetUp{};
    }
    return line::Do{act::AddClient{*name, at, outside, options}, std::nullopt};
}

} // namespace flotilla
