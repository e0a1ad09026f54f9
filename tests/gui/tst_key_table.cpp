#include "gui/key_desk.h"
#include "gui/offscreen.h"
#include "gui/transcript_file.h"
#include "released/released.h"

#include <QElapsedTimer>
#include <QStandardPaths>

using namespace flotilla;
using namespace flotilla::test;

/// Presses each key in each state of the focus, and compares its effect with the files of
/// tests/gui/keys. FLOTILLA_RENEW_TEXTS=1 rewrites them; read every changed line before you commit.
class TestKeyTable : public QObject {
    Q_OBJECT

    /// Ctrl+Backspace is first, because its effect depends on the time since the last deletion.
    /// Undo and Up precede the keys that edit or send a text, which they would then bring back.
    static constexpr const char *kKeys =
        "Ctrl+Backspace|Ctrl+Backspace held|Ctrl+Z|Ctrl+Shift+Z|Up|Down|Left|Right|Shift+Left|"
        "Shift+Right|Alt+Right|Home|End|PgUp|PgDown|Space|s|5|.|,|>|AltGr+@|Input method 好|"
        "Input method 。|Backspace|Del|Tab|Shift+Tab|Esc|Return|Num+Enter|Ctrl+A|Ctrl+K|F5|"
        "Paste a line|Paste a link|Paste logs";

public:
    static void initMain() { useScreens(kLaptopScreen); }

private Q_SLOTS:
    void initTestCase()
    {
#ifndef Q_OS_LINUX
        QSKIP("The record has the keys and the fonts of Linux.");
#endif
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_key_table"));
    }
    void cleanup()
    {
        m_desk.reset();
    }

    void eachKeyDoesWhatIsWritten_data()
    {
        QTest::addColumn<QString>("file");
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/gui/keys"));
        const QFileInfoList files = folder.entryInfoList({QStringLiteral("*.txt")});
        QVERIFY(!files.isEmpty());
        for (const QFileInfo &file : files)
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }
    void eachKeyDoesWhatIsWritten()
    {
        QFETCH(QString, file);
        auto blocks = readTranscript(QString::fromUtf8(bytesOf(file)));
        QCOMPARE(blocks.size(), 1);
        TranscriptStep &record = blocks.front();
        const QStringList steps = QStringList(record.command) + record.input;
        const qsizetype firstRepeated = steps.indexOf(u"before each key:") + 1;
        QVERIFY(firstRepeated > 0);
        m_start = steps.first(firstRepeated - 1);
        m_repeated = steps.mid(firstRepeated);
        m_isQueued = m_repeated.removeOne(u"queue");

        QVERIFY(startWindow());
        const KeyEffects before = m_desk->state();
        QStringList lines{QStringLiteral("focus: ") + before.focusAndText()};
        for (const QString &key : QString::fromUtf8(kKeys).split(u'|'))
            lines << key + QStringLiteral(": ") + effectOf(key, before);

        if (qEnvironmentVariableIsSet("FLOTILLA_RENEW_TEXTS")) {
            record.output = lines;
            QFile renewed(file);
            QVERIFY(renewed.open(QIODevice::WriteOnly));
            QVERIFY(renewed.write(transcriptText(blocks).toUtf8()) > 0);
        }
        if (QT_VERSION >= QT_VERSION_CHECK(6, 5, 0) && before.focusAndText().contains(u'[')) {
            eraseTextAfterDeletingAWord(lines);
            eraseTextAfterDeletingAWord(record.output);
        }
        QVERIFY2(lines == record.output, qUtf8Printable(file + differences(record.output, lines)));
        QVERIFY(!lines.join(u'\n').contains(kImpossible));
    }

private:
    static constexpr QStringView kImpossible = u"the state cannot be reached again";

    /// Leaves only the field's name in the lines of Ctrl+Backspace. The record is from Qt 6.4, which
    /// deletes the word before a selection too. Later versions may delete only the selection.
    static void eraseTextAfterDeletingAWord(QStringList &lines)
    {
        for (QString &line : lines)
            if (line.startsWith(u"Ctrl+Backspace"))
                line = line.section(u'“', 0, 0);
    }

    [[nodiscard]] bool startWindow()
    {
        m_desk.reset();
        QSettings().clear();
        QDir(QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)).removeRecursively();
        m_desk = std::make_unique<KeyDesk>();
        return m_desk->begin(m_start) && m_desk->resetAndPlay(m_repeated);
    }

    /// Brings the window into the state `before`, presses `key`, and describes what has changed.
    [[nodiscard]] QString effectOf(const QString &key, const KeyEffects &before)
    {
        // KeyRouter remembers a deletion for a second, so a step that deletes must not be older.
        constexpr qint64 kMostMillisSinceSteps = 900;
        constexpr int kMostTries = 20;
        for (int tries = 0; tries < kMostTries; ++tries) {
            QElapsedTimer sinceSteps;
            sinceSteps.start();
            if (!m_desk->resetAndPlay(m_repeated) || m_desk->state() != before) {
                if (!startWindow())
                    break;
                continue;
            }
            QStringList effects = m_desk->pressAndNote(key, m_isQueued);
            effects << m_desk->state().changesSince(before);
            if (key != u"Ctrl+Backspace" || !m_repeated.contains(u"press Backspace")
                || sinceSteps.elapsed() < kMostMillisSinceSteps)
                return effects.isEmpty() ? QStringLiteral("nothing") : effects.join(u"; ");
        }
        return kImpossible.toString();
    }

    std::unique_ptr<KeyDesk> m_desk;
    QStringList m_start;    ///< The steps that are played once in each window.
    QStringList m_repeated; ///< The steps that are played before each key.
    bool m_isQueued = false;
};

QTEST_MAIN(TestKeyTable)
#include "tst_key_table.moc"
