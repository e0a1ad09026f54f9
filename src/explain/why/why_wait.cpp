// The part of WhyTeller that explains a client's whole wait for a reply, one attempt at a time.

#include "explain/why/why_teller.h"
#include "model/durations.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

void WhyTeller::tell(std::uint64_t moment, const why::WholeWait &subject)
{
    const std::optional<Wait> wait = waitForAnswer(m_past.timeline(), moment, subject.client);
    if (!wait || !wait->end || forwardsRequests(moment))
        return;
    const std::size_t whole = add(*wait->end, subject.client,
                                  phrase("Why", "%1 waited %2 in all for this reply")
                                      .arg(name(subject.client), durationWords(wait->length)),
                                  "§8", kNone);
    const std::optional<HoldStep> hold = holdStepOf(*wait);
    const bool isHoldFirst = hold && hold->isMostOfWait;
    if (isHoldFirst)
        add(hold->commit, hold->leader, hold->text, "§5.3", whole);
    if (!tries(*wait, *wait->end, whole) && !(isHoldFirst && hold->hasReason))
        m_steps.clear();
    else if (hold && !isHoldFirst)
        add(hold->commit, hold->leader, hold->text, "§5.3", whole);
}

bool WhyTeller::tries(const Wait &wait, At replied, std::size_t leadsTo)
{
    // The number of failed tries that are explained one by one at the start of the wait, and again
    // at its end. The tries in between are summarised in one step.
    constexpr std::size_t kToldTries = 2;
    const NodeId client = wait.client;
    std::vector<At> expiries;
    m_past.timeline().forEach(wait.cause + 1, replied, [&](const Moment &one) {
        if (one.who == client && one.marks.contains(Mark::Timer))
            expiries.push_back(one.number);
    });
    if (expiries.empty())
        return obstacleToReply(wait.cause, client, leadsTo);
    const auto timeOf = [&](At at) { return m_past.moment(at).at; };
    const std::size_t last =
        add(expiries.back(), client,
            phrase("Why", "The last try of %1 took %2, with any redirects")
                .arg(name(client), durationWords(timeOf(replied) - timeOf(expiries.back()))),
            "§8", leadsTo);
    obstacleToReply(expiries.back(), client, last);
    for (std::size_t i = expiries.size(); i-- > 0;) {
        if (i > kToldTries && i + kToldTries < expiries.size()) {
            add(expiries[i], client,
                phrase("Why", "%1 further tries failed within %2")
                    .arg(numeral(i + 1 - kToldTries),
                         durationWords(timeOf(expiries[i]) - timeOf(expiries[kToldTries - 1]))),
                "§8", leadsTo);
            i = kToldTries;
        } else {
            expiredTry(expiries[i], client, leadsTo);
        }
    }
    return true;
}

void WhyTeller::expiredTry(At expiry, NodeId client, std::size_t leadsTo)
{
    const ClientView &was = *m_past.view(expiry - 1).client(client);
    const std::string &asked = name(was.status.server);
    const std::string &next = name(m_past.view(expiry).client(client)->status.server);
    // The timer's length is unknown if the run comes from a trace, which records no timers.
    const std::string waited = was.timer.due.isNever()
                                   ? phrase("Why", "some time")
                                   : durationWords(was.timer.due - was.timer.set);
    if (was.status.redirectedFrom == was.status.server) {
        add(expiry, client,
            phrase("Why", "%2 could not name another leader. So %1 paused for %3, and tried %4")
                .arg(name(client), asked, waited, next),
            "§8", leadsTo);
        return;
    }
    const std::size_t step =
        add(expiry, client,
            phrase("Why", "%1 got no reply from %2 for %3, and its timeout expired. So it tried %4")
                .arg(name(client), asked, waited, next),
            "§8", leadsTo);
    const At sent = m_past.since(expiry - 1, [&](const ClusterView &view) {
        const ClientView *then = view.client(client);
        return then != nullptr && then->status.open && then->status.op == was.status.op
               && then->status.server == was.status.server && then->timer == was.timer;
    });
    if (!obstacleToReply(sent, client, step)
        || !serverIn(m_past.view(expiry - 1), was.status.server).up)
        obstacleToReply(expiry - 1, client, step);
}

bool WhyTeller::obstacleToReply(At at, NodeId client, std::size_t leadsTo)
{
    const ClusterView &view = m_past.view(at);
    const NodeId id = view.client(client)->status.server;
    const ServerView &server = serverIn(view, id);
    const auto tellSince = [&](const Past::Holds &holds, const Phrase &text) {
        if (!holds(view))
            return false;
        add(m_past.since(at, holds), id, text.arg(name(id), name(client)), "", leadsTo);
        return true;
    };
    const auto isPaused = [&](const ClusterView &then) { return serverIn(then, id).paused; };
    const auto isUnreachable = [&](const ClusterView &then) {
        return !carriesMessages(then.links, client, id) || !carriesMessages(then.links, id, client);
    };
    const auto lacksMajority = [&](const ClusterView &then) {
        const ServerView &leader = serverIn(then, id);
        return leader.leads()
               && !isMajorityOf(configurationOf(leader, then.servers),
                                reachableSupportersOf(leader, then.servers, then.links));
    };
    if (!server.up) {
        down(at, id, leadsTo);
        return true;
    }
    if (tellSince(isPaused, phrase("Why", "%1 was paused"))
        || tellSince(isUnreachable, phrase("Why", "The link between %2 and %1 stopped working")))
        return true;
    const bool isStalled = server.isBlocked() && !canAct(server, m_past.timeline().options(at));
    // If the majority was lost during a save that stalls the leader, that save is the cause.
    const bool wasStalledFirst = isStalled && lacksMajority(view)
                                 && server.disk->save.value_or(SaveInProgress{}).begin
                                        < m_past.moment(m_past.since(at, lacksMajority)).at;
    if (!wasStalledFirst
        && tellSince(lacksMajority,
                     phrase("Why", "%1 still acted as leader, but had lost its majority")))
        return true;
    if (isStalled)
        saving(at, id, leadsTo);
    return isStalled;
}

} // namespace flotilla
