#pragma once

#include <QList>
#include <QString>

namespace flotilla {

/// An item that the search can find: an answer, a lesson, a command or a section of the manual.
struct Article {
    enum class Kind { Answer, Lesson, Command, Section };

    Kind kind = Kind::Command;
    QString title;         ///< The title that the search results show.
    QString keywords = {}; ///< Alternative wordings of the title, for the search.
    QString body = {};     ///< Further text that is searched.
    /// For an answer or a lesson, the path of its scenario file. For a section, the name of its
    /// page, such as "scenario".
    QString file = {};
    /// For an answer, the text to show. For a section, the title of its page.
    QString summary = {};
    /// True if the scenario seems to have a run to show, and not just text. A `cluster` line alone
    /// does not count as a run.
    bool hasRun = false;
};

/// Returns the built-in answers, sorted by the paths of their files.
[[nodiscard]] QList<Article> builtInAnswers();
/// Reads the answers that are currently in the user's own answers folder.
[[nodiscard]] QList<Article> userAnswers();
/// True if `file` is in the folder of the built-in answers, or in that of the user's own.
[[nodiscard]] bool isAnswerFile(const QString &file);
[[nodiscard]] QList<Article> lessonArticles();
[[nodiscard]] QList<Article> manualSections();

} // namespace flotilla
