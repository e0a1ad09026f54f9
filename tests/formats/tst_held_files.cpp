#include "formats/files/held_files.h"
#include "formats/full_disk.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <future>
#include <memory>
#include <thread>

using namespace flotilla;
using namespace std::chrono_literals;

namespace {

/// Keeps a file open for a moment, as a virus scanner does. Only on Windows and under wine does
/// that keep others from replacing it.
class Scanner {
public:
    explicit Scanner(const QString &name) : m_file(name)
    {
        if (!m_file.open(QIODevice::ReadOnly))
            qFatal("%s cannot be read", qPrintable(name));
        m_scan = std::async(std::launch::async, [this] {
            std::this_thread::sleep_for(200ms); // the scan itself
            m_file.close();
        });
    }

private:
    QFile m_file;
    std::future<void> m_scan; ///< its destructor waits
};

QByteArray contentOf(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

/// Files are saved, moved and deleted although another program has them open for a moment.
class TestHeldFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_file = m_folder->filePath(QStringLiteral("run.ini"));
        QVERIFY(saveFile(m_file, QByteArray("[General]\ntitle=old\n")));
    }

    void triesUntilTheFileIsFree()
    {
        int attempts = 0;
        QVERIFY(retryWhileLocked([&] { return ++attempts == 3; }, 1min));
        QCOMPARE(attempts, 3);
    }

    void givesUpOnAFileThatStaysHeld()
    {
        QVERIFY(!retryWhileLocked([] { return false; }, 1ms));
    }

    void aWriteThatFailsKeepsTheOldFileAndIsNotRepeated()
    {
        int writes = 0;
        QVERIFY(!saveFile(m_file, [&](QSaveFile &file) {
            ++writes;
            return file.write("half") < 0;
        }));
        QCOMPARE(writes, 1);
        QVERIFY(contentOf(m_file).contains("old"));
    }

    /// The new file has 327 bytes.
    void aFullDiskLeavesTheOldFileOrTheWholeNewOne()
    {
#ifdef Q_OS_UNIX
        const QByteArray old = contentOf(m_file);
        const QByteArray whole = "[General]\ntitle=old\nwords=" + QByteArray(300, 'x') + '\n';
        const QString source = m_folder->filePath(QStringLiteral("source"));
        QVERIFY(saveFile(source, whole));
        const auto edit = [](QSettings &ini) { ini.setValue("words", QString(300, u'x')); };
        const std::function<Result<Done>()> writers[] = {[&] { return saveFile(m_file, whole); },
                                                         [&] { return saveCopy(source, m_file); },
                                                         [&] { return editIniFile(m_file, edit); }};
        for (const auto &write : writers) {
            for (const qsizetype room : {0, 10, 150, 320, 326, 327}) {
                QVERIFY(saveFile(m_file, old));
                const bool isSaved = [&] {
                    const test::FullDisk full(static_cast<rlim_t>(room));
                    return write().ok();
                }();
                QCOMPARE(isSaved, room >= whole.size());
                QCOMPARE(contentOf(m_file), isSaved ? whole : old);
            }
        }
#endif
    }

    /// The system takes the first bytes of the write without an error.
    void aDiskThatFillsDuringAWriteIsNamed()
    {
#ifdef Q_OS_UNIX
        for (const qsizetype size : {300, 300'000}) {
            const auto saved = [&] {
                const test::FullDisk full(100);
                return saveFile(m_file, QByteArray(size, 'x'));
            }();
            QCOMPARE(whyUnsaved(saved), qt_error_string(EFBIG));
        }
#endif
    }

    void replacesAFileThatIsScanned()
    {
        const Scanner scanner(m_file);
        QVERIFY(saveFile(m_file, QByteArray("new")));
        QCOMPARE(contentOf(m_file), QByteArray("new"));
    }

    void namesTheCauseIfAFileStaysOpen()
    {
        QFile spreadsheet(m_file);
        QVERIFY(spreadsheet.open(QIODevice::ReadOnly));
        const auto saved = saveFile(m_file, QByteArray("new"));
#ifdef Q_OS_WIN
        QVERIFY(!saved);
        QVERIFY2(whyUnsaved(saved).contains(u"has it open"), qPrintable(whyUnsaved(saved)));
        QVERIFY(contentOf(m_file).contains("old"));
#else
        QVERIFY(saved);
#endif
    }

    void writesToTheNullDevice()
    {
        QStringList names{QProcess::nullDevice()};
#ifdef Q_OS_WIN
        names << QStringLiteral("NUL") << QStringLiteral("nul");
#endif
        for (const QString &name : std::as_const(names)) {
            QVERIFY2(isStream(name), qPrintable(name));
            QVERIFY2(saveOrStream(name, QByteArray("table")), qPrintable(name));
        }
        QVERIFY(!isStream(QStringLiteral("null.csv")));
    }

    void changesAnIniFileThatIsScanned()
    {
        const Scanner scanner(m_file);
        QVERIFY(editIniFile(m_file,
                            [](QSettings &ini) { ini.setValue("title", QStringLiteral("new")); }));
        QVERIFY(contentOf(m_file).contains("title=new"));
    }

    void movesAFileThatIsScanned()
    {
        const Scanner scanner(m_file);
        const QString other = m_folder->filePath(QStringLiteral("other.ini"));
        QVERIFY(renamePath(m_file, other));
        QVERIFY(contentOf(other).contains("old"));
        QVERIFY(!QFile::exists(m_file));
    }

    void deletesAFolderThatIsScanned()
    {
        const Scanner scanner(m_file);
        QVERIFY(removeFolder(m_folder->path()));
        QVERIFY(!QFile::exists(m_folder->path()));
    }

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_file;
};

QTEST_GUILESS_MAIN(TestHeldFiles)
#include "tst_held_files.moc"
