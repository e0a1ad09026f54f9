#include "formats/input/run_link.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "session/backend_list.h"
#include "session/session_thread.h"
#include "session/toy_backend.h"

#include <QFile>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

#define SOON(condition)                                                                            \
    QTRY_VERIFY2_WITH_TIMEOUT(view() && (condition), qPrintable(bar()->text()), 30'000)

/// A scenario names its back end, and the window shows it without knowing it.
class TestEngineLine : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        backendFactories().insert(QStringLiteral("toy"), &test::ToyBackend::make);
    }

    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_engine_line"));
        QSettings().clear();
        m_window.emplace(RunBook(m_folder.path()), MainWindow::Begin{});
        m_session.emplace().serve(m_window->session());
        m_window->resize(1000, 800);
        m_window->show();
        SOON(view()->servers.size() == 5);
    }

    void cleanup()
    {
        m_session.reset();
        m_window.reset();
    }

    void playsALessonOnANewBackEnd()
    {
        QVERIFY(open("engine toy\ncluster A B\nspeed max\nsay \"Wait\"\nrun until leader\n"
                     "say \"Act\"\ntry \"Crash A\" until leaders 0\nsay \"Done\""));
        SOON(view()->servers.size() == 2 && page() == u"Wait");
        QVERIFY(!find<QAction>("Partition")->isVisible());
        find<QPushButton>("nextButton")->click();
        SOON(page() == u"Act" && view()->leader());
        Q_EMIT find<ClusterCanvas>("canvas")->activated(view()->leader()->id);
        SOON(page() == u"Done" && !view()->leader());

        find<QAction>("RunToElection")->trigger();
        SOON(view()->leader() && view()->leader()->name == "B");
        find<QAction>("StepBack")->trigger();
        SOON(!view()->leader());
    }

    void namesAnEngineThatIsUnknown()
    {
        QVERIFY(!open("engine zookeeper\ncluster 3"));
        QVERIFY2(bar()->text().contains(u"zookeeper"), qPrintable(bar()->text()));
        QVERIFY(!m_window->opener().isOpening());
    }

    void aLinkStartsNoProgramAndReadsNoFile()
    {
        for (const char *engine : {"etcd", "file \"run.ndjson\""}) {
            const QString scenario =
                QStringLiteral("engine %1\ncluster 3\n").arg(QLatin1StringView(engine));
            QVERIFY(!m_window->opener().openLink(*linkTo(LinkedRun{scenario, {}}, {})));
            QVERIFY2(bar()->text().contains(u"built-in servers only"), qPrintable(bar()->text()));
        }
    }

    void aLinkOpensARecordedLessonAtItsPage()
    {
        QVERIFY(m_window->opener().openLink(*linkTo(LinkedLesson{16, 3}, {})));
        SOON(find<QLabel>("placeLabel")->text().startsWith(u"3 of"));
    }

private:
    template <typename Part>
    [[nodiscard]] Part *find(const char *name) const
    {
        return m_window->findChild<Part *>(QLatin1StringView(name));
    }
    [[nodiscard]] MessageBar *bar() const { return find<MessageBar>("messageBar"); }
    [[nodiscard]] std::shared_ptr<const ClusterView> view() const
    {
        return find<ClusterCanvas>("canvas")->view();
    }
    [[nodiscard]] QString page() const { return find<QLabel>("textLabel")->accessibleName(); }
    bool open(const QByteArray &scenario)
    {
        QFile file(m_folder.filePath(QStringLiteral("own.flotilla")));
        if (!file.open(QIODevice::WriteOnly | QIODevice::Unbuffered) || file.write(scenario) < 0)
            return false;
        return m_window->opener().openScenario(file.fileName());
    }

    QTemporaryDir m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
};

QTEST_MAIN(TestEngineLine)
#include "tst_engine_line.moc"
