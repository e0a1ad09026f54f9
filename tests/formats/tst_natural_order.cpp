#include "session/backend/recorded_test.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

class TestNaturalOrder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void listsRunNineBeforeRunTen()
    {
        QLocale::setDefault(QLocale::c());
        const QTemporaryDir folder;
        QStringList files;
        for (const char *name : {"2", "10", "Test3A-9", "Test3A-10", "Test3B-1"}) {
            files << folder.filePath(QString::fromLatin1(name) + QStringLiteral(".raft"));
            QVERIFY(QFile(files.last()).open(QIODevice::WriteOnly));
        }
        QCOMPARE(recordingFilesIn(folder.path()), files);
    }
};

QTEST_GUILESS_MAIN(TestNaturalOrder)
#include "tst_natural_order.moc"
