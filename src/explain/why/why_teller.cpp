#include "explain/why/why_teller.h"

#include "explain/message_words.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

std::size_t WhyTeller::add(At at, NodeId who, std::string text, std::string_view section,
                           std::size_t leadsTo, std::vector<std::uint32_t> messages)
{
    const auto known = std::find_if(m_steps.begin(), m_steps.end(), [&](const WhyStep &step) {
        return step.moment == at && step.who == who && step.text == text;
    });
    if (known != m_steps.end()) {
        for (const std::uint32_t id : messages)
            if (std::ranges::count(known->messages, id) == 0)
                known->messages.push_back(id);
        return static_cast<std::size_t>(known - m_steps.begin());
    }
    const Moment moment = m_past.moment(at);
    const bool isFirst = leadsTo == kNone;
    m_steps.push_back({at, moment.seq, moment.at, who, std::move(messages), std::move(text),
                       std::string(section), isFirst ? m_steps.size() : leadsTo,
                       isFirst ? 0 : m_steps[leadsTo].depth + 1});
    return m_steps.size() - 1;
}

std::optional<Passage> WhyTeller::received(At at, NodeId by, const Fits &fits) const
{
    std::optional<Passage> found;
    for (Passage &passage : m_past.endedIn(at))
        if (passage.fate == Fate::Arrived && passage.message->to == by && fits(*passage.message))
            found = std::move(passage);
    return found;
}

std::optional<WhyTeller::At> WhyTeller::sentBefore(At at, const Passage &passage)
{
    if (at == m_past.first() || !m_past.view(at - 1).message(passage.id))
        return std::nullopt;
    return m_past.sentIn(at - 1, passage.id);
}

const ServerView &WhyTeller::serverIn(const ClusterView &view, NodeId id)
{
    static const ServerView none;
    const ServerView *server = view.server(id);
    return server ? *server : none;
}

const ServerView &WhyTeller::before(At at, NodeId id)
{
    return serverIn(m_past.view(at == m_past.first() ? at : at - 1), id);
}

RuleSet WhyTeller::brokenAt(At at, NodeId server) const
{
    return optionsIn(m_past.timeline().options(at), server).broken;
}

bool WhyTeller::handled(At at, const std::optional<Passage> &passage, std::size_t leadsTo)
{
    if (passage)
        std::visit([&](const auto &body) { handled(at, *passage, body, leadsTo); },
                   passage->message->body);
    return passage.has_value();
}

std::uint64_t momentOfEvent(const Timeline &timeline, Instant at, std::uint64_t seq)
{
    std::uint64_t number = timeline.lastUpTo(at);
    while (number > timeline.first() && timeline.moment(number - 1).seq >= seq)
        --number;
    return number;
}

Explanation explain(const Timeline &timeline, std::uint64_t moment, const WhySubject &subject)
{
    WhyTeller teller(timeline);
    std::visit([&](const auto &of) { teller.tell(moment, of); }, subject);
    return teller.finish();
}

} // namespace flotilla
