#include "servers/data_folder/stored_options.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "model/option_text.h"
#include "servers/data_folder/settings_file.h"
#include "sim/engine.h"

#include <QRegularExpression>

#include <algorithm>

namespace flotilla {

namespace {

/// Returns `traits` with the changes that `script` makes to all links before its run begins.
LinkTraits withNetworkOf(const Script &script, LinkTraits traits)
{
    for (const Statement &statement : script.statements) {
        const auto *done = statement.as<line::Do>();
        if (const auto *net = done ? std::get_if<act::Net>(&done->action) : nullptr)
            net->change.applyTo(traits);
        else if (!statement.is<line::SetUp, line::Title, line::Do>())
            break;
    }
    return traits;
}

/// Returns a set-up with the options in options.txt. Fails if that is damaged or cannot be read.
Result<RunSetup> readOptionsFile(const RunDirectory &folder)
{
    const QString file = folder.serverOptionsFile();
    if (auto script = loadScript(file)) {
        script->setup.links.setTraits(withNetworkOf(*script, {}));
        return std::move(script->setup);
    }
    return fileError(QStringLiteral("%1 is damaged or cannot be read, so set the options again.")
                         .arg(QDir::toNativeSeparators(file)));
}

/// Returns all `options` as the words of a scenario's `set` line, such as "heartbeat=50ms".
QStringList optionWordsOf(const RaftOptions &options)
{
    return QString::fromStdString(optionsText(OptionsChange::to(options, true)))
        .split(u' ', Qt::SkipEmptyParts);
}

/// Returns all `traits` as the words of a scenario's `net` line, such as "loss=0.2".
QStringList optionWordsOf(const LinkTraits &traits)
{
    QStringList words;
    const TraitsChange all = TraitsChange::to(traits);
    forEachValue(all, [&words](const std::string &name, const auto &value) {
        if (value)
            words << QString::fromStdString(name + '=' + valueText(*value));
    });
    return words;
}

/// Returns the "name=value" words of those `options` whose values differ from the ones in `other`.
template <typename Options>
QStringList differingWords(const Options &options, const Options &other)
{
    const QStringList others = optionWordsOf(other);
    QStringList words = optionWordsOf(options);
    words.removeIf([&](const QString &word) { return others.contains(word); });
    return words;
}

/// Returns the options with which `server` resumes, or the cluster-wide options if `server` is
/// empty. Starts from the stored `options`, enables all Raft rules and the leader's no-op entry,
/// and then applies the scenario's settings in `named`.
RaftOptions resumedOptions(RaftOptions options, std::optional<NodeId> server,
                           const std::vector<act::Set> &named)
{
    options.broken = {};
    options.noop = true;
    for (const act::Set &set : named)
        if (set.servers.empty() || (server && std::ranges::contains(set.servers, *server)))
            set.change.applyTo(options);
    // Lease reads are unsafe without checkQuorum, so fall back to the default way of reading.
    if (!options.leaseIsSafe())
        options.read = RaftOptions().read;
    return options;
}

/// Returns the `net` line that changes the default network to `traits`, without the options that
/// `scenario` names, if it is not null. The result is empty if no option is left.
QString networkLineOf(const LinkTraits &traits, const Script *scenario = nullptr)
{
    const QStringList words =
        scenario ? differingWords(withNetworkOf(*scenario, traits), withNetworkOf(*scenario, {}))
                 : differingWords(traits, LinkTraits());
    return words.isEmpty() ? QString() : QStringLiteral("net ") + words.join(u' ');
}

/// Lists the options in which `resumed` differs from `given`: first those of the cluster, then
/// those of single servers, then the `network` line.
QString keptOptionsWords(const RunSetup &resumed, const RunSetup &given, const QString &network)
{
    const QStringList common = differingWords(resumed.options, given.options);
    QStringList parts{common.join(u' ')};
    for (std::size_t i = 0; i < resumed.servers.size(); ++i) {
        const ServerSetup &server = resumed.servers[i];
        const QStringList named = differingWords(given.servers[i].options, given.options);
        QStringList own = differingWords(server.options, resumed.options);
        own.removeIf([&](const QString &word) { return named.contains(word); });
        if (!own.isEmpty())
            parts << QString::fromStdString(server.name) + u' ' + own.join(u' ');
    }
    parts << network;
    parts.removeAll(QString());
    return parts.join(QStringLiteral(", "));
}

/// Lists the Raft rules that are disabled in `stored` but enabled in `resumed`, separated by
/// commas. Adds "invariants" if the safety checks are enabled again too.
QString enabledAgainWords(const RunSetup &resumed, const RunSetup &stored)
{
    QStringList names;
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto isOff = [i](const ServerSetup &one) { return one.options.isOff(Rule(i)); };
        if (std::ranges::any_of(stored.servers, isOff)
            && std::ranges::none_of(resumed.servers, isOff))
            names << QStringLiteral("rule.") + QLatin1StringView(ruleName(Rule(i)));
    }
    if (resumed.invariants && !stored.invariants)
        names << QStringLiteral("invariants");
    return names.join(QStringLiteral(", "));
}

} // namespace

