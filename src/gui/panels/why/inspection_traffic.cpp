#include "core/key_value.h"
#include "explain/message_words.h"
#include "gui/base/words.h"
#include "gui/panels/why/inspection.h"
#include "model/diagnosis.h"
#include "model/message_fields.h"
#include "model/text/plain_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace flotilla {

namespace {

/// Returns a call as it is, and other text in quotes.
QString wholeCommand(std::string_view command)
{
    const QString text = QString::fromStdString(plainText(command));
    return callIn(command) ? text : u'"' + text + u'"';
}

/// A message can take less than a millisecond.
int digitsOf(Instant at)
{
    return at.micros % 1000 == 0 ? 3 : 6;
}

void tellWay(Inspection &facts, const ClusterView &view, const MessageView &message)
{
    const Message &said = *message.message;
    facts.heading(Phrases::tr("Delivery"));
    facts.line(Phrases::tr("sent at"), clockText(message.sent, digitsOf(message.sent)));
    if (message.arrives) {
        facts.line(Phrases::tr("arrives at"),
                   clockText(*message.arrives, digitsOf(*message.arrives)));
        facts.line(Phrases::tr("remaining"),
                   stretchWords(std::max(*message.arrives - view.now, Duration())));
    } else {
        facts.line(Phrases::tr("arrives at"), Phrases::tr("held until you deliver it"));
    }
    if (message.doomed)
        facts.line(Phrases::tr("will be dropped"),
                   Phrases::tr("%1 was down when it was sent").arg(nameOf(view, said.to)), true);
    else if (!view.links.isUp(said.from, said.to))
        facts.line(Phrases::tr("will be dropped"),
                   Phrases::tr("the link is cut; heal it before the message arrives"), true);
}

void tellEntries(Inspection &facts, const AppendEntries &request)
{
    constexpr std::size_t kMostEntries = 64; // of one message that are told one by one
    if (request.entries.empty())
        return;
    facts.heading(Phrases::tr("Entries"));
    Index at = request.prevLogIndex.next();
    for (std::size_t i = 0; i < std::min(request.entries.size(), kMostEntries);
         ++i, at = at.next()) {
        const Entry &entry = request.entries[i];
        facts.line(Phrases::tr("index %1, term %2").arg(at.value).arg(entry.term.value),
                   entry.command ? wholeCommand(entry.command->text) : Phrases::tr("no-op"));
    }
    if (request.entries.size() > kMostEntries)
        facts.line(Phrases::tr("further entries"),
                   QString::number(request.entries.size() - kMostEntries));
}

/// The entry before the new ones must be the same, and what conflicts with them goes (§5.3).
void tellFit(Inspection &facts, const Log &log, const AppendEntries &request)
{
    const Index prev = request.prevLogIndex;
    const auto entry = [](Index at) { return Phrases::tr("entry %1").arg(at.value); };
    const Verdict check = verdictOnAppend(request, log);
    if (check == Verdict::NoSuchEntry)
        return facts.line(entry(prev), Phrases::tr("missing: it must reject the message"), true);
    if (log.isForgotten(prev))
        return facts.line(entry(prev), Phrases::tr("in its snapshot, so it is committed"));
    if (check == Verdict::TermMismatch)
        return facts.line(entry(prev),
                          Phrases::tr("term %1, not %2: it must reject the message")
                              .arg(log.termAt(prev).value)
                              .arg(request.prevLogTerm.value),
                          true);
    if (prev.value > 0)
        facts.line(entry(prev), Phrases::tr("term %1, matches").arg(request.prevLogTerm.value));
    Index at = prev.next();
    for (const Entry &sent : request.entries) {
        if (!log.has(at))
            return;
        if (log.termAt(at) != sent.term)
            return facts.line(
                entry(at),
                Phrases::tr("term %1, conflicts: it must be deleted with all later entries")
                    .arg(log.termAt(at).value),
                true);
        at = at.next();
    }
}

/// "at least as up-to-date as receiver's log" (Figure 2, §5.4.1).
void tellVote(Inspection &facts, const ClusterView &view, const ServerView &voter,
              const Message &said, const RequestVote &request)
{
    const Status &status = voter.status;
    if (verdictOnVote(said, status, voter.log) == Verdict::AlreadyVoted)
        facts.line(
            Phrases::tr("votedFor"),
            Phrases::tr("%1: it must reject the candidate").arg(nameOf(view, *status.votedFor)),
            true);
    const LogEnd last = endOf(voter.log);
    const bool isBehind = endOf(request) < last;
    facts.line(Phrases::tr("last entry"),
               (isBehind ? Phrases::tr("index %1, term %2: the candidate's log is older")
                         : Phrases::tr("index %1, term %2: the candidate's log is up to date"))
                   .arg(last.index)
                   .arg(last.term),
               isBehind);
}

/// Beside what its receiver has by now, which decides on the answer.
void tellReceiver(Inspection &facts, const ClusterView &view, const Message &said)
{
    const ServerView *server = view.server(said.to);
    const auto *entries = std::get_if<AppendEntries>(&said.body);
    const auto *vote = std::get_if<RequestVote>(&said.body);
    if (!server || !server->up || (!entries && !vote))
        return;
    facts.heading(Phrases::tr("State of the receiver %1").arg(nameOf(view, said.to)));
    if (said.term < server->status.currentTerm)
        facts.line(Phrases::tr("currentTerm"),
                   Phrases::tr("%1, newer: it must reject the message")
                       .arg(server->status.currentTerm.value),
                   true);
    else if (entries)
        tellFit(facts, server->log, *entries);
    else
        tellVote(facts, view, *server, said, *vote);
}

/// fields: as in "term 2, no entries".
void tellRecorded(Inspection &facts, const std::string &fields)
{
    static const QRegularExpression named(QStringLiteral(R"(^(\w+) (-?\d+|true|false)$)"));
    for (const QString &field : QString::fromStdString(plainText(fields))
                                    .split(QStringLiteral(", "), Qt::SkipEmptyParts)) {
        const QRegularExpressionMatch match = named.match(field);
        facts.line(match.captured(1), match.hasMatch() ? match.captured(2) : field);
    }
}

QString percentWords(double share)
{
    return Phrases::tr("%1 %").arg(QString::number(share * 100, 'g', 3));
}

void tellDirection(Inspection &facts, const ClusterView &view, NodeId from, NodeId to)
{
    const LinkTraits &traits = view.links.traits(from, to);
    const bool up = view.links.isUp(from, to);
    facts.heading(Phrases::tr("From %1 to %2").arg(nameOf(view, from), nameOf(view, to)));
    facts.line(Phrases::tr("state"), up ? Phrases::tr("up") : Phrases::tr("cut"), !up);
    facts.line(Phrases::tr("delay"), stretchWords(traits.delayMin, traits.delayMax));
    facts.line(Phrases::tr("dropped"), percentWords(traits.loss));
    facts.line(Phrases::tr("duplicated"), percentWords(traits.dup));
    facts.line(Phrases::tr("reordered"),
               traits.longReorder && traits.reorder > 0
                   ? Phrases::tr("%1, long delay").arg(percentWords(traits.reorder))
                   : percentWords(traits.reorder));
    const auto flying = std::count_if(
        view.inFlight.begin(), view.inFlight.end(), [from, to](const MessageView &message) {
            return message.message->from == from && message.message->to == to;
        });
    facts.number(Phrases::tr("messages in flight"),
                 static_cast<std::size_t>(flying) + view.buriedOn(from, to));
}

} // namespace

