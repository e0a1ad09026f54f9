#pragma once

#include "explain/message_words.h"
#include "model/event.h"
#include "model/feed_line.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace flotilla {

/// Tells events in plain words. It has to see all events of a run in order, since what is worth
/// telling is what changed.
class Words {
public:
    void begin(const TraceHeader &header);
    /// None for an event that another one tells better.
    [[nodiscard]] std::optional<FeedLine> describe(const Event &event, const Names &names);

private:
    struct Known {
        Status status;
        NodeSet votesGranted;            ///< in its last candidacy
        Configuration members;           ///< that it acts on
        std::optional<NodeId> following; ///< the leader it heard in this term
        DiskRef disk = {};
    };
    struct Said {
        FeedKind kind;
        std::string text;
    };
    using Line = std::optional<Said>;

    Line sayOf(const Event &event);
    Line say(const what::Timeout &);
    Line say(const what::Send &send);
    Line say(const what::Receive &receive);
    Line say(const what::BecomeLeader &);
    Line say(const what::Propose &propose);
    Line say(const what::Commit &commit);
    Line say(const what::Apply &apply);
    Line say(const what::Persisted &);
    Line say(const what::Crash &);
    Line say(const what::Restart &);
    Line say(const what::Create &);
    Line say(const what::Pause &);
    Line say(const what::Resume &);
    Line say(const what::Drop &drop);
    Line say(const what::Dup &dup);
    Line say(const what::Ledger &ledger);
    Line say(const what::Invoke &);
    Line say(const what::Return &answer);
    Line say(const what::Violated &violated);
    Line say(const what::Inject &);
    Line say(const what::Act &act);
    Line say(const what::Remark &remark);
    Line say(const what::PreTimeout &);
    Line say(const what::StepDown &stepDown);
    Line say(const what::GiveUpChange &givenUp);
    Line say(const what::Compact &compact);

    Line hear(const what::Receive &receive, const RequestVote &request);
    Line hear(const what::Receive &receive, const RequestVoteReply &reply);
    Line hear(const what::Receive &receive, const AppendEntries &request);
    Line hear(const what::Receive &receive, const AppendEntriesReply &reply);
    Line hear(const what::Receive &receive, const ClientRequest &request);
    Line hear(const what::Receive &receive, const ClientReply &reply);
    Line hear(const what::Receive &receive, const TimeoutNow &);
    Line hear(const what::Receive &receive, const InstallSnapshot &chunk);
    Line hear(const what::Receive &receive, const InstallSnapshotReply &reply);
    /// What it heard, and that it follows another leader now if it does.
    Line follow(const what::Receive &receive, Line heard);
    Line hearLeader(const what::Receive &receive, const AppendEntries &request);
    Line hearNewerTerm(const Message &message);
    [[nodiscard]] std::string staleTerm(const what::Receive &receive) const;
    [[nodiscard]] std::string alreadyVoted(const std::string &candidate,
                                           const std::string &term) const;
    [[nodiscard]] std::string mismatch(Verdict verdict, const AppendEntries &request) const;
    void remember(const Event &event);
    /// Returns nullptr if no configuration of that term is known.
    [[nodiscard]] const Configuration *configurationAt(Term term, Index index) const;
    /// Returns the configuration that this event's server acts on.
    [[nodiscard]] Configuration ownMembers() const;
    /// Returns "3 of 5", counted against that.
    [[nodiscard]] std::string countWords(NodeSet some) const;

    // words_disk.cpp
    Line say(const what::SaveBegin &begin);
    Line say(const what::SaveEnd &end);
    Line say(const what::Flush &flush);
    Line say(const what::DiskChange &change);
    Line say(const what::PowerFailure &failure);
    Line say(const what::Damage &damage);
    Line say(const what::RestartRefused &refused);

    // words_etcd.cpp
    /// Returns true, and sets the line, for an event that means something else with etcd.
    bool sayOfEtcd(const Event &event, Line &said);
    void rememberEtcdVoters(const Event &event);

    [[nodiscard]] const std::string &name(NodeId id) const { return m_names->of(id); }

    NodeSet m_voters; ///< of etcd
    bool m_isEtcd = false;
    std::map<Index, NodeSet> m_proposedVoters; ///< of etcd: they count once they are committed
    /// The configuration in force from an entry on, up to the end of that entry's term. By Log
    /// Matching (§5.3), the last entry of a server's log tells its configuration.
    std::map<std::pair<Term, Index>, Configuration> m_configurations;
    std::array<Known, kMaxServers> m_known{};

    // During a describe() only.
    const Names *m_names = nullptr;
    NodeId m_node;
    const Status *m_now = nullptr;    ///< null for clients
    const Status *m_before = nullptr; ///< that server's, after its event before; never null
};

} // namespace flotilla
