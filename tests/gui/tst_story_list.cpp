#include "gui/base/words.h"
#include "gui/files/run_opener.h"
#include "gui/literal_user.h"
#include "gui/panels/events/story_model.h"
#include "gui/panels/events/story_view.h"
#include "gui/window/side_panel.h"
#include "picture/text.h"

#include <QLineEdit>
#include <QScrollBar>
#include <QStandardPaths>

#include <memory>

using namespace flotilla;

/// Events lists the story so far, and the headline and the outline belong to the step.
class TestStoryList : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_story_list"));
    }

    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<test::LiteralUser>();
        QVERIFY(m_user->isReady());
        Q_EMIT window().session().speedRequested(0.5);
    }

    void cleanup() { m_user.reset(); }

    void listsTheHeadlinesOldestFirst()
    {
        QStringList headlines;
        for (int steps = 1; steps <= 4; ++steps) {
            step();
            headlines << headline();
            QCOMPARE(captions(), headlines);
            QCOMPARE(model().currentRow(), steps - 1);
        }
        QCOMPARE(model().at(0).term, Term{1});
        QVERIFY(m_user->part("upNextView") == nullptr && m_user->part("groupBox") == nullptr);
    }

    void aClickGoesToTheStepAndKeepsTheLaterOnes()
    {
        commit("x=1");
        const QStringList all = captions();
        for (int row = 0; row < 6; ++row) {
            click(row);
            QCOMPARE(headline(), all[row]);
            QCOMPARE(model().currentRow(), row);
            QCOMPARE(clockWords(m_user->view().now), clockWords(model().at(row).at));
            QCOMPARE(captions(), all);
        }
        QVERIFY(model().isInFuture(6) && !model().isInFuture(5));
    }

    void aStepUnfoldsIntoItsEvents()
    {
        commit("x=1");
        const int steps = model().rowCount();
        const int elected = rowWith(QStringLiteral("is elected"));
        click(elected, list().viewport()->width() - 10);
        QVERIFY(!window().shown().past);
        const int events = model().rowCount() - steps;
        QVERIFY(events >= 2);
        const int won = rowWith(QStringLiteral("becomes leader of term 1"));
        QVERIFY(won > elected && won <= elected + events);
        QVERIFY(rowWith(QStringLiteral("gets the vote")) > elected);
        QVERIFY(model().at(elected + events + 1).isStep());
        click(elected + 1);
        QCOMPARE(window().shown().view->now, model().at(elected + 1).at);
    }

    void worksWithKeysAndTellsItsState()
    {
        commit("x=1");
        const int steps = model().rowCount();
        list().setFocus(Qt::TabFocusReason);
        QCOMPARE(list().currentIndex().row(), steps - 1);
        for (const char *key : {"Home", "Down", "Return", "Right"})
            test::LiteralUser::pressKey(QLatin1StringView(key));
        QCOMPARE(model().currentRow(), 1);
        QCOMPARE(list().currentIndex().data(Qt::AccessibleDescriptionRole).toString(),
                 QStringLiteral("current step, term 1, unfolded"));
        QVERIFY(list().currentIndex().data(Qt::AccessibleTextRole).toString().endsWith(headline()));
        for (const char *key : {"Down", "Left"})
            test::LiteralUser::pressKey(QLatin1StringView(key));
        QCOMPARE(model().rowCount(), steps);
        QCOMPARE(list().currentIndex().row(), 1);
    }

    void followsTheCurrentStepUnlessTheUserHasScrolledAway()
    {
        for (const char *command : {"x=1", "x=2", "x=3", "x=4"})
            commit(command);
        QScrollBar *bar = list().verticalScrollBar();
        QVERIFY(bar->value() > 0);
        QTRY_VERIFY(isCurrentInSight());
        bar->setValue(0);
        commit("x=5");
        QCOMPARE(bar->value(), 0);
        bar->setValue(bar->maximum());
        commit("x=6");
        QTRY_VERIFY(isCurrentInSight());
    }

    void findsStepsThatAreToldLater()
    {
        commit("x=1");
        window().findChild<QLineEdit *>(QStringLiteral("textEdit"))->setText(QStringLiteral("Y=7"));
        QCOMPARE(model().rowCount(), 0);
        commit("y=7");
        QTRY_VERIFY(!model().isSearching());
        const QStringList found = captions();
        QVERIFY(m_user->textOf("countLabel").startsWith(QStringLiteral("%1 of").arg(found.size())));
        QVERIFY(found.size() > 1);
        click(1);
        QCOMPARE(headline(), found.value(1));
        QVERIFY(m_user->pressButton(QStringLiteral("Show all")));
        QCOMPARE(captions().filter(QStringLiteral("y=7")), found);
    }

    void everyEventGivesTheFiltersAndTheNextEvents()
    {
        step();
        QVERIFY(m_user->pressButton(QStringLiteral("Every event")));
        for (const char *name : {"feedView", "upNextView", "groupBox", "whoBox"})
            QVERIFY2(m_user->part(name) != nullptr, name);
        QVERIFY(m_user->part("storyView") == nullptr);
        step();
        QVERIFY(m_user->pressButton(QStringLiteral("Every event")));
        QCOMPARE(captions().size(), 2);
    }

    void undoAndBranchesHaveTheirOwnStory()
    {
        commit("x=1");
        const QStringList before = captions();
        window().session().act(act::Crash{m_user->view().leader()->id});
        QTRY_VERIFY(rowWith(QStringLiteral("crashes")) >= 0);
        window().commands()[CommandId::UndoAct]->trigger();
        QTRY_COMPARE(captions(), before);
        click(1);
        window().session().act(act::Crash{NodeId{0}});
        QTRY_COMPARE(rowWith(QStringLiteral("crashes")), 2);
        QCOMPARE(model().rowCount(), 3);
    }

    void doesNotAnswerTheQuestionOfALesson()
    {
        QVERIFY(window().opener().openLink(QStringLiteral("#lesson=8&page=3")));
        QVERIFY(m_user->awaits([this] { return headline().startsWith(u"What do you predict?"); }));
        window().side().choose(CommandId::ShowFeed);
        QTRY_VERIFY(model().rowCount() > 3);
        for (int row = 0; row < model().rowCount(); ++row)
            QCOMPARE(model().at(row).reason, QString());
        QVERIFY(m_user->pressButton(QStringLiteral("Every event")));
        QVERIFY(m_user->part("upNextView") == nullptr);
    }

    void pointingDrawsNoShape()
    {
        commit("x=1");
        const Headline before = m_user->canvas().headline();
        const NodeId leader = m_user->view().leader()->id;
        for (const Hit &what : {Hit(leader), Hit(EntryHit{leader, Index{1}})}) {
            window().selection().point(what);
            QVERIFY(m_user->canvas().headline().argument == before.argument);
        }
    }

    void anAnswerNamesItsTermAndGoesWhenTimeMovesOn()
    {
        commit("x=1");
        const QString before = headline();
        const auto groups = [this] { return m_user->canvas().headline().argument.groups; };
        m_user->click(EntryHit{NodeId{0}, Index{2}});
        QTRY_COMPARE(groups().size(), std::size_t{2});
        QCOMPARE(groups().front().label, "had entry 2 in term 1");
        QCOMPARE(headline(), before);
        step();
        QVERIFY(m_user->canvas().headline().argument.isShownByDefault);

        window().selection().point(m_user->view().leader()->id);
        window().selection().ask();
        QCOMPARE(groups().size(), std::size_t{1});
        QCOMPARE(groups().front().label, "3 of 5 votes in term 1");
        window().commands()[CommandId::PlayPause]->trigger();
        QTRY_VERIFY(window().shown().playing);
        QVERIFY(m_user->canvas().headline().argument.isShownByDefault);
    }

    void theClockRoundsLikeTheTimeline()
    {
        for (const auto &[micros, millis] : {std::pair(151'499, 151), std::pair(151'500, 152)}) {
            QCOMPARE(lengthWords(Duration{micros}), QStringLiteral("%1 ms").arg(millis));
            QCOMPARE(clockText(Instant{micros}), QStringLiteral("0.%1 s").arg(millis));
            QCOMPARE(clockWords(Instant{micros}), QStringLiteral("0.%1").arg(millis));
        }
    }

