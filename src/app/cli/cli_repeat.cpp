#include "app/cli/cli_verbs.h"

#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"
#include "model/text/json_writer.h"
#include "own_raft/finding_words.h"
#include "own_raft/recording/complaint.h"
#include "session/backend/recorded_test.h"

#include <QDir>
#include <QEventLoop>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QThread>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr int kMostRuns = 100'000;
/// How much of the end of a failed run's output is read, to report and record the failure.
constexpr qint64 kKeptOutputBytes = 12'000;

struct RepeatOptions {
    QCommandLineOption jobs =
        cliOption("jobs", "Runs at the same time. Default: one for each processor.", "N");
    QCommandLineOption out =
        cliOption("out", "Folder for the recordings. Default: runs.", "FOLDER", "runs");
};

QString readOutputTail(const QDir &folder)
{
    QFile file(folder.filePath(QStringLiteral("output.txt")));
    if (!file.open(QIODevice::ReadOnly)
        || !file.seek(std::max<qint64>(0, file.size() - kKeptOutputBytes)))
        return {};
    return QString::fromUtf8(file.readAll());
}

/// Guesses which recordings belong to the tests that made the command fail. Returns an empty list
/// if a recording is already marked as failed. Otherwise it considers the readable recordings
/// without a result, and returns those whose test `output` reports as failed. If `output` reports
/// none of these tests, it returns the newest of these recordings.
QStringList failedRecordings(const QList<RecordedTest> &tests, const QString &output)
{
    QStringList named;
    QString last;
    for (const RecordedTest &test : tests) {
        if (test.diagnosis.result == TestResult::Failed)
            return {};
        if (test.diagnosis.result == TestResult::Passed || !test.problem.isEmpty())
            continue;
        const QRegularExpression failure(QStringLiteral("(?:FAIL|ERROR)\\w*\\W.*\\b%1\\b")
                                             .arg(QRegularExpression::escape(test.name)));
        if (output.contains(failure))
            named += test.file;
        if (last.isEmpty() || QFileInfo(test.file).lastModified() >= QFileInfo(last).lastModified())
            last = test.file;
    }
    return named.isEmpty() && !last.isEmpty() ? QStringList{last} : named;
}

/// Appends the test's result to a recording, so that `flotilla-cli check` and the window can show
/// the result too.
void appendResult(const QString &recording, bool hasFailed, const QString &output)
{
    std::string line = "\n";
    JsonWriter json(line);
    json.object([&] {
        json.field("ev", "end").field("failed", hasFailed);
        if (hasFailed)
            json.field("output", output.toStdString());
    });
    line += '\n';
    QFile file(recording);
    if (!file.open(QIODevice::Append) || file.write(line.c_str()) < 0 || !file.flush())
        complain(recording.toStdString()
                 + ": the result of the test cannot be added: " + file.errorString().toStdString());
}

/// Checks the recordings of one run in `folder`, and returns their tests, failed tests first. If
/// the command failed, the failure is appended to the recordings that failedRecordings() picks. If
/// the command succeeded, a success is appended to each recording that has findings but no result.
QList<RecordedTest> checkRun(const QDir &folder, bool hasFailed)
{
    const QStringList files = recordingFilesIn(folder.path());
    const auto checkAll = [&files] {
        QList<RecordedTest> tests;
        for (const QString &file : files)
            tests += checkRecording({file});
        sortByVerdict(tests);
        return tests;
    };
    QList<RecordedTest> tests = checkAll();
    const QString output = hasFailed ? readOutputTail(folder) : QString();
    QStringList unknown = hasFailed ? failedRecordings(tests, output) : QStringList();
    for (const RecordedTest &test : tests)
        if (!hasFailed && test.diagnosis.result == TestResult::Unknown
            && !test.diagnosis.findings.empty())
            unknown += test.file;
    unknown.removeDuplicates();
    for (const QString &file : unknown)
        appendResult(file, hasFailed, output);
    return unknown.isEmpty() ? tests : checkAll();
}

std::string ruleAndSourceLocation(const RecordedFinding &finding)
{
    return joinedWords({finding.rule, sourcePlaceWords(finding.place)}) + " ("
           + findingKindWords(finding.kind) + ')';
}

/// Returns a short description of why a run failed, by which the summary groups the runs. It names
/// the rule of a finding that may be the cause. Otherwise it quotes the failure message `printed`,
/// if there is one, with free-standing numbers replaced by "N".
std::string failureGroupKey(const Diagnosis &worst, const std::string &printed)
{
    // If Flotilla recognises the test's failure message but no finding explains it, the findings
    // are probably unrelated to the failure. In that case, only a "no-leader" or "entry-stuck"
    // finding is accepted as the cause.
    const bool areFindingsUnrelated =
        worst.hasUnexplainedFailure()
        && parseComplaint(worst.output).kind != TestComplaint::Kind::Unknown;
    for (const RecordedFinding &finding : worst.findings)
        if (finding.kind != RecordedFinding::Kind::Setup
            && (!areFindingsUnrelated || finding.id == "no-leader" || finding.id == "entry-stuck"))
            return ruleAndSourceLocation(finding);
    static const QRegularExpression number(QStringLiteral("(?<![\\w:])\\d[\\d.:/]*"));
    return printed.empty()
               ? "no finding and no output"
               : (worst.findings.empty() ? "no finding; printed: " : "no cause found; printed: ")
                     + QString::fromStdString(printed)
                           .replace(number, QStringLiteral("N"))
                           .toStdString();
}

