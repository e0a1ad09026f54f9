#include "gui/story_teller.h"

#include <QDialogButtonBox>
#include <QListWidget>
#include <QPushButton>
#include <QStandardPaths>
#include <QTextDocumentFragment>
#include <QToolButton>

using namespace flotilla;
using namespace flotilla::test;

/// Things that a new user tries without the manual.
class TestFirstMinutes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_first_minutes"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
        m_user->playFor(Duration::millis(600));
    }
    void cleanup() { m_user.reset(); }

    void theWayToAskStaysInSightWithItsKey()
    {
        using enum CommandId;
        QAction *ask = m_user->window().commands()[CommandPalette];
        for (const int width : {1366, 683})
            for (const CommandId panel : {ShowLessons, ShowWhy, ShowTiming, ShowDisk, HidePanel}) {
                m_user->window().resize(width, 740);
                m_user->command(panel);
                QVERIFY(m_user->textOf("askButton")
                            .contains(ask->shortcut().toString(QKeySequence::NativeText)));
            }
        m_user->window().commands().setShortcut(ask, Qt::Key_F7);
        QVERIFY(m_user->textOf("askButton").endsWith(u"(F7)"));
    }

    void anAnswerSaysHowToGoOn()
    {
        StoryTeller::clickOn(m_user->part("askButton"), {10, 10});
        StoryTeller::type(QStringLiteral("What is Raft?\r"));
        QVERIFY(StoryTeller::awaits(
            [this] { return m_user->textOf("taskLabel").contains(u"Press Next"); }));
        QVERIFY(m_user->pressButton(QStringLiteral("Next")));
        QTRY_COMPARE(m_user->textOf("taskLabel"), QString());
    }

    void lessonsSayThatTheyNeedEtcd()
    {
        m_user->command(CommandId::Lessons);
        const auto *list = qobject_cast<QListWidget *>(m_user->part("lessonsView"));
        QString heading;
        int marked = 0;
        for (int row = 0; row < list->count(); ++row)
            if (list->item(row)->flags() == Qt::NoItemFlags)
                heading = list->item(row)->text();
            else
                QCOMPARE(heading == u"Needs etcd installed",
                         list->item(row)->text().contains(u"etcd:"));
        for (const ListedCommand &command : m_user->window().commands().listed())
            marked += command.menu == u"Needs etcd installed" ? 1 : 0;
        QCOMPARE(marked, 6);
    }

    void theLedgerSaysThatItIsNoPartOfRaft()
    {
        QTRY_VERIFY(m_user->part("ledgerButton") != nullptr);
        const auto tip = QTextDocumentFragment::fromHtml(m_user->part("ledgerButton")->toolTip());
        QVERIFY(tip.toPlainText().simplified().contains(u"no part of Raft"));
    }

    void theCountOfChecksLeadsToWhatIsChecked()
    {
        qobject_cast<QToolButton *>(m_user->part("checkButton"))->menu()->popup({});
        QVERIFY(m_user->textOf("checkedLabel").contains(u"same state"));
        QVERIFY(m_user->choose(QStringLiteral("Show the checks of Raft's safety properties")));
        QVERIFY(m_user->part("safetyView") != nullptr);
    }

    void aPausedServerResumesByButtonOrClick()
    {
        const NodeId id = Names::serverId(1);
        const auto runs = [&] {
            return m_user->view().server(id)->up && !m_user->view().server(id)->paused;
        };
        m_user->act(act::Pause{id});
        QVERIFY(m_user->pressButton(QStringLiteral("Resume")));
        QTRY_VERIFY(runs() && m_user->part("resumeButton") == nullptr);
        m_user->act(act::Pause{id});
        QCOMPARE(m_user->canvas().pressWordsOf(id), u"resume S2");
        const QRectF disc = m_user->canvas().serverRect(id);
        const QPointF badge = disc.center() + QPointF(0.39, 0.39) * disc.width();
        StoryTeller::clickOn(&m_user->canvas(), badge.toPoint());
        QTRY_VERIFY(runs());
        m_user->act(act::Pause{id});
        m_user->click(id, Qt::RightButton);
        QVERIFY(m_user->choose(QStringLiteral("Crash")));
        QTRY_VERIFY(m_user->part("restartButton") != nullptr
                    && m_user->part("resumeButton") == nullptr);
    }

    void anEntryHasItsOwnMenu()
    {
        m_user->click(EntryHit{Names::serverId(0), Index{1}}, Qt::RightButton);
        QTRY_VERIFY(m_user->part("canvasMenu") != nullptr);
        QVERIFY(!m_user->choose(QStringLiteral("Crash")));
        QVERIFY(m_user->choose(QStringLiteral("Why?")));
        QTRY_VERIFY(m_user->textOf("whyTitle").contains(u"committed"));
    }

    void theRefusalOfASplitVoteEndsWithTheElection()
    {
        m_user->act(act::Timeout{Names::serverId(0)});
        m_user->act(act::Crash{Names::serverId(2)});
        m_user->command(CommandId::AlignTimers);
        QVERIFY(m_user->notice("messageBar").contains(u"S1 is collecting votes"));
        m_user->playFor(Duration::millis(100));
        QTRY_COMPARE(m_user->notice("messageBar"), QString());
    }

    void anExportedPictureHasNoHintForTheMouse()
    {
        QTRY_VERIFY(m_user->canvas().headline().detail.starts_with("Your turn"));
        m_user->save(QStringLiteral("stage.svg"), CommandId::ExportPicture);
        const QByteArray picture = m_user->contentOf(QStringLiteral("stage.svg"));
        QVERIFY(picture.contains("leads term 1") && !picture.contains("Your turn"));

        StoryTeller::type(QStringLiteral("Buy milk\rBuy bread\r"));
        QTRY_VERIFY(m_user->canvas().headline().detail.starts_with("To send two at once"));
        m_user->save(QStringLiteral("queue.svg"), CommandId::ExportPicture);
        const QByteArray queue = m_user->contentOf(QStringLiteral("queue.svg"));
        QVERIFY(queue.contains("waits at C1") && !queue.contains("right-click"));
    }

    void theWindowStaysReadable()
    {
        m_user->window().appear();
        m_user->window().showNormal();
        const auto settlesAt = [this](QSize wanted, QSize size) {
            return StoryTeller::awaits([&] {
                m_user->window().resize(wanted);
                QCoreApplication::processEvents();
                return m_user->window().size() == size;
            });
        };
        QVERIFY(settlesAt({320, 328}, {640, 500}));
        QVERIFY(settlesAt({500, 740}, {500, 740}));
        QTRY_COMPARE(m_user->window().minimumHeight(), 640); // A drag stops here.
        QVERIFY(settlesAt({1100, 420}, {1100, 420}));
    }

    void createIsTheMainButton()
    {
        m_user->command(CommandId::NewCluster);
        QTRY_VERIFY(m_user->part("buttons") != nullptr);
        const auto *buttons = qobject_cast<QDialogButtonBox *>(m_user->part("buttons"));
        const QImage create = buttons->button(QDialogButtonBox::Ok)->grab().toImage();
        QCOMPARE(create.pixelColor(5, create.height() / 2).name(),
                 m_user->canvas().theme().accent.name());
    }

    void theDialogForEtcdDoesNotReferToItself()
    {
        QSettings().setValue(QStringLiteral("etcd/program"), QStringLiteral("no-such-etcd"));
        m_user->command(CommandId::NewEtcd);
        QTRY_VERIFY(!m_user->textOf("advice").isEmpty());
        QVERIFY(!m_user->textOf("advice").contains(u"New etcd cluster"));
    }

private:
    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestFirstMinutes)
#include "tst_first_minutes.moc"
