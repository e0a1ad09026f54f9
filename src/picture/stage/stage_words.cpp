#include "picture/stage/stage_words.h"

#include "model/command_label.h"
#include "model/text/plain_text.h"
#include "picture/text.h"

#include <algorithm>

namespace flotilla {

namespace {

QString oneShortLine(std::string_view text)
{
    constexpr std::size_t kMostBytes = 80;
    return QString::fromStdString(plainText(text.substr(0, kMostBytes))).simplified();
}

QString signedNames(const ClusterView &view, NodeSet some, NodeSet without, QChar sign)
{
    QString names;
    some.forEach([&](NodeId id) {
        if (const ServerView *server = view.server(id); server && !without.contains(id))
            names += sign + QString::fromStdString(server->name) + u' ';
    });
    return names;
}

QString changeText(const ClusterView &view, const Configuration &now, Index at, const Log &log)
{
    const auto votersChange = [&](NodeSet before, NodeSet after) {
        return (signedNames(view, after, before, u'+') + signedNames(view, before, after, u'−'))
            .trimmed();
    };
    if (now.isJoint())
        return Text::tr("old+new", "joint consensus");
    const auto earlier = at <= log.lastIndex() ? log.membersAt(at.previous()) : std::nullopt;
    const Configuration before =
        earlier ? earlier->configuration : Configuration{view.history.firstVoters};
    if (before.voters.empty())
        return Text::tr("members");
    if (before.voters != now.voters)
        return votersChange(before.voters, now.voters);
    if (const QString added = signedNames(view, now.learners, before.learners, u' ').simplified();
        !added.isEmpty())
        return added.contains(u' ') ? Text::tr("learners") : Text::tr("%1 learns").arg(added);
    const QString removed = votersChange(before.learners, now.learners);
    return removed.isEmpty() ? Text::tr("members") : removed;
}

QString answerText(const ClientAnswer &answer)
{
    const QString command = commandText(answer.command->text);
    const auto call = callIn(answer.command->text);
    if (call && call->kind == Call::Kind::Get)
        return answer.value.empty() ? Text::tr("%1 → no value").arg(command)
                                    : command + QStringLiteral(" → ") + oneShortLine(answer.value);
    return call && answer.value == "no" ? Text::tr("%1 had no effect").arg(command)
                                        : Text::tr("%1 is done").arg(command);
}

} // namespace

QString commandText(std::string_view command)
{
    constexpr std::size_t kMostCharacters = 120; // more than fit, so only the drawing shortens it
    return QString::fromStdString(shownCommand(command, kMostCharacters)).simplified();
}

QString entryText(const ClusterView &view, const Entry &entry, Index at, const Log &log)
{
    if (const auto members = entry.configuration())
        return changeText(view, *members, at, log);
    if (!entry.command)
        return Text::tr("no-op");
    // Another program's command may well set a value.
    return view.history.ledger.exists() ? commandText(entry.value())
                                        : oneShortLine(commandLabel(entry.value()));
}

bool isToldByTerm(const ClusterView &view, const Entry &entry, Index at)
{
    const auto hasTwin = [&](const ServerView &server) {
        return server.log.has(at) && server.log.termAt(at) == entry.term
               && server.log.at(at).value() != entry.value();
    };
    return !entry.fromClient() && !entry.configuration()
           && std::ranges::none_of(view.servers, hasTwin);
}

QStringList valueTexts(const ServerValues &values, std::size_t most)
{
    const KeyValueStore::Values &all = values.store.all();
    std::vector<std::string> keys = values.latestKeys;
    keys.resize(std::min(keys.size(), most));
    for (auto pair = all.begin(); pair != all.end() && keys.size() < most; ++pair)
        if (std::ranges::count(keys, pair->first) == 0)
            keys.push_back(pair->first);
    std::ranges::sort(keys);
    QStringList texts;
    for (const std::string &key : keys)
        texts << oneShortLine(key) + u'=' + oneShortLine(values.store.value(key).view());
    if (all.size() > keys.size())
        texts << Text::tr("%1 more").arg(all.size() - keys.size());
    return texts;
}

QString clientText(const ClusterView &view, const ClientView &client)
{
    const ClientStatus &status = client.status;
    if (status.open) {
        const ServerView *server = view.server(status.server);
        const QString name = server != nullptr ? QString::fromStdString(server->name) : QString();
        const QString command = commandText(client.command);
        return (status.unknown ? Text::tr("%1 again to %2") : Text::tr("%1 waits for %2"))
            .arg(command, name);
    }
    if (status.unknown || status.lastOutcome == Outcome::Unknown)
        return Text::tr("outcome unknown");
    if (status.lastOutcome == Outcome::Fail)
        return Text::tr("request failed");
    const ClientAnswer *answer = view.lastAnswer(client);
    return answer != nullptr ? answerText(*answer) : Text::tr("idle");
}

} // namespace flotilla
