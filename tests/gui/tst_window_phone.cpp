#include "gui/main_window.h"

#include <QAction>
#include <QDockWidget>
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
    void fitsWithPanelsSavedOnAWideScreen()
    {
        {
            MainWindow earlier(RunBook(m_folder.path()), {});
            earlier.addDockWidget(Qt::RightDockWidgetArea, lessonOf(earlier));
            QSettings().setValue(QStringLiteral("state"), earlier.saveState());
        }
        MainWindow window(RunBook(m_folder.path()), {});
        window.appear();
        QCOMPARE(window.dockWidgetArea(lessonOf(window)), Qt::BottomDockWidgetArea);
        QTRY_VERIFY(window.width() <= 400);
    }

    void fitsAfterTheLayoutIsReset()
    {
        MainWindow window(RunBook(m_folder.path()), {});
        window.appear();
        window.findChild<QAction *>(QStringLiteral("ResetLayout"))->trigger();
        QCOMPARE(window.dockWidgetArea(lessonOf(window)), Qt::BottomDockWidgetArea);
        QTRY_VERIFY(window.width() <= 400);
    }

private:
    static QDockWidget *lessonOf(const MainWindow &window)
    {
        return window.findChild<QDockWidget *>(QStringLiteral("lessonDock"));
    }

    QTemporaryDir m_folder;
};

QTEST_MAIN(TestWindowPhone)
#include "tst_window_phone.moc"
