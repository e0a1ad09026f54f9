#include "picture/pdf_pages.h"

#include <QBuffer>
#include <QGlyphRun>
#include <QHash>
#include <QImage>
#include <QLibraryInfo>
#include <QPageSize>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPdfWriter>
#include <QRawFont>
#include <QStaticText>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextLayout>
#include <QThreadStorage>
#include <QUuid>
#include <QVersionNumber>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Replaces `size` bytes of `pdf` at `at` by `value`, and corrects the offsets of what follows.
void replaceInPdf(QByteArray &pdf, qsizetype at, qsizetype size, const QByteArray &value)
{
    constexpr qsizetype kOffsetDigits = 10;
    constexpr qsizetype kEntrySize = 20;
    const qsizetype growth = value.size() - size;
    pdf.replace(at, size, value);
    if (growth == 0)
        return;
    const qsizetype table = pdf.lastIndexOf("\nxref\n") + 1;
    const qsizetype trailer = pdf.indexOf("trailer", table);
    for (qsizetype entry = pdf.indexOf('\n', pdf.indexOf('\n', table) + 1) + 1;
         entry + kEntrySize <= trailer; entry += kEntrySize)
        if (const qsizetype offset = pdf.mid(entry, kOffsetDigits).toLongLong(); offset > at)
            pdf.replace(entry, kOffsetDigits,
                        QByteArray::number(offset + growth).rightJustified(kOffsetDigits, '0'));
    const qsizetype number = pdf.indexOf('\n', pdf.indexOf("startxref", trailer)) + 1;
    pdf.replace(number, QByteArray::number(table - growth).size(), QByteArray::number(table));
}

/// Replaces the bytes between the first `name` in `pdf` and the next `end` by `value`.
void setPdfValue(QByteArray &pdf, QByteArrayView name, char end, const QByteArray &value)
{
    if (const qsizetype found = pdf.indexOf(name); found >= 0) {
        const qsizetype at = found + name.size();
        replaceInPdf(pdf, at, pdf.indexOf(end, at) - at, value);
    }
}

/// Overwrites the dates of `pdf`, which include the time zone.
void fixDates(QByteArray &pdf)
{
    for (const char *name : {"/CreationDate (D:", "/ModDate (D:"})
        setPdfValue(pdf, name, ')', "20000101000000Z");
    const qsizetype metadata = pdf.indexOf("/Type /Metadata");
    if (metadata < 0)
        return;
    const auto endOfStream = [&] { return pdf.indexOf("endstream", metadata); };
    const qsizetype oldEnd = endOfStream();
    for (const char *name : {"xmp:CreateDate=\"", "xmp:ModifyDate=\"", "xmp:MetadataDate=\""})
        setPdfValue(pdf, name, '"', "2000-01-01T00:00:00Z");
    const QByteArrayView name = "/Length ";
    const qsizetype at = pdf.indexOf(name, metadata) + name.size();
    const QByteArray length = pdf.mid(at, pdf.indexOf('\n', at) - at);
    replaceInPdf(pdf, at, length.size(),
                 QByteArray::number(length.toLongLong() + endOfStream() - oldEnd));
}

/// Overwrites the random id that Qt writes from version 6.8 on. Qt's own setter is not used, since
/// the Qt that runs may be newer than the one that this was built with.
void setDocumentId(QByteArray &pdf, const QUuid &uuid)
{
    const QByteArray id = uuid.toByteArray(QUuid::WithoutBraces);
    setPdfValue(pdf, "xmpMM:DocumentID=\"uuid:", '"', id);
    if (const qsizetype at = pdf.indexOf("/ID [ <"); at >= 0) {
        const QByteArray both = "/ID [ <" + id.toHex() + "> <" + id.toHex();
        pdf.replace(at, both.size(), both);
    }
}

/// The glyphs that need a repair in the PDF that one thread is writing.
struct GlyphRepairs {
    /// The images of glyphs, by font family and glyph index; null for a glyph that needs none. A
    /// PDF stores an image only once if each use passes the same QImage.
    QHash<std::pair<QString, quint32>, QImage> images;
    /// Qt names a glyph after the first character that has it, such as a tab for a space, or a
    /// radical for a Chinese character. A search would then miss the text. This maps each such
    /// name to the character that was drawn.
    QHash<char16_t, char16_t> characters{{u'\t', u' '}};
};

GlyphRepairs &repairsOfThread()
{
    static QThreadStorage<GlyphRepairs> repairs;
    return repairs.localData();
}

bool &embeddingFlagOfThread()
{
    thread_local bool isEmbedding = false;
    return isEmbedding;
}

/// The area of a glyph's image around the glyph's origin, in multiples of the font size.
constexpr QRectF kGlyphArea(-0.125, -1.125, 1.5, 1.5);

/// Returns the image of a glyph, or a null image if the glyph is blank, as a space is.
QImage renderedGlyph(QRawFont font, quint32 glyph)
{
    constexpr qreal kRenderedFontSize = 96;
    font.setPixelSize(kRenderedFontSize);
    QGlyphRun run;
    run.setRawFont(font);
    run.setGlyphIndexes({glyph});
    run.setPositions({QPointF()});
    QImage blank((kGlyphArea.size() * kRenderedFontSize).toSize(),
                 QImage::Format_ARGB32_Premultiplied);
    blank.fill(Qt::transparent);
    QImage image = blank.copy();
    QPainter(&image).drawGlyphRun(-kGlyphArea.topLeft() * kRenderedFontSize, run);
    return image == blank ? QImage() : image;
}

