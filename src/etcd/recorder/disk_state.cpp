#include "etcd/recorder/disk_state.h"

#include <QDir>
#include <QFile>
#include <QtEndian>

#include <utility>

namespace flotilla {

namespace {

enum class WalRecordType : std::uint8_t { Entry = 2, HardState = 3, Snapshot = 5 };

/// The state that is built up while a write-ahead log is read.
struct WalState : DiskState {
    /// The position of the most recently read snapshot record, until applySnapshot() applies it.
    /// That happens once the commit index reaches the snapshot, or when a new entry would otherwise
    /// leave a gap in the log.
    WireIndexAndTerm snapshot;

    /// Applies and clears `snapshot`. The log is kept if it already covers the snapshot's last
    /// entry, as it does when the member took the snapshot itself. Otherwise the snapshot came from
    /// a leader, and replaces the log.
    void applySnapshot()
    {
        const WireIndexAndTerm last = std::exchange(snapshot, {});
        const bool isInLog =
            last.index <= snapshotLastIncluded.index
            || (last.index <= lastIndex()
                && entries[last.index - snapshotLastIncluded.index - 1].term == last.term);
        if (isInLog)
            return;
        snapshotLastIncluded = last;
        entries.clear();
    }
};

/// Adds an entry to the log in `state`. Returns false if the entry would leave a gap, or lies
/// within the snapshot.
bool addEntry(WalState &state, WireEntry entry)
{
    if (entry.index > state.lastIndex() + 1)
        state.applySnapshot();
    if (entry.index <= state.snapshotLastIncluded.index || entry.index > state.lastIndex() + 1)
        return false;
    // An entry with an existing index replaces the old entry and all entries after it.
    state.entries.resize(entry.index - state.snapshotLastIncluded.index - 1);
    state.entries.push_back(std::move(entry));
    return true;
}

bool applyWalRecord(WalState &state, std::uint64_t type, std::string_view data)
{
    if (type == std::to_underlying(WalRecordType::Entry)) {
        auto entry = readWireEntry(data);
        return std::holds_alternative<WireEntry>(entry)
               && addEntry(state, std::get<WireEntry>(std::move(entry)));
    }
    WireFieldReader fields(data);
    if (type == std::to_underlying(WalRecordType::Snapshot)) {
        while (const auto field = fields.next())
            if (field->number <= 2)
                (field->number == 1 ? state.snapshot.index : state.snapshot.term) = field->value;
    } else if (type == std::to_underlying(WalRecordType::HardState)) {
        while (const auto field = fields.next())
            (field->number == 1   ? state.term
             : field->number == 2 ? state.vote
                                  : state.commit) = field->value;
    }
    if (state.snapshot.index <= state.commit)
        state.applySnapshot();
    return true;
}

/// Applies the records of one write-ahead log file, up to the first incomplete record. Returns
/// false if a log entry is invalid or out of sequence.
bool applyWalFile(WalState &state, std::string_view bytes)
{
    constexpr std::size_t kWord = 8;
    constexpr unsigned kLengthBits = 56;
    while (bytes.size() >= kWord) {
        const std::uint64_t word = qFromLittleEndian<quint64>(bytes.data());
        const std::uint64_t length = word & ((std::uint64_t{1} << kLengthBits) - 1);
        const bool isPadded = (word >> 63U) != 0;
        const std::uint64_t padding = isPadded ? word >> kLengthBits & 7U : 0;
        bytes.remove_prefix(kWord);
        if (word == 0 || length + padding > bytes.size())
            return true;
        std::uint64_t type = 0;
        std::string_view data;
        WireFieldReader fields(bytes.substr(0, length));
        while (const auto field = fields.next())
            if (field->number == 1)
                type = field->value;
            else if (field->number == 3)
                data = field->bytes;
        if (fields.decodeError())
            return true; // Assume that the record is only partly written.
        if (!applyWalRecord(state, type, data))
            return false;
        bytes.remove_prefix(length + padding);
    }
    return true;
}

} // namespace

Result<DiskState> readDiskState(const QString &dataFolder)
{
    const QDir folder(dataFolder + QStringLiteral("/member/wal"));
    WalState state;
    for (const QString &name :
         folder.entryList({QStringLiteral("*.wal")}, QDir::Files, QDir::Name)) {
        QFile file(folder.filePath(name));
        const bool isOpen = file.open(QIODevice::ReadOnly);
        const uchar *bytes = isOpen && file.size() != 0 ? file.map(0, file.size()) : nullptr;
        if (!isOpen || (!bytes && file.size() != 0))
            return Error{"cannot read \"" + file.fileName().toStdString()
                             + "\": " + file.errorString().toStdString(),
                         Fault::Environment};
        const std::string_view text(reinterpret_cast<const char *>(bytes),
                                    bytes ? static_cast<std::size_t>(file.size()) : 0);
        if (!applyWalFile(state, text))
            return Error{"cannot read the log in \"" + file.fileName().toStdString()
                             + "\": an entry does not follow the one before it",
                         Fault::Environment};
    }
    return DiskState(std::move(state));
}

} // namespace flotilla
