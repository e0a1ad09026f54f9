#include "servers/sqlite/member_list.h"

#include "core/hash.h"

#include <algorithm>

namespace flotilla {
namespace {

constexpr std::string_view kVoterPrefix = "voter ";
constexpr std::string_view kNonVoterPrefix = "server ";
constexpr std::string_view kClusterPrefix = "cluster ";
constexpr std::string_view kChecksumPrefix = "# checksum ";

std::string checksumLine(std::string_view lines)
{
    return std::string(kChecksumPrefix) + std::to_string(hashOf(lines)) + '\n';
}

} // namespace

MemberList MemberList::of(const QString &cluster, const Names &names, NodeSet voters)
{
    MemberList list{cluster, {}};
    for (const NodeId id : names.serverIds())
        list.servers.push_back({names.of(id), voters.contains(id)});
    return list;
}

std::optional<MemberList> MemberList::parse(std::string_view bytes)
{
    const std::size_t end = bytes.rfind(kChecksumPrefix);
    if (end == std::string::npos || bytes.substr(end) != checksumLine(bytes.substr(0, end)))
        return std::nullopt;
    MemberList list;
    std::string_view rest = bytes.substr(0, end);
    while (!rest.empty()) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        if (line.starts_with(kClusterPrefix))
            list.cluster = QString::fromStdString(std::string(line.substr(kClusterPrefix.size())));
        else if (line.starts_with(kVoterPrefix))
            list.servers.push_back({std::string(line.substr(kVoterPrefix.size())), true});
        else if (line.starts_with(kNonVoterPrefix))
            list.servers.push_back({std::string(line.substr(kNonVoterPrefix.size())), false});
    }
    return list;
}

std::string MemberList::text() const
{
    std::string lines = "# The servers of this run. Flotilla reads this file to resume the run.\n";
    ((lines += kClusterPrefix) += cluster.toStdString()) += '\n';
    for (const Member &server : servers)
        ((lines += server.isInitialVoter ? kVoterPrefix : kNonVoterPrefix) += server.name) += '\n';
    return lines + checksumLine(lines);
}

} // namespace flotilla
