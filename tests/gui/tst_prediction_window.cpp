#include "gui/canvas/cluster_canvas.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/time/time_cursor.h"
#include "gui/widget_faults.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QLabel>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <optional>
#include <set>

using namespace flotilla;

/// A reader answers the questions of lessons in the window.
class TestPredictionWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_prediction_window"));
        QSettings().clear();
        m_window.emplace(RunBook(m_folder.filePath(QStringLiteral("runs"))), MainWindow::Begin());
        m_session.emplace().serve(m_window->session());
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(&*m_window));
        QTRY_VERIFY_WITH_TIMEOUT(canvas()->view() != nullptr, 20'000);
    }
    void cleanupTestCase()
    {
        m_session.reset();
        m_window.reset();
    }

    void aPageThatNoLongerHoldsIsOneClickAway()
    {
        open("#lesson=1&page=6", "6 of 7");
        QVERIFY(shown("textLabel").contains(u"S3 is still the leader"));
        QVERIFY(!canvas()->stage().hasLogs);
        m_window->session().act(act::Crash{NodeId{2}});
        QTRY_COMPARE(shown("nextButton"), QStringLiteral("Back to the page"));
        QVERIFY(shown("textLabel").contains(u"S3 is still the leader") && isDimmed());
        QVERIFY2(shown("taskLabel").startsWith(u"In the lesson, S3 is running.")
                     && shown("taskLabel").endsWith(u"S3 is down."),
                 qPrintable(shown("taskLabel")));
        m_window->commands()[CommandId::LessonNext]->trigger();
        QTRY_VERIFY(!isDimmed() && shown("textLabel").contains(u"S3 is still the leader"));
        QTRY_VERIFY(canvas()->view()->servers[2].up);
    }

    void playWaitsForTheTaskAndTheOldTextIsDimmed()
    {
        open("#lesson=4&page=1", "1 of 6");
        QTRY_VERIFY(!m_window->shown().playing && !isDimmed());
        const Instant before = canvas()->view()->now;
        QSignalSpy waits(&m_window->session(), &SessionLink::taskNeedsAction);
        m_window->commands()[CommandId::PlayPause]->trigger();
        QTRY_COMPARE(waits.size(), 1);
        QVERIFY(!m_window->shown().playing && canvas()->view()->now == before);

        open("#lesson=1&page=2", "2 of 7");
        QTRY_VERIFY(!m_window->shown().playing && !isDimmed());
        m_window->commands()[CommandId::PlayPause]->trigger();
        QTRY_VERIFY(isDimmed());
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->shown().playing && !isDimmed(), 60'000);
        QVERIFY(shown("placeLabel") != u"2 of 7");
    }

    void aTaskHasItsControlAndItsMajorities()
    {
        open("#lesson=4&page=1", "1 of 6");
        auto *control = panel()->findChild<QAbstractButton *>(QStringLiteral("helpButton"));
        QVERIFY2(control->accessibleName().startsWith(u"Crash S"),
                 qPrintable(control->accessibleName()));
        open("#lesson=4&page=3", "3 of 6");
        const Argument argument = canvas()->headline().argument;
        QCOMPARE(argument.groups.size(), std::size_t{2});
        QVERIFY(!argument.stressed.empty());
        QVERIFY(argument.stressed == (argument.groups[0].servers & argument.groups[1].servers));
    }

    void backAndNextReplayTheMotion()
    {
        open("#lesson=1&page=3", "3 of 7");
        const Instant third = canvas()->view()->now;
        std::set<Instant> seen;
        const QObject context;
        connect(&m_window->cursor(), &TimeCursor::moved, &context,
                [&] { seen.insert(m_window->cursor().instant()); });
        m_window->commands()[CommandId::LessonBack]->trigger();
        QCOMPARE(shown("placeLabel"), QStringLiteral("2 of 7"));
        QTRY_VERIFY(!m_window->shown().glidesTo);
        QVERIFY(seen.size() > 2 && canvas()->view()->now < third);
        m_window->commands()[CommandId::LessonNext]->trigger();
        QTRY_VERIFY(!m_window->cursor().isPast());
        QCOMPARE(shown("placeLabel"), QStringLiteral("3 of 7"));
    }

    void isAnsweredByKeyboardAndJudgedOnTheNextPage()
    {
        QSignalSpy judged(panel(), &LessonPanel::predicted);
        open("#lesson=8&page=3", "3 of 6");
        QVERIFY(canvas()->headline().detail.starts_with("Now S1 crashes"));
        QCOMPARE(shown("nextButton"), QStringLiteral("Skip question"));
        for (int down = 0; down < 2; ++down)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down, Qt::AltModifier);
        QCOMPARE(QApplication::focusWidget()->accessibleName(), QStringLiteral("No"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(shown("nextButton"), QStringLiteral("Next"));
        QVERIFY(shown("predictionCaption").isEmpty() && judged.isEmpty());

        turnTo("4 of 6");
        QCOMPARE(shown("predictionCaption"), QStringLiteral("✗ Not quite. The answer: Yes"));
        QVERIFY(shown("predictionReason").contains(u"§5.4.1"));
        QVERIFY(canvas()->headline().title.starts_with("S5 leads"));

        m_window->commands()[CommandId::LessonBack]->trigger();
        QTRY_COMPARE(shown("placeLabel"), QStringLiteral("3 of 6"));
        QVERIFY(answers().last()->isChecked() && !answers().first()->isEnabled());
        turnTo("4 of 6");
        QCOMPARE(judged.size(), 1);
        QCOMPARE(judged[0].mid(1), (QVariantList{2, false}));

        open("#lesson=8&page=3", "3 of 6");
        QCOMPARE(shown("nextButton"), QStringLiteral("Skip question"));
    }

    void anAnswerOutlastsAnUndo()
    {
        open("#lesson=8&page=3", "3 of 6");
        answers().last()->click();
        m_window->session().act(act::Pause{NodeId{1}});
        QTRY_VERIFY(canvas()->view()->servers[1].paused);
        m_window->commands()[CommandId::UndoAct]->trigger();
        QTRY_VERIFY(!canvas()->view()->servers[1].paused);
        QCOMPARE(shown("nextButton"), QStringLiteral("Next"));
    }

    void anAnswerOutlastsStraying()
    {
        open("#lesson=6&page=2", "2 of 6");
        answers().at(1)->click();
        m_window->session().act(act::Crash{NodeId{1}});
        QTRY_COMPARE(shown("nextButton"), QStringLiteral("Back to the page"));
        m_window->commands()[CommandId::LessonNext]->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(shown("nextButton"), QStringLiteral("Next"), 20'000);
        turnTo("3 of 6");
        QVERIFY(shown("predictionCaption").startsWith(u"✓"));
        QVERIFY(shown("predictionAsked").endsWith(u"half second?")); // this page asks again
    }

    void lessonsAreInOrderAndLeadPastEtcd()
    {
        const QList<ShelfLesson> all = shelfLessons();
        for (int i = 0; i < all.size(); ++i)
            QCOMPARE(all[i].number, i + 1);
        QCOMPARE(lessonAfter(all[15].file), all[22].file);
        QCOMPARE(lessonAfter(all[16].file), all[17].file);
    }

    void aClickOnAServerAnswersAndDoesNotCrashIt()
    {
        open("#lesson=7&page=2", "2 of 7");
        QCOMPARE(canvas()->view()->inFlight.size(), std::size_t{4}); // "this message"
        QVERIFY(canvas()->stage().table.termColumns > 0);
        for (const NodeId id : {NodeId{4}, NodeId{2}})
            QTest::mouseClick(canvas(), Qt::LeftButton, {},
                              canvas()->rectOf(id).center().toPoint());
        QVERIFY(canvas()->isPicked(NodeId{2}) && !canvas()->isPicked(NodeId{4}));
        turnTo("3 of 7");
        QCOMPARE(shown("predictionCaption"), QStringLiteral("✓ You were right: d"));
        QVERIFY(canvas()->view()->servers[4].up && canvas()->view()->servers[2].up);
        QCOMPARE(canvas()->pressWordsOf(NodeId{2}), QStringLiteral("crash d"));
    }

    void comesBeforeTheTaskAndCanBeSkipped()
    {
        QSignalSpy judged(panel(), &LessonPanel::predicted);
        open("#lesson=12", "1 of 7");
        QVERIFY(shown("taskLabel").isEmpty());
        m_window->commands()[CommandId::LessonNext]->trigger();
        QVERIFY(shown("taskLabel").startsWith(u"Crash S1"));
        m_window->findChild<QAbstractButton *>(QStringLiteral("helpButton"))->click();
        QTRY_COMPARE_WITH_TIMEOUT(shown("nextButton"), QStringLiteral("Skip ahead"), 20'000);
        turnTo("2 of 7");
        QCOMPARE(shown("predictionCaption"),
                 QStringLiteral("The answer: Nobody leads for a while"));
        QVERIFY(judged.isEmpty());
    }

    void aRecordingKeepsItsAnswerBack()
    {
        open("#lesson=16&page=3", "3 of 5");
        answers().last()->click();
        QVERIFY(shown("predictionCaption").isEmpty());
        turnTo("4 of 5");
        QVERIFY(shown("predictionCaption").startsWith(u"✓"));
    }

    void aTeachersLastQuestionIsJudgedAtOnceAndStaysText()
    {
        QFile file(m_folder.filePath(QStringLiteral("quiz.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("cluster 3\nsay \"one\"\nask \"<b>?\" right=\"<i>&a\" \"b\"\n");
        file.close();
        QVERIFY(m_window->opener().openScenario(file.fileName(), 1));
        QTRY_COMPARE_WITH_TIMEOUT(shown("questionLabel"), QStringLiteral("<b>?"), 20'000);
        m_window->resize(390, 844);
        answers().first()->click();
        QCOMPARE(shown("predictionCaption"), QStringLiteral("✓ You were right: <i>&a"));
        QVERIFY(test::settleLayouts());
        QStringList faults;
        test::addWidgetFaults(*panel(), faults);
        QCOMPARE(faults, QStringList());
    }

    void aPhoneLeadsToTheQuestionBeforeItOffersToSkipIt()
    {
        m_window->resize(390, 660);
        open("#lesson=8&page=3", "3 of 6");
        QTRY_COMPARE(shown("nextButton"), QStringLiteral("To the question"));
        QVERIFY(answers().last()->visibleRegion().isEmpty());
        m_window->commands()[CommandId::LessonNext]->trigger();
        QCOMPARE(shown("nextButton"), QStringLiteral("Skip question"));
        QCOMPARE(answers().last()->visibleRegion(), QRegion(answers().last()->rect()));
    }

private:
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    LessonPanel *panel() { return m_window->findChild<LessonPanel *>(); }
    bool isDimmed()
    {
        const auto *text = panel()->findChild<QWidget *>(QStringLiteral("textLabel"));
        const auto *title = panel()->findChild<QWidget *>(QStringLiteral("titleLabel"));
        return text->palette().windowText() != title->palette().windowText();
    }
    QList<QAbstractButton *> answers()
    {
        return panel()->findChildren<QAbstractButton *>(QStringLiteral("answerButton"));
    }
    /// Returns the text of the visible widget of that name; "" if there is none.
    QString shown(const char *name)
    {
        for (const QWidget *part : m_window->findChildren<QWidget *>(QLatin1StringView(name)))
            if (part->isVisible())
                return part->property("text").toString();
        return {};
    }
    void open(const char *link, const char *place)
    {
        QVERIFY(m_window->opener().openLink(QLatin1StringView(link)));
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
        QTRY_COMPARE_WITH_TIMEOUT(shown("placeLabel"), QLatin1StringView(place), 20'000);
        QVERIFY(test::settleLayouts());
    }
    void turnTo(const char *place)
    {
        const auto isThere = [&] { return shown("placeLabel") == QLatin1StringView(place); };
        const auto maySkip = [&] { return shown("nextButton") == u"Skip ahead"; };
        m_window->commands()[CommandId::LessonNext]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() || maySkip(), 20'000);
        if (!isThere())
            m_window->commands()[CommandId::LessonNext]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && !maySkip(), 20'000);
    }

    QTemporaryDir m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
};

QTEST_MAIN(TestPredictionWindow)
#include "tst_prediction_window.moc"
