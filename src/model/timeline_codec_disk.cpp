#include "model/timeline_codec.h"

#include <utility>

namespace flotilla::timeline {

namespace {

// The flags in the first byte of an encoded DiskRef.
constexpr unsigned kHasDisk = 1;
constexpr unsigned kDiskIsBlocking = 2;
constexpr unsigned kDiskIsSaving = 4;
constexpr unsigned kDiskIsWiped = 8;

void writeDiskContent(ByteWriter &out, const DiskContent &content)
{
    out.number(content.currentTerm.value);
    out.byte(content.votedFor.value_or(NodeId{}).value);
    out.number(content.lastIndex.value);
    out.number(content.snapshotIndex.value);
}

DiskContent readDiskContent(ByteReader &in)
{
    DiskContent content;
    content.currentTerm = {in.number()};
    if (const NodeId vote{in.byte()}; vote != NodeId{})
        content.votedFor = vote;
    content.lastIndex = {in.small()};
    content.snapshotIndex = {in.small()};
    return content;
}

} // namespace

void writeDisk(ByteWriter &out, const DiskRef &disk, Instant now)
{
    out.need(kMostBytesOfOne);
    if (!disk)
        return out.byte(0);
    const DiskOptions &options = disk->options;
    out.byte(static_cast<std::uint8_t>(kHasDisk | (options.blocking ? kDiskIsBlocking : 0)
                                       | (disk->save ? kDiskIsSaving : 0)
                                       | (disk->damage.isWiped ? kDiskIsWiped : 0)));
    for (const Duration time : {options.delayMin, options.delayMax, options.flush})
        out.signedNumber(time.micros);
    writeDiskContent(out, disk->saved);
    writeDiskContent(out, disk->flushed);
    if (disk->save) {
        writeInstant(out, disk->save->begin, now);
        writeInstant(out, disk->save->end, now);
        writeDiskContent(out, disk->save->content);
    }
    writeInstant(out, disk->nextFlush, now);
    out.number(disk->damage.lostEntries);
    out.number(disk->damage.unreadable.value);
    out.number(disk->waiting.size());
    for (const HeldMessages &held : disk->waiting) {
        out.need(kMostBytesOfOne);
        out.byte(held.to.value);
        out.byte(static_cast<std::uint8_t>(held.type));
        out.number(held.count);
        out.number(held.matchIndex.value);
        writeInstant(out, held.since, now);
    }
}

DiskRef readDisk(ByteReader &in, Instant now)
{
    const std::uint8_t head = in.byte();
    if (head == 0)
        return {};
    DiskView disk;
    disk.options.blocking = (head & kDiskIsBlocking) != 0;
    for (Duration *time : {&disk.options.delayMin, &disk.options.delayMax, &disk.options.flush})
        time->micros = in.signedNumber();
    disk.saved = readDiskContent(in);
    disk.flushed = readDiskContent(in);
    if ((head & kDiskIsSaving) != 0)
        disk.save = {readInstant(in, now), readInstant(in, now), readDiskContent(in)};
    disk.nextFlush = readInstant(in, now);
    disk.damage = {(head & kDiskIsWiped) != 0, in.small(), Index{in.small()}};
    disk.waiting.resize(in.small());
    for (HeldMessages &held : disk.waiting)
        held = {NodeId{in.byte()}, static_cast<HeldMessages::Type>(in.byte()), in.small(),
                Index{in.small()}, readInstant(in, now)};
    return DiskRef(std::move(disk));
}

} // namespace flotilla::timeline
