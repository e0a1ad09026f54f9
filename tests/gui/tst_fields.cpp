#include "gui/input/key_router.h"
#include "gui/story_teller.h"
#include "gui/widgets/time_box.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardPaths>

using namespace flotilla;
using namespace flotilla::test;

/// Types into the fields of the window. No key may be lost, or end up as a command for the servers.
class TestFields : public QObject {
    Q_OBJECT

    struct Form {
        CommandId opener;
        const char *fields; ///< Object names, with spaces between them.
        const char *text;   ///< A text that each of these fields accepts.
    };
    static constexpr Form kForms[] = {
        {CommandId::ShowTiming,
         "timeoutMinBox timeoutMaxBox heartbeatBox clientTimeoutBox compactAfterBox", "90"},
        {CommandId::ShowNetwork, "latencyMinBox latencyMaxBox lossBox dupBox reorderBox", "12"},
        {CommandId::Autopilot, "rateBox seedBox", "3"},
        {CommandId::FindEvent, "textEdit", "S1 is"},
        {CommandId::RunUntil, "conditionBox", "leader"},
        {CommandId::CommandPalette, "paletteLine", "qqq zzz"},
    };

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_fields"));
    }
    void cleanup() { m_user.reset(); }

    void aTimeFieldReadsUnitsOrRefuses_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<double>("millis");
        const auto row = [](const char *typed, double millis) {
            QTest::addRow("%s", typed) << QString::fromUtf8(typed) << millis;
        };
        for (const char *typed : {"2s", "2 s", "2000", "2000 ms", "2 Seconds", "2s ms", "２ｓ"})
            row(typed, 2000);
        for (const char *typed : {"2,5", "2.5", "2,5ms", "2500us", "2500 µs", ".0025s", "２。５"})
            row(typed, 2.5);
        row("1,250", 1250);
        row("1min", 60'000);
        for (const char *refused : {"2x", "2h", "1,250s", "2,5,1", "-5", "150-300", "2#5", "1 500",
                                    "1e3", "s", "61s", "600000", "0", "2.55"})
            row(refused, 0);
    }
    void aTimeFieldReadsUnitsOrRefuses()
    {
        QFETCH(QString, typed);
        QFETCH(double, millis);
        TimeBox box(nullptr);
        box.setLocale(QLocale::English);
        box.setDecimals(1);
        box.setRange(1, 60'000);
        box.setValue(7);
        const QSignalSpy refusals(&box, &FigureBox::refused);
        box.selectAll();
        for (const QChar character : std::as_const(typed))
            QTest::sendKeyEvent(QTest::Click, &box, Qt::Key_unknown, QString(character), {});
        QCOMPARE(box.text(), typed);
        QTest::keyClick(&box, Qt::Key_Return);
        QCOMPARE(box.value(), millis > 0 ? millis : 7);
        QCOMPARE(refusals.size(), millis > 0 ? 0 : 1);
        QVERIFY(millis > 0 || refusals[0][0].toString().contains(typed));
    }

    void aTimeFieldKeepsItsUnitInSightWhileANumberIsTyped()
    {
        // Returns the picture of the field's text after `typed` has replaced it.
        const auto pictureOf = [](const char *typed, bool usesSeconds) {
            TimeBox box(nullptr);
            if (usesSeconds)
                box.useSeconds();
            box.setFixedSize(200, 30);
            box.selectAll();
            QTest::keyClicks(&box, QString::fromLatin1(typed));
            return box.grab().toImage();
        };
        QVERIFY(pictureOf("25", false) != pictureOf("25", true));
        QCOMPARE(pictureOf("25us", false), pictureOf("25us", true));
    }

    void theFormsOfThisTestHaveAllFields()
    {
        begin(false);
        QStringList tried{QStringLiteral("submitEdit")};
        for (const Form &form : kForms)
            tried << QString::fromLatin1(form.fields).split(u' ');
        for (const QWidget *field : fieldsOf(&m_user->window())) {
            const QWidget *panel = field->parentWidget();
            const bool isOfEtcd = panel->inherits("flotilla::TerminalPanel")
                                  || panel->inherits("flotilla::OutputPanel");
            QVERIFY2(isOfEtcd || tried.contains(field->objectName()),
                     qPrintable(field->objectName()));
        }
    }

    void keysStayInTheFieldsOfPanels_data() { addTimesAndKeys(); }
    void keysStayInTheFieldsOfPanels()
    {
        QFETCH(bool, isPast);
        QFETCH(QString, key);
        for (const Form &form : kForms) {
            begin(false);
            m_user->command(form.opener);
            Q_EMIT m_user->link().pauseRequested(); // The autopilot starts Play.
            QTRY_VERIFY(!m_user->live().playing);
            for (const QByteArray &name : QByteArray(form.fields).split(' ')) {
                if (isPast)
                    lookBack();
                QTRY_VERIFY2(m_user->part(name.constData()) != nullptr, name.constData());
                QWidget *field = m_user->part(name.constData());
                field->setFocus(Qt::TabFocusReason);
                StoryTeller::type(QLatin1StringView(form.text));
                QVERIFY2(field->hasFocus(), name.constData());
                StoryTeller::pressKey(key);
                const QWidget *next = QApplication::focusWidget();
                m_user->rest();
                QVERIFY2(next != nullptr && next == QApplication::focusWidget(), name.constData());
                QVERIFY2(textIn(field).startsWith(QLatin1StringView(form.text)), name.constData());
                QCOMPARE(m_user->textOf("submitEdit"), QString());
                QCOMPARE(m_sent, QStringList());
            }
        }
    }

    void keysStayInTheFieldsOfDialogs_data() { addTimesAndKeys(); }
    void keysStayInTheFieldsOfDialogs()
    {
        QFETCH(bool, isPast);
        QFETCH(QString, key);
        using enum CommandId;
        for (const CommandId opener : {DiskDelay, Bookmark, NewCluster, ExportFilm}) {
            begin(isPast);
            const QPointer<QWidget> dialog = openDialog(opener);
            QVERIFY(dialog && !fieldsOf(dialog).isEmpty());
            for (QWidget *field : fieldsOf(dialog)) {
                field->setFocus(Qt::TabFocusReason);
                StoryTeller::type(field->inherits("QLineEdit") ? QStringLiteral("Oslo")
                                                               : QStringLiteral("3"));
                QCOMPARE(QApplication::focusWidget()->window(), dialog.data());
            }
            StoryTeller::pressKey(key);
            m_user->rest();
            QCOMPARE(m_user->textOf("submitEdit"), QString());
            QCOMPARE(m_sent, QStringList());
        }
    }

    void keysStayInTheNameOfABranch_data() { addTimesAndKeys(); }
    void keysStayInTheNameOfABranch()
    {
        QFETCH(bool, isPast);
        QFETCH(QString, key);
        begin(isPast);
        m_user->command(CommandId::ShowBranches);
        m_user->command(CommandId::RenameBranch);
        StoryTeller::type(QStringLiteral("Plan B"));
        StoryTeller::pressKey(key);
        QTRY_COMPARE(m_user->live().branches->all.front().name, u"Plan B");
        QCOMPARE(m_user->textOf("submitEdit"), QString());
        QCOMPARE(m_sent, QStringList());
    }

    void aNewBranchKeepsTheFocusAndTheChosenServer()
    {
        begin(true);
        m_user->command(CommandId::ShowTiming);
        m_user->part("scopeBox")->setFocus(Qt::TabFocusReason);
        StoryTeller::pressKey(QStringLiteral("Down"));
        StoryTeller::type(QStringLiteral("\t400\t0,6s\t70\r"));
        QTRY_VERIFY(m_user->live().options[0].heartbeat == Duration::millis(70));
        QVERIFY(m_user->live().options[0].electionTimeoutMin == Duration::millis(400));
        QVERIFY(m_user->live().options[0].electionTimeoutMax == Duration::millis(600));
        QVERIFY(m_user->live().options[1].heartbeat == RaftOptions().heartbeat);
        QCOMPARE(m_user->live().branches->all.size(), std::size_t(2));
        QCOMPARE(m_sent, QStringList());
    }

    void spaceAndUndoActOnTheRunAfterAFieldHasStartedABranch()
    {
        begin(true);
        m_user->command(CommandId::ShowTiming);
        m_user->part("heartbeatBox")->setFocus(Qt::TabFocusReason);
        StoryTeller::pressKey(QStringLiteral("Up"));
        QTRY_VERIFY(m_user->live().options[0].heartbeat == Duration::millis(55));
        // Undo follows at once, while the panel still waits for further steps of the arrow.
        StoryTeller::pressKey(QStringLiteral("Up"));
        StoryTeller::pressKey(QKeySequence(QKeySequence::Undo).toString(QKeySequence::NativeText));
        QTRY_COMPARE(m_user->textOf("heartbeatBox"), u"55 ms");
        m_user->rest();
        QVERIFY(m_user->live().options[0].heartbeat == Duration::millis(55));
        QVERIFY(m_user->part("heartbeatBox")->hasFocus());
        StoryTeller::pressKey(QStringLiteral("Space"));
        QTRY_VERIFY(m_user->shown().playing);
    }

    void aRefusedTextKeepsTheFocus_data() { addTimesAndKeys(); }
    void aRefusedTextKeepsTheFocus()
    {
        QFETCH(bool, isPast);
        QFETCH(QString, key);
        begin(isPast);
        m_user->command(CommandId::ShowNetwork);
        m_user->part("lossBox")->setFocus(Qt::TabFocusReason);
        StoryTeller::type(QStringLiteral("150"));
        StoryTeller::pressKey(key);
        QCOMPARE(m_user->notice("messageBar"),
                 u"“150” is out of range. Type a value from 0 % to 100 %.");
        StoryTeller::type(QStringLiteral("25%\r"));
        QTRY_COMPARE(m_user->view().links.commonTraits().loss, 0.25);
        QTRY_COMPARE(m_user->notice("messageBar"), QString());
    }

    void aDialogStaysOpenUntilItsTimeCanBeRead()
    {
        begin(false);
        const QPointer<QWidget> dialog = openDialog(CommandId::DiskDelay);
        QVERIFY(dialog);
        StoryTeller::type(QStringLiteral("2 days"));
        StoryTeller::clickOn(dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Ok),
                             {10, 10});
        QVERIFY(m_user->textOf("advice").contains(u"“2 days” cannot be read"));
        StoryTeller::type(QStringLiteral("\r2s\r"));
        QTRY_VERIFY(m_user->view().servers[0].disk);
        QVERIFY(m_user->view().servers[0].disk->options.delayMax == Duration::seconds(2));
    }

    void runUntilLeavesTheNextMessageToTheServers()
    {
        begin(false);
        m_user->command(CommandId::RunUntil);
        StoryTeller::type(QStringLiteral("leadr\r"));
        QVERIFY(m_user->part("conditionBox")->hasFocus());
        StoryTeller::type(QStringLiteral("\ber\rBuy milk\r"));
        QCOMPARE(m_sent, QStringList{QStringLiteral("Buy milk")});
    }

    void tabDoesNotEndAQuestion()
    {
        begin(false);
        m_user->command(CommandId::CommandPalette);
        StoryTeller::type(QStringLiteral("split\t brain"));
        QCOMPARE(m_user->textOf("paletteLine"), u"split brain");
    }

