#include "gui/literal_user.h"
#include "gui/practice/practice_commands.h"
#include "gui/widgets/message_bar.h"
#include "practice/quiz.h"

#include <QAccessible>
#include <QStandardPaths>

#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// The texts that the window announces to a screen reader, and those that Tab reaches. atspi.py
/// listens to whole lessons.
class TestSpeech : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_speech"));
        QCoreApplication::instance()->installEventFilter(this);
    }
    void init()
    {
        QSettings().clear();
        said().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    static void theWelcomeIsSaid()
    {
        QTRY_COMPARE(timesSaid("These are real servers"), 1);
        QVERIFY(tabsTo("These are real servers"));
    }

    void noticesAreSaid()
    {
        for (int repeat = 0; repeat < 2; ++repeat) {
            m_user->window().findChild<MessageBar *>()->tell(MessageBar::Tone::Problem,
                                                             QStringLiteral("The disk is full."));
            QVERIFY(tabsTo("The disk is full."));
        }
        QCOMPARE(timesSaid("The disk is full."), 1);
        QVERIFY(open(10, 2) && tabsTo("This is not Raft"));
        QCOMPARE(timesSaid("This is not Raft"), 1);
    }

    void anAnswerOfWhyIsSaid()
    {
        QVERIFY(open(1, 4));
        m_user->window().selection().choose(m_user->view().leader()->id);
        trigger(CommandId::Why);
        QTRY_VERIFY(m_user->textOf("whyTitle").contains(u"S3"));
        const QByteArray title = m_user->textOf("whyTitle").toUtf8();
        QVERIFY(tabsTo(title.constData()));
        QCOMPARE(timesSaid(title.constData()), 1);
    }

    void theHelpOnKeysIsSaidOnlyAtTheFirstNavigation()
    {
        const auto *stage = QAccessible::queryAccessibleInterface(&m_user->canvas());
        QCOMPARE(stage->text(QAccessible::Description), QString());
        QCOMPARE(timesSaid("Tab selects"), 0);
        for (const char *key : {"Tab", "Tab", "Esc", "Tab"})
            press(key);
        QCOMPARE(timesSaid("Tab selects"), 1);
    }

    void theCounterKeepsItsNameWhileItHasTheFocus()
    {
        QWidget *counter = m_user->part("checkButton");
        counter->setFocus();
        const QString before = counter->accessibleName();
        trigger(CommandId::NextStep);
        QVERIFY(LiteralUser::awaits([&] { return !m_user->textOf("checkButton").isEmpty(); }));
        QCOMPARE(counter->accessibleName(), before);
        m_user->canvas().setFocus();
        QCOMPARE(counter->accessibleName(), m_user->textOf("checkButton"));
    }

    void theCounterIsRenamedWhenTimeStops()
    {
        const QWidget *counter = m_user->part("checkButton");
        QSet<QString> names;
        QSet<std::uint64_t> counts;
        const QObject context;
        connect(&m_user->window().session(), &SessionLink::textsChanged, &context, [&] {
            names << counter->accessibleName() << m_user->textOf("checkButton");
            counts << m_user->shown().determinism.turnsCompared;
        });
        Q_EMIT m_user->window().session().speedRequested(1);
        trigger(CommandId::PlayPause);
        QVERIFY(LiteralUser::awaits([&] { return counts.size() > 20; }));
        QCOMPARE_LT(names.size(), 8); // one for each number of digits, and those of the start
        trigger(CommandId::PlayPause);
        QTRY_VERIFY(!m_user->shown().playing);
        const auto count = static_cast<qulonglong>(m_user->shown().determinism.turnsCompared);
        QTRY_COMPARE(counter->accessibleName(),
                     QLocale().toString(count) + QStringLiteral(" events checked"));
    }

    void aPauseIsSaid()
    {
        for (const bool plays : {true, false}) {
            QCOMPARE(timesSaid("Paused"), 0);
            trigger(CommandId::PlayPause);
            QTRY_COMPARE(m_user->shown().playing, plays);
        }
        QTRY_COMPARE(timesSaid("Paused."), 1);
        m_user->click(NodeId{0});
        QTRY_COMPARE(timesSaid("Time is paused: press Play or Step."), 1);
    }

    void theServersThatAreChosenAreSaid()
    {
        QVERIFY(open(7, 2));
        m_user->click(NodeId{2});
        QTRY_COMPARE(timesSaid("Chosen: d"), 1);

        m_user->window().practice().openQuiz(
            practice::makeQuestionRound(QStringLiteral("electable"), practice::Grade::Medium, 3));
        auto *stage = qobject_cast<ClusterCanvas *>(m_user->part("practiceCanvas"));
        QVERIFY(stage != nullptr);
        for (const NodeId server : {NodeId{0}, NodeId{1}})
            stage->activate(server);
        QVERIFY(m_user->textOf("partChosen").contains(u"S2"));
        QTRY_COMPARE(timesSaid(qPrintable(m_user->textOf("partChosen"))), 1);
    }

    void tabReadsAPageFromTheTop()
    {
        QVERIFY(open(4, 4) && skipsTo(5) && tabsTo("The answer: Yes. The leader needs"));
        for (const char *name : {"textLabel", "taskLabel", "helpButton"}) {
            press("Tab");
            QVERIFY2(m_user->part(name)->hasFocus(), name);
        }
        QCOMPARE(timesSaid(" of 6. "), 2);
    }

    void aPageWithTheFocusPassesTextAndEnterOn()
    {
        QVERIFY(open(4, 6) && tabsTo("The server has read"));
        LiteralUser::type(QStringLiteral("y=1"));
        QCOMPARE(m_user->textOf("submitEdit"), QStringLiteral("y=1"));
        m_user->part("textLabel")->setFocus(Qt::TabFocusReason);
        press("Return");
        QTRY_COMPARE(m_user->textOf("submitEdit"), QString());
    }

    void aQuestionSuggestsNoAnswer_data()
    {
        QTest::addColumn<QByteArray>("key");
        for (const char *key : {"Tab", "Down", "Right", "Space", "Return", "Alt+Down"})
            QTest::newRow(key) << QByteArray(key);
    }
    void aQuestionSuggestsNoAnswer()
    {
        QFETCH(const QByteArray, key);
        press("Esc"); // the keyboard is in use
        QVERIFY(open(1, 3) && m_user->part("questionBox")->hasFocus());
        press(key.constData());
        QVERIFY(m_user->part("answerButton")->hasFocus());
    }

    void aVerdictDoesNotSeemToAnswerTheNextQuestion()
    {
        QVERIFY(open(8, 2) && skipsTo(3));
        QCOMPARE(m_user->textOf("predictionCaption"), QStringLiteral("The previous answer"));
        QVERIFY(m_user->textOf("predictionReason").startsWith(u"No. The entry is"));
    }

protected:
    /// Without a screen reader Qt drops accessibility events, so this watches the queued calls that send them.
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::MetaCall || !watched->isWidgetType())
            return false;
        const QAccessibleInterface *source = QAccessible::queryAccessibleInterface(watched);
        if (source == nullptr || source->role() != QAccessible::Notification)
            return false;
        watched->event(event);
        said() << source->text(QAccessible::Name);
        return true;
    }

