#include "formats/input/text_input.h"
#include "session/drive.h"

#include <QRandomGenerator>
#include <QtTest>

using namespace flotilla;

namespace {

QByteArray encoded(const QString &text, QStringConverter::Encoding encoding, bool isMarked)
{
    QStringEncoder encode(encoding, isMarked ? QStringConverter::Flag::WriteBom
                                             : QStringConverter::Flag::Default);
    return encode(text);
}

/// Returns the lines of a stream that arrives in pieces of this size.
std::vector<InputLine> linesOf(const QByteArray &bytes, qsizetype piece)
{
    LineDecoder decoder;
    std::vector<InputLine> lines;
    for (qsizetype at = 0; !decoder.hasEnded(); at += piece) {
        if (at < bytes.size())
            decoder.add(bytes.mid(at, piece));
        else
            decoder.end();
        while (auto line = decoder.next())
            lines.push_back(*std::move(line));
    }
    return lines;
}

/// Returns their texts, with "!" for a line that has a flaw.
QStringList textsOf(const QByteArray &bytes, qsizetype piece = 1)
{
    QStringList texts;
    for (const InputLine &line : linesOf(bytes, piece))
        texts << QString::fromUtf8(line.flaw == InputLine::Flaw::None ? line.text : "!");
    return texts;
}

/// Returns what a dialogue answers to these bytes.
QByteArray answersTo(const QByteArray &bytes)
{
    Session session;
    Drive drive(session, [](Script script) {
        RunSource source = RunSource::of(std::move(script));
        source.options.simulated = true;
        source.isInteractive = false;
        return source;
    });
    QByteArray answers;
    for (const InputLine &line : linesOf(bytes, 1)) {
        const std::string answer = drive.answer(line);
        answers += QByteArray::fromStdString(answer) + (answer.empty() ? "" : "\n");
    }
    return answers + QByteArray::fromStdString(drive.finish());
}

} // namespace

