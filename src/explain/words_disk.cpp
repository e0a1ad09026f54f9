#include "explain/words.h"

#include "explain/disk_facts.h"
#include "model/text/phrases.h"

#include <vector>

namespace flotilla {

std::string diskEntriesWords(Index first, Index last)
{
    return first == last ? phrase("Words", "entry %1").arg(numeral(first))
                         : phrase("Words", "entries %1 to %2").arg(numeral(first), numeral(last));
}

std::string newContentWords(const DiskContent &old, const DiskContent &now)
{
    std::vector<std::string> parts;
    if (now.currentTerm != old.currentTerm)
        parts.push_back(phrase("Words", "term %1").arg(numeral(now.currentTerm)));
    if (now.votedFor && (now.currentTerm != old.currentTerm || now.votedFor != old.votedFor))
        parts.emplace_back(phrase("Words", "its vote"));
    if (now.snapshotIndex != old.snapshotIndex)
        parts.emplace_back(phrase("Words", "its snapshot"));
    if (now.lastIndex > old.lastIndex)
        parts.push_back(diskEntriesWords(old.lastIndex.next(), now.lastIndex));
    if (parts.empty())
        return phrase("Words", "its state");
    return listWords(parts);
}

std::string fileDamageWords(const FileDamage &damage)
{
    if (damage.isWiped)
        return phrase("Words", "its file is gone");
    if (damage.unreadable != Index{})
        return phrase("Words", "entry %1 of its file is unreadable")
            .arg(numeral(damage.unreadable));
    if (damage.lostEntries == 1)
        return phrase("Words", "its file lacks its last entry");
    return phrase("Words", "its file lacks its last %1 entries")
        .arg(std::to_string(damage.lostEntries));
}

namespace {

std::uint32_t heldMessageCount(const DiskRef &disk)
{
    std::uint32_t count = 0;
    if (disk)
        for (const HeldMessages &held : disk->waiting)
            count += held.count;
    return count;
}

} // namespace

Words::Line Words::say(const what::SaveBegin &begin)
{
    if (!begin.disk || !begin.disk->save)
        return std::nullopt;
    const std::string content = newContentWords(begin.disk->saved, begin.disk->save->content);
    return Said{FeedKind::Replication,
                (begin.disk->isBlocked()
                     ? phrase("Words", "begins to save %1, and handles nothing meanwhile")
                     : phrase("Words", "begins to save %1"))
                    .arg(content)};
}

Words::Line Words::say(const what::SaveEnd &end)
{
    const DiskRef &before = m_known[m_node.value].disk;
    const DiskView *after = end.disk.operator->();
    if (!before || (!after && !before->save))
        return std::nullopt;
    const std::string content =
        newContentWords(before->saved, after ? after->saved : before->save->content);
    return Said{before->save ? FeedKind::Replication : FeedKind::Confirmation,
                (end.disk && end.disk->options.hasCache()
                     ? phrase("Words", "has saved %1 to the cache")
                     : phrase("Words", "has saved %1"))
                    .arg(content)};
}

Words::Line Words::say(const what::Flush &)
{
    const DiskRef &before = m_known[m_node.value].disk;
    if (!before)
        return std::nullopt;
    return Said{FeedKind::Replication, phrase("Words", "flushes %1 to the disk")
                                           .arg(newContentWords(before->flushed, before->saved))};
}

/// Returns a line for the event list only if more messages now wait for a save than before. Other
/// changes of the disk get no line here, because the events that cause them have their own lines.
Words::Line Words::say(const what::DiskChange &change)
{
    if (heldMessageCount(change.disk) <= heldMessageCount(m_known[m_node.value].disk))
        return std::nullopt;
    return Said{FeedKind::Heartbeat,
                phrase("Words", "holds a message back until its state is saved")};
}

Words::Line Words::say(const what::PowerFailure &failure)
{
    std::vector<std::string> lost;
    if (failure.lostTerm != Term{})
        lost.push_back(phrase("Words", "term %1").arg(numeral(failure.lostTerm)));
    if (failure.lostVote)
        lost.push_back(phrase("Words", "its vote for %1").arg(name(*failure.lostVote)));
    if (failure.lostTo != Index{})
        lost.push_back(diskEntriesWords(failure.lostFrom, failure.lostTo));
    if (lost.empty())
        return Said{FeedKind::Fault,
                    phrase("Words", "loses power; its disk has its term, vote and log")};
    return Said{FeedKind::Fault,
                phrase("Words", "loses power, and with it %1").arg(listWords(lost))};
}

Words::Line Words::say(const what::Damage &damage)
{
    if (!damage.disk)
        return std::nullopt;
    return Said{FeedKind::Fault,
                phrase("Words", "is damaged: %1").arg(fileDamageWords(damage.disk->damage))};
}

Words::Line Words::say(const what::RestartRefused &refused)
{
    if (!refused.disk)
        return std::nullopt;
    return Said{FeedKind::Fault,
                phrase("Words", "does not restart: %1").arg(fileDamageWords(refused.disk->damage))};
}

} // namespace flotilla
