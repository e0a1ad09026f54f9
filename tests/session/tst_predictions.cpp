#include "formats/scenario/parser.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QDirIterator>
#include <QTest>

#include <algorithm>

using namespace flotilla;

/// The `ask` line: how it is read, and who decides its answer.
class TestPredictions : public QObject {
    Q_OBJECT

    /// Returns the lesson's state at each stop of a reader who only turns pages.
    static std::vector<LessonStatePtr> stopsOf(const QByteArray &lines)
    {
        auto script = parseScript(QStringLiteral("t"), "cluster S1 S2 S3\n" + lines);
        if (!script)
            qFatal("%s", script.error().message.c_str());
        PureEngine engine(script->setup);
        if (!engine.start())
            qFatal("no engine");
        EngineBackend backend(engine);
        Runner runner(*std::move(script), backend, 1);
        std::vector<LessonStatePtr> stops;
        std::uint64_t events = kAllEvents;
        while (!runner.ending() && runner.advance(backend, Instant::never(), events))
            stops.push_back(runner.lesson()->state());
        return stops;
    }

private Q_SLOTS:
    void isDecidedWhenTheNextPageBegins_data()
    {
        QTest::addColumn<QByteArray>("answers");
        QTest::addColumn<QList<int>>("right");
        const auto row = [](const char *answers, const QList<int> &right) {
            QTest::newRow(answers) << QByteArray(answers) << right;
        };
        row(R"("a" right="b" "c")", {1});
        row(R"(right="a" because="why" "b" right="c")", {0, 2});
        row("server S1 S3", {0, 2});
        row("server state=Leader", {1});
        row("server votedFor=leader up=on", {0, 1});
        row("server currentTerm>=9", {});
        row(R"(whether S2 state=Leader because="why")", {0});
        row("whether leader currentTerm=2", {1});
        row("whether leader@7 up=on", {1});
        row("whether messages > 0 since=asked", {0});
    }
    void isDecidedWhenTheNextPageBegins()
    {
        QFETCH(const QByteArray, answers);
        QFETCH(const QList<int>, right);
        const auto stops = stopsOf("say \"one\"\nmark asked\nask \"who?\" " + answers
                                   + "\ncrash S3\ntimeout S2\nrun until leader\nsay \"two\"\n"
                                     "crash S2\n");
        QCOMPARE(stops.size(), std::size_t{3});
        const auto &asked = stops.front()->pages.front().question;
        QVERIFY(asked && asked->number == 1 && !asked->right);
        QCOMPARE(asked->reason, QLatin1StringView(answers.contains("because") ? "why" : ""));
        QCOMPARE(stops.back()->pageCount, std::size_t{2});
        const auto &decided = stops.back()->pages.front().question->right;
        QVERIFY(decided);
        QCOMPARE(QList<int>(decided->begin(), decided->end()), right);
    }

    void stopsTimeInTheMiddleOfAPageAndIsDecidedByTheEnd()
    {
        const auto stops =
            stopsOf("say \"one\"\nrun 1ms\nask \"led?\" whether leader\nrun until leader\n");
        QCOMPARE(stops.size(), std::size_t{3});
        QVERIFY(!stops[0]->pages.back().question);
        QVERIFY(!stops[1]->pages.back().question->right);
        QVERIFY(stops[2]->pages.back().question->right == std::vector<std::size_t>{0});
    }

    /// The reasons are written for these answers.
    void everyLessonAsksAndItsRunAnswersAsMeant()
    {
        QStringList decided;
        QDirIterator files(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/lessons"),
                           {QStringLiteral("*.flotilla")}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const auto script = loadScript(files.next());
            QVERIFY(script);
            const auto asks = [](const Statement &statement) {
                return std::holds_alternative<line::Ask>(statement.what);
            };
            QVERIFY2(std::ranges::any_of(script->statements, asks), qPrintable(files.fileName()));
            if (!script->engine.name.isEmpty())
                continue;
            PureEngine engine(script->setup);
            QVERIFY(engine.start().ok());
            EngineBackend backend(engine);
            Runner runner(*script, backend, script->statements.size()); // from the last page
            std::uint64_t events = kAllEvents;
            QVERIFY(runner.advance(backend, Instant::never(), events).ok());
            for (const LessonState::Page &page : runner.lesson()->state()->pages) {
                if (!page.question
                    || !(page.question->optionsAreServers || page.question->options.isEmpty()))
                    continue;
                QString answer = QStringLiteral("%1.%2")
                                     .arg(files.fileName().left(2))
                                     .arg(page.question->number);
                for (const std::size_t right : page.question->right.value())
                    answer += u' '
                              + page.question->options.value(
                                  static_cast<qsizetype>(right),
                                  QLatin1StringView(right == 0 ? "yes" : "no"));
                decided << answer;
            }
        }
        decided.sort();
        QCOMPARE(
            decided.join(QStringLiteral(", ")),
            QStringLiteral("04.2 yes, 06.3 S1 S2, 07.1 d, 07.2 no, 08.1 no, 08.2 yes, 09.2 no, "
                           "11.2 no, 12.2 yes, 15.2 yes, 23.1 no, 23.2 S2, 24.1 no, 26.1 yes, "
                           "26.2 yes"));
    }

    void refusesWhatCannotBeAsked_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("complaint");
        const auto row = [](const char *lines, const char *complaint) {
            QTest::newRow(complaint) << QByteArray(lines) << QString::fromUtf8(complaint);
        };
        row(R"(ask "q")", "3:8: a question needs two answers");
        row(R"(ask "q" "a" "b")", "no answer is marked");
        row(R"(ask "q" "a" right="a")", R"("a" is given twice)");
        row(R"(ask "q" "" right="a")", "3:9: this answer is empty");
        row(R"(ask "q" "a" right=2)", R"("right=2" is not an answer)");
        row(R"(ask "q" "a" right="b" because=why)", "the reason is one text");
        row(R"(ask "q" "1" "2" "3" "4" "5" "6" "7" "8" "9" right="10")", "at most 9 answers");
        row(R"(ask "q" server)", "a field and its value");
        row(R"(ask "q" server stat=Leader)", R"(Did you mean "state"?)");
        row(R"(ask "q" server leader)", "write state=Leader");
        row(R"(ask "q" whether)", "a condition is missing");
        row("ask \"q\" whether leader\nask \"r\" whether leader", "4:1: \"ask\" needs a page");
    }
    void refusesWhatCannotBeAsked()
    {
        QFETCH(const QByteArray, lines);
        QFETCH(const QString, complaint);
        const auto script = parseScript(QStringLiteral("t"), "cluster 3\nsay \"one\"\n" + lines);
        QVERIFY(!script);
        QVERIFY2(QString::fromStdString(script.error().message).contains(complaint),
                 script.error().message.c_str());
    }
};

QTEST_GUILESS_MAIN(TestPredictions)
#include "tst_predictions.moc"
