#include "app/cli_recordings.h"

#include "app/cli_verb.h"
#include "app/terminal.h"
#include "input/recorded_test.h"
#include "input/trace_file.h"

#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <string>

namespace flotilla {

namespace {

std::string secondsText(std::int64_t micros)
{
    return QString::number(static_cast<double>(micros) / 1e6, 'f', 3).toStdString() + " s";
}

void print(const RecordedTest &test)
{
    const std::string name = test.name.toStdString();
    if (!test.problem.isEmpty())
        return say(stdout, name + ": cannot be read: " + test.problem.toStdString());
    if (test.isCutOff)
        say(stdout, test.file.toStdString() + ": the last line is incomplete and was ignored");
    if (test.broken.empty())
        return say(stdout, name + ": no broken rules in "
                               + QLocale::c().toString(qulonglong{test.lines}).toStdString()
                               + " lines, " + secondsText(test.micros));
    say(stdout, name + ": breaks a rule after " + secondsText(test.brokenAt) + " ("
                    + test.file.toStdString() + ':' + std::to_string(test.broken.front().line)
                    + ')');
    for (const BrokenRule &broken : test.broken)
        say(stdout, broken.words());
}

} // namespace

bool holdsRecordings(const QString &name)
{
    return QFileInfo(name).isDir() || isRecordingFile(name);
}

int checkRecordings(const QString &name)
{
    const bool isFolder = QFileInfo(name).isDir();
    const QStringList files = isFolder ? recordingsIn(name) : QStringList{name};
    if (files.isEmpty())
        return fail({name.toStdString()
                         + ": there are no recordings (*.raft) in this folder. To make some: "
                           "flotilla-cli recorder --help",
                     Fault::BadInput});
    QList<RecordedTest> tests;
    for (const QString &file : files)
        tests.append(checkRecording(file));
    if (!isFolder && !tests.front().problem.isEmpty())
        return fail({tests.front().problem.toStdString(), Fault::BadInput});
    sortByVerdict(tests);
    for (const RecordedTest &test : tests)
        print(test);
    const auto broken = std::count_if(
        tests.begin(), tests.end(), [](const RecordedTest &test) { return !test.broken.empty(); });
    if (isFolder)
        say(stdout, std::to_string(tests.size()) + (tests.size() == 1 ? " test, " : " tests, ")
                        + std::to_string(broken) + (broken == 1 ? " breaks" : " break")
                        + " a rule of Figure 2");
    if (broken > 0)
        return 3;
    const bool isRead = std::all_of(tests.begin(), tests.end(), [](const RecordedTest &test) {
        return test.problem.isEmpty();
    });
    return isRead ? 0 : 2;
}

} // namespace flotilla
