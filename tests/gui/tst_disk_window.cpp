#include "formats/scenario/parser.h"
#include "gui/actions/possible_commands.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/panels/why/inspection.h"
#include "gui/panels/why/why_answer.h"
#include "picture/stage/stage_painter.h"
#include "session/player/runner.h"
#include "session/session_thread.h"
#include "sim/pure_engine.h"

#include <QContextMenuEvent>
#include <QLabel>
#include <QMenu>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace flotilla;

/// What the stage, the headline, "Why?" and the menus make of slow, lazy and damaged disks.
class TestDiskWindow : public QObject {
    Q_OBJECT

    static constexpr NodeId kS1{0};
    static constexpr NodeId kS2{1};
    static constexpr NodeId kS3{2};
    /// S1 leads, and its no-op is on every disk.
    static constexpr const char *kLed =
        "cluster 3\nclient C1 at=S1\ntimeout S1\nrun until applied 1\nrun 20ms\n";
    static constexpr const char *kHeld =
        "disk delay=40ms\ncall C1 put x 1\nrun until S2 lastLogIndex=2\nrun 20ms\n";
    /// x=1 is acknowledged by S1 and S2, from their caches.
    static constexpr const char *kCached =
        "disk flush=120s\ncrash S3\ncall C1 put x 1\nrun until client C1 done\n";

    static Snapshot played(const QByteArray &lines)
    {
        const auto script = parseScript(QStringLiteral("t"), kLed + lines);
        if (!script)
            qFatal("%s", script.error().message.c_str());
        PureEngine engine(script->setup);
        engine.keepTimeline();
        if (!engine.start() || !playScript(*script, engine).done)
            qFatal("it does not play: %s", lines.constData());
        Snapshot snapshot;
        snapshot.timeline = engine.timeline();
        snapshot.view = std::make_shared<const ClusterView>(snapshot.timeline.at(engine.now()));
        return snapshot;
    }
    static Headline headlineIn(const Snapshot &snapshot)
    {
        return headlineOf(*snapshot.view, {}, {}, &snapshot.timeline);
    }
    static QString whyOf(const Snapshot &snapshot, const WhyHit &question)
    {
        const WhyAnswer answer = answerWhy(snapshot, question);
        QString text = answer.title;
        for (const WhyLine &line : answer.lines)
            text += u'\n' + line.text;
        return text;
    }

    /// A picture of the stage, and where its parts are.
    struct Painted {
        explicit Painted(const Snapshot &snapshot)
            : view(*snapshot.view), layout(stageLayoutOf(view, image.rect(), theme, {}))
        {
            QPainter painter(&image);
            StageContent content;
            content.headline = headlineIn(snapshot);
            StagePainter().paint(painter, view, theme, layout, content);
        }
        [[nodiscard]] QRectF cell(NodeId server, std::uint32_t index) const
        {
            const LogColumns columns(layout.table, view);
            return columns.cell(server, *columns.find(Index{index}));
        }
        /// Returns the colour of the line below an entry, at a share of its width.
        [[nodiscard]] QColor below(NodeId server, std::uint32_t index, qreal share,
                                   int down = 4) const
        {
            const QRectF box = cell(server, index);
            return image.pixelColor(qRound(box.left() + box.width() * share),
                                    qRound(box.bottom()) + down);
        }
        [[nodiscard]] bool has(const QRectF &box, const QColor &colour) const
        {
            const QRect all = box.toRect();
            for (int y = all.top(); y <= all.bottom(); ++y)
                for (int x = all.left(); x <= all.right(); ++x)
                    if (image.pixelColor(x, y) == colour)
                        return true;
            return false;
        }

