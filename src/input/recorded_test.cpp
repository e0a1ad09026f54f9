#include "input/recorded_test.h"

#include "input/natural_order.h"
#include "input/trace_file.h"

#include <QDirIterator>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace flotilla {

QStringList recordingsIn(const QString &folder)
{
    QStringList files;
    QDirIterator found(folder, {QStringLiteral("*.raft")}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (found.hasNext())
        files.append(found.next());
    sortNaturally(files);
    return files;
}

RecordedTest checkRecording(const QString &file)
{
    RecordedTest test;
    test.file = file;
    test.name = QFileInfo(file).completeBaseName();
    const auto recording = loadRecording(file);
    if (!recording) {
        test.problem = QString::fromStdString(recording.error().message);
        return test;
    }
    if (!recording->test.empty())
        test.name = QString::fromStdString(recording->test);
    test.broken = checkRules(*recording);
    test.servers = recording->servers;
    test.lines = recording->lines;
    test.isCutOff = recording->isCutOff;
    test.micros = recording->steps.empty() ? 0 : recording->steps.back().micros;
    test.brokenAt =
        test.broken.empty() ? test.micros : recording->steps[test.broken.front().step].micros;
    return test;
}

void sortByVerdict(QList<RecordedTest> &tests)
{
    const auto rank = [](const RecordedTest &test) {
        return !test.broken.empty() ? 0 : !test.problem.isEmpty() ? 1 : 2;
    };
    std::stable_sort(tests.begin(), tests.end(), [&](const RecordedTest &a, const RecordedTest &b) {
        return rank(a) < rank(b);
    });
}

} // namespace flotilla
