#include <utility>

#include "core/hash.h"
#include "servers/link/codec.h"
#include "servers/link/listener.h"
#include "servers/link/peer_link.h"

#include <QPointer>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>
#endif

using namespace flotilla;

namespace {

constexpr NodeId kS1{0};
constexpr NodeId kS2{1};
constexpr NodeId kS3{2};

Frame numbered(std::uint32_t sequence, NodeId from, NodeId to)
{
    auto message =
        std::make_shared<const Message>(Message{from, to, {1}, RequestVote{{sequence}, {1}}});
    return {0, from, to, sequence, {sequence}, {sequence + 1}, std::move(message)};
}

Frame large(std::uint32_t sequence, NodeId from, NodeId to)
{
    AppendEntries append{{0}, {0}, {}, {0}};
    for (int i = 0; i < 15; ++i)
        append.entries.push_back({{1}, makeCommand(std::string(kMaxCommandBytes, 'x'))});
    auto message = std::make_shared<const Message>(Message{from, to, {1}, std::move(append)});
    return {0, from, to, sequence, {0}, {1}, std::move(message)};
}

/// Server S1 with its door open, and what it hears.
struct Door {
    QObject owner;
    const Guard guard{RunKey::make()};
    Listener listener{Handshake::to(kS1), guard, &owner};
    quint16 port = 0;
    PeerLink *link = nullptr; ///< the last that was let in
    int accepted = 0;
    int closed = 0;
    QStringList strangers;
    QStringList broken;
    std::vector<std::uint32_t> sequences;

    Door()
    {
        auto opened = listener.listen();
        port = opened.ok() ? *opened : 0;
        QObject::connect(&listener, &Listener::accepted, &owner, [this](PeerLink *incoming) {
            ++accepted;
            link = incoming;
            QObject::connect(incoming, &PeerLink::frameArrived, &owner,
                             [this](const Frame &frame) { sequences.push_back(frame.sequence); });
            QObject::connect(incoming, &PeerLink::closed, &owner, [this] { ++closed; });
            QObject::connect(incoming, &PeerLink::broken, &owner,
                             [this](const QString &why) { broken << why; });
        });
        QObject::connect(&listener, &Listener::strangerClosed, &owner,
                         [this](const QString &why) { strangers << why; });
    }
    PeerLink *dial(const Hello &hello) { return PeerLink::dial(port, hello, guard, &owner); }
};

std::vector<std::uint32_t> upTo(std::uint32_t count)
{
    std::vector<std::uint32_t> sequences;
    for (std::uint32_t i = 1; i <= count; ++i)
        sequences.push_back(i);
    return sequences;
}

} // namespace

class TestPeerLink : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void bothEndsProveThatTheyBelongTogether();
    void whatIsAlteredInAHandshakeIsRefused();
    void noProofCanBeSaidAgainOrThrownBack();
    void bothSidesLearnWhoIsThere();
    void framesThatAreSentBeforeTheHandshakeAreNotLost();
    void tenThousandFramesComeInOrderBothWays();
    void framesThatAreManyTimesThePipeComeWhole();
    void closingBringsEverythingThatWasSent();
    void strangersAreClosedAtOnceAndDisturbNobody();
    void whoSaysNothingIsCutAndHoldsNobodyUp();
    void aPeerThatMeansSomebodyElseIsClosed();
    void aDiallerIsToldThatNobodyListens();
    void aDiallerIsToldThatItMetAStranger();
    void framesInAnotherNameBreakTheLink();
    void aPeerThatDoesNotReadBreaksTheLink();
    void aFrameThatNobodyWouldTakeBreaksTheLink();
    void aLinkMayBeClosedByWhoHearsOfAFrame();
    void closedListenersTakeNobody();
    void aListenerThatCanTakeNobodyTellsIt();
    void aConnectionThatIsResetWhileItWaitsEndsNothing();
};

