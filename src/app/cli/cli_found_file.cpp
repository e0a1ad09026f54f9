#include "app/cli/cli_found_file.h"

#include "app/cli/cli_own_file.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"

namespace flotilla {

namespace {

/// True if the file `name` does not exist, or still matches the checksum that FoundFile::save() has
/// put into its last line.
bool mayBeReplaced(const QString &name)
{
    const QFileInfo file(name);
    if (!file.isFile() || file.isSymLink())
        return !file.exists() && !file.isSymLink();
    return isUneditedOutput(name);
}

} // namespace

FoundFile::FoundFile(const QString &named, const QString &stem)
    : m_name(named), m_isNamed(!named.isEmpty())
{
    if (m_isNamed)
        return;
    const QString usual = stem + QStringLiteral(".flotilla");
    m_name = usual;
    for (int number = 2; !mayBeReplaced(m_name); ++number)
        m_name = QStringLiteral("%1-%2.flotilla").arg(stem).arg(number);
    if (m_name != usual)
        complain(usual.toStdString() + " may have changes of yours, so it stays as it is");
}

Result<Done> FoundFile::save(const QString &scenario) const
{
    const QByteArray bytes = scenario.toUtf8();
    const auto saved =
        saveOrStream(m_name, m_isNamed ? bytes : bytes + checksumLineFor(bytes, "#"));
    return saved ? saved : cannotWriteRun(m_name, whyUnsaved(saved));
}

Error cannotWriteRun(const QString &name, const QString &why)
{
    return fileError(
        QStringLiteral("the run cannot be written to %1: %2; choose another file with --out")
            .arg(name, why));
}

} // namespace flotilla