Inspection inspectionOf(const Snapshot &snapshot, const MessageView &message)
{
    const ClusterView &view = *snapshot.view;
    const Message &said = *message.message;
    const Names names = namesNow(view);
    Inspection facts{Phrases::tr("#%1 %2").arg(message.id).arg(QLatin1StringView(typeName(said))),
                     Phrases::tr("%1 to %2: %3")
                         .arg(nameOf(view, said.from), nameOf(view, said.to),
                              QString::fromStdString(messageWords(said, names)))};
    facts.heading(isReply(said) ? Phrases::tr("Reply") : Phrases::tr("Message"));
    if (snapshot.diagnosis) {
        tellRecorded(facts, snapshot.diagnosis->messages[message.id]);
        tellWay(facts, view, message);
        return facts;
    }
    for (const auto &[field, kind] : messageFields()) {
        auto value = messageField(message.id, said, field, names);
        if (value && kind == FieldKind::Switch)
            value = *value == "on" ? "true" : "false";
        if (value)
            facts.line(field == "entries" && !value->empty()
                           ? Phrases::tr("terms of entries")
                           : QString::fromUtf8(field.data(), static_cast<qsizetype>(field.size())),
                       value->empty() ? QString(QChar(0x2013))
                                      : QString::fromStdString(plainText(*value)),
                       isRefusal(said) && (field == "success" || field == "voteGranted"));
    }
    if (const auto *request = std::get_if<AppendEntries>(&said.body))
        tellEntries(facts, *request);
    tellReceiver(facts, view, said);
    tellWay(facts, view, message);
    return facts;
}

Inspection inspectionOf(const ClusterView &view, const LinkHit &link)
{
    Inspection facts{Phrases::tr("%1 – %2").arg(nameOf(view, link.from), nameOf(view, link.to)),
                     Phrases::tr("link, both directions")};
    tellDirection(facts, view, link.from, link.to);
    tellDirection(facts, view, link.to, link.from);
    return facts;
}

Inspection inspectionOf(const ClusterView &view, const ClientView &client)
{
    const ClientStatus &status = client.status;
    Inspection facts{QString::fromStdString(client.name), Phrases::tr("client")};
    facts.heading(Phrases::tr("Current command"));
    facts.line(Phrases::tr("waits for"), status.open ? wholeCommand(client.command) : Phrases::tr("none"));
    const QString outcome = outcomeWords(view, client);
    facts.line(Phrases::tr("result"), outcome.isEmpty() ? Phrases::tr("no command yet") : outcome,
               status.unknown);
    facts.number(Phrases::tr("serial number"), status.op);
    facts.number(Phrases::tr("queued"), status.waiting);
    facts.heading(Phrases::tr("Earlier commands"));
    facts.number(Phrases::tr("acknowledged"), status.answered);
    // The answer to a key-value call has no index.
    facts.line(Phrases::tr("last committed at index"),
               status.lastIndex      ? QString::number(status.lastIndex->value)
               : status.answered > 0 ? Phrases::tr("not in the answer")
                                     : Phrases::tr("none"));
    facts.heading(Phrases::tr("Server"));
    facts.line(Phrases::tr("sends to"), nameOf(view, status.server));
    facts.line(Phrases::tr("redirected by"),
               status.redirectedFrom ? nameOf(view, *status.redirectedFrom) : Phrases::tr("none"));
    return facts;
}

} // namespace flotilla
