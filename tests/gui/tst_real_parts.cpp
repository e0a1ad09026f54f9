#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/panels/why/why_answer.h"
#include "session/session_link.h"
#include "session/session_thread.h"

#include <QLabel>
#include <QScrollBar>
#include <QSettings>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace flotilla;

/// The window shows the ports, threads and files of real servers, and none for simulated ones.
class TestRealParts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_real_parts"));
    }

    void areShownIfTheyExist_data()
    {
        QTest::addColumn<bool>("isReal");
        QTest::newRow("real") << true;
        QTest::newRow("simulated") << false;
    }
    void areShownIfTheyExist()
    {
        QFETCH(const bool, isReal);
        QSettings().clear();
        const QTemporaryDir runs;
        SessionThread thread;
        MainWindow::Begin begin;
        begin.simulated = !isReal;
        MainWindow window(RunBook(runs.path()), begin);
        SessionLink &link = window.session();
        thread.serve(link);
        window.resize(1366, 700);
        window.show();
        auto *canvas = window.findChild<ClusterCanvas *>();
        QTRY_VERIFY(canvas->view());
        QCOMPARE(window.findChild<QLabel *>(QStringLiteral("realLabel"))->isVisible(), isReal);

        Q_EMIT link.runToRequested({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY(link.live().ledgerRows == 1 && !link.live().playing);
        const Snapshot live = link.live();
        const Moment commit = live.timeline.moment(live.moment());
        QString why;
        for (const WhyLine &line :
             answerWhy(live, EventHit{commit.who, commit.at, commit.seq}).lines)
            why += line.text;
        for (const char *fact : {"bytes over TCP", "the thread S", "row 1 of leader_logs.db"})
            QCOMPARE(why.contains(QLatin1StringView(fact)), isReal);

        const QImage stage = canvas->grab().toImage();
        auto *button = window.findChild<QToolButton *>(QStringLiteral("ledgerButton"));
        QVERIFY(button->isVisible()); // Simulated servers have rows too.
        QCOMPARE(std::ssize(live.real.ports), isReal ? 5 : 0);
        if (!isReal)
            return;
        for (std::size_t server = 0; server < live.real.ports.size(); ++server) {
            RealParts other = live.real;
            other.ports[server] = 0;
            canvas->setRealParts(other);
            QVERIFY(canvas->grab().toImage() != stage);
        }

        QTest::mouseClick(button, Qt::LeftButton);
        const auto *rows = window.findChild<QTableView *>(QStringLiteral("diskView"));
        QTRY_VERIFY(rows->isVisible() && rows->model()->rowCount() == 1);
        QTRY_VERIFY(window.findChild<QLabel *>(QStringLiteral("restLabel"))
                        ->text()
                        .contains(u"leader_term"));
        QTRY_COMPARE(rows->horizontalScrollBar()->maximum(), 0);
    }
};

QTEST_MAIN(TestRealParts)
#include "tst_real_parts.moc"
