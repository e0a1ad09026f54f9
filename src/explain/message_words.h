#pragma once

#include "core/message.h"
#include "model/names.h"
#include "text/plain_text.h"

#include <string>
#include <string_view>

namespace flotilla {

/// What a message says, in a few words: "vote request, term 5", "answer: stored to 7".
[[nodiscard]] std::string messageWords(const Message &message, const Names &names);
/// What a message is, in fewer: "vote request", "heartbeat".
[[nodiscard]] std::string messageNoun(const Message &message);

[[nodiscard]] std::string commandWords(const CommandPtr &command);

/// Who votes and who learns: "S1, S2, S3", in joint consensus "S1, S2, S3 and S2, S3, S4".
[[nodiscard]] std::string membersWords(const Configuration &members, const Names &names);

/// The command of a ClientRequest between etcd members that is a MsgReadIndex. All others are forwarded writes.
inline constexpr std::string_view kReadIndexCommand = "read index";
/// True of etcd's MsgReadIndex and of its answer, a ClientReply whose value is the index.
[[nodiscard]] bool isReadIndex(const Message &message);

} // namespace flotilla
