#pragma once

#include <utility>

#include "model/names.h"

#include <QString>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// The servers of a run in the order in which logs refer to them, and which of them voted at its beginning.
/// The list is in a small file beside theirs, since one of these may be lost. Each of them has a copy.
struct MemberList {
    struct Member {
        std::string name;
        bool isInitialVoter = true;
        bool operator==(const Member &) const = default;
    };

    QString cluster; ///< as in FileOwner
    std::vector<Member> servers;

    [[nodiscard]] static MemberList of(const QString &cluster, const Names &names, NodeSet voters);
    /// Returns the list that text() has written; empty if the text is another.
    [[nodiscard]] static std::optional<MemberList> parse(std::string_view text);
    /// Returns the list as lines with a checksum.
    [[nodiscard]] std::string text() const;
};

} // namespace flotilla
