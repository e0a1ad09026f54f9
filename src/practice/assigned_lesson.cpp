#include "practice/assigned_lesson.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>
#include <QDirIterator>

#include <algorithm>
#include <limits>
#include <utility>

namespace flotilla::practice {

namespace {

class AssignedLessonText {
    Q_DECLARE_TR_FUNCTIONS(AssignmentReader)
};

QString translatedLessonText(const QString &text)
{
    return QCoreApplication::translate("Lesson", text.toUtf8().constData());
}

/// Plays a lesson to its end on `engine`, and returns the final state with all pages. If the lesson
/// gives the reader a task, the task's `answer` line is played instead. Returns an error if the
/// lesson fails or does not end within kMostEvents events.
Result<LessonStatePtr> playLessonToEnd(const Script &script, PureEngine &engine)
{
    constexpr std::uint64_t kMostEvents = 2'000'000;
    if (const auto started = engine.start(); !started)
        return started.error();
    EngineBackend backend(engine);
    Runner runner(script, backend, std::numeric_limits<std::size_t>::max());
    std::uint64_t events = kMostEvents;
    for (std::size_t stop = 0; stop <= script.statements.size() && !runner.ending(); ++stop) {
        if (runner.lesson()->state()->waits == LessonState::Waits::Task)
            runner.help();
        if (const auto played = runner.advance(backend, Instant::never(), events); !played)
            return Error{played.error().message, Fault::BadInput};
    }
    const LessonStatePtr &state = runner.lesson()->state();
    if (!state->trouble.isEmpty())
        return inputError(state->trouble);
    if (!state->isOver)
        return inputError(
            AssignedLessonText::tr("the lesson does not come to its end; shorten it, and "
                                   "give each task an answer line"));
    return state;
}

Prediction predictionOf(const LessonState::Question &question, std::size_t page)
{
    Prediction prediction{page, translatedLessonText(question.text),
                          translatedLessonText(question.reason), question.options,
                          question.right.value_or(std::vector<std::size_t>())};
    if (question.options.isEmpty())
        prediction.options = {AssignedLessonText::tr("Yes"), AssignedLessonText::tr("No")};
    else if (!question.optionsAreServers)
        for (QString &option : prediction.options)
            option = translatedLessonText(option);
    return prediction;
}

} // namespace

QString Prediction::rightOptionsWords() const
{
    QStringList words;
    for (const std::size_t place : rightOptionIndexes)
        words << options[static_cast<qsizetype>(place)];
    return words.join(u" / ");
}

void AssignedLesson::distinguishFrom(const Result<AssignedLesson> &earlier)
{
    const auto right = &Prediction::rightOptionIndexes;
    if (!earlier || earlier->runHash != runHash
        || !std::ranges::equal(predictions, earlier->predictions, {}, right, right))
        identity += QStringLiteral("# as it plays alone\n");
}

Result<AssignedLesson> assignedLessonOf(Script script)
{
    if (!script.engine.name.isEmpty())
        return inputError(
            AssignedLessonText::tr("this lesson does not run on Flotilla's own servers, "
                                   "so it cannot be graded; choose another one"));
    PureEngine engine(script.setup);
    const auto state = playLessonToEnd(script, engine);
    if (!state)
        return state.error();
    AssignedLesson lesson{
        {}, translatedLessonText((*state)->title), std::move(script), {}, engine.runHash()};
    for (const Statement &statement : lesson.script.statements)
        lesson.identity += statement.text + u'\n';
    std::size_t number = 0;
    for (const LessonState::Page &page : (*state)->pages) {
        ++number;
        if (!page.question)
            continue;
        lesson.predictions.push_back(predictionOf(*page.question, number));
        if (lesson.predictions.back().rightOptionIndexes.empty())
            return inputError(
                AssignedLessonText::tr("no answer to \"%1\" is right; change the question")
                    .arg(page.question->text));
    }
    if (lesson.predictions.empty())
        return inputError(
            AssignedLessonText::tr("the lesson asks for no prediction; add an ask line"));
    return lesson;
}

Result<AssignedLesson> builtInAssignedLesson(int number)
{
    QDirIterator files(QStringLiteral(":/flotilla/lessons"),
                       {QStringLiteral("%1-*.flotilla").arg(number, 2, 10, QChar(u'0'))},
                       QDir::Files, QDirIterator::Subdirectories);
    if (!files.hasNext())
        return inputError(
            AssignedLessonText::tr("name a lesson by its number in the list, such as: lesson 8"));
    auto script = loadScript(files.next());
    auto lesson = script ? assignedLessonOf(*std::move(script)) : script.error();
    if (lesson)
        lesson->identity = QString::number(number);
    return lesson;
}

} // namespace flotilla::practice
