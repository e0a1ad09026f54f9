#include "model/durations.h"

#include "model/past.h"
#include "model/story/leaderless_period.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"
#include "model/time_text.h"

namespace flotilla {

std::string durationWords(Duration duration, bool isExact)
{
    if (duration >= Duration{isExact ? 1'000'000 : 999'500})
        return phrase("Time", "%1 s").arg(withoutZeros(inSeconds(duration, isExact ? 6 : 2)));
    const int digits = duration < Duration::millis(10) ? 1 : 0;
    return phrase("Time", "%1 ms").arg(withoutZeros(inMillis(duration, isExact ? 3 : digits)));
}

bool showsOutages(const ServerTraits &traits)
{
    return traits.showsFields;
}

std::optional<Wait> waitForLeader(const Timeline &timeline, std::uint64_t moment)
{
    const auto &reigns = timeline.story().reigns();
    if (reigns.size() == 0 || !showsOutages(timeline.traits()))
        return std::nullopt;
    std::size_t place = timeline.story().reignIndexAt(moment);
    if (reigns[place].isLed() && place > 0)
        --place;
    const Reign &vacancy = reigns[firstLeaderlessReignIndex(reigns, place)];
    if (vacancy.isLed() || (timeline.first() > 0 && vacancy.moment <= timeline.first()))
        return std::nullopt;
    const std::size_t end = reignIndexAfterLeaderless(reigns, place);
    if (end == reigns.size())
        return Wait{{}, vacancy.moment, vacancy.from, {}, timeline.frontier() - vacancy.from};
    const Reign &next = reigns[end];
    return Wait{{}, vacancy.moment, vacancy.from, next.moment, next.from - vacancy.from};
}

std::optional<NodeId> uncrashedLostLeaderOf(const Timeline &timeline, const Wait &wait)
{
    const RunStory &story = timeline.story();
    const auto &reigns = story.reigns();
    if (reigns.size() == 0)
        return std::nullopt;
    const std::size_t first = story.reignIndexAt(wait.cause);
    const std::size_t last = story.reignIndexAt(wait.end.value_or(timeline.end() - 1));
    for (std::size_t place = first; place <= last; ++place) {
        const std::size_t begin =
            reigns[place].isLed() ? place : firstLeaderlessReignIndex(reigns, place);
        const bool isAtWork = place == first && reigns[place].isLed();
        if (isAtWork || begin == 0 || !reigns[begin - 1].isLed()
            || reigns[begin].moment <= timeline.first())
            continue;
        const NodeId lost = reigns[begin - 1].leader;
        if (timeline.at(reigns[begin].moment).server(lost)->up)
            return lost;
    }
    return std::nullopt;
}

bool containsWait(const Timeline &timeline, const Wait &wait)
{
    if (wait.cause < timeline.first() || wait.cause >= timeline.end())
        return false;
    const auto here = wait.client.isClient() ? waitForAnswer(timeline, wait.cause, wait.client)
                                             : waitForLeader(timeline, wait.cause);
    if (!here || wait.end)
        return here == wait;
    return here->cause == wait.cause && here->from == wait.from && here->length >= wait.length;
}

CommandState stateOfCommand(const ClientStatus &sent, const ClientStatus &now)
{
    if (now.op == sent.op && now.open)
        return CommandState::Open;
    return now.answered == sent.answered ? CommandState::GivenUp : CommandState::Answered;
}

std::optional<Wait> waitForAnswer(const Timeline &timeline, std::uint64_t moment, NodeId client)
{
    const auto statusIn = [client](const ClusterView &view) {
        const std::size_t place = client.clientPlace();
        return place < view.clients.size() ? view.clients[place].status : ClientStatus{};
    };
    Past past(timeline);
    const std::uint64_t op = statusIn(past.view(moment)).op;
    const std::uint64_t cause =
        past.since(moment, [&](const ClusterView &view) { return statusIn(view).op == op; });
    const ClientStatus sent = statusIn(past.view(cause));
    const auto stateIn = [&](const ClusterView &view) {
        return stateOfCommand(sent, statusIn(view));
    };
    const auto end = past.until(
        cause, [&](const ClusterView &view) { return stateIn(view) == CommandState::Open; });
    if (!sent.open || (end && stateIn(past.view(*end)) == CommandState::GivenUp))
        return std::nullopt; // No command is open, or the client has given up.
    // The command may have been sent before the timeline's first moment.
    if (cause == timeline.first())
        return std::nullopt;
    const Instant from = timeline.moment(cause).at;
    return Wait{client, cause, from, end,
                (end ? timeline.moment(*end).at : timeline.frontier()) - from};
}

} // namespace flotilla
