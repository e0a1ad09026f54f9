#include "etcd/proxy/wire_message.h"

#include <limits>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

/// Reads the fields of a protobuf message or submessage, and checks their types. Reading stops at
/// the first invalid field.
class CheckedFieldReader {
public:
    CheckedFieldReader(std::string_view bytes, std::size_t offset) : m_fields(bytes, offset) {}

    [[nodiscard]] bool next()
    {
        if (m_decodeError)
            return false;
        const auto field = m_fields.next();
        m_decodeError = m_fields.decodeError();
        if (field)
            m_field = *field;
        return field.has_value();
    }
    [[nodiscard]] const WireField &field() const { return m_field; }
    void readValue(std::uint64_t &value)
    {
        if (m_field.isBytes)
            fail("must be a number");
        value = m_field.value;
    }
    void readValue(bool &value)
    {
        std::uint64_t number = 0;
        readValue(number);
        if (number > 1)
            fail("must be 0 or 1");
        value = number == 1;
    }
    void readValue(std::string &value)
    {
        if (!m_field.isBytes)
            fail("must be bytes");
        value = m_field.bytes;
    }
    void fail(const std::string &why)
    {
        if (!m_decodeError)
            m_decodeError = {m_field.at, "field " + std::to_string(m_field.number) + " " + why};
    }
    /// Returns the submessage that was decoded from the current field. If decoding failed, keeps
    /// the error and returns an empty value.
    template <typename Part>
    [[nodiscard]] Part part(std::variant<Part, DecodeError> read)
    {
        if (auto *part = std::get_if<Part>(&read); part && m_field.isBytes)
            return std::move(*part);
        if (!m_field.isBytes)
            fail("must be bytes");
        else
            m_decodeError = std::get<DecodeError>(read);
        return {};
    }
    template <typename Part>
    [[nodiscard]] std::variant<Part, DecodeError> result(Part part)
    {
        if (m_decodeError)
            return *m_decodeError;
        return part;
    }

private:
    WireFieldReader m_fields;
    WireField m_field;
    std::optional<DecodeError> m_decodeError;
};

std::variant<WireIndexAndTerm, DecodeError> readSnapshotMetadata(const WireField &from)
{
    WireIndexAndTerm snapshot;
    CheckedFieldReader part(from.bytes, from.payloadOffset);
    while (part.next())
        switch (part.field().number) {
        case 1: // Skip conf_state, the member list, because the log has the same information.
            break;
        case 2:
            part.readValue(snapshot.index);
            break;
        case 3:
            part.readValue(snapshot.term);
            break;
        default:
            part.fail("of a snapshot's metadata is unknown");
        }
    return part.result(snapshot);
}

std::variant<WireIndexAndTerm, DecodeError> readSnapshot(const WireField &from)
{
    WireIndexAndTerm snapshot;
    CheckedFieldReader part(from.bytes, from.payloadOffset);
    while (part.next())
        if (part.field().number == 2)
            snapshot = part.part(readSnapshotMetadata(part.field()));
        else if (part.field().number != 1) // Field 1 is the snapshot's data, which is skipped.
            part.fail("of a snapshot is unknown");
    return part.result(snapshot);
}

} // namespace

const char *wireTypeName(WireType type)
{
    static constexpr std::pair<WireType, const char *> kNames[] = {
        {WireType::Prop, "MsgProp"},
        {WireType::App, "MsgApp"},
        {WireType::AppResp, "MsgAppResp"},
        {WireType::Vote, "MsgVote"},
        {WireType::VoteResp, "MsgVoteResp"},
        {WireType::Snap, "MsgSnap"},
        {WireType::Heartbeat, "MsgHeartbeat"},
        {WireType::HeartbeatResp, "MsgHeartbeatResp"},
        {WireType::TransferLeader, "MsgTransferLeader"},
        {WireType::TimeoutNow, "MsgTimeoutNow"},
        {WireType::ReadIndex, "MsgReadIndex"},
        {WireType::ReadIndexResp, "MsgReadIndexResp"},
        {WireType::PreVote, "MsgPreVote"},
        {WireType::PreVoteResp, "MsgPreVoteResp"}};
    for (const auto &[known, name] : kNames)
        if (type == known)
            return name;
    return "";
}

