#pragma once

#include <utility>

#include "model/names.h"

#include <QString>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// The servers of a run, in the order by which logs refer to them, and which of them were voters at
/// the start. The list is stored in servers.txt, because any server's database may be lost. A
/// server also writes a copy to its database. That copy may lack servers that were created later.
struct MemberList {
    struct Member {
        std::string name;
        bool isInitialVoter = true;
        bool operator==(const Member &) const = default;
    };

    QString cluster; ///< The cluster's id, as in FileOwner::cluster.
    std::vector<Member> servers;

    [[nodiscard]] static MemberList of(const QString &cluster, const Names &names, NodeSet voters);
    /// Parses the output of text(). Returns nothing if the checksum is missing or wrong.
    [[nodiscard]] static std::optional<MemberList> parse(std::string_view text);
    /// Returns the list as lines of text, followed by a checksum line.
    [[nodiscard]] std::string text() const;
};

} // namespace flotilla
