#include "picture/pdf_pages.h"

#include <QBuffer>
#include <QGlyphRun>
#include <QHash>
#include <QImage>
#include <QPageSize>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPdfWriter>
#include <QRawFont>
#include <QStaticText>
#include <QTextLayout>
#include <QThreadStorage>
#include <QUuid>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Overwrites the dates of `pdf`, and the random id that Qt 6.8 writes, with `id`. Qt's own setter
/// is not used, since the Qt that runs may be newer than the one that this was built with.
void makeRepeatable(QByteArray &pdf, const QUuid &uuid)
{
    const QByteArray id = uuid.toByteArray(QUuid::WithoutBraces);
    const QByteArray day = "20000101000000";
    const QByteArray date = "2000-01-01T00:00:00";
    const std::pair<QByteArray, QByteArray> values[] = {
        {"/CreationDate (D:", day},
        {"/ModDate (D:", day},
        {"xmp:CreateDate=\"", date},
        {"xmp:ModifyDate=\"", date},
        {"xmp:MetadataDate=\"", date},
        {"xmpMM:DocumentID=\"uuid:", id},
        {"/ID [ <", id.toHex() + "> <" + id.toHex()},
    };
    for (const auto &[name, value] : values)
        if (const qsizetype at = pdf.indexOf(name); at >= 0)
            pdf.replace(at + name.size(), value.size(), value);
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

/// Applies GlyphRepairs::characters to the lists that name the glyphs of each font in `pdf`. The
/// file keeps its length, and so its offsets.
void renameGlyphs(QByteArray &pdf)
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

} // namespace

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
    for (int number = 0; number < pageCount; ++number) {
        if (number > 0)
            writer.newPage();
        if (!drawPage(painter, number))
            return std::nullopt;
    }
    painter.end();
    renameGlyphs(bytes);
    makeRepeatable(bytes, QUuid());
    makeRepeatable(bytes, QUuid::createUuidV5(QUuid(), bytes));
    return bytes;
}

void drawTextLine(QPainter &painter, QPointF topLeft, const QStaticText &text)
{
    painter.drawStaticText(topLeft, text);
    if (painter.paintEngine() == nullptr || painter.paintEngine()->type() != QPaintEngine::Pdf)
        return;
    const QString letters = text.text();
    if (std::ranges::all_of(letters, [](QChar letter) { return letter.unicode() < 0x80; }))
        return;
    QTextLayout layout(letters, painter.font());
    layout.setTextOption(text.textOption());
    layout.beginLayout();
    layout.createLine().setNumColumns(static_cast<int>(letters.size()));
    layout.endLayout();
    for (const QGlyphRun &run : layout.glyphRuns()) {
        drawGlyphsWithoutOutline(painter, topLeft, run);
        noteRadicals(run.rawFont(), letters);
    }
}

} // namespace flotilla
