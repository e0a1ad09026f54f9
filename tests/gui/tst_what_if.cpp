#include "formats/input/run_link.h"
#include "formats/scenario/parser.h"
#include "gui/panels/events/story_model.h"
#include "gui/panels/events/story_view.h"
#include "gui/story_teller.h"
#include "gui/time/tape_view.h"
#include "gui/widgets/row_copier.h"
#include "gui/window/side_panel.h"
#include "released/released.h"
#include "session/player/staged_run.h"

#include <QCryptographicHash>
#include <QStandardPaths>
#include <QTreeView>

using namespace flotilla;
using test::StoryTeller;

namespace {

constexpr const char *kErrands = "cluster 5 seed=12\nclient C1\n"
                                 "at 500ms\nsubmit C1 \"Buy milk\"\n"
                                 "at 800ms\nsubmit C1 \"Call the bank\"\n"
                                 "at 1100ms\nsubmit C1 \"Pay rent\"\n"
                                 "at 1300ms\ncrash S3\n";
constexpr Instant kEarly{700'000};
constexpr Instant kEnd{2'000'000};

} // namespace

/// Going back in time never looks like lost work.
class TestWhatIf : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_what_if"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aBranchSaysWhatStaysBehindUntilItIsLeft()
    {
        lookBack();
        QCOMPARE(prompt(), u"Sending here starts a branch");
        StoryTeller::type(QStringLiteral("set x 5\r"));
        m_user->rest();
        const QString told = QStringLiteral(
            "2 committed commands and 3 later actions stay behind "
            "in “original run”. leader_logs.db shows this new branch (let C1 send \"set x 5\").");
        QCOMPARE(m_user->notice(), told);
        QVERIFY(!prompt().contains(u"branch") && !isFading());
        m_user->playFor(Duration::millis(200));
        m_user->save(QStringLiteral("branch.flotilla"));
        QVERIFY(m_user->notice("messageBar").contains(u"It has 2 branches"));
        QCOMPARE(m_user->notice(), told);
        m_user->window().side().choose(CommandId::ShowDisk);
        QTRY_COMPARE(m_user->textOf("parentLabel"),
                     u"The branch “original run” has 3 rows that this file lacks.");
        QVERIFY(m_user->pressButton(QStringLiteral("Return there")));
        m_user->rest();
        QVERIFY(!m_user->shown().past && m_user->view().now == kEnd);
        QVERIFY(m_user->part("parentLabel") == nullptr && isFading());
        QVERIFY(m_user->pressButton(QStringLiteral("Show where the branches part")));
        QCOMPARE(m_user->view().now, kEarly);
    }

