#include "gui/files/lesson_shelf.h"
#include "gui/literal_user.h"
#include "gui/offscreen.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/elided_label.h"
#include "gui/widgets/fitted_area.h"
#include "gui/widgets/message_bar.h"

#include <QFile>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QStandardPaths>

#include <algorithm>
#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// What plays between the pages of a lesson, for a lecturer with a remote and for a reader.
class TestPresentedLessons : public QObject {
    Q_OBJECT

public:
    static void initMain() { test::useScreens(test::kLaptopScreen); }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_presented_lessons"));
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void init() { QVERIFY(setSpeed(kQuickPace)); }
    void cleanup() { command(CommandId::Present).setChecked(false); }
    void cleanupTestCase() { m_user.reset(); }

    void pageDownAlonePresentsIt_data()
    {
        QTest::addColumn<int>("number");
        for (const ShelfLesson &one : shelfLessons())
            if (!one.file.contains(u"/etcd/"))
                QTest::addRow("%d", one.number) << one.number;
    }
    void pageDownAlonePresentsIt()
    {
        QFETCH(int, number);
        QVERIFY(open(number, 1));
        command(CommandId::Present).setChecked(true);
        QVERIFY(m_user->isReady());
        m_user->window().findChild<MessageBar *>()->hide(); // as after its time to be read
        const QString file = lesson().file;
        const QStringList slides = present(Qt::Key_PageDown, lesson().pageCount);
        if (qEnvironmentVariableIsSet("FLOTILLA_WATCH"))
            qInfo("%s", qPrintable(slides.join(u'\n')));
        QVERIFY2(isAtPage(lesson().pageCount), qPrintable(slides.join(u'\n')));
        QVERIFY(lesson().isOver && !lesson().strayedAt && lesson().trouble.isEmpty());
        QVERIFY(std::ranges::all_of(lesson().pages, [](const LessonState::Page &page) {
            return page.isDone == !page.task.isEmpty();
        }));
        QCOMPARE(shown().speed, kQuickPace);
        QVERIFY(isLessonDone(file));
        for (std::size_t page = 1; page < lesson().pageCount; ++page) {
            const QStringList scene = slides.filter(QStringLiteral("after page %1: ").arg(page));
            QVERIFY2(scene.size() <= kMostCaptions, qPrintable(scene.join(u'\n')));
        }
        for (int press = 0; press < 3; ++press)
            QTest::keyClick(static_cast<QWidget *>(nullptr), Qt::Key_PageDown);
        QVERIFY(!m_user->window().opener().isOpening() && lesson().file == file);

        QStringList back = present(Qt::Key_PageUp, 1);
        std::ranges::reverse(back);
        QCOMPARE(firstDifference(back, slides), QString());
        QCOMPARE(firstDifference(present(Qt::Key_PageDown, lesson().pageCount), slides), QString());
    }

