#include "picture/diagram/diagram_notes.h"

#include "core/key_value.h"
#include "explain/tally.h"
#include "explain/telling/caption_writer.h"
#include "model/durations.h"
#include "model/text/plain_text.h"
#include "picture/stage/stage_words.h"
#include "picture/text.h"

#include <QStringList>

namespace flotilla {

namespace {

using NoteKind = DiagramNote::Kind;

QString healthNote(const fact::Health &health)
{
    using Change = fact::Health::Change;
    switch (health.change) {
    case Change::Crash:
        return Text::tr("crashes");
    case Change::Stop:
        return Text::tr("stops");
    case Change::PowerFailure:
        return Text::tr("loses power");
    case Change::Damage:
    case Change::RestartRefused:
        return Text::tr("file damaged");
    case Change::StopsReplying:
        return Text::tr("does not reply");
    case Change::RepliesAgain:
        return Text::tr("replies again");
    case Change::Pause:
        return Text::tr("pauses");
    case Change::Resume:
        return Text::tr("resumes");
    case Change::Start:
        return Text::tr("starts");
    case Change::Restart:
    case Change::Rebuild:
        break;
    }
    return Text::tr("restarts");
}

QString electionNote(const QString &name, const fact::Elected &elected)
{
    if (elected.countedServers.empty())
        return Text::tr("%1 elected").arg(name);
    return Text::tr("%1 elected: %2 votes")
        .arg(name,
             QString::fromStdString(talliesWords(elected.quorum.tallies(elected.countedServers))));
}

QString commitNote(const fact::Committed &commit)
{
    using Type = fact::EntrySummary::Type;
    if (commit.from != commit.index || commit.entry.type == Type::Unknown
        || commit.entry.type == Type::EtcdHousekeeping)
        return Text::tr("committed up to entry %1").arg(commit.index.value);
    if (commit.entry.type == Type::Command)
        return Text::tr("%1 committed").arg(QString::fromStdString(nounOf(commit.entry)));
    return commit.countsNoop ? Text::tr("no-op committed") : Text::tr("members committed");
}

QString deletionNote(const fact::DeletedEntries &deleted)
{
    const bool isNamed = deleted.from == deleted.to && deleted.committedCopyIndex == Index{};
    return Text::tr("deletes %1")
        .arg(QString::fromStdString(isNamed ? nounOf(deleted.entry)
                                            : diskEntriesWords(deleted.from, deleted.to)));
}

QString answerNote(const ClientAnswer &answer)
{
    const auto call = answer.command ? callIn(answer.command->text) : std::nullopt;
    if (call && call->kind == Call::Kind::Get)
        return answer.value.empty() ? Text::tr("no value")
                                    : QString::fromStdString(commandWords(answer.value));
    return call && answer.value == "no" ? Text::tr("no effect") : Text::tr("ok");
}

void addClientNotes(std::vector<DiagramNote> &notes, const Timeline &timeline, std::uint64_t moment,
                    const ClientView &earlier, const ClusterView &view, std::size_t place)
{
    const ClientStatus &before = earlier.status;
    const ClientView &now = view.clients[place];
    const bool isSame = before.open && now.status.open && before.op == now.status.op;
    if (before.open && !isSame) {
        const Outcome outcome =
            now.status.answered > before.answered ? now.status.lastOutcome : Outcome::Unknown;
        QString text = outcome == Outcome::Ok     ? answerNote(view.history.answers[place])
                       : outcome == Outcome::Fail ? Text::tr("request failed")
                                                  : Text::tr("not confirmed");
        if (const auto wait = waitForAnswer(timeline, moment - 1, now.id))
            text = Text::tr("%1, %2").arg(text, lengthWords(wait->length));
        // If the client has already sent its next command, both labels appear at the same position.
        // Prefix the answer with its own command, so that the two are not confused.
        if (now.status.open)
            text = Text::tr("%1: %2").arg(commandText(earlier.command), text);
        notes.push_back({NoteKind::Client, now.id, text});
    }
    if (now.status.open && !isSame)
        notes.push_back({NoteKind::Client, now.id, commandText(now.command)});
}

QString networkNote(const Names &names, const fact::NetworkChange &network)
{
    if (!network.sides.empty()) {
        QStringList lists;
        for (const NodeSet side : network.sides)
            lists << QString::fromStdString(names.of(side, " "));
        return Text::tr("partition: %1").arg(lists.join(QStringLiteral(" | ")));
    }
    if (network.cutLinkCount == 0)
        return network.isFullyHealed ? Text::tr("network healed") : Text::tr("partly healed");
    const std::string link =
        names.of(network.from) + (network.isOneWay ? "→" : "–") + names.of(network.to);
    return network.cutLinkCount == 1 ? Text::tr("link %1 cut").arg(QString::fromStdString(link))
                                     : Text::tr("%1 links cut").arg(network.cutLinkCount);
}

void addNote(std::vector<DiagramNote> &notes, const StoryFact &one, const Names &names)
{
    using namespace fact;
    const auto add = [&](NoteKind kind, const QString &text) {
        notes.push_back({kind, one.who, text});
    };
    std::visit(
        Overload{
            [&](const Health &it) {
                add(it.isRunningAfterwards() ? NoteKind::Plain : NoteKind::Fault, healthNote(it));
            },
            [&](const StartedElection &it) {
                if (it.cause != StartedElection::Cause::Transfer
                    && it.cause != StartedElection::Cause::PreVote)
                    add(NoteKind::Plain, Text::tr("timeout"));
            },
            [&](const Yielded &it) {
                if (it.wasLeader)
                    add(NoteKind::Plain, Text::tr("steps down"));
            },
            [&](const Elected &it) {
                add(NoteKind::Elected, electionNote(QString::fromStdString(names.of(one.who)), it));
            },
            [&](const Committed &it) { add(NoteKind::Commit, commitNote(it)); },
            [&](const DeletedEntries &it) { add(NoteKind::Deleted, deletionNote(it)); },
            [&](const NetworkChange &it) { add(NoteKind::Network, networkNote(names, it)); },
            [](const auto &) {}},
        one.body);
}

/// Returns the text for a wait for a leader, such as "163 ms without a leader". The text says
/// "working leader" or "new leader" if a server may still be leader during the wait, for example
/// one that is paused or cut off.
QString waitNote(const Timeline &timeline, const Wait &wait, bool isOver)
{
    const QString length = lengthWords(wait.length);
    const auto elected = timeline.next(wait.cause, Mark::Leader);
    if (timeline.at(wait.cause).leader() == nullptr && elected == wait.end)
        return (isOver ? Text::tr("%1 without a leader") : Text::tr("no leader for %1"))
            .arg(length);
    if (isOver && !timeline.moment(*wait.end).marks.contains(Mark::Leader))
        return Text::tr("%1 without a working leader").arg(length);
    return (isOver ? Text::tr("%1 until a new leader") : Text::tr("no working leader for %1"))
        .arg(length);
}

} // namespace

std::vector<DiagramNote> diagramNotesAt(const Timeline &timeline, std::uint64_t number)
{
    std::vector<DiagramNote> notes;
    if (number == timeline.first())
        return notes;
    const Moment moment = timeline.moment(number);
    const ClusterView before = timeline.at(number - 1);
    const ClusterView now = timeline.at(number);
    timeline.story().forEachFrom(number, [&](const StoryFact &one) {
        if (one.moment == number)
            addNote(notes, one, timeline.names());
        return one.moment == number;
    });
    if (const auto wait = waitForLeader(timeline, number);
        wait && wait->end == number && wait->cause < number) {
        notes.push_back(
            {NoteKind::LeaderWait, moment.who, waitNote(timeline, *wait, true), wait->cause});
    }
    for (const ServerView &server : before.servers)
        if (!server.isBlocked() && now.servers.at(server.id.value).isBlocked())
            notes.push_back({NoteKind::BlockedByDisk, server.id, blockedByDiskText()});
    for (std::size_t place = 0; place < now.clients.size(); ++place)
        addClientNotes(notes, timeline, number,
                       place < before.clients.size() ? before.clients[place] : ClientView{}, now,
                       place);
    if (moment.marks.contains(Mark::Violation))
        notes.push_back({NoteKind::Violation,
                         {},
                         timeline.traits().marksFindings ? Text::tr("rule broken")
                                                         : Text::tr("safety violated")});
    return notes;
}

std::optional<DiagramNote> ongoingLeaderWaitNote(const Timeline &timeline, std::uint64_t moment,
                                                 Instant now)
{
    auto wait = waitForLeader(timeline, moment);
    if (!wait || (wait->end && *wait->end <= moment) || now <= wait->from)
        return std::nullopt;
    const bool isOver = wait->end && wait->from + wait->length <= now;
    wait->length = isOver ? wait->length : now - wait->from;
    return DiagramNote{NoteKind::LeaderWait, {}, waitNote(timeline, *wait, isOver), wait->cause};
}

QString blockedByDiskText()
{
    return Text::tr("waits for its disk");
}

QString idleHeartbeatCountWords(MessageHistory::IdleMessageCounts idle)
{
    if (idle.heartbeats == 0)
        return {};
    return idle.heartbeats == 1 ? Text::tr("1 heartbeat")
                                : Text::tr("%1 heartbeats").arg(idle.heartbeats);
}

QString foldedWaitWords(Duration length, MessageHistory::IdleMessageCounts idle)
{
    QString words = lengthWords(length);
    if (idle.heartbeats > 0)
        words = Text::tr("%1, %2").arg(words, idleHeartbeatCountWords(idle));
    if (idle.dropped > 0)
        words = Text::tr("%1, %2").arg(
            words, idle.dropped == 1 ? Text::tr("1 message dropped")
                                     : Text::tr("%1 messages dropped").arg(idle.dropped));
    return words;
}

} // namespace flotilla
