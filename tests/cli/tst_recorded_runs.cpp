#include "own_raft/recording_script.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

/// `check` and `repeat` on recordings of somebody's own Raft.
class TestRecordedRuns : public QObject {
    Q_OBJECT

    struct Outcome {
        int code = -1;
        QString said;
    };

    void write(const char *name, const std::string &text)
    {
        QFile file(m_folder.filePath(QLatin1String(name)));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.c_str()) > 0);
    }

    Outcome run(const char *words, const char *last = nullptr)
    {
        QStringList arguments = QString::fromLatin1(words).split(u' ');
        if (last)
            arguments << QLatin1String(last);
        QProcess process;
        process.setWorkingDirectory(m_folder.path());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(QStringLiteral(FLOTILLA_CLI), arguments);
        if (!process.waitForFinished(60'000))
            return {};
        return {process.exitCode(), QString::fromUtf8(process.readAll())};
    }

private Q_SLOTS:
    void initTestCase()
    {
        flotilla::RecordingScript alone;
        for (int term = 1; term <= 5; ++term) {
            alone.wait(300);
            alone.call(0, 1, "RequestVote", alone.stand(0, term));
        }
        write("alone.raft", alone.text);
        alone.end(true,
                  "Test: election\\n    config.go:4: expected one leader, got none\\nFAIL\\n");
        write("failed.raft", alone.text);
        flotilla::RecordingScript broken;
        broken.stand(0, 1);
        broken.line("st", 0, "'role':'Leader','fn':'elect','lock':'r.go:3','at':'r.go:9'");
        write("broken.raft", broken.text);
    }

    void hintsDoNotChangeTheExitCode()
    {
        const auto [code, said] = run("check failed.raft");
        QCOMPARE(code, 0);
        QVERIFY2(said.startsWith(u"Test: FAILED; no broken rules"), qPrintable(said));
        QVERIFY(said.contains(u"because no leader is ever elected\n"));
        QVERIFY(said.contains(u"\n  The last exchanges:\n"));
        QVERIFY(said.contains(u"\n  Also found:\nhint: No leader"));
        const QJsonDocument test =
            QJsonDocument::fromJson(run("check --json failed.raft").said.toUtf8());
        QCOMPARE(test[u"failure"][u"cause"].toString(), QStringLiteral("unknown"));
        QVERIFY(test[u"failure"][u"chain"][0][u"text"].toString().startsWith(u"because no leader"));
        QVERIFY(said.contains(u"The test printed: config.go:4: expected one leader, got none\n"));
        QVERIFY(said.contains(u"without a leader, in term 5"));
    }

    void printsOneObjectPerTest()
    {
        const auto [code, said] = run("check --json alone.raft broken.raft");
        QCOMPARE(code, 3);
        const QStringList lines = said.split(u'\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 2);
        const QJsonDocument test = QJsonDocument::fromJson(lines.front().toUtf8());
        const QJsonObject finding = test[u"findings"].toArray().at(0).toObject();
        QCOMPARE(finding[u"id"].toString(), QStringLiteral("majority-votes"));
        QCOMPARE(finding[u"kind"].toString(), QStringLiteral("safety"));
        QCOMPARE(finding[u"lock"].toString(), QStringLiteral("r.go:3"));
    }

    void checksMachinesTogether()
    {
        flotilla::RecordingScript all;
        all.elect(0, 1);
        const QStringList lines = QString::fromStdString(all.text).split(u'\n');
        write("a.raft", lines.filter(QRegularExpression(QStringLiteral("schema|\"n\":0")))
                            .join(u'\n')
                            .toStdString());
        write("b.raft", lines.filter(QRegularExpression(QStringLiteral("schema|\"n\":[12]")))
                            .join(u'\n')
                            .toStdString());
        const auto [code, said] = run("check --together b.raft a.raft");
        QCOMPARE(code, 0);
        QCOMPARE(said.count(u"no broken rules"), 1);
        QVERIFY2(said.contains(u"S0 as leader of term 1. commitIndex: 0, 0, 0."), qPrintable(said));
    }

    void groupsFailuresByCause()
    {
#ifdef Q_OS_WIN
        QSKIP("the command is a shell script");
#endif
        const auto [code, said] = run("repeat 6 --jobs 2 -- sh -c", R"(case $FLOTILLA in
            */[123]) cp alone.raft "$FLOTILLA"; echo "Fatal: got no leader"; exit 1;;
            */4) cp broken.raft "$FLOTILLA"; exit 1;;
            */5) echo "panic: index 17"; exit 2;;
            */6) cp alone.raft "$FLOTILLA";; esac)");
        QCOMPARE(code, 3);
        QVERIFY2(said.contains(u"failed in 3 of 6 runs: No leader (hint); see runs/repeat-1/1\n"),
                 qPrintable(said));
        QVERIFY(said.contains(
            u"failed in 1 of 6 runs: Votes from a majority, r.go:3-9 in elect (endangers safety)"));
        QVERIFY(said.contains(u"failed in 1 of 6 runs: no finding; printed: panic: index N"));
        QVERIFY(said.contains(u"6 runs, 5 failed, 1 broke a rule"));
        QVERIFY(
            run("check runs/repeat-1/2").said.contains(u"The test printed: Fatal: got no leader"));
    }

    void keepsFailedRunsIfALaterOneCannotStart()
    {
#ifdef Q_OS_WIN
        QSKIP("the command is a shell script");
#endif
        write("once", "#!/bin/sh\ncp broken.raft \"$FLOTILLA\"; rm once; exit 1\n");
        QVERIFY(QFile::setPermissions(m_folder.filePath(QStringLiteral("once")),
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        const QDir out(m_folder.filePath(QStringLiteral("kept")));
        QCOMPARE(run("repeat 3 --jobs 1 --out kept -- ./once").code, 2);
        QVERIFY(out.exists(QStringLiteral("repeat-1/1/broken.raft")));
        QVERIFY(!out.exists(QStringLiteral("repeat-1/2")));

        QCOMPARE(run("repeat 3 --jobs 2 --out kept -- ./once").code, 2);
        QVERIFY(!out.exists(QStringLiteral("repeat-2")));
    }

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestRecordedRuns)
#include "tst_recorded_runs.moc"
