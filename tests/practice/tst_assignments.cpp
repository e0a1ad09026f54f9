#include "formats/input/file_kind.h"
#include "formats/scenario/parser.h"
#include "practice/answer.h"
#include "practice/grading/grade_tables.h"
#include "practice/grading/roster.h"
#include "practice/puzzle.h"
#include "practice/quiz.h"
#include "sim/exhaustive/shortest.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QRegularExpression>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::practice;

namespace {

Assignment assignmentOf(const QByteArray &text)
{
    const auto assignment = Assignment::read(QStringLiteral("a"), text);
    return assignment ? *assignment : Assignment{};
}

Assignment small()
{
    return assignmentOf("assignment \"Week 3\"\nquestions electable count=2 grade=easy\n"
                        "questions reply\n");
}

/// The logs are those of the paper's Figure 8(c).
Assignment ownMaterial()
{
    const QByteArray logs = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\nend\n";
    return assignmentOf("assignment \"Mine\"\nsituation electable points=3\n" + logs
                        + "situation committed \"From a slide.\"\n" + logs
                        + "situation can-be-lost entry=2/2\n" + logs
                        + "situation log-possible\n  a: 1 2\n  b: 2 2\n  c: 1\nEnd # of it\n"
                          "puzzle points=5\ncluster 3\npreset S1 currentTerm=1 commitIndex=0\n"
                          "goal S2 state=Leader term=1 commit=0\nend\n"
                          "lesson 8\nrole count=2\nquestions reply count=2 seed=7\n");
}

Question questionOfTask(const Task &task)
{
    if (const auto *own = std::get_if<SituationTask>(&task.content))
        return *own->question;
    if (const auto *role = std::get_if<RolePlayTask>(&task.content))
        return makeRolePlayQuiz(role->seed)->selectQuestion(role->index);
    const auto &asked = std::get<QuestionTask>(task.content);
    return makeQuestion(asked.kind, asked.grade, asked.seed);
}

/// Returns a hand-in whose first answers are right, and whose others are wrong.
HandIn handInOf(const Assignment &assignment, const QString &student, std::size_t right)
{
    HandIn handIn{assignment.id(), student, {}};
    for (const Task &task : assignment.tasksForStudent(student)) {
        const std::size_t place = handIn.answers.size();
        if (const auto *level = std::get_if<PuzzleTask>(&task.content)) {
            auto moves = search::findShortestRun(level->puzzle->problem, {}).moves;
            moves.resize(place < right ? moves.size() : 1);
            handIn.answers[place] = serializePuzzleMoves(moves);
            continue;
        }
        if (const auto *asked = std::get_if<PredictionTask>(&task.content)) {
            const std::size_t key = asked->prediction().rightOptionIndexes.front();
            handIn.answers[place] = QString::number(place < right ? key + 1 : key == 0 ? 2 : 1);
            continue;
        }
        const Question question = questionOfTask(task);
        Answer answer = question.right;
        for (unsigned picked = 0; place >= right && answer == question.right; ++picked)
            pick(question, answer, 0, picked);
        handIn.answers[place] = serializeAnswer(question, answer);
    }
    return handIn;
}

struct Zipped {
    QByteArray name;
    QByteArray content;
    quint32 claimedSize = 0; ///< 0: the true one
};

/// Returns a zip whose files are stored without compression.
QByteArray zipOf(const QList<Zipped> &files)
{
    const auto number = [](qint64 value, int bytes) {
        QByteArray text;
        for (int at = 0; at < bytes; ++at)
            text += static_cast<char>(value >> (8 * at));
        return text;
    };
    QByteArray zip;
    QByteArray directory;
    for (const auto &[name, content, claimedSize] : files) {
        quint32 crc = ~0U;
        for (const char byte : content) {
            crc ^= static_cast<uchar>(byte);
            for (int bit = 0; bit < 8; ++bit)
                crc = (crc >> 1) ^ (crc % 2 * 0xedb88320U);
        }
        const QByteArray head =
            number(20, 2) + QByteArray(8, 0) + number(~crc, 4) + number(content.size(), 4)
            + number(claimedSize > 0 ? claimedSize : content.size(), 4) + number(name.size(), 4);
        directory +=
            "PK\1\2" + number(20, 2) + head + QByteArray(10, 0) + number(zip.size(), 4) + name;
        zip += "PK\3\4" + head + name + content;
    }
    return zip + directory + "PK\5\6" + QByteArray(4, 0) + number(files.size(), 2).repeated(2)
           + number(directory.size(), 4) + number(zip.size(), 4) + QByteArray(2, 0);
}

QByteArray encoded(const QByteArray &utf8, QStringConverter::Encoding encoding)
{
    return QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(QString::fromUtf8(utf8));
}

QByteArray wrapped(const QByteArray &text, qsizetype width, const QByteArray &lineEnd)
{
    QByteArray lines;
    for (qsizetype at = 0; at < text.size(); at += width)
        lines += text.mid(at, width) + lineEnd;
    return lines;
}

/// Returns a file as editors and mail programs leave it.
QByteArrayList savedForms(const QByteArray &file)
{
    const auto with = [&](const char *from, const char *to) {
        return QByteArray(file).replace(from, to);
    };
    const QByteArray mail = "From: ada@example.org\r\nSubject: Week 3\r\n\r\n";
    return {file,
            with("\n", "\r\n"),
            with("\n", "\r"),
            with("\n", "  \r\r\n"),
            with(" ", "\xc2\xa0"),
            R"({\rtf1\ansi{\fonttbl\f0 Menlo;}\f0\fs24 )" + with("\n", "\\\n") + '}',
            "<html><p dir=\"ltr\">"
                + with(" ", "&nbsp;").replace("(", "&#40;").replace("\n", "<br>"),
            R"({\rtf1 {\lang1033 )" + with("\n", "}\r\n\\par {\\*\\bkmkstart x}{\\fi-360 ") + "}}",
            "\xef\xbb\xbf" + file,
            encoded(with("\n", "\r\n"), QStringConverter::Utf16LE),
            encoded(file, QStringConverter::Utf16BE),
            QString::fromUtf8(file).toLatin1(),
            mail + "Dear teacher,\r\n> " + with("\n", "\r\n> ") + "\r\n-- \r\nSent from my phone",
            mail + wrapped(with("\n", " "), 30, "\r\n"),
            mail + wrapped(with("\n", " "), 30, "=\r\n").replace(" ", "=20"),
            mail + "--b\r\nContent-Transfer-Encoding: base64\r\nContent-Type: text/plain\r\n\r\n"
                + wrapped(file.toBase64(), 76, "\r\n") + "--b--\r\n"};
}

void save(const QTemporaryDir &folder, const QString &name, const QByteArray &content)
{
    QDir().mkpath(QFileInfo(folder.filePath(name)).path());
    QFile file(folder.filePath(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
}

std::size_t totalPoints(const GradedFile &file)
{
    return static_cast<std::size_t>(practice::totalPoints(file.marks));
}

QString statesOf(const std::vector<GradedFile> &files)
{
    QStringList states;
    for (const GradedFile &file : files)
        states << gradingStateId(file.state) + QString::number(totalPoints(file));
    return states.join(u' ');
}

/// Returns the students as they type their names, or the error.
QString studentsOf(const QByteArray &bytes)
{
    const auto roster = Roster::read({}, bytes);
    if (!roster)
        return QString::fromStdString(roster.error().message);
    QStringList names;
    for (const Roster::Student &student : roster->students())
        names << (roster->findStudent(student.firstNameFirst) ? student.firstNameFirst
                                                              : QStringLiteral("?"));
    return names.join(u'+');
}

QByteArray smallFile(const char *name, std::size_t right)
{
    return handInOf(small(), QString::fromUtf8(name), right).write({});
}

} // namespace

class TestAssignments : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsAnAssignmentAsPeopleTypeIt()
    {
        QCOMPARE(small().tasks.size(), 3U);
        const QByteArray typed =
            "# mine\r\nAssignment “Week  3”\r\n\r\n\tquestions Electable grade = "
            "Easy count＝2 # two\r\nquestion reply";
        for (const QByteArray &text : {typed, encoded(typed, QStringConverter::Utf16LE)}) {
            QCOMPARE(kindOf(text).kind, FileType::Assignment);
            QCOMPARE(assignmentOf(text).id(), small().id());
        }
    }

    void namesTheLineOfAMistake_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("said");
        const auto row = [](const QByteArray &line, const char *said) {
            QTest::newRow(said) << "assignment \"A\"\n" + line << QString::fromUtf8(said);
        };
        row("questions electible", "a:2: unknown word \"electible\"; did you mean \"electable\"?");
        row("questions reply count=-1", "a:2: count must be");
        row("questions reply count=60\nquestions reply count=41", "a:3: an assignment can have");
        row("questions reply grade=3", "a:2: grade must be");
        row("questions reply 3", "a:2: \"3\" is not possible");
        row("puzzle split-vot", "a:2: unknown word \"split-vot\"; did you mean \"split-vote\"?");
        row("questions reply points=0.5", "a:2: points must be");
        row("hints none", "a:2: write hints cost");
        row("puzzle\nquestions reply", "a:2: write your own level below");
        row("puzzle\ncluster 3\ngoal leader S2\nend", "a:4:6: \"leader\" means any leader");
        row("situation electable\nS1: 1", "a:2: write the logs below");
        row("situation electable\nS1: 2 1\nend", "a:2: these logs cannot exist");
        row("situation can-be-lost entry=1/2\nS1: 1\nend", "a:2: name an entry");
        row("situation electable\nS1: 1\nFigure 8\nend", "a:2: write each log in full");
        row("lesson 99", "a:2: name a lesson");
        row("lesson 17", "a:2: this lesson does not run");
        row("lesson\ncluster 3\nsay \"A\"\nend", "a:2: the lesson asks for no prediction");
        row("role count=11", "a:2: a run has 10 decisions");
        row("seed x", "a:2: write one whole number");
        row("assignment \"B\"", "a:2: an assignment begins with one line");
        row("", "a: the assignment has no task");
        row("# \xd6\xd0\xce\xc4", "a:2:3: the file is not UTF-8");
        QTest::newRow("hand-in") << HandIn().write({}) << "a: this is a student's hand-in";
    }
    void namesTheLineOfAMistake()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, said);
        const auto read = Assignment::read(QStringLiteral("a"), text);
        QVERIFY(!read);
        QCOMPARE(QString::fromStdString(read.error().message).left(said.size()), said);
    }

    void casesDependOnTheNameButNotOnItsSpelling()
    {
        const auto seedOf = [](const char *name) {
            return std::get<QuestionTask>(
                       small().tasksForStudent(QString::fromUtf8(name)).at(1).content)
                .seed;
        };
        QCOMPARE(seedOf("Zoë Li"), seedOf(" zoe\xcc\x88\xe3\x80\x80ＬI"));
        QVERIFY(seedOf("Zoë Li") != seedOf("Zoe Li"));
        QVERIFY(seedOf("007") != seedOf("7"));
        // Assignments that are handed out rely on these.
        QCOMPARE(small().id() + u' ' + QString::number(seedOf("张三")),
                 QStringLiteral("d422fd306221 187202751"));
    }

    void noChangeOfAHandInGoesUnnoticed()
    {
        HandIn handIn = handInOf(small(), QStringLiteral("张 (三) =1"), 1);
        handIn.hints[2] = 4;
        const QByteArray file = handIn.write(QStringLiteral("Week 3"));
        QCOMPARE(kindOf(file).kind, FileType::HandIn);
        QCOMPARE(handIn.fileName(QStringLiteral("../a:b")),
                 QStringLiteral("a b - 张 三 1.hand-in.txt"));
        for (qsizetype at = 0; at < file.size(); ++at) {
            QByteArray changed = file;
            changed[at] = static_cast<char>(changed[at] ^ 1);
            for (const QByteArray &bytes : {changed, file.left(at)})
                for (const Result<HandIn> &read : HandIn::read(bytes))
                    QVERIFY2(!read || *read == handIn, bytes);
        }
    }

    void gradesAClassHoweverItsFilesWereSaved()
    {
        const bool isSoak = qEnvironmentVariableIsSet("FLOTILLA_SOAK");
        const int students = isSoak ? 200 : 16;
        QByteArray text = "assignment \"All\"\npuzzle split-vote\n";
        for (const QString &kind : questionKindIds())
            text += "questions " + kind.toUtf8() + "\nquestions " + kind.toUtf8() + " grade=hard\n";
        const Assignment assignment = assignmentOf(text);
        const QTemporaryDir folder;
        for (int i = 0; i < students; ++i) {
            const QString name = QStringLiteral("学生 Zoë %1").arg(i);
            const QByteArrayList forms =
                savedForms(handInOf(assignment, name, static_cast<std::size_t>(i % 22))
                               .write(assignment.title));
            save(folder, QStringLiteral("%1/answers.txt").arg(name), forms[i % forms.size()]);
        }
        QElapsedTimer clock;
        clock.start();
        const std::vector<GradedFile> files = *gradeHandIns(assignment, folder.path());
        qInfo("%d hand-ins of 21 tasks in %lld ms", students, clock.elapsed());
        QVERIFY(!isSoak || clock.elapsed() < 10'000);
        QCOMPARE(files.size(), static_cast<std::size_t>(students));
        for (std::size_t i = 0; i < files.size(); ++i) {
            QVERIFY2(files[i].state == GradedFile::State::Graded,
                     qPrintable(files[i].file + files[i].note));
            QCOMPARE(files[i].handIn.student, QStringLiteral("学生 Zoë %1").arg(i));
            QCOMPARE(totalPoints(files[i]), i % 22);
        }
    }

    void namesBadFilesAndGradesTheRest()
    {
        const QTemporaryDir folder;
        HandIn unfit = handInOf(small(), QStringLiteral("Eve"), 3);
        unfit.answers[0] = QStringLiteral("S9");
        HandIn other = unfit;
        other.assignment = assignmentOf("assignment \"Week 4\"\nquestions reply").id();
        const QByteArrayList contents{smallFile("Ada", 3),
                                      smallFile("ada", 3).replace("\n", "\r\n"),
                                      smallFile("Bob", 1),
                                      smallFile("Bob", 2),
                                      smallFile("Cy", 3).left(70),
                                      smallFile("Cy", 3).replace("Cy", "Di"),
                                      {},
                                      unfit.write({}),
                                      other.write({}),
                                      "%PDF-1.4",
                                      "Hello",
                                      smallFile("Zed", 0)};
        for (qsizetype i = 0; i < contents.size(); ++i)
            save(folder, QString::number(i), contents[i]);
        for (const char *clutter : {".DS_Store", "Thumbs.db", "__MACOSX/0", "grades.csv"})
            save(folder, QLatin1StringView(clutter), "x");
        const std::vector<GradedFile> files =
            *gradeHandIns(small(), folder.path(), {folder.filePath(QStringLiteral("grades.csv"))});
        QStringList states;
        for (const GradedFile &file : files) {
            states << gradingStateId(file.state) + QString::number(totalPoints(file));
            QCOMPARE(file.note.isEmpty(), file.state == GradedFile::State::Graded);
        }
        QCOMPARE(states.join(u' '),
                 QStringLiteral("ok3 duplicate0 conflict1 conflict2 damaged0 damaged0 damaged0 "
                                "damaged0 foreign0 foreign0 foreign0 ok0"));
    }

    void ownSituationsHaveKeysReasonsAndRuns()
    {
        const Assignment assignment = ownMaterial();
        QCOMPARE(assignment.tasks.size(), 11U);
        QStringList keys;
        for (std::size_t task = 0; task < 4; ++task) {
            const Question question = questionOfTask(assignment.tasks[task]);
            keys << serializeAnswer(question, question.right);
            QVERIFY(!question.view.servers[0].traits.showsTerm);
            for (const unsigned picked : possiblePicks(question, 0)) {
                const Feedback feedback = judge(question, {{{picked}}});
                QVERIFY(!feedback.verdict.isEmpty() && !feedback.reason.isEmpty());
                QVERIFY(task == 3 || parseScript({}, feedback.scenario.toUtf8()));
            }
        }
        QCOMPARE(keys.join(u' '), QStringLiteral("S1,S2,S3,S5 1 open impossible"));
        QVERIFY(questionOfTask(assignment.tasks[1]).text.startsWith(u"From a slide.\n"));
    }

    void pointsFollowWeightsAndHints()
    {
        Assignment assignment = ownMaterial();
        HandIn handIn = handInOf(assignment, QStringLiteral("Ada"), 11);
        const auto points = [&] { return practice::totalPoints(*markHandIn(assignment, handIn)); };
        QCOMPARE(points(), 17);
        handIn.hints[4] = 2;
        QCOMPARE(points(), 15);
        handIn.hints[4] = 9;
        QCOMPARE(points(), 12);
        assignment.hints = HintPolicy::Free;
        assignment.tasks[0].points = 4;
        QCOMPARE(assignment.id(), handIn.assignment);
        QCOMPARE(points(), 18);
        QVERIFY(gradesCsv(assignment, {{{}, {}, {}, handIn, *markHandIn(assignment, handIn)}}, u',')
                    .endsWith(",1,9,18\r\n"));
        handIn = handInOf(assignment, QStringLiteral("Ada"), 0);
        QCOMPARE(points(), 0);
    }

    /// Hand-ins have only the answers, so the keys of what is handed out must not change.
    void lessonsAndRolesKeepTheirKeys()
    {
        QString keys;
        for (const int number :
             {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 23, 24, 25, 26, 27, 28}) {
            const auto lesson = builtInAssignedLesson(number);
            QVERIFY2(lesson, lesson ? "" : lesson.error().message.c_str());
            for (const Prediction &prediction : lesson->predictions)
                for (const std::size_t option : prediction.rightOptionIndexes)
                    keys += QString::number(option + 1);
            keys += u' ';
        }
        const Assignment assignment = ownMaterial();
        QVERIFY(
            std::get<QuestionTask>(assignment.tasksForStudent(QStringLiteral("Bob"))[10].content)
                .seed
            == 8);
        const auto run = makeRolePlayQuiz(
            std::get<RolePlayTask>(assignment.tasksForStudent({})[8].content).seed);
        for (std::size_t place = 0; place < run->size(); ++place) {
            const Question question = run->selectQuestion(place);
            keys += serializeAnswer(question, question.right) + u' ';
        }
        QCOMPARE(keys + assignment.id(),
                 QStringLiteral("21 22 21 11 3 2112 32 21 22 332 22 21 21 1 31 22 2 1 11 2 3 "
                                "none no none yes no no 3,4,5 6 no yes cbdfce77dfa8"));
    }

    void namesTheCommonestWrongAnswer()
    {
        const Assignment assignment = assignmentOf("assignment \"A\"\nsituation electable\nS1: 1 "
                                                   "2\nS2: 1\nS3: 1 2\nend\nquestions electable");
        std::vector<GradedFile> files;
        for (const char *answer : {"S1,S3", "S1", "S1,S2,S3", "S1,S2,S3"}) {
            const HandIn handIn{{},
                                QString::number(files.size()),
                                {{0, QLatin1StringView(answer)}, {1, QStringLiteral("none")}}};
            files.push_back({{}, {}, {}, handIn, *markHandIn(assignment, handIn)});
        }
        QCOMPARE(taskSummaryLines(assignment, files).join(u'\n'),
                 QStringLiteral("task 1 electable: 1 of 4 right; commonest wrong answer (2): "
                                "\"S1, S2, S3\" instead of \"S1, S3\"\n"
                                "task 2 electable: 0 of 4 right; commonest wrong answer (4): "
                                "a server missing"));
    }

    void readsZipsWithinLimits()
    {
        const QTemporaryDir folder;
        const auto grade = [&](const QList<Zipped> &files) {
            save(folder, QStringLiteral("all.zip"), zipOf(files));
            const auto graded = gradeHandIns(small(), folder.filePath(QStringLiteral("all.zip")));
            return graded ? statesOf(*graded) : QString::fromStdString(graded.error().message);
        };
        if (grade({}).contains(u"without libzip"))
            QSKIP("libzip is not installed");
        const QByteArray ada = smallFile("Ada", 3);
        const QByteArray document = zipOf({{"word/document.xml", smallFile("Bob", 2)}});
        const QList<Zipped> bomb{{"a", "0", 4'000'000'000}, {"b", "0", 4'000'000'000}};
        QCOMPARE(grade({{"../1.txt", ada},
                        {"__MACOSX/._1.txt", "x"},
                        {"2/work.zip", zipOf({{"notes.txt", "x"}, {"b.docx", document}})},
                        {"3.zip", zipOf({{"a.zip", zipOf({{"b.zip", zipOf({{"c", ada}})}})}})},
                        {"4.zip", zipOf(bomb)},
                        {"5.zip", document.left(90)},
                        {"6.zip", zipOf({{"notes.txt", "x"}})},
                        {"7.csv", smallFile("Cy", 1) + smallFile("Di", 0)}}),
                 QStringLiteral("ok3 ok2 damaged0 damaged0 damaged0 foreign0 ok1 ok0"));
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).size(), 1);
        QVERIFY(grade(bomb).contains(u"all.zip: it unpacks to more than"));
        QVERIFY(grade(QList<Zipped>(30, {"a.zip", zipOf({{"a", "0", 90'000'000}})}))
                    .contains(u"all.zip: it unpacks to more than"));
    }

    void writesTheGradebookOfARoster_data()
    {
        QTest::addColumn<QByteArray>("roster");
        QTest::addColumn<QString>("upload"); // with the student's name and number
        QTest::addColumn<QString>("states");
        QTest::addColumn<QByteArray>("gradebook");
        QTest::newRow("Canvas")
            << QByteArray(
                   "\xef\xbb\xbfStudent,ID,SIS User ID,SIS Login ID,Section,Week 3 (88),Final "
                   "Score\n"
                   "    Points Possible,,,,,10.00,(read only)\n\"Lovelace, Ada\",1,007,al,A,,\n"
                   "\"Li, Bo\",2,,bl,A,,\n\"Li, Bo\",3,,b2,A,,\n=Cy,4,,cy,B,,\n")
            << "%1_LATE_%2_900_a.txt"
            << "ok3 conflict1 ok2 unlisted1 missing0"
            << QByteArray("Student,'ID','SIS User ID','SIS Login ID','Section','Week 3 (88)'\n"
                          "Points Possible,,,,,10\n'Lovelace, Ada','1','007','al','A',10\n"
                          "'Li, Bo','3',,'b2','A',6.67\n");
        QTest::newRow("Moodle's worksheet")
            << QByteArray("Identifier,\"Full name\",Grade,\"Maximum Grade\",\"Online text\",\"Last "
                          "modified (grade)\"\r\n\"Participant 1\",\"Ada "
                          "Lovelace\",,\"100,00\",\"a\n\"\"b\",-\r\n"
                          "Participant 2,Bo Li,,100.00,,-\r\nParticipant 3,Bo Li,,100.00,,-\r\n"
                          "Participant 4,Cy,,100.00,,-\r\n")
            << "%1_%2_assignsubmission_file_/a.txt"
            << "ok3 conflict1 ok2 unlisted1 missing0"
            << QByteArray(
                   "Student,'Identifier','Last modified (grade)','Grade'\n"
                   "'Ada Lovelace','Participant 1','-',100\n'Bo Li','Participant 3','-',66.67\n");
        QTest::newRow("Moodle's gradebook")
            << QByteArray("First name;Last name;Email address\nAda;Lovelace;al@x\nBo;Li;bl@x\n")
            << "%1%2"
            << "ok3 ok2"
            << QByteArray(
                   "Student,'Email address','Week 3'\n'Ada Lovelace','al@x',3\n'Bo Li','bl@x',2\n");
        QTest::newRow("names") << QByteArray("Lovelace, Ada\n\nCy\n") << "%1%2"
                               << "ok3 unlisted2 missing0"
                               << QByteArray("Student,'Week 3'\n'Lovelace, Ada',3\n");
    }
    void writesTheGradebookOfARoster()
    {
        QFETCH(QByteArray, roster);
        QFETCH(QString, upload);
        QFETCH(QString, states);
        QFETCH(QByteArray, gradebook);
        const QTemporaryDir folder;
        save(folder, QStringLiteral("a"), smallFile("ada lovelace", 3));
        save(folder, upload.arg(u"libo", u"3"), smallFile("Bo Li", 2));
        if (upload.contains(u'_')) {
            save(folder, upload.arg(u"cy", u"4"), smallFile("Ada Lovelace", 1));
            save(folder, QStringLiteral("z"), smallFile("Bo Li", 1));
        }
        const auto read = Roster::read({}, roster);
        QVERIFY(read);
        const std::vector<GradedFile> files = *gradeHandIns(small(), folder.path(), {}, &*read);
        QCOMPARE(statesOf(files), states);
        QCOMPARE(gradebookCsv(small(), files, *read, *gradebookColumnOf(small(), *read)),
                 gradebook.replace('\'', '"').replace("\n", "\r\n"));
    }

    void readsRostersAsPeopleSaveThem_data()
    {
        QTest::addColumn<QByteArray>("roster");
        for (const char *roster :
             {"Course 2027\n\nName,Email\nAda Lovelace,a@x\nBo Li,b@x\nTotal,2\n",
              "Students,,\r\n,,\r\nLAST NAME,first_name,\r\nLovelace,Ada,x\r\n,,\r\nLi,Bo,\r\n",
              "Course:;Raft, part 1\nNom;Prénom\nLovelace;Ada\nNom;Prénom\nLi;Bo",
              "sep=;\nName;Group\nLovelace, Ada;A, B, C\nLi, Bo;A",
              "Name,First name,Email\nLovelace,Ada,a@x\nLi,Bo,b@x",
              "Name,First name\nAda Lovelace,Ada\nBo Li,Bo", "Name,Surname\nAda,Lovelace\nBo,Li",
              "Nachname\tVorname\nLovelace\tAda\nLi\tBo", "Apellido(s),Nombre\nLovelace,Ada\nLi,Bo",
              "```\n| Name | ID |\n|---|---|\n| Ada Lovelace | 1 |\n| Bo Li | 2 |\n```\n",
              "Students\nLovelace, Ada\nLi, Bo", "Students,\nName,Group\nAda Lovelace,A\nBo Li,B",
              "Course 2027\n\nAda Lovelace\nBo Li", "Ada Lovelace\n\nLi, Bo\nStudent, Test",
              "Ada Lovelace,a@x,A\nBo Li,b@x,B",
              "Our class\n\n2027001;Lovelace, Ada\n2027002;Li, Bo",
              "Ada\tLovelace\ta@x\nBo\tLi\tb@x",
              ("LastName,FirstName,ID,SIS Login ID,Section\n  Points Possible\nLovelace,Ada,1,a,A\n"
               "Li,Bo,2,b,A\nTest,Étudiant,3,0123456789abcdef0123456789abcdef01234567,A")})
            QTest::newRow(QByteArray(roster).simplified().constData()) << QByteArray(roster);
    }
    void readsRostersAsPeopleSaveThem()
    {
        QFETCH(QByteArray, roster);
        QCOMPARE(studentsOf(roster), QStringLiteral("Ada Lovelace+Bo Li"));
    }

    void aListsNumbersAndAddressesAreNoPartOfAName_data()
    {
        QTest::addColumn<QByteArray>("roster");
        for (const char *roster :
             {"1. Ada Lovelace\n2. Bo Li", "(1) Ada Lovelace\n2)Bo Li", "1 Ada Lovelace\n2 - Bo Li",
              "- Ada Lovelace\n• Bo Li", "99. Lovelace, Ada\n100. Li, Bo",
              "Class 3b\n\n1. Ada Lovelace <a1@x.org>\n2. Bo Li", "Ada Lovelace (a@x)\nBo Li b@x",
              "\"Lovelace, Ada\" <a@x>\nLi, Bo <b@x>", "Ada Lovelace <a@x>; Bo Li <b@x>;",
              "Ada Lovelace <a@x>,\nBo Li <b@x>", "1. Ada Lovelace,a@x\n2. Bo Li,b@x",
              "Name,Group\nAda Lovelace <a@x>,A\nBo Li <b@x>,B",
              "Ada Lovelace 20270042\nBo Li 20270043", "Ada Lovelace (20270042)\nBo Li [s123]",
              "20270042 Ada Lovelace\n(20270043) Bo Li", "1. Ada Lovelace - 1001\n2. Bo Li: 1002",
              "Lovelace, Ada 20270042\nLi, Bo 20270043", "Ada Lovelace 20270042\n\nBo Li 20270043",
              "Class of 2027\n\nAda Lovelace 20270042\nBo Li 20270043"})
            QTest::newRow(QByteArray(roster).simplified().constData()) << QByteArray(roster);
    }
    void aListsNumbersAndAddressesAreNoPartOfAName() { readsRostersAsPeopleSaveThem(); }

    void aListedStudentIsFoundByHerAddressAndByHerWholeLine()
    {
        const auto roster = Roster::read({}, "1. Bo Li <bo@x.org>\n2. Ada Lovelace <ada@x.org>");
        QVERIFY(roster);
        for (const char *typed : {"lovelace ada", "ada@x.org", "2. Ada Lovelace <ada@x.org>"})
            QCOMPARE(roster->findStudent(QString::fromUtf8(typed)).value_or(0), 1U);
    }

    void aListedStudentIsFoundByHerNameAndByHerNumber()
    {
        const auto roster = Roster::read({}, "Bo Li 20270043\nAda Lovelace (20270042)");
        QVERIFY(roster);
        for (const char *typed : {"lovelace ada", "20270042", "20270042 Ada Lovelace"})
            QCOMPARE(roster->findStudent(QString::fromUtf8(typed)).value_or(0), 1U);
        QCOMPARE(studentsOf("张三20270042\nStudent 101\nStudent 102"),
                 QStringLiteral("张三+Student 101+Student 102"));
    }

    void turnsOnlyNamesThatAreInverted()
    {
        QCOMPARE(studentsOf("Doe, John Q., Jr.\nJack Roe, Jr.\n张, 三\n李四\n20270042"),
                 QStringLiteral("John Q. Doe Jr.+Jack Roe, Jr.+张三+李四+20270042"));
        QCOMPARE(studentsOf("Name\nDoe, John 2"), QStringLiteral("John 2 Doe"));
        QCOMPARE(studentsOf("姓,名\n张,三"), QStringLiteral("张三"));
        QCOMPARE(studentsOf("Student number,Group\n007,A"), QStringLiteral("007"));
    }

    void refusesARosterRatherThanGuess()
    {
        for (const char *roster :
             {"Jméno,Příjmení,Pošta\nAda,Lovelace,a@x", "ID,Jméno\n1,Ada Lovelace",
              "Last name,Rufname\nLovelace,Ada", "Ada Lovelace,Monday\nBo Li,Friday",
              "Ada,Lovelace,Monday,Red", "Ada Lovelace,Student\nBo Li,Student"})
            QVERIFY2(studentsOf(roster).contains(u"no column of names"), roster);
        QVERIFY(studentsOf("Name,Email\nLovelace, Ada,a@x").contains(u"too many cells"));
        QVERIFY(studentsOf("{\\rtf1 Ada\\\nBo}").contains(u"not plain text"));
        QVERIFY(studentsOf("Name,Note\nAda,\"late\nBo,").contains(u"quotation mark"));
        QVERIFY(studentsOf("Name,ID\n\"Ada,1\n\"Bo,2").contains(u"quotation mark"));
    }

    void findsTheColumnAndItsMaximum_data()
    {
        QTest::addColumn<QByteArray>("roster");
        QTest::addColumn<QString>("column");
        const auto add = [](const char *roster, const char *column) {
            QTest::newRow(QByteArray(roster).simplified().constData())
                << QByteArray(roster) << QString::fromUtf8(column);
        };
        add("Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ada,,100.00", "Grade: 100");
        add("IDENTIFIER,Note,GRADE,MAXIMUM GRADE\nParticipant 1,x,,7.5", "GRADE: 7.5");
        add("ID;Vollständiger Name;Bewertung;Bestwertung;Zuletzt geändert (Bewertung)\n"
            "Teilnehmer/in1;Ada;;20,00;-",
            "Bewertung: 20");
        add("Identifiant,Nom complet,Note,Note maximale,Dernière modification (note)\n"
            "Participant1,Ada,,\"20,00\",-",
            "Note: 20");
        add("Identifiant,Nom,Note\n1,Ada,", "Week 3: 0");
        add("Identifier,Full name,Grade,Scale\nParticipant 1,Ada,,\"Fail\nPass\"", "with a scale");
        add("student,id,section,WEEK 3 (5),Week 3 (retake) (6)\npoints possible,,,\"1,000.00\",9\n"
            "Ada,1,A",
            "WEEK 3 (5): 1000");
        add("Student,ID,Section,Week 3 (5),Week 3 (6)\nAda,1,A",
            "\"Week 3 (5)\" and \"Week 3 (6)\"");
        add("Student,ID,Section,Week 4 (5)\nPoints Possible,,,9\nAda,1,A", "Week 3: 0");
    }
    void findsTheColumnAndItsMaximum()
    {
        QFETCH(QByteArray, roster);
        QFETCH(QString, column);
        const auto read = Roster::read({}, roster);
        QVERIFY(read);
        if (const auto found = gradebookColumnOf(small(), *read))
            QCOMPARE(found->title + QStringLiteral(": %1").arg(found->maximumGrade), column);
        else
            QVERIFY(QString::fromStdString(found.error().message).contains(column));
    }

    void marksTellNamesApartUnlessTheyAreAccents_data()
    {
        QTest::addColumn<QString>("listed");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("result");
        const auto add = [](const char *name, const char *listed, const char *typed,
                            const char *result) {
            QTest::newRow(name) << QString::fromUtf8(listed) << QString::fromUtf8(typed)
                                << QString::fromUtf8(result);
        };
        add("Devanagari", "राम यादव", "मीरा यादव", "unlisted, noted");
        add("Devanagari, one sign", "कमल सिंह", "कमला सिंह", "unlisted, noted");
        add("Devanagari, other order", "मीरा यादव", "यादव मीरा", "ok");
        add("Tamil", "மாலா", "மாலை", "unlisted, noted");
        add("Thai", "นิด ใจดี", "นัด ใจดี", "unlisted, noted");
        add("kana", "かとう ゆい", "がとう ゆい", "unlisted, noted");
        add("half-width kana", "ゴトウ ユイ", "ﾕｲ ｺﾞﾄｳ", "ok");
        add("Latin", "José Núñez", "nunez jose", "ok, noted");
        add("Latin, other order", "José Núñez", "Núñez, José", "ok");
        add("Vietnamese, another accent", "Lê Văn Hùng", "Lê Văn Hưng", "unlisted, noted");
        add("Vietnamese, one accent fewer", "Trần Văn Tứ", "Trần Văn Tú", "unlisted, noted");
        add("Vietnamese, one accent more", "Trần Văn Tú", "Trần Văn Tứ", "unlisted, noted");
        add("Vietnamese, a word without accents", "Tuấn Lê", "Tuấn Le", "ok, noted");
        add("Vietnamese, the same letters twice", "Lê Lệ", "Lê Le", "ok, noted");
        add("Vietnamese, other place", "Hoà Lê", "Hòa Lê", "ok, noted");
        add("Vietnamese, both listed", "Lê Hưng\nLê Hùng\nLe Hung", "Hùng Lê", "ok");
        add("Polish", "Łukasz Bór", "Lukasz Bor", "ok, noted");
        add("Danish", "Søren Holm", "Soren Holm", "ok, noted");
        add("Danish, another accent", "Søren Holm", "Sören Holm", "unlisted, noted");
        add("d with a stroke", "Đức Vũ", "Duc Vu", "ok, noted");
        add("Turkish", "İpek Yılmaz", "IPEK YILMAZ", "ok, noted");
        add("Turkish capitals", "Çağrı Işık", "ÇAĞRI IŞIK", "ok, noted");
        add("German", "Uta Weiß", "UTA WEISS", "ok");
        add("Romanian", "Ana Șerban", "Ana Şerban", "ok");
        add("Greek", "Νίκος Παππάς", "ΝΙΚΟΣ ΠΑΠΠΑΣ", "ok, noted");
        add("Cyrillic", "Пётр Семёнов", "Петр Семенов", "ok, noted");
        add("Arabic", "مُحَمَّد علي", "محمد علي", "ok, noted");
        add("Hebrew", "דָּוִד לוי", "דוד לוי", "ok, noted");
    }
    void marksTellNamesApartUnlessTheyAreAccents()
    {
        QFETCH(const QString, listed);
        QFETCH(const QString, typed);
        const QTemporaryDir folder;
        save(folder, QStringLiteral("a"), smallFile(typed.toUtf8().constData(), 3));
        const auto roster = Roster::read({}, listed.toUtf8() + "\nBo Li");
        QVERIFY(roster);
        const GradedFile file = gradeHandIns(small(), folder.path(), {}, &*roster)->front();
        QTEST(gradingStateId(file.state) + QLatin1StringView(file.note.isEmpty() ? "" : ", noted"),
              "result");
    }

    void givesNoPointsToAGuessedStudent()
    {
        // Returns each file's status, with the roster's place of its student.
        const auto grade = [](const QByteArray &roster, const QList<Zipped> &uploads) {
            const QTemporaryDir folder;
            for (const Zipped &upload : uploads)
                save(folder, QString::fromUtf8(upload.name), smallFile(upload.content.data(), 3));
            const auto read = Roster::read({}, roster);
            const auto files = gradeHandIns(small(), folder.path(), {}, &*read);
            QByteArrayList states;
            for (const GradedFile &file : *files)
                if (file.state != GradedFile::State::Missing)
                    states << gradingStateId(file.state).toUtf8()
                                  + (file.rosterIndex
                                         ? QByteArray::number(qulonglong{*file.rosterIndex})
                                         : "");
            return states.join(' ');
        };
        const QByteArray moodle =
            "Identifier,Full name,Group,Grade\nParticipant 1,Ada Lovelace,Red,"
            "\nParticipant 2,Bo Li,Blue,";
        QCOMPARE(grade(moodle, {{"Red_2_assignsubmission_file/a", "Red"}}), "unlisted");
        QCOMPARE(grade(moodle, {{"Red_2_assignsubmission_file/a", "Ada Lovelace"}}), "ok0");
        QCOMPARE(grade(moodle, {{"Cy_3_assignsubmission_file/a", "Ada Lovelace"}}), "unlisted");
        QCOMPARE(grade(moodle, {{"Participant_2_assignsubmission_file/a", "x"}}), "ok1");
        QCOMPARE(grade(moodle, {{"Blue-Bo Li_2_assignsubmission_file_/a", "x"}}), "ok1");
        const QByteArray canvas = "Student,ID,Section\n\"Lovelace, Ada\",1,A\n\"Li, Bo\",2,A\n"
                                  "\"Student, Test\",3,A";
        QCOMPARE(grade(canvas, {{"libo_2_8_a", "Ada K."}, {"lovelaceada_1_9_a", "Ada K."}}),
                 "conflict1 conflict0");
        QCOMPARE(grade(canvas, {{"libo_2_8_a", "Bo Li"}, {"studenttest_3_9_a", "Bo Li"}}),
                 "ok1 unlisted");
        QCOMPARE(grade(canvas, {{"week_1_2027_a", "x"}}), "unlisted");
        // pandas writes the numbers of a column with empty cells like this.
        const QByteArray floats = "Student,ID,Section\n\"Li, Bo\",1.0,A\n\"Li, Bo\",20.0,B";
        QCOMPARE(grade(floats, {{"libo_20_8_a", "Bo Li"}}), "ok1");
        // A spreadsheet may format them.
        for (const char *id : {"21,000", "21.000", "21 000", "21000.00", "21.000,00"}) {
            const QByteArray formatted =
                "Student;ID;Section\nLi, Bo;7;A\nLi, Bo;" + QByteArray(id) + ";B";
            QCOMPARE(grade(formatted, {{"libo_21000_8_a", "Bo Li"}}), "ok1");
        }
    }

    void skipsNothingInSilence()
    {
        const QByteArray filler(kMostHandInBytes, ' ');
        const QList<Zipped> files{{".1.txt.icloud", "bplist00"},
                                  {".2.txt", smallFile("Ada", 3)},
                                  {".git/config", "x"},
                                  {"3.csv", smallFile("Bob", 2) + filler + smallFile("Cy", 1)},
                                  {"4.txt", filler + smallFile("Di", 1)}};
        const auto notesOf = [](const QString &path) {
            const auto graded = gradeHandIns(small(), path);
            if (!graded)
                return QString::fromStdString(graded.error().message);
            QString notes;
            for (const GradedFile &file : *graded)
                notes += file.note + u'\n';
            return notes;
        };
        const QRegularExpression expected(
            QStringLiteral("^.*iCloud.*\n.*hidden.*\n\n.*first MiB.*\n.*first MiB.*\n$"));
        const QTemporaryDir folder;
        for (const Zipped &file : files)
            save(folder, QString::fromUtf8("in/" + file.name), file.content);
        const QString in = folder.filePath(QStringLiteral("in"));
        QVERIFY2(notesOf(in).contains(expected), qPrintable(notesOf(in)));
#ifdef Q_OS_UNIX
        QVERIFY(QFile::link(folder.path(), in + QStringLiteral("/link")));
        QVERIFY(notesOf(in).contains(u"link"));
#endif
        save(folder, QStringLiteral("all.zip"), zipOf({{"own.zip", zipOf(files)}}));
        const QString zipped = notesOf(folder.filePath(QStringLiteral("all.zip")));
        if (zipped.contains(u"without libzip"))
            QSKIP("libzip is not installed");
        QVERIFY2(zipped.contains(expected), qPrintable(zipped));
    }

    void namesStayTextInTheTable_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("cell");
        for (const char *name :
             {"=1+1", "+86", "-2", "@SUM(A1)", "007", "1e5", "2027-01-02", "TRUE", "May 5", "＝1"})
            QTest::newRow(name) << QString::fromUtf8(name)
                                << QStringLiteral("\"'%1\"").arg(QString::fromUtf8(name));
        QTest::newRow("tab") << "\t=1"
                             << "\"'=1\"";
        QTest::newRow("Chinese") << "张三"
                                 << "\"张三\"";
        QTest::newRow("May") << "May Li"
                             << "\"May Li\"";
        QTest::newRow("quotes") << "Li, \"Al\"\n=1"
                                << "\"Li, \"\"Al\"\" =1\"";
    }
    void namesStayTextInTheTable()
    {
        QFETCH(QString, name);
        QFETCH(QString, cell);
        const GradedFile file{QStringLiteral("f"),
                              GradedFile::State::Graded,
                              {},
                              {{}, name, {}},
                              {{true, true, 1}, {true, false}, {}}};
        QCOMPARE(gradesCsv(small(), {file}, u','),
                 "\xef\xbb\xbfstudent,points,tasks,status,file,note,task 1 electable,task 2 "
                 "electable,task 3 reply,possible\r\n"
                     + cell.toUtf8() + ",1,3,ok,\"f\",,1,0,,3\r\n");
    }
};

QTEST_GUILESS_MAIN(TestAssignments)
#include "tst_assignments.moc"
