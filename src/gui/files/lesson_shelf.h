#pragma once

#include <QList>
#include <QString>

#include <cstddef>

namespace flotilla {

struct LessonState;

/// A lesson that the program brings.
struct ShelfLesson {
    QString file;
    QString title; ///< in the user's language
    QString group; ///< likewise; "" for the first lessons
    int number = 0; ///< in links and in the list; the list has another order
    bool needsEtcd = false;
};

/// What a lesson's file says, in the user's language where it is one of the program's own, and with the
/// user's keys.
[[nodiscard]] QString lessonText(const QString &text);
/// Returns the translation of the lesson title `title`, or `title` itself if there is none. Unlike
/// lessonText(), it does not replace placeholders for keys.
[[nodiscard]] QString lessonTitle(const QString &title);

/// All of them, in the order in which they are best read.
[[nodiscard]] QList<ShelfLesson> shelfLessons();
[[nodiscard]] bool isOnShelf(const QString &file);
/// The file of the one after it; "": it is the last, or none of these.
[[nodiscard]] QString lessonAfter(const QString &file);

// That a lesson was read is part of the progress. The page is kept in the settings.
[[nodiscard]] bool isLessonDone(const QString &file);
/// The page, from 1, to go on from.
[[nodiscard]] std::size_t lessonPage(const QString &file);
/// canResume: false if the lesson is to begin at its first page next time.
void keepProgress(const LessonState &telling, bool canResume = true);

/// Keeps which lesson is open. file: "" or a file that is no lesson: none is.
void noteOpenLesson(const QString &file);
/// Returns the lesson that was open last and has not been read to its end; "": none, or something else was open.
[[nodiscard]] QString openLesson();

} // namespace flotilla
