#include "gui/transcript_player.h"

#include <QStandardPaths>

using namespace flotilla;

/// Plays the files of tests/gui/transcripts in a real window. FLOTILLA_RENEW_TEXTS=1 rewrites their
/// expected output; read every changed line before you commit it.
class TestTranscripts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
#ifndef Q_OS_LINUX
        QSKIP("Whether a notice has room for its second button depends on the system's fonts.");
#endif
    }
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_transcripts"));
        QSettings().clear();
        QDir(QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)).removeRecursively();
    }

    void theWindowShowsWhatIsWritten_data()
    {
        QTest::addColumn<QString>("file");
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/gui/transcripts"));
        const QFileInfoList files = folder.entryInfoList({QStringLiteral("*.txt")});
        QVERIFY(!files.isEmpty());
        for (const QFileInfo &file : files)
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }
    void theWindowShowsWhatIsWritten()
    {
        QFETCH(QString, file);
        const bool renews = qEnvironmentVariableIsSet("FLOTILLA_RENEW_TEXTS");
        auto steps = test::readTranscript(QString::fromUtf8(test::bytesOf(file)));
        test::TranscriptPlayer player;
        QStringList impossible;
        for (test::TranscriptStep &step : steps) {
            const QStringList expected = std::exchange(step.output, player.play(step));
            const QString place =
                QStringLiteral("%1:%2: %3").arg(file).arg(step.line).arg(step.command);
            if (step.output.value(0) == u"failed")
                impossible << place;
            if (!renews && step.output != expected)
                QFAIL(qUtf8Printable(place + test::differences(expected, step.output)));
        }
        if (renews) {
            QFile renewed(file);
            QVERIFY(renewed.open(QIODevice::WriteOnly));
            QVERIFY(renewed.write(test::transcriptText(steps).toUtf8()) > 0);
            QVERIFY2(impossible.isEmpty(), qUtf8Printable(impossible.join(u'\n')));
        }
    }
};

QTEST_MAIN(TestTranscripts)
#include "tst_transcripts.moc"
