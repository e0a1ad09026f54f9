#include "formats/scenario/recording.h"
#include "gui/files/new_cluster_dialog.h"
#include "gui/files/recent_files.h"
#include "gui/files/timing_advice.h"
#include "gui/main_window.h"
#include "gui/widgets/message_bar.h"
#include "picture/picture_export.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDir>
#include <QDoubleSpinBox>
#include <QDropEvent>
#include <QFile>
#include <QFileDialog>
#include <QFileOpenEvent>
#include <QGuiApplication>
#include <QImage>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QSettings>
#include <QSignalSpy>
#include <QSpinBox>
#include <QStandardPaths>
#include <QSvgRenderer>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

using namespace flotilla;

namespace {

Picture somePicture()
{
    auto view = std::make_shared<ClusterView>();
    for (std::uint8_t i = 0; i < 3; ++i) {
        ServerView server;
        server.id = NodeId{i};
        server.name = "S" + std::to_string(i + 1);
        view->servers.push_back(server);
    }
    return {view, Theme::light(), QSize(640, 480), {}};
}

QByteArray bytesOf(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

/// Runs go to files and come back, and so do pictures of them.
class TestFileCommands : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_file_commands"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->filePath(QStringLiteral("runs"))),
                                                MainWindow::Begin{});
        m_opened = std::make_unique<QSignalSpy>(&m_window->session(), &SessionLink::openRequested);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_COMPARE(m_opened->size(), 1);
        Snapshot snapshot;
        snapshot.view = somePicture().view;
        m_window->showOpened(snapshot);
    }

    void writesEveryKindOfPicture()
    {
        const Picture picture = somePicture();
        const QString png = m_folder->filePath(QStringLiteral("a.png"));
        QVERIFY(exportPicture(picture, png, 4));
        QCOMPARE(QImage(png).size(), picture.size * 4);
        const QString svg = m_folder->filePath(QStringLiteral("a.svg"));
        QVERIFY(exportPicture(picture, svg, 1));
        QSvgRenderer renderer(svg);
        QVERIFY(renderer.isValid());
        QCOMPARE(renderer.viewBox().size(), picture.size);
        const QString pdf = m_folder->filePath(QStringLiteral("a.pdf"));
        QVERIFY(exportPicture(picture, pdf, 1));
        QVERIFY(bytesOf(pdf).startsWith("%PDF"));
        const QByteArray page = bytesOf(pdf).mid(bytesOf(pdf).indexOf("/MediaBox"), 60);
        QVERIFY2(page.contains("480.") && page.contains("360."), page); // in points: one whole page
    }

    void anSvgHasItsSizeInPixelsAndNoControlCharacters()
    {
        Picture picture = somePicture();
        picture.headline = Headline{std::string("a\0b", 3), "one\033two"};
        const QByteArray svg = svgOf(picture);
        QVERIFY(QSvgRenderer(svg).isValid());
        QCOMPARE(QSvgRenderer(svg).defaultSize(), picture.size);
    }

    /// Errors name the file, the cause and the way out.
    void saysWhyAPictureCanNotBeWritten()
    {
        const auto nowhere = exportPicture(somePicture(), QStringLiteral("/nowhere/at/all.png"), 1);
        QVERIFY(!nowhere);
        const QString words = QString::fromStdString(nowhere.error().message);
        QVERIFY(words.contains(QDir::toNativeSeparators(QStringLiteral("/nowhere/at/all.png"))));
        QVERIFY(words.contains(QStringLiteral("Choose another place")));
        const auto strange =
            exportPicture(somePicture(), m_folder->filePath(QStringLiteral("a.gif")), 1);
        QVERIFY(!strange);
        QVERIFY(QString::fromStdString(strange.error().message).contains(QStringLiteral(".png")));
    }

    void copiesThePictureAsImageAndVectors()
    {
        action("CopyPicture")->trigger();
        const QMimeData *mime = QGuiApplication::clipboard()->mimeData();
        QVERIFY(mime->hasImage());
        QVERIFY(QSvgRenderer(mime->data(QStringLiteral("image/svg+xml"))).isValid());
        QVERIFY(bar()->text().contains(QStringLiteral("clipboard")));
    }

    void opensWhatIsDroppedOnIt()
    {
        const QString file = scenario();
        m_opened->clear();
        drop(file);
        QCOMPARE(m_opened->size(), 1);
        QCOMPARE(std::get<NewRun>(m_opened->front().front().value<RunSource>().run).setup.servers.size(),
                 std::size_t{3});
        QCOMPARE(RecentFiles::list(), QStringList{file});
    }

    /// macOS tells a program in this way what was double-clicked.
    void opensWhatTheSystemNames()
    {
        const QString file = scenario();
        m_opened->clear();
        QFileOpenEvent event(file);
        QCoreApplication::sendEvent(qApp, &event);
        QCOMPARE(m_opened->size(), 1);
        QCOMPARE(RecentFiles::list(), QStringList{file});
    }

    /// A mail program adds an ending to what it doesn't know.
    void opensWhatIsDroppedUnderAMailProgramsName()
    {
        const QString file = m_folder->filePath(QStringLiteral("three.flotilla.txt"));
        QVERIFY(QFile::copy(scenario(), file));
        m_opened->clear();
        drop(file);
        QCOMPARE(m_opened->size(), 1);
        QCOMPARE(std::get<NewRun>(m_opened->front().front().value<RunSource>().run).setup.servers.size(),
                 std::size_t{3});
    }

    void saysWhatIsWrongWithWhatIsDropped()
    {
        const QString photo = m_folder->filePath(QStringLiteral("photo.png"));
        QFile file(photo);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("\x89PNG\r\n");
        file.close();
        m_opened->clear();
        drop(photo);
        QCOMPARE(m_opened->size(), 0);
        QVERIFY2(bar()->text().contains(QStringLiteral("photo.png")), qPrintable(bar()->text()));
        drop({photo, scenario()});
        QCOMPARE(m_opened->size(), 0);
        QVERIFY2(bar()->text().contains(QStringLiteral("2 files")), qPrintable(bar()->text()));
    }

    /// What the user calls a run is what its files are called, whatever a system forbids in names.
    void proposesANameForAFile()
    {
#ifdef Q_OS_WIN
        QSKIP("Windows has no files of such names");
#endif
        const QString file = m_folder->filePath(QStringLiteral("two: leaders?.flotilla"));
        QVERIFY(QFile::copy(scenario(), file));
        drop(file);
        Q_EMIT m_window->session().recorded({});
        auto *dialog = m_window->findChild<QFileDialog *>();
        QVERIFY(dialog);
        QCOMPARE(QFileInfo(dialog->selectedFiles().value(0)).fileName(),
                 QStringLiteral("two leaders.flotilla"));
        dialog->close();
    }

    /// A file that has gone is said to have gone, and is offered no more.
    void saysThatARecentFileIsGone()
    {
        const QString file = scenario();
        drop(file);
        auto *menu = m_window->findChild<QMenu *>(QStringLiteral("menuRecent"));
        QVERIFY(menu->isEnabled());
        QVERIFY(QFile::remove(file));
        m_opened->clear();
        menu->actions().front()->trigger();
        QCOMPARE(m_opened->size(), 0);
        QVERIFY(bar()->text().contains(QDir::toNativeSeparators(file)));
        QVERIFY(RecentFiles::list().isEmpty());
        QVERIFY(!menu->isEnabled());
    }

    void keepsTheNewestTenFiles()
    {
        RecentFiles files(m_window.get());
        for (int i = 0; i < 12; ++i)
            files.note(m_folder->filePath(QStringLiteral("%1.flotilla").arg(i)));
        const QString newest = m_folder->filePath(QStringLiteral("5.flotilla"));
        files.note(newest);
        files.note(QStringLiteral(":/flotilla/scenarios/lossy.flotilla"));
        QCOMPARE(RecentFiles::list().size(), RecentFiles::kMost);
        QCOMPARE(RecentFiles::list().front(), newest);
        Q_EMIT files.menu()->aboutToShow();
        files.menu()->actions().last()->trigger();
        QTRY_VERIFY(RecentFiles::list().isEmpty());
    }

    void theDialogTakesNamesAndRefusesBadOnes()
    {
        NewClusterDialog dialog(nullptr);
        QSignalSpy chosen(&dialog, &NewClusterDialog::chosen);
        dialog.open();
        auto *names = dialog.findChild<QLineEdit *>(QStringLiteral("namesEdit"));
        const auto *advice = dialog.findChild<QLabel *>(QStringLiteral("advice"));
        for (const auto &[typed, reason] : {std::pair("db.example.org", "is not a name"),
                                            {"Oslo Oslo", "already used"},
                                            {"Oslo C1", "already used"},
                                            {"Oslo all", "scenario language"},
                                            {"a b c d e f g h i j k l m n o p", "at most 15"}}) {
            names->setText(QString::fromUtf8(typed));
            QTest::keyClick(names, Qt::Key_Return);
            QVERIFY2(chosen.isEmpty() && advice->text().contains(QString::fromUtf8(reason)), typed);
        }
        names->setText(QStringLiteral("Oslo"));
        names->clear();
        QCOMPARE(dialog.findChild<QSpinBox *>(QStringLiteral("serversBox"))->value(), 5);
        names->setText(QStringLiteral(" consul-server-1, Zürich，北京, New York "));
        QVERIFY(dialog.findChild<QLabel *>(QStringLiteral("advice"))->text().endsWith(u": New-York."));
        QTest::keyClick(names, Qt::Key_Return);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen[0][0].value<RunSetup>().names().servers,
                 (std::vector<std::string>{"consul-server-1", "Zürich", "北京", "New-York"}));
    }

    void beginsARunAsTheDialogSays()
    {
        NewClusterDialog dialog(nullptr);
        QSignalSpy chosen(&dialog, &NewClusterDialog::chosen);
        dialog.open();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        QTest::keyClick(dialog.focusWidget(), Qt::Key_7); // it replaces the number of servers
        dialog.findChild<QSpinBox *>(QStringLiteral("clientsBox"))->setValue(2);
        auto *shortest = dialog.findChild<QDoubleSpinBox *>(QStringLiteral("timeoutMinBox"));
        shortest->setValue(400); // beyond the longest, which gives way
        dialog.findChild<QDoubleSpinBox *>(QStringLiteral("heartbeatBox"))->setValue(20.5);
        dialog.findChild<QDoubleSpinBox *>(QStringLiteral("latencyMaxBox"))->setValue(30);
        dialog.findChild<QCheckBox *>(QStringLiteral("preVoteBox"))->click();
        dialog.accept();
        const RunSetup setup = chosen.front().front().value<RunSetup>();
        QCOMPARE(setup.servers.size(), std::size_t{7});
        QCOMPARE(setup.clients.size(), std::size_t{2});
        QCOMPARE(setup.servers.back().options.electionTimeoutMin, Duration::millis(400));
        QCOMPARE(setup.servers.back().options.electionTimeoutMax, Duration::millis(400));
        QCOMPARE(setup.options.heartbeat, Duration{20'500});
        QVERIFY(setup.servers.back().options.preVote);
        QVERIFY(setup.servers.back().options.snapshotCatchUp);
        QVERIFY(setup.servers.back().options.quietWhenRemoved);
        QCOMPARE(setup.links.commonTraits().delayMax, Duration::millis(30));
    }

    /// "broadcastTime ≪ electionTimeout" (§5.6); what breaks it is said before the run begins.
    void warnsOfATimingThatCanNotWork()
    {
        RaftOptions options;
        QCOMPARE(timingAdvice(options, Duration::millis(15)), QString());
        QVERIFY(
            timingAdvice(options, Duration::millis(80)).startsWith(QStringLiteral("Elections")));
        options.heartbeat = Duration::millis(200);
        QVERIFY(
            timingAdvice(options, Duration::millis(15)).startsWith(QStringLiteral("No leader")));
        options = {};
        options.electionTimeoutMax = options.electionTimeoutMin;
        QVERIFY(timingAdvice(options, Duration::millis(15)).startsWith(QStringLiteral("Split votes")));

        NewClusterDialog dialog(nullptr);
        const auto *advice = dialog.findChild<QLabel *>(QStringLiteral("advice"));
        QVERIFY(advice->text().isEmpty());
        auto *box = dialog.findChild<QDoubleSpinBox *>(QStringLiteral("heartbeatBox"));
        dialog.open();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        const int height = box->height();
        box->setValue(500);
        QVERIFY(advice->text().contains(QStringLiteral("No leader will last")));
        QTRY_VERIFY(advice->height() >= advice->heightForWidth(advice->width()));
        QCOMPARE(box->height(), height); // the dialog has grown
    }

private:
    QAction *action(const char *name)
    {
        return m_window->findChild<QAction *>(QLatin1StringView(name));
    }
    MessageBar *bar() { return m_window->findChild<MessageBar *>(QStringLiteral("messageBar")); }

    QString scenario() const
    {
        const QString name = m_folder->filePath(QStringLiteral("three.flotilla"));
        QFile file(name);
        if (file.open(QIODevice::WriteOnly))
            file.write("cluster S1 S2 S3\n");
        return name;
    }

    void drop(const QString &file) { drop(QStringList{file}); }
    void drop(const QStringList &files)
    {
        QMimeData mime;
        QList<QUrl> urls;
        for (const QString &file : files)
            urls << QUrl::fromLocalFile(file);
        mime.setUrls(urls);
        QT_IGNORE_DEPRECATIONS( // Qt 6.4 takes no QPointF
            QDragEnterEvent enter(QPoint(5, 5), Qt::CopyAction, &mime, Qt::LeftButton, {});)
        enter.ignore();
        QCoreApplication::sendEvent(m_window.get(), &enter);
        if (!enter.isAccepted())
            return;
        QDropEvent event({5, 5}, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
        QCoreApplication::sendEvent(m_window.get(), &event);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<QSignalSpy> m_opened;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestFileCommands)
#include "tst_file_commands.moc"