private:
    [[nodiscard]] MainWindow &window() const { return m_user->window(); }
    [[nodiscard]] StoryView &list() const { return *window().findChild<StoryView *>(); }
    [[nodiscard]] StoryModel &model() const { return *window().findChild<StoryModel *>(); }
    [[nodiscard]] QString headline() const
    {
        const Headline &told = m_user->canvas().headline();
        return QString::fromStdString(told.title + ' ' + told.detail).trimmed();
    }
    [[nodiscard]] QStringList captions() const
    {
        QStringList texts;
        for (int row = 0; row < model().rowCount(); ++row)
            texts << (model().at(row).title + u' ' + model().at(row).reason).trimmed();
        return texts;
    }
    [[nodiscard]] int rowWith(const QString &text) const
    {
        for (int row = 0; row < model().rowCount(); ++row)
            if (model().at(row).title.contains(text))
                return row;
        return -1;
    }
    [[nodiscard]] bool isCurrentInSight() const
    {
        return list().viewport()->rect().contains(
            list().visualRect(model().index(model().currentRow())));
    }
    void click(int row, int x = 100) const
    {
        list().scrollTo(model().index(row));
        list().viewport()->repaint();
        test::LiteralUser::clickOn(list().viewport(),
                                   {x, list().visualRect(model().index(row)).center().y()});
    }
    void step() const
    {
        const auto place = [this] {
            return std::pair(window().shown().moment(), window().shown().news.steps);
        };
        const auto before = place();
        window().commands()[CommandId::NextStep]->trigger();
        QVERIFY(m_user->awaits([&] { return place() != before && !window().shown().playing; }));
    }
    /// Steps until there is a leader, and then until the client has its answer to a command.
    void commit(const char *command) const
    {
        while (m_user->view().leader() == nullptr && !QTest::currentTestFailed())
            step();
        window().session().act(act::Submit{Names::clientId(0), command, {}});
        QVERIFY(m_user->awaits([this] { return m_user->view().clients.front().status.open; }));
        while (m_user->view().clients.front().status.open && !QTest::currentTestFailed())
            step();
    }

    std::unique_ptr<test::LiteralUser> m_user;
};

QTEST_MAIN(TestStoryList)
#include "tst_story_list.moc"
