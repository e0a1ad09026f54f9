#include "picture/picture_export.h"

#include "formats/files/held_files.h"
#include "picture/cluster_painter.h"
#include "picture/stage/stage_painter.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QImageWriter>
#include <QMimeData>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QSvgGenerator>
#include <QUuid>

#include <utility>

namespace flotilla {

namespace {

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(PictureExport)
};

QByteArray pngOf(const Picture &picture, qreal scale)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QImageWriter(&buffer, "png").write(imageOf(picture, scale));
    return bytes;
}

/// When it was made, and the id that Qt 6.8 draws by chance, are not the picture's to say: the same
/// picture has the same bytes. They are written over, since the Qt that runs may be newer than the
/// one that this was built with.
void makeRepeatable(QByteArray &pdf, const QByteArray &id)
{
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

/// One page of the picture's own size, so that nothing is cut and nothing is empty.
QByteArray pdfOf(const Picture &picture)
{
    constexpr int kDotsPerInch = 96;
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setTitle(QStringLiteral("Flotilla"));
    writer.setCreator(QStringLiteral("Flotilla " FLOTILLA_VERSION));
    writer.setResolution(kDotsPerInch);
    writer.setPageMargins({});
    writer.setPageSize(
        QPageSize(QSizeF(picture.size) / kDotsPerInch, QPageSize::Inch, {}, QPageSize::ExactMatch));
    QPainter painter(&writer);
    paintPicture(painter, picture);
    painter.end();
    const QUuid id = QUuid::createUuidV5(QUuid(), svgOf(picture));
    makeRepeatable(bytes, id.toByteArray(QUuid::WithoutBraces));
    return bytes;
}

} // namespace

void paintPicture(QPainter &painter, const Picture &picture)
{
    if (picture.drawing)
        return picture.drawing(painter);
    const QRectF rect(QPointF(), QSizeF(picture.size));
    if (picture.headline) {
        StageContent content;
        content.headline = *picture.headline;
        content.hasDiagramKey = picture.diagram.has_value();
        const StageLayout layout = stageLayoutOf(*picture.view, rect, picture.theme,
                                                 {picture.wishes, content.hasDiagramKey});
        std::optional<Diagram> diagram;
        if (picture.diagram)
            content.diagram = &diagram.emplace(
                DiagramMaker().make(*picture.diagram, layout.body, layout.em, picture.theme));
        StagePainter(StagePainter::Medium::Vectors)
            .paint(painter, *picture.view, picture.theme, layout, content);
        return;
    }
    const ClusterLayout layout = circleAloneIn(*picture.view, rect, picture.theme, picture.wishes);
    PaintOptions marks;
    marks.argument = argumentOfState(*picture.view, nullptr);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect, picture.theme.paper);
    paintGround(painter, *picture.view, picture.theme, layout, marks);
    paintMoving(painter, *picture.view, picture.view->now, picture.theme, layout, marks);
}

QImage imageOf(const Picture &picture, qreal scale)
{
    QImage image((QSizeF(picture.size) * scale).toSize(), QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(scale);
    image.fill(picture.theme.paper);
    QPainter painter(&image);
    paintPicture(painter, picture);
    painter.end();
    return image;
}

QByteArray svgOf(const Picture &picture)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setTitle(QStringLiteral("Flotilla"));
    generator.setSize(picture.size);
    generator.setViewBox(QRect(QPoint(), picture.size));
    QPainter painter(&generator);
    paintPicture(painter, picture);
    painter.end();
    // Qt names one font. A viewer that lacks it would take a serif one.
    static const QRegularExpression family(QStringLiteral("font-family=\"([^\"']*)\""));
    // Qt gives the size in millimetres at 72 dots per inch, but viewers assume 96.
    static const QRegularExpression size(QStringLiteral("<svg width=\"[^\"]*\" height=\"[^\"]*\""));
    // XML forbids these characters, even as references.
    static const QRegularExpression forbidden(
        QStringLiteral("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x{fffe}\\x{ffff}]"));
    return QString::fromUtf8(bytes)
        .replace(size, QStringLiteral("<svg width=\"%1\" height=\"%2\"")
                           .arg(picture.size.width())
                           .arg(picture.size.height()))
        .replace(forbidden, QChar(QChar::ReplacementCharacter))
        .replace(family, QStringLiteral("font-family=\"'\\1', sans-serif\""))
        .toUtf8();
}

std::unique_ptr<QMimeData> mimeOf(const Picture &picture)
{
    auto mime = std::make_unique<QMimeData>();
    mime->setImageData(imageOf(picture, 2));
    mime->setData(QStringLiteral("image/svg+xml"), svgOf(picture));
    return mime;
}

Result<Done> exportPicture(const Picture &picture, const QString &file, qreal scale)
{
    const QString kind = QFileInfo(file).suffix().toLower();
    const QString name = QDir::toNativeSeparators(file);
    QByteArray bytes;
    if (kind == QStringLiteral("png"))
        bytes = pngOf(picture, scale);
    else if (kind == QStringLiteral("svg") || file == u"-")
        bytes = svgOf(picture);
    else if (kind == QStringLiteral("pdf"))
        bytes = pdfOf(picture);
    else
        return inputError(
            ExportText::tr("%1: this type of picture is not supported. Use a name that ends in "
                           ".png, .svg or .pdf.")
                .arg(name));
    if (const auto saved = saveOrStream(file, bytes); !saved)
        return fileError(ExportText::tr("%1 cannot be written: %2. Choose another place.")
                             .arg(name, whyUnsaved(saved)));
    return Done{};
}

} // namespace flotilla
