#include "model/text/json_line.h"
#include "model/text/json_reader.h"
#include "model/text/json_writer.h"

#include <QTest>

using namespace flotilla;

class TestJson : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void writerAddsTheCommas();
    static void readerDecodesEscapes();
    static void modesDifferInWhatTheyAccept_data();
    static void modesDifferInWhatTheyAccept();
};

// Outside the class, because moc misreads raw strings.

void TestJson::writerAddsTheCommas()
{
    std::string out;
    JsonWriter json(out);
    json.object([&] {
        json.field("ok", true).field("t", -5).key("none").array([] {});
        json.key("list").array([&] { json.value("{").value(",").object([] {}).value(7U); });
        JsonWriter(out).field(std::string("a\"b"), "");
    });
    QCOMPARE(out, R"({"ok":true,"t":-5,"none":[],"list":["{",",",{},7],"a\"b":""})");
}

void TestJson::readerDecodesEscapes()
{
    for (const auto mode : {JsonReader::Mode::Strict, JsonReader::Mode::Tolerant}) {
        JsonReader json(R"("a\n\/\\\u0041\u00e9\u4e2d\ud83d\ude00z")", mode);
        QCOMPARE(json.text(), "a\n/\\Aé中😀z");
        QVERIFY(!json.failed());
    }
}

void TestJson::modesDifferInWhatTheyAccept_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QByteArray>("strict");
    QTest::addColumn<QByteArray>("tolerant");
    const auto row = [](const char *line, const char *strict, const char *tolerant) {
        QTest::newRow(strict) << QByteArray(line) << QByteArray(strict) << QByteArray(tolerant);
    };
    row(R"({"a":null})", "column 6: a trace has no null", "");
    row(R"({"a":-1})", "column 6: expected a string in quotes", "");
    row(R"({"a":1.5})", "column 7: a trace has whole numbers only", "");
    row(R"({"a":1,"a":2})", "column 11: the key", "");
    row("{\"a\":\"\xff\"}", "column 7: these bytes are not UTF-8", "");
    row(R"({"a":1 "b":2})", "column 8: expected }", "column 8: expected ,");
    row(R"({"a":"\ud83d"})", "column 13: this \\u has one half", "this \\u has one half");
    row(R"({"a":"b)", "column 8: the closing", "a text has no closing");
    row(R"({}x)", "column 3: unexpected text", "column 3: there is more text");
}

void TestJson::modesDifferInWhatTheyAccept()
{
    QFETCH(const QByteArray, line);
    QFETCH(const QByteArray, strict);
    QFETCH(const QByteArray, tolerant);
    const std::string text = line.toStdString();
    const std::string problem = JsonLine().parse(text).value_or(JsonLine::Problem()).what;
    QVERIFY2(problem.starts_with(strict.constData()), problem.c_str());

    JsonReader json(text, JsonReader::Mode::Tolerant);
    json.skip();
    json.finish();
    QCOMPARE(json.failed(), !tolerant.isEmpty());
    QVERIFY2(json.problem().starts_with(tolerant.constData()), json.problem().c_str());
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestJson)
#include "tst_json.moc"