private:
    static constexpr int kMostTabStops = 80;

    static QStringList &said()
    {
        static QStringList all;
        return all;
    }
    static qsizetype timesSaid(const char *words)
    {
        return said().join(u'\n').count(QString::fromUtf8(words));
    }
    static void press(const char *key)
    {
        LiteralUser::pressKey(QLatin1StringView(key));
        test::settleLayouts();
    }
    static bool tabsTo(const char *words)
    {
        for (int stop = 0; stop < kMostTabStops; ++stop) {
            press("Tab");
            const auto *focus = QAccessible::queryAccessibleInterface(QApplication::focusWidget());
            if (focus != nullptr && focus->role() == QAccessible::StaticText
                && focus->text(QAccessible::Name).contains(QString::fromUtf8(words)))
                return true;
        }
        return false;
    }
    void trigger(CommandId name) { m_user->window().commands()[name]->trigger(); }
    bool awaitsPage(int page)
    {
        return LiteralUser::awaits([&] {
            return !m_user->shown().playing
                   && m_user->textOf("placeLabel").startsWith(QString::number(page));
        });
    }
    bool open(int lesson, int page)
    {
        return m_user->window().opener().openLink(
                   QStringLiteral("#lesson=%1&page=%2").arg(lesson).arg(page))
               && m_user->isReady() && awaitsPage(page);
    }
    bool skipsTo(int page)
    {
        Q_EMIT m_user->window().session().speedRequested(0.9);
        return m_user->pressButton(QStringLiteral("Skip question")) && awaitsPage(page);
    }

    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestSpeech)
#include "tst_speech.moc"