std::variant<WireEntry, DecodeError> readWireEntry(std::string_view bytes, std::size_t offset)
{
    WireEntry entry;
    CheckedFieldReader part(bytes, offset);
    while (part.next())
        switch (part.field().number) {
        case 1:
            part.readValue(entry.type);
            if (entry.type > 2)
                part.fail("is " + std::to_string(entry.type) + ", an unknown type of entry");
            break;
        case 2:
            part.readValue(entry.term);
            break;
        case 3:
            part.readValue(entry.index);
            break;
        case 4:
            part.readValue(entry.data);
            break;
        default:
            part.fail("of an entry is unknown");
        }
    return part.result(std::move(entry));
}

std::variant<WireMessage, DecodeError> readWireMessage(std::string_view bytes, std::size_t offset)
{
    WireMessage message;
    CheckedFieldReader part(bytes, offset);
    std::uint64_t type = 0; // etcd never sends type 0, so 0 means that the type is missing.
    while (part.next())
        switch (part.field().number) {
        case 1:
            part.readValue(type);
            if (type > std::numeric_limits<std::uint8_t>::max()
                || *wireTypeName(static_cast<WireType>(type)) == '\0')
                part.fail("is " + std::to_string(type) + ", an unknown type of message");
            message.type = static_cast<WireType>(type);
            break;
        case 2:
            part.readValue(message.to);
            break;
        case 3:
            part.readValue(message.from);
            break;
        case 4:
            part.readValue(message.term);
            break;
        case 5:
            part.readValue(message.logTerm);
            break;
        case 6:
            part.readValue(message.index);
            break;
        case 7:
            message.entries.push_back(
                part.part(readWireEntry(part.field().bytes, part.field().payloadOffset)));
            break;
        case 8:
            part.readValue(message.commit);
            break;
        case 9:
            message.snapshot = part.part(readSnapshot(part.field()));
            break;
        case 10:
            part.readValue(message.reject);
            break;
        case 11:
            part.readValue(message.rejectHint);
            break;
        case 12:
            part.readValue(message.context);
            break;
        case 13: // Fields 13 (vote) and 14 (responses) are internal to a member, and are skipped.
        case 14:
            break;
        default:
            part.fail("of a message is unknown");
        }
    auto read = part.result(std::move(message));
    if (type == 0 && std::holds_alternative<WireMessage>(read))
        return DecodeError{offset, "a message without a type"};
    return read;
}

std::string encodeForWire(const WireEntry &entry)
{
    std::string out;
    appendField(out, 1, entry.type);
    appendField(out, 2, entry.term);
    appendField(out, 3, entry.index);
    if (!entry.data.empty())
        appendField(out, 4, entry.data);
    return out;
}

std::string encodeForWire(const WireMessage &message)
{
    std::string out;
    appendField(out, 1, static_cast<std::uint64_t>(message.type));
    appendField(out, 2, message.to);
    appendField(out, 3, message.from);
    appendField(out, 4, message.term);
    appendField(out, 5, message.logTerm);
    appendField(out, 6, message.index);
    for (const WireEntry &entry : message.entries)
        appendField(out, 7, encodeForWire(entry));
    appendField(out, 8, message.commit);
    if (message.snapshot != WireIndexAndTerm{}) {
        std::string metadata;
        appendField(metadata, 2, message.snapshot.index);
        appendField(metadata, 3, message.snapshot.term);
        std::string snapshot;
        appendField(snapshot, 2, metadata);
        appendField(out, 9, snapshot);
    }
    appendField(out, 10, std::uint64_t{message.reject});
    appendField(out, 11, message.rejectHint);
    if (!message.context.empty())
        appendField(out, 12, message.context);
    return out;
}

} // namespace flotilla
