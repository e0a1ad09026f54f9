#include "formats/input/input_file.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

namespace flotilla {

bool belongsToDatabase(const QString &fileName)
{
    static const QRegularExpression companion(QStringLiteral("-(?:wal|shm|journal)$"));
    const QString database = QFileInfo(fileName).canonicalFilePath().remove(companion);
    // On a network share there is no -shm file. A run's journal has a -mark file too.
    return !database.isEmpty()
           && (QFileInfo::exists(database + QStringLiteral("-shm"))
               || (database.endsWith(u".db")
                   && QFileInfo::exists(database + QStringLiteral("-mark"))));
}

bool InputFile::open(OpenMode mode)
{
    if (!belongsToDatabase(fileName()))
        return QFile::open(mode);
    setErrorString(QCoreApplication::translate("FileKind", "it belongs to an SQLite database"));
    return false;
}

} // namespace flotilla