void TestPeerLink::bothEndsProveThatTheyBelongTogether()
{
    const RunKey key = RunKey::make();
    for (const qsizetype piece : {1, 7, 1000}) {
        Handshake dialler(key, {3, kS2, kS1});
        Handshake acceptor(key, Handshake::to(kS1));
        while (!dialler.isDone() || !acceptor.isDone()) {
            for (auto [from, to] : {std::pair(&dialler, &acceptor), {&acceptor, &dialler}}) {
                const QByteArray said = from->takeAnswer();
                for (qsizetype at = 0; at < said.size(); at += piece)
                    QVERIFY(to->take(said.mid(at, piece)));
            }
        }
        QVERIFY(dialler.hello() == (Hello{3, kS2, kS1}));
        QVERIFY(acceptor.hello() == dialler.hello());
    }
    Handshake stranger(RunKey::make(), {3, kS2, kS1});
    Handshake acceptor(key, Handshake::to(kS1));
    QVERIFY(!acceptor.take(stranger.takeAnswer()));
    QVERIFY(acceptor.takeAnswer().isEmpty()); // it does not even say who is here
}

/// Whichever bit it is: the names, the epoch, a nonce, a proof.
void TestPeerLink::whatIsAlteredInAHandshakeIsRefused()
{
    const RunKey key = RunKey::make();
    const auto survives = [&key](int message, qsizetype bit) {
        Handshake dialler(key, {3, kS2, kS1});
        Handshake acceptor(key, [](const Hello &hello) { return hello; });
        int said = 0;
        const auto pass = [&](Handshake &from, Handshake &to) {
            QByteArray bytes = from.takeAnswer();
            if (said++ == message)
                bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << bit % 8));
            return to.take(bytes).ok();
        };
        return pass(dialler, acceptor) && pass(acceptor, dialler) && pass(dialler, acceptor);
    };
    const std::array<qsizetype, 3> sizes{43, 55, 32};
    for (int message = 0; message < 3; ++message)
        for (qsizetype bit = 0; bit < sizes[static_cast<std::size_t>(message)] * 8; ++bit)
            QVERIFY2(!survives(message, bit), qPrintable(QString::number(bit)));
    QVERIFY(survives(3, 0));
}

void TestPeerLink::noProofCanBeSaidAgainOrThrownBack()
{
    const RunKey key = RunKey::make();
    Handshake dialler(key, {3, kS2, kS1});
    const QByteArray greeting = dialler.takeAnswer();
    Handshake first(key, Handshake::to(kS1));
    QVERIFY(first.take(greeting));
    QVERIFY(dialler.take(first.takeAnswer()));
    const QByteArray proof = dialler.takeAnswer();

    Handshake second(key, Handshake::to(kS1));
    QVERIFY(second.take(greeting));
    const QByteArray answer = second.takeAnswer();
    QVERIFY(!second.take(proof)); // it was for the first
    Handshake third(key, Handshake::to(kS1));
    QVERIFY(third.take(greeting));
    QVERIFY(!third.take(third.takeAnswer().last(RunKey::kProofBytes))); // it is its own
    QVERIFY(first.take(proof));
}

void TestPeerLink::bothSidesLearnWhoIsThere()
{
    Door door;
    PeerLink *dialler = door.dial({5, kS2, kS1});
    int established = 0;
    connect(dialler, &PeerLink::established, this, [&](PeerLink *link) {
        QCOMPARE(link, dialler);
        ++established;
    });
    QVERIFY(!dialler->isEstablished());
    QTRY_COMPARE(established, 1);
    QTRY_VERIFY(door.link);
    QVERIFY(dialler->isEstablished());
    QVERIFY(dialler->peer() == kS1);
    QVERIFY(door.link->peer() == kS2);
    QCOMPARE(door.link->parent(), &door.owner);
}

void TestPeerLink::framesThatAreSentBeforeTheHandshakeAreNotLost()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    for (std::uint32_t i = 1; i <= 100; ++i)
        dialler->send(numbered(i, kS2, kS1));
    dialler->flush();
    QTRY_COMPARE(door.sequences.size(), std::size_t{100});
    QCOMPARE(door.sequences, upTo(100));
}

