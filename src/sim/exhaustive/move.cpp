#include "sim/exhaustive/move.h"

#include <utility>

namespace flotilla::search {

const char *moveKindName(MoveKind kind)
{
    constexpr std::array<const char *, kMoveKindCount> kKindNames{"timeout", "vote",   "append",
                                                                  "command", "reboot", "release"};
    return kKindNames[std::to_underlying(kind)];
}

std::string moveText(const Move &move, const Names &names)
{
    std::string text = moveKindName(move.kind) + (' ' + names.of(move.server));
    if (move.peer.isServer())
        text += ' ' + names.of(move.peer);
    if (move.late != HeldBackMessage::None)
        text += move.late == HeldBackMessage::Request ? " late=request" : " late=reply";
    return text;
}

std::string commandText(Term term, Index index)
{
    constexpr std::uint32_t kLetters = 26;
    return static_cast<char>('a' + index.previous().value % kLetters) + numeral(term);
}

} // namespace flotilla::search
