#include "explain/disk_facts.h"
#include "explain/why/why_teller.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <string_view>

namespace flotilla {

namespace {

const HeldMessages *findHeldMessages(const ServerView &server, NodeId to, std::string_view type)
{
    if (!server.disk)
        return nullptr;
    const auto &all = server.disk->waiting;
    const auto found = std::ranges::find_if(all, [&](const HeldMessages &held) {
        return held.to == to && typeName(held.type) == type;
    });
    return found == all.end() ? nullptr : &*found;
}

} // namespace

void WhyTeller::tell(std::uint64_t moment, const why::Saving &subject)
{
    const ServerView *server = m_past.server(moment, subject.server);
    if (server == nullptr || !server->disk || !server->disk->save)
        return;
    const std::size_t step = saving(moment, subject.server, kNone);
    for (const HeldMessages &held : server->disk->waiting)
        causeOfHeld(moment, subject.server, held, step);
}

/// Adds a step for the save that `server` has in progress, and returns that step, or `leadsTo` if
/// there is no save. Persistent state is "updated on stable storage before responding to RPCs"
/// (Figure 2).
std::size_t WhyTeller::saving(At at, NodeId server, std::size_t leadsTo)
{
    const ServerView &now = after(at, server);
    if (!now.disk || !now.disk->save)
        return leadsTo;
    const SaveInProgress &save = *now.disk->save;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const DiskRef &then = serverIn(view, server).disk;
        return then && then->save && then->save->begin == save.begin;
    });
    const DiskView &then = *after(since, server).disk;
    const Phrase text =
        now.isBlocked()
            ? phrase("Why", "%1 began to save %2, which takes %3. Its disk blocks it: it sends no "
                            "heartbeats and handles no messages meanwhile")
            : phrase("Why", "%1 began to save %2, which takes %3. A message that depends on a save "
                            "is sent only after it");
    return add(since, server,
               text.arg(name(server), newContentWords(then.saved, then.save->content),
                        millisWords(save.end - save.begin)),
               now.isBlocked() ? "" : "Figure 2", leadsTo);
}

bool WhyTeller::waitedForSave(At left, const Passage &passage, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const std::string_view type =
        std::visit([](const auto &body) { return std::string_view(body.kName); }, message.body);
    const ServerView &was = before(left, message.from);
    const HeldMessages *held = findHeldMessages(was, message.to, type);
    if (held == nullptr || left == m_past.first()
        || m_past.moment(left).marks.contains(Mark::Message))
        return false;
    const std::size_t step =
        add(left, message.from,
            phrase("Why", "%1 sent its %3 to %2 when its save had ended. It had held it back for "
                          "up to %4")
                .arg(name(message.from), name(message.to), std::string(type),
                     millisWords(m_past.moment(left).at - held->since)),
            "Figure 2", leadsTo, {passage.id});
    causeOfHeld(left - 1, message.from, *held, saving(left - 1, message.from, step));
    return true;
}

/// Explains why `server` wanted to send the oldest of the messages in `held`, which wait for a
/// save. It looks for the server's own candidacy, or for the AppendEntries or RequestVote that the
/// message answers. Adds nothing if the explanation has reached its maximum length.
void WhyTeller::causeOfHeld(At at, NodeId server, const HeldMessages &held, std::size_t leadsTo)
{
    if (full())
        return;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const HeldMessages *then =
            findHeldMessages(serverIn(view, server), held.to, typeName(held.type));
        return then != nullptr && then->since == held.since;
    });
    if (held.type == HeldMessages::Type::RequestVote)
        return stood(since, server, after(since, server).status.currentTerm, leadsTo);
    const auto request = received(since, server, [&](const Message &message) {
        return message.from == held.to
               && (std::holds_alternative<AppendEntries>(message.body)
                   || std::holds_alternative<RequestVote>(message.body));
    });
    handled(since, request, leadsTo);
}

void WhyTeller::silenceOfDisks(At at, const ServerView &waiting, std::size_t leadsTo)
{
    const TimerView &timer = waiting.timer;
    // Look for slow saves at two times: at `at`, and halfway through the election timeout of
    // `waiting`. A blocking save may have used up most of the timeout, and still have ended before
    // `at`.
    const At halfway =
        timer.due.isNever()
            ? at
            : std::min(at, m_past.timeline().lastUpTo(
                               timer.set + Duration{(timer.due - timer.set).micros / 2}));
    for (const At then : {at, halfway}) {
        for (const ServerView &server : m_past.view(then).servers) {
            const bool stalls =
                server.isBlocked()
                && (server.status.role == Role::Leader || server.id == waiting.id)
                && (server.disk->save->end - server.disk->save->begin) * 2 > timer.due - timer.set;
            const bool delaysVote =
                then == at && waiting.status.role == Role::Candidate
                && (findHeldMessages(server, waiting.id, RequestVoteReply::kName)
                    || (server.id == waiting.id && server.disk && !server.disk->waiting.empty()));
            if ((stalls || delaysVote) && !full())
                saving(then, server.id, leadsTo);
        }
    }
}

bool WhyTeller::downWithLosses(At at, At since, NodeId server, std::size_t leadsTo)
{
    const ServerView &was = before(since, server);
    const ServerView &now = after(at, server);
    if (now.isDamaged()) {
        const At damaged = m_past.since(at, [&](const ClusterView &view) {
            const ServerView &then = serverIn(view, server);
            return then.isDamaged() && then.disk->damage == now.disk->damage;
        });
        add(damaged, server,
            phrase("Why", "%1 was damaged: %2. It may have forgotten a vote or an entry, so it has "
                          "to be rebuilt")
                .arg(name(server), fileDamageWords(now.disk->damage)),
            "Figure 2", leadsTo);
        return true;
    }
    if (!was.disk || !now.disk || since == m_past.first())
        return false;
    const DiskContent &saved = was.disk->saved;
    if (now.disk->saved.lastIndex < saved.lastIndex || now.status.currentTerm < saved.currentTerm
        || (now.status.currentTerm == saved.currentTerm && saved.votedFor
            && !now.status.votedFor)) {
        const At lost = m_past.since(at, [&](const ClusterView &view) {
            const ServerView &then = serverIn(view, server);
            return !then.up && then.disk && then.disk->saved == now.disk->saved;
        });
        add(lost, server,
            phrase("Why", "%1 lost power, and with it what was only in its cache: %2")
                .arg(name(server), newContentWords(now.disk->saved, saved)),
            "Figure 2", leadsTo);
        return true;
    }
    if (was.disk->nextFlush.isNever())
        return false;
    add(since, server,
        phrase("Why", "%1 crashed. Its machine kept running, so its cache was not lost")
            .arg(name(server)),
        "", leadsTo);
    return true;
}

} // namespace flotilla
