#include <QDir>
#include <QFile>
#include <QImage>
#include <QImageReader>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

/// flotilla-cli render, as a user or a program meets it.
class TestRender : public QObject {
    Q_OBJECT

private:
    struct Outcome {
        int code = -1;
        QString err;
    };

    static Outcome call(const QStringList &arguments)
    {
        QProcess process;
        process.start(QStringLiteral(FLOTILLA_CLI), arguments);
        process.closeWriteChannel();
        if (!process.waitForFinished(60'000))
            return {};
        return {process.exitCode(), QString::fromUtf8(process.readAllStandardError())};
    }
    static Outcome render(const QString &file, const QStringList &arguments)
    {
        return call(QStringList{QStringLiteral("render"), file} + arguments);
    }
    static Outcome render(const QString &arguments)
    {
        return render(walkthrough(), arguments.split(u' '));
    }
    static QString walkthrough()
    {
        return QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/scenarios/walkthrough.flotilla");
    }
    [[nodiscard]] QString path(const QString &name) const { return m_folder.filePath(name); }
    static QByteArray contents(const QString &name)
    {
        QFile in(name);
        return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    }

    /// Renders a scenario as slides.
    [[nodiscard]] Outcome slidesOf(const QByteArray &scenario, const QStringList &more = {}) const
    {
        QFile file(path(QStringLiteral("talk.flotilla")));
        if (!file.open(QIODevice::WriteOnly) || file.write(scenario) < 0 || !file.flush())
            return {};
        return render(file.fileName(), QStringList{QStringLiteral("--out"), talk()} + more);
    }
    [[nodiscard]] QString talk() const { return path(QStringLiteral("talk.pdf")); }
    [[nodiscard]] qsizetype pages() const { return contents(talk()).count("/Type /Page\n"); }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void theSameCallGivesTheSameBytes_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("kind");
        for (const char *kind : {"svg", "png", "pdf"})
            QTest::newRow(kind) << QStringLiteral("--at 230ms --size 480x320")
                                << QString::fromLatin1(kind);
        QTest::newRow("slides") << QStringLiteral("--to 300ms") << QStringLiteral("pdf");
        QTest::newRow("gif") << QStringLiteral("--from 230ms --to 240ms --size 480x320")
                             << QStringLiteral("gif");
    }
    void theSameCallGivesTheSameBytes()
    {
        QFETCH(QString, options);
        QFETCH(QString, kind);
        QByteArray first;
        for (const char *name : {"a.", "b."}) {
            const QString file = path(QLatin1StringView(name) + kind);
            const Outcome done = render(options + QStringLiteral(" --out ") + file);
            QVERIFY2(done.code == 0, qPrintable(done.err));
            const QByteArray bytes = contents(file);
            QVERIFY(!bytes.isEmpty());
            if (first.isEmpty())
                first = bytes;
            QCOMPARE(bytes, first);
        }
        const QByteArray year = QByteArray::number(QDate::currentDate().year());
        QVERIFY(!first.contains("(D:" + year) && !first.contains("Date=\"" + year));
    }

    /// What a trace tells is drawn as what happened: the servers' states and the messages.
    void aTraceIsDrawnLikeItsRun()
    {
        const QString trace = path(QStringLiteral("t.ndjson"));
        QCOMPARE(call({QStringLiteral("run"), walkthrough(), QStringLiteral("--engine"),
                       QStringLiteral("pure"), QStringLiteral("--quiet"), QStringLiteral("--trace"),
                       trace})
                     .code,
                 0);
        const QStringList options{QStringLiteral("--at"), QStringLiteral("230ms"),
                                  QStringLiteral("--out")};
        QCOMPARE(render(trace, options + QStringList{path(QStringLiteral("t.png"))}).code, 0);
        QCOMPARE(render(walkthrough(), options + QStringList{path(QStringLiteral("s.png"))}).code,
                 0);
        const QImage told(path(QStringLiteral("t.png")));
        const QImage was(path(QStringLiteral("s.png")));
        QCOMPARE(told.size(), was.size());
        qint64 differs = 0;
        for (int y = 0; y < was.height(); ++y)
            for (int x = 0; x < was.width(); ++x)
                differs += told.pixel(x, y) != was.pixel(x, y);
        // Only the timers, around the servers, are not in the trace.
        QVERIFY2(differs < was.width() * was.height() / 100, qPrintable(QString::number(differs)));
    }

    void slidesDoNotDependOnTheTimeZone()
    {
        const QByteArray usual = qgetenv("TZ");
        QByteArrayList pdfs;
        for (const char *zone : {"UTC0", "IST-5:30", "PST8"}) {
            qputenv("TZ", zone);
            QCOMPARE(slidesOf("cluster 3\nrun 300ms\n").code, 0);
            pdfs << contents(talk());
        }
        usual.isEmpty() ? qunsetenv("TZ") : qputenv("TZ", usual);
        QCOMPARE(pdfs.count(pdfs.first()), 3);
    }

    void slidesOfASavedRunHaveItsToldBranches()
    {
        const QByteArray run = "cluster 3\nat 500ms\nbookmark \"Calm\" # here\nat 1s\n"
                               "#| branch 1 current\n#| branch 2 \"Plan B\"\n#| at 600ms\n#| crash S";
        const QStringList few{QStringLiteral("--bookmarks-only")};
        QCOMPARE(slidesOf(run + "1\n", few).code, 0);
        QCOMPARE(pages(), 2);
        const Outcome spoilt = slidesOf(run + "9\n", few);
        QCOMPARE(spoilt.code, 1);
        QVERIFY2(spoilt.err.contains(u"Plan B” is left out: line 8"), qPrintable(spoilt.err));
        QCOMPARE(pages(), 1);
        QVERIFY(slidesOf("cluster 3\nat 1s\n", few).err.contains(u"there is no bookmark"));
    }

    void slidesHaveAPageForEachStepAndBookmark()
    {
        const QByteArray run = "cluster 3\nclient C1\nrun 500ms\nsubmit C1 \"Book seat 14A\"\nrun 100ms\n";
        QCOMPARE(slidesOf(run).code, 0);
        const qsizetype steps = pages();
        QVERIFY(steps >= 8 && contents(talk()).size() < steps * 25'000);
        QVERIFY(contents(talk()).contains("/MediaBox [0 0 960"));
        QCOMPARE(slidesOf(run + "bookmark \"Booked\"\n").code, 0);
        QCOMPARE(pages(), steps + 1);
        QCOMPARE(slidesOf(run + "bookmark \"Booked\"\nsay \"A page of a lesson.\"\n").code, 0);
        QVERIFY(pages() <= steps);

        QCOMPARE(slidesOf(run, {QStringLiteral("--to"), QStringLiteral("499ms")}).code, 0);
        const qsizetype early = pages();
        QCOMPARE(slidesOf(run, {QStringLiteral("--from"), QStringLiteral("500ms")}).code, 0);
        QVERIFY(early > 0 && pages() > 0);
        QCOMPARE(early + pages(), steps);
    }

    /// The window keeps a run's bookmarks outside its journal.
    void slidesOfAFolderHaveItsBookmarks()
    {
        const QString folder = path(QStringLiteral("stored"));
        const QDir released(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/released/f91b6c95/passes-over"));
        QVERIFY(QDir().mkpath(folder));
        for (const QString &name : released.entryList(QDir::Files))
            QVERIFY(QFile::copy(released.filePath(name), folder + u'/' + name));
        QCOMPARE(render(folder + QStringLiteral("/run.flotilla"), {QStringLiteral("--out"), talk()}).code, 0);
        const qsizetype steps = pages();
        QCOMPARE(render(folder, {QStringLiteral("--out"), talk()}).code, 0);
        QCOMPARE(pages(), steps + 3);
    }

    void impossibleSlidesAreRefusedWithTheWayOut()
    {
        QFile::remove(talk());
        const QByteArray idle = "cluster 3\nrun 900ms\n";
        const QByteArray busy = idle + QByteArray("isolate S3\nrun 20ms\nheal\nrun 20ms\n").repeated(300);
        const std::pair<Outcome, QStringView> refusals[] = {
            {slidesOf(busy), u"more than 500 slides; choose a shorter time range with --from"},
            {slidesOf(idle, {QStringLiteral("--from"), QStringLiteral("800ms")}), u"no step"},
            {slidesOf(idle, {QStringLiteral("--view"), QStringLiteral("messages")}), u"leave out --view"},
            {slidesOf(idle, {QStringLiteral("--size"), QStringLiteral("800x600")}), u"leave out --size"}};
        for (const auto &[outcome, advice] : refusals) {
            QCOMPARE(outcome.code, 2);
            QVERIFY2(outcome.err.contains(advice), qPrintable(outcome.err));
        }
        QVERIFY(!QFile::exists(talk()));
    }

    void framesStandInAFolder()
    {
        const QString folder = path(QStringLiteral("frames"));
        const QString call =
            QStringLiteral("--from 230ms --to 232ms --scale 2 --size 320x240 --out ") + folder;
        QCOMPARE(render(call).code, 0);
        const QStringList frames = QDir(folder).entryList(QDir::Files);
        QCOMPARE(frames,
                 (QStringList{QStringLiteral("frame-00001.png"), QStringLiteral("frame-00002.png"),
                              QStringLiteral("frame-00003.png")}));
        QCOMPARE(QImage(QDir(folder).filePath(frames.first())).size(), QSize(640, 480));
        const Outcome again = render(call);
        QCOMPARE(again.code, 2);
        QVERIFY2(again.err.contains(QStringLiteral("is not empty")), qPrintable(again.err));
    }

    void aGifLastsAsLongAsItsPaceSays()
    {
        const QString file = path(QStringLiteral("pace.gif"));
        QCOMPARE(render(QStringLiteral("--from 200ms --to 300ms --pace 0.1 --fps 20 "
                                       "--size 320x240 --out ")
                        + file)
                     .code,
                 0);
        QImageReader reader(file);
        int millis = 0;
        while (!reader.read().isNull())
            millis += reader.nextImageDelay();
        QCOMPARE(millis, 1000 + 1000); // and the last one for a second
    }

    /// 300 ms have an election, whose three sentences take three seconds each.
    void theAutomaticPaceWaitsForTheReader()
    {
        const QString file = path(QStringLiteral("auto.gif"));
        QCOMPARE(render(QStringLiteral("--from 0 --to 300ms --pace auto --fps 2 --view stage "
                                       "--size 320x240 --out ")
                        + file)
                     .code,
                 0);
        QImageReader reader(file);
        int millis = 0;
        while (!reader.read().isNull())
            millis += reader.nextImageDelay();
        QVERIFY2(millis > 9'000 && millis < 40'000, QByteArray::number(millis).constData());
    }

    void drawsTheMessagesOverTime()
    {
        const QString picture = path(QStringLiteral("messages.svg"));
        QCOMPARE(render(QStringLiteral("--at 300ms --view messages --out ") + picture).code, 0);
        QVERIFY(contents(picture).contains("without a leader"));
        QVERIFY(contents(picture).contains("Diamond: vote"));
        QCOMPARE(contents(picture).count("', sans-serif\""), contents(picture).count("font-family"));
        const QString film = QStringLiteral("--from 290ms --to 300ms --pace 1 --size 400x300 --view ");
        const QString gifs[] = {path(QStringLiteral("stage.gif")), path(QStringLiteral("messages.gif"))};
        QCOMPARE(render(film + QStringLiteral("stage --out ") + gifs[0]).code, 0);
        QCOMPARE(render(film + QStringLiteral("messages --out ") + gifs[1]).code, 0);
        QVERIFY(contents(gifs[0]) != contents(gifs[1]));
        const QString text = path(QStringLiteral("messages.mmd"));
        QCOMPARE(render(QStringLiteral("--to 300ms --out ") + text).code, 0);
        QVERIFY(contents(text).startsWith("sequenceDiagram\n"));
        QCOMPARE(contents(text).count(" elected: "), 1);
    }

    void saysWhatIsWrong_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *options, int code, const char *says) {
            QTest::newRow(options)
                << QString::fromLatin1(options) << code << QString::fromLatin1(says);
        };
        row("--at 1s", 2, "add --out FILE");
        row("--out x.svg", 2, "add --at T");
        row("--at 1x --out x.svg", 2, "not \"1x\"");
        row("--at 1s --from 2s --out x.svg", 2, "use either --at");
        row("--at 900s --out x.svg", 2, "after the end of the run");
        row("--from 2s --to 1s --out x.gif", 2, "ends before it starts");
        row("--at 1s --out x.bmp", 2, "Use a name that ends in");
        row("--from 1s --out x.mp4", 2, "needs a .gif file or a folder");
        row("--at 1s --out x.mmd", 2, "use --from and --to");
        row("--from 2s --to 1s --out x.mmd", 2, "swap the two times");
        row("--to 1s --out /no/such/folder/x.mmd", 4, "cannot be written");
        row("--at 1s --theme pink --out x.svg", 2, "not \"pink\"");
        row("--at 1s --size 9x9 --out x.svg", 2, "64 to 8192 pixels");
        row("--at 1s --size big --out x.svg", 2, "not \"big\"");
        row("--from 0 --pace 0.000001 --out x.gif", 2, "more than 20000 frames");
        row("--from 1s --fps 12.5 --out x.gif", 2, "not \"12.5\"");
        row("--at 1s --scael 2 --out x.svg", 2, "--scale");
        row("--at 1s --out /no/such/folder/x.svg", 4, "cannot be written");
    }
    void saysWhatIsWrong()
    {
        QFETCH(QString, options);
        QFETCH(int, code);
        QFETCH(QString, says);
        const Outcome done = render(options);
        QVERIFY2(done.err.contains(says), qPrintable(done.err));
        QCOMPARE(done.code, code);
    }

    /// By what is in it, not by its name.
    void aBadTraceIsRefusedWithItsLine()
    {
        const QString name = path(QStringLiteral("bad.trace"));
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"seq":0,"t":0,"ev":"header"})");
        file.close();
        const Outcome done = render(name, {QStringLiteral("--at"), QStringLiteral("1s"),
                                           QStringLiteral("--out"), path(QStringLiteral("x.svg"))});
        QCOMPARE(done.code, 2);
        QVERIFY2(done.err.contains(QStringLiteral("bad.trace:1: \"schema\"")), qPrintable(done.err));
    }

    void whatAScenarioFailedWithIsTheExitCode()
    {
        const QString name = path(QStringLiteral("fails.flotilla"));
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("cluster S1 S2 S3\nrun 1s\nexpect leaders 3\n");
        file.close();
        const QString out = path(QStringLiteral("fails.svg"));
        const Outcome done = render(
            name, {QStringLiteral("--at"), QStringLiteral("1s"), QStringLiteral("--out"), out});
        QCOMPARE(done.code, 1);
        QVERIFY(QFile::exists(out));
    }
};

QTEST_MAIN(TestRender)
#include "tst_render.moc"
