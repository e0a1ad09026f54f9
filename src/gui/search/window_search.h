#pragma once

#include "gui/input/commands.h"
#include "gui/search/article_index.h"

#include <QList>
#include <QString>

namespace flotilla {

/// One row in the list of search results.
struct SearchRow {
    Article article;
    /// The command to trigger. Its action is null unless the article is a command or a lesson.
    ListedCommand command = {};
    /// True if the row is a command that was found by its name or its menu's name, without the
    /// full-text index.
    bool isByName = false;
    /// True if the query is an instruction to run this command, such as "crash S2".
    bool isOrdered = false;
};

/// Searches answers, lessons, commands, options and the manual with one query.
class WindowSearch {
public:
    WindowSearch();

    /// Rebuilds the index with the window's current `commands`, and reads the user's answers again.
    void update(const QList<ListedCommand> &commands);
    /// Returns the results for `query`, best first. An empty query returns all answers and
    /// commands. If `query` is an instruction such as "crash S2", the matching command comes first.
    /// `serverNames` are the names that such an instruction may use.
    [[nodiscard]] QList<SearchRow> find(const QString &query,
                                        const QStringList &serverNames = {}) const;

private:
    [[nodiscard]] QList<SearchRow> fuzzyMatchCommands(const QString &query) const;

    ArticleIndex m_builtInIndex;
    /// The built-in articles, then the user's answers, then the commands in the order of
    /// m_commands.
    ArticleIndex m_fullIndex;
    QList<ListedCommand> m_commands;
};

} // namespace flotilla
