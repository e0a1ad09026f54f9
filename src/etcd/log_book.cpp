#include "etcd/log_book.h"

#include "etcd/request_words.h"
#include "model/names.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::uint64_t kConfChangeEntry = 1;

/// The data of an entry that changes members.
struct ConfChange {
    enum class Kind : std::uint8_t { Add, Remove, Update, AddLearner };

    explicit ConfChange(std::string_view data)
    {
        WireFields fields(data);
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
    LogBook::Identity member;
    bool promotes = false;
};

} // namespace

LogBook::LogBook(const std::vector<Identity> &founders)
{
    for (const Identity &founder : founders) {
        m_servers[founder.id] = Names::serverId(m_founders.size());
        m_founders[founder.id] = {founder.peerUrl, false};
    }
}

const Log *LogBook::logOfTerm(Term term) const
{
    const auto found = m_logs.find(term);
    return found == m_logs.end() ? nullptr : &found->second;
}

std::optional<Log> LogBook::logUpTo(WireSnapshot last) const
{
    if (last.index == 0)
        return Log();
    const Log *log = logOfTerm({last.term});
    if (log == nullptr || !log->has(indexOf(last.index)))
        return std::nullopt;
    return log->prefix(indexOf(last.index));
}

bool LogBook::add(WireSnapshot before, const std::vector<WireEntry> &entries, const Place &place)
{
    for (const WireEntry &entry : entries) {
        if (logOfTerm({entry.term}) == nullptr) {
            const auto earlier = logUpTo(before);
            if (!earlier)
                return false;
            m_logs[{entry.term}] = *earlier;
        }
        Log &log = m_logs[{entry.term}];
        if (log.lastIndex() < indexOf(before.index))
            return false;
        if (log.lastIndex() == indexOf(before.index))
            log.append(entry.type == kConfChangeEntry ? change(log, entry, place)
                                                      : flotilla::entryOf(entry));
        before = {entry.index, entry.term};
    }
    return true;
}

Entry LogBook::entryOf(const WireEntry &entry) const
{
    const Log *log = entry.type == kConfChangeEntry ? logOfTerm({entry.term}) : nullptr;
    return log != nullptr && log->has(indexOf(entry.index)) ? log->at(indexOf(entry.index))
                                                            : flotilla::entryOf(entry);
}

/// etcd checks a change when it applies it. One that it refuses then stays in the log, without an effect. The same
/// holds here for the first entries, which add the founders.
Entry LogBook::change(const Log &log, const WireEntry &entry, const Place &place)
{
    const auto last = log.members();
    MemberList members = last ? m_lists.at({last->index, log.termAt(last->index)}) : m_founders;
    const ConfChange wanted(entry.data);
    const std::uint64_t id = wanted.member.id;
    const bool isLearner = wanted.kind == ConfChange::Kind::AddLearner;
    const bool isAddable = std::ranges::none_of(members, [&](const auto &other) {
        return other.first == id || other.second.peerUrl == wanted.member.peerUrl
               || (isLearner && other.second.isLearner); // a cluster has one learner at most
    });
    if (wanted.kind == ConfChange::Kind::Remove && members.contains(id)) {
        members.erase(id);
    } else if (wanted.promotes && members.contains(id) && members[id].isLearner) {
        members[id].isLearner = false;
    } else if ((wanted.kind == ConfChange::Kind::Add || isLearner) && !wanted.promotes
               && isAddable) {
        const auto server = m_servers.contains(id) ? m_servers[id] : place(wanted.member);
        if (!server)
            return flotilla::entryOf(entry);
        m_servers[id] = *server;
        members[id] = {wanted.member.peerUrl, isLearner};
    } else {
        return flotilla::entryOf(entry);
    }
    Configuration configuration;
    for (const auto &[each, listed] : members)
        (listed.isLearner ? configuration.learners : configuration.voters)
            .insert(m_servers.at(each));
    m_lists[{indexOf(entry.index), {entry.term}}] = std::move(members);
    return {{entry.term}, makeCommand(configuration)};
}

} // namespace flotilla
