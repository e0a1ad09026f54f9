#include "explain/action_words.h"
#include "explain/message_words.h"
#include "explain/why/advice.h"
#include "model/durations.h"
#include "model/text/phrases.h"

namespace flotilla {

namespace {

/// Returns a clause such as "S2 is the leader".
std::string goalClause(const AdviceGoal &wanted, const Names &names)
{
    return std::visit(
        Overload{
            [](const goal::Commit &commit) {
                return phrase("Advice", "entry %1 is committed").arg(numeral(commit.index));
            },
            [&](const goal::Lead &lead) {
                return phrase("Advice", "%1 is the leader").arg(names.of(lead.server));
            },
            [&](const goal::CatchUp &catchUp) {
                return phrase("Advice", "%1 has caught up").arg(names.of(catchUp.server));
            },
            [&](const goal::Reply &reply) {
                return phrase("Advice", "%1 has its reply").arg(names.of(reply.client));
            },
        },
        wanted);
}

} // namespace

std::string adviceWords(const Advice &advice, const Names &names)
{
    std::string result =
        (advice.actions.empty()
             ? phrase("Advice", "No action is needed. If nothing else happens, %1 after %2.")
             : phrase("Advice", "If you do this and nothing else happens, %1 after %2:"))
            .arg(goalClause(advice.goal, names), durationWords(advice.after));
    const auto *catchUp = std::get_if<goal::CatchUp>(&advice.goal);
    if (catchUp == nullptr)
        return result;
    return followedBy(phrase("Advice", "%1 first has to catch up; ask again then.")
                          .arg(names.of(catchUp->server)),
                      result);
}

std::string noAdviceWords(const AdviceGoal &wanted, const Names &names)
{
    return std::visit(
        Overload{
            [](const goal::Commit &commit) {
                return phrase("Advice", "No short way was found to commit entry %1.")
                    .arg(numeral(commit.index));
            },
            [&](const goal::Lead &lead) {
                return phrase("Advice", "No short way was found to make %1 the leader.")
                    .arg(names.of(lead.server));
            },
            [&](const goal::CatchUp &catchUp) {
                return phrase("Advice", "No short way was found to let %1 catch up.")
                    .arg(names.of(catchUp.server));
            },
            [&](const goal::Reply &reply) {
                return phrase("Advice", "No short way was found to get a reply for %1.")
                    .arg(names.of(reply.client));
            },
        },
        wanted);
}

std::string untriedAdviceWords(const AdviceGoal &wanted, const Names &names)
{
    return phrase("Advice", "So that %1, try:").arg(goalClause(wanted, names));
}

std::vector<std::string> actionListWords(const Candidate &actions, const Names &names)
{
    std::vector<std::string> sentences;
    for (std::size_t next = 0; next < actions.size();) {
        const std::string line = actionText(actions[next], names);
        const std::size_t first = next;
        while (next < actions.size() && actionText(actions[next], names) == line)
            ++next;
        const std::string words = capitalised(actionWords(line));
        sentences.push_back(asSentence(
            next - first == 1 ? words
                              : phrase("Advice", "%1 %2 times").arg(words, numeral(next - first))));
    }
    return sentences;
}

} // namespace flotilla
