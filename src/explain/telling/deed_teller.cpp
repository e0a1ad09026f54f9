#include "explain/telling/deed_teller.h"

#include "explain/message_words.h"
#include "explain/tally.h"
#include "model/durations.h"

namespace flotilla {

std::string nounOf(const fact::EntryName &entry)
{
    using Type = fact::EntryName::Type;
    switch (entry.type) {
    case Type::Command:
        return commandNoun(entry.command);
    case Type::Noop:
        return phrase("News", "the no-op");
    case Type::Joint:
        return phrase("News", "the joint configuration");
    case Type::Members:
        return phrase("News", "the new configuration");
    case Type::Unknown:
        break;
    }
    return diskEntriesWords(entry.index, entry.index);
}

std::string neededWords(const fact::Quorum &quorum)
{
    std::vector<Tally> tallies = quorum.tallies({});
    for (Tally &tally : tallies)
        tally.has = tally.needs;
    return talliesWords(tallies);
}

DeedTeller::DeedTeller(const StoryStep &step, const StoryFact &one, const Names &names,
                       bool isLedgerBehind)
    : m_step(step), m_names(names), m_isLedgerBehind(isLedgerBehind)
{
    const std::uint64_t deed = one.deed();
    for (const StoryFact &fact : step.facts) {
        if (fact.body.index() != one.body.index() || fact.isTold() != one.isTold()
            || fact.deed() != deed)
            continue;
        m_facts.push_back(&fact);
        if (fact.who.isServer())
            m_doers.insert(fact.who);
    }
}

News DeedTeller::tell() const
{
    constexpr Duration kNoticeable = Duration::millis(20);
    const StoryFact &first = *m_facts.front();
    const StoryFact &last = *m_facts.back();
    News news = std::visit([this](const auto &body) { return this->say(body); }, last.body);
    if ((last.as<fact::Stood>() || last.as<fact::Compacted>()) && last.at - first.at >= kNoticeable)
        news.detail = followedBy(phrase("News", "%1 was first, %2 before the last.")
                                     .arg(name(first.who), durationWords(last.at - first.at)),
                                 news.detail);
    return news;
}

std::string DeedTeller::noun(const fact::EntryName &entry) const
{
    const auto isNamesake = [&entry](const auto &body) {
        if constexpr (requires { body.entry; })
            return body.entry.index != entry.index && nounOf(body.entry) == nounOf(entry);
        else
            return false;
    };
    for (const StoryFact &other : m_step.facts)
        if (std::visit(isNamesake, other.body))
            return diskEntriesWords(entry.index, entry.index);
    return nounOf(entry);
}

std::string DeedTeller::names(NodeSet some) const
{
    constexpr std::size_t kMostNamed = 5;
    return some.size() > kMostNamed ? phrase("News", "%1 servers").arg(numeral(some.size()))
                                    : listWords(some, m_names);
}

std::string DeedTeller::subject(NodeSet some, bool areFollowers) const
{
    if (some.size() < 3)
        return listWords(some, m_names);
    const std::string count = some.size() == 3   ? phrase("News", "Three")
                              : some.size() == 4 ? phrase("News", "Four")
                              : some.size() == 5 ? phrase("News", "Five")
                                                 : numeral(some.size());
    return (areFollowers ? phrase("News", "%1 followers") : phrase("News", "%1 servers"))
        .arg(count);
}

} // namespace flotilla