    void rightAndLeftPresentAsThePageKeysDo_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("a question and a task") << 2;
        QTest::newRow("a question of servers") << 7;
    }
    void rightAndLeftPresentAsThePageKeysDo()
    {
        QFETCH(int, number);
        QList<QStringList> seen;
        for (const auto &[on, back] : {std::pair(Qt::Key_PageDown, Qt::Key_PageUp),
                                       std::pair(Qt::Key_Right, Qt::Key_Left)}) {
            LiteralUser::pressKey(QStringLiteral("Esc")); // so a question gets the focus
            QVERIFY(open(number, 1));
            command(CommandId::Present).setChecked(true);
            QVERIFY(m_user->isReady());
            seen << present(on, 4);
            seen.last() << present(back, 1);
        }
        QVERIFY(isAtPage(1));
        QCOMPARE(firstDifference(seen.last(), seen.first()), QString());
    }

    void rightAndLeftStepOutsideOfTheLesson_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<unsigned>("page");
        QTest::addColumn<bool>("crashes");
        QTest::newRow("the presenter's own crash") << 4 << 4U << true;
        QTest::newRow("free play") << 4 << 6U << true;
        QTest::newRow("after the last page") << 7 << 7U << false;
    }
    void rightAndLeftStepOutsideOfTheLesson()
    {
        QFETCH(int, number);
        QFETCH(unsigned, page);
        QFETCH(bool, crashes);
        QVERIFY(open(number, page) && setSpeed(0.001));
        command(CommandId::Present).setChecked(true);
        QVERIFY(m_user->isReady());
        if (crashes) {
            m_user->click(m_user->view().leader()->id);
            QTRY_VERIFY(lesson().strayedAt.has_value());
            Q_EMIT m_user->window().session().pauseRequested();
        } else {
            const auto *area = qobject_cast<FittedArea *>(m_user->part("pageArea"));
            area->verticalScrollBar()->triggerAction(QScrollBar::SliderToMaximum);
        }
        QVERIFY(setSpeed(kQuickPace));
        const auto moves = [this](Qt::Key key) {
            const Instant before = m_user->view().now;
            QTest::keyClick(static_cast<QWidget *>(nullptr), key);
            return LiteralUser::awaits([&] {
                return !shown().playing && !shown().glidesTo && m_user->view().now != before;
            });
        };
        QVERIFY(moves(Qt::Key_Right));
        const Instant first = m_user->view().now;
        QVERIFY(moves(Qt::Key_Right) && m_user->view().now > first);
        QVERIFY(!crashes || lesson().strayedAt.has_value());
        QVERIFY(moves(Qt::Key_Left) && m_user->view().now == first);
    }

    void rightAndLeftChooseAmongAnswersOnceOneIsFramed()
    {
        QVERIFY(open(7, 2));
        command(CommandId::Present).setChecked(true);
        QVERIFY(m_user->isReady());
        for (const char *key : {"Alt+Down", "Right", "Right", "Right", "Left"})
            LiteralUser::pressKey(QLatin1StringView(key));
        QCOMPARE(focusName(), QStringLiteral("answerButton"));
        QCOMPARE(QApplication::focusWidget()->accessibleName(), QStringLiteral("d"));
        LiteralUser::pressKey(QStringLiteral("Return"));
        QCOMPARE(present(Qt::Key_Right, 3).last(), QStringLiteral("page 3"));
    }

    /// The Send button gives way to large type. The notice of a violation is in the menu bar.
    static void noPageNamesAControlThatIsHidden()
    {
        static const QRegularExpression hidden(
            QStringLiteral("“Send”|red notice|(File|Cluster|Time|View|Learn|Help) > "));
        QStringList found;
        for (const ShelfLesson &one : shelfLessons()) {
            QFile file(one.file);
            QVERIFY(file.open(QIODevice::ReadOnly));
            found << QString::fromUtf8(file.readAll()).split(u'\n').filter(hidden);
        }
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }

    void theLeasePageHasTheOrderOfItsCaptions()
    {
        QVERIFY(open(13, 6));
        command(CommandId::Present).setChecked(true);
        QVERIFY(m_user->isReady());
        const QString captions = present(Qt::Key_PageDown, 7).join(u' ');
        QVERIFY(captions.section(QStringLiteral("S2 is elected"), 1).contains(u"S1 steps down"));
        static const QRegularExpression order(QStringLiteral("expired.*S2 elected.*stepped down"));
        QVERIFY(lesson().pages.back().text.contains(order));
    }

    void figure8TellsItsPointAgainAfterBack()
    {
        QVERIFY(setSpeed(kVisiblePace) && open(8, 3));
        const QStringList first = playScene(4);
        QCOMPARE(first.filter(QStringLiteral("Fast forward")).size(), 2);
        QVERIFY2(first.join(u'\n').contains(u"S2 and S3 delete \"two\"")
                     && !first.join(u'\n').contains(u"refuse"),
                 qPrintable(first.join(u'\n')));
        QVERIFY(std::cmp_greater(shown().timeline.story().stepCount(), 30)); // for Events
        QVERIFY(m_user->pressButton(QStringLiteral("Next")) && awaitsPage(5));
        for (const std::size_t page : {4U, 3U})
            QVERIFY(m_user->pressButton(QStringLiteral("Back")) && awaitsPage(page));
        QCOMPARE(playScene(4), first);
    }

    void theSliderStays_data()
    {
        QTest::addColumn<bool>("follows");
        QTest::addColumn<double>("speed");
        QTest::newRow("faster than real time") << true << 4.0;
        QTest::newRow("constant") << false << 0.7;
    }
    void theSliderStays()
    {
        QFETCH(bool, follows);
        QFETCH(double, speed);
        Q_EMIT m_user->window().session().followRequested(follows);
        QVERIFY(setSpeed(speed) && open(8, 2));
        (void)playScene(3);
        QVERIFY(m_user->pressButton(QStringLiteral("Back")) && awaitsPage(2));
        (void)playScene(3);
        Q_EMIT m_user->window().session().followRequested(true);
        QVERIFY(isAtPage(3));
        QCOMPARE(shown().speed, speed);
    }

    void aTeachersFullSpeedIsAFastForwardOfAnyLength()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("long.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("cluster 3\nspeed max\nsay \"one\"\nrun 60s\nsay \"two\"\n"
                   "speed max \"<b>%1\"\ncrash leader\nsay \"three\"\n");
        file.close();
        QVERIFY(setSpeed(kVisiblePace) && m_user->window().opener().openScenario(file.fileName()));
        QVERIFY(m_user->isReady() && awaitsPage(1));
        QCOMPARE(playScene(2), QStringList{QStringLiteral("Fast forward|Events lists the steps.")});
        QCOMPARE(playScene(3), QStringList{QStringLiteral("Fast forward|<b>%1")});
        QCOMPARE(shown().speed, kVisiblePace);
    }

    void theSecondClickOfADoubleClickSkipsNoQuestion()
    {
        QVERIFY(open(9, 2));
        QWidget *next = m_user->part("nextButton");
        QTest::mouseDClick(next, Qt::LeftButton); // For a widget, this is only the second press.
        QTest::mouseRelease(next, Qt::LeftButton);
        QCOMPARE(m_user->textOf("nextButton"), u"Skip question");
        QTest::mouseClick(next, Qt::LeftButton);
        QTRY_VERIFY(m_user->textOf("nextButton") != u"Skip question");
    }

    void aTaskIsDoneOnlyIfItWasDone()
    {
        QVERIFY(open(9, 2) && m_user->pressButton(QStringLiteral("Skip question")));
        QSignalSpy waits(&m_user->window().session(), &SessionLink::taskNeedsAction);
        command(CommandId::NextStep).trigger();
        QTRY_COMPARE(waits.size(), 1);
        command(CommandId::PlayPause).trigger();
        QTRY_COMPARE(waits.size(), 2);
        QVERIFY(isAtPage(2));

        Q_EMIT m_user->window().session().runToRequested(
            {.kind = StopCondition::Kind::Election}); // which delivers the reply
        QTRY_COMPARE(lesson().pages.size(), std::size_t{3});
        QVERIFY(!lesson().pages[1].isDone && lesson().strayedAt);

        QVERIFY(open(9, 2));
        m_user->window().session().act(act::Deliver{});
        QTRY_VERIFY(lesson().strayedAt);
        QVERIFY(!lesson().pages[1].isDone);
    }

    void theNoticeThatALessonWaitsEndsWithTheTask()
    {
        const auto *bar = m_user->window().findChild<MessageBar *>();
        QVERIFY(open(14, 1));
        command(CommandId::PlayPause).trigger();
        QTRY_VERIFY(bar->isVisible() && bar->text().startsWith(u"The lesson waits for you"));
        LiteralUser::clickOn(m_user->part("helpButton"), {10, 10});
        QVERIFY(awaitsPage(2));
        QVERIFY(!bar->isVisible());
    }

    void aPredictionThatPlayPassesGetsItsAnswer()
    {
        QVERIFY(open(3, 1));
        command(CommandId::PlayPause).trigger();
        QVERIFY(awaitsPage(2));
        QCOMPARE(m_user->textOf("predictionCaption"),
                 QStringLiteral("The answer: When three servers have stored it"));
        QVERIFY(open(3, 2)); // its reader has not seen the question
        QCOMPARE(m_user->textOf("predictionCaption"), QString());
    }

    void theWhyButtonGivesNoPredictionAway()
    {
        QVERIFY(open(2, 2));
        m_user->window().selection().choose(m_user->view().leader()->id);
        QTRY_VERIFY(m_user->textOf("whyButton").contains(u"the leader of term 1"));
        QStringList questions;
        const QObject context;
        connect(&m_user->window().session(), &SessionLink::frameChanged, &context, [&] {
            if (m_user->canvas().headline().title == "What do you predict?")
                questions << m_user->textOf("whyButton");
        });
        Q_EMIT m_user->window().session().helpRequested(false);
        QVERIFY(awaitsPage(3));
        QVERIFY(!questions.isEmpty());
        QCOMPARE(questions.join(QString()), QString());
    }

    void aMessageAtAPausedServerHasArrived()
    {
        QVERIFY(open(2, 3));
        const QString words = m_user->canvas().wordsOf(MessageHit{m_user->view().inFlight[0].id});
        QVERIFY2(words.endsWith(u"; waits until S2 handles it"), qPrintable(words));
    }

    void enterPressesNextButSkipsNoSceneOfACommand()
    {
        LiteralUser::pressKey(QStringLiteral("Esc")); // the keyboard is in use
        QVERIFY(open(3, 5));
        QCOMPARE(focusName(), QStringLiteral("nextButton"));
        LiteralUser::pressKey(QStringLiteral("Return"));
        QVERIFY(awaitsPage(6) && setSpeed(0.001));
        LiteralUser::type(QStringLiteral("y=7\r"));
        QTRY_COMPARE(m_user->textOf("nextButton"), QStringLiteral("Skip ahead"));
        QCOMPARE(focusName(), QStringLiteral("canvas"));
        QVERIFY(setSpeed(kQuickPace) && awaitsPage(7));
        QCOMPARE(focusName(), QStringLiteral("nextButton"));
    }

    void aTaskThatIsAskedForTwiceIsDoneOnce()
    {
        QVERIFY(open(3, 6));
        const auto entries = m_user->view().leader()->status.lastLogIndex.value;
        Q_EMIT m_user->window().session().helpRequested(true);
        QTRY_VERIFY(lesson().isTaskUnderWay && !shown().playing);
        Q_EMIT m_user->window().session().helpRequested(false);
        QVERIFY(awaitsPage(7));
        QCOMPARE(m_user->view().leader()->status.lastLogIndex.value, entries + 1);
    }

    void aQuestionStaysUntilTheFirstCaption()
    {
        QVERIFY(setSpeed(kVisiblePace) && open(6, 2));
        QStringList titles;
        const QObject context;
        connect(&m_user->window().session(), &SessionLink::frameChanged, &context, [&] {
            titles << QString::fromStdString(m_user->canvas().headline().title);
            titles.removeDuplicates();
        });
        (void)playScene(3);
        QCOMPARE(titles.mid(0, 2),
                 (QStringList{QStringLiteral("What do you predict?"),
                              QStringLiteral("S4 starts an election for term 2.")}));
    }

    void aPredictionIsClosedOnceItsTaskHasBegun()
    {
        QVERIFY(open(2, 3) && m_user->pressButton(QStringLiteral("Skip question")));
        Q_EMIT m_user->window().session().helpRequested(true);
        QTRY_VERIFY(lesson().isTaskUnderWay && !shown().playing);
        QCOMPARE(m_user->canvas().headline().title, std::string("S2 resumes."));
        QVERIFY(m_user->view().servers[1].leads() && !m_user->part("answerButton")->isEnabled());
    }

    void aViolationGivesWayAfterItsPage()
    {
        QVERIFY(open(25, 2) && m_user->canvas().headline().isBroken);
        Q_EMIT m_user->window().session().helpRequested(true);
        QTRY_VERIFY(m_user->canvas().headline().title.starts_with("Now on: the rule"));
    }

    void freePlayGetsNoComplaint()
    {
        QVERIFY(open(4, 6));
        const NodeId first = m_user->view().leader()->id;
        m_user->click(first);
        QVERIFY(LiteralUser::awaits([&] {
            return m_user->view().leader() != nullptr && m_user->view().leader()->id != first;
        }));
        QCOMPARE(m_user->textOf("taskCaption"), QStringLiteral("Free play"));
        QCOMPARE(m_user->part("helpButton")->accessibleName(), QStringLiteral("Back to the page"));
        LiteralUser::clickOn(m_user->part("helpButton"), {10, 10});
        QVERIFY(m_user->isReady() && awaitsPage(6));
    }

    void theFocusIsOnTheNextThingToDo()
    {
        QSettings().clear(); // the lesson begins at its first page
        for (const char *key : {"Ctrl+L", "Home"})
            LiteralUser::pressKey(QLatin1StringView(key));
        for (int number = 1; number < 9; ++number)
            LiteralUser::pressKey(QStringLiteral("Down"));
        LiteralUser::pressKey(QStringLiteral("Return"));
        QVERIFY(m_user->isReady() && awaitsPage(1));
        QCOMPARE(focusName(), QStringLiteral("nextButton"));
        LiteralUser::pressKey(QStringLiteral("Space"));
        QVERIFY(awaitsPage(2));
        QCOMPARE(focusName(), QStringLiteral("questionBox"));
        LiteralUser::pressKey(QStringLiteral("Tab"));
        LiteralUser::pressKey(QStringLiteral("Space"));
        QTRY_COMPARE(focusName(), QStringLiteral("helpButton"));
        LiteralUser::pressKey(QStringLiteral("Space"));
        QVERIFY(awaitsPage(3));
        QCOMPARE(focusName(), QStringLiteral("nextButton"));
    }

    void aPageThatArrivesBehindAnotherTabKeepsItsEnd()
    {
        QVERIFY(open(24, 2) && m_user->pressButton(QStringLiteral("Faults")));
        Q_EMIT m_user->window().session().helpRequested(false);
        QVERIFY(awaitsPage(3));
        const auto *area = qobject_cast<FittedArea *>(m_user->part("pageArea"));
        QVERIFY(area != nullptr);
        QTRY_VERIFY(area->verticalScrollBar()->isVisible()
                    || area->height() >= area->contentHeight(area->width()));
    }

    void theNoticeOfALongViolationIsNotCut()
    {
        QVERIFY(open(12, 7));
        QStringList notices;
        for (const ElidedLabel *label : m_user->window().findChildren<ElidedLabel *>())
            if (label->isVisible() && label->text().contains(u"was violated"))
                notices << label->shownText();
        QCOMPARE(notices,
                 QStringList{QStringLiteral("Leader Completeness was violated at 0.989 s")});
    }

