#include "explain/message_words.h"
#include "gui/input/command_table.h"
#include "gui/literal_user.h"
#include "model/story/run_story.h"

#include <QSignalSpy>
#include <QStandardPaths>

#include <memory>
#include <set>

using namespace flotilla;
using test::LiteralUser;

/// One action or event has one short caption.
class TestActionCaptions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_action_captions"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    /// Each command is tried on each kind of selection, in a sound cluster and in a broken one.
    void everyCommandOnTheRunGetsAShortCaption()
    {
        const QString sound =
            QStringLiteral("cluster 5 seed=12\nclient C1\nrun 300ms\ncall C1 put x 1\nrun 200ms\n");
        const QString broken =
            sound
            + QStringLiteral("crash S1\npause S4\nlink S2 S5 down\nnet S2 S4 delay=90ms..150ms "
                             "loss=0.1 dup=0.1 reorder=0.1\n"
                             "disk S2 delay=600ms blocking=on flush=120s\nset rule.persistVote=off "
                             "rule.majority=off rule.saveFirst=off\n");
        std::set<CommandId> tried;
        for (const QString &scenario : {sound, broken}) {
            QVERIFY(m_user->arrivesAt(scenario + QStringLiteral("heartbeat S3\nrun 1ms\n"),
                                      Instant{501'000}));
            const std::vector<Hit> selections{NodeId{0},
                                              NodeId{1},
                                              NodeId{2},
                                              NodeId{3},
                                              MessageHit{m_user->view().inFlight.back().id},
                                              LinkHit{NodeId{1}, NodeId{3}},
                                              LinkHit{NodeId{1}, NodeId{4}}};
            for (const CommandSpec &spec : commandTable())
                for (const Hit &selection : selections) {
                    m_user->window().selection().choose(selection);
                    if (!actsOnTheRun(spec) || !command(spec.command)->isEnabled()
                        || (spec.menu == Menu::Cluster && selection != selections.back()))
                        continue;
                    tried.insert(spec.command);
                    tryOut(spec);
                    if (QTest::currentTestFailed())
                        return;
                }
        }
        QVERIFY(m_user->arrivesAt(sound + QStringLiteral("crash S3\nrun 2ms\n"), Instant{502'000}));
        tryOut(commandTable()[static_cast<std::size_t>(CommandId::AlignTimers)]);
        for (const CommandSpec &spec : commandTable())
            QVERIFY2(!actsOnTheRun(spec) || tried.contains(spec.command), spec.name);
        qInfo("%d commands, longest: %s", static_cast<int>(tried.size()),
              qUtf8Printable(m_longest));
    }

    void healingACutLinkIsOneAction()
    {
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 3\nlink S1 S2 down\nrun 1ms\n"),
                                  Instant{1'000}));
        const QSignalSpy actions(&m_user->window().session(), &SessionLink::actionRequested);
        m_user->window().selection().choose(LinkHit{NodeId{0}, NodeId{1}});
        command(CommandId::HealLink)->trigger();
        QTRY_COMPARE(caption(), u"All links are healed.");
        QCOMPARE(actions.size(), 1);
    }

    /// The tutorial's partition and Heal.
    void oneEventOfARepairHasOneCaption()
    {
        for (int seed = 1; seed <= 12; ++seed) {
            QVERIFY(m_user->arrivesAt(
                QStringLiteral(
                    "cluster 5 seed=%1\ntimeout S1\nrun 500ms\npartition {S1 S2} {S3 S4 S5}\n"
                    "propose S1 \"a\"\nrun 1500ms\nheal\nrun 1s\n")
                    .arg(seed),
                Instant{3'000'000}));
            const RunStory &story = m_user->shown().timeline.story();
            QVERIFY(story.step(story.stepCount() - 1).first().at > Instant{2'000'000});
            for (std::size_t step = 1; step < story.stepCount(); ++step)
                QVERIFY2(story.step(step).first().moment > story.step(step - 1).last().moment,
                         newsOf(story.step(step), m_user->shown().timeline).title.c_str());
        }
    }

private:
    /// The others open a tool, a panel or another run, or are for etcd. tryOut() has Undo.
    static bool actsOnTheRun(const CommandSpec &spec)
    {
        using enum CommandId;
        static const std::set others{
            SubmitCommand, FindRun, CommandId::Autopilot, TakeClients, DivergedLogs,
            UndoAct,       RedoAct, SubmitHere,           EditLink,    DiskDelay,
            Hold,          Inspect, CommandId::Why};
        return (spec.menu == Menu::Cluster || spec.menu == Menu::Selection)
               && !others.contains(spec.command);
    }

    void tryOut(const CommandSpec &spec)
    {
        for (const CommandId each : {spec.command, CommandId::UndoAct}) {
            const QString before = caption();
            command(each)->trigger();
            if (each == CommandId::Partition)
                LiteralUser::pressKey(QStringLiteral("Return"));
            QVERIFY2(LiteralUser::awaits([&] {
                         return m_user->shown().lastAct.isEmpty() == (each != spec.command);
                     }),
                     spec.name);
            // A click may have further actions. The session answers in the order of the requests.
            m_speed = m_speed < 0.02 ? 0.02 : 0.01;
            Q_EMIT m_user->window().session().speedRequested(m_speed);
            QVERIFY(LiteralUser::awaits([this] { return m_user->shown().speed == m_speed; }));
            const QString told = QLatin1StringView(spec.name) + QStringLiteral(": ") + caption();
            QVERIFY2(!caption().isEmpty() && caption() != before && caption().size() <= 100,
                     qPrintable(told));
            if (caption().size() > m_longest.size())
                m_longest = caption();
        }
    }

    QAction *command(CommandId id) { return m_user->window().commands()[id]; }
    QString caption()
    {
        return QString::fromStdString(
            followedBy(m_user->shown().news.title, m_user->shown().news.detail));
    }

    std::unique_ptr<LiteralUser> m_user;
    double m_speed = 0.02;
    QString m_longest;
};

QTEST_MAIN(TestActionCaptions)
#include "tst_action_captions.moc"