/// Runs one command many times, several runs in parallel. Each run gets its own folder for its
/// recordings.
class CommandRepeater {
public:
    CommandRepeater(QStringList command, const QDir &folder)
        : m_command(std::move(command)), m_folder(folder)
    {
    }

    Result<Done> run(int runs, int jobs);
    void printSummary() const;
    [[nodiscard]] int exitCode() const
    {
        return m_ruleBreakingRuns > 0 ? 3 : m_failedRuns > 0 ? 1 : 0;
    }

private:
    void startRun(int number);
    void finishRun(int number, const QProcess &process);

    QStringList m_command;
    QDir m_folder;
    QEventLoop m_loop;
    std::map<int, std::unique_ptr<QProcess>> m_runningProcesses;
    QString m_startError; ///< Why the command cannot be started; empty if it can.
    int m_finishedRuns = 0;
    int m_ruleBreakingRuns = 0;
    int m_failedRuns = 0;
    int m_runsWithRecordings = 0;
    /// The number of runs that broke each safety or progress rule, keyed by
    /// ruleAndSourceLocation().
    std::map<std::string, int> m_runCountByBrokenRule;
    /// The numbers of the failed runs, grouped by failureGroupKey().
    std::map<std::string, std::vector<int>> m_failedRunsByCause;
};

void CommandRepeater::startRun(int number)
{
    const QString name = QString::number(number);
    m_folder.mkpath(name);
    auto process = std::make_unique<QProcess>();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("FLOTILLA"), m_folder.absoluteFilePath(name));
    process->setProcessEnvironment(environment);
    process->setProcessChannelMode(QProcess::MergedChannels);
    process->setStandardOutputFile(m_folder.filePath(name + QStringLiteral("/output.txt")));
    process->setStandardInputFile(QProcess::nullDevice());
    const auto stop = [this] { m_loop.quit(); };
    QObject::connect(process.get(), &QProcess::finished, &m_loop, stop, Qt::QueuedConnection);
    QObject::connect(process.get(), &QProcess::errorOccurred, &m_loop, stop, Qt::QueuedConnection);
    process->start(m_command.front(), m_command.mid(1));
    m_runningProcesses.emplace(number, std::move(process));
}

void CommandRepeater::finishRun(int number, const QProcess &process)
{
    const QDir folder(m_folder.filePath(QString::number(number)));
    if (process.error() == QProcess::FailedToStart) {
        m_startError = process.errorString();
        (void)removeFolder(folder.path());
        return;
    }
    ++m_finishedRuns;
    const bool hasFailed = process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0;
    const QList<RecordedTest> tests = checkRun(folder, hasFailed);
    m_runsWithRecordings += tests.isEmpty() ? 0 : 1;
    std::set<std::string> rules;
    for (const RecordedTest &test : tests)
        for (const RecordedFinding &finding : test.diagnosis.findings)
            if (finding.isCertainProgramBug())
                rules.insert(ruleAndSourceLocation(finding));
    for (const std::string &rule : rules)
        ++m_runCountByBrokenRule[rule];
    m_ruleBreakingRuns += rules.empty() ? 0 : 1;
    m_failedRuns += hasFailed ? 1 : 0;
    if (rules.empty() && !hasFailed) {
        (void)removeFolder(folder.path());
        return;
    }
    const RecordedTest worst = tests.value(0);
    const Diagnosis &diagnosis = worst.diagnosis;
    const bool isBlamed = diagnosis.result == TestResult::Failed;
    const std::string printed =
        !hasFailed
            ? std::string()
            : parseComplaint(isBlamed ? diagnosis.output : readOutputTail(folder).toStdString())
                  .line;
    if (hasFailed)
        m_failedRunsByCause[failureGroupKey(isBlamed ? diagnosis : Diagnosis(), printed)].push_back(
            number);
    say(stdout,
        folder.path().toStdString() + ": "
            + (hasFailed ? "the command failed" : "the command succeeded")
            + (diagnosis.findings.empty()
                   ? std::string()
                   : "; " + worst.name.toStdString()
                         + (diagnosis.hasUnexplainedFailure() ? ": no cause found; also found: "
                                                              : ": ")
                         + compilerStyleFindingLine(diagnosis.findings.front())));
    if (!printed.empty())
        say(stdout, "    It printed: " + printed);
    std::fflush(stdout);
}