    void savingNamesAnUnreachedBookmarkByTheBeginningOfItsCaption()
    {
        m_user->openText("cluster 3\nrun until leader\nbookmark \"Who leads\\nnow?"
                         + QByteArray(" la").repeated(100'000) + "\"\n");
        m_user->save(QStringLiteral("part.flotilla"));
        const QString notice = m_user->notice("messageBar");
        QVERIFY(notice.contains(u"has not reached: “Who leads now? la la"));
        QVERIFY(notice.endsWith(u"…”.") && notice.size() < 3000);
    }

    void aPresentationHasNoHintAndItsNoticeFades()
    {
        lookBack();
        m_user->command(CommandId::Present);
        QVERIFY(!prompt().contains(u"branch"));
        m_user->act(act::Heal{});
        QVERIFY(m_user->notice().contains(u"stay behind") && isFading());
        QVERIFY(m_user->notice().endsWith(u" takes you back."));
    }

    void aLessonGetsNoHintAndNoCaption()
    {
        m_user->openText("cluster 3\nrun 1s\nbookmark \"Part 1\"\nrun 1s\nsay \"Look\"\nrun 1s\n");
        m_user->window().cursor().lookAt(Instant{1'000'000});
        QCOMPARE(m_user->captions(), QStringList{QStringLiteral("Part 1")});
        QVERIFY(!m_user->shown().warnsOfBranch && !m_user->headline().contains(u"Part 1"));
        m_user->act(act::Heal{});
        QVERIFY(!m_user->notice().contains(u"behind") && isFading());
    }

    void theMovesOfShortestAreOnlyFlags()
    {
        search::StagedRun run;
        run.setup = plainSetup(3, 1);
        run.moves.emplace_back().sentence = "S1 wins";
        m_user->openText(scenarioOf(run, QStringLiteral("Found")).toUtf8());
        QCOMPARE(m_user->captions().size(), 1);
        QVERIFY(!m_user->shown().bookmarks.front().place);
    }

    void anglesAreTextAndShiftMovesByOneEvent()
    {
        lookBack();
        m_user->command(CommandId::ToPresent);
        StoryTeller::type(QStringLiteral("<3 you\r> quoted\r"));
        m_user->rest();
        QCOMPARE(m_user->live().lastAct, u"submit C1 \"> quoted\"");
        QCOMPARE(m_user->live().branches->all.size(), std::size_t(1));
        const std::uint64_t last = m_user->shown().moment();
        for (const char *focus : {"canvas", "submitEdit", "storyView"}) {
            m_user->part(focus)->setFocus();
            StoryTeller::pressKey(QStringLiteral("Shift+Left"));
            QCOMPARE(m_user->shown().moment(), last - 1);
            StoryTeller::pressKey(QStringLiteral("Shift+Right"));
            QCOMPARE(m_user->shown().moment(), last);
        }
        StoryTeller::type(QStringLiteral("ab"));
        StoryTeller::pressKey(QStringLiteral("Shift+Left"));
        QCOMPARE(m_user->part("submitEdit")->property("selectedText").toString(), u"b");
    }

    void theWayBackEndsWhereTheWhatIfBegan()
    {
        lookBack();
        const BranchPoint began = m_user->point();
        StoryTeller::type(QStringLiteral("Water the plants\r"));
        m_user->rest();
        m_user->playFor(Duration::millis(200));
        QVERIFY(m_user->choose(QStringLiteral("File > Back to “original run”")));
        m_user->rest();
        QVERIFY(m_user->point() == began && m_user->live().view->now == kEnd);
        QVERIFY(m_user->notice().contains(u"1 committed command and 1 action stay behind"));
        QCOMPARE(m_user->live().branches->all.size(), std::size_t(2));
    }

    void theKeyDeletesAWordThenLeadsToTheParentThenToTheEarlierRun()
    {
        m_user->playFor(Duration::millis(200));
        const Instant earlier = m_user->view().now;
        lookBack();
        StoryTeller::type(QStringLiteral("Water the plants\rtwo words"));
        const auto press = [this] {
            StoryTeller::pressKey(QStringLiteral("Ctrl+Backspace"));
            m_user->rest();
        };
        press();
        QCOMPARE(m_user->textOf("submitEdit"), u"two ");
        QElapsedTimer sinceDeletion;
        sinceDeletion.start();
        press();
        QCOMPARE(m_user->live().branches->current, 2);
        QVERIFY(StoryTeller::awaits([&] {
            if (m_user->live().branches->current == 2)
                press();
            return m_user->live().branches->current == 1;
        }));
        QVERIFY2(sinceDeletion.elapsed() >= 1000, "One press too many has left the branch.");
        QVERIFY(m_user->view().now == kEarly && m_user->live().view->now == kEnd);
        press();
        QCOMPARE(m_user->view().now, earlier);
    }

    void aHeldKeyStaysInTheBranchEvenIfOneRepeatLooksLikeAFreshPress()
    {
        lookBack();
        StoryTeller::type(QStringLiteral("Water the plants\r"));
        m_user->rest();
        QWidget *field = m_user->part("submitEdit");
        field->setFocus();
        QKeyEvent repeat(QEvent::KeyPress, Qt::Key_Backspace, Qt::ControlModifier, {}, true);
        QCoreApplication::sendEvent(field, &repeat);
        StoryTeller::pressKey(QStringLiteral("Ctrl+Backspace"));
        m_user->rest();
        QCOMPARE(m_user->live().branches->current, 2);
    }

    void keysMoveTimeAfterAClickInEvents()
    {
        lookBack();
        m_user->window().side().choose(CommandId::ShowFeed);
        auto *list = m_user->window().findChild<StoryView *>();
        QVERIFY(StoryTeller::awaits([list] { return list->indexAt({60, 90}).isValid(); }));
        list->setFocus(Qt::TabFocusReason);
        StoryTeller::pressKey(QStringLiteral("End"));
        QVERIFY(m_user->shown().past);
        StoryTeller::clickOn(list->viewport(), {60, 90});
        const BranchPoint clicked = m_user->point();
        StoryTeller::pressKey(QStringLiteral("Left"));
        QTRY_VERIFY(m_user->point() < clicked);
        StoryTeller::pressKey(QStringLiteral("End"));
        QTRY_VERIFY(!m_user->shown().past);
    }

    void findTakesTheKeysFromAnyPanel()
    {
        lookBack();
        m_user->window().side().choose(CommandId::ShowTiming);
        StoryTeller::pressKey(QStringLiteral("Ctrl+F"));
        StoryTeller::type(QStringLiteral("milk"));
        QCOMPARE(m_user->textOf("textEdit"), u"milk");
        StoryTeller::pressKey(QStringLiteral("Esc"));
        StoryTeller::type(QStringLiteral("tea"));
        QCOMPARE(m_user->textOf("textEdit"), u"");
        QCOMPARE(m_user->textOf("submitEdit"), u"tea");
    }

    void aBranchKeepsTheAmpersandOfItsName()
    {
        lookBack();
        Q_EMIT m_user->link().nameBranchRequested(1, QStringLiteral("Q&A"));
        m_user->act(act::Heal{});
        QTRY_COMPARE(Commands::nameOf(m_user->window().commands()[CommandId::PreviousRun]),
                     u"Back to “Q&A”");
    }

    void anOutageIsSetUpByNameAndNumber()
    {
        m_user->click(LinkHit{NodeId{0}, NodeId{1}}, Qt::RightButton);
        QVERIFY(m_user->choose(QStringLiteral("Cut one way: S2 → S1")));
        m_user->rest();
        QVERIFY(m_user->view().links.isUp(NodeId{0}, NodeId{1}));
        QVERIFY(!m_user->view().links.isUp(NodeId{1}, NodeId{0}));
        m_user->click(NodeId{2}, Qt::RightButton);
        QVERIFY(m_user->choose(QStringLiteral("Disk > Set the disk's delay")));
        QTRY_VERIFY(m_user->part("delayBox") != nullptr);
        QTest::keyClicks(m_user->part("delayBox"), QStringLiteral("650\r"));
        QTRY_VERIFY(m_user->view().servers[2].disk);
        QCOMPARE(m_user->view().servers[2].disk->options.delayMin, Duration::millis(650));
    }

    void repeatingLeavesTheViewAndNamesAnotherRole()
    {
        lookBack();
        m_user->act(act::Transfer{Names::serverId(2), Names::serverId(0)});
        const BranchPoint here = m_user->point();
        m_user->window().side().choose(CommandId::ShowBranches);
        QVERIFY(m_user->pressButton(QStringLiteral("Repeat my later actions")));
        m_user->rest();
        QVERIFY(m_user->point() == here && m_user->live().view->now == kEnd);
        QCOMPARE(m_user->notice(),
                 u"3 later actions are repeated, and are on the timeline.\n"
                 "At 1.300 s, “crash S3” meets S3 as a follower, not as the leader.");
        m_user->command(CommandId::UndoAct);
        QVERIFY(m_user->point() == here && !m_user->shown().past);
        QCOMPARE(m_user->headline(), u"Undone: repeat your later actions.");
        QVERIFY(m_user->notice().contains(u"3 later actions stay behind"));
    }

    void theSmallestWindowOffersToRepeat()
    {
        m_user->window().resize(860, 560);
        lookBack();
        m_user->act(act::Heal{});
        QVERIFY(m_user->pressButton(QStringLiteral("Repeat actions")));
        m_user->rest();
        QVERIFY(m_user->notice().startsWith(u"3 later actions are repeated"));
    }

    void onHalfAScreenANoticeIsWholeAndFades()
    {
        m_user->window().resize(683, 740);
        lookBack();
        m_user->act(act::Heal{});
        QVERIFY(m_user->notice().contains(u"stay behind") && isFading());
        const QWidget *bar = m_user->part("branchBar");
        QTRY_COMPARE(bar->visibleRegion().boundingRect(), bar->rect());
        m_user->command(CommandId::RepeatActions);
        QVERIFY(m_user->notice().contains(u"are repeated") && isFading());
    }

    void onHalfAScreenBothBranchesAreListed()
    {
        lookBack();
        m_user->act(act::Heal{});
        m_user->window().side().choose(CommandId::ShowBranches);
        m_user->window().resize(683, 740);
        QTRY_VERIFY(isFading());
        m_user->part("branchBar")->hide();
        const auto *tree = m_user->window().findChild<QTreeView *>(QStringLiteral("branchesTree"));
        QTRY_VERIFY(tree->viewport()->height() >= 2 * tree->sizeHintForRow(0));
        m_user->window().resize(360, 740);
        QTRY_VERIFY(tree->width() <= 360
                    && tree->viewport()->height() >= 2 * tree->sizeHintForRow(0));
        m_user->window().resize(683, 740);
        QTRY_VERIFY(m_user->part("BackToParentButton") != nullptr);
        QVERIFY(m_user->pressButton(QStringLiteral("Back to where the branch began")));
        m_user->rest();
        QVERIFY(m_user->notice().startsWith(u"You are back"));
    }

    void anUndoAtABookmarkHasTheHeadline()
    {
        lookBack();
        m_user->bookmark(QStringLiteral("Only the milk is safe"));
        m_user->act(act::Crash{Names::serverId(1)});
        m_user->command(CommandId::UndoAct);
        QCOMPARE(m_user->headline(), u"Undone: crash S2.");
        m_user->bookmark(QStringLiteral("Once more"));
        QCOMPARE(m_user->headline(), u"⚑ Once more");
    }

    void anEditedStoryCanKeepItsLaterBookmarks()
    {
        m_user->playFor(Duration::seconds(1));
        m_user->bookmark(QStringLiteral("Before"));
        m_user->act(act::Crash{Names::serverId(1)});
        m_user->bookmark(QStringLiteral("After"));
        m_user->playFor(Duration::millis(200));
        const QStringList captions = m_user->captions();
        const QString file = QStringLiteral("story.flotilla");
        m_user->save(file);
        m_user->open(file);
        QVERIFY(m_user->notice("messageBar").contains(u"The timeline has all of it"));
        m_user->window().cursor().lookAt(kEarly);
        m_user->act(act::Submit{Names::clientId(0), "Forgotten line", {}});
        QCOMPARE(m_user->notice("messageBar"), QString());
        m_user->command(CommandId::RepeatActions);
        QVERIFY(m_user->notice().contains(u"left behind: 2") && m_user->captions().isEmpty());
        QVERIFY(m_user->pressButton(QStringLiteral("Copy the bookmarks here")));
        m_user->save(file);
        m_user->open(file);
        QCOMPARE(m_user->captions(), captions);
        for (const ShownBookmark &one : ShownBookmarks(m_user->shown().bookmarks)) {
            m_user->window().cursor().showPoint(one.place->point());
            QCOMPARE(m_user->view().servers[1].up, one.mark.caption == u"Before");
        }
    }

    void aBookmarkShowsTheMomentBeforeAnActionOfItsTime()
    {
        m_user->playFor(Duration::millis(500));
        m_user->bookmark(QStringLiteral("All is <b>well</b>"));
        const BranchPoint marked = m_user->point();
        m_user->act(act::Isolate{Names::serverId(2)});
        QVERIFY(!m_user->headline().contains(u"well"));
        m_user->playFor(Duration::millis(500));
        auto *tape = m_user->window().findChild<TapeView *>();
        StoryTeller::clickOn(tape, {qRound(tape->place().x(marked.at)) + 2, 10});
        QVERIFY(m_user->point() == marked);
        QCOMPARE(m_user->headline(), u"⚑ All is <b>well</b>");

        auto *list = m_user->window().findChild<StoryView *>();
        const int row = m_user->window().findChild<StoryModel *>()->currentRow();
        QVERIFY(list->findChild<RowCopier *>()->allText().split(u'\n')[row].endsWith(
            u"Bookmark: All is <b>well</b>"));
        m_user->command(CommandId::ToPresent);
        list->setCurrentIndex(list->model()->index(row, 0));
        QTest::keyClick(list, Qt::Key_Return);
        QVERIFY(m_user->point() == marked);
        m_user->bookmark({});
        QVERIFY(m_user->captions().isEmpty());
    }

    void stepStopsAtEachBookmarkInBothDirections()
    {
        lookBack();
        QStringList marked;
        for (const std::int64_t millis : {100, 541, 700, 720, 1300, 2000}) {
            m_user->window().cursor().lookAt(Instant{millis * 1000});
            m_user->bookmark(QString::number(millis));
            marked << m_user->headline();
        }
        QStringList met;
        for (; m_user->shown().moment() > 0 || m_user->view().now > Instant{};
             m_user->window().cursor().toPreviousStep())
            met.prepend(m_user->headline());
        QCOMPARE(met.filter(QStringLiteral("⚑")), marked);
        for (met.clear(); m_user->shown().past; met << m_user->headline())
            m_user->step();
        QCOMPARE(met.filter(QStringLiteral("⚑")), marked);
    }

    void aScenarioStopsAtItsBookmarkAndSavingSaysWhatIsLeftOut()
    {
        m_user->openText("cluster 3\nrun 433ms\nbookmark \"Calm\"\nrun 1s\ncrash leader\n");
        while (m_user->view().now < Instant{432'999})
            m_user->step();
        QCOMPARE(m_user->headline(), u"⚑ Calm");
        m_user->save(QStringLiteral("half.flotilla"));
        QVERIFY(m_user->notice("messageBar").contains(u"lacks the rest of the scenario"));
        m_user->playFor(Duration::seconds(2));
        m_user->save(QStringLiteral("whole.flotilla"));
        QVERIFY(m_user->notice("messageBar").endsWith(u"whole.flotilla"));
    }

    void aBookmarkWithoutAPlaceIsOnlyAFlagInAnotherBranch()
    {
        m_user->openText(QByteArray(kErrands) + "at 1500ms\nbookmark \"S3 is down\"\nat 2s\n");
        QVERIFY(m_user->shown().bookmarks.front().place);
        m_user->window().cursor().lookAt(Instant{1'500'000});
        const BranchPoint marked = m_user->point();
        m_user->act(act::Heal{});
        QVERIFY(m_user->shown().bookmarks.front().isAt(marked));
        m_user->window().cursor().lookAt(kEarly);
        m_user->act(act::Heal{});
        m_user->playFor(Duration::seconds(1));
        QCOMPARE(m_user->captions().size(), 1);
        QVERIFY(!m_user->shown().bookmarks.front().place);
    }

    void aRecordThatEndsWithAnActionLoadsWhole()
    {
        const QByteArray record = QByteArray(kRecordHeading.data()) + '\n' + kErrands;
        for (const QByteArray &text :
             {record, QByteArray("\xef\xbb\xbf" + record).replace("\n", "\r\n")}) {
            m_user->openText(text);
            QVERIFY(m_user->point() == BranchPoint{} && m_user->live().acts == 4);
            QVERIFY(m_user->pressButton(QStringLiteral("Go to its end")));
            QVERIFY(!m_user->view().servers[2].up);
        }
        QVERIFY(m_user->window().opener().openLink(
            *linkTo(LinkedRun{QString::fromUtf8(record), kEarly}, {})));
        m_user->rest();
        QVERIFY(m_user->view().now == kEarly && m_user->live().acts == 4);
        m_user->openText(kErrands);
        QVERIFY(!m_user->shown().past && m_user->live().acts == 0);
    }

    void aContinuedRunHasItsPositionsAndItsSpeed()
    {
        lookBack();
        const LayoutWishes dragged{{{Names::serverId(1), QPointF(0.25, 0.5)}}};
        m_user->canvas().setWishes(dragged);
        m_user->command(CommandId::Faster);
        QTRY_VERIFY(m_user->live().speed > kNormalSpeed);
        const Snapshot before = m_user->live();
        m_user->window().opener().openPlain(3, 1);
        m_user->rest();
        QVERIFY(m_user->canvas().options().wishes.moved.empty());
        StoryTeller next;
        QVERIFY(next.isReady() && next.window().opener().openStored(before.dataFolder)
                && next.isReady());
        QVERIFY(next.canvas().options().wishes == dragged);
        QTRY_COMPARE(next.live().speed, before.speed);
    }

    /// The hashes are of the traces that c2a6be3a writes.
    void releasedRunsOpenWithTheirBranchesAndBookmarks()
    {
        const QByteArray original =
            "8b80c346953a51e3695e5a6558f951dd96e605d60141839059ee02be4a1bebd6";
        const QByteArray branch =
            "1a812f447a46ebeac966a1e78bebdff1824442a273aeb3a419c2c8982ca83545";
        const QStringList captions{QStringLiteral("Everyone agrees"),
                                   QStringLiteral("In the branch"), QStringLiteral("New leader")};
        const QString stem = test::releasedRoot() + QStringLiteral("/c2a6be3a/what-if");
        const test::ReleasedFolder folder(QStringLiteral("c2a6be3a"), QStringLiteral("what-if"));
        RunOpener &opener = m_user->window().opener();
        QVERIFY(opener.openStored(folder.path()) && m_user->isReady());
        QCOMPARE(m_user->captions(), captions);
        QCOMPARE(traceHash(QStringLiteral("folder.ndjson")), branch);
        m_user->command(CommandId::PreviousRun);
        QCOMPARE(m_user->view().now, Instant{1'057'115});
        QCOMPARE(m_user->captions(), captions);
        QVERIFY(!m_user->shown().bookmarks[1].place); // its caption is not about this branch
        QCOMPARE(traceHash(QStringLiteral("parent.ndjson")), original);

        QVERIFY(opener.openScenario(stem + QStringLiteral(".flotilla")) && m_user->isReady());
        QCOMPARE(m_user->captions(), captions.first(2));
        QCOMPARE(traceHash(QStringLiteral("file.ndjson")), branch);
        const QString link =
            QString::fromLatin1(test::bytesOf(stem + QStringLiteral("-link.txt")).trimmed());
        QVERIFY(opener.openLink(link) && m_user->isReady());
        QCOMPARE(m_user->captions(), captions.first(2));
        QCOMPARE(traceHash(QStringLiteral("link.ndjson")), branch);
    }

    /// The folder has the digests that 75e53602 has stored, and the hashes are of its traces.
    void releasedBookmarksKeepTheirPlaces()
    {
        const QByteArray original =
            "44371d892beee6f58512ab99953bc4c327893ec4243d3c067d2bbfd2e64de4d0";
        const QByteArray branch =
            "da3745fed9f625209e7413e7796984fab5e64c183a358720e11579e4610ab078";
        const auto check = [this](const QString &last, const char *name, const QByteArray &hash) {
            QCOMPARE(m_user->captions().join(u'|'),
                     QStringLiteral("Everyone agrees|The cable is cut|") + last);
            const ShownBookmarks marks = m_user->shown().bookmarks;
            QVERIFY(marks[0].place && marks[1].place && marks[2].place);
            QCOMPARE(marks[0].place->moment + 1, marks[1].place->moment);
            QCOMPARE(traceHash(QLatin1StringView(name)), hash);
        };
        const QString stem = test::releasedRoot() + QStringLiteral("/75e53602/what-if");
        const test::ReleasedFolder folder(QStringLiteral("75e53602"), QStringLiteral("what-if"));
        RunOpener &opener = m_user->window().opener();
        QVERIFY(opener.openStored(folder.path()) && m_user->isReady());
        check(QStringLiteral("What-if"), "folder.ndjson", branch);
        const ShownBookmarks stored = m_user->shown().bookmarks;
        m_user->command(CommandId::PreviousRun);
        check(QStringLiteral("Healed"), "parent.ndjson", original);
        QVERIFY(opener.openScenario(stem + QStringLiteral(".flotilla")) && m_user->isReady());
        check(QStringLiteral("What-if"), "file.ndjson", branch);
        QVERIFY(m_user->shown().bookmarks == stored);
        const QByteArray link = test::bytesOf(stem + QStringLiteral("-link.txt")).trimmed();
        QVERIFY(opener.openLink(QString::fromLatin1(link)) && m_user->isReady());
        check(QStringLiteral("What-if"), "link.ndjson", branch);
    }

private:
    [[nodiscard]] QByteArray traceHash(const QString &name)
    {
        m_user->save(name);
        return QCryptographicHash::hash(test::bytesOf(m_user->path(name)),
                                        QCryptographicHash::Sha256)
            .toHex();
    }
    void lookBack()
    {
        m_user->openText(QByteArray(kErrands) + "at 2s\n");
        m_user->window().cursor().lookAt(kEarly);
    }
    [[nodiscard]] QString prompt() const
    {
        return m_user->part("submitEdit")->property("placeholderText").toString();
    }
    [[nodiscard]] bool isFading() const
    {
        return m_user->window().findChild<MessageBar *>(QStringLiteral("branchBar"))->isFading();
    }

    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestWhatIf)
#include "tst_what_if.moc"
