#include "app/cli/cli_practice.h"
#include "app/cli/cli_verbs.h"
#include "formats/scenario/nearest.h"
#include "practice/answer.h"
#include "practice/question_table.h"

#include <QJsonDocument>
#include <QTextStream>

#include <algorithm>

namespace flotilla {

namespace {

struct QuestionChoices {
    QCommandLineOption seed = cliOption("seed", "Number of the question (default: 1).", "N", "1");
    QCommandLineOption grade =
        cliOption("grade", "Difficulty (default: medium).", "easy|medium|hard", "medium");
    QCommandLineOption json =
        cliOption("json", "Print the question and its answer as a JSON object.");
    QCommandLineOption answer = cliOption("answer", "Judge this answer, such as S2,S4.", "TEXT");
    QCommandLineOption solution = cliOption("solution", "Print the right answer and its reason.");
    QCommandLineOption out = cliOption(
        "out", "With --answer or --solution: write the run that shows it, as a scenario.", "FILE");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {seed, grade, json, answer, solution, out, languageOption()};
    }
};

CliVerb questionVerb(const QuestionChoices &choices)
{
    QString about = QStringLiteral("Prints a practice question. The same kind, grade and seed give "
                                   "the same question everywhere.\nKinds:\n");
    for (const practice::QuestionKind &kind : practice::questionKinds())
        about += QStringLiteral("  %1 %2\n").arg(kind.id.leftJustified(13), kind.title);
    return {
        QStringLiteral("question"), choices.all(),
        about
            + QStringLiteral("Exit code: 0 success, 1 the answer is wrong, 2 wrong usage, 4 the "
                             "run cannot be written.")};
}

Result<practice::Question> questionFromArguments(const CliVerb &verb,
                                                 const QuestionChoices &choices)
{
    const QStringList kinds = practice::questionKindIds();
    if (verb.files().size() != 1)
        return verb.wrong(QStringLiteral("name one kind of question: %1").arg(kinds.join(u", ")));
    const QString kind = verb.files().constFirst();
    if (!kinds.contains(kind))
        return verb.wrong(
            QStringLiteral("unknown kind \"%1\".%2").arg(kind, suggestion(kind, kinds)));
    const auto grade = practice::difficultyFromId(verb.value(choices.grade));
    if (!grade)
        return verb.mustBe(choices.grade, "easy, medium or hard");
    const auto seed = verb.seedIn(choices.seed);
    if (!seed)
        return seed.error();
    const int responses = int{verb.isSet(choices.answer)} + int{verb.isSet(choices.solution)};
    if (responses + int{verb.isSet(choices.json)} > 1)
        return verb.wrong(QStringLiteral("use only one of --json, --answer and --solution"));
    if (responses == 0 && verb.isSet(choices.out))
        return verb.wrong(QStringLiteral("--out needs --answer or --solution"));
    if (auto language = installChosenTranslation(verb); !language)
        return language.error();
    return practice::makeQuestion(kind, *grade, *seed);
}

/// Returns the syntax of --answer for this question, such as `--answer "SERVER;INDEX"`. It uses
/// placeholders, so it does not give away the right answer.
QString answerSyntaxHint(const practice::Question &question)
{
    using InputType = practice::QuestionPart::InputType;
    QStringList forms;
    for (const practice::QuestionPart &part : question.parts) {
        QStringList ids;
        for (const practice::QuestionPart::Option &option : part.options)
            ids << option.id;
        forms << (part.inputType == InputType::Option    ? ids.join(u'|')
                  : part.inputType == InputType::Server  ? QStringLiteral("SERVER")
                  : part.inputType == InputType::Servers ? QStringLiteral("SERVER,SERVER,..")
                  : part.inputType == InputType::Entry   ? QStringLiteral("INDEX")
                                                         : QStringLiteral("INDEX,INDEX,..|none"));
    }
    return QStringLiteral("--answer \"%1\"").arg(forms.join(u';'));
}

/// Estimates the width of `text` in terminal columns, counting two for a Han character.
qsizetype terminalWidth(const QString &text)
{
    return text.size()
           + std::ranges::count_if(text, [](QChar c) { return c.script() == QChar::Script_Han; });
}

void printQuestion(const practice::Question &question)
{
    QTextStream out(stdout);
    out << question.headline << "\n\n";
    const QList<QStringList> rows = practice::questionTableOf(question).rows;
    for (const QStringList &row : rows) {
        QString line;
        for (qsizetype column = 0; column < row.size(); ++column) {
            qsizetype width = 0;
            for (const QStringList &other : rows)
                width = std::max(width, terminalWidth(other.value(column)));
            line += row[column] + QString(width + 2 - terminalWidth(row[column]), u' ');
        }
        while (line.endsWith(u' '))
            line.chop(1);
        out << line << '\n';
    }
    out << '\n' << question.text << '\n';
    for (const QString &fact : question.facts)
        out << "  " << fact << '\n';
    out << '\n';
    for (const practice::QuestionPart &part : question.parts) {
        out << part.prompt << '\n';
        for (const practice::QuestionPart::Option &option : part.options)
            out << "  " << option.id
                << (option.id == option.label ? QString() : QStringLiteral(": ") + option.label)
                << '\n';
    }
    out << '\n' << answerSyntaxHint(question) << '\n';
}

} // namespace

int runQuestion(const QStringList &arguments)
{
    const QuestionChoices choices;
    CliVerb verb = questionVerb(choices);
    if (const auto code = verb.start(arguments, "question KIND [options]"))
        return *code;
    const auto question = questionFromArguments(verb, choices);
    const auto out = verb.nameIn(choices.out);
    if (!question || !out)
        return fail(question ? out.error() : question.error());
    if (verb.isSet(choices.json)) {
        QTextStream(stdout) << QString::fromUtf8(
            QJsonDocument(questionJson(*question)).toJson(QJsonDocument::Compact))
                            << '\n';
        return 0;
    }
    const bool isAnswered = verb.isSet(choices.answer);
    if (!isAnswered && !verb.isSet(choices.solution)) {
        printQuestion(*question);
        return 0;
    }
    const auto answer = parseAnswerText(*question, verb.value(choices.answer).remove(u' '));
    if (isAnswered && !answer)
        return fail(verb.wrong(QStringLiteral("\"%1\" is not an answer to this question; write %2")
                                   .arg(verb.value(choices.answer), answerSyntaxHint(*question))));
    const practice::Feedback feedback =
        isAnswered ? judge(*question, *answer) : solution(*question);
    QTextStream(verb.reportStream({choices.out})) << feedback.verdict << '\n'
                                                  << feedback.reason << '\n';
    if (!out->isEmpty())
        if (const auto saved = saveOutput(*out, feedback.scenario.toUtf8()); !saved)
            return fail(saved.error());
    return feedback.isRight ? 0 : 1;
}

} // namespace flotilla
