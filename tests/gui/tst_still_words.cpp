#include "gui/panels/events/story_model.h"
#include "gui/story_teller.h"

#include <QStandardPaths>

using namespace flotilla;
using test::StoryTeller;

/// When time stands still, the words agree with the picture.
class TestStillWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_still_words"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void theHistoryNamesOnlyThoseWhoHaveVoted()
    {
        m_user->playFor(Duration::millis(200));
        m_user->window().cursor().lookAt(kFirstVote);
        QCOMPARE(m_user->headline(), u"S2 votes for S3.");
        QCOMPARE(currentRow().title, m_user->headline());
        QVERIFY(currentRow().at <= kFirstVote);
        m_user->step();
        QCOMPARE(m_user->headline(), u"The others vote for S3.");
        QCOMPARE(currentRow().title, m_user->headline());
    }

    void playTellsAStepOnlyWithItsLastFact()
    {
        m_user->openText("cluster 5 seed=12\nat 153ms\n");
        const QString before = m_user->headline();
        m_user->command(CommandId::PlayPause);
        QTRY_VERIFY(m_user->view().now > kFirstVote);
        const auto votes = [this] { return exported().count("voted S3"); };
        QVERIFY(m_user->headline() == before || votes() == 4);
        m_user->command(CommandId::PlayPause);
        QTRY_VERIFY(m_user->headline() != before); // A pause tells the facts so far.
        QCOMPARE(currentRow().title, m_user->headline());
    }

    void aSaveIsToldOnlyWhileItLasts()
    {
        m_user->openText("cluster 3\nnet delay=10\ntimeout S1\nat 100ms\ndisk delay=5ms\npropose "
                         "S1 \"a\"\nat 118ms\n");
        QCOMPARE(m_user->headline(), u"S2 and S3 store \"a\".");
        m_user->window().cursor().lookAt(Instant{112'000});
        QCOMPARE(m_user->headline(), u"S2 and S3 are saving \"a\".");
    }

    void votesOutliveTheirCandidate()
    {
        m_user->openText("cluster 5 seed=12\nat 158ms\ncrash S3\nat 170ms\n");
        QCOMPARE(exported().count("voted S3"), 4);
        m_user->playFor(Duration::seconds(1));
        QVERIFY(m_user->canvas().headline().argument.notes.empty());
    }

    void theCardOfAClientCountsALongWaitInItsQueue()
    {
        QVERIFY(m_user->window().opener().openScenario(
                    QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/golden/story/long-queue.flotilla"))
                && m_user->isReady());
        QVERIFY(exported().contains("C1 waited 9."));
    }

    void onlyALessonArrangesDropsAndTimeoutsWithoutAWord()
    {
        const QByteArray scene =
            "cluster 3\ntimeout S1\nat 100ms\npropose S1 \"a\"\ncrash S1\ndrop from=S1\n";
        for (const bool isLesson : {false, true}) {
            m_user->openText(scene + (isLesson ? "say \"Look\"\n" : "at 101ms\n"));
            const Snapshot &shown = m_user->shown();
            QString story;
            shown.timeline.story().forEachStep([&](const StoryStep &step) {
                const News news = newsOf(step, shown.timeline, shown.telling());
                story += QString::fromStdString(news.title + news.detail);
            });
            QVERIFY(story.contains(u"crashes"));
            QCOMPARE(story.contains(u"forced"), !isLesson);
            QCOMPARE(story.contains(u"Its messages are lost."), !isLesson);
        }
    }

private:
    static constexpr Instant kFirstVote{158'000};

    [[nodiscard]] const StoryModel &rows() const
    {
        return *m_user->window().findChild<StoryModel *>();
    }
    [[nodiscard]] StoryRow currentRow() const { return rows().at(rows().currentRow()); }
    [[nodiscard]] QByteArray exported()
    {
        m_user->save(QStringLiteral("still.svg"), CommandId::ExportPicture);
        return m_user->contentOf(QStringLiteral("still.svg"));
    }

    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestStillWords)
#include "tst_still_words.moc"
