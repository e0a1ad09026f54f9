#include "app/cli/cli_recordings.h"

#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "model/text/json_writer.h"
#include "own_raft/finding_words.h"
#include "session/backend/recorded_test.h"
#include "session/backend/trace_file.h"

#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <array>
#include <cstdio>
#include <set>
#include <string_view>
#include <vector>

namespace flotilla {

namespace {

std::string recordedTestHeadline(const RecordedTest &test)
{
    const Diagnosis &diagnosis = test.diagnosis;
    const std::string name =
        test.name.toStdString() + ": " + (diagnosis.result == TestResult::Failed ? "FAILED; " : "");
    if (!diagnosis.hasCertainProgramBug())
        return name + "no broken rules in "
               + QLocale::c().toString(qulonglong{test.lineCount}).toStdString() + " lines, "
               + recordedTimeWords(test.durationMicros);
    const RecordedFinding &first =
        *std::ranges::find_if(diagnosis.findings, &RecordedFinding::isCertainProgramBug);
    return name + "breaks a rule after " + recordedTimeWords(first.at.micros) + " (" + first.file
           + ':' + std::to_string(first.line) + ')';
}

void printDetailRows(const std::vector<FindingDetail> &rows)
{
    for (const FindingDetail &row : rows)
        say(stdout, "      " + recordedTimeWords(row.at.micros) + "  " + row.text);
}

void printFinding(const RecordedFinding &finding, bool withDetails)
{
    say(stdout, compilerStyleFindingLine(finding));
    if (!withDetails)
        return;
    if (finding.kind != RecordedFinding::Kind::Setup)
        say(stdout,
            "    At " + recordedTimeWords(finding.at.micros)
                + (finding.place.function.empty() ? "" : " in " + finding.place.function)
                + (finding.count > 1 ? ", " + std::to_string(finding.count) + " times in all."
                                     : "."));
    if (!finding.place.callers.empty())
        say(stdout, "    " + callersWords(finding.place));
    printDetailRows(finding.details);
    if (!finding.advice.empty())
        say(stdout, "    " + adviceWords(finding));
}

/// Prints what is known about a test's failure. If a finding may explain the failure, it prints the
/// first finding as the cause. Returns the number of findings printed, which is 0 or 1.
std::size_t printFailure(const Diagnosis &diagnosis, const FailureChain &failure)
{
    const std::size_t causes = diagnosis.hasUnexplainedFailure() ? 0 : 1;
    if (!failure.failureOutputLine.empty())
        say(stdout, "  The test printed: " + failure.failureOutputLine);
    printDetailRows(failure.causalSteps);
    say(stdout, "  " + causeHeadingWords(failure) + (causes > 0 ? ':' : '.'));
    if (causes > 0)
        printFinding(diagnosis.findings.front(), true);
    if (!failure.lastRpcExchanges.empty())
        say(stdout, "  The last exchanges:");
    printDetailRows(failure.lastRpcExchanges);
    if (diagnosis.findings.size() > causes)
        say(stdout, "  Also found:");
    return causes;
}

/// Prints the result and the findings of one test. `alreadyPrinted` collects the findings and "not
/// checked" notes of earlier tests, so that their details need not be repeated.
void printTest(const RecordedTest &test, std::set<std::string> &alreadyPrinted)
{
    const Diagnosis &diagnosis = test.diagnosis;
    if (!test.problem.isEmpty())
        return say(stdout,
                   test.name.toStdString() + ": cannot be read: " + test.problem.toStdString());
    if (test.isCutOff)
        say(stdout, test.file.toStdString() + ": the last line is incomplete and was ignored");
    const std::set<std::string> earlier = alreadyPrinted;
    say(stdout, recordedTestHeadline(test));
    const std::size_t printed = diagnosis.failure ? printFailure(diagnosis, *diagnosis.failure) : 0;
    for (std::size_t place = 0; place < diagnosis.findings.size(); ++place) {
        const RecordedFinding &finding = diagnosis.findings[place];
        const std::string key = finding.id + finding.place.at;
        alreadyPrinted.insert(key);
        if (place >= printed)
            printFinding(finding, diagnosis.failure || !earlier.contains(key));
    }
    if (const std::string rules = leftOutRulesWords(diagnosis);
        !rules.empty() && alreadyPrinted.insert(rules).second)
        say(stdout, "  Not checked, or only in part: " + rules);
    if (!diagnosis.finalStateText.empty())
        say(stdout, "  " + diagnosis.finalStateText);
}

void writeDetailRows(JsonWriter &json, const char *key, const std::vector<FindingDetail> &rows)
{
    json.key(key).array([&] {
        for (const FindingDetail &row : rows)
            json.object([&] { json.field("t", row.at.micros).field("text", row.text); });
    });
}

void writeFailure(JsonWriter &json, const FailureChain &failure)
{
    constexpr std::array<std::string_view, 3> kCauses{"unknown", "possible", "found"};
    json.field("complaint", failure.failureOutputLine)
        .field("cause", kCauses.at(static_cast<std::size_t>(failure.certainty)));
    writeDetailRows(json, "chain", failure.causalSteps);
    writeDetailRows(json, "exchanges", failure.lastRpcExchanges);
}

void writeFinding(JsonWriter &json, const RecordedFinding &finding)
{
    constexpr std::array<std::string_view, 4> kKinds{"safety", "progress", "setup", "hint"};
    json.field("kind", kKinds.at(static_cast<std::size_t>(finding.kind)))
        .field("id", finding.id)
        .field("rule", finding.rule)
        .field("section", finding.paperSection)
        .field("text", finding.text)
        .field("source", finding.place.at)
        .field("lock", finding.place.lock)
        .field("function", finding.place.function)
        .field("callers", finding.place.callers)
        .field("t", finding.at.micros)
        .field("file", finding.file)
        .field("line", finding.line)
        .field("server", finding.server)
        .field("count", finding.count)
        .field("advice", finding.advice);
    writeDetailRows(json, "details", finding.details);
}

void printTestAsJson(const RecordedTest &test)
{
    constexpr std::array<std::string_view, 3> kResults{"unknown", "passed", "failed"};
    const Diagnosis &diagnosis = test.diagnosis;
    std::string line;
    JsonWriter json(line);
    json.object([&] {
        json.field("test", test.name.toStdString()).field("file", test.file.toStdString());
        if (!test.problem.isEmpty()) {
            json.field("error", test.problem.toStdString());
            return;
        }
        json.field("result", kResults.at(static_cast<std::size_t>(diagnosis.result)))
            .field("output", diagnosis.output)
            .field("ending", diagnosis.finalStateText);
        if (diagnosis.failure)
            json.key("failure").object([&] { writeFailure(json, *diagnosis.failure); });
        json.key("findings").array([&] {
            for (const RecordedFinding &finding : diagnosis.findings)
                json.object([&] { writeFinding(json, finding); });
        });
        json.key("leftOut").array([&] {
            for (const Diagnosis::SkippedRule &rule : diagnosis.skippedRules)
                json.value(rule.id);
        });
    });
    std::puts(line.c_str());
}

Result<QStringList> expandRecordingPaths(const QStringList &names)
{
    QStringList all;
    for (const QString &name : names) {
        const QStringList files =
            QFileInfo(name).isDir() ? recordingFilesIn(name) : QStringList{name};
        if (files.isEmpty())
            return Error{name.toStdString()
                             + ": there are no recordings (*.raft) in this folder. To make some: "
                               "flotilla-cli recorder --help",
                         Fault::BadInput};
        all += files;
    }
    return all;
}

} // namespace

bool holdsRecordings(const QString &name)
{
    return QFileInfo(name).isDir() || isRecordingFile(name);
}

int checkRecordings(const RecordingsCheck &check)
{
    const auto files = expandRecordingPaths(check.names);
    if (!files)
        return fail(files.error());
    QList<RecordedTest> tests;
    for (qsizetype at = 0; at < (check.isTogether ? 1 : files->size()); ++at)
        tests += checkRecording(check.isTogether ? *files : files->mid(at, 1));
    const bool isOneFile = check.isTogether || (files->size() == 1 && *files == check.names);
    if (isOneFile && !check.isJson && !tests.front().problem.isEmpty())
        return fail({tests.front().problem.toStdString(), Fault::BadInput});
    sortByVerdict(tests);
    std::set<std::string> alreadyPrinted;
    int broken = 0;
    int failed = 0;
    bool isRead = true;
    for (const RecordedTest &test : tests) {
        check.isJson ? printTestAsJson(test) : printTest(test, alreadyPrinted);
        broken += test.diagnosis.hasCertainProgramBug() ? 1 : 0;
        failed += test.diagnosis.result == TestResult::Failed ? 1 : 0;
        isRead = isRead && test.problem.isEmpty();
    }
    if (!check.isJson && (!isOneFile || tests.size() > 1))
        say(stdout, std::to_string(tests.size()) + (tests.size() == 1 ? " test, " : " tests, ")
                        + (failed > 0 ? std::to_string(failed) + " failed, " : "")
                        + std::to_string(broken) + (broken == 1 ? " breaks" : " break")
                        + " a rule");
    return broken > 0 ? 3 : isRead ? 0 : 2;
}

} // namespace flotilla
