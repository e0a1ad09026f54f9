#include "explain/tally.h"

#include "model/text/phrases.h"

namespace flotilla {

std::string talliesWords(const std::vector<Tally> &tallies)
{
    const auto words = [](const Tally &tally) {
        return (tally.set == Tally::Set::Old   ? phrase("Words", "%1 of %2 old")
                : tally.set == Tally::Set::New ? phrase("Words", "%1 of %2 new")
                                               : phrase("Words", "%1 of %2"))
            .arg(numeral(tally.countedVoters), numeral(tally.totalVoters));
    };
    if (tallies.size() == 1)
        return words(tallies.front());
    return phrase("Words", "%1 and %2").arg(words(tallies.front()), words(tallies.back()));
}

bool isMember(const ClusterView &view, const ServerView &server)
{
    return server.voter || view.members.learners.contains(server.id);
}

Configuration membersFor(const ClusterView &view, const ServerView &server)
{
    if (!server.members.voters.empty())
        return server.members;
    return view.members.voters.empty() ? Configuration{view.voters} : view.members;
}

} // namespace flotilla
