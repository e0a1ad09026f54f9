#include "core/hash.h"
#include "formats/input/file_kind.h"
#include "formats/input/input_file.h"
#include "formats/input/text_input.h"
#include "formats/scenario/lexer_tidy.h"
#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"
#include "formats/situation/situation_text.h"
#include "practice/assigned_logs.h"
#include "practice/assignment.h"
#include "practice/own_situation.h"

#include <QCoreApplication>
#include <QFile>

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla::practice {

namespace {

constexpr int kMostTaskPoints = 1000;
/// The maximum number of decisions in a role-play run.
constexpr std::size_t kMostRolePlayTasks = 10;

Error assignmentError(const QString &where, const QString &why)
{
    return {QStringLiteral("%1: %2").arg(where, why).toStdString(), Fault::BadInput};
}

std::uint64_t hashOfSituation(const situation::Situation &logs, situation::EntryKey entry)
{
    constexpr std::uint32_t kNotGiven = ~0U;
    std::uint64_t hash = hashOf(entry.index, entry.term);
    for (const situation::Row &row : logs.rows) {
        hash = hashOf(hash, hashOf(std::string_view(row.name)), row.term.value_or(kNotGiven),
                      row.votedFor ? row.votedFor->value : kNotGiven,
                      row.commitIndex.value_or(kNotGiven), row.leads, row.isCrashed);
        for (const situation::Cell &cell : row.log)
            hash = hashOf(hash, cell.term, hashOf(std::string_view(cell.command)));
    }
    return hash;
}

/// The parsed arguments of a line that adds tasks. `name` is the first word after the command, or
/// empty if that word is an option or a quoted text.
struct TaskLine {
    QString name;
    QString text;
    int points = 1;
    std::optional<std::size_t> count;
    Grade grade = Grade::Medium;
    std::optional<std::uint64_t> seed;
    situation::EntryKey entry;
};

/// Parses an assignment file line by line. The functions that handle a line return an error
/// message, or "" on success.
class AssignmentReader {
    Q_DECLARE_TR_FUNCTIONS(AssignmentReader)

public:
    AssignmentReader(QString fileName, QStringList lines)
        : m_fileName(std::move(fileName)), m_lines(std::move(lines))
    {
    }

    [[nodiscard]] Result<Assignment> read()
    {
        while (m_nextLineIndex < m_lines.size()) {
            const QString where = m_fileName + u':' + QString::number(m_nextLineIndex + 1);
            const QString why = readLine(m_lines[m_nextLineIndex++].trimmed());
            // Some commands read further lines, up to `end`. An error in those lines may already
            // start with the file name and line number.
            if (why.startsWith(m_fileName + u':'))
                return Error{why.toStdString(), Fault::BadInput};
            if (!why.isEmpty())
                return assignmentError(where, why);
        }
        if (m_assignment.tasks.empty())
            return assignmentError(m_fileName, tr("the assignment has no task; add a line "
                                                  "such as: questions electable count=3"));
        return std::move(m_assignment);
    }

private:
    [[nodiscard]] static QString unknownWordError(const QString &word, const QStringList &known)
    {
        const QString nearest = nearestWord(word, known);
        return nearest.isEmpty()
                   ? tr("unknown word \"%1\"; use one of: %2").arg(word, known.join(u", "))
                   : tr("unknown word \"%1\"; did you mean \"%2\"?").arg(word, nearest);
    }

    template <typename Value>
    [[nodiscard]] static QString errorTextOf(const Result<Value> &failed)
    {
        return QString::fromStdString(failed.error().message);
    }

    [[nodiscard]] QString readLine(const QString &line)
    {
        const auto split = splitAsMeant(line);
        if (const auto *complaint = std::get_if<Complaint>(&split))
            return complaint->text;
        const auto &words = std::get<std::vector<Word>>(split);
        if (words.empty())
            return {};
        const QString command = words.front().raw.toLower();
        m_arguments.assign(words.begin() + 1, words.end());
        if ((command == u"assignment") != m_assignment.title.isEmpty())
            return tr("an assignment begins with one line such as: assignment \"Week 3\"");
        if (command == u"assignment")
            return readTitle();
        if (command == u"seed")
            return readSeed();
        if (command == u"hints")
            return readHints();
        if (command == u"questions" || command == u"question")
            return readTasks("count=3 grade=easy seed=7", &AssignmentReader::addQuestions);
        if (command == u"situation")
            return readTasks("\"TEXT\" entry=2/3", &AssignmentReader::addSituation);
        if (command == u"role")
            return readTasks("count=3 seed=7", &AssignmentReader::addRolePlayTasks);
        if (command == u"lesson")
            return readTasks("", &AssignmentReader::addLesson);
        if (command == u"puzzle")
            return readTasks("", &AssignmentReader::addPuzzle);
        return unknownWordError(
            words.front().raw,
            QStringLiteral("questions situation puzzle lesson role hints seed").split(u' '));
    }

    [[nodiscard]] QString readTitle()
    {
        if (m_arguments.size() == 1 && m_arguments.front().isText())
            m_assignment.title = m_arguments.front().values.front().text.simplified();
        return m_assignment.title.isEmpty()
                   ? tr("write the title in quotes, such as: assignment \"Week 3\"")
                   : QString();
    }

    [[nodiscard]] QString readSeed()
    {
        bool isNumber = false;
        m_assignment.seed =
            m_arguments.size() == 1 ? m_arguments.front().raw.toULongLong(&isNumber) : 0;
        return isNumber ? QString() : tr("write one whole number, such as: seed 2027");
    }

    [[nodiscard]] QString readHints()
    {
        // The words are in the order of the enumerators of HintPolicy.
        const QStringList ways = QStringLiteral("cost free off").split(u' ');
        const qsizetype way =
            m_arguments.size() == 1 ? ways.indexOf(m_arguments.front().raw.toLower()) : -1;
        if (way < 0)
            return tr("write hints cost, hints free or hints off");
        m_assignment.hints = static_cast<HintPolicy>(way);
        return {};
    }

    /// Parses the arguments of a task line into m_taskLine, and then calls `addTasks`. `options`
    /// has an example of each option that the line allows, apart from `points`.
    [[nodiscard]] QString readTasks(const char *options, QString (AssignmentReader::*addTasks)())
    {
        const QString possible =
            u' ' + QStringLiteral("%1 points=2").arg(QLatin1StringView(options)).trimmed();
        m_taskLine = {};
        for (const Word &word : m_arguments) {
            if (word.isPlain() && &word == &m_arguments.front()) {
                m_taskLine.name = word.raw.toLower();
            } else if (word.isText() && m_taskLine.text.isEmpty() && possible.contains(u'"')) {
                m_taskLine.text = word.values.front().text;
            } else if (!word.option || !possible.contains(u' ' + word.key.toLower() + u'=')) {
                return tr("\"%1\" is not possible here; write options such as %2")
                    .arg(word.raw, possible.trimmed());
            } else if (QString why = readOption(word); !why.isEmpty()) {
                return why;
            }
        }
        return (this->*addTasks)();
    }

    [[nodiscard]] QString readOption(const Word &word)
    {
        const QString key = word.key.toLower();
        const QString value = word.values.size() == 1 ? word.values.front().text : QString();
        bool isNumber = false;
        const std::uint64_t number = value.toULongLong(&isNumber);
        if (key == u"count") {
            if (number == 0 || number > kMostTasks)
                return tr("count must be a whole number from 1 to %1").arg(kMostTasks);
            m_taskLine.count = static_cast<std::size_t>(number);
        } else if (key == u"points") {
            if (!isNumber || number > kMostTaskPoints)
                return tr("points must be a whole number from 0 to %1").arg(kMostTaskPoints);
            m_taskLine.points = static_cast<int>(number);
        } else if (key == u"seed") {
            if (!isNumber)
                return tr("write one whole number, such as: seed=7");
            m_taskLine.seed = number;
        } else if (key == u"entry") {
            m_taskLine.entry = {value.section(u'/', 0, 0).toUInt(),
                                value.section(u'/', 1).toUInt()};
        } else if (const std::optional<Grade> grade = difficultyFromId(value.toLower())) {
            m_taskLine.grade = *grade;
        } else {
            return tr("grade must be easy, medium or hard");
        }
        return {};
    }

    /// Consumes the lines up to `end`, and returns them without that line. The result is padded at
    /// the front with empty lines, so that its line numbers match those of the file. Fails with
    /// `missingEndError` if there is no `end`.
    [[nodiscard]] Result<QString> readBlock(const QString &missingEndError)
    {
        QString block(m_nextLineIndex, u'\n');
        while (m_nextLineIndex < m_lines.size()) {
            const QString &line = m_lines[m_nextLineIndex++];
            if (line.section(u'#', 0, 0).trimmed().toLower() == u"end")
                return block;
            block += line + u'\n';
        }
        return Error{missingEndError.toStdString(), Fault::BadInput};
    }

    /// Makes a lesson or a puzzle from `block` with the function `make`. ScriptOrigin::Stored gives
    /// the reading of releases up to 0.14.0.
    template <typename Make>
    [[nodiscard]] auto readScriptBlock(const QString &block, ScriptOrigin origin,
                                       const Make &make) const -> decltype(make(Script()))
    {
        auto script = parseScript(m_fileName, block.toUtf8(), {}, origin);
        if (!script)
            return script.error();
        return make(*std::move(script));
    }

    /// Notes that the lesson or puzzle in `line` plays only in its earlier reading.
    void noteErrorWhenPlayedAlone(const Error &error, qsizetype line)
    {
        const QString why = QString::fromStdString(error.message);
        if (!m_assignment.errorWhenPlayedAlone)
            m_assignment.errorWhenPlayedAlone =
                why.startsWith(m_fileName + u':')
                    ? Error{error.message, Fault::BadInput}
                    : assignmentError(m_fileName + u':' + QString::number(line), why);
    }

    [[nodiscard]] QString addQuestions()
    {
        if (m_taskLine.name.isEmpty())
            return tr("name a kind, such as: questions electable count=3 grade=easy");
        if (!questionKindIds().contains(m_taskLine.name))
            return unknownWordError(m_taskLine.name, questionKindIds());
        return appendTasks(m_taskLine.count.value_or(1), [&](std::size_t place) {
            return QuestionTask{m_taskLine.name, m_taskLine.grade,
                                m_taskLine.seed ? *m_taskLine.seed + place : 0,
                                m_taskLine.seed.has_value()};
        });
    }

    [[nodiscard]] QString addSituation()
    {
        if (m_taskLine.name.isEmpty())
            return tr("name what is asked: %1").arg(situationKindIds().join(u", "));
        if (!situationKindIds().contains(m_taskLine.name))
            return unknownWordError(m_taskLine.name, situationKindIds());
        if (m_taskLine.name != u"can-be-lost" && m_taskLine.entry != situation::EntryKey{})
            return tr("only can-be-lost asks about one entry; remove this option");
        const qsizetype line = m_nextLineIndex;
        const auto block = readBlock(tr("write the logs below this line, and then a line: end"));
        return block ? addTaskForEditions(*block, line) : errorTextOf(block);
    }

    /// Parses the logs in `block` with each parser in kLogParserEditions, and adds one task. The
    /// task comes from the first parser whose logs yield a question; if none does, the first error
    /// is returned. The older parsers are a fallback for files written for an earlier release.
    [[nodiscard]] QString addTaskForEditions(const QString &block, qsizetype line)
    {
        std::vector<SituationTask> made;
        QStringList refusals;
        m_assignment.situationTasksByEdition.resize(kLogParserEditions.size());
        for (std::size_t edition = 0; edition < kLogParserEditions.size(); ++edition) {
            const auto reading = readAssignedLogs(block, kLogParserEditions.at(edition));
            const auto task =
                reading ? situationTaskFor(reading->situation, made) : reading.error();
            if (!task) {
                refusals << errorTextOf(task);
                continue;
            }
            if (made.empty())
                addReadingWarnings(*reading, line, !refusals.isEmpty());
            else if (!std::ranges::contains(made, task->hash, &SituationTask::hash))
                addWarning(
                    line,
                    tr("An earlier version of Flotilla may have another reading: %1. Its hand-ins "
                       "are graded on that, as long as these lines stay as they are.")
                        .arg(logsAsOneLine(reading->situation)));
            m_assignment.situationTasksByEdition[edition][m_assignment.tasks.size()] =
                made.emplace_back(*task);
        }
        return made.empty() ? refusals.front()
                            : appendTasks(1, [&](std::size_t) { return made.front(); });
    }

    /// Returns the task for `logs`. Reuses a task from `known` if one has the same hash, which
    /// avoids analysing the same logs twice.
    [[nodiscard]] Result<SituationTask>
    situationTaskFor(const situation::Situation &logs,
                     const std::vector<SituationTask> &known) const
    {
        const std::uint64_t hash = hashOfSituation(logs, m_taskLine.entry);
        if (const auto same = std::ranges::find(known, hash, &SituationTask::hash);
            same != known.end())
            return *same;
        const auto question =
            makeSituationQuestion(logs, {m_taskLine.name, m_taskLine.text, m_taskLine.entry});
        if (!question)
            return question.error();
        return SituationTask{std::make_shared<const Question>(*question), hash};
    }

    [[nodiscard]] static QString logsAsOneLine(const situation::Situation &logs)
    {
        return textOf(logs).trimmed().replace(u'\n', QStringLiteral("; ")).simplified();
    }

    void addReadingWarnings(const situation::ParsedSituation &reading, qsizetype line,
                            bool isEarlierEdition)
    {
        QStringList words = reading.doubts;
        if (isEarlierEdition)
            words << tr("Only the reading of an earlier version of Flotilla fits.");
        if (!words.isEmpty())
            addWarning(line, tr("%1 Students get these logs: %2")
                                 .arg(words.join(u' '), logsAsOneLine(reading.situation)));
    }

    void addWarning(qsizetype line, const QString &text)
    {
        m_assignment.warnings
            << QStringLiteral("%1:%2: %3").arg(m_fileName, QString::number(line), text);
    }

    [[nodiscard]] QString addRolePlayTasks()
    {
        if (!m_taskLine.name.isEmpty() || m_taskLine.count > kMostRolePlayTasks)
            return tr("a run has %1 decisions; write for example: role count=5")
                .arg(kMostRolePlayTasks);
        return appendTasks(m_taskLine.count.value_or(kMostRolePlayTasks), [&](std::size_t place) {
            return RolePlayTask{place, m_taskLine.seed.value_or(0), m_taskLine.seed.has_value()};
        });
    }

    [[nodiscard]] QString addLesson()
    {
        if (!m_taskLine.name.isEmpty()) {
            const auto lesson = builtInAssignedLesson(m_taskLine.name.toInt());
            return lesson ? addPredictionTasks(*lesson) : errorTextOf(lesson);
        }
        const qsizetype line = m_nextLineIndex;
        const auto block = readBlock(tr("name a lesson by its number, or write your own below this "
                                        "line, and then a line: end"));
        if (!block)
            return errorTextOf(block);
        auto alone = readScriptBlock(*block, ScriptOrigin::Written, assignedLessonOf);
        const auto earlier = readScriptBlock(*block, ScriptOrigin::Stored, assignedLessonOf);
        if (!alone) {
            noteErrorWhenPlayedAlone(alone.error(), line);
            return earlier ? addPredictionTasks(*earlier) : errorTextOf(alone);
        }
        if (earlier && earlier->predictions.size() == alone->predictions.size()) {
            const auto lesson = placedLesson(*earlier);
            for (std::size_t place = 0; place < lesson->predictions.size(); ++place)
                m_assignment.earlierLessonTasks[m_assignment.tasks.size() + place] = {lesson,
                                                                                      place};
        }
        alone->distinguishFrom(earlier);
        return addPredictionTasks(*alone);
    }

    /// Returns `lesson` with the title and file name that it needs as the assignment's next task.
    [[nodiscard]] std::shared_ptr<const AssignedLesson> placedLesson(AssignedLesson lesson) const
    {
        if (lesson.title.isEmpty())
            lesson.title = m_assignment.title;
        // Give each lesson of the assignment a unique file name. Coursework::recordPrediction()
        // uses that name to find the task for a student's prediction.
        lesson.script.fileName = QStringLiteral("%1, %2").arg(
            m_assignment.title, QString::number(m_assignment.tasks.size() + 1));
        return std::make_shared<const AssignedLesson>(std::move(lesson));
    }

    [[nodiscard]] QString addPredictionTasks(const AssignedLesson &read)
    {
        const auto lesson = placedLesson(read);
        return appendTasks(lesson->predictions.size(), [&](std::size_t place) {
            return PredictionTask{lesson, place};
        });
    }

    [[nodiscard]] QString addPuzzle()
    {
        QStringList ids;
        for (const PuzzleLevel &level : builtInPuzzleLevels())
            ids << level.id;
        if (!m_taskLine.name.isEmpty() && !ids.contains(m_taskLine.name))
            return unknownWordError(m_taskLine.name, ids);
        // A puzzle has no clients, snapshots or changes of members. So if it plays in both
        // readings, the defaults make no difference, and it needs only one id.
        const auto own = [&]() -> Result<Puzzle> {
            const qsizetype line = m_nextLineIndex;
            const auto block = readBlock(tr("write your own level below this line, and then a "
                                            "line: end. Or name one puzzle: %1")
                                             .arg(ids.join(u", ")));
            if (!block)
                return block.error();
            auto alone = readScriptBlock(*block, ScriptOrigin::Written, puzzleOf);
            if (alone)
                return alone;
            noteErrorWhenPlayedAlone(alone.error(), line);
            auto earlier = readScriptBlock(*block, ScriptOrigin::Stored, puzzleOf);
            return earlier ? earlier : alone;
        };
        const auto puzzle = m_taskLine.name.isEmpty() ? own() : builtInPuzzle(m_taskLine.name);
        if (!puzzle)
            return errorTextOf(puzzle);
        return appendTasks(
            1, [&](std::size_t) { return PuzzleTask{std::make_shared<const Puzzle>(*puzzle)}; });
    }

    template <typename Make>
    [[nodiscard]] QString appendTasks(std::size_t count, const Make &taskAt)
    {
        if (count > kMostTasks - m_assignment.tasks.size())
            return tr("an assignment can have at most %1 tasks; split it").arg(kMostTasks);
        for (std::size_t place = 0; place < count; ++place)
            m_assignment.tasks.push_back({taskAt(place), m_taskLine.points});
        return {};
    }

    QString m_fileName;
    QStringList m_lines;
    qsizetype m_nextLineIndex = 0; ///< The next line to read, from 0.
    std::vector<Word> m_arguments; ///< The words of the current line after its command.
    TaskLine m_taskLine;
    Assignment m_assignment;
};

} // namespace

Result<Assignment> Assignment::read(const QString &fileName, const QByteArray &bytes)
{
    const KnownFile known = kindOf(bytes.left(kSniffedBytes));
    const auto text = decodeText(fileName, bytes);
    if (!known.name.isEmpty() && known.kind != FileType::Assignment && (text || known.hasSignature))
        return assignmentError(
            fileName, AssignmentReader::tr("this is %1, not an assignment. An assignment is "
                                           "a text file that begins with a line such as: "
                                           "assignment \"Week 3\"")
                          .arg(known.name));
    if (bytes.size() > kMostAssignmentBytes)
        return assignmentError(
            fileName, AssignmentReader::tr("the file is too large for an assignment, which can "
                                           "have at most %1 KiB")
                          .arg(kMostAssignmentBytes / 1024));
    if (!text)
        return text.error();
    const QLatin1Char lineEnd(detectLineEndingChar(text->toUtf8()));
    return AssignmentReader(fileName, text->split(lineEnd)).read();
}

Result<Assignment> Assignment::load(const QString &fileName)
{
    InputFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return assignmentError(fileName,
                               AssignmentReader::tr("the assignment cannot be read (%1); "
                                                    "check the file name and the permissions")
                                   .arg(file.errorString()));
    return read(fileName, file.read(kMostAssignmentBytes + 1));
}

} // namespace flotilla::practice
