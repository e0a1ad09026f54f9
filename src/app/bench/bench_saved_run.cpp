#include "app/bench/bench_figures.h"
#include "formats/scenario/parser.h"
#include "servers/data_folder/run_directory.h"
#include "session/session.h"
#include "talk/talk.h"

#include <QElapsedTimer>
#include <QTemporaryDir>

namespace flotilla::bench {

namespace {

/// Returns a saved run with 16 named branches of 10 s. Each has 20 commands, and a crash of its own.
QByteArray savedRunWithBranches()
{
    constexpr int kBranches = 16;
    QString text = kRecordHeading + QStringLiteral("\ncluster 5\nclient C1\n");
    for (int branch = 1; branch <= kBranches; ++branch) {
        const bool isCurrent = branch == kBranches;
        const QString mark = isCurrent ? QString() : QStringLiteral("#| ");
        text += QStringLiteral("#| branch %1 \"Ending %1\"").arg(branch)
                + QLatin1StringView(isCurrent ? " current\n" : "\n");
        for (int order = 1; order <= 20; ++order) {
            text +=
                QStringLiteral("%1at %2ms\n%1submit C1 \"Order %2\"\n").arg(mark).arg(order * 450);
            if (order == branch)
                text += mark + QStringLiteral("crash S%1\n").arg(branch % 5 + 1);
        }
        text += mark + QStringLiteral("at 10s\n");
    }
    return text.toUtf8();
}

/// Returns the wall-clock milliseconds that `work` takes.
template <typename Work>
double wallMillisOf(Work work)
{
    QElapsedTimer timer;
    timer.start();
    work();
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
}

/// Opens the run of `file` in `folder`, or else the run that is stored there.
Result<Done> openInFolder(Session &session, const QString &folder, const QByteArray &file = {})
{
    RunSource source;
    if (file.isEmpty()) {
        const RunDirectory directory(folder);
        auto journal = directory.readJournal();
        if (!journal)
            return journal.error();
        source.run = RecordedRun{std::move(journal->run), directory.readBranches(), true};
    } else {
        auto script = parseScript(QStringLiteral("talk"), file, kRecordLimits);
        if (!script)
            return script.error();
        source.run = PrePlayedScenario{std::make_shared<const Script>(*std::move(script))};
    }
    source.journalFolder = source.options.dataFolder = folder;
    return session.start(source);
}

} // namespace

Result<Done> measureSavedRun(Figures &figures)
{
    const QByteArray file = savedRunWithBranches();
    std::vector<double> openings;
    std::vector<double> pagings;
    for (int round = 0; round < 5; ++round) {
        const QTemporaryDir folder;
        Session session;
        Snapshot run;
        QObject::connect(&session, &Session::opened,
                         [&run](const Snapshot &first) { run = first; });
        Result<Done> opened = Done{};
        const double ofFile =
            wallMillisOf([&] { opened = openInFolder(session, folder.path(), file); });
        if (!opened)
            return opened;
        session.close();
        openings.push_back(ofFile
                           / wallMillisOf([&] { opened = openInFolder(session, folder.path()); }));
        const auto talk = Talk::of(run, {});
        if (!opened || !talk)
            return opened ? Error{"the folder has lost its branches"} : opened.error();
        const Talk::Place last = talk->placeOfPage(talk->pageCount());
        const double search = wallMillisOf([&] { (void)talk->pageAfter(last); });
        pagings.push_back(search / wallMillisOf([&] { session.goToBranch(1); }));
    }
    figures.push_back({QStringLiteral("16 branches of 10 s: opening their file / their folder"),
                       QStringLiteral("time to open a file of 16 branches / its folder"),
                       median(std::move(openings)), Figure::Bound::AtMost, 2,
                       QStringLiteral("ratio")});
    figures.push_back({QStringLiteral("16 branches of 10 s: finding a page / a switch"),
                       QStringLiteral("time to find the next page / to switch branches"),
                       median(std::move(pagings)), Figure::Bound::AtMost, 0.05,
                       QStringLiteral("ratio")});
    return Done{};
}

} // namespace flotilla::bench