void TestPeerLink::tenThousandFramesComeInOrderBothWays()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    std::vector<std::uint32_t> back;
    connect(dialler, &PeerLink::frameArrived, this,
            [&](const Frame &frame) { back.push_back(frame.sequence); });
    QTRY_VERIFY(door.link);
    for (std::uint32_t i = 1; i <= 10'000; ++i) {
        dialler->send(numbered(i, kS2, kS1));
        door.link->send(numbered(i, kS1, kS2));
        if (i % 100 == 0) {
            dialler->flush();
            door.link->flush();
        }
    }
    QTRY_COMPARE(door.sequences.size(), std::size_t{10'000});
    QTRY_COMPARE(back.size(), std::size_t{10'000});
    QCOMPARE(door.sequences, upTo(10'000));
    QCOMPARE(back, upTo(10'000));
}

void TestPeerLink::framesThatAreManyTimesThePipeComeWhole()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    for (std::uint32_t i = 1; i <= 20; ++i) {
        dialler->send(large(i, kS2, kS1));
        dialler->flush();
    }
    QTRY_COMPARE(door.sequences.size(), std::size_t{20});
    QCOMPARE(door.sequences, upTo(20));
}

void TestPeerLink::closingBringsEverythingThatWasSent()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    QSignalSpy dialled(dialler, &PeerLink::closed);
    QTRY_VERIFY(door.link);
    for (std::uint32_t i = 1; i <= 20; ++i)
        dialler->send(large(i, kS2, kS1));
    dialler->closeGracefully();
    QTRY_COMPARE(door.closed, 1);
    QCOMPARE(door.sequences, upTo(20));
    QTRY_COMPARE(dialled.count(), 1);
    QCOMPARE(door.broken, QStringList());
    dialler->closeGracefully(); // once more changes nothing
    dialler->send(numbered(21, kS2, kS1));
    dialler->flush();
    QTest::qWait(0);
    QCOMPARE(dialled.count(), 1);
}

void TestPeerLink::strangersAreClosedAtOnceAndDisturbNobody()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    QTRY_VERIFY(door.link);
    QByteArray frameFirst;
    FrameWriter(Checksums::Made).put(numbered(1, kS3, kS1), frameFirst);
    QByteArray noise;
    for (std::uint64_t i = 0; i < 20'000; ++i)
        noise += static_cast<char>(hashOf(i));
    const QList<QByteArray> strangers{
        QByteArrayLiteral("GET / HTTP/1.1\r\n\r\n"),
        QByteArrayLiteral("\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03"),
        QByteArrayLiteral("\x00\x00\x00\x80"), // 2 GiB follow
        QByteArray(5000, '\0'),
        noise,
        frameFirst,
        QByteArrayLiteral("x")};
    QElapsedTimer wall;
    wall.start();
    for (const QByteArray &bytes : strangers) {
        QTcpSocket stranger;
        QSignalSpy ended(&stranger, &QTcpSocket::disconnected);
        stranger.connectToHost(QHostAddress(QHostAddress::LocalHost), door.port);
        QVERIFY(stranger.waitForConnected());
        stranger.write(bytes);
        // It looks for itself, too: wine does not always tell of a connection that was reset.
        QTRY_VERIFY(ended.count() == 1 || stranger.waitForDisconnected(1));
        QVERIFY(stranger.readAll().isEmpty());
    }
    QCOMPARE(door.accepted, 1);
    QCOMPARE(door.broken, QStringList());
    QVERIFY(!door.strangers.isEmpty());
    QVERIFY(door.strangers.size() <= 1 + wall.elapsed() / 1000); // one report per second
    QVERIFY(door.strangers.front().contains(u"does not use the Flotilla protocol"));
    QTRY_COMPARE(door.owner.findChildren<PeerLink *>().size(), 2); // S2's two ends are left
    dialler->send(numbered(1, kS2, kS1));
    dialler->flush();
    QTRY_COMPARE(door.sequences, upTo(1));
}

/// One says nothing at all, one is in the middle of its greeting for ever.
void TestPeerLink::whoSaysNothingIsCutAndHoldsNobodyUp()
{
    constexpr int kCrowd = 100;
    Door door;
    std::vector<std::unique_ptr<QTcpSocket>> crowd;
    int ended = 0;
    for (int i = 0; i < kCrowd; ++i) {
        crowd.push_back(std::make_unique<QTcpSocket>());
        connect(crowd.back().get(), &QTcpSocket::disconnected, this, [&] { ++ended; });
        crowd.back()->connectToHost(QHostAddress(QHostAddress::LocalHost), door.port);
        if (i % 2 == 0)
            crowd.back()->write("FLO");
    }
    constexpr int kTooMany = kCrowd - static_cast<int>(kMaxStrangers);
    QTRY_VERIFY(ended >= kTooMany);
    int endedBeforePeer = 0;
    connect(&door.listener, &Listener::accepted, this, [&] { endedBeforePeer = ended; });
    (void)door.dial({0, kS2, kS1});
    QTRY_VERIFY(door.link);
    QVERIFY(endedBeforePeer <= kTooMany + 1); // one made room; the peer did not wait for timeouts
    QTRY_COMPARE_WITH_TIMEOUT(ended, kCrowd, 30'000);
    QTRY_COMPARE(door.owner.findChildren<PeerLink *>().size(), 2);
    QVERIFY(door.link->isEstablished());
}

void TestPeerLink::aPeerThatMeansSomebodyElseIsClosed()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS3});
    QSignalSpy broken(dialler, &PeerLink::broken);
    QSignalSpy closed(dialler, &PeerLink::closed);
    QTRY_COMPARE(closed.count(), 1);
    QCOMPARE(broken.count(), 1);
    QVERIFY(broken[0][0].toString().contains(u"did not take the connection"));
    QVERIFY(!door.link);
}

void TestPeerLink::aDiallerIsToldThatNobodyListens()
{
    quint16 port = 0;
    {
        Door door;
        port = door.port;
    }
    QObject owner;
    PeerLink *dialler = PeerLink::dial(port, {0, kS2, kS1}, {RunKey::make()}, &owner);
    QSignalSpy broken(dialler, &PeerLink::broken);
    QSignalSpy closed(dialler, &PeerLink::closed);
    QTRY_COMPARE(closed.count(), 1);
    QCOMPARE(broken.count(), 1);
    QVERIFY(broken[0][0].toString().contains(u"no connection to endpoint 0"));
}

void TestPeerLink::aDiallerIsToldThatItMetAStranger()
{
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress(QHostAddress::LocalHost), 0));
    QObject owner;
    PeerLink *dialler = PeerLink::dial(other.serverPort(), {0, kS2, kS1}, {RunKey::make()}, &owner);
    QSignalSpy broken(dialler, &PeerLink::broken);
    QTRY_VERIFY(other.hasPendingConnections());
    other.nextPendingConnection()->write("220 mail.example ESMTP\r\n");
    QTRY_COMPARE(broken.count(), 1);
    QVERIFY(!dialler->isEstablished());
}

void TestPeerLink::framesInAnotherNameBreakTheLink()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    dialler->send(numbered(1, kS2, kS1));
    dialler->send(numbered(2, kS3, kS1));
    dialler->send(numbered(3, kS2, kS1));
    dialler->flush();
    QTRY_COMPARE(door.closed, 1);
    QCOMPARE(door.sequences, upTo(1));
    QCOMPARE(door.broken.size(), 1);
    QVERIFY(door.broken[0].contains(u"sent a frame from endpoint 2"));
}

