#include "servers/link/codec.h"

#include "core/crc32c.h"
#include "core/hash.h"
#include "servers/link/frame_stream.h"

#include <QTest>
#include <QtEndian>

using namespace flotilla;

namespace {

constexpr NodeId kS1{0};
constexpr NodeId kS2{1};
constexpr NodeId kC1{NodeId::kFirstClient};

Frame frameWith(MessageBody body, NodeId from = kS1, NodeId to = kS2)
{
    auto message = std::make_shared<const Message>(Message{from, to, {7}, std::move(body)});
    return {3, from, to, 0xfffffffe, {123'456'789}, {123'461'789}, std::move(message)};
}

std::vector<Frame> oneOfEach()
{
    const CommandPtr plain = makeCommand("put x 1");
    const CommandPtr session = makeCommand("put y 2", "C1", 4'000'000'000'000ULL);
    const CommandPtr wild = makeCommand(std::string("\0\xff\xfe \xc3\x28", 6), "C2", 1);
    const CommandPtr wordless = makeCommand("", "C1", 2);
    return {
        frameWith(RequestVote{{5}, {3}}),
        frameWith(RequestVoteReply{true}),
        frameWith(RequestVoteReply{false}),
        frameWith(AppendEntries{{4}, {2}, {}, {3}}),
        frameWith(AppendEntries{
            {4},
            {2},
            {{{2}, nullptr}, {{5}, plain}, {{6}, session}, {{6}, wild}, {{~0ULL}, wordless}},
            {0xffffffff}}),
        frameWith(AppendEntriesReply{true, {9}, std::nullopt}),
        frameWith(AppendEntriesReply{false, {0}, Conflict{{3}, {1}}}),
        frameWith(ClientRequest{session}, kC1, kS1),
        frameWith(ClientReply{17, Outcome::Ok, "12", std::nullopt}, kS1, kC1),
        frameWith(ClientReply{18, Outcome::Redirect, "", kS2}, kS1, kC1),
        frameWith(ClientReply{19, Outcome::Unknown, std::string(kMaxCommandBytes, 'x'), kS1}, kS1,
                  kC1),
    };
}

bool same(const Frame &a, const Frame &b)
{
    return a.epoch == b.epoch && a.from == b.from && a.to == b.to && a.sequence == b.sequence
           && a.sentAt == b.sentAt && a.arrivesAt == b.arrivesAt && *a.message == *b.message;
}

QByteArray bytesOf(const Frame &frame)
{
    QByteArray bytes;
    encode(frame, bytes);
    return bytes;
}

/// Why the bytes are refused; "" where they are not.
QString refusal(const QByteArray &bytes)
{
    const auto frame = decode(bytes);
    return frame ? QString() : QString::fromStdString(frame.error().message);
}

/// Each frame as it goes over a connection.
std::vector<QByteArray> streamOf(const std::vector<Frame> &frames)
{
    FrameWriter writer(Checksums::Made);
    std::vector<QByteArray> pieces;
    for (const Frame &frame : frames)
        writer.put(frame, pieces.emplace_back());
    return pieces;
}

/// Everything that comes out of a reader up to where it needs more; "" or why it refused.
std::string drain(FrameReader &reader, std::vector<Frame> &frames)
{
    while (true) {
        auto next = reader.next();
        if (!next)
            return next.error().message;
        if (!next->has_value())
            return {};
        frames.push_back(std::move(**next));
    }
}

/// What a reader says of a whole stream.
struct Heard {
    std::vector<Frame> frames;
    QString refused;

    explicit Heard(const QByteArray &bytes)
    {
        FrameReader reader(Checksums::Made);
        reader.feed(bytes);
        refused = QString::fromStdString(drain(reader, frames));
    }
};

} // namespace

class TestCodec : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void givesBackEveryMessageAsItWas();
    void givesBackAFrameWithoutArrival();
    void takesBytesInAnyPieces();
    void keepsOneSizeForLengthAndBytes();
    void refusesALengthBeforeItsBytesAreThere();
    void refusesEveryFrameThatIsCutShort();
    void refusesBytesBehindTheEnd();
    void refusesWhatNoSenderWrites_data();
    void refusesWhatNoSenderWrites();
    void refusesATextThatIsTooLong();
    void refusesEveryBitThatIsFlipped();
    void refusesFramesThatAreNotInTheirPlace();
    void staysRefusingAfterAnError();
    void survivesMutatedBytes();
    void everyProcessorMakesTheSameChecksum();
};

void TestCodec::givesBackEveryMessageAsItWas()
{
    for (const Frame &frame : oneOfEach()) {
        const auto got = decode(bytesOf(frame));
        QVERIFY2(got && same(*got, frame), typeName(*frame.message));
    }
}

/// A frame on a manual network waits until somebody delivers it.
void TestCodec::givesBackAFrameWithoutArrival()
{
    Frame frame = frameWith(RequestVoteReply{true});
    frame.arrivesAt = Instant::never();
    QVERIFY(decode(bytesOf(frame))->arrivesAt.isNever());
}

