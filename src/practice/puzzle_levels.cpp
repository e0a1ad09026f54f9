#include "formats/scenario/parser.h"
#include "model/text/phrases.h"
#include "practice/puzzle.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <array>
#include <string>
#include <utility>

namespace flotilla::practice {

namespace {

/// Lists the built-in levels, filling in only `id`, `file` and `group`. The files are named
/// NUMBER-ID.flotilla.
std::vector<PuzzleLevel> levelFiles()
{
    const std::array<std::pair<const char *, std::string>, 3> groups{
        {{"elections", phrase("Puzzle", "Elections")},
         {"logs", phrase("Puzzle", "Logs")},
         {"broken", phrase("Puzzle", "One rule off")}}};
    std::vector<PuzzleLevel> levels;
    for (const auto &[folder, heading] : groups) {
        const QDir files(QStringLiteral(":/flotilla/puzzles/") + QLatin1StringView(folder));
        for (const QFileInfo &file : files.entryInfoList(QDir::Files, QDir::Name))
            levels.push_back({file.completeBaseName().section(u'-', 1),
                              file.filePath(),
                              QString::fromStdString(heading),
                              {},
                              {}});
    }
    return levels;
}

Result<Puzzle> loadLevel(const PuzzleLevel &level)
{
    const auto script = loadScript(level.file);
    auto puzzle = script ? puzzleOf(*script) : script.error();
    if (!puzzle)
        return puzzle;
    puzzle->id = level.id;
    for (QString *text : {&puzzle->title, &puzzle->text, &puzzle->textWhenSolved})
        *text = QCoreApplication::translate("Lesson", text->toUtf8().constData());
    return puzzle;
}

} // namespace

std::vector<PuzzleLevel> builtInPuzzleLevels()
{
    std::vector<PuzzleLevel> levels = levelFiles();
    for (PuzzleLevel &level : levels)
        if (const auto puzzle = loadLevel(level)) {
            level.title = puzzle->title;
            level.text = puzzle->text;
            level.par = puzzle->par.value_or(0);
        }
    return levels;
}

Result<Puzzle> builtInPuzzle(const QString &id)
{
    for (const PuzzleLevel &level : levelFiles())
        if (level.id == id)
            return loadLevel(level);
    return Error{phrase("Puzzle", "There is no puzzle “%1”. Choose one from the list of puzzles.")
                     .arg(id.toStdString()),
                 Fault::BadInput};
}

} // namespace flotilla::practice
