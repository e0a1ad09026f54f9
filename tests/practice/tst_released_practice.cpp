#include "formats/files/held_files.h"
#include "formats/input/run_link.h"
#include "formats/scenario/parser.h"
#include "formats/situation/situation_text.h"
#include "practice/coursework.h"
#include "practice/grading/grade_tables.h"
#include "practice/no_work.h"
#include "practice/progress.h"
#include "practice/puzzle.h"
#include "released/released.h"
#include "sim/exhaustive/shortest.h"

#include <QSettings>
#include <QStandardPaths>
#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::practice;
using namespace flotilla::test;

namespace {

QString releasedFile(const char *name)
{
    return releasedRoot() + QStringLiteral("/e99721c/") + QLatin1StringView(name);
}

QString ownMaterial(const char *name)
{
    return releasedRoot() + QStringLiteral("/bf5bebe/") + QLatin1StringView(name);
}

} // namespace

/// The files of students and teachers that an earlier version wrote still mean the same.
class TestReleasedPractice : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_released_practice"));
    }
    void init() { forgetWork(); }

    void handInsKeepTheirPoints()
    {
        const auto assignment = Assignment::load(releasedFile("class/week3.assignment"));
        QVERIFY(assignment);
        const auto files = gradeHandIns(*assignment, releasedFile("class/hand-ins"));
        const auto rows = gradesCsv(*assignment, *files, u',').trimmed().split('\n');
        const auto released = bytesOf(releasedFile("class/grades.csv")).trimmed().split('\n');
        QCOMPARE(rows.size(), released.size());
        for (qsizetype row = 0; row < rows.size(); ++row) // further columns are at the end
            QVERIFY2(rows[row].startsWith(released[row].trimmed() + ','), rows[row]);
    }

    void progressIsImported()
    {
        const QString file = releasedFile("progress.json");
        QVERIFY(progress::merge(file, bytesOf(file)));
        compareProgress();
    }

    void settingsKeepProgressAndAnswers()
    {
        progress::adoptSettings(QSettings(releasedFile("settings.conf"), QSettings::IniFormat));
        compareProgress();
        const Coursework work(*Assignment::load(releasedFile("class/week3.assignment")),
                              QStringLiteral("Ada Lovelace"));
        QCOMPARE(std::ranges::count(work.marks(), true, &TaskMark::isRight), 7);
    }

    void handInsWithOwnMaterialKeepTheirTable()
    {
        const auto assignment = Assignment::load(ownMaterial("class/own.assignment"));
        QVERIFY(assignment);
        const auto files = gradeHandIns(*assignment, ownMaterial("class/hand-ins"));
        QCOMPARE(gradesCsv(*assignment, *files, u',').replace("\r", ""),
                 bytesOf(ownMaterial("class/grades.csv")).replace("\r", ""));
    }

    /// The client of this lesson gets no answer, as long as it has retry=next without naming it.
    void anOwnLessonKeepsTheDefaultsOfItsRelease()
    {
        const QString folder = releasedRoot() + QStringLiteral("/abd72274/class/");
        const auto assignment = Assignment::load(folder + QStringLiteral("starved.assignment"));
        QVERIFY(assignment);
        const auto files = gradeHandIns(*assignment, folder + QStringLiteral("hand-ins"));
        QCOMPARE(gradesCsv(*assignment, *files, u',').replace("\r", ""),
                 bytesOf(folder + QStringLiteral("grades.csv")).replace("\r", ""));
    }

    /// Ada has seen the client starve with 0.14.0. Grace begins today, and sees it get its answer.
    void eachStudentGetsThePointForTheLessonThatSheSaw()
    {
        const QDir released(releasedRoot() + QStringLiteral("/aa6f01dc"));
        const QString oldFile = released.filePath(QStringLiteral("class/hand-ins/ada.txt"));
        const QFileInfo stored =
            QDir(released.filePath(QStringLiteral("work"))).entryInfoList(QDir::Files).first();
        QVERIFY(QDir().mkpath(KeptWork::folder()));
        QVERIFY(QFile::copy(stored.filePath(), KeptWork::folder() + u'/' + stored.fileName()));
        const QByteArray text =
            bytesOf(released.filePath(QStringLiteral("class/week6.assignment")));
        const auto assignment = Assignment::read({}, text);
        const auto keyOf = [](const Coursework &work) {
            return std::get<PredictionTask>(work.tasks()[0].content)
                .prediction()
                .rightOptionsWords();
        };
        const Coursework ada(*assignment, QStringLiteral("Ada Lovelace"));
        QVERIFY(ada.handIn() == *HandIn::read(bytesOf(oldFile)).at(0));
        QCOMPARE(keyOf(ada), u"No");
        Coursework grace(*assignment, QStringLiteral("Grace Hopper"));
        QCOMPARE(keyOf(grace), u"Yes");
        grace.answer(0, QStringLiteral("1"), true);

        const QTemporaryDir folder;
        QVERIFY(saveCopy(oldFile, folder.filePath(QStringLiteral("ada.txt"))));
        QVERIFY(saveFile(folder.filePath(QStringLiteral("grace.txt")), grace.handIn().write({})));
        auto files = *gradeHandIns(*assignment, folder.path());
        QVERIFY(files.at(0).marks.at(0).isRight && files.at(1).marks.at(0).isRight);
        files.pop_back();
        QCOMPARE(gradesCsv(*assignment, files, u',').replace("\r", ""),
                 bytesOf(released.filePath(QStringLiteral("class/grades.csv"))).replace("\r", ""));

        // This is the step for upgrading, with which a teacher prints the old key again.
        const QByteArray heading = QByteArray("lesson\n") + kOldRecordHeading.data() + '\n';
        QCOMPARE(Assignment::read({}, QByteArray(text).replace("lesson\n", heading))->id(),
                 ada.handIn().assignment);
    }

    void aLessonThatPlaysOnlyInItsOldReadingIsStillAssigned()
    {
        const auto read = [](const QByteArray &heading) {
            return Assignment::read(QStringLiteral("a"),
                                    "assignment \"A\"\nlesson\n" + heading
                                        + "\ncluster 3\nsay \"One\"\nask \"A leader?\" whether "
                                          "leader\ncrash 3\nsay \"Two\"\nend\n");
        };
        const auto assignment = read({});
        QVERIFY(assignment && assignment->errorWhenPlayedAlone);
        QCOMPARE(assignment->id(), read(kOldRecordHeading.data())->id());
    }

    void courseworkLeavesTheSettingsWholeAndACopyStays()
    {
        const QByteArray before = bytesOf(ownMaterial("coursework.conf"));
        const QSettings settings(ownMaterial("coursework.conf"), QSettings::IniFormat);
        const auto assignment = Assignment::load(ownMaterial("class/own.assignment"));
        progress::adoptSettings(settings);
        Coursework work(*assignment, QStringLiteral("Ada Lovelace"));
        QCOMPARE(work.handIn().write(assignment->title),
                 bytesOf(ownMaterial("class/hand-ins/ada.txt")));
        QCOMPARE(KeptWork().items()[progress::userEnteredLogsKey()].text.toUtf8(),
                 bytesOf(ownMaterial("logs/logs.txt")).trimmed());
        QCOMPARE(bytesOf(ownMaterial("coursework.conf")), before);

        work.recordHintTaken(2);
        work.answer(3, work.handIn().answers.at(0), false);
        progress::adoptSettings(settings); // at the next start
        const Coursework again(*assignment, QStringLiteral("Ada Lovelace"));
        QCOMPARE(again.handIn().answers.size(), std::size_t{4});
        QCOMPARE(again.marks()[2].hints, 2);
    }

    void commentsKeepTheMeaningThatAStudentSaw_data()
    {
        QTest::addColumn<QString>("folder");
        for (const char *version : {"bf5bebe", "e075db13"})
            QTest::newRow(version) << QStringLiteral("%1/%2/comments/")
                                          .arg(releasedRoot(), QLatin1StringView(version));
    }

    void commentsKeepTheMeaningThatAStudentSaw()
    {
        QFETCH(const QString, folder);
        const QString handIn = folder + QStringLiteral("ada.txt");
        const auto assignment = Assignment::load(folder + QStringLiteral("logs.assignment"));
        QVERIFY(assignment);
        const auto files = gradeHandIns(*assignment, handIn);
        QCOMPARE(gradesCsv(*assignment, *files, u',').replace("\r", ""),
                 bytesOf(folder + QStringLiteral("grades.csv")));

        const HandIn &ada = files->front().handIn;
        QVERIFY(importLegacyHandIn(
            QStringLiteral("assignments/%1/c596982c16a3a4cb").arg(ada.assignment),
            bytesOf(handIn)));
        const Coursework work(*assignment, ada.student);
        QVERIFY(work.handIn() == ada && std::ranges::all_of(work.marks(), &TaskMark::isRight));
        QCOMPARE(Coursework(*assignment, QStringLiteral("Bob")).handIn().assignment,
                 assignment->id());
    }

    void aCommentDoesNotChangeTheId()
    {
        for (const char *comment : {"# crashed", "# slides 14, 15", "// term 7", "\n# 14 15"}) {
            const auto assignment =
                Assignment::read({}, bytesOf(ownMaterial("class/own.assignment"))
                                         .replace("S2: 1 2", "S2: 1 2 " + QByteArray(comment)));
            QVERIFY2(assignment && assignment->id() == u"6bca73230662", comment);
        }
    }

    /// If this fails, a change of the reader of tables has made hand-ins foreign.
    void everyNotationKeepsItsIdAndTellsItsDoubts()
    {
        const auto assignment =
            Assignment::load(releasedRoot() + QStringLiteral("/e075db13/notations.assignment"));
        QVERIFY(assignment);
        QCOMPARE(assignment->id(), u"3dc73ec54adf");
        QVERIFY(!assignment->warnings.filter(u"Two readings fit").isEmpty());
    }

    void tablesThatTheEditorReadsDifferentlyKeepTheirCases()
    {
        const auto assignment =
            Assignment::load(releasedRoot() + QStringLiteral("/abd72274/readings.assignment"));
        QVERIFY(assignment);
        QCOMPARE(assignment->id(), u"0705f7d1ad12");
        QCOMPARE(assignment->warnings.filter(u"reads these lines differently").size(), 3);

        // The editor refuses this table.
        const auto numbered =
            Assignment::read({}, bytesOf(ownMaterial("class/own.assignment"))
                                     + "\nsituation log-possible\n,1,2\n1,1,1\n2,2,2\nend\n");
        QVERIFY2(numbered, numbered ? "" : numbered.error().message.c_str());
        QCOMPARE(numbered->warnings.filter(u"reads these lines differently").size(), 1);
    }

    void namesThatWereSplitAtTheirMarksKeepTheirHandIns()
    {
        const QString folder = releasedRoot() + QStringLiteral("/f9951a14/marks/");
        const auto assignment = Assignment::load(folder + QStringLiteral("thai.assignment"));
        QVERIFY(assignment);
        const auto files = gradeHandIns(*assignment, folder + QStringLiteral("ada.txt"));
        QCOMPARE(gradingStateId(files->front().state), u"ok");
        QVERIFY(files->front().marks.at(0).isRight);
        QVERIFY(files->front().handIn.assignment != assignment->id());
    }

    void storedWorkGivesTheSameHandInAndPoints()
    {
        const QDir released(releasedRoot() + QStringLiteral("/e075db13"));
        const auto path = [&](const char *name) {
            return released.filePath(QLatin1StringView(name));
        };
        const QFileInfo stored = QDir(path("work")).entryInfoList(QDir::Files).first();
        QVERIFY(QDir().mkpath(KeptWork::folder()));
        QVERIFY(QFile::copy(stored.filePath(), KeptWork::folder() + u'/' + stored.fileName()));
        const auto assignment = Assignment::load(path("class/week5.assignment"));
        const Coursework work(*assignment, QStringLiteral("Ada Lovelace"));
        QVERIFY(work.handIn() == *HandIn::read(bytesOf(path("class/hand-ins/ada.txt"))).at(0));
        const auto files = gradeHandIns(*assignment, path("class/hand-ins"));
        QCOMPARE(gradesCsv(*assignment, *files, u',').replace("\r", ""),
                 bytesOf(path("class/grades.csv")).replace("\r", ""));
    }

    void tablesOfLogsAndTheirLinkAreReadWhole()
    {
        const auto textIn = [](const char *name) {
            return QString::fromUtf8(bytesOf(ownMaterial(name)));
        };
        const auto linked = parseLink(textIn("logs/link.txt").trimmed());
        QVERIFY(linked);
        for (const QString &text : {textIn("logs/logs.txt"), textIn("logs/logs.md"),
                                    std::get<LinkedLogTable>(*linked).text}) {
            const auto read = situation::readSituation(text);
            QVERIFY(read && read->firstAlterationMessage.isEmpty());
            QCOMPARE(textOf(read->situation), textIn("logs/logs.txt"));
        }
    }

    void linksOpenTheSame()
    {
        const QStringList links = linksOfRelease();
        QCOMPARE(links.size(), 4);
        const QString run =
            QString::fromUtf8(bytesOf(releasedFile("scenarios/slow-save.flotilla")));
        QVERIFY(*parseLink(links[0]) == LinkTarget(LinkedLesson{26, 2}));
        QVERIFY(
            *parseLink(links[1])
            == LinkTarget(LinkedBuiltInScenario{QStringLiteral("partition"), Instant{500'000}}));
        QVERIFY(*parseLink(links[2]) == LinkTarget(LinkedRun{run, Instant{110'000}}));
    }

    void aPuzzleAndItsLinkKeepTheirPar()
    {
        const auto linked = parseLink(linksOfRelease().last());
        QVERIFY(linked);
        for (const QByteArray &text : {bytesOf(releasedFile("puzzle.flotilla")),
                                       std::get<LinkedRun>(*linked).scenario.toUtf8()}) {
            const auto script = parseScript(QStringLiteral("puzzle"), text);
            const auto puzzle = script ? puzzleOf(*script) : script.error();
            QVERIFY(puzzle);
            QCOMPARE(search::findShortestRun(puzzle->problem, {}).moves.size(), std::size_t{3});
        }
    }

private:
    static QStringList linksOfRelease()
    {
        return QString::fromUtf8(bytesOf(releasedFile("links.txt"))).simplified().split(u' ');
    }
    static void compareProgress()
    {
        const QString puzzle = QStringLiteral("split-vote");
        const QString asked =
            progress::rightAnswerCountKey(QStringLiteral("reply"), QStringLiteral("hard"));
        QCOMPARE(progress::of(progress::unhintedBestMovesKey(puzzle)),
                 builtInPuzzle(puzzle)->par.value_or(-1));
        QCOMPARE(progress::of(asked), 3);
        QCOMPARE(progress::of(progress::rolePlayRightCountKey()), 2);
        QCOMPARE(progress::rightPredictionCount(QStringLiteral("02-heartbeats")), 1);
        QCOMPARE(progress::of(QStringLiteral("lessons/02-heartbeats/done")), 1);
    }
};

QTEST_GUILESS_MAIN(TestReleasedPractice)
#include "tst_released_practice.moc"
