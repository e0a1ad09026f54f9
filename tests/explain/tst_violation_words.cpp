#include "explain/violation_words.h"

#include <QtTest>

#include <utility>

using namespace flotilla;

class TestViolationWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void replacesTheWordsOfTheTrace_data()
    {
        QTest::addColumn<QString>("traced");
        QTest::addColumn<QString>("shown");
        QTest::newRow("majority")
            << "after a turn of S4, the committed entry 12 stands on S1, S2 only: 2 of 5"
            << "the committed entry 12 is not on a majority, but on 2 of 5 servers: S1, S2";
        QTest::newRow("other entries") << "S3 takes entries up to 7 for committed that are not the "
                                          "ones that were committed there"
                                       << "S3 has committed entries up to 7 that differ from the "
                                          "entries committed before";
        QTest::newRow("another server")
            << "S3 has an entry 2 of term 1, as another server had, but "
               "their logs differ up to there"
            << "S3 and another server both have an entry 2 of term 1, "
               "but their logs differ up to there";
        QTest::newRow("unknown") << "something that another program wrote"
                                 << "something that another program wrote";
        QTest::newRow("cut off") << "S1 and S2 both lead term"
                                 << "S1 and S2 both lead term";
    }
    void replacesTheWordsOfTheTrace()
    {
        QFETCH(const QString, traced);
        QFETCH(const QString, shown);
        const Violation violation = violationInTrace("Log Matching", traced.toStdString());
        QCOMPARE(QString::fromStdString(violationWords(violation)), shown);
        QCOMPARE(QString::fromStdString(violationSentence(violation)), traced);
    }
    void countsTheCharactersOfCallsAndNotTheirBytes()
    {
        const std::string command = QStringLiteral("新").repeated(20).toStdString();
        const std::string stale = QStringLiteral("旧").repeated(20).toStdString();
        Violation violation{"Linearizability", ViolationKind::NoOrderOfCalls};
        violation.calls = {{{}, "C1", command, "ok", Instant{1}, Instant{2}},
                           {{}, "C2", "get x", stale, Instant{3}, Instant{4}}};
        QCOMPARE(violationWords(violation),
                 "C2 read " + stale + " after " + command + " was confirmed");
        violation.calls.pop_back();
        QCOMPARE(violationWords(violation),
                 "no order of the calls explains that C1 got ok for " + command);
    }
    /// A trace that is opened shows the same words as the run that wrote it.
    void everyKindHasTheSameWordsAfterATrace()
    {
        for (int kind = 0; kind <= std::to_underlying(ViolationKind::Other); ++kind) {
            const Violation found{"", static_cast<ViolationKind>(kind), {"a", "b", "c", "d", "e"}};
            const Violation read = violationInTrace("", violationSentence(found));
            QCOMPARE(violationWords(read), violationWords(found));
            QCOMPARE(violationSentence(read), violationSentence(found));
        }
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestViolationWords)
#include "tst_violation_words.moc"
