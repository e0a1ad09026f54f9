#include "etcd/disk_state.h"

#include <QDir>
#include <QFile>

#include <string>
#include <utility>

namespace flotilla {

namespace {

enum class WalRecord : std::uint8_t { Entry = 2, HardState = 3 };

/// A number of 8 bytes, the lowest first.
std::uint64_t littleEndian(std::string_view bytes)
{
    std::uint64_t value = 0;
    for (std::size_t i = 8; i > 0; --i)
        value = value << 8U | static_cast<std::uint8_t>(bytes[i - 1]);
    return value;
}

/// Returns false if the entry does not follow those before it.
bool addEntry(DiskState &state, WireEntry entry)
{
    if (entry.index == 0 || entry.index > state.entries.size() + 1)
        return false;
    state.entries.resize(entry.index - 1); // a later entry of an index replaces all from there on
    state.entries.push_back(std::move(entry));
    return true;
}

bool takeRecord(DiskState &state, std::uint64_t type, std::string_view data)
{
    if (type == static_cast<std::uint64_t>(WalRecord::Entry)) {
        auto entry = readWireEntry(data);
        return std::holds_alternative<WireEntry>(entry)
               && addEntry(state, std::get<WireEntry>(std::move(entry)));
    }
    if (type != static_cast<std::uint64_t>(WalRecord::HardState))
        return true;
    WireFields fields(data);
    while (const auto field = fields.next())
        (field->number == 1   ? state.term
         : field->number == 2 ? state.vote
                              : state.commit) = field->value;
    return true;
}

/// Takes the records up to the first that is not whole.
bool takeFile(DiskState &state, std::string_view bytes)
{
    constexpr std::size_t kWord = 8;
    constexpr unsigned kLengthBits = 56;
    while (bytes.size() >= kWord) {
        const std::uint64_t word = littleEndian(bytes);
        const std::uint64_t length = word & ((std::uint64_t{1} << kLengthBits) - 1);
        const bool isPadded = (word >> 63U) != 0;
        const std::uint64_t padding = isPadded ? word >> kLengthBits & 7U : 0;
        bytes.remove_prefix(kWord);
        if (word == 0 || length + padding > bytes.size())
            return true;
        std::uint64_t type = 0;
        std::string_view data;
        WireFields fields(bytes.substr(0, length));
        while (const auto field = fields.next())
            if (field->number == 1)
                type = field->value;
            else if (field->number == 3)
                data = field->bytes;
        if (fields.misfit())
            return true; // it was being written
        if (!takeRecord(state, type, data))
            return false;
        bytes.remove_prefix(length + padding);
    }
    return true;
}

} // namespace

Result<DiskState> readDiskState(const QString &dataFolder)
{
    const QDir folder(dataFolder + QStringLiteral("/member/wal"));
    DiskState state;
    for (const QString &name :
         folder.entryList({QStringLiteral("*.wal")}, QDir::Files, QDir::Name)) {
        QFile file(folder.filePath(name));
        if (!file.open(QIODevice::ReadOnly))
            return Error{"cannot read \"" + file.fileName().toStdString()
                             + "\": " + file.errorString().toStdString(),
                         Fault::Environment};
        const uchar *bytes = file.size() == 0 ? nullptr : file.map(0, file.size());
        const std::string_view text(reinterpret_cast<const char *>(bytes),
                                    bytes ? static_cast<std::size_t>(file.size()) : 0);
        if (!takeFile(state, text))
            return Error{"cannot read the log in \"" + file.fileName().toStdString()
                             + "\": an entry does not follow the one before it",
                         Fault::Environment};
    }
    return state;
}

} // namespace flotilla
