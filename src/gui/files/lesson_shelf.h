#pragma once

#include <QList>
#include <QString>

#include <cstddef>

namespace flotilla {

struct Telling;

/// A lesson that the program brings.
struct ShelfLesson {
    QString file;
    QString title; ///< in the user's language
};

/// What a lesson's file says, in the user's language where it is one of the program's own.
[[nodiscard]] QString lessonText(const QString &text);

/// All of them, in the order in which they are best read.
[[nodiscard]] QList<ShelfLesson> shelfLessons();
[[nodiscard]] bool isOnShelf(const QString &file);
/// The file of the one after it; "": it is the last, or none of these.
[[nodiscard]] QString lessonAfter(const QString &file);

// How far the user has come is kept in the settings.
[[nodiscard]] bool isLessonDone(const QString &file);
/// The page, from 1, to go on from.
[[nodiscard]] std::size_t lessonPage(const QString &file);
void keepProgress(const Telling &telling);

/// Keeps which lesson is open. file: "" or a file that is no lesson: none is.
void noteOpenLesson(const QString &file);
/// Returns the lesson that was open last and has not been read to its end; "": none, or something else was open.
[[nodiscard]] QString openLesson();

/// True if the lesson runs on real etcd members. It always begins at its first page.
[[nodiscard]] bool isEtcdLesson(const QString &file);
/// Returns the recording that a lesson explains; "" if it has servers of its own.
[[nodiscard]] QString recordingOfLesson(const QString &file);

} // namespace flotilla