/// Standard input and files are read in the encodings in which shells and editors write them.
class TestTextInput : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void linesAreTheSameInEveryEncodingAndWithEveryEnd()
    {
        // In UTF-16, the bytes of LF and CR are in 上 and 不, and between 一 and ਅ.
        const QStringList parts = QStringLiteral("a| |#|\t|ü|上|不|一|ਅ|🙂|\"").split(u'|');
        for (quint32 seed = 1; seed <= 100; ++seed) {
            QRandomGenerator random(seed);
            QStringList lines(6);
            for (QString &line : lines)
                for (int count = random.bounded(8); count > 0; --count)
                    line += parts[random.bounded(parts.size())];
            lines.back() += u'.';
            for (const auto encoding :
                 {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE,
                  QStringConverter::Utf32LE, QStringConverter::Utf32BE})
                for (const QString &end : QStringLiteral("\n \r\n \r").split(u' ')) {
                    const QString text = QChar(QChar::ByteOrderMark) + lines.join(end)
                                         + (seed % 2 == 0 ? end : QString());
                    for (const qsizetype piece : {1, 3, 4096})
                        QCOMPARE(textsOf(encoded(text, encoding, false), piece), lines);
                }
        }
    }

    void anInnerCarriageReturnIsData()
    {
        QCOMPARE(textsOf("a\rb\r\r\nc\rd").join(u'|'), QStringLiteral("a\rb\r|c\rd"));
    }

    void aNulEndsAPipeWithTheLinesOfItsChunk()
    {
        const QByteArray bytes("one\ntwo\nthree\nf\0ur\nfive\n", 24);
        QCOMPARE(textsOf(bytes, 4096).join(u'|'), QStringLiteral("!"));
        QCOMPARE(linesOf(bytes, 4096).front().skippedLineCount, 3);
        QCOMPARE(textsOf(bytes, 8).join(u'|'), QStringLiteral("one|two|!"));
        LineDecoder typed(true);
        typed.add(bytes.sliced(14));
        QVERIFY(typed.next().value_or(InputLine{}).flaw == InputLine::Flaw::NotText);
        QCOMPARE(typed.next().value_or(InputLine{}).text, "five");
    }

    void aFileThatIsNoTextIsRefusedWithItsLine_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("place");
        const QString text = QStringLiteral("a\r\nb🙂");
        const QByteArray marked = encoded(text, QStringConverter::Utf16LE, true);
        QTest::newRow("ANSI") << QByteArray("a\n\xc3\xbc\nZ\xfcrich") << "f:3:2: ";
        QTest::newRow("ANSI with CR") << QByteArray("a\rZ\xfc") << "f:2:2: ";
        QTest::newRow("cut UTF-8") << text.toUtf8().chopped(1) << "f:2:2: ";
        QTest::newRow("NUL") << QByteArray("a\nbc\0", 5) << "f:2:3: ";
        QTest::newRow("no mark") << encoded(text, QStringConverter::Utf16BE, false) << "f:1:1: ";
        QTest::newRow("half a unit") << marked.chopped(1) << "f:2:2: ";
        QTest::newRow("half a pair") << marked.chopped(2) << "f:2:2: ";
    }
    void aFileThatIsNoTextIsRefusedWithItsLine()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, place);
        const auto text = decodeText(QStringLiteral("f"), bytes);
        QVERIFY(!text);
        const QString why = QString::fromStdString(text.error().message);
        QVERIFY2(why.startsWith(place) && why.endsWith(u"save it as UTF-8"), qPrintable(why));
    }

    void aShortFirstLineDoesNotWaitForMore()
    {
        LineDecoder decoder;
        decoder.add("?\n");
        QCOMPARE(decoder.next().value_or(InputLine{}).text, "?");
    }

    void aBadLineFailsAlone()
    {
        const QString halved = QStringLiteral("a\n🙂").chopped(1) + QStringLiteral("\nb\nc");
        QCOMPARE(textsOf(encoded(halved, QStringConverter::Utf16LE, true).chopped(1)).join(u'|'),
                 QStringLiteral("a|!|b|!"));
        const QString longest(kMaxInputLine, u'x');
        for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16BE}) {
            const QString text = QStringLiteral("%1\r\n%1y\n%1%1\nz").arg(longest);
            QVERIFY(textsOf(encoded(text, encoding, true), 4095).join(u'|')
                    == longest + QStringLiteral("|!|!|z"));
        }
    }

    void aCharacterMayLieInTwoPiecesOfAFile()
    {
        const QByteArray bytes = encoded(QStringLiteral("a🙂b"), QStringConverter::Utf16LE, true);
        TextInput input;
        const QByteArray begin = input.decode(bytes.first(6));
        QCOMPARE(QByteArray(begin + input.decode(bytes.sliced(6))), "a🙂b");
    }

    void aDialogueMayBeInUtf16()
    {
        // The byte of LF is part of 上 and of Ċ.
        const QString text = QStringLiteral(
            "cluster 上海 ĊĊ S3 seed=7\r\nrun until leader\r\n\r\nquery 上海\r\ncrash nobody\r\n");
        const QByteArray answers = answersTo(text.toUtf8());
        QCOMPARE(answers.count("\"ok\":true"), 3);
        QCOMPARE(answers.count("stdin:5:7: "), 1);
        QVERIFY(answers.contains("\"上海\":{\"up\":true"));
        QCOMPARE(answersTo("\xef\xbb\xbf" + text.toUtf8()), answers);
        for (const auto encoding : {QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
            const QByteArray bytes = encoded(text, encoding, true);
            QCOMPARE(answersTo(bytes), answers);
            // The last line may lack its end.
            QCOMPARE(answersTo(bytes.chopped(4)).trimmed(), answers.trimmed());
        }
    }

    void aDialogueTakesANumberForACount()
    {
        const QByteArray three = answersTo("cluster 3\nnet manual\ncrash 3\ncrash S3\n");
        QCOMPARE(three.count("\"ok\":true"), 3);
        QVERIFY2(three.contains("means the servers S1, S2, S3"), three.constData());
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestTextInput)
#include "tst_text_input.moc"
