#include "formats/files/held_files.h"
#include "gui/files/file_chooser.h"

#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QFileDialog>
#include <QFileSystemModel>
#include <QMessageBox>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

using namespace flotilla;

/// Choosing a file loses nothing: no file, and no lock of a database.
class TestFileChooser : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noDialogDeletesAFile_data()
    {
        QTest::addColumn<bool>("isForSaving");
        QTest::newRow("open") << false;
        QTest::newRow("save") << true;
    }
    void noDialogDeletesAFile()
    {
#ifndef Q_OS_LINUX
        QSKIP("other systems show their own dialog");
#endif
        QFETCH(const bool, isForSaving);
        const QTemporaryDir folder;
        const QString notes = folder.filePath(QStringLiteral("notes.txt"));
        QVERIFY(saveFile(notes, "mine"));
        QWidget window;
        DesktopFileChooser chooser(&window);
        const FileDialogOptions options{{}, {QStringLiteral("Text (*.txt)")}, 0, folder.path(), {}};
        if (isForSaving)
            chooser.chooseToSave(options, [](const QString &, int) {}, {});
        else
            chooser.chooseToRead(options, [](const QString &) {});
        auto *dialog = window.findChild<QFileDialog *>();
        dialog->setViewMode(QFileDialog::List);
        QVERIFY(QTest::qWaitForWindowActive(dialog));
        auto *list = dialog->findChild<QAbstractItemView *>(QStringLiteral("listView"));
        QTRY_COMPARE(list->model()->rowCount(list->rootIndex()), 1);
        list->setCurrentIndex(list->model()->index(0, 0, list->rootIndex()));
        list->setFocus();

        QTimer agreeing;
        agreeing.callOnTimeout([] {
            if (auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget()))
                box->button(QMessageBox::Yes)->click();
        });
        agreeing.start(0);
        QTest::keyClick(list, Qt::Key_Delete);
        QVERIFY(QFile::exists(notes));
        QVERIFY(!dialog->findChild<QAction *>(QStringLiteral("qt_delete_action"))->isVisible());
        QCOMPARE(dialog->findChild<QFileSystemModel *>()->isReadOnly(), !isForSaving);
    }

    /// The terminal of a snap passes SNAP on. GTK's dialog would release the databases' locks.
    void onlyAFlatpakUsesThePortalByItself()
    {
#ifndef Q_OS_LINUX
        QSKIP("other systems have no portal");
#endif
        const auto restore = qScopeGuard([theme = qgetenv(kTheme)] {
            qputenv(kTheme, theme);
            qunsetenv("SNAP");
        });
        const QTemporaryDir root;
        const QString info = root.filePath(QStringLiteral(".flatpak-info"));
        qunsetenv(kTheme);
        qputenv("SNAP", "/snap/code/current");
        DesktopFileChooser::choosePortalInFlatpak(info);
        QVERIFY(usesDialogOfQt());

        qputenv(kTheme, "qt6ct");
        QVERIFY(saveFile(info, "[Application]\n"));
        DesktopFileChooser::choosePortalInFlatpak(info);
        QCOMPARE(qgetenv(kTheme), "xdgdesktopportal");
        QVERIFY(!usesDialogOfQt());
    }

private:
    static constexpr const char *kTheme = "QT_QPA_PLATFORMTHEME";

    static bool usesDialogOfQt()
    {
        QWidget window;
        DesktopFileChooser(&window).chooseToRead({}, [](const QString &) {});
        return window.findChild<QFileDialog *>()->testOption(QFileDialog::DontUseNativeDialog);
    }
};

QTEST_MAIN(TestFileChooser)
#include "tst_file_chooser.moc"
