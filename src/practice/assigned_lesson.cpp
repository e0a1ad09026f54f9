#include "practice/assigned_lesson.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>
#include <QDirIterator>

#include <array>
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

/// Plays a lesson to its end, and returns the final state with all pages. If the lesson gives the
/// reader a task, the task's `answer` line is played instead. Returns an error if the lesson fails
/// or does not end within kMostEvents events.
Result<LessonStatePtr> playLessonToEnd(const Script &script)
{
    constexpr std::uint64_t kMostEvents = 2'000'000;
    PureEngine engine(script.setup);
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

/// An option whose default in an assignment differs from that in a scenario.
struct DifferingDefault {
    bool RaftOptions::*serverOption; ///< Null for the clients' option `retry`.
    const char *words;               ///< The option with a scenario's default.
};

constexpr std::array kDifferingDefaults{
    DifferingDefault{nullptr, "client … retry=twice"},
    DifferingDefault{&RaftOptions::quietWhenRemoved, "cluster … quietWhenRemoved=on"},
    DifferingDefault{&RaftOptions::snapshotCatchUp, "cluster … snapshotCatchUp=on"}};

/// Returns `assigned` with the values that `option` has in `alone`. Both scripts come from the same
/// text.
Script withOptionOf(const Script &alone, const DifferingDefault &option, const Script &assigned)
{
    // Clients can be added by any line, so for `retry` it is easier to reset the servers' options.
    const bool isRetry = option.serverOption == nullptr;
    Script mixed = isRetry ? alone : assigned;
    const RunSetup &source = isRetry ? assigned.setup : alone.setup;
    const auto copy = [&](RaftOptions &to, const RaftOptions &from) {
        if (isRetry)
            to = from;
        else
            to.*option.serverOption = from.*option.serverOption;
    };
    copy(mixed.setup.options, source.options);
    for (std::size_t i = 0; i < source.servers.size(); ++i)
        copy(mixed.setup.servers[i].options, source.servers[i].options);
    return mixed;
}

/// Returns the right answer to the prediction at `place` of `lesson`, or an empty string if the
/// lesson has failed.
QString answerIn(const Result<AssignedLesson> &lesson, std::size_t place)
{
    return lesson && place < lesson->predictions.size()
               ? lesson->predictions[place].rightOptionsWords()
               : QString();
}

} // namespace

QString Prediction::rightOptionsWords() const
{
    QStringList words;
    for (const std::size_t place : rightOptionIndexes)
        words << options[static_cast<qsizetype>(place)];
    return words.join(u" / ");
}

Result<AssignedLesson> assignedLessonOf(Script script)
{
    if (!script.engine.name.isEmpty())
        return inputError(
            AssignedLessonText::tr("this lesson does not run on Flotilla's own servers, "
                                   "so it cannot be graded; choose another one"));
    const auto state = playLessonToEnd(script);
    if (!state)
        return state.error();
    AssignedLesson lesson{{}, translatedLessonText((*state)->title), std::move(script), {}};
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

QStringList warningsAboutDefaults(const AssignedLesson &lesson)
{
    // The identity of a built-in lesson is a number, which is no scenario.
    const auto script = parseScript(lesson.script.fileName, lesson.identity.toUtf8());
    const auto alone = script ? assignedLessonOf(*script) : script.error();
    QStringList warnings;
    for (std::size_t place = 0; place < lesson.predictions.size(); ++place) {
        const Prediction &prediction = lesson.predictions[place];
        const QString answer = answerIn(alone, place);
        if (answer.isEmpty() || answer == prediction.rightOptionsWords())
            continue;
        QStringList all;
        QStringList sufficient;
        for (const DifferingDefault &option : kDifferingDefaults) {
            all << QString::fromUtf8(option.words);
            if (answerIn(assignedLessonOf(withOptionOf(*script, option, lesson.script)), place)
                == answer)
                sufficient << all.back();
        }
        warnings << AssignedLessonText::tr(
                        "\"%1\" has the answer %2 here, but %3 if the lesson is played alone, "
                        "because an assignment has other defaults. For %3, write this in the "
                        "lesson before you hand it out: %4")
                        .arg(prediction.text, prediction.rightOptionsWords(), answer,
                             sufficient.value(0, all.join(u", ")));
    }
    return warnings;
}

} // namespace flotilla::practice
