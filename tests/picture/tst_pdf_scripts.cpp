#include "formats/files/held_files.h"
#include "picture/pdf_pages.h"
#include "picture/slides/slide_painter.h"
#include "sim/run.h"

#include <QFontDatabase>
#include <QLibraryInfo>
#include <QPainter>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>

using namespace flotilla;
using namespace flotilla::test;

/// Chinese text and emoji in a PDF. On Linux, tests/build/fonts.cmake gives this test Noto's fonts.
class TestPdfScripts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// A viewer searches the characters that the fonts' lists give for the glyphs.
    void chineseTextIsNotMadeOfRadicals()
    {
        if (!hasChineseFont())
            QSKIP(whySkipped("Noto Sans CJK").constData());
        const QByteArray pdf = slidesWithTitle(QStringLiteral("日志一页"));
        for (const char *character : {"<65E5>", "<5FD7>", "<4E00>", "<9875>"})
            QVERIFY2(pdf.contains(character), character);
    }

    /// A sheet is made of rich text.
    void chineseRichTextIsNotMadeOfRadicals()
    {
        if (!hasChineseFont())
            QSKIP(whySkipped("Noto Sans CJK").constData());
        QTextDocument document;
        document.setHtml(QStringLiteral("<table><tr><td><b>日志</b><br>一页</td></tr></table>"));
        const auto pdf = pdfOfPages({}, {300, 100}, 1, [&](QPainter &painter, int) {
            document.drawContents(&painter);
            noteTextOfPdf(document);
            return true;
        });
        for (const char *character : {"<65E5>", "<5FD7>", "<4E00>", "<9875>"})
            QVERIFY2(pdf.value_or(QByteArray()).contains(character), character);
    }

    void anEmojiIsAnImage()
    {
        if (!QFontDatabase::hasFamily(QStringLiteral("Noto Color Emoji")))
            QSKIP(whySkipped("Noto Color Emoji").constData());
        const qsizetype images = slidesWithTitle(QStringLiteral("Größe 🎉 🎉")).count("/SMask ")
                                 - slidesWithTitle(QStringLiteral("Größe · 1")).count("/SMask ");
        QVERIFY(images > 0);
        // Later versions draw emoji themselves, with a small image for each use.
        if (QLibraryInfo::version() < QVersionNumber(6, 12))
            QCOMPARE(images, 1);
    }

private:
    static bool hasChineseFont()
    {
        return !QFontDatabase::families(QFontDatabase::SimplifiedChinese).isEmpty();
    }

    /// Only on Linux does packaging/deps.sh install `font`, so only there is its lack reported.
    static QByteArray whySkipped(const QByteArray &font)
    {
        if (QSysInfo::kernelType() == u"linux")
            return "the font " + font + " is not installed";
        return "This applies only with a font such as " + font + '.';
    }

    [[nodiscard]] QByteArray slidesWithTitle(const QString &title) const
    {
        PureEngine engine(clusterOf(3));
        engine.keepTimeline();
        mustWork(engine.start());
        mustWork(engine.run(Instant{500'000}));
        Deck deck;
        deck.branches = {{engine.timeline()}};
        deck.title = title;
        const QString file = m_folder.filePath(QStringLiteral("talk.pdf"));
        mustWork(writeSlides(deck, slidesOf(deck), file));
        return bytesOfFile(file);
    }

    QTemporaryDir m_folder;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestPdfScripts)
#include "tst_pdf_scripts.moc"
