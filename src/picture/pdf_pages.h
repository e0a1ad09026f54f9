#pragma once

#include <QByteArray>
#include <QPointF>
#include <QSize>
#include <QString>

#include <functional>
#include <optional>

class QPainter;
class QStaticText;
class QTextDocument;

namespace flotilla {

/// Draws the page `number`, counted from 0. Returns false to cancel the document.
using PdfPageDrawing = std::function<bool(QPainter &painter, int number)>;

/// Returns a PDF of `pageCount` pages without margins, or nothing if `drawPage` has cancelled it.
/// `size` is in pixels, at 96 per inch. The same pages always give the same bytes.
[[nodiscard]] std::optional<QByteArray> pdfOfPages(const QString &title, QSize size, int pageCount,
                                                   const PdfPageDrawing &drawPage);

/// True while pdfOfPages() embeds the fonts on this thread. Qt then looks up every character of
/// Unicode in them, whether or not a text has it.
[[nodiscard]] bool isEmbeddingFonts();

/// Draws one line of text, as QPainter::drawStaticText() does. In a PDF, it also keeps Chinese text
/// searchable, and puts an image on each emoji. Before version 6.12, Qt writes only the outlines of
/// glyphs, and those of a colour font have none.
void drawTextLine(QPainter &painter, QPointF topLeft, const QStaticText &text);

/// Notes the characters of `document`, which this thread has drawn into a PDF, for makeSearchable().
void noteTextOfPdf(const QTextDocument &document);
/// Corrects the characters that the finished `pdf` gives for its glyphs, so that a search finds the
/// text. pdfOfPages() does that by itself.
void makeSearchable(QByteArray &pdf);

} // namespace flotilla
