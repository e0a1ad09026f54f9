#include "gui/files/film_dialog.h"
#include "gui/files/run_book.h"
#include "gui/main_window.h"
#include "gui/widgets/message_bar.h"
#include "sim/pure_engine.h"

#include <QAbstractItemView>
#include <QAction>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QDoubleSpinBox>
#include <QFileDialog>
#include <QImageReader>
#include <QLabel>
#include <QProgressDialog>
#include <QPushButton>
#include <QSettings>
#include <QSpinBox>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QWindow>

using namespace flotilla;

/// Any stretch of a run goes to a file as moving pictures, while the window goes on.
class TestFilmDialog : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_film_dialog"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->filePath(QStringLiteral("runs"))),
                                                MainWindow::Begin{});
        m_window->show();
        PureEngine engine(plainSetup(3, 2));
        engine.keepTimeline();
        QVERIFY(engine.start());
        QVERIFY(engine.run(Instant{400'000}));
        Snapshot snapshot;
        snapshot.view = std::make_shared<const ClusterView>(engine.view());
        snapshot.timeline = engine.timeline();
        m_window->showOpened(snapshot);
        m_window->findChild<QAction *>(QStringLiteral("ExportFilm"))->trigger();
        m_dialog = m_window->findChild<FilmDialog *>();
        QVERIFY(m_dialog && !m_dialog->isModal());
    }

    /// It begins with all of the run, as it looks.
    void offersTheWholeRun()
    {
        QCOMPARE(box("fromBox")->value(), 0.0);
        QCOMPARE(box("toBox")->value(), 0.4);
        box("paceBox")->setValue(0.1);
        QVERIFY2(advice().startsWith(QStringLiteral("101 frames")), qPrintable(advice()));
    }

    void saysWhyAStretchCanNotBeMade()
    {
        box("fromBox")->setValue(0.3);
        box("toBox")->setValue(0.2);
        QVERIFY(advice().contains(QStringLiteral("ends before it starts")));
        QVERIFY(!exportButton()->isEnabled());
        box("toBox")->setValue(0.35);
        QVERIFY(exportButton()->isEnabled());
    }

    void writesAGifOfTheSizeThatIsChosen()
    {
        wish(0.1);
        const QString gif = m_folder->filePath(QStringLiteral("a.gif"));
        exportTo(gif);
        QTRY_VERIFY_WITH_TIMEOUT(bar()->text().contains(QStringLiteral("a.gif")), 30'000);
        QTRY_VERIFY(!m_window->findChild<FilmDialog *>());
        QImageReader reader(gif);
        QCOMPARE(reader.size(), QSize(320, 200));
        QCOMPARE(reader.imageCount(), 26);
    }

    void writesFramesIntoAFolder()
    {
        wish(0.1);
        m_dialog->findChild<QComboBox *>(QStringLiteral("kindBox"))->setCurrentIndex(1);
        const QString folder = m_folder->filePath(QStringLiteral("frames"));
        exportTo(folder);
        QTRY_VERIFY_WITH_TIMEOUT(bar()->text().contains(QStringLiteral("frames")), 30'000);
        QCOMPARE(QDir(folder).entryList({QStringLiteral("*.png")}).size(), 26);
    }

    void aListShowsItsCurrentRowAndEnterOnlyChoosesIt()
    {
        m_window->findChild<QAction *>(QStringLiteral("ThemeDark"))->trigger();
        auto *kind = m_dialog->findChild<QComboBox *>(QStringLiteral("kindBox"));
        QVERIFY(QTest::qWaitForWindowActive(m_dialog));
        kind->setFocus();
        kind->showPopup();
        QTest::keyClick(m_dialog->windowHandle(), Qt::Key_Down);
        const QImage list = kind->view()->viewport()->grab().toImage();
        const auto lightnessOfRow = [&](int row) {
            const QRect place = kind->view()->visualRect(kind->model()->index(row, 0));
            return list.pixelColor(list.width() - 4, place.center().y()).lightness();
        };
        QVERIFY(lightnessOfRow(1) > lightnessOfRow(0) + 30);

        QTest::keyClick(m_dialog->windowHandle(), Qt::Key_Return);
        QCOMPARE(kind->currentIndex(), 1);
        QVERIFY(!m_window->findChild<QFileDialog *>());
        QTest::keyClick(m_dialog->windowHandle(), Qt::Key_Return);
        QVERIFY(m_window->findChild<QFileDialog *>());
    }

    /// What is cancelled leaves nothing behind, and nothing is said to be saved.
    void isCancelled()
    {
        wish(0.0002);
        const QString gif = m_folder->filePath(QStringLiteral("b.gif"));
        const QPoint place = m_dialog->pos() + QPoint(30, 20);
        m_dialog->windowHandle()->setFramePosition(place); // As a drag of its title does.
        QTRY_COMPARE(m_dialog->pos(), place);
        exportTo(gif);
        auto *progress = m_window->findChild<QProgressDialog *>(QStringLiteral("errandDialog"));
        QVERIFY(progress);
        QTRY_VERIFY_WITH_TIMEOUT(progress->isVisible() && progress->value() > 0, 30'000);
        QVERIFY(!m_dialog->isVisible()); // It could cover the progress.

        // These keys were meant for the window, from which the dialog has taken the focus.
        QVERIFY(QTest::qWaitForWindowActive(progress));
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_Return})
            QTest::keyClick(progress->windowHandle(), key);
        QVERIFY(!progress->wasCanceled());

        QTest::keyClick(progress->windowHandle(), Qt::Key_Tab);
        QTest::keyClick(progress->windowHandle(), Qt::Key_Space);
        QTRY_VERIFY_WITH_TIMEOUT(
            !m_window->findChild<QProgressDialog *>(QStringLiteral("errandDialog")), 30'000);
        QVERIFY(!QFile::exists(gif));
        QVERIFY(bar()->text().isEmpty());
        QVERIFY(m_dialog->isVisible());
        QTRY_COMPARE(m_dialog->pos(), place);
    }

    void returnsAfterAFailure()
    {
        wish(0.1);
        exportTo(m_folder->filePath(QStringLiteral("missing/a.gif")));
        QTRY_VERIFY_WITH_TIMEOUT(bar()->text().contains(QStringLiteral("a.gif")), 30'000);
        QVERIFY(m_dialog->isVisible());
    }

    void writesAFileOnlyOnceAtATime()
    {
        wish(0.0002);
        const QString gif = m_folder->filePath(QStringLiteral("c.gif"));
        exportTo(gif);
        QTRY_VERIFY(!m_window->findChild<QFileDialog *>());
        exportTo(gif);
        QCOMPARE(m_window->findChildren<QProgressDialog *>().size(), 1);
        QVERIFY2(bar()->text().endsWith(u"c.gif is still being written."),
                 qPrintable(bar()->text()));
    }

private:
    void wish(double pace)
    {
        box("fromBox")->setValue(0.2);
        box("toBox")->setValue(0.3);
        box("paceBox")->setValue(pace);
        m_dialog->findChild<QSpinBox *>(QStringLiteral("widthBox"))->setValue(320);
        m_dialog->findChild<QSpinBox *>(QStringLiteral("heightBox"))->setValue(200);
    }
    void exportTo(const QString &name)
    {
        exportButton()->click();
        auto *dialog = m_window->findChild<QFileDialog *>();
        QVERIFY(dialog);
        Q_EMIT dialog->fileSelected(name);
        dialog->close();
    }
    QDoubleSpinBox *box(const char *name)
    {
        return m_dialog->findChild<QDoubleSpinBox *>(QLatin1StringView(name));
    }
    QPushButton *exportButton()
    {
        return m_dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save);
    }
    QString advice() { return m_dialog->findChild<QLabel *>(QStringLiteral("advice"))->text(); }
    MessageBar *bar() { return m_window->findChild<MessageBar *>(QStringLiteral("messageBar")); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    FilmDialog *m_dialog = nullptr;
};

QTEST_MAIN(TestFilmDialog)
#include "tst_film_dialog.moc"
