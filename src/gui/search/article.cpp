#include "gui/search/article.h"

#include "formats/input/text_input.h"
#include "formats/scenario/lexer_tidy.h"
#include "gui/files/lesson_shelf.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <variant>
#include <vector>

namespace flotilla {

namespace {

constexpr QLatin1StringView kBuiltInAnswersFolder(":/flotilla/answers");

QString userAnswersFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
           + QStringLiteral("/answers");
}

/// Only this many bytes at the start of a file are searched.
constexpr qint64 kMostArticleBytes = 256'000;

QStringList readArticleLines(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const QByteArray bytes = TextInput().decode(file.read(kMostArticleBytes));
    return QString::fromUtf8(bytes).split(QLatin1Char(detectLineEndingChar(bytes)));
}

/// Returns the text of a `title` or `say` line, or "" if the line is malformed.
QString titleOrSayText(const QString &line)
{
    for (const auto split : {splitLine, splitAsMeant}) {
        const auto read = split(line);
        const auto *words = std::get_if<std::vector<Word>>(&read);
        if (words != nullptr && words->size() == 2 && words->back().isText())
            return words->back().values.front().text;
    }
    return {};
}

/// Builds an article from the `title` and `say` lines and the comments of a scenario file. The file
/// is not fully parsed, so an invalid file gets an article too. Its error appears when the user
/// opens it.
Article scenarioArticle(Article::Kind kind, const QString &file)
{
    Article article{.kind = kind, .title = QFileInfo(file).completeBaseName(), .file = file};
    for (const QString &untrimmed : readArticleLines(file)) {
        const QString line = untrimmed.trimmed();
        const QString verb = line.section(u' ', 0, 0).toLower();
        if (line.startsWith(u'#')) {
            article.keywords += line + u'\n';
            continue;
        }
        const QString written =
            verb == u"title" || verb == u"say" ? titleOrSayText(line) : QString();
        const QString shown = lessonText(written);
        if (written.isEmpty()) {
            article.hasRun = article.hasRun || (!verb.isEmpty() && verb != u"cluster");
        } else if (verb == u"title") {
            article.title = shown;
            article.keywords += shown == written ? QString() : written + u'\n';
        } else {
            article.body += (shown == written ? shown : shown + u'\n' + written) + u'\n';
            if (article.summary.isEmpty())
                article.summary = shown;
        }
    }
    return article;
}

QList<Article> answersIn(const QString &folder)
{
    QStringList files;
    for (QDirIterator each(folder, {QStringLiteral("*.flotilla")}, QDir::Files,
                           QDirIterator::Subdirectories);
         each.hasNext();)
        files.append(each.next());
    files.sort();
    QList<Article> answers;
    for (const QString &file : files)
        answers.append(scenarioArticle(Article::Kind::Answer, file));
    return answers;
}

} // namespace

QList<Article> builtInAnswers()
{
    return answersIn(kBuiltInAnswersFolder);
}

QList<Article> userAnswers()
{
    return answersIn(userAnswersFolder());
}

bool isAnswerFile(const QString &file)
{
    return file.startsWith(kBuiltInAnswersFolder) || file.startsWith(userAnswersFolder() + u'/');
}

QList<Article> lessonArticles()
{
    QList<Article> lessons;
    for (const ShelfLesson &lesson : shelfLessons())
        lessons.append(scenarioArticle(Article::Kind::Lesson, lesson.file));
    return lessons;
}

QList<Article> manualSections()
{
    static const QRegularExpression heading(QStringLiteral("^#+ "));
    static const QRegularExpression markup(QStringLiteral(R"(\]\([^)]*\)|</?kbd>|[\[`])"));
    QList<Article> sections;
    const QDir folder(QStringLiteral(":/flotilla/docs"));
    for (const QFileInfo &page : folder.entryInfoList({QStringLiteral("*.md")})) {
        QString pageTitle;
        bool isInCode = false;
        for (QString line : readArticleLines(page.filePath())) {
            isInCode = isInCode != line.trimmed().startsWith(u"```");
            line.remove(markup);
            if (!isInCode && line.contains(heading)) {
                const QString title = line.remove(heading).trimmed();
                if (pageTitle.isEmpty())
                    pageTitle = title;
                sections.append({.kind = Article::Kind::Section,
                                 .title = title,
                                 .body = pageTitle,
                                 .file = page.completeBaseName(),
                                 .summary = pageTitle});
            } else if (!pageTitle.isEmpty()) {
                sections.back().body += u'\n' + line;
            }
        }
    }
    return sections;
}

} // namespace flotilla