        const ClusterView &view;
        QImage image{980, 540, QImage::Format_RGB32};
        Theme theme = Theme::light();
        StageLayout layout;
    };

private Q_SLOTS:
    void theStageShowsWhereEachEntryIs()
    {
        const Snapshot plain = played("call C1 put x 1\nrun until client C1 done\n");
        const Painted without(plain);
        QCOMPARE(without.below(kS2, 2, 0.5), without.theme.paper);

        const Snapshot held = played(kHeld);
        const Painted saving(held);
        QCOMPARE(saving.below(kS2, 1, 0.5), saving.theme.quiet);
        QCOMPARE(saving.below(kS2, 2, 0.4), saving.theme.ink); // half of the save is over
        QCOMPARE(saving.below(kS2, 2, 0.6), saving.theme.panel);
        QVERIFY(held.view->inFlight.empty());
        const QPointF start = saving.layout.circle.laneOf(kS2, kS1).p1();
        QVERIFY(saving.has({start - QPointF(6, 6), QSizeF(12, 12)}, saving.theme.panel));

        const Snapshot cached = played(kCached);
        const Painted lazy(cached);
        QCOMPARE(lazy.below(kS2, 2, 0.5, 2), lazy.theme.alarm);
    }

    void aFailureVisiblyTakesEntriesAway()
    {
        for (const char *failure :
             {"powerfail S2\n", "crash S2\ndamage S2 tail=1\n", "crash S2\ndamage S2 entry=2\n"}) {
            const Snapshot after = played(QByteArray(kCached) + failure);
            const Painted stage(after);
            QVERIFY2(stage.has(stage.cell(kS2, 2), stage.theme.alarm), failure);
            QVERIFY(!stage.has(stage.cell(kS2, 1), stage.theme.alarm));
        }
        const Snapshot crashed = played(QByteArray(kCached) + "crash S2\n");
        QVERIFY(headlineIn(crashed).losses.empty());
    }

    void theHeadlineKnowsTheDisk()
    {
        const auto said = [](const QByteArray &lines) {
            const Headline headline = headlineIn(played(lines));
            return QString::fromStdString(headline.title + ' ' + headline.detail);
        };
        QVERIFY(said(kHeld).endsWith(u"A copy counts only when it is saved."));
        QVERIFY(said(kCached).endsWith(u"a power failure can lose it."));
        QVERIFY(said(QByteArray(kCached) + "powerfail S2\n")
                    .endsWith(u"S2 has lost entry 2, which had not reached its disk."));
        QCOMPARE(said(QByteArray(kCached) + "powerfail all\n"),
                 u"There is no leader. S1 and S2 have lost entries.");
        QVERIFY(said("disk S1 delay=1s blocking=on\npropose S1 \"x\"\n")
                    .startsWith(u"S1 leads term 1, but waits for its disk."));
    }

    void whyIsThisReplyLate()
    {
        const Snapshot held = played(kHeld);
        QVERIFY(whyOf(held, kS2).contains(u"S2 began to save entry 2, which takes 40 ms"));
        const Inspection inspected = inspectionOf(held, *held.view->server(kS2));
        QVERIFY(std::ranges::any_of(inspected.lines, [](const auto &line) {
            return line.field == u"waits for the save"
                   && line.value == u"AppendEntriesReply for S1";
        }));
        QVERIFY(whyOf(held, Names::clientId(0)).contains(u"S2 is saving entry 2"));
        const Snapshot sent = played(QByteArray(kHeld) + "run until S2 saved=2\n");
        const QString why = whyOf(sent, MessageHit{sent.view->inFlight.back().id});
        QVERIFY2(why.contains(u"It had held it back for up to 40 ms")
                     && why.contains(u"So it appended entry 2"),
                 qPrintable(why));
    }

    void whyDidThisElectionStart()
    {
        const Snapshot run =
            played("disk S1 delay=1s blocking=on\npropose S1 \"x\"\nrun until leaders 2\n");
        const QString why = whyOf(run, run.view->leader()->id);
        QVERIFY2(why.contains(u"S1 began to save entry 2, which takes 1000 ms. Its disk blocks it"),
                 qPrintable(why));
    }

