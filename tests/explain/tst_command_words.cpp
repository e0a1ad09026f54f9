#include "explain/message_words.h"
#include "explain/telling/news.h"
#include "model/command_label.h"
#include "model/story/fact_formats.h"
#include "model/text/json_writer.h"

#include <QTest>

using namespace flotilla;

/// A command never looks as if it set a value when it does not.
class TestCommandWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyACallHasNoQuotes()
    {
        QCOMPARE(shownCommand("put x 2"), std::string("x=2"));
        QCOMPARE(shownCommand("get x"), std::string("get x"));
        QCOMPARE(shownCommand("x=2"), std::string("\"x=2\""));
        QVERIFY(!shownCommand(callText({Call::Kind::Put, "\"x", "2", {}})).starts_with('"'));
        QCOMPARE(commandWords(makeCommand("put x 2")), std::string("x=2"));
        QCOMPARE(commandWords(makeCommand("get user_1")), std::string("\"get user_1\""));
        QCOMPARE(commandWords(makeCommand("get \"a b\"")), std::string("get \"a b\""));
        QCOMPARE(commandWords(makeCommand("x=2")), std::string("\"x=2\""));
    }

    void aLongMessageKeepsItsBeginningAndItsEnd()
    {
        const std::string forty = "Transfer 100 dollars from Carol to Alice";
        QCOMPARE(shownCommand(forty), '"' + forty + '"');
        QCOMPARE(shortenedText(forty + " today"),
                 std::string("Transfer 100 dollars … to Alice today"));
        QCOMPARE(shortenedText("一二三四五六七八九十🙂", 10),
                 std::string("一二三四五…八九十🙂"));
        QCOMPARE(tracedCommand(forty + " today"), '"' + forty + "…\"");
    }

    void aNumberStaysWholeUnlessItIsTooLong()
    {
        QCOMPARE(shortenedText("Please transfer 1.250,50 euros from Carol to Alice today"),
                 std::string("Please transfer 1.250,50… to Alice today"));
        QCOMPARE(shortenedText("Please transfer to Carl the sum of 1.250.000,50 euros"),
                 std::string("Please transfer to Carl…1.250.000,50 euros"));
        QCOMPARE(shortenedText("The server is at 192.168.100.200 and it is not offline"),
                 std::string("The server is at 192.168.100.200… is not offline"));
        QCOMPARE(shortenedText("The server is at 192.168.100.200 since noon"),
                 std::string("The server is at 192.168.100.200 since noon"));
        QCOMPARE(shortenedText("ab 12 cdefghijkl 34 m", 10), std::string("ab 12…34 m"));
        QCOMPARE(shortenedText("12345678901234567890", 10), std::string("12345…7890"));
    }

    void theJsonOfAFactHasTwentyCharactersOfItsCommand()
    {
        StoryFact sent;
        sent.body =
            fact::SentCommand{.command = fact::Excerpt::ofCommand(makeCommand(
                                  "Please transfer to Carl the sum of 1.250.000,50 euros"))};
        std::string text;
        JsonWriter json(text);
        writeFact(json, sent, Names{});
        QVERIFY2(text.find("Please transfer to C…") != std::string::npos, text.c_str());
    }

    void aLongMessageTakesNoLongerToRead()
    {
        const std::string message = shownCommand("Transfer 100 dollars from Carol to Alice");
        QVERIFY(readingSeconds(message + " is committed.", {}, {message})
                <= readingSeconds("\"Transfer 100 dollars…\" is committed.", {}));
    }

    void onlyAPlainKeyMakesAPut()
    {
        QCOMPARE(typedCommand("x=1"), std::string("put x 1"));
        QCOMPARE(typedCommand("db.max-size_2 += a=b"), std::string("append db.max-size_2 \"a=b\""));
        QCOMPARE(typedCommand("名字=张三"), std::string("put \"名字\" \"张三\""));
        QCOMPARE(typedCommand("größe=3"), std::string("put \"größe\" 3"));
        for (const std::string text :
             {"https://example.org/?q=1", "example.org/page=2", R"({"a":"b=c"})", "2+2=4", "a==b",
              "aGVsbG8hIQ==", "--port=7001", "你好，x=1", "🙂=happy", "\"x=2\"", "<a href=x>"}) {
            QCOMPARE(typedCommand(text), text);
            QCOMPARE(spellingAdvice(text), std::string());
        }
    }

    void behindPutTheFirstWordIsTheKeyAndTheRestIsTheValue()
    {
        const std::pair<std::string, std::string> writes[] = {
            {"put w=4", "put w 4"},
            {"put z = 3", "put z 3"},
            {"put y hot pea soup", "put y \"hot pea soup\""},
            {" put\tx  to 5 \r", "put x \"to 5\""},
            {"put the kettle on", "put the \"kettle on\""},
            {"put put x 1", "put put \"x 1\""},
            {"put \"my key\" two  words", "put \"my key\" \"two  words\""},
            {"put \"a b", "put \"\\\"a\" b"},
            {"append salt to taste", "append salt \"to taste\""}};
        for (const auto &[text, command] : writes)
            QCOMPARE(typedCommand(text), command);
        for (const std::string text : {"", " ", "put", "put x", "put \"\" a b", "set x 1",
                                       "Put the kettle on", "cas x 1", "get x y"})
            QCOMPARE(typedCommand(text), text);
    }

    void quotesKeepASentenceFromThatRule()
    {
        QCOMPARE(quotedCommand("put x = 1"), std::string("put x 1"));
        QCOMPARE(quotedCommand("put simply, Raft works"), std::string("put simply, Raft works"));
    }

    void theAdviceIsACallThatWorks_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("call");
        const auto add = [](const char *text, const char *call) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(call);
        };
        for (const char *text : {"x=5", "x = 5", "set x 5", "SET x 5", "set x=5", "set x to 5",
                                 "Put x 5", "put x=5", "let x = 5", "x <- 5", "x ← 5", " put x 5"})
            add(text, "put x 5");
        add("x+=a", "append x a");
        add("user:1=bob", "put \"user:1\" bob");
        add("read x", "get x");
        add("get", "get KEY");
        add("put x", "put x VALUE");
        add("put p two words", "put p \"two words\"");
        add("cas x 1", "cas x NEW OLD");
        for (const char *text :
             {"put x 5", "get x", "hello world", "v1", "pay 5", "a b=c", " ",
              "put the kettle on please", "get well soon", "read the manual", "let me know",
              "set the table", "write a short letter", "put milk back into the fridge"})
            add(text, "");
    }

    void theAdviceIsACallThatWorks()
    {
        QFETCH(QString, text);
        QFETCH(QString, call);
        const QString advice = QString::fromStdString(spellingAdvice(text.toStdString()));
        QCOMPARE(advice.section(QStringLiteral(" no value. Write: "), 1), call);
        QCOMPARE(callIn(call.toStdString()).has_value(), !advice.isEmpty());
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestCommandWords)
#include "tst_command_words.moc"
