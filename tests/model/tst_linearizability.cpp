#include <QTest>

#include "explain/violation_words.h"
#include "model/check/linearizability.h"

using namespace flotilla;

namespace {

/// Calls and answers, a millisecond apart.
class Clients {
public:
    Clients() = default;
    explicit Clients(const std::vector<ServerView> &servers) { m_checker.begin(servers); }

    void call(std::size_t client, const char *text)
    {
        m_open[client] = makeCommand(text, "C", ++m_op);
        m_checker.called(id(client), m_open[client], m_now);
        m_now = m_now + Duration::millis(1);
    }
    QString answer(std::size_t client, const char *value, Outcome outcome = Outcome::Ok)
    {
        const auto told = m_checker.answered(id(client), *m_open[client], outcome, value, m_now,
                                             names());
        m_now = m_now + Duration::millis(1);
        return told ? QString::fromStdString(violationSentence(*told)) : QString();
    }
    QString whole(std::size_t client, const char *text, const char *value)
    {
        call(client, text);
        return answer(client, value);
    }
    /// Returns how many replies were not checked.
    [[nodiscard]] std::uint64_t unchecked() const
    {
        return m_checker.gaps().all().empty() ? 0 : m_checker.gaps().all().front().count;
    }
    /// So many appends to x overlap that the checker gives up.
    void overwhelm()
    {
        for (std::size_t client = 0; client < 8; ++client)
            call(client, ("append x " + std::to_string(client)).c_str());
        for (std::size_t client = 0; client < 8; ++client)
            QCOMPARE(answer(client, "ok"), QString());
    }

private:
    static std::vector<std::string> names()
    {
        std::vector<std::string> all;
        for (std::size_t i = 1; i <= kMaxClients; ++i)
            all.push_back("C" + std::to_string(i));
        return all;
    }
    static NodeId id(std::size_t client)
    {
        return {static_cast<std::uint8_t>(NodeId::kFirstClient + client)};
    }

    Linearizability m_checker;
    std::array<CommandPtr, kMaxClients> m_open;
    std::uint64_t m_op = 100; ///< above the numbers in the logs that the servers begin with
    Instant m_now;
};

const QString kFine;

} // namespace

