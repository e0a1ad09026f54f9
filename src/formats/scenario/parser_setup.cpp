#include "formats/scenario/parser.h"

#include <algorithm>
#include <set>

namespace flotilla {

bool Parser::needsSetUp(const QString &verb, int column)
{
    return !m_begun
           || refuse(column,
                     QStringLiteral("\"%1\" must be before the first event: move this line up")
                         .arg(verb));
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

std::vector<Parser::Option> Parser::entryOptions(EntryWords &words)
{
    return {
        {words.isLog ? QStringLiteral("log") : QStringLiteral("entries"),
         listInto(words.terms, words.isLog ? &Parser::risingTerms : &Parser::terms)},
        {QStringLiteral("values"),
         [this, &words](const Word &option) { return readValues(option, words.values.emplace()); }},
        {QStringLiteral("sessions"),
         [this, &words](const Word &word) { return readSessions(word, words.sessions.emplace()); }},
    };
}

std::optional<std::vector<Entry>> Parser::entriesOf(const EntryWords &words)
{
    const auto fits = [&](const auto &list, QStringView name) {
        return !list || list->size() == words.terms.size()
               || refuse(columnOf(name),
                         QStringLiteral("%1 has %2 entries and %3 has %4: give one for each")
                             .arg(name)
                             .arg(list->size())
                             .arg(QLatin1StringView(words.isLog ? "the log" : "entries"))
                             .arg(words.terms.size()));
    };
    if (!fits(words.values, u"values") || !fits(words.sessions, u"sessions"))
        return std::nullopt;
    std::vector<Entry> entries;
    for (std::size_t i = 0; i < words.terms.size(); ++i) {
        std::string value = words.values  ? (*words.values)[i]
                            : words.isLog ? "p" + std::to_string(i + 1)
                                          : madeUpValue(words.terms[i]);
        auto [client, op] = words.sessions ? (*words.sessions)[i] : Sessions::value_type();
        entries.push_back({words.terms[i], makeCommand(std::move(value), std::move(client), op)});
    }
    return entries;
}

std::optional<std::vector<Term>> Parser::risingTerms(const Word &option)
{
    auto read = terms(option);
    if (!read || std::ranges::is_sorted(*read))
        return read;
    const auto falls = std::ranges::is_sorted_until(*read);
    return complain(
        option.values[static_cast<std::size_t>(falls - read->begin())].column,
        QStringLiteral(
            "the terms of a log never decrease, but here %1 follows %2: put them in order")
            .arg(falls->value)
            .arg((falls - 1)->value));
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
    int role = 0;
    std::vector<Option> options = entryOptions(words);
    SnapshotWords snapshotWords;
    for (Option &option : snapshotOptions(snapshotWords))
        options.push_back(std::move(option));
    options.push_back({QStringLiteral("term"), into(currentTerm, &Parser::term)});
    options.push_back({QStringLiteral("votedFor"), [&](const Word &option) {
                           return option.hasOnly(u"none")
                                  || into(votedFor, &Parser::server)(option);
                       }});
    options.push_back({QStringLiteral("commit"), into(commit, &Parser::index)});
    options.push_back(
        {QStringLiteral("state"), into(role, &Parser::looseChoice, "Follower or Leader")});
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
    const bool leads = role == 1;
    Log log;
    if (*snapshot)
        log.install(*snapshot);
    for (const Entry &entry : *entries)
        log.append(entry);
    if (isDamaged && (commit.value > 0 || leads))
        return complain(
            columnOf(u"disk"),
            QStringLiteral("a server with disk=damaged is down: remove commit= and state="));
    if (isLost && !isDamaged && (log.lastIndex().value > 0 || votedFor || leads))
        return complain(
            columnOf(u"disk"),
            QStringLiteral(
                "a server with disk=lost has no saved state: remove all options but term="));

    const Term last = log.lastTerm();
    if (currentTerm && *currentTerm < last)
        return complain(
            columnOf(u"term"),
            QStringLiteral("term=%1 is lower than the term of the last entry: write at least %2")
                .arg(currentTerm->value)
                .arg(last.value));
    if (commit > log.lastIndex())
        return complain(columnOf(u"commit"),
                        QStringLiteral("commit=%1 is after the end of the log: write at most %2")
                            .arg(commit.value)
                            .arg(log.lastIndex().value));
    const Term own = currentTerm.value_or(last);
    if (leads) {
        if (!m_setup.voters.contains(*id))
            return complain(
                columnOf(u"state"),
                QStringLiteral("\"%1\" has no vote, so it cannot be leader: choose a voter")
                    .arg(name->raw));
        if (own.value == 0)
            return complain(columnOf(u"state"),
                            QStringLiteral("a leader needs a term of at least 1: add term=1"));
        if (votedFor && *votedFor != *id)
            return complain(
                columnOf(u"votedFor"),
                QStringLiteral("a leader has always voted for itself: remove votedFor"));
        for (const ServerSetup &other : m_setup.servers)
            if (other.preset.leader && other.state.currentTerm == own)
                return complain(
                    columnOf(u"state"),
                    QStringLiteral("\"%1\" is already the leader of term %2: write another term")
                        .arg(QString::fromStdString(other.name))
                        .arg(own.value));
        votedFor = *id;
    }
    ServerSetup &target = m_setup.servers[id->value];
    target.state.currentTerm = own;
    target.state.votedFor = votedFor;
    target.state.log = std::move(log);
    target.preset = {commit, leads};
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
    std::uint32_t from = 1;
    std::optional<std::vector<Term>> leaderTerms;
    std::vector<Option> options = entryOptions(words);
    options.push_back({QStringLiteral("from"), into(from, &Parser::count, 1U, kMostIndex)});
    options.push_back({QStringLiteral("leaderTerms"), listInto(leaderTerms, &Parser::terms)});
    if (!readOptions(QStringLiteral("ledger"), options))
        return std::nullopt;
    const auto entries = entriesOf(words);
    if (!entries)
        return std::nullopt;
    if (leaderTerms && leaderTerms->size() != entries->size())
        return complain(columnOf(u"leaderTerms"),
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
        for (Index at = server.state.log.firstIndex(); at <= server.preset.commitIndex;
             at = at.next())
            if (has.insert(at).second) {
                const Entry &entry = server.state.log.at(at);
                setup.ledger.push_back({at, entry, {}, entry.term, {}});
            }
    std::ranges::stable_sort(setup.ledger, {}, &LedgerRow::index);
    return setup;
}

void Parser::describeSetUpIn(Script &script) const
{
    script.setup = setup();
    script.hasPresets = !m_preset.isEmpty();
    script.namedOptions = m_namedOptions;
    script.hasRecordHeading = m_hasRecordHeading;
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
                             return option.hasOnly(u"all")
                                    || listInto(create.connect, &Parser::serversOrNone)(option);
                         }};
    if (!readOptions(QStringLiteral("create"), {connect}))
        return std::nullopt;
    m_names.servers.push_back(create.name);
    m_hasCreated = true;
    return line::Do{std::move(create)};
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
    const Option other = flag(QStringLiteral("outside"), outside);
    ClientOptions options = defaults().client;
    int retry = static_cast<int>(options.retry);
    const Option retries{QStringLiteral("retry"),
                         into(retry, &Parser::choice, "next, all or twice")};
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
    return line::Do{act::AddClient{*name, at, outside, options}};
}

} // namespace flotilla