void TestPeerLink::aPeerThatDoesNotReadBreaksTheLink()
{
    QTcpServer idle;
    QVERIFY(idle.listen(QHostAddress(QHostAddress::LocalHost), 0));
    idle.pauseAccepting(); // the kernel takes the connection and some bytes, nobody reads them
    QObject owner;
    PeerLink *dialler = PeerLink::dial(idle.serverPort(), {0, kS2, kS1}, {RunKey::make()}, &owner);
    QSignalSpy broken(dialler, &PeerLink::broken);
    QSignalSpy pressed(dialler, &PeerLink::pressed);
    const Frame megabyte = large(1, kS2, kS1);
    for (int i = 0; i < 1000 && broken.isEmpty(); ++i) {
        dialler->send(megabyte);
        dialler->flush();
        QTest::qWait(0);
    }
    QCOMPARE(broken.count(), 1);
    QVERIFY(broken[0][0].toString().contains(u"does not read them"));
    QVERIFY(pressed.count() >= 3); // it was told of before
    QCOMPARE(pressed[0][0].toInt(), 1);
}

void TestPeerLink::aFrameThatNobodyWouldTakeBreaksTheLink()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    QSignalSpy broken(dialler, &PeerLink::broken);
    AppendEntries append{{0}, {0}, {}, {0}};
    for (int i = 0; i < 17; ++i)
        append.entries.push_back({{1}, makeCommand(std::string(kMaxCommandBytes, 'x'))});
    auto message = std::make_shared<const Message>(Message{kS2, kS1, {1}, std::move(append)});
    dialler->send({0, kS2, kS1, 1, {0}, {1}, std::move(message)});
    QTRY_COMPARE(broken.count(), 1);
    QVERIFY(broken[0][0].toString().contains(u"AppendEntries"));
}

