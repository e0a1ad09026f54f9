#include "gui/main_window.h"
#include "gui/window/side_panel.h"

#include <QAction>
#include <QScreen>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

/// The window on a screen that is as narrow as a phone's.
class TestWindowPhone : public QObject {
    Q_OBJECT

public:
    /// Halves the 800 pixels of the offscreen platform.
    static void initMain() { qputenv("QT_SCALE_FACTOR", "2"); }

private Q_SLOTS:
    void init()
    {
        if (QGuiApplication::primaryScreen()->size().width() != 400)
            QSKIP("It needs the offscreen platform.");
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_window_phone"));
        QSettings().clear();
    }

    /// As when the phone was held sideways at the last visit.
    void fitsWithASideWidthSavedOnAWideScreen()
    {
        QSettings().setValue(QStringLiteral("sideWidth"), 700);
        MainWindow window(RunBook(m_folder.path()), {});
        window.appear();
        QTRY_VERIFY(window.width() <= 400);
        QTRY_VERIFY(window.centralWidget()->rect().contains(window.side().geometry()));
        QVERIFY(window.side().width() < 400);
    }

private:
    QTemporaryDir m_folder;
};

QTEST_MAIN(TestWindowPhone)
#include "tst_window_phone.moc"
