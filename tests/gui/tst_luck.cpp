#include "formats/scenario/parser.h"
#include "gui/base/background.h"
#include "gui/base/words.h"
#include "gui/main_window.h"
#include "gui/panels/luck_view.h"
#include "gui/panels/why/why_panel.h"
#include "gui/time/tape_view.h"
#include "gui/time/time_cursor.h"
#include "gui/window/side_panel.h"
#include "session/session_thread.h"

#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

/// "Was that luck?" in the window, on real servers.
class TestLuck : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_luck"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_session = std::make_unique<SessionThread>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_session->serve(link());
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(link().live().view);
        Q_EMIT link().speedRequested(std::numeric_limits<double>::infinity());
        runUntil("committed 1");
        link().act(act::Crash{link().live().view->leader()->id});
        QTRY_VERIFY(link().live().view->leader() == nullptr);
        runUntil("followed");
    }
    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    void theTimelineTellsTheTimeWithoutALeaderAndAsksAboutIt()
    {
        const Wait wait = lastWait();
        const QString length = QString::fromStdString(durationWords(wait.length));
        auto *tape = m_window->findChild<TapeView *>();
        const QPointF point(tape->place().x(wait.from + Duration{50'000}), 20);
        QVERIFY(
            tape->wordsAt(point).endsWith(length + QStringLiteral(" without a working leader")));
        Q_EMIT tape->customContextMenuRequested(point.toPoint());
        auto *menu = tape->findChild<QMenu *>();
        QVERIFY(menu->actions().first()->text().contains(length));
        menu->actions().first()->trigger();
        menu->close();
        QVERIFY(luck()->isVisible());
        awaitRows(1);
        QVERIFY(luck()->histograms().words().contains(u"of 1000 other runs"));
    }

    void aBarPlaysOneOfItsRunsAsABranchThatCanBeRepeated()
    {
        const Wait wait = lastWait();
        press("luckButton");
        awaitRows(1);
        QPoint at(luck()->width() / 3, luck()->height() / 2);
        while (at.x() < luck()->width() && !luck()->histograms().barAt(at))
            ++at.rx();
        QSignalSpy branches(&link(), &SessionLink::playBranchRequested);
        QTest::mouseClick(luck(), Qt::LeftButton, {}, at);
        QCOMPARE(branches.size(), 1);
        QTRY_VERIFY(link().live().branches->all.size() == 2 && link().live().view->leader());
        const Wait other = lastWait();
        QCOMPARE(other.from.micros, wait.from.micros);
        QVERIFY(other.length != wait.length);
        const auto branch = branches.first().first().value<ScriptedBranch>();
        QVERIFY(branch.name.endsWith(QString::fromStdString(durationWords(other.length))));
        QVERIFY(branch.script.statements.at(0).text.startsWith(u"reseed "));
        QVERIFY(luck()->isVisible());
    }

    void otherTimeoutsAppearBesideTheEarlierOnes()
    {
        press("luckButton");
        awaitRows(1);
        const QString before = luck()->histograms().words();
        m_window->side().choose(CommandId::ShowTiming);
        OptionsChange change;
        change.electionTimeout = {Duration::seconds(1), Duration::seconds(2)};
        link().act(act::Set{{}, change});
        m_window->selection().choose(Names::serverId(0));
        m_window->side().choose(CommandId::ShowWhy);
        QVERIFY(luck()->isVisible());
        awaitRows(2);
        QVERIFY(luck()->histograms().words().startsWith(before));
        QVERIFY(luck()->histograms().words().contains(QStringLiteral("from ")
                                                      + clockText(lastWait().from)));
        press("longestButton");
        QTRY_VERIFY(link().live().branches->all.size() == 2 && link().live().view->leader());
        QVERIFY(lastWait().length > Duration::seconds(2));
    }

    void aChangeIsNotJudgedIfTheOldLeaderStillRan()
    {
        const Wait crash = lastWait();
        link().act(act::Pause{link().live().view->leader()->id});
        QTRY_VERIFY(lastWait().cause > crash.cause);
        Q_EMIT link().luckRequested(lastWait());
        QTRY_VERIFY(luck()->histograms().words().contains(u"longest"));
        OptionsChange change;
        change.preVote = true;
        link().act(act::Set{{}, change});
        QTRY_VERIFY(luck()->histograms().words().contains(u"Repeat my later actions"));
        QVERIFY(!luck()->histograms().words().contains(u"pre-vote"));
    }

    void namesTheActionThatEndedTheWait()
    {
        const Wait crash = lastWait();
        const NodeId leader = link().live().view->leader()->id;
        link().act(act::Pause{leader});
        QTRY_VERIFY(lastWait().cause > crash.cause);
        runUntil(qPrintable(QStringLiteral("%1us").arg(lastWait().from.micros + 50'000)));
        link().act(act::Resume{leader});
        QTRY_VERIFY(lastWait().end);
        Q_EMIT link().luckRequested(lastWait());
        awaitRows(1);
        const QString words = luck()->histograms().words();
        QVERIFY2(words.contains(u"Your own action ended the wait: resume S"), qPrintable(words));
    }

    void aChangeIsNotJudgedIfAClientHasWaitedForADeposedLeader()
    {
        QVERIFY(m_window->opener().open(loadGeneratedScenario(
            QStringLiteral("cluster 3\nclient C1 at=S1\ntimeout S1\nat 1s\nisolate S3\nat 2s\n"
                           "call C1 put x 1\nat 3s\nheal\nat 3100ms\ncall C1 put x 2\nat 4s\n"),
            QStringLiteral("test"))));
        QTRY_VERIFY(link().live().view && link().live().view->now == Instant{4'000'000});
        m_window->cursor().toPresent();
        const Timeline timeline = link().live().timeline;
        const NodeId client = Names::clientId(0);
        const auto calm = waitForAnswer(timeline, timeline.lastUpTo(Instant{2'500'000}), client);
        QVERIFY(calm && !uncrashedLostLeaderOf(timeline, *calm));
        Q_EMIT link().luckRequested(
            waitForAnswer(timeline, timeline.end() - 1, client).value_or(Wait{}));
        QTRY_VERIFY(luck()->histograms().words().contains(u"longest"));
        OptionsChange change;
        change.preVote = true;
        link().act(act::Set{{}, change});
        QTRY_VERIFY(luck()->histograms().words().contains(u"Repeat my later actions"));
        QVERIFY(!luck()->histograms().words().contains(u"pre-vote"));
    }

    /// The old leader returns for zero time whenever one save ends and the next one begins.
    void theTimelineShowsAnOutageByStalledDisksWhole()
    {
        QVERIFY(m_window->opener().open(loadGeneratedScenario(
            QStringLiteral("cluster 3 seed=12\nclient C1 retry=all\nat 1s\n"
                           "disk delay=250ms blocking=on\nat 1500ms\ncall C1 put x 1\nat 6s\n"),
            QStringLiteral("test"))));
        QTRY_VERIFY(link().live().view && link().live().view->now == Instant{6'000'000});
        const Wait wait = lastWait();
        auto *tape = m_window->findChild<TapeView *>();
        const QPointF point(tape->place().x(wait.from + Duration{100'000}), 20);
        QVERIFY(wait.length > Duration::seconds(4));
        QVERIFY2(tape->wordsAt(point).endsWith(lengthWords(wait.length)
                                               + QStringLiteral(" without a working leader")),
                 qPrintable(tape->wordsAt(point)));
    }

    void thePageClosesInABranchThatLacksItsWait()
    {
        const Wait wait = lastWait();
        runUntil("1500ms");
        press("luckButton");
        int branches = 1;
        for (const bool isBefore : {false, true}) {
            m_window->cursor().lookAt(isBefore ? wait.from - Duration::millis(1)
                                               : Instant{1'400'000});
            link().act(act::Isolate{Names::serverId(0)});
            ++branches;
            QTRY_COMPARE(link().live().branches->current, branches);
            QCOMPARE(luck()->isVisible(), !isBefore);
        }
    }

    void theBarsOfADroppedSettingGoAtOnce()
    {
        press("luckButton");
        setTimeouts(400);
        setTimeouts(500);
        awaitRows(3);
        m_window->side().choose(CommandId::ShowTiming); // so no new runs come in
        setTimeouts(600);
        QTRY_VERIFY(luck()->histograms().words().contains(u"to 600 ms, from"));
        const QSignalSpy branches(&link(), &SessionLink::playBranchRequested);
        for (int x = 0; x < luck()->width(); ++x)
            QTest::mouseClick(luck(), Qt::LeftButton, {}, {x, luck()->height() - 40});
        QVERIFY(branches.isEmpty());
        QTRY_COMPARE(backgroundPool().activeThreadCount(), 0);
        QVERIFY(luck()->histograms().words().contains(u"(0 runs so far)"));
    }

    void backToYourRunLeavesTheOtherRuns()
    {
        const Wait wait = lastWait();
        press("luckButton");
        awaitRows(1);
        for (const int branch : {2, 3}) {
            press("longestButton");
            QTRY_COMPARE(link().live().branches->current, branch);
        }
        QAction *back = m_window->commands()[CommandId::PreviousRun];
        QTRY_VERIFY(back->isEnabled());
        back->trigger();
        QTRY_COMPARE(link().live().branches->current, 1);
        QCOMPARE(lastWait().length.micros, wait.length.micros);
    }

    void theButtonFollowsTheSelection()
    {
        m_window->side().choose(CommandId::ShowWhy);
        auto *button = m_window->findChild<QPushButton *>(QStringLiteral("luckButton"));
        const NodeId client = link().live().view->clients.front().id;
        link().act(act::Submit{client, "x", link().live().view->leader()->id});
        QTRY_VERIFY(link().live().view->clients.front().status.open);
        runUntil("client C1 done");
        QVERIFY2(button->accessibleName().startsWith(u"A leader"),
                 qPrintable(button->accessibleName()));
        m_window->selection().choose(client);
        QVERIFY(!button->accessibleName().startsWith(u"A leader"));
        m_window->selection().choose(Names::serverId(0));
        QVERIFY(button->accessibleName().startsWith(u"A leader"));
    }

    void aCommandIsSentAgainInEachRun()
    {
        const NodeId client = link().live().view->clients.front().id;
        link().act(act::Submit{client, "x", link().live().view->leader()->id});
        QTRY_VERIFY(link().live().view->clients.front().status.open);
        runUntil("client C1 done");
        m_window->selection().choose(client);
        press("luckButton");
        awaitRows(1);
        QSignalSpy branches(&link(), &SessionLink::playBranchRequested);
        press("longestButton");
        QTRY_VERIFY(link().live().branches->all.size() == 2
                    && link().live().view->clients.front().status.answered == 1);
        const Duration took = link().live().view->history.answers.front().took;
        QVERIFY(took > Duration::millis(48) && took <= Duration::millis(60)); // of four messages
        const auto branch = branches.first().first().value<ScriptedBranch>();
        QVERIFY(branch.name.endsWith(QString::fromStdString(durationWords(took))));
        QVERIFY(branch.script.statements.at(1).text.startsWith(u"submit "));
    }

private:
    [[nodiscard]] SessionLink &link() { return m_window->session(); }
    [[nodiscard]] LuckView *luck() { return m_window->side().whyPanel()->findChild<LuckView *>(); }
    [[nodiscard]] Wait lastWait()
    {
        return waitForLeader(link().live().timeline, link().live().moment()).value_or(Wait{});
    }
    void runUntil(const char *condition)
    {
        const auto stop =
            StopCondition::parse(QLatin1StringView(condition), link().live().timeline.names());
        QVERIFY(stop.ok());
        const QSignalSpy reached(&link(), &SessionLink::reached);
        Q_EMIT link().runToRequested(*stop);
        QTRY_VERIFY_WITH_TIMEOUT(!reached.isEmpty() && !link().live().playing
                                     && link().shown().view->now
                                            == reached.first().first().value<Instant>(),
                                 20'000);
    }
    void setTimeouts(std::int64_t longestMillis)
    {
        OptionsChange change;
        change.electionTimeout = {Duration::millis(200), Duration::millis(longestMillis)};
        link().act(act::Set{{}, change});
        QTRY_VERIFY(
            luck()->histograms().words().contains(QStringLiteral("to %1 ms").arg(longestMillis)));
    }
    void press(const char *name)
    {
        m_window->side().choose(CommandId::ShowWhy);
        auto *button = m_window->findChild<QPushButton *>(QLatin1StringView(name));
        QTRY_VERIFY(button->isVisible());
        button->click();
    }
    void awaitRows(qsizetype count)
    {
        QTRY_VERIFY2_WITH_TIMEOUT(luck()->histograms().words().count(u"longest") == count
                                      && !luck()->histograms().words().contains(u"so far"),
                                  qPrintable(luck()->histograms().words()), 60'000);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SessionThread> m_session;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestLuck)
#include "tst_luck.moc"