void TestPeerLink::aLinkMayBeClosedByWhoHearsOfAFrame()
{
    Door door;
    PeerLink *dialler = door.dial({0, kS2, kS1});
    QSignalSpy closed(dialler, &PeerLink::closed);
    QTRY_VERIFY(door.link);
    const QPointer<PeerLink> link(door.link);
    connect(door.link, &PeerLink::frameArrived, this, [&](const Frame &) {
        link->closeGracefully();
        link->deleteLater();
    });
    for (std::uint32_t i = 1; i <= 100; ++i)
        dialler->send(numbered(i, kS2, kS1));
    dialler->flush();
    QTRY_VERIFY(!link);
    QTRY_COMPARE(closed.count(), 1);
    QCOMPARE(door.sequences, upTo(1));
}

void TestPeerLink::closedListenersTakeNobody()
{
    Door door;
    door.listener.close();
    PeerLink *dialler = door.dial({0, kS2, kS1});
    QSignalSpy broken(dialler, &PeerLink::broken);
    QTRY_COMPARE(broken.count(), 1);
    QCOMPARE(door.accepted, 0);
}

void TestPeerLink::aListenerThatCanTakeNobodyTellsIt()
{
#ifdef Q_OS_UNIX
    Door door;
    QSignalSpy failed(&door.listener, &Listener::failed);
    QTcpSocket stranger;
    stranger.connectToHost(QHostAddress(QHostAddress::LocalHost), door.port);
    QVERIFY(stranger.waitForConnected());

    rlimit before{};
    QCOMPARE(getrlimit(RLIMIT_NOFILE, &before), 0);
    rlimit few = before;
    few.rlim_cur = std::min<rlim_t>(before.rlim_cur, 64);
    QCOMPARE(setrlimit(RLIMIT_NOFILE, &few), 0);
    std::vector<int> files;
    for (int file = open("/dev/null", O_RDONLY); file >= 0; file = open("/dev/null", O_RDONLY))
        files.push_back(file);
    const bool told = QTest::qWaitFor([&] { return failed.size() == 1; });
    for (const int file : files)
        close(file);
    QCOMPARE(setrlimit(RLIMIT_NOFILE, &before), 0);
    QVERIFY(told);
    QVERIFY(!failed.first().first().toString().isEmpty());
    QCOMPARE(door.accepted, 0);
#else
    QSKIP("needs a limit of open files");
#endif
}

/// QTcpServer stops accepting when it reports such an error, as macOS and Windows make it do.
void TestPeerLink::aConnectionThatIsResetWhileItWaitsEndsNothing()
{
    Door door;
    QSignalSpy failed(&door.listener, &Listener::failed);
    auto *server = door.listener.findChild<QTcpServer *>();
    server->pauseAccepting();
    Q_EMIT server->acceptError(QAbstractSocket::NetworkError);
    door.dial({0, kS2, kS1});
    QTRY_COMPARE(door.accepted, 1);
    QVERIFY(failed.isEmpty());
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestPeerLink)
#include "tst_peer_link.moc"