void drawGlyphsWithoutOutline(QPainter &painter, QPointF topLeft, const QGlyphRun &run)
{
    const QRawFont font = run.rawFont();
    const qreal pixels = painter.font().pixelSize();
    const QList<quint32> glyphs = run.glyphIndexes();
    const QList<QPointF> positions = run.positions();
    auto &images = repairsOfThread().images;
    for (qsizetype i = 0; i < glyphs.size(); ++i) {
        const std::pair key(font.familyName(), glyphs[i]);
        if (!images.contains(key))
            images[key] =
                font.pathForGlyph(glyphs[i]).isEmpty() ? renderedGlyph(font, glyphs[i]) : QImage();
        if (const QImage &image = images[key]; !image.isNull())
            painter.drawImage(QRectF(topLeft + positions[i] + kGlyphArea.topLeft() * pixels,
                                     kGlyphArea.size() * pixels),
                              image);
    }
}

/// Notes the Chinese characters in `text` that share their glyph in `font` with a radical.
void noteRadicals(const QRawFont &font, const QString &text)
{
    constexpr char16_t kFirstRadical = 0x2e80;
    constexpr char16_t kLastRadical = 0x2fd5;
    if (!font.supportsCharacter(QChar(u'\u2f00')))
        return;
    QString radicals;
    for (char16_t code = kFirstRadical; code <= kLastRadical; ++code)
        radicals += QChar(code);
    const QList<quint32> radicalGlyphs = font.glyphIndexesForString(radicals);
    for (const QChar letter : text)
        if (letter.script() == QChar::Script_Han && font.supportsCharacter(letter))
            if (const qsizetype at = radicalGlyphs.indexOf(font.glyphIndexesForString(letter)[0]);
                at >= 0)
                repairsOfThread().characters[radicals[at].unicode()] = letter.unicode();
}

bool isPlainAscii(const QString &text)
{
    return std::ranges::all_of(text, [](QChar letter) { return letter.unicode() < 0x80; });
}

} // namespace

void noteTextOfPdf(const QTextDocument &document)
{
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        if (const QString letters = block.text(); !isPlainAscii(letters))
            for (const QGlyphRun &run : block.layout()->glyphRuns(0, block.length()))
                noteRadicals(run.rawFont(), letters);
}

/// Applies GlyphRepairs::characters to the lists that name the glyphs of each font in `pdf`. The
/// file keeps its length, and so its offsets.
void makeSearchable(QByteArray &pdf)
{
    const auto entryOf = [](char16_t code) -> QByteArray {
        return '<' + QByteArray::number(code, 16).toUpper().rightJustified(4, '0') + '>';
    };
    const auto &characters = repairsOfThread().characters;
    for (qsizetype end = pdf.indexOf("endbfrange"); end >= 0;
         end = pdf.indexOf("endbfrange", end + 1)) {
        const qsizetype begin = pdf.lastIndexOf("beginbfrange", end);
        for (qsizetype at = begin < 0 ? -1 : pdf.indexOf('[', begin); at >= 0 && at < end;
             at = pdf.indexOf('[', at + 1)) {
            QByteArray list = pdf.mid(at, pdf.indexOf(']', at) - at);
            for (auto each = characters.begin(); each != characters.end(); ++each)
                list.replace(entryOf(each.key()), entryOf(each.value()));
            pdf.replace(at, list.size(), list);
        }
    }
}

std::optional<QByteArray> pdfOfPages(const QString &title, QSize size, int pageCount,
                                     const PdfPageDrawing &drawPage)
{
    constexpr int kDotsPerInch = 96;
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setTitle(title.isEmpty() ? QStringLiteral("Flotilla") : title);
    writer.setCreator(QStringLiteral("Flotilla " FLOTILLA_VERSION));
    writer.setResolution(kDotsPerInch);
    writer.setPageMargins({});
    writer.setPageSize(
        QPageSize(QSizeF(size) / kDotsPerInch, QPageSize::Inch, {}, QPageSize::ExactMatch));
    repairsOfThread() = {};
    QPainter painter(&writer);
    painter.setRenderHint(QPainter::LosslessImageRendering);
    bool isCancelled = false;
    for (int number = 0; number < pageCount && !isCancelled; ++number) {
        if (number > 0)
            writer.newPage();
        isCancelled = !drawPage(painter, number);
    }
    embeddingFlagOfThread() = true;
    painter.end();
    embeddingFlagOfThread() = false;
    if (isCancelled)
        return std::nullopt;
    makeSearchable(bytes);
    fixDates(bytes);
    setDocumentId(bytes, QUuid());
    setDocumentId(bytes, QUuid::createUuidV5(QUuid(), bytes));
    return bytes;
}

bool isEmbeddingFonts()
{
    return embeddingFlagOfThread();
}

void drawTextLine(QPainter &painter, QPointF topLeft, const QStaticText &text)
{
    painter.drawStaticText(topLeft, text);
    if (painter.paintEngine() == nullptr || painter.paintEngine()->type() != QPaintEngine::Pdf)
        return;
    const QString letters = text.text();
    if (isPlainAscii(letters))
        return;
    static const bool doesQtDrawEmoji = QLibraryInfo::version() >= QVersionNumber(6, 12);
    QTextLayout layout(letters, painter.font());
    layout.setTextOption(text.textOption());
    layout.beginLayout();
    layout.createLine().setNumColumns(static_cast<int>(letters.size()));
    layout.endLayout();
    for (const QGlyphRun &run : layout.glyphRuns()) {
        if (!doesQtDrawEmoji)
            drawGlyphsWithoutOutline(painter, topLeft, run);
        noteRadicals(run.rawFont(), letters);
    }
}

} // namespace flotilla
