#include "model/story/retry_counter.h"

namespace flotilla {

namespace {

/// How a fact affects a count that continues.
enum class CountEffect { None, Adds, Ends };

CountEffect effectOnRequests(const RetryCount &count, const StoryFact &fact)
{
    const auto *sent = fact.as<fact::Sent>();
    if (fact.who != count.client || (sent == nullptr && fact.as<fact::Answered>() == nullptr))
        return CountEffect::None;
    const bool isRetry = sent != nullptr && sent->cause != fact::Sent::Cause::New
                         && sent->cause != fact::Sent::Cause::Queued;
    return isRetry && !fact.isTold() ? CountEffect::Adds : CountEffect::Ends;
}

CountEffect effectOnElections(const RetryCount &count, const StoryFact &fact, bool beginsRound)
{
    using Kind = RetryCount::Kind;
    const auto *stood = fact.as<fact::Stood>();
    if (stood == nullptr)
        return CountEffect::None;
    const bool isHopeless = !stood->quorum.isMetBy(stood->contacts);
    const bool isCounted =
        count.kind == Kind::Rounds
            ? !isHopeless
            : count.servers.contains(fact.who) && (isHopeless || count.kind == Kind::OfCandidate);
    if (!isCounted)
        return CountEffect::None;
    if (fact.isTold())
        return CountEffect::Ends;
    const bool isNewTry =
        count.kind == Kind::Rounds ? beginsRound : stood->cause != fact::Stood::Cause::PreVote;
    return isNewTry ? CountEffect::Adds : CountEffect::None;
}

RetryCount firstCountOf(const StoryFact &fact, const fact::Stalled &stall, std::size_t step)
{
    using Kind = RetryCount::Kind;
    RetryCount count{.step = step, .kind = Kind::Rounds, .lastMoment = fact.moment};
    if (fact.who.isClient()) {
        count.kind = Kind::Requests;
        count.client = fact.who;
    } else if (stall.cause == fact::Stalled::Cause::Alone) {
        count.kind = Kind::Hopeless;
        count.servers = stall.isContactElectable ? stall.candidates : stall.contacts;
    } else if (stall.cause == fact::Stalled::Cause::Led) {
        count.kind = Kind::OfCandidate;
        count.servers = stall.candidates;
    }
    return count;
}

} // namespace

void RetryCounter::take(const StoryFact &fact, std::size_t step, bool beginsRound)
{
    if (const auto *stall = fact.as<fact::Stalled>(); stall && fact.part == StoryFact::Part::Opens)
        return begin(fact, *stall, step);
    for (RetryCount &count : m_counts) {
        if (count.isFinal)
            continue;
        const CountEffect effect = count.kind == RetryCount::Kind::Requests
                                       ? effectOnRequests(count, fact)
                                       : effectOnElections(count, fact, beginsRound);
        count.isFinal = effect == CountEffect::Ends;
        if (effect == CountEffect::Adds) {
            ++count.tries;
            count.lastMoment = fact.moment;
        }
    }
}

/// The try that causes the step comes before it, so an earlier count has to give that try up.
void RetryCounter::begin(const StoryFact &fact, const fact::Stalled &stall, std::size_t step)
{
    const RetryCount next = firstCountOf(fact, stall, step);
    for (RetryCount &count : m_counts) {
        const bool overlaps = count.kind == next.kind && count.client == next.client
                              && (next.servers.empty() || !(count.servers & next.servers).empty());
        if (count.isFinal || !overlaps)
            continue;
        count.isFinal = true;
        if (count.lastMoment == fact.moment)
            --count.tries;
    }
    m_counts.push_back(next);
}

void RetryCounter::endAtChange()
{
    for (RetryCount &count : m_counts)
        count.isFinal = count.isFinal || count.kind != RetryCount::Kind::Hopeless;
}

void RetryCounter::end(RetryCount::Kind kind)
{
    for (RetryCount &count : m_counts)
        count.isFinal = count.isFinal || count.kind == kind;
}

void RetryCounter::forgetFinal()
{
    std::erase_if(m_counts, [](const RetryCount &count) { return count.isFinal; });
}

} // namespace flotilla
