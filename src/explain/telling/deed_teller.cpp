#include "explain/telling/deed_teller.h"

#include "explain/message_words.h"
#include "explain/tally.h"

#include <bit>

namespace flotilla {

std::string nounOf(const fact::EntryName &entry)
{
    using Type = fact::EntryName::Type;
    switch (entry.type) {
    case Type::Command:
        return commandNoun(entry.command.asCommand());
    case Type::Noop:
        return phrase("News", "the no-op");
    case Type::Joint:
        return phrase("News", "the joint configuration");
    case Type::Members:
        return phrase("News", "the new configuration");
    case Type::Housekeeping:
        return phrase("News", "the housekeeping of etcd");
    case Type::Unknown:
        break;
    }
    return diskEntriesWords(entry.index, entry.index);
}

std::string nounOf(const fact::EntryName &entry, const Names &names)
{
    if (entry.learners.empty())
        return nounOf(entry);
    return (entry.learners.size() == 1 ? phrase("News", "the entry for the learner %1")
                                       : phrase("News", "the entry for the learners %1"))
        .arg(listWords(entry.learners, names));
}

std::string nounOf(const fact::Deleted &deleted)
{
    const bool isNamed =
        deleted.from == deleted.to && deleted.entry.type == fact::EntryName::Type::Command;
    return isNamed ? nounOf(deleted.entry) : diskEntriesWords(deleted.from, deleted.to);
}

std::string countWords(const fact::Quorum &quorum, NodeSet some)
{
    return talliesWords(quorum.tallies(some));
}

NodeId firstServerOf(NodeSet some)
{
    return Names::serverId(static_cast<std::size_t>(std::countr_zero(some.bits())));
}

DeedTeller::DeedTeller(const StoryStep &step, const Timeline &timeline, Telling how)
    : m_step(step), m_timeline(timeline), m_names(timeline.names()),
      m_serverCount(timeline.options(step.first().moment).size()),
      m_isOurs(timeline.traits() == ServerTraits{}), m_how(how)
{
    const StoryFact &lead = step.lead();
    for (const StoryFact &fact : step.facts) {
        if (fact.body.index() != lead.body.index() || !fact.isTold())
            continue;
        m_facts.push_back(&fact);
        if (fact.who.isServer())
            m_doers.insert(fact.who);
    }
}

News DeedTeller::tell() const
{
    const StoryFact &last = *m_facts.back();
    News news = std::visit([this](const auto &body) { return this->say(body); }, last.body);
    const auto *outlived = m_step.find<fact::Outlived>();
    if (last.depth == StoryFact::Depth::Title && !last.as<fact::Acted>()
        && !last.as<fact::Violated>())
        news.detail.clear();
    else if (const auto *breach = m_step.find<fact::Breach>())
        news.detail = breachWords(*breach);
    else if (outlived != nullptr && m_step.find<fact::Deleted>() == nullptr)
        news.detail =
            phrase("News", "%1 sent the message while it still led.").arg(name(outlived->leader));
    news.title = followedBy(concessionWords(), news.title);
    return news;
}

std::string DeedTeller::concessionWords() const
{
    const auto *last = m_step.find<fact::Conceded>();
    if (last == nullptr)
        return {};
    NodeSet losers;
    for (const StoryFact &one : m_step.facts)
        if (one.isTold() && one.as<fact::Conceded>())
            losers.insert(one.who);
    return (losers.size() == 1 ? phrase("News", "%1 gives up and follows %2.")
                               : phrase("News", "%1 give up and follow %2."))
        .arg(names(losers), name(last->leader));
}

bool DeedTeller::hasNonVoters(const fact::Quorum &quorum) const
{
    return m_serverCount > quorum.members().allVoters().size();
}

std::string DeedTeller::serverCountWords(const fact::Quorum &quorum, NodeSet some) const
{
    std::string count = countWords(quorum, some);
    if (hasNonVoters(quorum))
        return phrase("News", "%1 voters").arg(count);
    return count;
}

std::string DeedTeller::rule(std::string words) const
{
    return teaches() ? std::move(words) : std::string();
}

std::string DeedTeller::names(NodeSet some) const
{
    return some.size() > kMostNamed ? phrase("News", "%1 servers").arg(numeral(some.size()))
                                    : listWords(some, m_names);
}

std::string DeedTeller::namesOr(NodeSet some, const Phrase &allOthers) const
{
    return some.size() > 2 && some.size() + 1 == m_serverCount ? std::string(allOthers)
                                                               : names(some);
}

std::string DeedTeller::followers() const
{
    return namesOr(m_doers, phrase("News", "The followers"));
}

} // namespace flotilla
