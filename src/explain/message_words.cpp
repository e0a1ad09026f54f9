#include "explain/message_words.h"

#include "model/command_label.h"
#include "model/text/phrases.h"

namespace flotilla {

namespace {

std::string entryCount(std::size_t count)
{
    return count == 1 ? phrase("Words", "1 entry")
                      : phrase("Words", "%1 entries").arg(std::to_string(count));
}

std::string answerWords(const AppendEntriesReply &reply)
{
    if (reply.success)
        return phrase("Words", "AppendEntriesReply: stored up to %1")
            .arg(numeral(reply.matchIndex));
    if (!reply.conflict)
        return phrase("Words", "AppendEntriesReply: rejected");
    if (reply.conflict->term == Term{})
        return phrase("Words", "AppendEntriesReply: rejected, entry %1 is missing")
            .arg(numeral(reply.conflict->index));
    return phrase("Words", "AppendEntriesReply: rejected, entries from %1 on have term %2")
        .arg(numeral(reply.conflict->index), numeral(reply.conflict->term));
}

std::string answerWords(const ClientReply &reply, const Names &names)
{
    switch (reply.outcome) {
    case Outcome::Ok:
        return reply.value.empty()
                   ? phrase("Words", "reply: done")
                   : phrase("Words", "reply: the result is %1").arg(commandWords(reply.value));
    case Outcome::Fail:
        return phrase("Words", "reply: failed");
    case Outcome::Unknown:
        return phrase("Words", "reply: result unknown");
    case Outcome::Redirect:
        return reply.leader
                   ? phrase("Words", "reply: redirected to %1").arg(names.of(*reply.leader))
                   : phrase("Words", "reply: no leader known");
    }
    return {};
}

} // namespace

std::string commandNoun(const std::string &shown)
{
    if (shown.empty())
        return phrase("Words", "an empty command");
    // Without quotes, "the answer to get milk" would read as a sentence of its own.
    const bool readsAsWords = (shown.starts_with("get ") || shown.starts_with("cas "))
                              && !shown.contains('"');
    return readsAsWords ? '"' + shown + '"' : shown;
}

std::string commandPhrase(std::string_view command)
{
    const std::string shown = shownCommand(command);
    return shown.empty() ? commandWords(command) : commandNoun(shown);
}

std::string commandWords(const CommandPtr &command)
{
    return commandPhrase(command ? command->text : std::string_view());
}

std::string spellingAdvice(std::string_view command)
{
    const auto call = callMeantBy(command);
    if (!call)
        return {};
    return (call->kind == Call::Kind::Get
                ? phrase("Words", "%1 is stored as text and reads no value. Write: %2")
                : phrase("Words", "%1 is stored as text and changes no value. Write: %2"))
        .arg(commandPhrase(command), beginningOf(callText(*call), 80));
}

std::string entryNoun(const Entry &entry)
{
    if (entry.configuration())
        return phrase("Words", "a change of members");
    if (!entry.command)
        return phrase("Words", "a no-op");
    return commandNoun(shownCommand(entry.value()));
}

std::string listWords(const std::vector<std::string> &items)
{
    std::string text;
    for (std::size_t i = 0; i < items.size(); ++i)
        text = i == 0 ? items[i]
                      : (i + 1 < items.size() ? phrase("Words", "%1, %2")
                                              : phrase("Words", "%1 and %2"))
                            .arg(text, items[i]);
    return text;
}

std::string listWords(NodeSet servers, const Names &names)
{
    std::vector<std::string> items;
    servers.forEach([&](NodeId id) { items.push_back(names.of(id)); });
    return listWords(items);
}

std::string capitalised(std::string words)
{
    if (!words.empty() && words.front() >= 'a' && words.front() <= 'z')
        words.front() = static_cast<char>(words.front() - 'a' + 'A');
    return words;
}

std::string asSentence(std::string clause)
{
    // Names of servers and of variables keep their spelling.
    for (const std::string_view word : {"the ", "entry ", "after ", "with ", "no ", "a ", "an "})
        if (clause.starts_with(word))
            clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
    return clause.ends_with('.') ? clause : phrase("Words", "%1.").arg(clause);
}

std::string followedBy(const std::string &first, const std::string &second)
{
    return first.empty() || second.empty() ? first + second
                                           : phrase("Headline", "%1 %2").arg(first, second);
}

std::string membersWords(const Configuration &members, const Names &names)
{
    const auto list = [&](NodeSet set) { return names.of(set, ", "); };
    const std::string voters =
        members.isJoint()
            ? phrase("Words", "%1 and %2").arg(list(members.voters), list(members.next))
            : list(members.voters);
    return members.learners.empty()
               ? voters
               : phrase("Words", "%1; learners: %2").arg(voters, list(members.learners));
}

bool isReadIndex(const Message &message)
{
    const auto *request = std::get_if<ClientRequest>(&message.body);
    return message.from.isServer() && message.to.isServer()
           && (std::holds_alternative<ClientReply>(message.body)
               || (request && request->command && request->command->text == kReadIndexCommand));
}

std::string messageNoun(const Message &message)
{
    if (isReadIndex(message))
        return isReply(message) ? phrase("Words", "ReadIndex reply") : phrase("Words", "ReadIndex");
    return std::visit<std::string>(
        Overload{
            [](const RequestVote &request) {
                return request.preVote ? phrase("Words", "pre-vote request")
                                       : phrase("Words", "RequestVote");
            },
            [](const RequestVoteReply &reply) {
                return reply.preVote ? phrase("Words", "pre-vote reply")
                                     : phrase("Words", "RequestVoteReply");
            },
            [](const TimeoutNow &) { return phrase("Words", "TimeoutNow"); },
            [](const InstallSnapshot &) { return phrase("Words", "InstallSnapshot"); },
            [](const InstallSnapshotReply &) { return phrase("Words", "InstallSnapshotReply"); },
            [](const AppendEntries &append) {
                return append.entries.empty() ? phrase("Words", "heartbeat")
                                              : phrase("Words", "AppendEntries (%1)")
                                                    .arg(entryCount(append.entries.size()));
            },
            [](const AppendEntriesReply &) { return phrase("Words", "AppendEntriesReply"); },
            [](const ClientRequest &request) {
                return phrase("Words", "command %1").arg(commandWords(request.command));
            },
            [](const ClientReply &) { return phrase("Words", "reply"); },
        },
        message.body);
}

std::string messageWords(const Message &message, const Names &names)
{
    if (isReadIndex(message))
        return messageNoun(message);
    return std::visit<std::string>(
        Overload{
            [&](const RequestVote &request) {
                return (request.preVote ? phrase("Words", "asks about an election in term %1")
                                        : phrase("Words", "RequestVote, term %1"))
                    .arg(numeral(message.term));
            },
            [](const TimeoutNow &) {
                return phrase("Words", "TimeoutNow: take over the leadership");
            },
            [](const InstallSnapshot &chunk) {
                return phrase("Words", "InstallSnapshot: entries up to %1")
                    .arg(numeral(chunk.lastIncludedIndex));
            },
            [](const InstallSnapshotReply &reply) -> std::string {
                if (reply.matchIndex.value > 0)
                    return phrase("Words", "InstallSnapshotReply: has all entries up to %1")
                        .arg(numeral(reply.matchIndex));
                return reply.success ? phrase("Words", "InstallSnapshotReply: stored")
                                     : phrase("Words", "InstallSnapshotReply: rejected");
            },
            [](const RequestVoteReply &reply) {
                if (reply.preVote)
                    return reply.voteGranted ? phrase("Words", "would vote for it")
                                             : phrase("Words", "would not vote for it");
                return reply.voteGranted ? phrase("Words", "RequestVoteReply: vote granted")
                                         : phrase("Words", "RequestVoteReply: vote rejected");
            },
            [&](const AppendEntries &) { return messageNoun(message); },
            [](const AppendEntriesReply &reply) { return answerWords(reply); },
            [&](const ClientRequest &) { return messageNoun(message); },
            [&](const ClientReply &reply) { return answerWords(reply, names); },
        },
        message.body);
}

} // namespace flotilla
