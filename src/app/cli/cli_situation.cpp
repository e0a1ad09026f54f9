#include "app/cli/cli_verbs.h"

#include "app/cli/cli_practice.h"
#include "app/terminal.h"
#include "formats/input/run_link.h"
#include "formats/situation/situation_text.h"
#include "model/text/json_writer.h"
#include "picture/log_figure.h"
#include "sim/situation/answers.h"
#include "sim/situation/proofs.h"

#include <QFile>

#include <cstdio>

namespace flotilla {

namespace situation {
namespace {

struct SituationChoices {
    QCommandLineOption json = cliOption("json", "Print the answers as a JSON object.");
    QCommandLineOption as =
        cliOption("as", "Print the situation in this form, without answers.", "text|markdown|link");
    QCommandLineOption out =
        cliOption("out", "Write a run that proves an answer, as a scenario.", "FILE");
    QCommandLineOption show =
        cliOption("show",
                  "The run of --out: history (default), live, elect=SERVER, commit=INDEX/TERM "
                  "or lose=INDEX/TERM.",
                  "RUN", "history");
    QCommandLineOption figure =
        cliOption("figure", "Draw the logs, as .svg, .pdf or .png.", "FILE");
    QCommandLineOption answers = cliOption("answers", "The figure shows the answers too.");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {json, as, out, show, figure, answers, languageOption()};
    }
};

void writeServerRow(JsonWriter &json, const Situation &situation, const Row &row)
{
    json.field("name", row.name).key("log").array([&] {
        for (const Cell &cell : row.log)
            json.value(cell.term);
    });
    if (row.term)
        json.field("term", *row.term);
    if (row.votedFor)
        json.field("votedFor",
                   row.votedFor == kVotedForNobody ? "none" : situation[*row.votedFor].name);
    if (row.commitIndex)
        json.field("commitIndex", *row.commitIndex);
    if (row.leads)
        json.field("leader", true);
    if (row.isCrashed)
        json.field("crashed", true);
}

void writeServerRows(JsonWriter &json, const Situation &situation)
{
    json.array([&] {
        for (const Row &row : situation.rows)
            json.object([&] { writeServerRow(json, situation, row); });
    });
}

std::string verdictHeadlineWithDoubt(const ParsedSituation &reading, const Verdicts &verdicts)
{
    return reading.doubts.isEmpty() ? headlineOf(verdicts)
                                    : headlineWithParsingCaveat(headlineOf(verdicts));
}

std::string jsonOf(const ParsedSituation &reading, const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    std::string text;
    JsonWriter json(text);
    json.object([&] {
        writeServerRows(json.key("servers"), situation);
        json.key("doubts").array([&] {
            for (const QString &doubt : reading.doubts)
                json.value(doubt.toStdString());
        });
        if (reading.alternative)
            writeServerRows(json.key("otherReading"), reading.alternative->situation);
        json.field("verdict", verdictHeadlineWithDoubt(reading, verdicts));
        json.key("possible");
        if (verdicts.reachability.isPossible)
            json.value(*verdicts.reachability.isPossible);
        else
            text += "null";
        if (verdicts.enablingThirdServer)
            json.key("possibleWith").object([&] {
                writeServerRow(json, situation, *verdicts.enablingThirdServer);
            });
        if (verdicts.isImpossible())
            return (void)json.field("reason", verdicts.flaw.text);
        if (verdicts.lowerBoundOfHighestTerm)
            json.field("lowestTerm", *verdicts.lowerBoundOfHighestTerm);
        json.key("electable").array([&] {
            verdicts.electable.forEach([&](NodeId id) { json.value(situation[id].name); });
        });
        json.key("entries").array([&] {
            for (const JudgedEntry &entry : verdicts.entries)
                json.object([&] {
                    json.field("index", entry.key.index).field("term", entry.key.term);
                    json.field("fate", fateName(entry.fate));
                    json.field("reason", reasonOf(verdicts, entry).text);
                });
        });
    });
    return text;
}

void printMultilineText(std::FILE *to, const QString &text)
{
    for (const QString &line : text.split(u'\n'))
        say(to, line.toStdString());
}

void printAnswers(std::FILE *to, const ParsedSituation &reading, const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    printMultilineText(to, textOf(situation));
    for (const QString &doubt : reading.doubts)
        say(to, doubt.toStdString());
    say(to, verdictHeadlineWithDoubt(reading, verdicts));
    say(to, verdicts.isImpossible() ? verdicts.flaw.text : describeWhetherLogsCanExist(verdicts));
    if (verdicts.enablingThirdServer)
        say(to, describeWhetherLogsCanExist(verdicts));
    if (verdicts.isImpossible())
        return;
    say(to, "");
    say(to, describePossibleWinners(verdicts));
    situation.all().forEach([&](NodeId id) { say(to, "  " + reasonOf(situation, id).text); });
    say(to, "");
    for (const JudgedEntry &entry : verdicts.entries) {
        say(to, entryWords(entry.key) + ": " + fateWords(entry.fate));
        say(to, "  " + reasonOf(verdicts, entry).text);
    }
}

/// Prints the two possible interpretations of an ambiguous table of logs, asks the user to choose
/// one, and returns the exit code for bad input.
int refuseAmbiguousTable(const ParsedSituation &reading)
{
    for (const QString &note : reading.doubts + reading.notes)
        complain(note.toStdString());
    complain("the first reading, which Raft cannot produce:");
    printMultilineText(stderr, textOf(reading.situation));
    complain("the other reading:");
    printMultilineText(
        stderr, textOf(reading.alternative.value_or(ParsedSituation::Alternative{}).situation));
    return fail({"there is no verdict; put the reading that you mean in place of the table",
                 Fault::BadInput});
}

Result<Demonstration> demonstrationToShow(const CliVerb &verb, const QCommandLineOption &show,
                                          const Verdicts &verdicts)
{
    const QString wanted = verb.value(show);
    const QString kind = wanted.section(u'=', 0, 0);
    const QString subject = wanted.section(u'=', 1);
    if (wanted == u"history")
        return demonstrateHistory(verdicts);
    if (wanted == u"live")
        return demonstrateLiveCluster(verdicts);
    if (kind == u"elect") {
        const auto server = verdicts.situation.names().find(subject.toStdString());
        if (!server || verdicts.situation[*server].isCrashed)
            return verb.wrong(QStringLiteral("\"%1\" is not a server that is up").arg(subject));
        return demonstrateElection(verdicts, *server);
    }
    if (kind != u"commit" && kind != u"lose")
        return verb.mustBe(show,
                           "history, live, elect=SERVER, commit=INDEX/TERM or lose=INDEX/TERM");
    const JudgedEntry *entry =
        verdicts.find({subject.section(u'/', 0, 0).toUInt(), subject.section(u'/', 1).toUInt()});
    if (!entry)
        return verb.wrong(
            QStringLiteral("no log has the entry \"%1\"; write INDEX/TERM").arg(subject));
    if (!(kind == u"commit" ? entry->leaderWithEntry : entry->leaderWithoutEntry))
        return Error{"there is no such run. " + reasonOf(verdicts, *entry).text, Fault::BadInput};
    return demonstrateEntryFate(verdicts, *entry, kind == u"commit");
}

Result<QString> situationInFormat(const CliVerb &verb, const QString &form,
                                  const Situation &situation)
{
    if (form == u"text")
        return textOf(situation).chopped(1);
    if (form == u"markdown")
        return markdownOf(situation).chopped(1);
    if (form == u"link")
        return linkTo(LinkedLogTable{textOf(situation)}, {});
    return verb.wrong(QStringLiteral("--as must be text, markdown or link, not \"%1\"").arg(form));
}

Result<ParsedSituation> situationFromArguments(const CliVerb &verb, const SituationChoices &choices)
{
    if (verb.files().size() != 1)
        return verb.wrong(
            QStringLiteral("name one file with a table of logs, or - for standard input"));
    if (verb.isSet(choices.json) && verb.isSet(choices.as))
        return verb.wrong(QStringLiteral("use only one of --json and --as"));
    if (verb.isSet(choices.show) && !verb.isSet(choices.out))
        return verb.wrong(QStringLiteral("--show needs --out"));
    if (verb.isSet(choices.answers) && !verb.isSet(choices.figure))
        return verb.wrong(QStringLiteral("--answers needs --figure"));
    if (auto distinct =
            checkOutputs({verb.value(choices.figure), verb.value(choices.out)}, verb.files());
        !distinct)
        return distinct.error();
    if (auto language = installChosenTranslation(verb); !language)
        return language.error();
    const QString file = verb.files().constFirst();
    if (!isLink(file) || QFile::exists(file)) {
        const auto text = loadText(file);
        return text ? readSituation(*text) : text.error();
    }
    const auto target = parseLink(file);
    if (!target)
        return target.error();
    const auto *logs = std::get_if<LinkedLogTable>(&*target);
    return logs ? readSituation(logs->text)
                : verb.wrong(QStringLiteral("the link has no table of logs"));
}

/// Writes the files of --figure and --out. If no run is known that leads to the logs, it skips
/// --out with a warning.
Result<Done> writeFigureAndScenario(const CliVerb &verb, const SituationChoices &choices,
                                    const ParsedSituation &reading, const Verdicts &verdicts)
{
    constexpr qreal kFigureScale = 3;
    const auto figure = verb.nameIn(choices.figure);
    const auto out = verb.nameIn(choices.out);
    if (!figure || !out)
        return figure ? out.error() : figure.error();
    if (!figure->isEmpty()) {
        Annotation answers = verb.isSet(choices.answers) ? annotationOf(verdicts) : Annotation{};
        if (verb.isSet(choices.answers))
            answers.headline = verdictHeadlineWithDoubt(reading, verdicts);
        if (auto saved = exportPicture(logFigureOf(verdicts.situation, answers, QFont()), *figure,
                                       kFigureScale);
            !saved)
            return saved;
    }
    if (out->isEmpty())
        return Done{};
    if (!verdicts.reachability.history) {
        complain(out->toStdString() + " is not written: no run to these logs was found");
        return Done{};
    }
    const auto run = demonstrationToShow(verb, choices.show, verdicts);
    return run ? saveOutput(*out, scenarioOf(*run).toUtf8()) : run.error();
}

} // namespace
} // namespace situation

