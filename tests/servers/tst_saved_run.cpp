#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "servers/data_folder/journal.h"
#include "servers/random_run.h"
#include "servers/real_run.h"
#include "session/builtin/replay.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QByteArray hashOfFile(const QString &name)
{
    QFile file(name);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    return file.open(QIODevice::ReadOnly) && hash.addData(&file) ? hash.result().toHex()
                                                                 : QByteArray();
}

/// The SHA-256 of the trace of a scenario's file; what went wrong where it can't be played.
QByteArray hashOfPlayed(const QString &name)
{
    auto script = loadScript(name);
    if (!script)
        return script.error().message.c_str();
    TraceHash hash;
    PureEngine engine(script->setup);
    engine.addSink(hash.sink());
    if (!engine.start())
        return "not started";
    if (const auto done = playScript(*std::move(script), engine).done; !done)
        return done.error().message.c_str();
    return hash.hex();
}

/// All that a record tells, in words.
std::string wordsOf(const RunRecord &run)
{
    std::string words = beginningOf(run.begun);
    RecordedLines lines;
    for (const RecordedAction &recorded : run.actions)
        words += lines.done(recorded, run.begun.names());
    return words + lines.passed(run.end.at, run.end.turnsFirst);
}

/// Lives a run for a while with its journal in that folder, and tells how it was.
RunRecord liveWithJournal(const QString &folder, std::uint64_t seed)
{
    const RunSetup begun = setupOf(3, seed);
    PureEngine engine(begun);
    Journal journal;
    journal.open(RunDirectory(folder), begun);
    bool works = engine.start() && journal.rewrite(engine);
    for (std::uint64_t number = 0; works && number < 30; ++number) {
        works = bool(engine.run(
            engine.now() + Duration{static_cast<std::int64_t>(hashOf(seed, number) % 40'000)}));
        if (hashOf(seed, number, 1) % 3 == 0)
            works = works && engine.step();
        if (hashOf(seed, number, 2) % 2 == 0)
            works = works && journal.append(engine); // as time passes, and again at the same instant
        static_cast<void>(engine.act(randomAct(seed, number, engine)));
        works = works && journal.append(engine);
    }
    if (!works)
        qFatal("the run can't be lived");
    return recordOf(begun, engine);
}

} // namespace

/// A run that was saved, as a scenario or as its trace, is the run that was.
class TestSavedRun : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// "Save, reopen, play: the same SHA-256 of the trace, 50 runs", of real servers.
    void hasTheSameTrace()
    {
        const QTemporaryDir folder;
        for (std::uint64_t seed = 1; seed <= 50; ++seed) {
            const RunSetup begun = setupOf(3 + 2 * (seed % 2), seed);
            auto made = Cluster::make(begun, inFolder({}));
            QVERIFY(made);
            Cluster &cluster = **made;
            TraceHash lived;
            cluster.addSink(lived.sink());
            QVERIFY(cluster.start());
            const RunSetup raised = cluster.setup();
            for (std::uint64_t number = 0; number < 12; ++number) {
                const Duration on{static_cast<std::int64_t>(hashOf(seed, number) % 60'000)};
                QVERIFY(cluster.run(cluster.now() + on));
                static_cast<void>(cluster.act(randomAct(seed, number, cluster)));
            }
            QVERIFY(cluster.step(Instant::never())); // so that it ends in the midst of an instant
            const RunRecord run = recordOf(raised, cluster);
            const QByteArray sha = lived.hex();

            const QString trace = folder.filePath(QStringLiteral("%1.ndjson").arg(seed));
            const auto written = writeTrace(run, trace);
            QVERIFY2(written, written ? "" : written.error().message.c_str());
            QCOMPARE(hashOfFile(trace), sha);

            const QString scenario = folder.filePath(QStringLiteral("%1.flotilla").arg(seed));
            QFile file(scenario);
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(run.scenario.toUtf8());
            file.close();
            QCOMPARE(hashOfPlayed(scenario), sha);
        }
    }

    /// Bookmarks come back with the run, at their instants, and change nothing in it.
    void keepsItsBookmarks()
    {
        TraceHash lived;
        PureEngine engine(setupOf(3, 7));
        engine.addSink(lived.sink());
        QVERIFY(engine.start());
        QVERIFY(engine.run(Instant{400'000}));
        QVERIFY(engine.act(act::Crash{NodeId{0}}));
        QVERIFY(engine.run(Instant{900'000}));
        const std::vector<RunBookmark> marks{{Instant{0}, QStringLiteral("begin")},
                                             {Instant{123'456}, QStringLiteral("a \"b\" ü")},
                                             {Instant{400'000}, QStringLiteral("crash")},
                                             {Instant{900'000}, QStringLiteral("end")}};
        const RunRecord run = recordOf(setupOf(3, 7), engine, marks);
        const auto script = parseScript(QStringLiteral("t"), run.scenario.toUtf8());
        QVERIFY2(script, script ? "" : script.error().message.c_str());
        const auto played = playWhole(*script, [](double) { return true; });
        QVERIFY(played);
        const std::vector<RunBookmark> back(played->lines.bookmarks.begin(),
                                            played->lines.bookmarks.end());
        QCOMPARE(back.size(), marks.size());
        for (std::size_t i = 0; i < marks.size(); ++i) {
            QCOMPARE(back[i].at, marks[i].at);
            QCOMPARE(back[i].caption, marks[i].caption);
        }
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("a.flotilla"));
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(run.scenario.toUtf8());
        file.close();
        QCOMPARE(hashOfPlayed(name), lived.hex());
    }

    void isWrittenDownWhileItIsLived()
    {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const QTemporaryDir folder;
            const RunRecord lived = liveWithJournal(folder.path(), seed);
            const auto read = RunDirectory(folder.path()).readJournal();
            QVERIFY2(read, read ? "" : read.error().message.c_str());
            QVERIFY(!read->endIsMissing);
            QCOMPARE(wordsOf(read->run), wordsOf(lived));
            QCOMPARE(endOfJournalFile(RunDirectory(folder.path()).journalFile()),
                     std::optional(lived.end.at));
            // It is a scenario like any other, and the same run.
            TraceHash hash;
            PureEngine again(lived.begun);
            again.addSink(hash.sink());
            QVERIFY(again.start() && replayTo(again, lived.actions, lived.end));
            QCOMPARE(hashOfPlayed(RunDirectory(folder.path()).journalFile()), hash.hex());
        }
    }

    /// A program that is killed in the middle of a write leaves the rest.
    void losesOnlyTheEndOfAJournalThatIsCutOff()
    {
        const QTemporaryDir folder;
        const std::string all = wordsOf(liveWithJournal(folder.path(), 3));
        QFile file(RunDirectory(folder.path()).journalFile());
        QVERIFY(QFile::remove(file.fileName() + QStringLiteral("-mark"))); // written after it
        const qint64 size = file.size();
        for (qint64 cut = 1; cut < 300; ++cut) {
            QVERIFY(file.resize(size - cut));
            const auto read = RunDirectory(folder.path()).readJournal();
            QVERIFY2(read, read ? "" : read.error().message.c_str());
            const std::string words = wordsOf(read->run);
            QVERIFY(all.starts_with(words.substr(0, words.rfind("at "))));
            QVERIFY(read->endIsMissing || words.size() < all.size());
        }
    }

    void aTurnedBitInAJournalIsNeverSilent()
    {
        const QTemporaryDir folder;
        const std::string all = wordsOf(liveWithJournal(folder.path(), 3));
        QFile file(RunDirectory(folder.path()).journalFile());
        QVERIFY(file.open(QIODevice::ReadWrite));
        const QByteArray good = file.readAll();
        const int flips = qEnvironmentVariableIntValue("FLOTILLA_SOAK") ? 4000 : 150;
        for (int i = 0; i < flips; ++i) {
            const auto bit =
                static_cast<qsizetype>(hashOf(7, i) % (8 * std::uint64_t(good.size())));
            QByteArray bad = good;
            bad[bit / 8] = static_cast<char>(bad[bit / 8] ^ (1 << (bit % 8)));
            QVERIFY(file.seek(0) && file.write(bad) == bad.size() && file.flush());
            const auto read = RunDirectory(folder.path()).readJournal();
            QVERIFY2(!read || read->endIsMissing, qPrintable(QString::number(bit)));
        }
    }

    /// What is broken off, or can't be written, leaves what was there.
    void writesAllOrNothing()
    {
        const QTemporaryDir folder;
        PureEngine engine(setupOf(3, 7));
        QVERIFY(engine.start());
        QVERIFY(engine.run(Instant{2'000'000}));
        const RunRecord run = recordOf(setupOf(3, 7), engine);
        double last = 0;
        const auto broken = writeTrace(run, folder.filePath(QStringLiteral("a.ndjson")),
                                       [&last](double share) { return (last = share) < 0.5; });
        QVERIFY(!broken);
        QCOMPARE(broken.error().fault, Fault::Refused);
        QVERIFY(last >= 0.5 && last < 0.6);
        QVERIFY(QDir(folder.path()).isEmpty());
        const auto nowhere = writeTrace(run, QStringLiteral("/nowhere/a.ndjson"));
        QVERIFY(!nowhere);
        QCOMPARE(nowhere.error().fault, Fault::Environment);
        QVERIFY(QString::fromStdString(nowhere.error().message)
                    .contains(QDir::toNativeSeparators(QStringLiteral("/nowhere/a.ndjson"))));
    }
};

QTEST_GUILESS_MAIN(TestSavedRun)
#include "tst_saved_run.moc"
