#include "gui/panels/lesson/lesson_panel.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"

#include <QClipboard>
#include <QLineEdit>
#include <QSpinBox>
#include <QStandardPaths>
#include <QTableView>

using namespace flotilla;
using namespace flotilla::test;

/// The window does what a user expects who leaves the usual path.
class TestSideSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_side_steps"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
        m_user->openText("cluster 3 seed=12 compactAfter=12\nclient C1\nat 1s\n");
    }
    void cleanup() { m_user.reset(); }

    void aDroppedMessageIsNamed()
    {
        const NodeId leader = m_user->view().leader()->id;
        m_user->act(act::Heartbeat{leader});
        const MessageView dropped = m_user->view().inFlight.back();
        m_user->window().selection().choose(MessageHit{dropped.id});
        m_user->command(CommandId::DropMessage);
        QCOMPARE(m_user->headline(), QStringLiteral("You drop one heartbeat from S%1 to S%2.")
                                         .arg(leader.value + 1)
                                         .arg(dropped.message->to.value + 1));
    }

    void leavingThePartitionToolSaysThatNothingIsCut()
    {
        m_user->command(CommandId::Partition);
        StoryTeller::pressKey(QStringLiteral("Return"));
        QVERIFY(!m_user->notice("messageBar").contains(u"cancelled"));
        m_user->command(CommandId::Partition);
        QVERIFY(m_user->pressButton(QStringLiteral("Play")));
        QVERIFY(m_user->notice("messageBar").contains(u"cancelled"));
        m_user->command(CommandId::Partition);
        QCOMPARE(m_user->notice("messageBar"), QString());
    }

    void copyInEventsTakesTheHighlightedStep()
    {
        m_user->window().side().choose(CommandId::ShowFeed);
        auto *list = qobject_cast<QTableView *>(m_user->part("storyView"));
        settleLayouts();
        StoryTeller::clickOn(list->viewport(),
                             list->visualRect(list->model()->index(0, 0)).center());
        const QString clicked = m_user->headline();
        m_user->step();
        QVERIFY(m_user->headline() != clicked);
        const auto copied = [] {
            StoryTeller::pressKey(
                QKeySequence(QKeySequence::Copy).toString(QKeySequence::NativeText));
            return QGuiApplication::clipboard()->text();
        };
        QTRY_VERIFY2(copied().contains(m_user->headline()), qPrintable(copied()));
    }

    void neverCanBeTypedOverANumber()
    {
        m_user->window().side().choose(CommandId::ShowTiming);
        auto *box = qobject_cast<QSpinBox *>(m_user->part("compactAfterBox"));
        QTRY_COMPARE(box->value(), 12);
        box->setFocus(Qt::TabFocusReason);
        StoryTeller::type(QStringLiteral("never\r"));
        QTRY_COMPARE(m_user->live().options.front().compactAfter, 0U);
        box->setFocus(Qt::MouseFocusReason);
        box->stepUp();
        StoryTeller::type(QStringLiteral("new price"));
        QCOMPARE(m_user->textOf("submitEdit"), u"new price");
    }

    void spacesAreNoCommand()
    {
        auto *field = qobject_cast<QLineEdit *>(m_user->part("submitEdit"));
        const auto before = m_user->live().acts;
        field->setFocus();
        field->setText(QStringLiteral("   "));
        StoryTeller::type(QStringLiteral("\r"));
        m_user->rest();
        QCOMPARE(m_user->live().acts, before);
        QCOMPARE(field->text(), QString());
    }

    void noQuestionIsOfferedAboutAnEntryOfTheFuture()
    {
        Selection &selection = m_user->window().selection();
        selection.choose(EntryHit{Names::serverId(0), Index{1}});
        QTRY_VERIFY(m_user->textOf("whyButton").contains(u"entry 1"));
        m_user->window().cursor().lookAt(Instant{1'000});
        QTRY_VERIFY(m_user->part("whyButton") == nullptr);
        Q_EMIT selection.changed();
        const auto *delay = m_user->canvas()
                                .findChild<QWidget *>(QStringLiteral("whyButton"))
                                ->findChild<QTimer *>();
        QTRY_VERIFY(!delay->isActive());
        QVERIFY(m_user->part("whyButton") == nullptr);
    }

    void aLessonStaysInSightAfterItsPresentation()
    {
        QVERIFY(m_user->window().opener().openScenario(
            QStringLiteral(":/flotilla/lessons/01-first-election.flotilla")));
        const LessonPanel *lesson = m_user->window().side().lessons();
        QTRY_VERIFY(lesson->isOpen() && lesson->isVisible());
        m_user->command(CommandId::Present);
        m_user->command(CommandId::Present);
        QVERIFY(lesson->isVisible());
    }

    void aBranchThatIsReopenedOffersTheBookmarksOfItsParent()
    {
        m_user->act(act::Crash{Names::serverId(1)});
        m_user->bookmark(QStringLiteral("S2 is gone"));
        m_user->playFor(Duration::millis(100));
        m_user->window().cursor().lookAt(Instant{700'000});
        m_user->act(act::Submit{Names::clientId(0), "Forgotten line", {}});
        const QString folder = m_user->live().dataFolder;
        for (const char *other : {"cluster 3\n", "cluster 5\n"}) // The last run stays in memory.
            m_user->openText(other);
        QVERIFY(m_user->window().opener().openStored(folder));
        QVERIFY(StoryTeller::awaits([&] { return m_user->live().dataFolder == folder; }));
        m_user->command(CommandId::RepeatActions);
        QVERIFY(m_user->pressButton(QStringLiteral("Copy the bookmarks here")));
        QTRY_COMPARE(m_user->captions(), QStringList{QStringLiteral("S2 is gone")});
    }

private:
    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestSideSteps)
#include "tst_side_steps.moc"
