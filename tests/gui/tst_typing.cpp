#include "gui/literal_user.h"
#include "gui/widgets/message_bar.h"

#include <QAbstractItemView>
#include <QDoubleSpinBox>
#include <QInputMethodEvent>
#include <QLineEdit>
#include <QStandardPaths>

#include <memory>
#include <string>
#include <vector>

using namespace flotilla;
using test::LiteralUser;

/// Characters are text for the cluster, wherever the focus is on the stage.
class TestTyping : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_typing"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
        m_triggered.clear();
        for (QAction *command : m_user->window().commands().all())
            connect(command, &QAction::triggered, this,
                    [this, command] { m_triggered << command->objectName(); });
    }
    void cleanup() { m_user.reset(); }

    void everyFirstCharacterIsCommittedAndDoesNothingElse()
    {
        Q_EMIT m_user->window().session().speedRequested(20);
        Q_EMIT m_user->window().session().playRequested();
        QVERIFY(LiteralUser::awaits([this] { return m_user->view().leader() != nullptr; }));
        m_user->pointAt(m_user->view().leader()->id);
        std::vector<std::string> typed;
        for (char first = '!'; first <= '~'; ++first) {
            if (QStringView(u".,").contains(QLatin1Char(first)))
                continue;
            typed.push_back(first + std::string("ello, world."));
            QVERIFY(m_user->canvas().hasFocus());
            LiteralUser::type(QString::fromStdString(typed.back()) + u'\r');
        }
        QVERIFY(LiteralUser::awaits([&] { return committed().size() >= typed.size(); }));
        QCOMPARE(committed(), typed);
        QCOMPARE(m_triggered, QStringList());
    }

    void aClickedFieldTakesTheKeysOfStep()
    {
        LiteralUser::clickOn(field(), {12, 12});
        LiteralUser::type(QStringLiteral("<a> [b]"));
        QCOMPARE(field()->text(), QStringLiteral("<a> [b]"));
        LiteralUser::type(QStringLiteral("\r."));
        QCOMPARE(m_triggered, QStringList{QStringLiteral("NextStep")});
    }

    void theKeyOfADisabledCommandBeginsNoText()
    {
        QVERIFY(!m_user->window().commands()[CommandId::PreviousStep]->isEnabled());
        LiteralUser::type(QStringLiteral(","));
        QCOMPARE(field()->text(), QString());
    }

    void aLetterThatTheUserHasChosenIsAKey()
    {
        Commands &commands = m_user->window().commands();
        commands.setShortcut(commands[CommandId::CrashRandom], QKeySequence(Qt::Key_K));
        LiteralUser::type(QStringLiteral("kok"));
        QCOMPARE(m_triggered, QStringList{QStringLiteral("CrashRandom")});
        QCOMPARE(field()->text(), QStringLiteral("ok"));
    }

    void aClickKeepsTheTextAndEscapeDropsIt()
    {
        LiteralUser::type(QStringLiteral("hel"));
        m_user->click(NodeId{0});
        QVERIFY(m_user->canvas().hasFocus());
        LiteralUser::type(QStringLiteral("lo"));
        QCOMPARE(field()->text(), QStringLiteral("hello"));
        LiteralUser::pressKey(QStringLiteral("Esc"));
        LiteralUser::type(QStringLiteral("x"));
        QCOMPARE(field()->text(), QStringLiteral("x"));
    }

    void upAndDownRecallCommandsAndKeepTheUnsentText()
    {
        LiteralUser::type(QStringLiteral("x=1\rx=2\rx=2\r"));
        LiteralUser::pressKey(QStringLiteral("Up"));
        QCOMPARE(field()->text(), u"x=2");
        LiteralUser::type(QStringLiteral("0\rge"));
        QStringList seen;
        for (const char *key : {"Up", "Up", "Up", "Up", "Down", "Down", "Down", "Down"}) {
            LiteralUser::pressKey(QLatin1StringView(key));
            seen << field()->text();
        }
        QCOMPARE(seen.join(u' '), u"x=20 x=2 x=1 x=1 x=2 x=20 ge ge");
    }

    void arrowsAndSpaceEditATextAndOtherwiseMoveTime()
    {
        LiteralUser::type(QStringLiteral("ab"));
        LiteralUser::pressKey(QStringLiteral("Left"));
        LiteralUser::type(QStringLiteral(" "));
        QCOMPARE(field()->text(), u"a b");
        field()->clear();
        LiteralUser::pressKey(QStringLiteral("Right"));
        LiteralUser::type(QStringLiteral(" "));
        QCOMPARE(m_triggered.join(u' '), u"NextStep PlayPause");
    }

    /// A French keyboard needs Shift for the point.
    void shiftMeansOneEventOnlyWithAClick()
    {
        Commands &commands = m_user->window().commands();
        commands.setShortcut(commands[CommandId::NextStep],
                             QKeySequence(Qt::SHIFT | Qt::Key_Period));
        QWindow *window = m_user->window().windowHandle();
        const QPoint step = m_user->part("stepButton")->mapTo(&m_user->window(), QPoint(12, 12));
        QTest::mouseClick(window, Qt::LeftButton, Qt::ShiftModifier, step);
        QTest::keyClick(window, Qt::Key_Period, Qt::ShiftModifier);
        QTRY_COMPARE(m_triggered.join(u' '), u"Step NextStep");
    }

    void enterAppliesANumberAndEscapeDropsIt()
    {
        m_user->window().commands()[CommandId::ShowTiming]->trigger();
        auto *box = qobject_cast<QDoubleSpinBox *>(m_user->part("heartbeatBox"));
        for (const char *typed : {"20 ms\rx=1", "30\x1by=2", "z=3"}) {
            box->setFocus();
            box->selectAll();
            LiteralUser::type(QLatin1StringView(typed));
            QCOMPARE(box->value(), 20);
        }
        QCOMPARE(field()->text(), u"x=1y=2z=3");
        QTRY_COMPARE(m_user->shown().lastAct, u"set heartbeat=20ms");
    }

    void noPanelTakesTheLetterOfAMenu()
    {
        const MainWindow &window = m_user->window();
        for (const QAction *menu : window.menuBar()->actions())
            for (const auto *part : window.centralWidget()->findChildren<QWidget *>()) {
                const QString text = part->property("text").toString();
                const QKeySequence key = QKeySequence::mnemonic(text);
                QVERIFY2(key.isEmpty() || key != QKeySequence::mnemonic(menu->text()),
                         qPrintable(text));
            }
    }

    void aPresentationTakesNoLetter()
    {
        LiteralUser::pressKey(QStringLiteral("F5"));
        QVERIFY(m_user->isReady());
        LiteralUser::type(QStringLiteral("b c"));
        QCOMPARE(field()->text(), u"b c");
    }

    void enterLeavesAFieldThatStartedABranchAndThenSends()
    {
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 3\nrun 1s\n"), Instant{1'000'000}));
        m_user->window().commands()[CommandId::ShowTiming]->trigger();
        LiteralUser::pressKey(QStringLiteral("Home"));
        LiteralUser::type(QStringLiteral("x=1"));
        m_user->part("heartbeatBox")->setFocus();
        LiteralUser::pressKey(QStringLiteral("Up"));
        QTRY_VERIFY(!m_user->shown().past);
        QVERIFY(m_user->part("heartbeatBox")->hasFocus());
        LiteralUser::type(QStringLiteral("\r"));
        QCOMPARE(field()->text(), u"x=1");
        LiteralUser::type(QStringLiteral("\r"));
        QTRY_COMPARE(m_user->view().clients.size(), 1U);
        QCOMPARE(field()->text(), QString());
    }

    void anInputMethodWritesIntoTheField()
    {
        QInputMethodQueryEvent query(Qt::ImEnabled | Qt::ImCursorRectangle);
        QCoreApplication::sendEvent(&m_user->canvas(), &query);
        QVERIFY(query.value(Qt::ImEnabled).toBool());
        const QPoint cursor = query.value(Qt::ImCursorRectangle).toRectF().center().toPoint();
        QVERIFY(
            field()->rect().contains(field()->mapFromGlobal(m_user->canvas().mapToGlobal(cursor))));
        compose({}, QStringLiteral("。"));
        QCOMPARE(m_triggered, QStringList{QStringLiteral("NextStep")});
        compose(QStringLiteral("ni"), {});
        QVERIFY(m_user->canvas().hasFocus()); // or the input method would begin again
        compose({}, QStringLiteral("你"));
        compose({}, QStringLiteral("。"));
        QCOMPARE(field()->text(), QStringLiteral("你。"));
    }

    void theSendButtonTakesTheWordThatIsBeingComposed()
    {
        LiteralUser::type(QStringLiteral("hello "));
        compose(QStringLiteral("world"), {});
        LiteralUser::clickOn(m_user->part("submitButton"), {5, 5});
        compose(QStringLiteral("plums"), {}); // while the stage has the focus
        LiteralUser::clickOn(m_user->part("submitButton"), {5, 5});
        Q_EMIT m_user->window().session().speedRequested(20);
        Q_EMIT m_user->window().session().playRequested();
        QVERIFY(LiteralUser::awaits([&] { return !committed().empty(); }));
        QCOMPARE(committed().front(), "hello world");
        QVERIFY(LiteralUser::awaits([&] { return committed().size() == 2; }));
        QCOMPARE(committed().back(), "plums");
        QCOMPARE(field()->text(), QString());
    }

    /// A dead key begins a composition while no widget has the focus.
    void aCompositionSurvivesAClickOnTheField()
    {
        QApplication::focusWidget()->clearFocus();
        QInputMethodEvent accent(QStringLiteral("´"), {});
        QCoreApplication::sendEvent(&m_user->window(), &accent);
        field()->setFocus(Qt::MouseFocusReason);
        compose({}, QStringLiteral("é"));
        QCOMPARE(field()->text(), QStringLiteral("é"));
    }

    void typingReachesTheFieldFromTheListOfBranches()
    {
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 3\nrun 1s\n"), Instant{1'000'000}));
        m_user->window().commands()[CommandId::ShowBranches]->trigger();
        auto *list = qobject_cast<QAbstractItemView *>(m_user->part("branchesTree"));
        QTRY_VERIFY(list->currentIndex().isValid());
        list->setFocus(Qt::MouseFocusReason);
        LiteralUser::type(QStringLiteral("two pears"));
        QCOMPARE(field()->text(), u"two pears");
    }

    void aTitleKeepsItsBraces()
    {
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 3\ntitle \"One {Step} on\"\nrun 1s\n"),
                                  Instant{1'000'000}));
        QCOMPARE(m_user->window().opener().title(), u"One {Step} on");
    }

    void aTextThatLooksLikeACallGetsItsSpelling()
    {
        const auto *notice = m_user->window().findChild<MessageBar *>();
        LiteralUser::type(QStringLiteral("x=4\rhello world\r"));
        QVERIFY(!notice->isVisible());
        LiteralUser::type(QStringLiteral("set x 5\r"));
        QVERIFY(notice->isVisible());
        QCOMPARE(notice->text(),
                 u"\"set x 5\" is stored as text and changes no value. Write: put x 5");
        LiteralUser::type(QStringLiteral("put x 5\r"));
        QVERIFY(LiteralUser::awaits([&] { return !notice->isVisible(); }));
    }

private:
    QLineEdit *field() { return qobject_cast<QLineEdit *>(m_user->part("submitEdit")); }

    static void compose(const QString &unfinished, const QString &finished)
    {
        QInputMethodEvent input(unfinished, {});
        input.setCommitString(finished);
        QCoreApplication::sendEvent(QApplication::focusWidget(), &input);
    }

    std::vector<std::string> committed()
    {
        std::vector<std::string> commands;
        const Log &log = m_user->view().history.committed;
        for (Index at{1}; log.has(at); at = at.next())
            if (log.at(at).command)
                commands.emplace_back(log.at(at).value());
        return commands;
    }

    std::unique_ptr<LiteralUser> m_user;
    QStringList m_triggered;
};

QTEST_MAIN(TestTyping)
#include "tst_typing.moc"