void TestCodec::takesBytesInAnyPieces()
{
    QByteArray bytes;
    const std::vector<Frame> frames = oneOfEach();
    FrameWriter writer(Checksums::Made);
    for (int round = 0; round < 8; ++round) // more than the reader keeps without compacting
        for (const Frame &frame : frames)
            writer.put(frame, bytes);
    for (const qsizetype piece : {1, 2, 3, 7, 64, 1000, 100'000, 1'000'000}) {
        FrameReader reader(Checksums::Made);
        std::vector<Frame> got;
        for (qsizetype at = 0; at < bytes.size(); at += piece) {
            reader.feed(QByteArrayView(bytes).sliced(at, std::min(piece, bytes.size() - at)));
            QCOMPARE(drain(reader, got), std::string());
        }
        QCOMPARE(got.size(), frames.size() * 8);
        for (std::size_t i = 0; i < got.size(); ++i)
            QVERIFY(same(got[i], frames[i % frames.size()]));
    }
}

void TestCodec::keepsOneSizeForLengthAndBytes()
{
    for (const Frame &frame : oneOfEach())
        QCOMPARE(static_cast<std::size_t>(bytesOf(frame).size()), encodedBytes(frame));
}

/// A length alone makes the reader neither wait for a gigabyte nor make room for one.
void TestCodec::refusesALengthBeforeItsBytesAreThere()
{
    const auto headFor = [](quint32 length) {
        QByteArray head(16, '\0');
        qToLittleEndian(length, head.data());
        qToLittleEndian(crc32c({head.constData(), 12}), head.data() + 12);
        return head;
    };
    QCOMPARE(Heard(headFor(kMaxFrameBytes)).refused, QString());
    QVERIFY(Heard(headFor(kMaxFrameBytes + 1))
                .refused.contains(u"1048577 bytes is longer than 1048576"));
    QVERIFY(Heard(headFor(0x80000000)).refused.contains(u"2147483648 bytes is longer"));
}

void TestCodec::refusesEveryFrameThatIsCutShort()
{
    for (const Frame &frame : oneOfEach()) {
        const QByteArray whole = bytesOf(frame);
        const qsizetype step = whole.size() > 1000 ? 997 : 1;
        for (qsizetype size = 0; size < whole.size(); size += step)
            QVERIFY2(!refusal(whole.first(size)).isEmpty(), typeName(*frame.message));
    }
}

void TestCodec::refusesBytesBehindTheEnd()
{
    for (const Frame &frame : oneOfEach())
        QVERIFY(refusal(bytesOf(frame) + '\0').contains(u"1 bytes stand behind its end"));
}

void TestCodec::refusesWhatNoSenderWrites_data()
{
    // Places in a frame: epoch 0, from 4, to 5, sequence 6, sentAt 10, arrivesAt 18, type 26, term 27,
    // body 35.
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QString>("why");
    const auto changed = [](const Frame &frame, qsizetype at, char to) {
        QByteArray bytes = bytesOf(frame);
        bytes[at] = to;
        return bytes;
    };
    const Frame vote = frameWith(RequestVoteReply{true});
    QTest::newRow("from") << changed(vote, 4, 15)
                          << QStringLiteral("no endpoint with the number 15");
    QTest::newRow("to") << changed(vote, 5, 48) << QStringLiteral("no endpoint with the number 48");
    QTest::newRow("sentAt") << changed(vote, 17, '\x80') << QStringLiteral("outside of every run");
    QTest::newRow("arrivesAt") << changed(vote, 25, '\x7f')
                               << QStringLiteral("outside of every run");
    QTest::newRow("type 0") << changed(vote, 26, 0)
                            << QStringLiteral("no message type with the number 0");
    const auto unknown = static_cast<int>(emptyMessages().size()) + 1;
    QTest::newRow("type") << changed(vote, 26, static_cast<char>(unknown))
                          << QStringLiteral("no message type with the number %1").arg(unknown);
    QTest::newRow("switch") << changed(vote, 35, 2) << QStringLiteral("a switch is 2");
    const Frame append = frameWith(AppendEntries{{1}, {1}, {{{1}, nullptr}}, {0}});
    QTest::newRow("count") << changed(append, 47, 5) << QStringLiteral("announces 5 entries");
    QTest::newRow("huge count") << changed(append, 50, '\xff')
                                << QStringLiteral("entries, for which it is");
    QTest::newRow("a request without a command")
        << bytesOf(frameWith(ClientRequest{nullptr}, kC1, kS1))
        << QStringLiteral("does not name its client");
    QTest::newRow("a request without a client")
        << bytesOf(frameWith(ClientRequest{makeCommand("x")}, kC1, kS1))
        << QStringLiteral("does not name its client");
    const Frame reply = frameWith(ClientReply{1, Outcome::Redirect, "", kS2}, kS1, kC1);
    QTest::newRow("outcome") << changed(reply, 43, 4)
                             << QStringLiteral("no outcome with the number 4");
    QTest::newRow("leader") << changed(reply, 49, 16)
                            << QStringLiteral("no server with the number 16");
}

void TestCodec::refusesWhatNoSenderWrites()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QString, why);
    const QString got = refusal(bytes);
    QVERIFY2(got.contains(why), qPrintable(got));
}

