#include "servers/data_folder/stored_options.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "sim/engine.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns a set-up with the options in options.txt. Fails if that is damaged or cannot be read.
Result<RunSetup> readOptionsFile(const RunDirectory &folder)
{
    const QString file = folder.serverOptionsFile();
    if (auto script = loadScript(file))
        return std::move(script->setup);
    return fileError(QStringLiteral("%1 is damaged or cannot be read, so set the options again.")
                         .arg(QDir::toNativeSeparators(file)));
}

/// Returns all `options` as the words of a scenario's `set` line, such as "heartbeat=50ms".
QStringList optionWordsOf(const RaftOptions &options)
{
    return QString::fromStdString(optionsText(OptionsChange::to(options, true)))
        .split(u' ', Qt::SkipEmptyParts);
}

/// Returns the "name=value" words of those `options` whose values differ from the ones in `other`.
QStringList differingWords(const RaftOptions &options, const RaftOptions &other)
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
        if (set.servers.empty() || (server && std::ranges::count(set.servers, *server) > 0))
            set.change.applyTo(options);
    // Lease reads are unsafe without checkQuorum, so fall back to the default way of reading.
    if (!options.leaseIsSafe())
        options.read = RaftOptions().read;
    return options;
}

/// Lists the options in which `resumed` differs from `given`: first those of the cluster, then
/// those of single servers.
QString keptOptionsWords(const RunSetup &resumed, const RunSetup &given)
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

Result<Done> storeOptions(const RunDirectory &folder, const Engine &run)
{
    RunSetup now;
    now.options = run.setup().options;
    now.invariants = run.setup().invariants;
    now.seed = run.setup().seed;
    now.voters = NodeSet::first(run.servers().size());
    for (const ServerView &server : run.servers())
        now.servers.push_back({server.name, run.optionsOf(server.id), {}, {}});
    const QByteArray lines = setUpLinesOf(now).toUtf8();
    const QString name = folder.serverOptionsFile();
    if (bytesOfFile(name) == lines)
        return Done{};
    // A file that is no set-up may be the user's own, so keep it under another name.
    if (QFile::exists(name) && !readOptionsFile(folder))
        if (const auto kept = RunDirectory::moveDatabaseAside(name); !kept)
            return kept.error();
    const auto saved = saveFile(name, [&](QSaveFile &file) {
        return file.setPermissions(QFile::ReadOwner | QFile::WriteOwner)
               && file.write(lines) == lines.size();
    });
    if (saved)
        return Done{};
    return fileError(
        QStringLiteral("%1 cannot be written (%2); after --resume, set the options again")
            .arg(QDir::toNativeSeparators(name), whyUnsaved(saved)));
}

QStringList resumeOptions(const RunDirectory &folder, RunSetup &setup,
                          const std::vector<act::Set> &named)
{
    QStringList notes;
    const RunSetup given = setup;
    RunSetup stored = given;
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

    if (const QString kept = keptOptionsWords(setup, given); !kept.isEmpty())
        notes << QStringLiteral("The run keeps its options: %1.").arg(kept);
    if (const QString enabled = enabledAgainWords(setup, stored); !enabled.isEmpty())
        notes << QStringLiteral("On again: %1.").arg(enabled);
    return notes;
}

} // namespace flotilla
