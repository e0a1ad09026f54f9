#include "servers/sqlite/written_mark.h"

#include "core/hash.h"

#include <array>

#ifdef Q_OS_MACOS
#include <fcntl.h>
#endif
#ifdef Q_OS_WIN
#include <io.h>
#else
#include <unistd.h>
#endif

namespace flotilla {
namespace {

/// The number and its checksum.
using Halves = std::array<std::uint64_t, 2>;
constexpr qint64 kBytes = sizeof(Halves);

Halves wordsOf(std::uint64_t written)
{
    return {written, scramble(written)};
}

} // namespace

WrittenMark::WrittenMark(const QString &database) : m_file(database + QStringLiteral("-mark")) {}

std::optional<std::uint64_t> WrittenMark::read()
{
    if (m_file.size() == 0) // so it is after a power cut too, where it had not reached the disk
        return 0;
    Halves words{};
    QFile file(m_file.fileName()); // it may be read-only: the database then says so
    if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)
        || file.read(reinterpret_cast<char *>(words.data()), kBytes) != kBytes
        || words != wordsOf(words[0]))
        return std::nullopt;
    return words[0];
}

void WrittenMark::write(std::uint64_t written)
{
    const Halves words = wordsOf(written);
    if (open() && m_file.seek(0))
        m_file.write(reinterpret_cast<const char *>(words.data()), kBytes);
}

bool WrittenMark::lower(std::uint64_t written)
{
    write(written);
    return read().value_or(0) <= written;
}

void WrittenMark::sync()
{
    if (!open())
        return;
#ifdef Q_OS_WIN
    ::_commit(m_file.handle());
#else
    ::fsync(m_file.handle());
#endif
}

void WrittenMark::flushDrive()
{
#ifdef Q_OS_MACOS
    if (open())
        ::fcntl(m_file.handle(), F_FULLFSYNC); // network shares don't offer it
#endif
}

bool WrittenMark::open()
{
    return m_file.isOpen()
           || m_file.open(QIODevice::ReadWrite | QIODevice::Unbuffered,
                          QFile::ReadOwner | QFile::WriteOwner);
}

} // namespace flotilla
