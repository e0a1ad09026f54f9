#pragma once

#include "practice/kept_work.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>

namespace flotilla::test {

/// Deletes the progress and the answers of earlier tests, also those that are only in memory.
inline void forgetWork()
{
    QStandardPaths::setTestModeEnabled(true);
    QFile::remove(KeptWork::folder()); // a test may have put a file in the folder's place
    KeptWork::instance().store();
    QDir(KeptWork::folder()).removeRecursively();
}

/// Makes the folder of the work unwritable, also for root. Removing that file undoes it.
[[nodiscard]] inline bool blockWork()
{
    forgetWork();
    return QDir().mkpath(QFileInfo(KeptWork::folder()).path())
           && QFile(KeptWork::folder()).open(QIODevice::WriteOnly);
}

} // namespace flotilla::test
