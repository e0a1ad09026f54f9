#pragma once

#include "core/log.h"
#include "etcd/wire_message.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// All entries that were seen in messages and on disks, and the members that they name.
///
/// etcd's entries add or remove one member, while Flotilla's have the whole configuration. That, and the entries that
/// a snapshot stands for, follow from the log of the entry's term.
class EntryCatalog {
public:
    /// A member as etcd has it. A server that is removed and added again gets a new id.
    struct Identity {
        std::uint64_t id = 0;
        std::string peerUrl;
    };
    /// Returns the server that a new member is; nothing if there is no room for it.
    using NewMemberResolver = std::function<std::optional<NodeId>(const Identity &)>;

    /// founders: the members of the new cluster, in the order of their servers.
    explicit EntryCatalog(const std::vector<Identity> &founders = {});

    /// Takes entries that follow on one. Returns false if that one is not known.
    bool add(WireIndexAndTerm before, const std::vector<WireEntry> &entries,
             const NewMemberResolver &resolveServer);
    /// Returns an entry that was added, as Flotilla's logs have it.
    [[nodiscard]] Entry toLogEntry(const WireEntry &entry) const;
    /// Returns the whole log up to an entry; nothing if that is not known.
    [[nodiscard]] std::optional<Log> logUpTo(WireIndexAndTerm last) const;
    /// Returns the log of a term's leader as far as it is known; nullptr if no entry of the term is.
    [[nodiscard]] const Log *leaderLogOfTerm(Term term) const;
    /// Returns the server of each id that a member has or had.
    [[nodiscard]] const std::map<std::uint64_t, NodeId> &serversByMemberId() const
    {
        return m_serversByMemberId;
    }

private:
    struct ListedMember {
        std::string peerUrl;
        bool isLearner = false;
    };
    using MemberList = std::map<std::uint64_t, ListedMember>;

    [[nodiscard]] Entry applyConfChange(const Log &log, const WireEntry &entry,
                                        const NewMemberResolver &resolveServer);

    std::map<std::uint64_t, NodeId> m_serversByMemberId;
    std::map<Term, Log> m_logsByTerm;
    MemberList m_founders;
    std::map<std::pair<Index, Term>, MemberList>
        m_membersAfterEntry; ///< after each entry that changes members
};

} // namespace flotilla