private:
    /// Both are in steps. At the second one, each caption lasts for several frames.
    static constexpr double kQuickPace = 0.9;
    static constexpr double kVisiblePace = 0.2;
    static constexpr qsizetype kMostCaptions = 10;
    static constexpr int kMostPresses = 80;

    const Snapshot &shown() { return m_user->window().shown(); }
    const LessonState &lesson() { return *shown().lesson; }
    QAction &command(CommandId name) { return *m_user->window().commands()[name]; }
    static QString firstDifference(const QStringList &seen, const QStringList &expected)
    {
        for (qsizetype i = 0; i < std::max(seen.size(), expected.size()); ++i)
            if (seen.value(i) != expected.value(i))
                return seen.value(i) + QStringLiteral(" instead of ") + expected.value(i);
        return {};
    }
    static QString focusName()
    {
        const QWidget *focus = QApplication::focusWidget();
        return focus != nullptr ? focus->objectName() : QString();
    }
    bool setSpeed(double speed)
    {
        Q_EMIT m_user->window().session().speedRequested(speed);
        return LiteralUser::awaits([&] { return shown().speed == speed; });
    }
    bool open(int number, std::size_t page)
    {
        return m_user->window().opener().openLink(
                   QStringLiteral("#lesson=%1&page=%2").arg(number).arg(page))
               && m_user->isReady() && awaitsPage(page);
    }
    std::size_t pageNow() { return m_user->textOf("placeLabel").section(u' ', 0, 0).toUInt(); }
    bool isDimmed()
    {
        const QWidget *text = m_user->part("textLabel");
        return text == nullptr || text->property("quiet").toBool();
    }
    bool isAtPage(std::size_t page)
    {
        return !shown().playing && !shown().glidesTo && !isDimmed() && pageNow() == page;
    }
    bool awaitsPage(std::size_t page)
    {
        return LiteralUser::awaits([&] { return isAtPage(page); });
    }
    QString caption()
    {
        return QString::fromStdString(shown().news.title + '|' + shown().news.detail);
    }
    /// Returns the page, or the caption between two pages.
    QString slide()
    {
        return isDimmed() ? QStringLiteral("after page %1: %2").arg(pageNow()).arg(caption())
                          : QStringLiteral("page %1").arg(pageNow());
    }

    /// If none can be seen, the next Page Down has to bring them.
    bool showsAllAnswersOrNone()
    {
        test::settleLayouts();
        const QWidget *box = m_user->part("questionBox");
        if (box == nullptr)
            return true;
        const auto *area = qobject_cast<FittedArea *>(m_user->part("pageArea"));
        const auto isSeen = [area](const QAbstractButton *answer) {
            return answer->mask().isEmpty()
                   && area->viewport()->rect().contains(
                       answer->mapTo(area->viewport(), answer->rect().center()));
        };
        const auto answers = box->findChildren<QAbstractButton *>();
        const QScrollBar *bar = area->verticalScrollBar();
        return std::ranges::all_of(answers, isSeen)
               || (std::ranges::none_of(answers, isSeen) && bar->value() < bar->maximum());
    }

    /// Presses a key until a page is reached, and returns all that the class has seen.
    QStringList present(Qt::Key key, std::size_t page)
    {
        const auto state = [this] {
            const auto *area = qobject_cast<FittedArea *>(m_user->part("pageArea"));
            return std::tuple(slide(), shown().moment(), shown().view->now, shown().news.steps,
                              m_user->textOf("taskLabel"), area->verticalScrollBar()->value());
        };
        QStringList slides{slide()};
        for (int press = 0; press < kMostPresses && !isAtPage(page); ++press) {
            if (!LiteralUser::awaits([this] { return showsAllAnswersOrNone(); }))
                return slides << QStringLiteral("only some answers can be seen");
            const auto before = state();
            QTest::keyClick(static_cast<QWidget *>(nullptr), key);
            if (!LiteralUser::awaits(
                    [&] { return !shown().playing && !shown().glidesTo && state() != before; }))
                return slides << QStringLiteral("the key does nothing");
            if (slides.last() != slide())
                slides << slide();
        }
        return slides;
    }

    /// Presses Next, and returns the captions up to a page.
    QStringList playScene(std::size_t page)
    {
        QStringList captions;
        const QObject context;
        connect(&m_user->window().session(), &SessionLink::frameChanged, &context, [&] {
            const bool isNew = captions.isEmpty() || captions.last() != caption();
            if (shown().playing && !shown().news.title.empty() && isNew)
                captions << caption();
        });
        command(CommandId::LessonNext).trigger();
        return awaitsPage(page) ? captions : QStringList();
    }

    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestPresentedLessons)
#include "tst_presented_lessons.moc"
