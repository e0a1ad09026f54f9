#include "etcd/recorder/entry_catalog.h"

#include "etcd/recorder/request_words.h"
#include "model/names.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::uint64_t kConfChangeEntry = 1;

/// The decoded data of an etcd entry that changes the membership.
struct ConfChange {
    enum class Kind : std::uint8_t { Add, Remove, Update, AddLearner };

    explicit ConfChange(std::string_view data)
    {
        WireFieldReader fields(data);
        while (const auto field = fields.next()) {
            if (field->number == 2) {
                kind = static_cast<Kind>(field->value);
            } else if (field->number == 3) {
                member.id = field->value;
            } else if (field->number == 4) {
                const auto context =
                    QJsonDocument::fromJson(QByteArrayView(field->bytes).toByteArray());
                member.peerUrl = context[u"peerURLs"][0].toString().toStdString();
                promotes = context[u"isPromote"].toBool();
            }
        }
    }

    Kind kind = Kind::Add;
    EntryCatalog::Identity member;
    bool promotes = false;
};

} // namespace

EntryCatalog::EntryCatalog(const std::vector<Identity> &founders)
{
    for (const Identity &founder : founders) {
        m_serversByMemberId[founder.id] = Names::serverId(m_founders.size());
        m_founders[founder.id] = {founder.peerUrl, false};
    }
}

const Log *EntryCatalog::leaderLogOfTerm(Term term) const
{
    const auto found = m_logsByTerm.find(term);
    return found == m_logsByTerm.end() ? nullptr : &found->second;
}

std::optional<Log> EntryCatalog::logUpTo(WireIndexAndTerm last) const
{
    if (last.index == 0)
        return Log();
    const Log *log = leaderLogOfTerm({last.term});
    if (log == nullptr || !log->has(toIndex(last.index)))
        return std::nullopt;
    return log->prefix(toIndex(last.index));
}

bool EntryCatalog::add(WireIndexAndTerm before, const std::vector<WireEntry> &entries,
                       const NewMemberResolver &resolveServer)
{
    for (const WireEntry &entry : entries) {
        if (leaderLogOfTerm({entry.term}) == nullptr) {
            const auto earlier = logUpTo(before);
            if (!earlier)
                return false;
            m_logsByTerm[{entry.term}] = *earlier;
        }
        Log &log = m_logsByTerm[{entry.term}];
        if (log.lastIndex() < toIndex(before.index))
            return false;
        if (log.lastIndex() == toIndex(before.index))
            log.append(entry.type == kConfChangeEntry ? applyConfChange(log, entry, resolveServer)
                                                      : flotilla::toLogEntry(entry));
        before = {entry.index, entry.term};
    }
    return true;
}

Entry EntryCatalog::toLogEntry(const WireEntry &entry) const
{
    const Log *log = entry.type == kConfChangeEntry ? leaderLogOfTerm({entry.term}) : nullptr;
    return log != nullptr && log->has(toIndex(entry.index)) ? log->at(toIndex(entry.index))
                                                            : flotilla::toLogEntry(entry);
}

/// Applies the membership change in `entry` to the member list at the end of `log`, and returns an
/// entry with the resulting configuration.
///
/// The entry has no configuration if the voters and learners stay the same. For example, the log's
/// first entries add the initial members, which the list already has. The log can also contain
/// invalid changes, because etcd rejects some only when applying them. A new member is ignored if
/// `resolveServer` has no server for it.
Entry EntryCatalog::applyConfChange(const Log &log, const WireEntry &entry,
                                    const NewMemberResolver &resolveServer)
{
    const auto last = log.members();
    MemberList members =
        last ? m_membersAfterEntry.at({last->index, log.termAt(last->index)}) : m_founders;
    const ConfChange wanted(entry.data);
    const std::uint64_t id = wanted.member.id;
    const bool isLearner = wanted.kind == ConfChange::Kind::AddLearner;
    const bool isAddable = std::ranges::none_of(members, [&](const auto &other) {
        return other.first == id || other.second.peerUrl == wanted.member.peerUrl
               || (isLearner && other.second.isLearner); // By default, etcd allows one learner.
    });
    if (wanted.kind == ConfChange::Kind::Remove && members.contains(id)) {
        members.erase(id);
    } else if (wanted.promotes && members.contains(id) && members[id].isLearner) {
        members[id].isLearner = false;
    } else if ((wanted.kind == ConfChange::Kind::Add || isLearner) && !wanted.promotes
               && isAddable) {
        const auto server = m_serversByMemberId.contains(id) ? m_serversByMemberId[id]
                                                             : resolveServer(wanted.member);
        if (!server)
            return flotilla::toLogEntry(entry);
        m_serversByMemberId[id] = *server;
        members[id] = {wanted.member.peerUrl, isLearner};
    } else {
        return flotilla::toLogEntry(entry);
    }
    Configuration configuration;
    for (const auto &[each, listed] : members)
        (listed.isLearner ? configuration.learners : configuration.voters)
            .insert(m_serversByMemberId.at(each));
    m_membersAfterEntry[{toIndex(entry.index), {entry.term}}] = std::move(members);
    return {{entry.term}, makeCommand(configuration)};
}

} // namespace flotilla
