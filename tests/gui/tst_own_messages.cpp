#include "gui/literal_user.h"
#include "gui/panels/events/story_model.h"
#include "gui/panels/events/story_view.h"

#include <QClipboard>
#include <QLineEdit>
#include <QStandardPaths>
#include <QTableView>

#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// People find their own sentences in the window, and no mark outlives its subject.
class TestOwnMessages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_own_messages"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void theTableShowsEightSentencesWhole()
    {
        QVERIFY(commitWithChangesOfLeader(sentences()));
        const QTableView *table = ledgerTable();
        QVERIFY(table != nullptr);
        for (const QString &sentence : sentences()) {
            const QModelIndex cell = cellWith(*table, sentence);
            QVERIFY2(cell.data() == sentence, qPrintable(sentence));
            QVERIFY2(showsAllOf(*table, cell, sentence), qPrintable(sentence));
            QVERIFY(table->viewport()->rect().contains(table->visualRect(cell)));
        }
    }

    void aSelectedRowShowsAndCopiesAllOfALongCommand()
    {
        const QString command =
            QStringLiteral("very long ").repeated(6553) + QStringLiteral("完了");
        QVERIFY(commitWithChangesOfLeader({command}));
        QTableView *table = ledgerTable();
        QVERIFY(table != nullptr);
        const QModelIndex cell = cellWith(*table, QStringLiteral("完了"));
        QVERIFY(cell.isValid() && table->rowHeight(cell.row()) < 150);
        LiteralUser::clickOn(table->viewport(), table->visualRect(cell).center());
        QTRY_VERIFY(table->rowHeight(cell.row()) > 10'000);
        QVERIFY(copiedFrom(table).contains(u'\t' + command + u'\t'));
    }

    void eventsAndWhyFindAndCopyWholeCommands()
    {
        QVERIFY(commitWithChangesOfLeader(sentences()));
        if (m_user->part("storyView") == nullptr)
            command(CommandId::ShowFeed).trigger();
        const auto *story = m_user->window().findChild<StoryModel *>();
        QTRY_VERIFY(m_user->part("textEdit") != nullptr);
        auto *find = qobject_cast<QLineEdit *>(m_user->part("textEdit"));
        QStringList words{QStringLiteral("afternoon")}; // it is left out of its sentence's captions
        for (const QString &sentence : sentences())
            words << sentence.section(u' ', -1);
        for (const QString &word : words) {
            find->setText(word);
            QTRY_VERIFY2(!story->isSearching() && story->listed() > 0, qPrintable(word));
            QVERIFY(story->listed() < story->told() / 2);
        }
        find->clear();
        const QString report = copiedFrom(m_user->part("storyView"));
        for (const QString &sentence : sentences())
            QVERIFY2(report.contains(u'"' + sentence + u'"'), qPrintable(sentence));

        const ServerView &leader = *m_user->view().leader();
        Index at = leader.log.lastIndex();
        while (leader.log.at(at).value() != sentences().last().toStdString())
            at = at.previous();
        m_user->click(EntryHit{leader.id, at});
        QTRY_VERIFY(m_user->part("whyView") != nullptr);
        QTRY_VERIFY(copiedFrom(m_user->part("whyView")).contains(sentences().last()));
    }

    /// No client has sent the first command, and it is never committed.
    void copiesHaveEachCommandAsItWasSent()
    {
        const QString form =
            QStringLiteral("\"Transfer from savings account %1 dollars to the landlord\"");
        QVERIFY(m_user->arrivesAt(
            QStringLiteral("cluster 3\nclient C1\ntimeout S3\nrun 1s\nisolate S3\n"
                           "propose S3 %1\nsubmit C1 %2\nrun 2s\nheal\nrun 1s\n")
                .arg(form.arg(900), form.arg(100)),
            Instant{} + Duration::seconds(4)));
        if (m_user->part("storyView") == nullptr)
            command(CommandId::ShowFeed).trigger();
        QTRY_VERIFY(m_user->part("storyView") != nullptr);
        QTRY_VERIFY(copiedFrom(m_user->part("storyView")).contains(u"deletes"));
        auto *story = m_user->window().findChild<StoryModel *>();
        for (std::size_t step = 0; step < story->told(); ++step)
            story->setUnfolded(step, true);
        const QString steps = copiedFrom(m_user->part("storyView"));
        QVERIFY2(steps.contains(QStringLiteral("1.000  S3 appends ") + form.arg(900)),
                 qPrintable(steps));
        const QString events =
            copiedFrom(m_user->window().findChild<QWidget *>(QStringLiteral("feedView")));
        for (const QString &copy : {steps, events})
            QVERIFY2(copy.contains(form.arg(900)) && copy.contains(form.arg(100))
                         && !copy.contains(u'…'),
                     qPrintable(copy));
        story->setText(QStringLiteral("900 dollars"));
        QTRY_VERIFY(!story->isSearching() && story->listed() > 0);
        QVERIFY(!copiedFrom(m_user->part("storyView")).contains(form.arg(100)));
    }

    void aClickWidensANarrowEntry()
    {
        QVERIFY(commitWithChangesOfLeader(sentences().first(5)));
        const auto widthOf = [this](EntryHit entry) {
            return m_user->canvas().rectOf(entry).width();
        };
        const EntryHit first{m_user->view().leader()->id, Index{2}};
        const qreal narrow = widthOf(first);
        m_user->click(first);
        QTRY_VERIFY(widthOf(first) > 4 * narrow);
    }

    void sendIsThereAtEveryWidth()
    {
        QVERIFY(commitWithChangesOfLeader({}));
        for (int width = 360; width <= 1400; width += 40) {
            m_user->window().resize(width, 700);
            QCoreApplication::processEvents();
            const QWidget *send = m_user->part("submitButton");
            QVERIFY2(send != nullptr, qPrintable(QString::number(width)));
            QTRY_VERIFY(send->visibleRegion().boundingRect().width() >= send->sizeHint().width());
            QTRY_VERIFY2(m_user->part("submitEdit")->width() >= 60,
                         qPrintable(QString::number(width)));
        }
    }

    void pastedLinesAreSentInOrder_data()
    {
        QTest::addColumn<QString>("pasted");
        QTest::addColumn<QStringList>("sent");
        const auto add = [](const char *name, const QStringList &lines) {
            QTest::newRow(name) << lines.join(u"\r\n") + QStringLiteral("\r\n\r\n") << lines;
        };
        add("calls", QStringLiteral("put x 1|put y 2|put z 3").split(u'|'));
        add("numbers", QStringLiteral("pay 5|pay 7|Order 1042 shipped").split(u'|'));
        add("sentences", sentences());
        add("names", QStringLiteral("Alice: 10|Bob: 20").split(u'|'));
        add("address", {QStringLiteral("https://example.org/search?q=raft&lang=en")});
        QTest::newRow("mixed") << "hello\nx=1" << QStringLiteral("hello|put x 1").split(u'|');
        add("long", {QString(5000, u'a')});
        QTest::newRow("values") << "a=1\nb=2" << QStringLiteral("put a 1|put b 2").split(u'|');
        QTest::newRow("loose") << "put w=4\nput dish pea soup"
                               << QStringLiteral("put w 4|put dish \"pea soup\"").split(u'|');
    }
    void pastedLinesAreSentInOrder()
    {
        QFETCH(const QString, pasted);
        QFETCH(const QStringList, sent);
        paste(pasted);
        QCOMPARE(m_user->shown().acts, 0U);
        LiteralUser::pressKey(QStringLiteral("Return"));
        Q_EMIT m_user->window().session().speedRequested(5);
        command(CommandId::PlayPause).trigger();
        QTRY_COMPARE(committed(), sent);
    }

    void aPastedTableOpensAndLeadsBack()
    {
        paste(QStringLiteral("S1: 1 1 2\nS2: 1 1\nS3: 1"));
        QTRY_VERIFY(m_user->part("logsEdit") != nullptr);
        QVERIFY(m_user->choose(QStringLiteral("File > Back to your run")));
        QVERIFY(m_user->part("logsEdit") == nullptr && m_user->canvas().isVisible());
    }

    void aRightClickSelectsOnlyForItsMenu()
    {
        QVERIFY(commitWithChangesOfLeader({}));
        const Selection &selection = m_user->window().selection();
        const NodeId server = m_user->view().leader()->id;
        m_user->click(server, Qt::RightButton);
        QTRY_VERIFY(QApplication::activePopupWidget() != nullptr);
        QVERIFY(m_user->choose(Commands::nameOf(&command(CommandId::IsolateServer))));
        QTRY_VERIFY(selection.chosen() == Hit());
    }

    void theButtonWhyEndsWithAnAction()
    {
        QVERIFY(commitWithChangesOfLeader({}));
        m_user->pointAt(m_user->view().leader()->id);
        QTRY_VERIFY(m_user->part("whyButton") != nullptr);
        m_user->pointAt({});
        LiteralUser::type(QStringLiteral("hello\r"));
        QTRY_VERIFY(m_user->part("whyButton") == nullptr);
    }

    void theButtonWhyFollowsAQuickClick()
    {
        QVERIFY(commitWithChangesOfLeader({}));
        m_user->pointAt(Names::serverId(0));
        QTRY_VERIFY(m_user->textOf("whyButton").contains(u"S1"));
        m_user->pointAt(Names::serverId(1));
        m_user->click(Names::serverId(1));
        QTRY_COMPARE(m_user->textOf("whyButton"), QStringLiteral("Why is S2 down?"));
    }

    void typingEndsTheRingOfTheKeyboard()
    {
        for (int press = 0; press < 60 && !m_user->canvas().isNavigated(); ++press)
            LiteralUser::pressKey(QStringLiteral("Tab"));
        QVERIFY(m_user->canvas().isNavigated());
        LiteralUser::type(QStringLiteral("h"));
        QVERIFY(m_user->window().selection().chosen() == Hit());
    }

    void undoneStaysInTheHistory()
    {
        QVERIFY(commitWithChangesOfLeader({}));
        command(CommandId::PreviousStep).trigger();
        QTRY_VERIFY(m_user->shown().past && !m_user->shown().glidesTo);
        m_user->click(Names::serverId(0));
        QTRY_VERIFY(!m_user->shown().past && command(CommandId::UndoAct).isEnabled());
        command(CommandId::UndoAct).trigger();
        QTRY_VERIFY(m_user->shown().past && m_user->shown().news.title.starts_with("Undone"));
        command(CommandId::ToPresent).trigger();
        QTRY_VERIFY(!m_user->shown().past && !m_user->shown().news.title.starts_with("Undone"));
    }

private:
    static QStringList sentences()
    {
        return {QStringLiteral("Transfer 100 dollars to Alice"),
                QStringLiteral("Transfer 100 dollars to Bob"),
                QStringLiteral("Put the kettle on please"),
                QStringLiteral("The meeting on Thursday afternoon moves to the library"),
                QStringLiteral("Order 1042 has shipped"),
                QStringLiteral("See https://example.org/find?q=raft"),
                QStringLiteral("Nobody can commit without a majority"),
                QStringLiteral("This one was sent after the last leader had been elected too")};
    }

    QAction &command(CommandId id) { return *m_user->window().commands()[id]; }

    /// The leader changes four times.
    bool commitWithChangesOfLeader(const QStringList &messages)
    {
        QString scenario = QStringLiteral("cluster 5\nclient C1\nrun 1s\n");
        for (qsizetype i = 0; i < 8; ++i) {
            if (i < messages.size())
                scenario += QStringLiteral("submit C1 \"%1\"\nrun 200ms\n").arg(messages[i]);
            if (i % 2 == 0)
                scenario += QStringLiteral("crash leader\nrun 600ms\nrestart all\nrun 200ms\n");
        }
        return m_user->arrivesAt(scenario, Instant{} + Duration::seconds(7))
               && LiteralUser::awaits([&] { return committed() == messages; });
    }

    QStringList committed()
    {
        QStringList texts;
        const Log &log = m_user->view().history.committed;
        for (Index at{1}; log.has(at); at = at.next())
            if (log.at(at).fromClient())
                texts << QString::fromStdString(log.at(at).command->text);
        return texts;
    }

    QTableView *ledgerTable()
    {
        command(CommandId::ShowDisk).trigger();
        const auto table = [this] { return qobject_cast<QTableView *>(m_user->part("diskView")); };
        if (!LiteralUser::awaits([&] { return table() && table()->model()->rowCount() > 0; }))
            return nullptr;
        table()->viewport()->repaint();
        return table();
    }

    static QModelIndex cellWith(const QTableView &table, const QString &end)
    {
        for (int row = 0; row < table.model()->rowCount(); ++row)
            if (const QModelIndex cell = table.model()->index(row, 2);
                cell.data().toString().endsWith(end))
                return cell;
        return {};
    }

    static bool showsAllOf(const QTableView &table, const QModelIndex &cell, const QString &text)
    {
        const QRect box = table.visualRect(cell);
        const QRect needed =
            table.fontMetrics().boundingRect(box, Qt::TextWordWrap | Qt::TextWrapAnywhere, text);
        return needed.height() <= box.height();
    }

    static QString copiedFrom(const QWidget *view)
    {
        QGuiApplication::clipboard()->clear();
        view->findChild<QAction *>(QStringLiteral("copyAllRows"))->trigger();
        return QGuiApplication::clipboard()->text();
    }

    static void paste(const QString &text)
    {
        QGuiApplication::clipboard()->setText(text);
        LiteralUser::pressKey(QKeySequence(QKeySequence::Paste).toString(QKeySequence::NativeText));
    }

    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestOwnMessages)
#include "tst_own_messages.moc"
