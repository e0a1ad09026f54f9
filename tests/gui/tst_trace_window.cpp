#include "formats/trace/trace_writer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/files/lesson_shelf.h"
#include "gui/files/run_book.h"
#include "gui/main_window.h"
#include "gui/panels/why/inspection.h"
#include "gui/panels/why/why_answer.h"
#include "gui/time/tape_view.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"
#include "own_raft/recording_script.h"
#include "practice/no_work.h"
#include "session/session_thread.h"
#include "sim/pure_engine.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QFile>
#include <QFileDialog>
#include <QInputDialog>
#include <QMenu>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>
#include <QToolButton>

using namespace flotilla;

/// A trace plays in the window as if it were live, and nothing can be done in it.
class TestTraceWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_trace_window"));
        QSettings().clear();
        test::forgetWork();
        QSettings().setValue(QStringLiteral("follow"), false);
        QVERIFY(m_folder.isValid());
        writeTrace();
    }

    void init() { open({m_trace, {}, false}); }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    /// It opens at its beginning; what is shown later is what the run had come to.
    void showsTheRunFromItsBeginning()
    {
        QCOMPARE(view()->now, Instant{});
        QVERIFY(!view()->leader());
        m_window->cursor().toPresent();
        QCOMPARE(view()->servers.size(), std::size_t{3});
        QVERIFY(view()->leader());
        QCOMPARE(view()->leader()->id, m_leader);
        QCOMPARE(view()->leader()->status.commitIndex, m_commitIndex);
        QVERIFY(m_window->windowTitle().contains(QStringLiteral("run.ndjson")));
        auto *feed = m_window->findChild<QAbstractItemView *>(QStringLiteral("feedView"));
        QVERIFY2(feed->model()->rowCount() >= 5,
                 qPrintable(QString::number(feed->model()->rowCount())));
        m_window->cursor().toBeginning();
        const auto *story = m_window->findChild<QAbstractItemView *>(QStringLiteral("storyView"));
        QVERIFY(story->model()->rowCount() >= 3);
        QVERIFY(story->model()->index(0, 0).data().toString().contains(u"starts an election"));
    }

    void playsToItsEnd()
    {
        Q_EMIT m_window->session().speedRequested(std::numeric_limits<double>::infinity());
        action("PlayPause")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->cursor().isPast(), 20'000);
        QVERIFY(bar()->text().isEmpty()); // the end is no problem
        action("PlayPause")->trigger();
        QTRY_VERIFY(bar()->text().contains(QStringLiteral("trace ends here")));
    }

    void refusesActsAndSaysWhy()
    {
        for (const bool past : {true, false}) {
            open({m_trace, {}, false});
            if (!past)
                m_window->cursor().toPresent();
            QVERIFY(!action("CrashRandom")->isVisible());
            Q_EMIT m_window->findChild<ClusterCanvas *>()->activated(Names::serverId(0));
            QTRY_VERIFY(bar()->text().contains(QStringLiteral("This is a trace")));
            QVERIFY(view()->servers.front().up);
        }
        action("SaveRun")->trigger();
        QVERIFY(bar()->text().contains(QStringLiteral("cannot be saved as a scenario")));
        QVERIFY(!action("AddServer")->isVisible());
    }

    /// A folder opens on its worst finding.
    void opensAFolderOfRecordings()
    {
        const QString runs = QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/own_raft/runs");
        open({runs, {}, false});
        auto *findings = m_window->findChild<QTextBrowser *>(QStringLiteral("diagnosisView"));
        QTRY_VERIFY(findings->toPlainText().startsWith(u"✗ Endangers safety\nS2 deletes entry 3"));
        QVERIFY(findings->isVisible());
        QCOMPARE(m_window->findChild<QToolButton *>(QStringLiteral("faultsTab"))->text(),
                 QStringLiteral("Findings"));
    }

    /// The window opens at the end of the chain, and shows what a program printed as text.
    void tellsWhyATestFailed()
    {
        RecordingScript run;
        for (int term = 1; term <= 5; ++term) {
            run.wait(300);
            run.call(0, 1, "RequestVote", run.stand(0, term));
        }
        run.end(true, "Fatal: <b>expected one leader, got none</b>");
        QFile file(m_folder.filePath(QStringLiteral("failed.raft")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(run.text.c_str()) > 0);
        file.close();
        open({file.fileName(), {}, false});
        auto *findings = m_window->findChild<QTextBrowser *>(QStringLiteral("diagnosisView"));
        QTRY_VERIFY(findings->isVisible());
        QTRY_COMPARE(view()->now.micros / 1000, 1500);
        for (const char *words : {"The test failed.", "Fatal: <b>expected one leader, got none</b>",
                                  "because no leader is ever elected", "No finding explains this",
                                  "The last exchanges", "Also found\n? Hint",
                                  "S0 gets 1 of 3 votes in term 3: S1 does not answer"})
            QVERIFY2(findings->toPlainText().contains(QLatin1String(words)), words);
        const QTextCursor third = findings->document()->find(QStringLiteral("0.900"));
        Q_EMIT findings->anchorClicked(QUrl(third.charFormat().anchorHref()));
        QTRY_COMPARE(view()->servers[0].status.currentTerm, Term{3});
    }

    /// S1 refuses for no reason that Raft has, so the window gives none.
    void quotesARecordingWithoutInventingReasons()
    {
        RecordingScript run;
        run.stand(0, 1);
        const std::string request =
            run.call(0, 1, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':-1");
        run.wait(10);
        run.line("got", 1, request + ",'term':1,'at':'r.go:7','reply':{'term':-3,'yes':false}");
        run.wait(10);
        run.line("back", 0, "'id':1,'reply':{'term':-3,'yes':false}");
        QFile file(m_folder.filePath(QStringLiteral("refused.raft")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(run.text.c_str()) > 0);
        file.close();
        open({file.fileName(), {}, false});
        const auto told = [this](const auto &what) {
            QStringList lines;
            for (const InspectionLine &line : inspect(m_window->shown(), what).lines)
                lines << line.field + u'=' + line.value;
            for (const WhyLine &line : answerWhy(m_window->shown(), what).lines)
                lines << line.text;
            return lines.join(u'\n');
        };
        Q_EMIT m_window->session().instantRequested(Instant{5000});
        QTRY_COMPARE(view()->now.micros, 5000);
        QVERIFY(told(MessageHit{1}).contains(u"lastLogTerm=-1\n"));
        Q_EMIT m_window->session().instantRequested(Instant{15'000});
        QTRY_COMPARE(view()->now.micros, 15'000);
        const QString reply = told(MessageHit{2});
        QVERIFY2(reply.contains(u"term=-3\nvoteGranted=false"), qPrintable(reply));
        QVERIFY2(reply.contains(u"newest first.\nS1 rejects RequestVote (term 1, lastLogIndex 0, "
                                u"lastLogTerm -1) from S0 · r.go:7"),
                 qPrintable(reply));
    }

    /// Each page shows the state that its text speaks of.
    void explainsABrokenRecording()
    {
        const auto shelf = shelfLessons();
        const QString lesson = std::ranges::find(shelf, 16, &ShelfLesson::number)->file;
        QVERIFY(m_window->opener().openScenario(lesson));
        QTRY_VERIFY_WITH_TIMEOUT(action("LessonNext")->isEnabled(), 20'000);
        const auto next = [this] {
            if (auto *answer = m_window->findChild<QAbstractButton *>(QStringLiteral("answerButton")))
                answer->click();
            action("LessonNext")->trigger();
        };
        next();
        QTRY_COMPARE(view()->now.micros, 169'000);
        QCOMPARE(view()->servers[0].status.commitIndex, Index{1});
        next();
        QTRY_COMPARE(view()->now.micros, 199'750);
        QCOMPARE(view()->servers[1].status.votedFor, Names::serverId(0));
        next();
        QTRY_COMPARE(view()->now.micros, 199'840);
        QCOMPARE(view()->servers[1].status.votedFor, Names::serverId(2));
        QVERIFY(!isLessonDone(lesson));
        next();
        QTRY_COMPARE(view()->servers[2].status.role, Role::Leader);
        QVERIFY(isLessonDone(lesson));
    }

    /// What is wrong is told with its line, and there is something to see all the same.
    void tellsWhatIsWrongWithATrace()
    {
        const QString bad = m_folder.filePath(QStringLiteral("bad.ndjson"));
        QFile file(bad);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{\"seq\":0,\"t\":0,\"ev\":\"header\"}\n");
        file.close();
        open({bad, {}, false});
        QVERIFY2(bar()->text().contains(bad + QStringLiteral(":1")), qPrintable(bar()->text()));
        QCOMPARE(view()->servers.size(), std::size_t{5});
    }

    /// What a run has come to is saved as a trace, which opens again and shows the same.
    void savesTheTraceOfARun()
    {
        m_window->opener().openPlain(3, 9);
        QTRY_COMPARE_WITH_TIMEOUT(view()->now, Instant{}, 20'000);
        Q_EMIT m_window->session().runToRequested({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader(), 20'000);
        Q_EMIT m_window->session().pauseRequested();
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->session().isBehind(), 20'000);
        const QString saved = m_folder.filePath(QStringLiteral("saved.ndjson"));
        action("SaveRun")->trigger();
        QTRY_VERIFY(m_window->findChild<QFileDialog *>());
        auto *dialog = m_window->findChild<QFileDialog *>();
        const Instant end = view()->now;
        Q_EMIT dialog->fileSelected(saved);
        dialog->close();
        QTRY_VERIFY_WITH_TIMEOUT(bar()->text().contains(QStringLiteral("Saved to")), 20'000);
        m_window->findChild<QMenu *>(QStringLiteral("menuRecent"))->actions().front()->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->windowTitle().contains(QStringLiteral("saved.ndjson")),
                                 20'000);
        m_window->cursor().toPresent();
        QTRY_VERIFY(view()->leader());
        QVERIFY(view()->now <= end);
    }

    /// A bookmark stands on the tape, and again when the saved run is opened.
    void keepsBookmarksInTheSavedRun()
    {
        m_window->opener().openPlain(3, 9);
        QTRY_COMPARE_WITH_TIMEOUT(view()->now, Instant{}, 20'000);
        Q_EMIT m_window->session().runToRequested({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader() && !action("Cancel")->isEnabled(), 20'000);
        m_window->cursor().lookAt(Instant{view()->now.micros / 2});
        const Instant at = view()->now;
        action("Bookmark")->trigger();
        auto *asks = m_window->findChild<QInputDialog *>();
        QVERIFY(asks);
        Q_EMIT asks->textValueSelected(QStringLiteral("look here"));
        asks->close();
        auto *tape = m_window->findChild<TapeView *>(QStringLiteral("tape"));
        const auto wordsThere = [&] { return tape->wordsAt({tape->place().x(at), 5}); };
        QVERIFY2(wordsThere().contains(QStringLiteral("look here")), qPrintable(wordsThere()));

        const QString saved = m_folder.filePath(QStringLiteral("saved.flotilla"));
        action("SaveRun")->trigger();
        QTRY_VERIFY(m_window->findChild<QFileDialog *>());
        auto *dialog = m_window->findChild<QFileDialog *>();
        Q_EMIT dialog->fileSelected(saved);
        dialog->close();
        open({});
        QVERIFY(m_window->opener().openScenario(saved));
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
        Q_EMIT m_window->session().runToRequested({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY_WITH_TIMEOUT(view()->now > at, 20'000);
        tape = m_window->findChild<TapeView *>(QStringLiteral("tape"));
        QVERIFY2(wordsThere().contains(QStringLiteral("look here")), qPrintable(wordsThere()));
    }

    void givesWayToARun()
    {
        m_window->opener().openPlain(5, 1);
        QTRY_COMPARE_WITH_TIMEOUT(view()->servers.size(), std::size_t{5}, 20'000);
        action("CrashRandom")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(std::any_of(view()->servers.begin(), view()->servers.end(),
                                             [](const ServerView &s) { return !s.up; }),
                                 20'000);
        QVERIFY(!bar()->text().contains(QStringLiteral("This is a trace"))); // as a trace says
    }

private:
    void writeTrace()
    {
        m_trace = m_folder.filePath(QStringLiteral("run.ndjson"));
        QFile file(m_trace);
        QVERIFY(file.open(QIODevice::WriteOnly));
        TraceWriter writer([&file](std::string_view piece) {
            file.write(piece.data(), static_cast<qint64>(piece.size()));
        });
        PureEngine engine(plainSetup(3, 4));
        engine.addSink(&writer);
        QVERIFY(engine.start());
        QVERIFY(engine.run(Instant{1'000'000}));
        writer.flush();
        const ClusterView end = engine.view();
        QVERIFY(end.leader());
        m_leader = end.leader()->id;
        m_commitIndex = end.leader()->status.commitIndex;
    }

    void open(const MainWindow::Begin &begin)
    {
        cleanup();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(1400, 900); // with room for the panels
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(view() != nullptr, 20'000);
    }
    QAction *action(const char *name)
    {
        return m_window->findChild<QAction *>(QLatin1StringView(name));
    }
    MessageBar *bar() { return m_window->findChild<MessageBar *>(QStringLiteral("messageBar")); }
    std::shared_ptr<const ClusterView> view()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"))->view();
    }

    QTemporaryDir m_folder;
    QString m_trace;
    NodeId m_leader;
    Index m_commitIndex;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestTraceWindow)
#include "tst_trace_window.moc"
