#include "etcd/proxy/http_reader.h"
#include "etcd/proxy/peer_stream.h"
#include "etcd/recorder/request_words.h"

#include <QFile>
#include <QTest>

#include <map>
#include <random>
#include <string>
#include <vector>

using namespace flotilla;

namespace {

/// The members between which the streams in recorded/ were recorded.
constexpr std::uint64_t kLeader = 0x1b9d81eff8815fdc;
constexpr std::uint64_t kFollower = 0x8e9aaedab51d4dd8;

std::string recorded(const char *name)
{
    QFile file(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/etcd/recorded/")
               + QString::fromLatin1(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

std::vector<PeerFrame> framesIn(PeerStreamReader &reader)
{
    std::vector<PeerFrame> frames;
    while (auto frame = reader.next())
        frames.push_back(*std::move(frame));
    return frames;
}

WireMessage someMessage(std::mt19937_64 &random)
{
    constexpr WireType kTypes[] = {WireType::Prop,      WireType::AppResp,   WireType::Vote,
                                   WireType::Snap,      WireType::Heartbeat, WireType::TimeoutNow,
                                   WireType::ReadIndex, WireType::PreVote};
    // Numbers of every length.
    const auto number = [&] { return random() >> (random() % 64); };
    WireMessage message;
    message.type = kTypes[random() % std::size(kTypes)];
    message.to = number() | 1U;
    message.from = number() | 1U;
    message.term = number();
    message.logTerm = number();
    message.index = number();
    message.commit = number();
    message.reject = random() % 2 == 0;
    message.rejectHint = number();
    message.context = std::string(random() % 20, 'c');
    message.snapshot = {number(), number()};
    for (std::uint64_t i = random() % 4; i > 0; --i)
        message.entries.push_back(
            {random() % 3, number(), number(), std::string(random() % 300, 'd')});
    return message;
}

/// MsgApp as a leader sends them: each goes on where the one before ended.
std::vector<WireMessage> someAppends(std::mt19937_64 &random, std::size_t count)
{
    std::vector<WireMessage> messages;
    std::uint64_t index = random() % 100;
    for (std::size_t i = 0; i < count; ++i) {
        WireMessage message;
        message.from = kLeader;
        message.to = kFollower;
        message.term = message.logTerm = 5;
        message.index = index;
        message.commit = index;
        for (std::uint64_t n = random() % 4; n > 0; --n)
            message.entries.push_back({0, 5, ++index, std::string(random() % 50, 'e')});
        messages.push_back(std::move(message));
    }
    return messages;
}

std::string shortFrame(const WireMessage &message)
{
    std::string out(1, '\1');
    appendBigEndian(out, message.entries.size());
    for (const WireEntry &entry : message.entries) {
        const std::string bytes = encodeForWire(entry);
        appendBigEndian(out, bytes.size());
        out += bytes;
    }
    appendBigEndian(out, message.commit);
    return out;
}

std::string longFrame(const WireMessage &message)
{
    const std::string bytes = encodeForWire(message);
    std::string out(1, '\2');
    appendBigEndian(out, bytes.size());
    return out + bytes;
}

} // namespace

class TestWireReader : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsWhatMembersSent();
    void readsEveryMessageBack();
    void passesOnTheSameStream();
    void writesLongFramesAfterAGap();
    void refusesWithThePlace_data();
    void refusesWithThePlace();
    void survivesAnyBytes();
    void readsHttpInPieces();
    void readsRequests();
};

/// Streams of etcd 3.4.23, between a leader and a follower.
void TestWireReader::readsWhatMembersSent()
{
    PeerStreamReader appends(PeerStreamKind::Append, kLeader, kFollower);
    appends.add(recorded("msgapp.bin"));
    std::uint64_t last = 0;
    std::vector<std::string> commands;
    for (const PeerFrame &frame : framesIn(appends)) {
        if (!frame.message)
            continue;
        QCOMPARE(frame.message->from, kLeader);
        QVERIFY(frame.message->index <= last || last == 0);
        for (const WireEntry &entry : frame.message->entries)
            if (entry.index > last) {
                last = entry.index;
                commands.emplace_back(toLogEntry(entry).value());
            }
    }
    QVERIFY2(!appends.decodeError(),
             appends.decodeError() ? appends.decodeError()->why.c_str() : "");
    QVERIFY(appends.takeUndecodedBytes().empty());
    QCOMPARE(commands.front(), std::string()); // the new leader's
    QCOMPARE(std::count(commands.begin(), commands.end(), "put k7 v2"), 1);
    QCOMPARE(std::count(commands.begin(), commands.end(), "PUT /0/version"), 1);

    PeerStreamReader others(PeerStreamKind::Message, kFollower, kLeader);
    others.add(recorded("message.bin"));
    std::map<WireType, int> types;
    for (const PeerFrame &frame : framesIn(others))
        if (frame.message)
            ++types[frame.message->type];
    QVERIFY2(!others.decodeError(), others.decodeError() ? others.decodeError()->why.c_str() : "");
    QVERIFY(others.takeUndecodedBytes().empty());
    QVERIFY(types[WireType::AppResp] > 30);
    QVERIFY(types[WireType::HeartbeatResp] > 10);
    QVERIFY(types[WireType::Prop] > 0);
}

void TestWireReader::readsEveryMessageBack()
{
    std::mt19937_64 random(1);
    for (int i = 0; i < 2000; ++i) {
        const WireMessage message = someMessage(random);
        const auto read = readWireMessage(encodeForWire(message));
        QVERIFY(std::holds_alternative<WireMessage>(read));
        QCOMPARE(std::get<WireMessage>(read) == message, true);
    }
}

/// In whatever pieces they come, frames are read the same, and their bytes are passed on untouched.
void TestWireReader::passesOnTheSameStream()
{
    for (const auto &[name, kind] : {std::pair("msgapp.bin", PeerStreamKind::Append),
                                     std::pair("message.bin", PeerStreamKind::Message)}) {
        const std::string stream = recorded(name);
        std::mt19937_64 random(2);
        PeerStreamReader reader(kind, kLeader, kFollower);
        PeerStreamWriter writer(kind);
        std::string out;
        for (std::size_t at = 0; at < stream.size();) {
            const std::size_t length = 1 + random() % 40;
            reader.add(std::string_view(stream).substr(at, length));
            at += length;
            for (const PeerFrame &frame : framesIn(reader))
                out += writer.write(frame);
        }
        QVERIFY(!out.empty());
        QCOMPARE(out == stream, true);
    }
}

/// A short frame says neither its term nor its index: without the frame before it, a follower would see a gap.
void TestWireReader::writesLongFramesAfterAGap()
{
    std::mt19937_64 random(3);
    for (int run = 0; run < 200; ++run) {
        const auto messages = someAppends(random, 12);
        PeerStreamReader reader(PeerStreamKind::Append, kLeader, kFollower);
        reader.add(longFrame(messages.front()));
        for (std::size_t i = 1; i < messages.size(); ++i)
            reader.add(shortFrame(messages[i]));
        PeerStreamReader follower(PeerStreamKind::Append, kLeader, kFollower);
        PeerStreamWriter writer(PeerStreamKind::Append);
        std::vector<WireMessage> passed;
        for (const PeerFrame &frame : framesIn(reader))
            if (random() % 3 != 0) {
                passed.push_back(*frame.message);
                follower.add(writer.write(frame));
            }
        std::vector<WireMessage> got;
        for (const PeerFrame &frame : framesIn(follower))
            got.push_back(*frame.message);
        QCOMPARE(got == passed, true);
    }
}

void TestWireReader::refusesWithThePlace_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("at");
    QTest::addColumn<QString>("why");
    QTest::newRow("type") << QByteArray::fromHex("0863") << 0
                          << "field 1 is 99, an unknown type of message";
    QTest::newRow("field") << QByteArray::fromHex("08031001 7801") << 4
                           << "field 15 of a message is unknown";
    QTest::newRow("in an entry") << QByteArray::fromHex("0803 3a04 0807 1001") << 4
                                 << "field 1 is 7, an unknown type of entry";
    QTest::newRow("cut off") << QByteArray::fromHex("0803 62ff01") << 2 << "field 12 is cut off";
    QTest::newRow("number") << QByteArray::fromHex("0803 10ff") << 3 << "a number is cut off";
    QTest::newRow("kind") << QByteArray::fromHex("0803 11") << 2
                          << "field 2 has the unexpected wire type 1";
    QTest::newRow("no number") << QByteArray::fromHex("0803 1201aa") << 2
                               << "field 2 must be a number";
    QTest::newRow("nothing") << QByteArray() << 0 << "a message without a type";
}

void TestWireReader::refusesWithThePlace()
{
    QFETCH(const QByteArray, bytes);
    QFETCH(const int, at);
    QFETCH(const QString, why);
    const auto read = readWireMessage(bytes.toStdString(), 100);
    QVERIFY(std::holds_alternative<DecodeError>(read));
    QCOMPARE(QString::fromStdString(std::get<DecodeError>(read).why), why);
    QCOMPARE(std::get<DecodeError>(read).at, std::size_t(100 + at));
}

/// Recorded bytes with random faults: what can't be read is handed out untouched, whole, and in its place.
void TestWireReader::survivesAnyBytes()
{
    std::mt19937_64 random(4);
    int misfits = 0;
    for (int run = 0; run < 3000; ++run) {
        const bool isAppend = random() % 2 == 0;
        const PeerStreamKind kind = isAppend ? PeerStreamKind::Append : PeerStreamKind::Message;
        static const std::string kStreams[] = {recorded("message.bin"), recorded("msgapp.bin")};
        std::string stream = kStreams[isAppend ? 1 : 0].substr(0, 1200);
        for (std::uint64_t faults = 1 + random() % 4; faults > 0; --faults)
            stream[random() % stream.size()] = static_cast<char>(random());
        PeerStreamReader reader(kind, kLeader, kFollower);
        reader.add(stream);
        std::string out;
        for (const PeerFrame &frame : framesIn(reader))
            out += frame.bytes;
        misfits += reader.decodeError() ? 1 : 0;
        if (reader.decodeError())
            QVERIFY(reader.decodeError()->at >= out.size()
                    && reader.decodeError()->at <= stream.size());
        QCOMPARE(out + reader.takeUndecodedBytes() == stream, true);
    }
    QVERIFY(misfits > 1000);
}

void TestWireReader::readsHttpInPieces()
{
    const std::string text = "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n"
                             "5\r\nhello\r\n1\r\n!\r\n0\r\n\r\n"
                             "HTTP/1.1 204 No Content\r\n\r\n"
                             "HTTP/1.1 404 Not Found\r\nContent-Length: 3\r\n\r\nno!";
    for (std::size_t length = 1; length <= text.size(); ++length) {
        HttpReader reader(true);
        std::string raw;
        std::string bodies;
        std::vector<int> statuses;
        for (std::size_t at = 0; at < text.size(); at += length) {
            reader.add(std::string_view(text).substr(at, length));
            while (const auto piece = reader.next()) {
                raw += piece->raw;
                bodies += piece->body;
                if (piece->head)
                    statuses.push_back(piece->head->status());
                if (piece->isLastOfMessage)
                    bodies += '|';
            }
        }
        QCOMPARE(raw, text);
        QCOMPARE(bodies, std::string("hello!||no!|"));
        QCOMPARE(statuses, (std::vector{200, 204, 404}));
    }
}

void TestWireReader::readsRequests()
{
    std::string put;
    appendField(put, 1, std::string_view("a key"));
    appendField(put, 2, std::string_view("1"));
    std::string request;
    appendField(request, 4, put);
    QCOMPARE(requestWords(request), std::string("put \"a key\" 1"));
    QCOMPARE(toLogEntry({1, 3, 4, {}}).value(), std::string_view("member add"));
    QCOMPARE(toLogEntry({0, 3, 4, {}}).command, nullptr);
    // A value longer than people read.
    std::string longPut;
    appendField(longPut, 1, std::string_view("k"));
    appendField(longPut, 2, std::string(1'000'000, 'v'));
    std::string longRequest;
    appendField(longRequest, 4, longPut);
    QVERIFY(requestWords(longRequest).ends_with("(1000006 bytes)"));
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestWireReader)
#include "tst_wire_reader.moc"
