#pragma once

#include <QList>
#include <QString>

namespace flotilla {

/// A text that the search finds.
struct Article {
    enum class Kind { Answer, Lesson, Command, Section };

    Kind kind = Kind::Command;
    QString title;         ///< in the user's language
    QString keywords = {}; ///< further words for the title
    QString body = {};     ///< searched, but not shown
    QString file = {};     ///< of a section: the name of its page, such as "scenario"
    QString summary = {};  ///< of an answer: its text; of a section: the title of its page
    bool hasRun = false;   ///< of an answer: there is something to show
};

/// Returns the answers that come with the program, in the order of their page.
[[nodiscard]] QList<Article> builtInAnswers();
/// Returns the answers in the user's folder, as they are now.
[[nodiscard]] QList<Article> userAnswers();
[[nodiscard]] QList<Article> lessonArticles();
[[nodiscard]] QList<Article> manualSections();

} // namespace flotilla
