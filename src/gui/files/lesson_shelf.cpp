#include "gui/files/lesson_shelf.h"

#include "formats/scenario/lexer.h"
#include "gui/base/keyboard.h"
#include "gui/input/key_texts.h"
#include "practice/progress.h"
#include "session/player/lesson_state.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

#include <algorithm>

namespace flotilla {

namespace {

constexpr QLatin1StringView kShelfFolder(":/flotilla/lessons");

QStringList lessonFiles()
{
    QStringList files;
    for (const char *part : {"", "/recorded", "/etcd", "/production"})
        for (const QFileInfo &file : QDir(QString(kShelfFolder) + QLatin1StringView(part))
                                         .entryInfoList(QDir::Files, QDir::Name))
            if (file.suffix() == u"flotilla")
                files.append(file.filePath());
    return files;
}

/// Found without reading the whole scenario: the window has ten of them at its start.
QString titleIn(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    while (!file.atEnd()) {
        const QString line = QString::fromUtf8(file.readLine()).trimmed();
        if (!line.startsWith(QStringLiteral("title ")))
            continue;
        const auto split = splitLine(line);
        const auto *words = std::get_if<std::vector<Word>>(&split);
        return words && words->size() == 2 ? (*words)[1].values[0].text : QString();
    }
    return {};
}

bool needsEtcd(const QString &file)
{
    return file.contains(u"/etcd/");
}

QString groupOf(const QString &file)
{
    if (needsEtcd(file))
        return QCoreApplication::translate("LessonShelf", "Needs etcd installed");
    const QString part = file.section(u'/', -2, -2);
    if (part == u"production")
        return QCoreApplication::translate("LessonShelf", "When it went wrong in production");
    return part == u"lessons" ? QString()
                              : QCoreApplication::translate("LessonShelf", "Other Rafts");
}

QString lessonKey(const QString &file, QStringView what)
{
    return QStringLiteral("lessons/%1/%2").arg(QFileInfo(file).completeBaseName(), what);
}

constexpr QLatin1StringView kOpenLessonKey("lessons/open");

} // namespace

QString lessonText(const QString &text)
{
    if (text.isEmpty())
        return text;
    QString said = withKeys(QCoreApplication::translate("Lesson", text.toUtf8().constData()));
    if (isTouchInUse()) {
        said.replace(QCoreApplication::translate("LessonShelf", "right-click"),
                     QCoreApplication::translate("LessonShelf", "long-press"));
        said.replace(QCoreApplication::translate("LessonShelf", "Right-click"),
                     QCoreApplication::translate("LessonShelf", "Long-press"));
    }
    return said;
}

QString lessonTitle(const QString &title)
{
    return QCoreApplication::translate("Lesson", title.toUtf8().constData());
}

QList<ShelfLesson> shelfLessons()
{
    QList<ShelfLesson> all;
    for (const QString &file : lessonFiles())
        all.append({file, lessonTitle(titleIn(file)), groupOf(file),
                    QFileInfo(file).fileName().left(2).toInt(), needsEtcd(file)});
    return all;
}

bool isOnShelf(const QString &file)
{
    return file.startsWith(kShelfFolder);
}

QString lessonAfter(const QString &file)
{
    QStringList files = lessonFiles();
    if (!needsEtcd(file)) // these need a program that the reader may not have
        files.removeIf(needsEtcd);
    return files.contains(file) ? files.value(files.indexOf(file) + 1) : QString();
}

bool isLessonDone(const QString &file)
{
    return progress::of(lessonKey(file, u"done")) > 0;
}

std::size_t lessonPage(const QString &file)
{
    return std::max<std::size_t>(1, QSettings().value(lessonKey(file, u"page")).toUInt());
}

void keepProgress(const LessonState &telling, bool canResume)
{
    if (!isOnShelf(telling.file))
        return;
    const bool isRead = telling.isOver && telling.trouble.isEmpty();
    if (isRead)
        progress::improve(lessonKey(telling.file, u"done"), 1);
    QSettings().setValue(lessonKey(telling.file, u"page"),
                         isRead || !canResume ? 1U : static_cast<unsigned>(telling.pages.size()));
}

void noteOpenLesson(const QString &file)
{
    QSettings().setValue(kOpenLessonKey, isOnShelf(file) ? file : QString());
}

QString openLesson()
{
    const QString file = QSettings().value(kOpenLessonKey).toString();
    return isOnShelf(file) && lessonPage(file) > 1 ? file : QString();
}

} // namespace flotilla
