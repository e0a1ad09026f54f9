#pragma once

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace flotilla::test {

inline constexpr const char *kLaptopScreen =
    R"({"screens": [{"name": "laptop", "width": 1366, "height": 768}]})";

/// Gives the offscreen platform these screens. To be called from a test's initMain().
inline void useScreens(const char *json)
{
    static const QTemporaryDir folder(QDir::current().filePath(QStringLiteral("screens")));
    QFile file(folder.filePath(QStringLiteral("screens.json")));
    // Relative, since the platform's arguments cannot hold the colon of a drive.
    if (file.open(QIODevice::WriteOnly) && file.write(json) > 0)
        qputenv("QT_QPA_PLATFORM",
                "offscreen:configfile=" + QDir().relativeFilePath(file.fileName()).toLocal8Bit());
}

} // namespace flotilla::test