int runSituation(const QStringList &arguments)
{
    using namespace situation;
    const SituationChoices choices;
    CliVerb verb(QStringLiteral("situation"), choices.all(),
                 QStringLiteral("Judges a table of logs, such as \"S1: 1 1 2\" for each server: "
                                "whether it can exist, who can be elected, and which entries are "
                                "safe.\nExit code: 0 possible or undecided, 1 impossible, 2 "
                                "unreadable or wrong usage, 4 a file cannot be written."));
    if (const auto code = verb.start(arguments, "situation FILE|LINK|- [options]"))
        return *code;
    const auto reading = situationFromArguments(verb, choices);
    if (!reading)
        return fail(reading.error());
    const auto verdicts = judge(reading->situation);
    if (verdicts && needsChoiceOfReading(*reading, *verdicts, kDefaultSearchSteps))
        return refuseAmbiguousTable(*reading);
    const bool printsAnswers = verdicts && !verb.isSet(choices.as) && !verb.isSet(choices.json);
    for (const QString &note : printsAnswers ? reading->notes : reading->doubts + reading->notes)
        complain(note.toStdString());
    if (reading->alternative) {
        complain("the other reading:");
        printMultilineText(stderr, textOf(reading->alternative->situation));
    }
    if (!verdicts)
        return fail(verdicts.error());
    std::FILE *const report = verb.reportStream({choices.out, choices.figure});
    if (verb.isSet(choices.as)) {
        const auto text = situationInFormat(verb, verb.value(choices.as), reading->situation);
        if (!text)
            return fail(text.error());
        printMultilineText(report, *text);
    } else if (verb.isSet(choices.json)) {
        say(report, jsonOf(*reading, *verdicts));
    } else {
        printAnswers(report, *reading, *verdicts);
    }
    if (const auto written = writeFigureAndScenario(verb, choices, *reading, *verdicts); !written)
        return fail(written.error());
    return verdicts->isImpossible() ? 1 : 0;
}

} // namespace flotilla
