#include "etcd/fake_member.h"
#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/files/file_commands.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/time/time_cursor.h"
#include "practice/no_work.h"
#include "session/backend/trace_file.h"
#include "session/backend_list.h"
#include "session/session_thread.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDialogButtonBox>
#include <QDoubleSpinBox>
#include <QElapsedTimer>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTextEdit>

#include <algorithm>

using namespace flotilla;
using flotilla::test::FakeMember;

#define EVENTUALLY(condition)                                                                      \
    QTRY_VERIFY2_WITH_TIMEOUT(view() && (condition), qPrintable(bar()->text()), 40'000)

/// etcd under the window: members that Flotilla starts, and a cluster that it only watches.
class TestWindowEtcd : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Hundreds of warnings about the offscreen platform would hide a failure.
    void initTestCase()
    {
        static const QtMessageHandler usual = qInstallMessageHandler(
            [](QtMsgType type, const QMessageLogContext &context, const QString &text) {
                if (!text.startsWith(u"This plugin does not support"))
                    usual(type, context, text);
            });
    }

    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_window_etcd"));
        QSettings().clear();
        test::forgetWork();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(1000, 800);
        m_window->show();
        EVENTUALLY(view()->servers.size() == 5);
    }

    void cleanup()
    {
        m_session.reset();
        m_window.reset();
    }

    void saysWhatToDoWithoutEtcd()
    {
        run("NewEtcd");
        find<QLineEdit>("programEdit")->setText(m_folder.filePath(QStringLiteral("none")));
        confirm();
        QVERIFY(dialog()->findChild<QLabel *>(QStringLiteral("advice"))->text().contains(u"macOS"));
        QVERIFY(!m_window->opener().isOpening());
    }

    void quittingAfterAnActionOffersToSaveTheTrace()
    {
        if (!start())
            return;
        auto *files = m_window->findChild<FileCommands *>();
        QVERIFY(files->mayClose());
        type("put milk 2");
        EVENTUALLY(isCommitted("put milk 2"));
        QVERIFY(!m_window->close());
        m_window->findChild<QMessageBox *>()->button(QMessageBox::Save)->click();
        const QString trace = m_folder.filePath(QStringLiteral("quit.ndjson"));
        Q_EMIT m_window->findChild<QFileDialog *>()->fileSelected(trace);
        EVENTUALLY(!m_window->isVisible());
        const auto checked = checkTraceFile(trace);
        QVERIFY(checked && bytesOfFile(trace).contains("put milk 2"));
    }

    void explainsALostLeaderAndGoesBackToAMark()
    {
        if (!start())
            return;
        QVERIFY(!find<QAction>("DuplicateMessage")->isVisible());
        run("SubmitSomething");
        EVENTUALLY(isCommitted("put x 1"));
        run("KeepMark");
        EVENTUALLY(find<QAction>("BackToMark")->isEnabled());
        type("put y 2");
        EVENTUALLY(isCommitted("put y 2"));
        const NodeId first = view()->leader()->id;
        Q_EMIT find<ClusterCanvas>("canvas")->activated(first);
        EVENTUALLY(view()->leader() && view()->leader()->id != first);
        m_window->selection().choose(view()->leader()->id);
        run("Why");
        EVENTUALLY(rowsOf("whyView").contains(QStringLiteral("S%1 crashed").arg(first.value + 1)));
        showEveryPanel();

        const QString trace = m_folder.filePath(QStringLiteral("etcd.ndjson"));
        run("SaveRun");
        Q_EMIT m_window->findChild<QFileDialog *>()->fileSelected(trace);
        m_window->findChild<QFileDialog *>()->close();
        EVENTUALLY(bar()->text().contains(u"Saved to"));
        const auto checked = checkTraceFile(trace);
        QVERIFY(checked && checked->proofs.empty() && checked->operations == 1);
        QVERIFY(m_window->findChild<FileCommands *>()->mayClose());
        QVERIFY(!find<QLabel>("violationLabel")->isVisible());

        m_window->cursor().toBeginning();
        run("CrashRandom");
        EVENTUALLY(bar()->text().contains(u"go back to a mark"));
        run("BackToMark");
        EVENTUALLY(m_window->shown().branches->all.size() == 2);
        run("PlayPause");
        EVENTUALLY(isCommitted("put x 1"));
        QVERIFY(view()->server(first)->up && !isCommitted("put y 2"));

        // Another run takes its place, and it is kept.
        m_window->opener().openPlain(5, 1);
        EVENTUALLY(view()->servers.size() == 5 && find<QAction>("PreviousRun")->isEnabled());
        QVERIFY(find<QAction>("DuplicateMessage")->isVisible());
        run("PreviousRun");
        EVENTUALLY(view()->servers.size() == 3);
        QVERIFY(isCommitted("put x 1"));
    }

    void holdsStepsAndSlowsDown()
    {
        if (!start())
            return;
        Q_EMIT m_window->session().speedRequested(0.2);
        run("SubmitSomething");
        EVENTUALLY(isCommitted("put x 1"));
        const NodeId leader = view()->leader()->id;
        const NodeId held = Names::serverId((leader.value + 1U) % 3);
        m_window->selection().choose(LinkHit{leader, held});
        run("Hold");
        // Commands are updated less often than the picture.
        EVENTUALLY(heldMessages() > 0 && find<QAction>("Hold")->isChecked());
        run("Hold");
        EVENTUALLY(heldMessages() == 0);

        run("PlayPause");
        EVENTUALLY(find<QAction>("PlayPause")->text() == u"Play");
        type("put z 3");
        EVENTUALLY((run("Step"), isCommitted("put z 3")));
    }

    /// A pause in the middle of a request would fail it, so the members rest only when all is done.
    void stepsThroughWhatTheMembersDidInRealTime()
    {
        if (!start())
            return;
        const Snapshot &live = m_window->session().live();
        const auto rests = [&] { return !live.isStepping && !m_window->shown().playing; };
        run("PlayPause");
        EVENTUALLY(rests());
        run("SubmitSomething");
        EVENTUALLY(live.view->clients.front().status.open);
        run("NextStep");
        EVENTUALLY(live.aheadFrom && rests());
        QVERIFY(!live.view->clients.front().status.open);
        QVERIFY(m_window->shown().past && view()->clients.front().status.open);
        const Instant quiet = live.view->now;
        const auto stepOn = [&] {
            if (rests() && !isCommitted("put x 1"))
                run("NextStep");
            return rests() && isCommitted("put x 1");
        };
        EVENTUALLY(stepOn());
        QVERIFY(m_window->shown().past && live.view->now == quiet);

        const NodeId first = view()->leader()->id;
        run("CrashLeader");
        QVERIFY(
            find<MessageBar>("messageBar")->text().contains(u"your action takes effect at about"));
        EVENTUALLY(!m_window->shown().past && !view()->server(first)->up);
        run("NextStep");
        EVENTUALLY(live.aheadFrom && rests());
        QVERIFY(live.view->now - quiet >= Duration::seconds(1));
        QVERIFY(view()->leader() == nullptr);
    }

    void hasATerminal()
    {
        if (!start())
            return;
        const auto output = [this] {
            return find<QPlainTextEdit>("terminalOutput")->toPlainText();
        };
        QVERIFY(output().contains(u"etcdctl --endpoints http:"));
        QTest::keyClick(find<QPlainTextEdit>("terminalOutput"), 'k');
        QCOMPARE(find<QLineEdit>("terminalInput")->text(), u"k");
        type("watch k --prefix");
        EVENTUALLY(output().contains(u"Watching k"));
        type("lease grant 600");
        EVENTUALLY(output().contains(u"expires in 600 s"));
        const QByteArray lease = QRegularExpression(QStringLiteral("lease (\\w+) expires"))
                                     .match(output())
                                     .captured(1)
                                     .toUtf8();
        type("put kä “<b>a b” --lease=" + lease);
        EVENTUALLY(output().contains(u"PUT kä = <b>a b"));
        type("etcdctl get kä");
        EVENTUALLY(output().contains(u"\nkä = <b>a b"));
        type("lease revoke " + lease);
        EVENTUALLY(output().contains(u"DELETE kä"));
        type("lease revoke " + lease);
        EVENTUALLY(output().contains(u"lease not found"));
        type("put x");
        EVENTUALLY(output().contains(u"put KEY VALUE"));
    }

    void showsTheLogOutputUpToTheTimeThatIsShown()
    {
        if (!start())
            return;
        run("ShowOutput");
        const auto output = [this] { return find<QTextEdit>("outputText")->toPlainText(); };
        const QString elected = QStringLiteral("%1 became leader at term")
                                    .arg(QString::fromStdString(view()->leader()->name));
        EVENTUALLY(output().contains(elected));
        m_window->cursor().toBeginning();
        EVENTUALLY(!output().contains(elected));
        QVERIFY(output().contains(u"starting an etcd server"));
    }

    void addsAndRemovesAMember()
    {
        if (!start())
            return;
        run("AddServer");
        EVENTUALLY(view()->voters.size() == 4 && view()->servers[3].status.commitIndex > Index{4});
        EVENTUALLY(view()->leader() && find<QAction>("RemoveServer")->text().contains(u"S4"));
        run("RemoveServer");
        EVENTUALLY(view()->voters.size() == 3);
    }

    /// The first one; with FLOTILLA_SOAK all of them.
    void playsLessons()
    {
        if (const auto possible = checkSource({NewRun{}, kEtcdEngine}); !possible)
            QSKIP(possible.error().message.c_str());
        for (const ShelfLesson &lesson : shelfLessons()) {
            if (loadScript(lesson.file)->engine.name != kEtcdEngine)
                continue;
            QVERIFY2(m_window->opener().openScenario(lesson.file), qPrintable(bar()->text()));
            EVENTUALLY(!m_window->opener().isOpening());
            if (!lesson.file.contains(u"leader-dies")
                && !qEnvironmentVariableIsSet("FLOTILLA_SOAK"))
                continue;
            while (!isLessonDone(lesson.file)) {
                const QString page = find<QLabel>("placeLabel")->text();
                // A page can offer several steps, one after another: its question, then its task.
                QStringList pressed;
                const auto isTurned = [&] {
                    if (find<QLabel>("placeLabel")->text() != page)
                        return true;
                    auto *button = find<QPushButton>(
                        find<QPushButton>("nextButton")->isEnabled() ? "nextButton" : "helpButton");
                    if (!pressed.contains(button->text())) {
                        pressed << button->text();
                        button->click();
                    }
                    return isLessonDone(lesson.file);
                };
                QTRY_VERIFY2_WITH_TIMEOUT(
                    isTurned(),
                    qPrintable(lesson.title + page + find<QLabel>("taskLabel")->toolTip()), 60'000);
            }
        }
    }

    void watchesWithReadRequestsOnly()
    {
        FakeMember one(1);
        FakeMember two(2);
        one.status = "'term':7,'vote':'1','commit':48213,'raftState':'StateLeader','progress':{'2':"
                     "{'match':48109}}";
        two.status = "'term':7,'vote':'1','commit':48109,'raftState':'StateFollower'";
        run("WatchEtcd");
        find<QLineEdit>("endpointsEdit")
            ->setText(QStringLiteral("127.0.0.1:%1， 127.0.0.1:%2")
                          .arg(one.serverPort())
                          .arg(two.serverPort()));
        QElapsedTimer confirmed;
        confirmed.start();
        confirm();
        EVENTUALLY(view()->servers.size() == 2);
        QCOMPARE(view()->leader()->status.commitIndex, Index{48213});
        QCOMPARE(view()->leader()->status.matchIndex[1], Index{48109});
        QVERIFY(!find<QAction>("CrashLeader")->isVisible());
        m_window->selection().choose(Names::serverId(0));
        run("Why");
        showEveryPanel();

        one.status = "'nothing':0";
        two.status = "'term':8,'vote':'2','commit':48213,'raftState':'StateLeader'";
        EVENTUALLY(!view()->servers[0].up && view()->leader());
        QVERIFY(rowsOf("feedView").contains(u"leads term 8"));
        m_window->cursor().toBeginning();
        QCOMPARE(view()->leader()->status.currentTerm, Term{7});
        QVERIFY(one.requests.removeAll("POST /v3/cluster/member/list HTTP/1.1") > 0);
        QCOMPARE(one.requests.count("GET /debug/vars HTTP/1.1"), one.requests.size());
        QVERIFY(one.requests.size() <= confirmed.elapsed() / 1000 + 1);
    }

private:
    template <typename Part>
    Part *find(const char *name) const
    {
        return m_window->findChild<Part *>(QLatin1StringView(name));
    }
    void run(const char *command) const { find<QAction>(command)->trigger(); }
    MessageBar *bar() const { return find<MessageBar>("messageBar"); }
    std::shared_ptr<const ClusterView> view() const
    {
        return find<ClusterCanvas>("canvas")->view();
    }
    static QWidget *dialog() { return QApplication::activeModalWidget(); }
    static void confirm()
    {
        dialog()->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Ok)->click();
    }

    /// Returns true when three members have a leader; false if the test was skipped or has failed.
    bool start()
    {
        bool leads = false;
        [&] {
            if (const auto possible = checkSource({NewRun{}, kEtcdEngine}); !possible)
                QSKIP(possible.error().message.c_str());
            run("NewEtcd");
            dialog()->findChild<QDoubleSpinBox *>(QStringLiteral("heartbeatBox"))->setValue(50);
            dialog()->findChild<QDoubleSpinBox *>(QStringLiteral("timeoutBox"))->setValue(2000);
            dialog()->findChild<QDoubleSpinBox *>(QStringLiteral("delayBox"))->setValue(5);
            confirm();
            EVENTUALLY(view()->servers.size() == 3);
            run("PlayPause");
            EVENTUALLY(view()->leader());
            leads = true;
        }();
        return leads;
    }
    void type(const QByteArray &line) const
    {
        find<QLineEdit>("terminalInput")->setText(QString::fromUtf8(line));
        Q_EMIT find<QLineEdit>("terminalInput")->returnPressed();
    }
    bool isCommitted(std::string_view command) const
    {
        const ServerView *leader = view()->leader();
        const auto entries = leader ? leader->log.slice(Index{1}, leader->status.commitIndex.value)
                                    : std::vector<Entry>();
        return std::any_of(entries.begin(), entries.end(),
                           [&](const Entry &entry) { return entry.value() == command; });
    }
    std::ptrdiff_t heldMessages() const
    {
        return std::count_if(view()->inFlight.begin(), view()->inFlight.end(),
                             [](const MessageView &message) { return !message.arrives; });
    }
    QString rowsOf(const char *list) const
    {
        const QAbstractItemModel *model = find<QAbstractItemView>(list)->model();
        QString rows;
        for (int row = 0; row < model->rowCount(); ++row)
            rows += model->index(row, 0).data(Qt::AccessibleTextRole).toString()
                    + model->index(row, 0).data().toString();
        return rows;
    }
    void showEveryPanel() const
    {
        for (QAction *action : m_window->commands().all())
            if (action->objectName().startsWith(u"Show") && action->isVisible()
                && !action->isChecked()) {
                action->trigger();
                QVERIFY(!m_window->grab().isNull());
            }
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestWindowEtcd)
#include "tst_window_etcd.moc"
