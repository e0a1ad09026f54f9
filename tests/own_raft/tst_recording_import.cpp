#include "explain/telling/news.h"
#include "explain/violation_words.h"
#include "explain/why/why.h"
#include "model/durations.h"
#include "model/story/run_story.h"
#include "model/text/trace_lines.h"
#include "own_raft/diagnose.h"
#include "own_raft/recording/recording_reader.h"
#include "own_raft/recording_import.h"
#include "own_raft/recording_script.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

using namespace flotilla;

namespace {

ImportedTrace imported(const QString &name)
{
    QFile file(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/own_raft/runs/") + name);
    const std::string text =
        file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    TextLines lines(text);
    const RaftRecording recording = readRecordings(lines, name.toStdString())->front();
    return *importRecording(recording, diagnose(recording));
}

ImportedTrace importedScript(const RecordingScript &run)
{
    TextLines lines(run.text);
    const RaftRecording recording = readRecordings(lines, "run.raft")->front();
    return *importRecording(recording, diagnose(recording));
}

/// Returns the titles of the story's steps.
QByteArray titlesOf(const RecordingScript &run)
{
    const Timeline timeline = importedScript(run).timeline;
    QByteArrayList titles;
    timeline.story().forEachStep([&](const StoryStep &step) {
        titles << QByteArray::fromStdString(newsOf(step, timeline).title);
    });
    return titles.join(' ');
}

bool tells(const ImportedTrace &trace, const std::string &text)
{
    return std::any_of(trace.feed.begin(), trace.feed.end(), [&](const FeedLine &line) {
        return line.subject + ' ' + line.text == text;
    });
}

} // namespace

class TestRecordingImport : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tellsWhatHappenedWithItsSource()
    {
        const ImportedTrace trace = imported(QStringLiteral("uptodate.raft"));
        QVERIFY(tells(trace, "S2 starts an election in term 1 · ticker.go:57"));
        QVERIFY(tells(trace, "S2 becomes leader of term 1 with 2 of 3 votes · election.go:55"));
        QVERIFY(tells(trace, "S0 stores entry 1 from S2 · appendEntriesHandler.go:103"));
    }

    /// The window opens there.
    void showsTheMomentThatBreaksARule()
    {
        const ImportedTrace trace = imported(QStringLiteral("uptodate.raft"));
        QCOMPARE(trace.violations.size(), std::size_t{3}); // with its two consequences
        const Violation &violation = trace.violations.front();
        QCOMPARE(violation.property, std::string("RequestVote 2"));
        QCOMPARE(violatedWords(violation), std::string("This endangers safety"));
        const std::uint64_t number = trace.timeline.lastUpTo(violation.at);
        QVERIFY(trace.timeline.moment(number).marks.contains(Mark::Violation));
        QVERIFY(trace.timeline.traits().marksFindings); // so it is not drawn as a violation
        const ClusterView view = trace.timeline.at(number);
        QCOMPARE(view.servers[0].status.votedFor, std::optional(NodeId{2}));
        const ClusterView before = trace.timeline.at(number - 1);
        QVERIFY(before.servers[0].status.votedFor != std::optional(NodeId{2}));
    }

    static void tellsABrokenRuleAtItsStep()
    {
        RecordingScript run;
        run.elect(0, 1);
        run.wait(100);
        run.line("st", 1, "'term':0");
        run.elect(2, 2);
        QVERIFY2(titlesOf(run).contains("of term 1. This endangers safety (Terms only increase). "),
                 titlesOf(run));
    }

    static void leavesOutTheCleanUpOfATest()
    {
        RecordingScript run;
        run.elect(0, 1);
        run.line("kill", 2);
        run.wait(1000);
        run.line("kill", 0);
        run.line("kill", 1);
        run.end(false);
        QVERIFY2(titlesOf(run).endsWith("of term 1. S2 crashes."), titlesOf(run));
        QVERIFY(tells(importedScript(run), "S0 stops as the test ends"));
    }

