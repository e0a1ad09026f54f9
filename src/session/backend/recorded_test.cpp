#include "session/backend/recorded_test.h"

#include "formats/files/system_files.h"
#include "formats/input/natural_order.h"
#include "own_raft/diagnose.h"
#include "session/backend/trace_file.h"

#include <QDirIterator>
#include <QFileInfo>

#include <algorithm>

namespace flotilla {

QStringList recordingFilesIn(const QString &folder)
{
    QStringList files;
    QDirIterator found(folder, {QStringLiteral("*.raft")}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (found.hasNext())
        if (const QString file = found.next();
            !isSystemClutter(QDir(folder).relativeFilePath(file)))
            files.append(file);
    sortNaturally(files);
    return files;
}

QList<RecordedTest> checkRecording(const QStringList &files)
{
    RecordedTest blank;
    blank.file = files.front();
    blank.name = QFileInfo(blank.file).completeBaseName();
    const auto recordings = loadRecordings(files);
    if (!recordings) {
        blank.problem = QString::fromStdString(recordings.error().message);
        return {blank};
    }
    QList<RecordedTest> tests;
    for (const RaftRecording &recording : *recordings) {
        RecordedTest &test = tests.emplace_back(blank);
        if (!recording.test.empty())
            test.name = QString::fromStdString(recording.test);
        if (!recording.steps.empty())
            test.file = QString::fromStdString(recording.files[recording.steps.front().file]);
        if (tests.size() > 1 && test.name == tests.front().name)
            test.name += QStringLiteral("#%1").arg(tests.size());
        test.diagnosis = diagnose(recording);
        test.lineCount = recording.lines;
        test.isCutOff = recording.isCutOff;
        test.durationMicros = recording.endMicros;
    }
    return tests;
}

void sortByVerdict(QList<RecordedTest> &tests)
{
    std::stable_sort(tests.begin(), tests.end(), [](const RecordedTest &a, const RecordedTest &b) {
        return isWorse(a.diagnosis, b.diagnosis)
               || (!isWorse(b.diagnosis, a.diagnosis) && !a.problem.isEmpty()
                   && b.problem.isEmpty());
    });
}

} // namespace flotilla
