#include "formats/input/zip_file.h"

#include "formats/files/held_files.h"

// FLOTILLA_LIBZIP may be defined although zip.h is missing. This happens when the code is compiled
// as a check for another platform, with the host's build flags but without the host's headers.
#if defined(FLOTILLA_LIBZIP) && __has_include(<zip.h>)
#define FLOTILLA_READS_ZIP
#include <zip.h>
#endif

#include <QFile>

#include <algorithm>
#include <memory>
#include <utility>

namespace flotilla {

bool isZip(QByteArrayView firstBytes)
{
    return firstBytes.startsWith("PK\x03\x04") || firstBytes.startsWith("PK\x05\x06");
}

#ifdef FLOTILLA_READS_ZIP

namespace {

constexpr zip_uint64_t kMegabyte = 1'000'000;
/// The maximum nesting depth of zips. Three levels allow for a download from a course platform that
/// contains a student's zip, which contains an office document (also a zip).
constexpr int kMostZipDepth = 3;

/// The unpacked size that a zip declares, plus the sizes of its readable nested zips. Entries for
/// folders count as files.
struct UnpackedSize {
    zip_uint64_t bytes = 0;
    zip_uint64_t files = 0;
};
constexpr UnpackedSize kOuterZipLimit{2000 * kMegabyte, 50'000};
constexpr UnpackedSize kInnerZipLimit{100 * kMegabyte, 5'000};

Error zipTooLargeError(const UnpackedSize &limit)
{
    return inputError(QStringLiteral("it unpacks to more than %1 MB or %2 files; make a zip of the "
                                     "hand-ins alone")
                          .arg(limit.bytes / kMegabyte)
                          .arg(limit.files));
}

/// An open zip archive and the memory behind it: a mapped `file`, or `bytes` for a nested zip.
struct OpenZip {
    QFile file;
    QByteArray bytes;
    std::unique_ptr<zip_t, decltype(&zip_discard)> zip{nullptr, zip_discard};

    [[nodiscard]] Result<Done> open(const void *data, qint64 size)
    {
        zip_error_t error;
        zip_error_init(&error);
        zip_source_t *source =
            zip_source_buffer_create(data, static_cast<zip_uint64_t>(size), 0, &error);
        if (source != nullptr)
            zip.reset(zip_open_from_source(source, ZIP_RDONLY, &error));
        const QString why = QString::fromUtf8(zip_error_strerror(&error));
        zip_error_fini(&error);
        if (zip)
            return Done{};
        zip_source_free(source);
        return inputError(QStringLiteral("it is a damaged zip (%1); get the file again").arg(why));
    }

    /// Reads up to `mostBytes` bytes of the member at `index`. This function does not rely on the
    /// member's declared size, which can be wrong.
    [[nodiscard]] Result<QByteArray> read(zip_uint64_t index, zip_uint64_t mostBytes) const
    {
        const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> member(
            zip_fopen_index(zip.get(), index, 0), zip_fclose);
        QByteArray content(static_cast<qsizetype>(mostBytes), Qt::Uninitialized);
        const zip_int64_t count = member ? zip_fread(member.get(), content.data(), mostBytes) : -1;
        if (count < 0)
            return inputError(QStringLiteral("it cannot be unpacked (%1); ask for the file again")
                                  .arg(QString::fromUtf8(member ? zip_file_strerror(member.get())
                                                                : zip_strerror(zip.get()))));
        content.truncate(static_cast<qsizetype>(count));
        return content;
    }
};

/// The files of a zip, and their total unpacked size.
struct ZipListing {
    std::vector<ZipMember> members;
    UnpackedSize unpacked;

    /// Adds `more` to the unpacked size. Returns false if the total exceeds `limit`.
    bool addWithinLimit(const UnpackedSize &more, const UnpackedSize &limit)
    {
        unpacked.bytes += std::min(more.bytes, limit.bytes + 1);
        unpacked.files += more.files;
        return unpacked.bytes <= limit.bytes && unpacked.files <= limit.files;
    }
};

Result<ZipListing> listZip(const std::shared_ptr<OpenZip> &open, int depth);

Result<ZipListing> listInnerZip(const OpenZip &outer, const zip_stat_t &entry, int depth)
{
    if (depth > kMostZipDepth)
        return inputError(QStringLiteral("it is a zip within %1 others; ask for the hand-in alone")
                              .arg(kMostZipDepth));
    if (entry.size > kInnerZipLimit.bytes)
        return zipTooLargeError(kInnerZipLimit);
    auto bytes = outer.read(entry.index, entry.size);
    if (!bytes)
        return bytes.error();
    const auto inner = std::make_shared<OpenZip>();
    inner->bytes = *std::move(bytes);
    const auto opened = inner->open(inner->bytes.constData(), inner->bytes.size());
    return opened ? listZip(inner, depth) : opened.error();
}

Result<ZipListing> listZip(const std::shared_ptr<OpenZip> &open, int depth)
{
    constexpr zip_uint64_t kSignatureBytes = 4;
    const UnpackedSize &limit = depth == 1 ? kOuterZipLimit : kInnerZipLimit;
    ZipListing listing;
    std::vector<zip_stat_t> entries;
    for (zip_stat_t entry; zip_stat_index(open->zip.get(), entries.size(), 0, &entry) == 0;) {
        if (!listing.addWithinLimit({entry.size, 1}, limit))
            return zipTooLargeError(limit);
        entries.push_back(entry);
    }
    for (const zip_stat_t &entry : entries) {
        const QString path = QString::fromUtf8(entry.name).replace(u'\\', u'/');
        if (path.endsWith(u'/'))
            continue;
        if (const auto firstBytes = open->read(entry.index, kSignatureBytes);
            !firstBytes || !isZip(*firstBytes)) {
            // Allow reading one byte more than the declared size, so that libzip reaches the end of
            // the member and verifies its checksum.
            listing.members.push_back(
                {path, {}, [open, index = entry.index, size = entry.size + 1](qint64 mostBytes) {
                     return open->read(index, std::min(size, static_cast<zip_uint64_t>(mostBytes)));
                 }});
        } else if (const auto inner = listInnerZip(*open, entry, depth + 1); !inner) {
            listing.members.push_back(
                {path, {}, [why = inner.error()](qint64) { return Result<QByteArray>(why); }});
        } else if (listing.addWithinLimit(inner->unpacked, limit)) {
            for (const ZipMember &member : inner->members)
                listing.members.push_back({path + u'/' + member.path, path, member.read});
        } else {
            return zipTooLargeError(limit);
        }
    }
    return listing;
}

} // namespace

Result<std::vector<ZipMember>> membersOfZip(const QString &fileName)
{
    const auto open = std::make_shared<OpenZip>();
    QFile &file = open->file;
    file.setFileName(fileName);
    const uchar *data = file.open(QIODevice::ReadOnly) ? file.map(0, file.size()) : nullptr;
    if (data == nullptr)
        return inputError(QStringLiteral("it cannot be read (%1)").arg(file.errorString()));
    const auto opened = open->open(data, file.size());
    auto listing = opened ? listZip(open, 1) : opened.error();
    if (!listing)
        return listing.error();
    return std::move(listing->members);
}

#else

Result<std::vector<ZipMember>> membersOfZip(const QString & /*fileName*/)
{
    return Error{"it is a zip, and this Flotilla was built without libzip; unpack it first",
                 Fault::BadInput};
}

#endif

} // namespace flotilla
