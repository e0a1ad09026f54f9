#pragma once

#include "core/message.h"
#include "model/names.h"
#include "model/text/plain_text.h"

#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// What a message says, in a few words: "vote request, term 5", "answer: stored to 7".
[[nodiscard]] std::string messageWords(const Message &message, const Names &names);
/// What a message is, in fewer: "vote request", "heartbeat".
[[nodiscard]] std::string messageNoun(const Message &message);

/// Returns `shown`, a result of shownCommand(), in a form that fits into a sentence. A get or cas
/// command is put in quotes, unless it already contains one. For "", returns "an empty command".
[[nodiscard]] std::string commandNoun(const std::string &shown);
/// Returns the first 40 characters of a command in that form.
[[nodiscard]] std::string commandPhrase(std::string_view command);
[[nodiscard]] std::string commandWords(const CommandPtr &command);
/// Says that a text such as `set x 5` is no call, and how to write that call. Empty for other commands.
[[nodiscard]] std::string spellingAdvice(std::string_view command);
/// Returns what an entry says, short and never empty: "x=3", "no-op", "a change of members".
[[nodiscard]] std::string entryNoun(const Entry &entry);

/// Returns "S1, S2 and S3".
[[nodiscard]] std::string listWords(const std::vector<std::string> &items);
[[nodiscard]] std::string listWords(NodeSet servers, const Names &names);
/// Returns the clause with a full stop, and with a capital letter if it begins with a plain word.
[[nodiscard]] std::string asSentence(std::string clause);
/// Returns `words` with a capital first letter (ASCII only). `words` must not begin with the name
/// of a server or client, because its spelling would change.
[[nodiscard]] std::string capitalised(std::string words);
/// Joins two sentences, of which either may be empty.
[[nodiscard]] std::string followedBy(const std::string &first, const std::string &second);

/// Who votes and who learns: "S1, S2, S3", in joint consensus "S1, S2, S3 and S2, S3, S4".
[[nodiscard]] std::string membersWords(const Configuration &members, const Names &names);

/// The command of a ClientRequest between etcd members that is a MsgReadIndex. All others are forwarded writes.
inline constexpr std::string_view kReadIndexCommand = "read index";
/// True of etcd's MsgReadIndex and of its answer, a ClientReply whose value is the index.
[[nodiscard]] bool isReadIndex(const Message &message);

} // namespace flotilla
