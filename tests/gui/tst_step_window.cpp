#include "explain/telling/step_clock.h"
#include "formats/scenario/parser.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/time/speed_slider.h"
#include "session/session_thread.h"

#include <QAction>
#include <QLabel>
#include <QListView>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <limits>
#include <optional>

using namespace flotilla;

/// Step, Step back, Play and the slider, in a window as it is at a first start.
class TestStepWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_step_window"));
    }

    void init()
    {
        QSettings().clear();
        m_window.emplace(RunBook(m_folder.emplace().path()), MainWindow::Begin());
        m_session.emplace().serve(m_window->session());
        Q_EMIT m_window->session().followRequested(true);
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(&*m_window));
        QTRY_VERIFY(shown().view != nullptr);
        find<SpeedSlider>("speedSlider")->setValue(SpeedSlider::placeOf(0.5));
        QTRY_COMPARE(shown().speed, 0.5);
    }

    void cleanup()
    {
        m_session.reset();
        m_window.reset();
    }

    void stepBackReturnsToTheSamePictureAndSentence()
    {
        std::vector<std::pair<ClusterView, Headline>> seen;
        const auto now = [this] {
            return std::pair(*shown().view, m_window->findChild<ClusterCanvas *>()->headline());
        };
        for (int step = 0; step < 4; ++step) {
            seen.push_back(now());
            click("stepButton");
        }
        for (auto earlier = seen.rbegin(); earlier != seen.rend(); ++earlier) {
            click("stepBackButton");
            QVERIFY2(now() == *earlier, earlier->second.title.c_str());
        }
        for (const auto &again : seen) {
            QVERIFY2(now() == again, again.second.title.c_str());
            click("stepButton");
        }
        QVERIFY(!shown().past);
    }

    void whyFollowsTheStep()
    {
        m_window->commands()[CommandId::ShowWhy]->trigger();
        click("stepButton");
        QCOMPARE(find<QLabel>("whyTitle")->text(), QStringLiteral("Why did S3 start an election?"));
        click("stepButton");
        QVERIFY(find<QLabel>("whyTitle")->text().endsWith(u"say yes to S3?"));
        const QString first = find<QListView>("whyView")->model()->index(0, 0).data().toString();
        QVERIFY2(first.contains(u"The message's term is not older."), qPrintable(first));
    }

    void aQuestionTellsOfTheDeletionOfItsEntry()
    {
        constexpr NodeId kLeader{2};
        stepUntil("The no-op is committed.");
        m_window->session().actAll({act::Isolate{kLeader}, act::Propose{kLeader, "lost"}});
        QTRY_COMPARE(shown().view->server(kLeader)->log.lastIndex(), Index{2});
        m_window->selection().choose(EntryHit{kLeader, Index{2}});
        m_window->selection().ask();
        QTRY_VERIFY(find<QLabel>("whyTitle")->text().contains(u"not committed"));
        stepUntil("The no-op is committed.");
        m_window->session().act(act::Heal{});
        stepUntil("deletes \"lost\"");
        QTRY_COMPARE(find<QLabel>("whyTitle")->text(),
                     QStringLiteral("Why was entry 2 of S3 deleted?"));
        const QAbstractItemModel *rows = find<QListView>("whyView")->model();
        QVERIFY(rows->index(0, 0).data().toString().contains(u"S3 no longer has \"lost\""));
        QVERIFY(rows->index(1, 0).data().toString().contains(u"In its place is a no-op"));
        QVERIFY(headline().detail.find("is not committed") != std::string::npos);
    }

    void whySaysThatAnOlderEntryWaits()
    {
        constexpr NodeId kLeader{2};
        m_window->commands()[CommandId::ShowWhy]->trigger();
        stepUntil("The no-op is committed.");
        const auto set = parseScript(QStringLiteral("set"), "cluster 5\nrun 1ms\nset noop=off\n");
        QVERIFY(set.ok());
        m_window->session().actAll({set->statements.back().as<line::Do>()->action,
                                    act::Propose{kLeader, "old"}, act::Crash{kLeader}});
        stepUntil("leads term");
        QTRY_VERIFY(find<QLabel>("whyTitle")->text().endsWith(u"not commit entry 2?"));
    }

    /// The seconds are those that the session's clock plans, so the load of a computer changes nothing.
    void theFirstCommitNeverComesLaterTowardsTheRight()
    {
        for (int step = 0; step < 4; ++step)
            click("stepButton");
        const Timeline timeline = shown().timeline;
        QVERIFY(timeline.moment(timeline.end() - 1).marks.contains(Mark::Commit));
        auto *slider = find<SpeedSlider>("speedSlider");
        double before = std::numeric_limits<double>::infinity();
        for (int place = slider->minimum(); place <= slider->maximum(); ++place) {
            slider->setValue(place);
            QTRY_COMPARE(shown().speed, SpeedSlider::speedAt(place));
            const double pace = shown().speed / kNormalSpeed;
            const double seconds =
                shown().playsSteps()
                    ? secondsToPlay(timeline, 1 / pace) / pace
                    : static_cast<double>(timeline.frontier().micros) / 1e6 / shown().speed;
            qInfo("%s: %.3f s", qUtf8Printable(find<QLabel>("speedLabel")->text()), seconds);
            QVERIFY(seconds < before);
            before = seconds;
        }
        QTest::mouseDClick(slider, Qt::LeftButton);
        QTRY_COMPARE(find<QLabel>("speedLabel")->text(), QStringLiteral("normal"));
    }

private:
    /// Returns the seconds of the normal pace until the last step appears.
    [[nodiscard]] static double secondsToPlay(const Timeline &timeline, double fastest)
    {
        constexpr double kPlenty = 1e6;
        StepClock clock;
        double seconds = 0;
        for (std::uint64_t moment = 0; clock.steps() < timeline.story().stepCount();
             moment = clock.momentIn(timeline, moment)) {
            clock.aimWithin(timeline, moment, clock.now(), timeline.frontier(), Gait::Play,
                            fastest);
            seconds += kPlenty - clock.pass(kPlenty);
        }
        return seconds;
    }
    [[nodiscard]] const Snapshot &shown() const { return m_window->shown(); }
    template <typename Widget>
    Widget *find(const char *name)
    {
        return m_window->findChild<Widget *>(QLatin1StringView(name));
    }
    [[nodiscard]] const Headline &headline() const
    {
        return m_window->findChild<ClusterCanvas *>()->headline();
    }
    void stepUntil(const char *title)
    {
        int steps = 0;
        do
            click("stepButton");
        while (headline().title.find(title) == std::string::npos && ++steps < 30);
        QVERIFY2(steps < 30, title);
    }
    /// Waits until time stands still again.
    void click(const char *button)
    {
        const auto place = [this] { return std::pair(shown().moment(), shown().news.steps); };
        const auto before = place();
        QTest::mouseClick(find<QWidget>(button), Qt::LeftButton);
        QTRY_VERIFY(place() != before && !shown().playing);
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
};

QTEST_MAIN(TestStepWindow)
#include "tst_step_window.moc"