class TestLinearizability : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// A run that goes on with what another one left (--resume, preset).
    void knowsWhatTheServersBeginWith()
    {
        std::vector<ServerView> servers(3);
        for (ServerView &server : servers)
            server.log.append({Term{1}, makeCommand("put x 1", "C", 1)});
        servers[2].log.append({Term{1}, makeCommand("append x 2", "C", 2)}); // may be lost
        for (const char *value : {"1", "12"})
            QCOMPARE(Clients(servers).whole(0, "get x", value), kFine);
        for (const char *value : {"", "2"})
            QVERIFY(!Clients(servers).whole(0, "get x", value).isEmpty());
        Clients c(servers);
        QCOMPARE(c.whole(0, "get x", "12"), kFine);
        QVERIFY(!c.whole(1, "get x", "1").isEmpty());
        QCOMPARE(c.whole(0, "get y", ""), kFine);
    }

    void hasNothingAgainstOneAfterTheOther()
    {
        Clients c;
        QCOMPARE(c.whole(0, "get x", ""), kFine);
        QCOMPARE(c.whole(0, "put x 1", "ok"), kFine);
        QCOMPARE(c.whole(1, "cas x 2 1", "ok"), kFine);
        QCOMPARE(c.whole(1, "cas x 3 1", "no"), kFine);
        QCOMPARE(c.whole(2, "append x 4", "ok"), kFine);
        QCOMPARE(c.whole(0, "get x", "24"), kFine);
        QCOMPARE(c.whole(0, "get y", ""), kFine);
    }

    // What is on its way may have taken effect or not, and at one instant only.
    void letsWhatIsOpenTakeEffectOrNot()
    {
        Clients c;
        c.call(0, "put x 1");
        QCOMPARE(c.whole(1, "get x", ""), kFine);
        QCOMPARE(c.whole(1, "get x", "1"), kFine);
        QVERIFY(!c.whole(2, "get x", "").isEmpty());
    }

    void tellsOfAStaleReadInAsFewWordsAsItTakes()
    {
        Clients c;
        for (int i = 0; i < 20; ++i) {
            QCOMPARE(c.whole(1, "get x", ""), kFine);
            QCOMPARE(c.whole(1, "put y 9", "ok"), kFine);
        }
        QCOMPARE(c.whole(0, "put x 1", "ok"), kFine);
        QCOMPARE(c.whole(0, "put x 2", "ok"), kFine);
        QCOMPARE(c.whole(2, "get x", "2"), kFine);
        QCOMPARE(c.whole(1, "get x", "1"),
                 QStringLiteral("no order of these gives these answers: C1 put x 1 = \"ok\" (80.0 "
                                "to 81.0 ms), C1 put x 2 = \"ok\" (82.0 to 83.0 ms), C2 get x = "
                                "\"1\" (86.0 to 87.0 ms)"));
        QCOMPARE(c.whole(1, "get x", "7"), kFine); // once a key
    }

    void knowsWhatFailedFromWhatIsUnknown()
    {
        Clients c;
        c.call(0, "put x 1");
        QCOMPARE(c.answer(0, "", Outcome::Fail), kFine);
        c.call(0, "put x 2");
        QCOMPARE(c.answer(0, "", Outcome::Unknown), kFine);
        QCOMPARE(c.whole(1, "get x", ""), kFine);
        QCOMPARE(c.whole(1, "get x", "2"), kFine); // late, but not too late
        QVERIFY(!c.whole(1, "get x", "1").isEmpty());
    }

    void plainCommandsStandInTheOrderOfTheirAnswers()
    {
        Clients c;
        c.call(0, "a");
        c.call(1, "b");
        QCOMPARE(c.answer(1, "3"), kFine);
        QCOMPARE(c.answer(0, "2"), kFine); // at the same time
        QVERIFY(!c.whole(0, "c", "3").isEmpty());
    }

    void checksAgainOnceTheValueIsKnown_data()
    {
        QTest::addColumn<QByteArray>("call");
        QTest::addColumn<QByteArray>("answer");
        QTest::newRow("put") << QByteArray("put x 01234567") << QByteArray("ok");
        QTest::newRow("get") << QByteArray("get x") << QByteArray("01234567");
        QTest::newRow("cas") << QByteArray("cas x 01234567 76543210") << QByteArray("ok");
    }
    void checksAgainOnceTheValueIsKnown()
    {
        QFETCH(const QByteArray, call);
        QFETCH(const QByteArray, answer);
        Clients c;
        c.overwhelm();
        QCOMPARE(c.whole(0, call.constData(), answer.constData()), kFine);
        QCOMPARE(c.unchecked(), 9U);
        QCOMPARE(c.whole(1, "get x", "01234567"), kFine);
        QVERIFY(!c.whole(1, "get x", "").isEmpty());
        QCOMPARE(c.unchecked(), 9U);
    }

    void trustsNoValueThatAWriteMayHaveChanged()
    {
        Clients c;
        c.overwhelm();
        c.call(0, "put x 1");
        QCOMPARE(c.whole(1, "append x 2", "ok"), kFine);
        QCOMPARE(c.answer(0, "ok"), kFine);
        QCOMPARE(c.whole(0, "get x", "12"), kFine);
    }

    void letsAnOpenWriteComeBeforeOrAfterTheKnownValue()
    {
        for (const char *value : {"1", "12"}) {
            Clients c;
            c.overwhelm();
            c.call(1, "append x 2");
            QCOMPARE(c.whole(0, "put x 1", "ok"), kFine);
            QCOMPARE(c.answer(1, "ok"), kFine);
            QCOMPARE(c.whole(0, "get x", value), kFine);
            QVERIFY(!c.whole(0, "get x", "122").isEmpty());
        }
    }

    void manyAtOnceAreStillFast()
    {
        Clients c;
        for (int i = 0; i < 3000; ++i) {
            c.call(0, "put x 1");
            c.call(1, "append x 2");
            c.call(2, "cas x 3 12");
            QCOMPARE(c.answer(2, "no"), kFine);
            QCOMPARE(c.answer(1, "ok"), kFine);
            QCOMPARE(c.answer(0, "ok"), kFine);
        }
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestLinearizability)
#include "tst_linearizability.moc"
