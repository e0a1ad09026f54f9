#pragma once

#include "gui/commands.h"
#include "gui/search/article_index.h"

#include <QList>
#include <QString>

namespace flotilla {

/// One row of the search's result.
struct SearchRow {
    Article article;
    ListedCommand command = {}; ///< has an action if the article is a command or a lesson
    bool isByName = false;      ///< it is a command whose name has the typed words or letters
};

/// The search over answers, lessons, commands, options and the manual.
class WindowSearch {
public:
    WindowSearch();

    /// Takes the commands that the window has now, and reads the user's own answers again.
    void update(const QList<ListedCommand> &commands);
    /// Returns the best first. If nothing is typed, returns all answers and commands.
    [[nodiscard]] QList<SearchRow> find(const QString &query) const;

private:
    [[nodiscard]] QList<SearchRow> fuzzyMatchCommands(const QString &query) const;

    ArticleIndex m_builtInIndex;
    ArticleIndex m_fullIndex; ///< with the commands last, in their order
    QList<ListedCommand> m_commands;
};

} // namespace flotilla
