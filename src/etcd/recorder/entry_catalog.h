#pragma once

#include "core/log.h"
#include "etcd/proxy/wire_message.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// Collects the log entries seen in messages and on disks, and the members that those entries add.
///
/// For each term, the catalog keeps the known part of the leader's log. These logs supply the
/// entries that a snapshot has replaced. They are also needed to convert membership changes: an
/// etcd entry adds or removes one member, while a Flotilla entry holds the whole configuration.
class EntryCatalog {
public:
    /// A member's identity in etcd. A server that is removed and added again gets a new id.
    struct Identity {
        std::uint64_t id = 0;
        std::string peerUrl;
    };
    /// Returns the Flotilla server for a newly added member, or nothing if no server can be
    /// created.
    using NewMemberResolver = std::function<std::optional<NodeId>(const Identity &)>;

    /// Creates a catalog for a cluster whose initial members are `founders`, in the order of their
    /// server ids.
    explicit EntryCatalog(const std::vector<Identity> &founders = {});

    /// Adds `entries`, which follow the entry `before` in the log. Returns false if an entry cannot
    /// be stored because the log before it is not known.
    bool add(WireIndexAndTerm before, const std::vector<WireEntry> &entries,
             const NewMemberResolver &resolveServer);
    /// Converts an etcd entry to a Flotilla entry. A membership change gets its full configuration
    /// if add() has stored the entry and applied the change; see applyConfChange().
    [[nodiscard]] Entry toLogEntry(const WireEntry &entry) const;
    /// Returns the whole log up to and including the entry `last`, or nothing if that entry is not
    /// known.
    [[nodiscard]] std::optional<Log> logUpTo(WireIndexAndTerm last) const;
    /// Returns the known part of the log of the leader of `term`, or nullptr if no entry of that
    /// term is known.
    [[nodiscard]] const Log *leaderLogOfTerm(Term term) const;
    /// Returns the server for each etcd member id that the catalog knows, even a removed one.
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
    /// The member list after each entry that changes the membership, by the entry's index and term.
    std::map<std::pair<Index, Term>, MemberList> m_membersAfterEntry;
};

} // namespace flotilla