    /// Each section is recorded at its Unlock, after the requests that it has sent.
    static void tellsTheCauseOfARequestFirst()
    {
        RecordingScript run;
        run.exchange(0, 1, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0", 1, true,
                     "'term':1,'vote':0");
        run.line("st", 0, "'term':1,'vote':0,'role':'Leader'");
        run.wait(100);
        run.exchange(0, 1, "AppendEntries", RecordingScript::append(0, 1, 0), 1, true,
                     RecordingScript::entries(1));
        run.line("st", 0, RecordingScript::entries(1) + ",'commit':1");
        QCOMPARE(titlesOf(run),
                 "S0 starts an election for term 1. S1 votes for S0 in term 1. "
                 "S0 is elected leader of term 1. "
                 "S0 appends \"x\" to its log. S1 stores \"x\". \"x\" is committed.");
    }

    static void leavesAnAppendAtItsTime_data()
    {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<int>("millis");
        const auto row = [](const char *name, const std::string &request, int millis) {
            QTest::newRow(name) << QByteArray::fromStdString(request) << millis;
        };
        row("wrong prevLogIndex", RecordingScript::append(1, 0, 0), 1);
        row("more entries", RecordingScript::append(0, 2, 0), 1);
        row("another entry", RecordingScript::append(0, 1, 0) + ",'entries':[[1,'y']]", 1);
        row("much later", RecordingScript::append(0, 1, 0), 2700);
    }

    static void leavesAnAppendAtItsTime()
    {
        QFETCH(const QByteArray, request);
        QFETCH(const int, millis);
        RecordingScript run;
        run.elect(0, 1);
        run.exchange(0, 1, "AppendEntries", request.toStdString(), 1, false);
        run.line("kill", 2);
        run.wait(millis);
        run.line("st", 0, RecordingScript::entries(1));
        QVERIFY2(titlesOf(run).contains("S2 crashes. S0 appends"), titlesOf(run));
    }

    static void followsASectionThatWaitsForItsCall()
    {
        RecordingScript run;
        run.elect(0, 1);
        run.call(0, 1, "AppendEntries", RecordingScript::append(0, 1, 0) + ",'entries':[[1,'x']]");
        run.line("kill", 2);
        run.wait(400);
        run.line("back", 0, "'id':" + std::to_string(run.calls));
        run.line("st", 0, RecordingScript::entries(1));
        QVERIFY2(titlesOf(run).contains("to its log. S2 crashes."), titlesOf(run));
    }

    /// S0 may have been cut off at any time.
    static void givesNoFigureForAnOutage()
    {
        RecordingScript run;
        run.elect(0, 1);
        run.elect(1, 2, 600);
        const Timeline timeline = importedScript(run).timeline;
        QVERIFY(!waitForLeader(timeline, timeline.end() - 1));
    }

    void showsCrashesAndRestarts()
    {
        const ImportedTrace trace = imported(QStringLiteral("vote.raft"));
        const auto crash = trace.timeline.next(0, Mark::Crash);
        QVERIFY(crash.has_value());
        QVERIFY(!trace.timeline.at(*crash).servers[0].up);
        const auto restart = trace.timeline.next(*crash, Mark::Restart);
        QVERIFY(restart.has_value());
        QVERIFY(trace.timeline.at(*restart).servers[0].up);
    }

    void answersWhyAtAnyMoment()
    {
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/own_raft/runs"));
        for (const QString &name : folder.entryList(QDir::Files)) {
            const ImportedTrace trace = imported(name);
            std::size_t steps = 0;
            for (std::uint64_t at = 0; at < trace.timeline.end(); at += 5) {
                const ClusterView view = trace.timeline.at(at);
                for (const ServerView &server : view.servers) {
                    steps += explain(trace.timeline, at, why::Standing{server.id}).steps.size();
                    steps += explain(trace.timeline, at, why::CurrentTerm{server.id}).steps.size();
                    if (const Index last = server.status.commitIndex; last > Index{})
                        steps +=
                            explain(trace.timeline, at, why::Commit{server.id, last}).steps.size();
                }
                for (const MessageView &message : view.inFlight)
                    steps += explain(trace.timeline, at, why::Letter{message.id}).steps.size();
            }
            QVERIFY2(steps > 0, qPrintable(name));
        }
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestRecordingImport)
#include "tst_recording_import.moc"
