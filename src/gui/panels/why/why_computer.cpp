#include "gui/panels/why/why_computer.h"

#include "servers/data_folder/run_directory.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <utility>

namespace flotilla {

namespace {

struct ComputerWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::ComputerWords)
};

QString savedRowsWords(Index first, Index last, const QString &file)
{
    return first == last ? ComputerWords::tr("Saved row %1 of %2").arg(first.value).arg(file)
                         : ComputerWords::tr("Saved rows %1 to %2 of %3")
                               .arg(first.value)
                               .arg(last.value)
                               .arg(file);
}

QStringList observationLines(const Observation &seen, const Snapshot &snapshot)
{
    const Names &names = snapshot.timeline.names();
    const QString name = QString::fromStdString(names.of(seen.endpoint));
    QStringList facts;
    if (seen.bytes > 0)
        facts << ComputerWords::tr("Received %1 bytes over TCP, :%2 → :%3")
                     .arg(seen.bytes)
                     .arg(seen.fromPort)
                     .arg(seen.port);
    facts << (seen.threadId == 0 ? ComputerWords::tr("Handled by the thread %1").arg(name)
                                 : ComputerWords::tr("Handled by the thread %1 (id %2)")
                                       .arg(name)
                                       .arg(seen.threadId));
    if (!seen.endpoint.isServer())
        return facts;
    const QString file =
        QFileInfo(RunDirectory(snapshot.dataFolder).serverFile(names, seen.endpoint)).fileName();
    if (seen.savedTermAndVote)
        facts << ComputerWords::tr("Saved term and vote in %1").arg(file);
    if (seen.firstSavedIndex > Index{})
        facts << savedRowsWords(seen.firstSavedIndex, seen.lastSavedIndex, file);
    return facts;
}

} // namespace

QList<WhyLine> linesOnThisComputer(const Snapshot &snapshot, std::uint64_t moment, NodeId who)
{
    constexpr qsizetype kMostFacts = 12; // One action can cause many events.
    const Timeline &timeline = snapshot.timeline;
    if (moment <= timeline.first() || moment >= timeline.end())
        return {};
    const Moment before = timeline.moment(moment - 1);
    const Moment now = timeline.moment(moment);
    QStringList facts;
    for (const Observation &seen : snapshot.observations.between(before.seq, now.seq)) {
        if (who == NodeId{} || seen.endpoint == who)
            facts += observationLines(seen, snapshot);
        if (!now.marks.contains(Mark::Act))
            // Unless the moment is an action, only the first observation belongs to it. The
            // later ones belong to events that have no line in the trace.
            break;
    }
    if (facts.isEmpty())
        return {};
    if (facts.size() > kMostFacts)
        facts = facts.first(kMostFacts) << QStringLiteral("…");
    if (now.ledgerRows > before.ledgerRows)
        if (const Index last = timeline.ledgerIndex(now.ledgerRows - 1);
            snapshot.isInLedgerFile(last))
            facts << savedRowsWords(timeline.ledgerIndex(before.ledgerRows), last,
                                    RunDirectory::ledgerName());
    facts.prepend(ComputerWords::tr("On this computer"));
    QList<WhyLine> lines;
    for (const QString &fact : std::as_const(facts))
        lines.append({lines.isEmpty() ? WhyLine::Kind::Heading : WhyLine::Kind::Fact,
                      fact,
                      {},
                      {},
                      {},
                      0,
                      0});
    return lines;
}

} // namespace flotilla