void TestCodec::refusesATextThatIsTooLong()
{
    const std::string fits(kMaxCommandBytes, 'x');
    QCOMPARE(refusal(bytesOf(frameWith(ClientRequest{makeCommand(fits, "C1", 1)}, kC1, kS1))),
             QString());
    const QString why =
        refusal(bytesOf(frameWith(ClientRequest{makeCommand(fits + 'x', "C1", 1)}, kC1, kS1)));
    QVERIFY(why.contains(u"65537 bytes is longer than 65536"));
}

/// At once, without a byte more: nobody waits for the rest of a frame whose length is wrong.
void TestCodec::refusesEveryBitThatIsFlipped()
{
    const std::vector<QByteArray> pieces =
        streamOf({frameWith(RequestVoteReply{true}), frameWith(RequestVote{{5}, {3}})});
    const qsizetype first = pieces[0].size();
    const QByteArray whole = pieces[0] + pieces[1];
    for (qsizetype bit = 0; bit < whole.size() * 8; ++bit) {
        QByteArray bytes = whole;
        bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << bit % 8));
        const Heard heard(bytes);
        QVERIFY2(heard.refused.contains(u"damaged"), qPrintable(QString::number(bit)));
        QCOMPARE(heard.frames.size(), std::size_t{bit / 8 < first ? 0U : 1U});
    }
}

void TestCodec::refusesFramesThatAreNotInTheirPlace()
{
    const std::vector<QByteArray> pieces =
        streamOf({frameWith(RequestVoteReply{true}), frameWith(RequestVote{{5}, {3}}),
                  frameWith(RequestVoteReply{false})});
    QCOMPARE(Heard(pieces[0] + pieces[1] + pieces[2]).refused, QString());
    const QString repeated = Heard(pieces[0] + pieces[0]).refused;
    QVERIFY2(repeated.contains(u"frame 0 comes where frame 1 belongs"), qPrintable(repeated));
    QVERIFY(Heard(pieces[0] + pieces[2]).refused.contains(u"frame 2 comes where frame 1 belongs"));
    QVERIFY(Heard(pieces[1] + pieces[0]).refused.contains(u"frame 1 comes where frame 0 belongs"));
}

void TestCodec::staysRefusingAfterAnError()
{
    const std::vector<QByteArray> pieces =
        streamOf({frameWith(RequestVoteReply{true}), frameWith(RequestVoteReply{true})});
    QByteArray bad = pieces[0];
    bad[20] = static_cast<char>(bad[20] + 1);
    FrameReader reader(Checksums::Made);
    std::vector<Frame> frames;
    reader.feed(bad + pieces[1]);
    QVERIFY(!drain(reader, frames).empty());
    reader.feed(pieces[0]);
    QVERIFY(!drain(reader, frames).empty());
    QVERIFY(frames.empty());
}

/// Whatever stands in the bytes, they are refused or say something that can be said again.
void TestCodec::survivesMutatedBytes()
{
    std::vector<QByteArray> originals;
    for (const Frame &frame : oneOfEach())
        if (encodedBytes(frame) < 1000)
            originals.push_back(bytesOf(frame));
    constexpr std::uint64_t kRounds = 200'000;
    std::uint64_t refused = 0;
    for (std::uint64_t round = 0; round < kRounds; ++round) {
        QByteArray bytes = originals[round % originals.size()];
        const auto draw = [&](std::uint64_t what, qsizetype below) {
            return static_cast<qsizetype>(hashOf(20260101, round, what)
                                          % static_cast<std::uint64_t>(below));
        };
        const qsizetype changes = 1 + draw(0, 4);
        for (qsizetype i = 0; i < changes; ++i) {
            const auto salt = static_cast<std::uint64_t>(i) * 3;
            bytes[draw(salt + 1, bytes.size())] = static_cast<char>(draw(salt + 2, 256));
        }
        if (draw(100, 4) == 0)
            bytes.truncate(draw(101, bytes.size()));
        if (const auto frame = decode(bytes))
            QCOMPARE(bytesOf(*frame), bytes);
        else
            ++refused;
    }
    QVERIFY(refused > kRounds / 10);
    QVERIFY(refused < kRounds);
}

void TestCodec::everyProcessorMakesTheSameChecksum()
{
    QCOMPARE(crc32c("123456789"), 0xe3069283U);
    std::string bytes;
    for (std::uint64_t i = 0; i < 100; ++i) {
        QCOMPARE(crc32c(bytes), crc32cByTable(bytes));
        const std::string_view all(bytes);
        QCOMPARE(crc32c(all.substr(i / 3), crc32c(all.substr(0, i / 3))), crc32c(all));
        bytes += static_cast<char>(hashOf(i));
    }
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestCodec)
#include "tst_codec.moc"