    void whereDidThisEntryGo()
    {
        const Snapshot run =
            played(QByteArray(kCached) + "powerfail S1\ncrash S2\ndamage S2 wipe\n");
        QCOMPARE(whyOf(run, EntryHit{NodeId{}, Index{2}}),
                 u"Where did the committed entry 2 go?\n"
                 u"x=1 is committed. S1 has counted S1 and S2: 2 of 3.\n"
                 u"S1, the leader, loses power. S1 loses entry 2 with the disk's cache.\n"
                 u"Saved state is damaged on S2. S2 loses term 1, its vote and entries 1 to 2.");
        QVERIFY(whyOf(run, EntryHit{NodeId{}, Index{1}})
                    .startsWith(u"Why is entry 1 of S1 committed?"));
        QVERIFY(whyOf(run, kS1).contains(
            u"S1 lost power, and with it what was only in its cache: entry 2"));
        QVERIFY(whyOf(run, kS2).contains(u"S2 was damaged: its file is gone"));
        QVERIFY(whyOf(run, kS3).contains(u"still on its disk"));
    }

    void theMenuHasTheFaultsAndTheWordsFollow()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_disk_window"));
        QSettings().clear();
        const QTemporaryDir folder;
        MainWindow window(RunBook(folder.path()), MainWindow::Begin{});
        SessionThread session;
        session.serve(window.session());
        window.resize(1366, 768);
        window.show();
        auto *canvas = window.findChild<ClusterCanvas *>(QStringLiteral("canvas"));
        const auto *notice = window.findChild<QLabel *>(QStringLiteral("brokenRules"));
        QTRY_VERIFY_WITH_TIMEOUT(canvas->view() != nullptr, 20'000);
        QVERIFY(window.opener().openLink(QStringLiteral("#lesson=26")));
        QTRY_VERIFY_WITH_TIMEOUT(notice->isVisible(), 20'000);
        QVERIFY(notice->text().startsWith(u"This is not Raft: servers reply before"));
        QVERIFY(canvas->wordsOf(EntryHit{kS2, Index{2}}).contains(u"only in the cache"));
        QVERIFY(canvas->wordsOf(kS2).contains(u"only in the cache: entry 2, for another"));

        const auto choose = [&](NodeId server, CommandId command) {
            const QPoint at = canvas->rectOf(server).center().toPoint();
            QContextMenuEvent click(QContextMenuEvent::Mouse, at, canvas->mapToGlobal(at));
            QCoreApplication::sendEvent(canvas, &click);
            auto *menu = canvas->findChild<QMenu *>(QStringLiteral("canvasMenu"));
            QAction *action = window.commands()[command];
            QVERIFY(menu != nullptr && menu->findChild<QMenu *>()->actions().contains(action));
            action->trigger();
            menu->close();
            QTRY_VERIFY(canvas->findChild<QMenu *>(QStringLiteral("canvasMenu")) == nullptr);
        };
        const auto server = [&](NodeId id) { return *canvas->view()->server(id); };
        choose(kS2, CommandId::CutPower);
        QTRY_VERIFY(!server(kS2).up && server(kS2).log.lastIndex() == Index{1});
        choose(kS3, CommandId::DamageEntry);
        QTRY_VERIFY(server(kS3).isDamaged() && server(kS3).disk->damage.unreadable == Index{2});
        choose(kS1, CommandId::StallDisk);
        QTRY_VERIFY(server(kS1).disk->options.blocking);
        QCOMPARE(server(kS1).disk->options.delayMin, Duration::millis(600));
        window.commands()[CommandId::MendRules]->trigger();
        QTRY_VERIFY(!notice->isVisible());

        showPossibleCommands(window.commands(), {.takes = [](const Action &) { return false; }});
        for (const CommandId command :
             {CommandId::SlowDisk, CommandId::CutPower, CommandId::WipeFile, CommandId::CutFile,
              CommandId::CutAllPower})
            QVERIFY(!window.commands()[command]->isVisible());
    }
};

QTEST_MAIN(TestDiskWindow)
#include "tst_disk_window.moc"
