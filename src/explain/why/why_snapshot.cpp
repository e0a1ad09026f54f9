#include "explain/why/why_teller.h"
#include "model/text/phrases.h"

namespace flotilla {

/// Explains how a follower handled a chunk of a snapshot. "If existing log entry has same index and
/// term as snapshot's last included entry, retain log entries following it"; else "discard the
/// entire log" (Figure 13, §7).
void WhyTeller::handled(At at, const Passage &passage, const InstallSnapshot &chunk,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const Status &was = before(at, message.to).status;
    const Status &now = after(at, message.to).status;
    const Index last = chunk.lastIncludedIndex;
    const Phrase text =
        message.term < was.currentTerm
            ? phrase("Why", "%1 rejected the snapshot of %2: it is of an older term")
        : last <= was.commitIndex ? phrase(
              "Why", "%1 already had all entries up to %3, so it did not need the snapshot of %2")
        : now.commitIndex >= last
            ? phrase("Why", "%1 received the last part of the snapshot of %2. It took the place of "
                            "all entries up to %3, which are committed")
            : phrase("Why", "%1 received a part of the snapshot of %2, and waits for the rest");
    const std::size_t step =
        add(at, message.to, text.arg(name(message.to), name(message.from), numeral(last)), "§7",
            leadsTo, {passage.id});
    sent(at, passage, chunk, step);
}

/// Explains why a leader sent its snapshot. "The leader must occasionally send snapshots to
/// followers that lag behind" (§7).
void WhyTeller::sent(At at, const Passage &passage, const InstallSnapshot &chunk,
                     std::size_t leadsTo)
{
    const auto left = sentBefore(at, passage);
    if (!left || full())
        return;
    const NodeId leader = passage.message->from;
    const NodeId peer = passage.message->to;
    const Status &then = after(*left, leader).status;
    add(*left, leader,
        phrase("Why", "%1 sent its snapshot to %2: the next entry for %2 is %3, and the log of %1 "
                      "begins with entry %4. The snapshot has all up to entry %5")
            .arg(name(leader), name(peer), numeral(then.nextIndex[peer.value]),
                 numeral(then.firstLogIndex), numeral(chunk.lastIncludedIndex)),
        "§7", leadsTo, {passage.id});
}

void WhyTeller::handled(At at, const Passage &passage, const InstallSnapshotReply &reply,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const Phrase text =
        reply.matchIndex.value > 0 ? phrase("Why", "%1 told %2 that it has all entries up to %3")
        : reply.success ? phrase("Why", "%1 told %2 that it has stored this part of the snapshot")
                        : phrase("Why", "%1 told %2 that it can't use this part of the snapshot");
    const std::size_t step = add(
        at, message.to, text.arg(name(message.from), name(message.to), numeral(reply.matchIndex)),
        "§7", leadsTo, {passage.id});
    if (const auto answered = sentBefore(at, passage); answered && !full())
        handled(*answered, receivedAs<InstallSnapshot>(*answered, message.from, message.to), step);
}

} // namespace flotilla
