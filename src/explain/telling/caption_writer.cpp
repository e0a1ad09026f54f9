#include "explain/telling/caption_writer.h"

#include "explain/message_words.h"
#include "explain/tally.h"

#include <bit>

namespace flotilla {

std::string nounOf(const fact::EntrySummary &entry)
{
    using Type = fact::EntrySummary::Type;
    switch (entry.type) {
    case Type::Command:
        return commandNoun(entry.command.asCommand());
    case Type::Noop:
        return phrase("News", "the no-op");
    case Type::JointConfig:
        return phrase("News", "the joint configuration");
    case Type::NewConfig:
        return phrase("News", "the new configuration");
    case Type::EtcdHousekeeping:
        return phrase("News", "the housekeeping of etcd");
    case Type::Unknown:
        break;
    }
    return diskEntriesWords(entry.index, entry.index);
}

std::string nounOf(const fact::EntrySummary &entry, const Names &names)
{
    if (entry.addedLearners.empty())
        return nounOf(entry);
    return (entry.addedLearners.size() == 1 ? phrase("News", "the entry for the learner %1")
                                            : phrase("News", "the entry for the learners %1"))
        .arg(listWords(entry.addedLearners, names));
}

std::string nounOf(const fact::DeletedEntries &deleted)
{
    const bool isNamed =
        deleted.from == deleted.to && deleted.entry.type == fact::EntrySummary::Type::Command;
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

CaptionWriter::CaptionWriter(const StoryStep &step, const Timeline &timeline,
                             Telling captionOptions)
    : m_step(step), m_timeline(timeline), m_names(timeline.names()),
      m_serverCount(timeline.options(step.first().moment).size()),
      m_hasBuiltInServers(timeline.traits() == ServerTraits{}), m_captionOptions(captionOptions)
{
    const StoryFact &titleFact = step.titleFact();
    for (const StoryFact &fact : step.facts) {
        if (fact.body.index() != titleFact.body.index() || !fact.isCaptioned())
            continue;
        m_titleFacts.push_back(&fact);
        if (fact.who.isServer())
            m_actors.insert(fact.who);
    }
}

News CaptionWriter::write() const
{
    const StoryFact &last = *m_titleFacts.back();
    News news = std::visit([this](const auto &body) { return this->captionFor(body); }, last.body);
    const auto *fromFormerLeader = m_step.find<fact::FromFormerLeader>();
    const auto *installed = m_step.find<fact::InstalledSnapshot>();
    const bool losesEntries = m_step.find<fact::DeletedEntries>() != nullptr
                              || (installed != nullptr && installed->uncommittedTo != Index{});
    if (last.captionDepth == StoryFact::CaptionDepth::TitleOnly && !last.as<fact::GenericAction>()
        && !last.as<fact::Violated>())
        news.detail.clear();
    else if (const auto *breach = m_step.find<fact::RuleBreach>())
        news.detail = ruleBreachWords(*breach);
    else if (fromFormerLeader != nullptr && !losesEntries)
        news.detail = (last.as<fact::Yielded>() && !last.as<fact::Yielded>()->wasLeader
                           ? phrase("News", "A message from the former leader %1 has arrived.")
                           : phrase("News", "%1 sent the message while it still led."))
                          .arg(name(fromFormerLeader->leader));
    news.title = followedBy(concessionWords(), news.title);
    return news;
}

std::string CaptionWriter::concessionWords() const
{
    const auto *last = m_step.find<fact::Conceded>();
    if (last == nullptr)
        return {};
    NodeSet losers;
    for (const StoryFact &one : m_step.facts)
        if (one.isCaptioned() && one.as<fact::Conceded>())
            losers.insert(one.who);
    return (losers.size() == 1 ? phrase("News", "%1 gives up and follows %2.")
                               : phrase("News", "%1 give up and follow %2."))
        .arg(names(losers), name(last->leader));
}

bool CaptionWriter::hasNonVoters(const fact::Quorum &quorum) const
{
    return m_serverCount > quorum.members().allVoters().size();
}

std::string CaptionWriter::serverCountWords(const fact::Quorum &quorum, NodeSet some) const
{
    std::string count = countWords(quorum, some);
    if (hasNonVoters(quorum))
        return phrase("News", "%1 voters").arg(count);
    return count;
}

std::string CaptionWriter::onlyIfStatingGeneralRule(std::string words) const
{
    return statesGeneralRule() ? std::move(words) : std::string();
}

std::string CaptionWriter::names(NodeSet some) const
{
    return some.size() > kMostNamedServers ? phrase("News", "%1 servers").arg(numeral(some.size()))
                                           : listWords(some, m_names);
}

std::string CaptionWriter::namesOrAllOthers(NodeSet some, const Phrase &allOthers) const
{
    return some.size() > 2 && some.size() + 1 == m_serverCount ? std::string(allOthers)
                                                               : names(some);
}

std::string CaptionWriter::followerNames() const
{
    return namesOrAllOthers(m_actors, phrase("News", "The followers"));
}

} // namespace flotilla
