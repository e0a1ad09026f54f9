#include "gui/base/saving_words.h"

#include "explain/disk_facts.h"
#include "gui/base/words.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

struct SavingWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::SavingWords)
};

QString addedContentWords(const DiskContent &old, const DiskContent &now)
{
    return QString::fromStdString(newContentWords(old, now));
}

QList<DiskFact> diskOptionFacts(const DiskOptions &options)
{
    QList<DiskFact> facts;
    if (options.isSlow()) {
        const QString time = stretchWords(options.delayMin, options.delayMax);
        facts.append(
            {SavingWords::tr("a save takes"),
             options.blocking ? SavingWords::tr("%1, and blocks the server").arg(time) : time,
             false, true});
    }
    if (options.hasCache())
        facts.append(
            {SavingWords::tr("cache flushed every"), stretchWords(options.flush), true, true});
    return facts;
}

} // namespace

QList<DiskFact> diskFactsOf(const ClusterView &view, const ServerView &server)
{
    if (!server.disk)
        return {};
    const DiskView &disk = *server.disk;
    const auto until = [&view](Instant at) {
        return stretchWords(std::max(at, view.now) - view.now);
    };
    QList<DiskFact> facts = diskOptionFacts(disk.options);
    if (server.isDamaged())
        facts.append({SavingWords::tr("damaged"),
                      QString::fromStdString(fileDamageWords(disk.damage)), true});
    if (!disk.damage.isWiped)
        facts.append({SavingWords::tr("on disk"), SavingWords::tr("term %1, log up to %2")
                                                      .arg(disk.flushed.currentTerm.value)
                                                      .arg(disk.flushed.lastIndex.value)});
    if (!disk.nextFlush.isNever())
        facts.append({SavingWords::tr("only in the cache"),
                      SavingWords::tr("%1, for another %2")
                          .arg(addedContentWords(disk.flushed, disk.saved), until(disk.nextFlush)),
                      true});
    if (disk.save)
        facts.append(
            {server.isBlocked() ? SavingWords::tr("blocked while it saves")
                                : SavingWords::tr("being saved"),
             SavingWords::tr("%1, for another %2")
                 .arg(addedContentWords(disk.saved, disk.save->content), until(disk.save->end))});
    const DiskContent &covered = disk.save ? disk.save->content : disk.saved;
    const DiskContent held{server.status.currentTerm, server.status.votedFor,
                           server.log.lastIndex(), covered.snapshotIndex};
    if (server.up && held != covered)
        facts.append({SavingWords::tr("only in memory"), addedContentWords(covered, held)});
    for (const HeldMessages &waiting : disk.waiting)
        facts.append(
            {SavingWords::tr("waits for the save"),
             SavingWords::tr("%1 for %2")
                 .arg(QLatin1StringView(typeName(waiting.type)), nameOf(view, waiting.to))});
    return facts;
}

QString diskSummaryOf(const ClusterView &view, const ServerView &server)
{
    // The facts are listed in reverse, so that the most recent writes come first. The end of the
    // line may be cut off on screen.
    QStringList parts;
    for (const DiskFact &fact : diskFactsOf(view, server))
        if (!fact.isDiskSetting)
            parts.prepend(SavingWords::tr("%1: %2").arg(fact.field, fact.value));
    return parts.join(QStringLiteral(" · "));
}

QString entryStorageWords(const ServerView &server, Index at)
{
    if (!server.disk)
        return {};
    if (server.disk->damage.unreadable == at)
        return SavingWords::tr("unreadable");
    switch (placeOf(server, at)) {
    case EntryPlace::Disk:
        return SavingWords::tr("on disk");
    case EntryPlace::Cache:
        return SavingWords::tr("only in the cache");
    case EntryPlace::Saving:
        return SavingWords::tr("being saved");
    case EntryPlace::Memory:
        return SavingWords::tr("only in memory");
    }
    return {};
}

} // namespace flotilla
