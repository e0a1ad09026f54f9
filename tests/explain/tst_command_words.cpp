#include "explain/message_words.h"
#include "model/command_label.h"

#include <QTest>

using namespace flotilla;

/// A command never looks as if it set a value when it does not.
class TestCommandWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyACallHasNoQuotes()
    {
        QCOMPARE(shownCommand("put x 2", 20), std::string("x=2"));
        QCOMPARE(shownCommand("get x", 20), std::string("get x"));
        QCOMPARE(shownCommand("x=2", 20), std::string("\"x=2\""));
        QCOMPARE(shownCommand("hello world", 5), std::string("\"hello…\""));
        QVERIFY(!shownCommand(callText({Call::Kind::Put, "\"x", "2", {}}), 20).starts_with('"'));
        QCOMPARE(commandWords(makeCommand("put x 2")), std::string("x=2"));
        QCOMPARE(commandWords(makeCommand("x=2")), std::string("\"x=2\""));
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
        add("read x", "get x");
        add("get", "get KEY");
        add("put x", "put x VALUE");
        add("put p two words", "put p \"two words\"");
        add("cas x 1", "cas x NEW OLD");
        for (const char *text : {"put x 5", "get x", "hello world", "v1", "pay 5", "a b=c", " "})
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

QTEST_APPLESS_MAIN(TestCommandWords)
#include "tst_command_words.moc"
