#include "gui/base/words.h"
#include "gui/story_teller.h"

#include <QLineEdit>
#include <QSettings>
#include <QStandardPaths>
#include <QTableView>

using namespace flotilla;
using namespace flotilla::test;

/// The window's sentences agree with the run, can be read whole, and go when they no longer apply.
class TestStageSentences : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_stage_sentences"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    static void predictionsYieldToTheScriptAndTheHistory_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<bool>("predicts");
        QTest::addRow("early action") << "at 20ms\ntimeout S1" << false;
        QTest::addRow("late action") << "run 20ms\nrun 400ms\ntimeout S1" << true;
        QTest::addRow("after a wait") << "run until leader\ncrash leader" << true;
    }
    void predictionsYieldToTheScriptAndTheHistory()
    {
        QFETCH(QString, lines);
        QFETCH(bool, predicts);
        QVERIFY(
            m_user->arrivesAt(QStringLiteral("cluster 3\n%1\nrun 1s\n").arg(lines), atMillis(10)));
        QCOMPARE(detail().contains(u"Then S3 asks"), predicts);
        QCOMPARE(m_user->canvas().next().contains(u"S3"), predicts);
        m_user->playFor(Duration::millis(500));
        m_user->window().cursor().lookAt(atMillis(10));
        QCOMPARE(detail().contains(u"Then S3 asks"), predicts);
        QCOMPARE(m_user->canvas().next().contains(u"S3"), predicts);
    }

    void aLessonExplainsAnOlderEntryItself()
    {
        const QString run =
            QStringLiteral("cluster 3 noop=off\nnet delay=10ms\ntimeout S1\nat 100ms\n"
                           "propose S1 \"a\"\nat 115ms\ncrash S1\ntimeout S2\nrun 85ms\n");
        for (const bool isLesson : {false, true}) {
            QVERIFY(m_user->arrivesAt(isLesson ? run + QStringLiteral("say \"Why?\"\n") : run,
                                      atMillis(200)));
            m_user->window().cursor().lookAt(atMillis(136));
            QCOMPARE(m_user->headline(), u"S2 is elected leader of term 2.");
            QCOMPARE(detail().contains(u"older term"), !isLesson);
        }
    }

    void aRefusalEndsWhenItIsObeyed()
    {
        m_user->playFor(Duration::seconds(1));
        const Timeline run = m_user->live().timeline;
        m_user->window().cursor().lookAt(run.moment(run.next(0, Mark::Election).value_or(0)).at);
        m_user->command(CommandId::AlignTimers);
        QVERIFY(m_user->notice("messageBar").contains(u"Step back"));
        m_user->window().cursor().lookAt(atMillis(10));
        QCOMPARE(m_user->notice("messageBar"), QString());
    }

    void aQueuedMessageGetsACaption()
    {
        m_user->playFor(Duration::seconds(1));
        m_user->act(act::Submit{Names::clientId(0), "one", {}});
        QVERIFY(m_user->headline().startsWith(u"C1 sends"));
        m_user->act(act::Submit{Names::clientId(0), "two", {}});
        QCOMPARE(m_user->headline(), u"\"two\" waits at C1.");
        QVERIFY(detail().contains(u"add a client"));
        for (const std::size_t server : {0U, 1U, 3U})
            m_user->act(act::Crash{Names::serverId(server)});
        m_user->act(act::Submit{Names::clientId(0), "three", {}});
        QVERIFY(!detail().contains(u"client")); // another one would wait too
    }

    void theTimerOfAPausedServerIsNeverNegative()
    {
        m_user->act(act::Pause{Names::serverId(0)});
        m_user->playFor(Duration::seconds(1));
        QVERIFY(inspectServer(m_user->view(), m_user->view().servers[0]).endsWith(u"timer is due"));
    }

    void aKeptRunCountsAnAddedServer()
    {
        m_user->playFor(Duration::seconds(1));
        m_user->command(CommandId::AddServer);
        m_user->window().opener().openPlain(3, 1);
        QVERIFY(m_user->isReady());
        QVERIFY2(m_user->notice("messageBar").contains(u"6 servers"),
                 qPrintable(m_user->notice("messageBar")));
    }

    void theButtonWhyHasAWholeQuestion()
    {
        m_user->window().resize(390, 740);
        m_user->playFor(Duration::seconds(1));
        m_user->pointAt(m_user->view().leader()->id);
        QTRY_VERIFY(m_user->part("whyButton") != nullptr);
        QVERIFY2(m_user->textOf("whyButton").endsWith(u'?'),
                 qPrintable(m_user->textOf("whyButton")));
    }

    void findKeepsItsPlace()
    {
        m_user->playFor(Duration::seconds(1));
        if (m_user->part("textEdit") == nullptr)
            m_user->command(CommandId::ShowFeed);
        auto *find = qobject_cast<QLineEdit *>(m_user->part("textEdit"));
        QVERIFY(find != nullptr);
        const QPoint before = find->mapToGlobal(QPoint());
        find->setText(QStringLiteral("vote"));
        QVERIFY(StoryTeller::awaits([this] { return m_user->part("countLabel") != nullptr; }));
        QCOMPARE(find->mapToGlobal(QPoint()), before);
    }

    void halfAScreenShowsThreeRowsOnDisk()
    {
        m_user->window().resize(683, 740);
        for (const char *text :
             {"Book the room for Monday, and tell the others about it.", "b", "c"})
            m_user->act(act::Submit{Names::clientId(0), text, {}});
        m_user->playFor(Duration::seconds(2));
        m_user->command(CommandId::ShowDisk);
        const auto *table = qobject_cast<QTableView *>(m_user->part("diskView"));
        QVERIFY(table != nullptr);
        QVERIFY(StoryTeller::awaits([table] { return table->model()->rowCount() > 3; }));
        QCOMPARE_GE(table->viewport()->height(), 3 * table->rowHeight(0));
    }

private:
    [[nodiscard]] static Instant atMillis(int millis)
    {
        return Instant{} + Duration::millis(millis);
    }
    [[nodiscard]] QString detail() const
    {
        return QString::fromStdString(m_user->canvas().headline().detail);
    }

    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestStageSentences)
#include "tst_stage_sentences.moc"
