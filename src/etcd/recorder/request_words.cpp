#include "etcd/recorder/request_words.h"

#include "core/key_value.h"
#include "core/types.h"

#include <map>

namespace flotilla {

namespace {

/// The kinds of request whose contents are decoded. Each value is the request's field number in
/// etcd's InternalRaftRequest.
enum class RequestField : std::uint8_t { V2 = 2, Range = 3, Put = 4, Delete = 5, Txn = 6 };

const char *requestKindName(std::uint64_t field)
{
    static const std::map<std::uint64_t, const char *> kWords = {{7, "compaction"},
                                                                 {8, "lease grant"},
                                                                 {9, "lease revoke"},
                                                                 {10, "alarm"},
                                                                 {11, "lease checkpoint"},
                                                                 {1000, "auth enable"},
                                                                 {1011, "auth disable"},
                                                                 {1012, "authenticate"},
                                                                 {1013, "auth status"},
                                                                 {1100, "user add"},
                                                                 {1101, "user delete"},
                                                                 {1102, "user get"},
                                                                 {1103, "user password"},
                                                                 {1104, "user grant role"},
                                                                 {1105, "user revoke role"},
                                                                 {1106, "user list"},
                                                                 {1107, "role list"},
                                                                 {1200, "role add"},
                                                                 {1201, "role delete"},
                                                                 {1202, "role get"},
                                                                 {1203, "role grant permission"},
                                                                 {1204, "role revoke permission"},
                                                                 {1300, "cluster version"},
                                                                 {1301, "member attributes"},
                                                                 {1302, "downgrade"}};
    const auto found = kWords.find(field);
    return found == kWords.end() ? "request" : found->second;
}

/// Returns the fields of a protobuf message by field number. For a repeated field, the last
/// occurrence is kept. Stops at the first field that cannot be decoded.
std::map<std::uint64_t, WireField> wireFieldsByNumber(std::string_view bytes)
{
    std::map<std::uint64_t, WireField> byNumber;
    WireFieldReader fields(bytes);
    while (const auto field = fields.next())
        byNumber[field->number] = *field;
    return byNumber;
}

/// Returns the bytes of field `number`, or an empty view if the field is missing. The view points
/// into the buffer that `fields` was read from.
std::string_view fieldBytesView(const std::map<std::uint64_t, WireField> &fields,
                                std::uint64_t number)
{
    const auto found = fields.find(number);
    return found == fields.end() ? std::string_view() : found->second.bytes;
}

std::string fieldBytesCopy(const std::map<std::uint64_t, WireField> &fields, std::uint64_t number)
{
    return std::string(fieldBytesView(fields, number));
}

std::string putWords(std::string_view bytes)
{
    const auto put = wireFieldsByNumber(bytes);
    return callText({Call::Kind::Put, fieldBytesCopy(put, 1), fieldBytesCopy(put, 2), {}});
}

/// Describes an etcd v2 request, such as "PUT /0/version". Members of some etcd versions still use
/// v2 requests to publish information about themselves.
std::string v2RequestWords(const std::map<std::uint64_t, WireField> &request)
{
    return fieldBytesCopy(request, 2) + ' ' + fieldBytesCopy(request, 3);
}

/// Describes an encoded etcd transaction. Returns a `cas` command if the transaction is just a
/// compare-and-swap: it checks that a key has a given value or has version 0 (does not exist), and
/// then puts that key. Returns "txn" for other transactions.
std::string txnWords(std::string_view bytes)
{
    constexpr std::uint64_t kValue = 3; // The comparison target VALUE in etcd's protocol.
    std::size_t parts = 0;
    WireFieldReader counted(bytes);
    while (counted.next())
        ++parts;
    const auto txn = wireFieldsByNumber(bytes);
    const auto compare = wireFieldsByNumber(fieldBytesView(txn, 1));
    const auto then = wireFieldsByNumber(fieldBytesView(txn, 2));
    const bool isEqual = !compare.contains(1) || compare.at(1).value == 0;
    const std::uint64_t target = compare.contains(2) ? compare.at(2).value : 0;
    const bool isNew = target == 0 && (!compare.contains(4) || compare.at(4).value == 0);
    if (parts != 2 || !txn.contains(1) || !txn.contains(2) || !then.contains(2) || !isEqual
        || (target != kValue && !isNew))
        return "txn";
    const auto put = wireFieldsByNumber(then.at(2).bytes);
    if (fieldBytesCopy(put, 1) != fieldBytesCopy(compare, 3))
        return "txn";
    return callText({Call::Kind::Cas, fieldBytesCopy(put, 1), fieldBytesCopy(put, 2),
                     fieldBytesCopy(compare, 7)});
}

/// Shortens a command of more than 4096 bytes to that length. The shortened text ends with the
/// original size.
std::string truncatedCommand(std::string text)
{
    constexpr std::size_t kMostTextBytes = 4096;
    if (text.size() <= kMostTextBytes)
        return text;
    const std::string more = " .. (" + std::to_string(text.size()) + " bytes)";
    text.resize(kMostTextBytes - more.size());
    return text + more;
}

} // namespace

std::string requestWords(std::string_view data)
{
    const auto fields = wireFieldsByNumber(data);
    // A v2 request that is not wrapped in an InternalRaftRequest.
    if (fieldBytesCopy(fields, 3).starts_with('/'))
        return truncatedCommand(v2RequestWords(fields));
    for (const auto &[number, field] : fields) {
        if (!field.isBytes || number == 100) // Field 100 is the request's header.
            continue;
        const std::string_view bytes = field.bytes;
        switch (static_cast<RequestField>(number)) {
        case RequestField::V2:
            return truncatedCommand(v2RequestWords(wireFieldsByNumber(bytes)));
        case RequestField::Range:
            return truncatedCommand(
                callText({Call::Kind::Get, fieldBytesCopy(wireFieldsByNumber(bytes), 1), {}, {}}));
        case RequestField::Put:
            return truncatedCommand(putWords(bytes));
        case RequestField::Delete:
            return truncatedCommand("delete " + fieldBytesCopy(wireFieldsByNumber(bytes), 1));
        case RequestField::Txn:
            return truncatedCommand(txnWords(bytes));
        }
        return requestKindName(number);
    }
    return "request";
}

Entry toLogEntry(const WireEntry &entry)
{
    static const char *const kChanges[] = {"member add", "member remove", "member update",
                                           "member add as learner"};
    if (entry.data.empty() && entry.type == 0)
        return {{entry.term}, nullptr}; // The no-op entry of a new leader.
    if (entry.type == 0)
        return {{entry.term}, makeCommand(requestWords(entry.data))};
    if (entry.type == 2)
        return {{entry.term}, makeCommand("members")};
    const auto change = wireFieldsByNumber(entry.data);
    const std::uint64_t kind = change.contains(2) ? change.at(2).value : 0;
    return {{entry.term}, makeCommand(kind < std::size(kChanges) ? kChanges[kind] : "members")};
}

} // namespace flotilla
