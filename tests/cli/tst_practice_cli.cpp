#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

/// flotilla-cli question, grade and sheet, as a user or a program meets them.
class TestPracticeCli : public QObject {
    Q_OBJECT

private:
    struct Outcome {
        int code = -1;
        QByteArray out;
        QByteArray err;
    };

    [[nodiscard]] Outcome call(const QByteArray &arguments) const
    {
        QProcess process;
        process.setWorkingDirectory(m_folder.path());
        process.start(QStringLiteral(FLOTILLA_CLI),
                      QProcess::splitCommand(QString::fromUtf8(arguments)));
        if (!process.waitForFinished(60'000))
            return {};
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }
    void save(const char *name, const QByteArray &content) const
    {
        QFile file(m_folder.filePath(QLatin1StringView(name)));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    [[nodiscard]] QByteArray contentOf(const char *name) const
    {
        QFile file(m_folder.filePath(QLatin1StringView(name)));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        save("a",
             "assignment \"Week 3\"\nquestions electable count=2 grade=easy\nquestions reply\n");
        QVERIFY(QDir(m_folder.path()).mkdir(QStringLiteral("in")));
    }

    void judgesAnswersAndWritesARunForRealServers()
    {
        const QJsonObject json =
            QJsonDocument::fromJson(call("question electable --seed 7 --json").out).object();
        QCOMPARE(json[u"servers"].toArray().size(), 5);
        const QByteArray right = json[u"answer"].toVariant().toStringList().join(u',').toUtf8();
        QCOMPARE(call("question electable --seed 7 --answer " + right).code, 0);
        QVERIFY(!call("question electable --seed 7").out.contains(right));

        const Outcome wrong = call("question electable --seed 7 --answer S1,S2,S3,S4,S5 --out r");
        QCOMPARE(wrong.code, 1);
        QVERIFY2(wrong.out.startsWith("Not S"), wrong.out);
        QCOMPARE(call("run r --quiet --durability os").code, 0);
    }

    void refusesBadUsage()
    {
        for (const char *line :
             {"question", "question electible", "question reply --grade 2",
              "question reply --seed x", "question reply --answer S1", "question reply --out r",
              "question reply --language xx", "grade a", "grade a nowhere", "grade nothing in",
              "grade a in --out a", "grade a in --gradebook g", "grade a in --roster nowhere",
              "sheet", "sheet a --out a", "sheet a --paper a3", "sheet a --students nowhere",
              "run a"}) {
            const Outcome outcome = call(line);
            QVERIFY2(outcome.code == 2 && outcome.out.isEmpty() && !outcome.err.isEmpty(), line);
        }
        QVERIFY(call("run a").err.contains("this is an assignment"));
    }

    /// The file is one that a student has saved, so it has to be graded alike by every release.
    void gradesAFolder()
    {
        save("in/ada.txt", "(flotilla-hand-in) 1\n(assignment) d422fd306221\n(student) Ada\n(1) "
                           "S2,S3,S5\n(2) none\n(end) 441347bea6fb\n");
        QCOMPARE(call("grade a in --out in/grades.csv").code, 0);
        save("in/bob.txt", "(flotilla-hand-in) 1\n");
        const Outcome outcome = call("grade a in --out in/grades.csv --separator semicolon");
        QCOMPARE(outcome.code, 1);
        QVERIFY2(outcome.err.contains("bob.txt: damaged") && outcome.err.contains("1 of 2 files"),
                 outcome.err);
        QVERIFY2(contentOf("in/grades.csv").contains("\r\n\"Ada\";1;3;ok;\"ada.txt\";;1;0;;3\r\n"),
                 contentOf("in/grades.csv"));

        save("roster", "Name,Email\nAda,a@x\nCy,c@x\n");
        const Outcome one = call("grade a in/ada.txt --roster roster --gradebook book");
        QCOMPARE(one.code, 0);
        QVERIFY2(one.err.contains("missing: Cy") && one.err.contains("commonest wrong"), one.err);
        QVERIFY(contentOf("book").endsWith("\"Week 3\"\r\n\"Ada\",\"a@x\",1\r\n"));
        QCOMPARE(call("grade a in/ada.txt --roster roster --gradebook roster").code, 2);

        save("roster",
             "Title\nIdentifier,Full name,Grade,Maximum grade\nParticipant 1,Ada,,60.00\n");
        QVERIFY(call("grade a in/ada.txt --roster roster --gradebook book")
                    .err.contains("roster: 1 student, from Ada to Ada; other rows: 1\n"
                                  "gradebook: column \"Grade\", maximum 60 (scaled from 3)\n"));
        QVERIFY(contentOf("book").endsWith(",20\r\n"));
    }

    void aLargeClassShowsProgress()
    {
        save("c", "assignment \"C\"\npuzzle split-vote\n");
        QVERIFY(QDir(m_folder.path()).mkdir(QStringLiteral("many")));
        for (int i = 0; i < 50; ++i)
            save(("many/" + QByteArray::number(i)).constData(), "x");
        const QByteArray err = call("grade c many").err;
        QVERIFY2(err.contains("files read: 0 of 50") && err.contains("files graded: 0 of 50"), err);
        save("names", QByteArray("Ada\n").repeated(50));
        QVERIFY(call("sheet c --students names").err.contains("sheets made: 0 of 50"));
    }

    void aSheetHasTheCasesOfTheNameThatAStudentTypes()
    {
        // The first stream of a PDF has the text of its first page.
        const auto pageOf = [&](const QByteArray &students) {
            const QByteArray pdf = call("sheet a --out - --key k.pdf " + students).out;
            const qsizetype begin = pdf.indexOf("stream\n", pdf.indexOf("/Type /Page\n"));
            return pdf.mid(begin, pdf.indexOf("endstream", begin) - begin);
        };
        save("names", "Lovelace, Ada\n");
        const QByteArray page = pageOf("--students names");
        QCOMPARE(page, pageOf("--student \"Ada Lovelace\""));
        QVERIFY(page != pageOf("--student \"Lovelace, Ada\""));
        save("names", "1 Li Wei\n2 Li Wei\n");
        QCOMPARE(pageOf("--students names"), pageOf("--student \"1 Li Wei\""));
    }

    void everyStudentBeginsAPageOfSheetAndKey()
    {
        save("names", "Ada\r\n\r\n<b>Bob\r\n");
        QCOMPARE(call("sheet a --students names --student Cy --out s.pdf").code, 0);
        QCOMPARE(contentOf("s-key.pdf").count("/Type /Page\n"), 3);
        QVERIFY(contentOf("s.pdf").count("/Type /Page\n") >= 3);
        QCOMPARE(call("sheet a --out nowhere/s.pdf").code, 4);
        save("names", "Student,ID,Section\n  Points Possible,,\n\"Li, Bo\",2,A\n");
        QCOMPARE(call("sheet a --students names --out s.pdf").code, 0);
        QCOMPARE(contentOf("s-key.pdf").count("/Type /Page\n"), 1);
    }

    void aSheetFindsAPuzzleWithoutSolution()
    {
        save("b", "assignment \"B\"\npuzzle\ncluster 3\ngoal leader\nmoves timeout\nend\n");
        QVERIFY(call("sheet b").err.contains("b: task 1: the puzzle has no solution"));
    }
};

QTEST_GUILESS_MAIN(TestPracticeCli)
#include "tst_practice_cli.moc"