private:
    static void addTimesAndKeys()
    {
        QTest::addColumn<bool>("isPast");
        QTest::addColumn<QString>("key");
        for (const bool isPast : {false, true})
            for (const char *key : {"Tab", "Return"})
                QTest::addRow("%s, %s", isPast ? "history" : "live", key)
                    << isPast << QString::fromLatin1(key);
    }
    static QList<QWidget *> fieldsOf(const QWidget *form)
    {
        QList<QWidget *> fields = form->findChildren<QWidget *>();
        fields.removeIf(
            [](const QWidget *one) { return !isTypedIn(one) || isTypedIn(one->parentWidget()); });
        return fields;
    }
    static QString textIn(const QWidget *field)
    {
        return field->property(field->inherits("QComboBox") ? "currentText" : "text").toString();
    }

    void begin(bool isPast)
    {
        m_user.reset();
        QSettings().clear();
        m_sent.clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
        const auto record = [this](const Action &action) {
            if (const auto *submit = std::get_if<act::Submit>(&action))
                m_sent << QString::fromStdString(submit->text);
        };
        connect(&m_user->link(), &SessionLink::actionRequested, this, record);
        connect(&m_user->link(), &SessionLink::branchRequested, this,
                [record](const BranchPoint &, const Action &action) { record(action); });
        m_user->playFor(Duration::millis(400));
        if (isPast)
            lookBack();
    }
    void lookBack()
    {
        m_user->window().cursor().lookAt(Instant{m_user->view().now.micros - 20'000});
        QVERIFY(m_user->shown().past);
    }
    /// Returns the dialog once it is active, or nullptr.
    QWidget *openDialog(CommandId opener)
    {
        m_user->pointAt(Names::serverId(0));
        m_user->command(opener);
        const auto isOpen = [] {
            return qobject_cast<QDialog *>(QApplication::activeWindow()) != nullptr;
        };
        return StoryTeller::awaits(isOpen) ? QApplication::activeWindow() : nullptr;
    }

    std::unique_ptr<StoryTeller> m_user;
    QStringList m_sent; ///< The commands that the window has sent to the servers.
};

QTEST_MAIN(TestFields)
#include "tst_fields.moc"