Result<QString> storeOptions(const RunDirectory &folder, const Engine &run)
{
    RunSetup now;
    now.options = run.setup().options;
    now.invariants = run.setup().invariants;
    now.seed = run.setup().seed;
    now.voters = NodeSet::first(run.servers().size());
    for (const ServerView &server : run.servers())
        now.servers.push_back({server.name, run.optionsOf(server.id), {}, {}});
    QString lines = setUpLinesOf(now);
    if (const QString network = networkLineOf(run.links().commonTraits()); !network.isEmpty())
        lines += network + u'\n';
    static const QRegularExpression ownLines(
        QStringLiteral(R"(\Acluster [^#\n]* seed=\d+ invariants=\w+ electionTimeout=[^#\n]*\n)"
                       R"((?:set [^#\n]*\n)*+(?:net \w+=[^#\n]*\n)?\z)"));
    const QString name = folder.serverOptionsFile();
    const bool isOwn =
        QString::fromUtf8(bytesOfFile(name)).contains(ownLines) && readOptionsFile(folder);
    return replaceSettingsFile(name, lines.toUtf8(), isOwn);
}

std::optional<act::Net> storedNetwork(const RunDirectory &folder)
{
    const auto stored = readOptionsFile(folder);
    if (!stored || stored->links.commonTraits() == LinkTraits())
        return std::nullopt;
    return act::Net{false, TraitsChange::to(stored->links.commonTraits())};
}

QStringList resumeOptions(const RunDirectory &folder, RunSetup &setup, const Script *scenario)
{
    const std::vector<act::Set> named = scenario ? scenario->namedOptions : std::vector<act::Set>();
    QStringList notes;
    const RunSetup given = setup;
    RunSetup stored = given;
    stored.links = {};
    if (QFile::exists(folder.serverOptionsFile())) {
        if (auto read = readOptionsFile(folder))
            stored = *std::move(read);
        else
            notes << QString::fromStdString(read.error().message);
    }
    setup.options = resumedOptions(stored.options, std::nullopt, named);
    for (std::size_t i = 0; i < setup.servers.size(); ++i) {
        const auto own =
            std::ranges::find(stored.servers, setup.servers[i].name, &ServerSetup::name);
        setup.servers[i].options = resumedOptions(
            own != stored.servers.end() ? own->options : stored.options, Names::serverId(i), named);
    }
    setup.invariants = true;
    for (const act::Set &set : named)
        setup.invariants = set.change.invariants.value_or(setup.invariants);

    const QString network = networkLineOf(stored.links.commonTraits(), scenario);
    if (const QString kept = keptOptionsWords(setup, given, network); !kept.isEmpty())
        notes << QStringLiteral("The run keeps its options: %1.").arg(kept);
    if (const QString enabled = enabledAgainWords(setup, stored); !enabled.isEmpty())
        notes << QStringLiteral("On again: %1.").arg(enabled);
    return notes;
}

} // namespace flotilla
