#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/time/bookmarks.h"
#include "gui/widgets/message_bar.h"
#include "gui/window/side_panel.h"
#include "released/released.h"
#include "session/session_thread.h"

#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace flotilla;
using namespace flotilla::test;

/// A run and the settings that an earlier version's window left behind.
class TestReleasedWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_released_window"));
    }

    void opensRunsWithTheirBranches_data() { versions("window"); }
    void opensRunsWithTheirBranches()
    {
        QFETCH(const QString, version);
        QSettings().clear();
        m_folder = std::make_unique<ReleasedFolder>(version, QStringLiteral("window"));
        const auto past = RunDirectory(m_folder->path()).describe();
        QVERIFY(past);
        open();
        const QSignalSpy told(&m_window->opener(), &RunOpener::told);
        m_window->opener().openPast(*past);
        QTRY_COMPARE(canvas().view()->now, past->end);
        const std::vector<ServerView> &servers = canvas().view()->servers;
        QCOMPARE(servers.size(), std::size_t(5));
        QVERIFY(servers[2].up && servers[2].status.role == Role::Leader);
        QCOMPARE(servers[0].log.at(Index{2}).value(), std::string_view("x=1"));
        const auto &bookmarks = m_window->findChild<Bookmarks *>()->all();
        QCOMPARE(bookmarks.size(), std::size_t(1));
        QCOMPARE(bookmarks.front().caption, QStringLiteral("after_the_crash"));

        // In the first branch S3 had crashed.
        Q_EMIT m_window->session().goToBranchRequested(1);
        QTRY_VERIFY(!canvas().view()->servers[2].up);
        for (const QList<QVariant> &message : told)
            QVERIFY2(message[0].value<MessageBar::Tone>() != MessageBar::Tone::Problem,
                     qPrintable(message[1].toString()));
    }

    void keepsTheFilesOfARunThatACorrectionChanges_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("why");
        QTest::newRow("another course") << "corrected"
                                        << "joint consensus";
        QTest::newRow("a refused action") << "refused"
                                          << "handing its leadership over";
    }
    void keepsTheFilesOfARunThatACorrectionChanges()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, why);
        QSettings().clear();
        m_folder = std::make_unique<ReleasedFolder>(QStringLiteral("ec0b1de"), name);
        const auto past = RunDirectory(m_folder->path()).describe();
        QVERIFY(past);
        open();
        m_window->opener().openPast(*past);
        const auto *bar = m_window->findChild<MessageBar *>();
        QTRY_VERIFY2(bar->text().contains(why), qPrintable(bar->text()));
        QVERIFY(bar->text().contains(u"earlier-1"));
        QTRY_COMPARE(canvas().view()->now, past->end);
        const Log &log = canvas().view()->servers[0].log;
        const auto entries = log.slice(Index{1}, log.count());
        QVERIFY(std::any_of(entries.begin(), entries.end(),
                            [](const Entry &entry) { return entry.value() == "kept"; }));
        const QDir released(releasedRoot() + QStringLiteral("/ec0b1de/") + name);
        for (const QString &file : released.entryList(QDir::Files))
            QCOMPARE(bytesOf(m_folder->path() + QStringLiteral("/earlier-1/") + file),
                     bytesOf(released.filePath(file)));
    }

    void opensACompactedFolder()
    {
        QSettings().clear();
        m_folder = std::make_unique<ReleasedFolder>(QStringLiteral("ec0b1de"),
                                                    QStringLiteral("compacted"));
        open();
        m_window->opener().openPast(*RunDirectory(m_folder->path()).describe());
        QTRY_VERIFY(canvas().view()->servers[0].status.snapshotIndex > Index{});
        QCOMPARE(canvas().view()->voters.size(), std::size_t(3));
    }

    /// A new run continues with what the servers had saved.
    void namesTheRecordThatIsMissing_data() { versions("window"); }
    void namesTheRecordThatIsMissing()
    {
        QFETCH(const QString, version);
        QSettings().clear();
        m_folder = std::make_unique<ReleasedFolder>(version, QStringLiteral("window"));
        QVERIFY(QFile::remove(m_folder->path() + QStringLiteral("/run.flotilla")));
        const auto past = RunDirectory(m_folder->path()).describe();
        QVERIFY(past);
        open();
        const QSignalSpy told(&m_window->opener(), &RunOpener::told);
        m_window->opener().openPast(*past);
        QTRY_COMPARE(told.size(), 1);
        QCOMPARE(told.front()[0].value<MessageBar::Tone>(), MessageBar::Tone::Problem);
        QVERIFY2(told.front()[1].toString().contains(u"run.flotilla"),
                 qPrintable(told.front()[1].toString()));
        QTRY_VERIFY(canvas().view()->servers[0].log.has(Index{2}));
        QCOMPARE(canvas().view()->servers[0].log.at(Index{2}).value(), std::string_view("x=1"));
    }

    void keepsTheSettings_data() { versions("settings.conf"); }
    void keepsTheSettings()
    {
        QFETCH(const QString, version);
        const QSettings released(QStringLiteral("%1/%2/settings.conf").arg(releasedRoot(), version),
                                 QSettings::IniFormat);
        QSettings().clear();
        for (const QString &key : released.allKeys())
            QSettings().setValue(key, released.value(key));
        open();
        QVERIFY(m_window->palette().color(QPalette::Window).lightness() < 100); // dark
        QTRY_VERIFY(m_window->side().panel(CommandId::ShowFeed)->isVisible());  // of all its docks
        m_window->close();
        QCOMPARE(QSettings().value(QStringLiteral("typeSize")).toInt(), 125);
        QCOMPARE(QSettings().value(QStringLiteral("until/last")).toStringList(),
                 QStringList(QStringLiteral("committed 1")));
    }

    void aKeyOfARemovedCommandIsIgnored()
    {
        QSettings().clear();
        QSettings().setValue(QStringLiteral("shortcuts/Print"), QStringLiteral("Ctrl+S"));
        QSettings().setValue(QStringLiteral("shortcuts/Quit"), QStringLiteral("Ctrl+P"));
        open();
        QCOMPARE(m_window->commands()[CommandId::SaveRun]->shortcut(),
                 QKeySequence(QStringLiteral("Ctrl+S")));
        QCOMPARE(m_window->commands()[CommandId::Quit]->shortcut(),
                 QKeySequence(QStringLiteral("Ctrl+P")));
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
        m_folder.reset();
    }

private:
    static void versions(const char *entry)
    {
        QTest::addColumn<QString>("version");
        for (const QString &version : releasedVersions(entry))
            QTest::addRow("%s", qPrintable(version)) << version;
    }
    void open()
    {
        m_session = std::make_unique<SessionThread>();
        m_window = std::make_unique<MainWindow>(RunBook(m_runs.path()), MainWindow::Begin{});
        m_session->serve(m_window->session());
        m_window->show();
        QTRY_VERIFY(canvas().view());
    }
    [[nodiscard]] ClusterCanvas &canvas() { return *m_window->findChild<ClusterCanvas *>(); }

    QTemporaryDir m_runs;
    std::unique_ptr<ReleasedFolder> m_folder;
    std::unique_ptr<SessionThread> m_session;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestReleasedWindow)
#include "tst_released_window.moc"
