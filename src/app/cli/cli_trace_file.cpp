#include "app/cli/cli_trace_file.h"

#include "app/terminal.h"
#include "formats/files/held_files.h"

#include <QFileInfo>

#include <utility>

namespace flotilla {

TraceFile::TraceFile(const QString &name)
    : m_file(name), m_name(name), m_writer([this](std::string_view piece) { write(piece); })
{
}

TraceFile::~TraceFile()
{
    m_file.close();
    if (!m_old.isEmpty()
        && !(removeFile(m_file.fileName()) && renamePath(m_old, m_file.fileName())))
        complain("the old trace is kept as " + m_old.toStdString());
}

Error TraceFile::failure() const
{
    return fileError(
        QStringLiteral("the trace cannot be written to %1 (%2); choose a file in a writable "
                       "folder, on a disk with free space")
            .arg(m_name, whyUnwritten(m_file)));
}

Result<std::unique_ptr<TraceFile>> TraceFile::open(const QString &name)
{
    std::unique_ptr<TraceFile> file(new TraceFile(name));
    if (const QFileInfo old(name);
        !isStream(name) && old.isFile() && old.isWritable() && old.size() > 0) {
        const QString path = old.canonicalFilePath();
        QString aside = path + QStringLiteral(".flotilla-old");
        for (int number = 2; QFile::exists(aside); ++number) {
            complain("an interrupted run has left an older trace in " + aside.toStdString());
            aside = path + QStringLiteral(".flotilla-old-%1").arg(number);
        }
        if (renamePath(path, aside)) { // else only the file is writable
            file->m_file.setFileName(path);
            file->m_old = aside;
        }
    }
    if (!openOutput(file->m_file))
        return file->failure();
    if (!file->m_old.isEmpty())
        file->m_file.setPermissions(QFile::permissions(file->m_old));
    return file;
}

void TraceFile::write(std::string_view piece)
{
    const auto size = static_cast<qint64>(piece.size());
    if (!m_failed && (m_file.write(piece.data(), size) != size || !m_file.flush()))
        m_failed = true;
}

Result<Done> TraceFile::close()
{
    m_writer.flush();
    if (!m_failed && !m_file.flush())
        m_failed = true;
    if (m_failed)
        return failure();
    m_file.close();
    if (m_old.isEmpty())
        return Done{};
    if (interruption() != 0) {
        complain("the old trace is kept as " + std::exchange(m_old, {}).toStdString());
        return Done{};
    }
    syncPath(m_file.fileName());
    syncPath(QFileInfo(m_old).path());
    // Ignore a failure: the next run that replaces this trace reports the leftover file.
    (void)removeFile(std::exchange(m_old, {}));
    return Done{};
}

} // namespace flotilla
