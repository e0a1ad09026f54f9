#include "gui/search/window_search.h"

#include "gui/input/command_table.h"
#include "gui/search/fuzzy.h"
#include "gui/search/orders.h"

#include <QAction>

#include <algorithm>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

/// True if each word of `query` is a prefix of some word in `name`.
bool matchesWordPrefixes(const QStringList &query, const QString &name)
{
    const QStringList words = Vocabulary::wordsOf(name);
    return std::ranges::all_of(query, [&words](const QString &begin) {
        return std::ranges::any_of(
            words, [&begin](const QString &word) { return word.startsWith(begin); });
    });
}

SearchRow searchRowOfCommand(const ListedCommand &command)
{
    return {{.title = Commands::nameOf(command.action), .body = command.action->statusTip()},
            command,
            true};
}

/// Moves the best answer to the front of `rows`, with two exceptions. The answer stays behind a
/// section of the manual that ranks higher. It also stays where it is if the first row is a command
/// that was matched by name. The second exception does not apply if that command shows an option or
/// a Raft rule in a panel (`isSwitch`) and the answer's title or keywords contain `query`,
/// unless `query` is the command's whole name of several words. One word is more likely a question.
void putBestAnswerFirst(QList<SearchRow> &rows, const QString &query)
{
    const auto best = std::ranges::find_if(
        rows, [](const SearchRow &row) { return row.command.action == nullptr; });
    if (best == rows.end() || best->article.kind != Article::Kind::Answer)
        return;
    const QString questions = best->article.title + best->article.keywords;
    const QString &name = rows.front().article.title;
    const bool isExactName =
        name.contains(u' ') && name.compare(query.trimmed(), Qt::CaseInsensitive) == 0;
    if (!rows.front().isByName
        || (rows.front().command.isSwitch && !isExactName
            && questions.contains(query.trimmed(), Qt::CaseInsensitive)))
        std::rotate(rows.begin(), best, best + 1);
}

} // namespace

WindowSearch::WindowSearch()
{
    QList<Article> sections = manualSections();
    // Skip the manual's copies of the answers, which are indexed as separate articles.
    sections.removeIf([](const Article &section) {
        return section.file == u"answers" && section.title.endsWith(u'?');
    });
    m_builtInIndex.add(builtInAnswers() + lessonArticles() + sections);
}

void WindowSearch::update(const QList<ListedCommand> &commands)
{
    m_commands = commands;
    m_fullIndex = m_builtInIndex;
    m_fullIndex.add(userAnswers());
    for (const ListedCommand &command : commands)
        m_fullIndex.add({searchRowOfCommand(command).article});
}

/// Returns the commands that fuzzily match `query`, best first. A disabled command ranks below
/// enabled commands that match about as well.
QList<SearchRow> WindowSearch::fuzzyMatchCommands(const QString &query) const
{
    std::vector<std::pair<int, SearchRow>> fitting;
    for (const ListedCommand &command : m_commands) {
        const QString name = Commands::nameOf(command.action);
        auto score = fuzzyScore(query, name);
        if (!score) {
            score = fuzzyScore(query, command.menu + u' ' + name);
            if (score)
                *score -= 100; // Favour the commands that match by name alone.
        }
        if (score)
            fitting.emplace_back(*score - (command.action->isEnabled() ? 0 : 40),
                                 searchRowOfCommand(command));
    }
    std::ranges::stable_sort(fitting, std::greater(), &std::pair<int, SearchRow>::first);
    QList<SearchRow> found;
    for (const auto &[score, result] : fitting)
        found.append(result);
    return found;
}

/// Lists the results for a non-blank `query` in four groups:
/// 1. Commands that `query` asks to run, as "crash S2" does; see isOrderFor() and
///    asksToShare().
/// 2. Fuzzily matching commands, if each word of `query` is a prefix of a word in their name.
/// 3. Matches from the full-text index.
/// 4. The remaining commands that match fuzzily.
/// If the first group is empty, putBestAnswerFirst() may then move one answer to the front.
QList<SearchRow> WindowSearch::find(const QString &query, const QStringList &serverNames) const
{
    const QList<Article> &articles = m_fullIndex.articles();
    const QList<SearchRow> fitting = fuzzyMatchCommands(query);
    QList<SearchRow> found;
    if (query.trimmed().isEmpty()) {
        for (const Article &article : articles)
            if (article.kind == Article::Kind::Answer)
                found.append({article});
        return found + fitting;
    }
    const auto take = [&found](const SearchRow &result) {
        const auto isSame = [&result](const SearchRow &other) {
            return other.command.action == result.command.action;
        };
        if (result.command.action == nullptr || std::ranges::none_of(found, isSame))
            found.append(result);
    };
    for (const ListedCommand &command : m_commands)
        if (isOrderFor(*command.action, query, serverNames, m_fullIndex.vocabulary()))
            take({searchRowOfCommand(command).article, command, true, true});
    if (asksToShare(query, m_fullIndex.vocabulary()))
        for (const CommandId id : {CommandId::ExportSlides, CommandId::CopyLink,
                                   CommandId::ExportFilm, CommandId::ExportPicture})
            for (const ListedCommand &command : m_commands)
                if (const CommandSpec *spec = commandNamed(command.action->objectName());
                    spec != nullptr && spec->command == id)
                    take(searchRowOfCommand(command));
    const bool isOrder = !found.isEmpty();
    const QStringList words = Vocabulary::wordsOf(query);
    for (const SearchRow &result : fitting)
        if (matchesWordPrefixes(words, result.article.title))
            take(result);
    const qsizetype firstCommand = articles.size() - m_commands.size();
    for (const auto &[at, score] : m_fullIndex.find(query)) {
        const Article &article = articles[at];
        if (at >= firstCommand) {
            take({article, m_commands[at - firstCommand]});
        } else if (article.kind != Article::Kind::Lesson) {
            take({article});
        } else {
            for (const ListedCommand &command : m_commands)
                if (command.action->data() == article.file)
                    take({searchRowOfCommand(command).article, command});
        }
    }
    for (const SearchRow &result : fitting)
        take(result);
    if (!isOrder)
        putBestAnswerFirst(found, query);
    return found;
}

} // namespace flotilla