Result<Done> CommandRepeater::run(int runs, int jobs)
{
    int started = 0;
    while (m_startError.isEmpty() && (started < runs || !m_runningProcesses.empty())) {
        while (started < runs && static_cast<int>(m_runningProcesses.size()) < jobs)
            startRun(++started);
        const auto isOver = [](const auto &running) {
            return running.second->state() == QProcess::NotRunning;
        };
        const auto over =
            std::find_if(m_runningProcesses.begin(), m_runningProcesses.end(), isOver);
        if (over == m_runningProcesses.end()) {
            m_loop.exec();
            continue;
        }
        const auto [number, process] = std::move(*over);
        m_runningProcesses.erase(over);
        finishRun(number, *process);
    }
    if (m_startError.isEmpty())
        return Done{};
    // Only the recordings of finished runs that have failed or broken a rule are kept.
    for (auto &[number, process] : m_runningProcesses) {
        process.reset();
        (void)removeFolder(m_folder.filePath(QString::number(number)));
    }
    m_runningProcesses.clear();
    if (exitCode() == 0)
        (void)removeFolder(m_folder.path());
    return inputError(QStringLiteral("%1 cannot be started (%2); check its name")
                          .arg(m_command.front(), m_startError));
}

void CommandRepeater::printSummary() const
{
    std::vector<std::pair<std::string, std::vector<int>>> causes(m_failedRunsByCause.begin(),
                                                                 m_failedRunsByCause.end());
    std::ranges::stable_sort(
        causes, [](const auto &a, const auto &b) { return a.second.size() > b.second.size(); });
    for (const auto &[cause, runs] : causes)
        say(stdout, "failed in " + std::to_string(runs.size()) + " of "
                        + std::to_string(m_finishedRuns) + " runs: " + cause + "; see "
                        + m_folder.filePath(QString::number(std::ranges::min(runs))).toStdString());
    std::vector<std::pair<int, std::string>> byCount;
    byCount.reserve(m_runCountByBrokenRule.size());
    for (const auto &[rule, count] : m_runCountByBrokenRule)
        byCount.emplace_back(-count, rule);
    std::sort(byCount.begin(), byCount.end());
    for (const auto &[count, rule] : byCount)
        say(stdout, "broken in " + std::to_string(-count) + " of " + std::to_string(m_finishedRuns)
                        + " runs: " + rule);
    say(stdout, std::to_string(m_finishedRuns) + " runs, " + std::to_string(m_failedRuns)
                    + " failed, " + std::to_string(m_ruleBreakingRuns) + " broke a rule"
                    + (m_failedRuns + m_ruleBreakingRuns > 0
                           ? "; their recordings are in " + m_folder.path().toStdString()
                           : ""));
    if (m_runsWithRecordings == 0)
        say(stdout, "No run wrote a recording: has the program a recorder? (see flotilla-cli "
                    "recorder --help)");
}

/// Creates the next unused folder `repeat-N` inside the folder `name`, so that the recordings of
/// earlier invocations are kept.
Result<QDir> createRepeatFolder(const QString &name)
{
    QDir folder(name);
    int number = 1;
    while (folder.exists(QStringLiteral("repeat-%1").arg(number)))
        ++number;
    const QString path = folder.filePath(QStringLiteral("repeat-%1").arg(number));
    if (!QDir().mkpath(path))
        return Error{path.toStdString() + " cannot be created; choose another folder with --out",
                     Fault::Environment};
    return QDir(path);
}

} // namespace

int runRepeat(const QStringList &arguments)
{
    const RepeatOptions options;
    CliVerb verb(
        QStringLiteral("repeat"), {options.jobs, options.out},
        QStringLiteral("Runs a command many times, some side by side, and checks what it "
                       "records of its own Raft.\nRuns that fail or break a rule are kept, "
                       "with their output. Failures are grouped by cause.\n\nExit code: 0 all is "
                       "well, 1 a run failed, 2 "
                       "invalid usage, 3 a rule was broken."));
    const qsizetype end = arguments.indexOf(QStringLiteral("--"));
    const QStringList own = end < 0 ? arguments : arguments.first(end);
    if (const auto code = verb.start(own, "repeat N [options] -- COMMAND"))
        return *code;
    const QStringList command = end < 0 ? QStringList() : arguments.mid(end + 1);
    const int runs = verb.files().value(0).toInt();
    const int jobs = verb.isSet(options.jobs) ? verb.value(options.jobs).toInt()
                                              : std::max(1, QThread::idealThreadCount());
    if (command.isEmpty() || verb.files().size() != 1 || runs < 1 || runs > kMostRuns || jobs < 1)
        return fail(verb.wrong(QStringLiteral("repeat needs a number of runs and a command, for "
                                              "example: flotilla-cli repeat 200 -- go test -run "
                                              "2B")));
    const auto folder = createRepeatFolder(verb.value(options.out));
    if (!folder)
        return fail(folder.error());
    CommandRepeater repeater(command, *folder);
    if (auto done = repeater.run(runs, jobs); !done)
        return fail(done.error());
    repeater.printSummary();
    if (repeater.exitCode() == 0)
        (void)removeFolder(folder->path());
    return repeater.exitCode();
}

} // namespace flotilla
