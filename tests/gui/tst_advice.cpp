#include "gui/story_teller.h"

#include <QDoubleSpinBox>
#include <QListView>
#include <QStandardPaths>

using namespace flotilla;
using test::StoryTeller;

/// "Why?" offers only what it has tried, and accounts for whole waits.
class TestAdvice : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_advice"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void oneButtonDoesAllAndOneUndoTakesItBack()
    {
        m_user->openText("cluster 5 preVote=on\nclient C1\ntimeout S3\nat 1s\ncrash S1\npause S2\n"
                         "crash S4\ncrash S5\ncall C1 put price \"17 euros\"\nat 2s\n");
        const std::uint64_t before = m_user->live().acts;
        ask(Names::clientId(0));
        QVERIFY(lines().contains(u"S2 is paused")); // The obstacles do not wait for the trial.
        QTRY_VERIFY(m_user->part("adviceButton") != nullptr);
        QCOMPARE(m_user->textOf("adviceActions").count(u'•'), 2);
        const QString promised =
            m_user->textOf("adviceSentence").section(QStringLiteral("after "), 1).chopped(1);
        QVERIFY(m_user->pressButton(QStringLiteral("Do all of this")));
        m_user->rest();
        QCOMPARE(m_user->live().acts, before + 2);
        QTRY_COMPARE(
            m_user->textOf("adviceSentence"),
            QStringLiteral("No action is needed. If nothing else happens, C1 has its reply after ")
                + promised + u'.');
        m_user->playFor(Duration::seconds(2));
        QVERIFY(m_user->view().clients[0].status.done());
        m_user->command(CommandId::UndoAct);
        QCOMPARE(m_user->live().acts, before);
    }

    void advisesOnlyWhileTimeRestsAtTheLiveEnd()
    {
        m_user->openText("cluster 5 preVote=on\nclient C1\ntimeout S3\nat 1s\n");
        ask(Names::serverId(1));
        QTRY_COMPARE(m_user->textOf("adviceActions"), u"• Let S3 hand its leadership over to S2.");
        m_user->command(CommandId::PlayPause);
        QTRY_COMPARE(m_user->textOf("adviceSentence"), u"Pause to see what would help.");
        QVERIFY(m_user->part("adviceButton") == nullptr);
        m_user->command(CommandId::PlayPause);
        QTRY_VERIFY(m_user->part("adviceButton") != nullptr);
        m_user->window().cursor().lookAt(Instant{500'000});
        QTRY_VERIFY(m_user->part("adviceSentence") == nullptr);
        QVERIFY(lines().contains(u"S2 receives heartbeats from S3"));
    }

    void accountsForTheWholeWait()
    {
        m_user->openText("cluster 5 seed=12\nclient C1 at=S3\ntimeout S3\nat 1s\npause S3\n"
                         "call C1 put x 1\nat 1400ms\nresume S3\nat 3s\n");
        ask(Names::clientId(0));
        QVERIFY2(lines().contains(u"C1 got no reply from S3 for 500 ms, and its timeout expired. "
                                  u"So it tried S4\nS3 was paused\n"),
                 qPrintable(lines()));
    }

    void followsAnElectionBackToTheHigherTerm()
    {
        m_user->openText("cluster 5 seed=12\nclient C1\nat 3s\nisolate S2\ncall C1 put x 4\n"
                         "at 3700ms\nheal S2\nat 6s\n");
        ask(m_user->view().leader()->id);
        const QRegularExpression chain(QStringLiteral(
            "(?s)stepped down\n.*received term \\d+ from S2.*S2 was cut off from the majority"));
        QVERIFY2(lines().contains(chain), qPrintable(lines()));
    }

    void timingSetsTheTimeoutOfAllClients()
    {
        m_user->openText("cluster 3\nclient C1 timeout=2s\ntimeout S1\nat 1s\ncrash S1\n");
        m_user->command(CommandId::ShowTiming);
        auto *box = qobject_cast<QDoubleSpinBox *>(m_user->part("clientTimeoutBox"));
        QTRY_COMPARE(box->value(), 2000.0);
        box->setFocus();
        box->selectAll();
        StoryTeller::type(QStringLiteral("120\r"));
        QTRY_COMPARE(m_user->live().lastAct, u"set clientTimeout=120ms");
        m_user->act(act::AddClient{"C2", {}});
        for (const std::size_t place : {0U, 1U}) {
            m_user->act(act::Submit{Names::clientId(place), "Pay 17 euros", {}});
            const TimerView timer = m_user->live().view->clients[place].timer;
            QCOMPARE(timer.due - timer.set, Duration::millis(120));
        }
        m_user->save(QStringLiteral("saved.flotilla"));
        const std::uint64_t hash = m_user->live().runHash;
        m_user->open(QStringLiteral("saved.flotilla"));
        QCOMPARE(m_user->live().runHash, hash);
    }

    void aTimeoutBeyondItsFieldIsNotChangedWithTheHeartbeat()
    {
        m_user->openText("cluster 3\nclient C1 timeout=120s\ntimeout S1\nat 1s\ncrash S1\n");
        m_user->command(CommandId::ShowTiming);
        auto *timeout = qobject_cast<QDoubleSpinBox *>(m_user->part("clientTimeoutBox"));
        QTRY_COMPARE(timeout->value(), timeout->maximum());
        auto *box = qobject_cast<QDoubleSpinBox *>(m_user->part("heartbeatBox"));
        box->setFocus();
        box->selectAll();
        StoryTeller::type(QStringLiteral("55\r"));
        QTRY_COMPARE(m_user->live().lastAct, u"set heartbeat=55ms");
    }

private:
    void ask(NodeId who)
    {
        m_user->window().selection().choose(who);
        m_user->command(CommandId::Why);
    }
    [[nodiscard]] QString lines() const
    {
        const QAbstractItemModel *model =
            qobject_cast<QListView *>(m_user->part("whyView"))->model();
        QString all;
        for (int row = 0; row < model->rowCount(); ++row)
            all += model->index(row, 0).data().toString() + u'\n';
        return all;
    }

    std::unique_ptr<StoryTeller> m_user;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestAdvice)
#include "tst_advice.moc"
