#include "servers/link/handshake.h"

#include <QtEndian>

namespace flotilla {

namespace {

constexpr std::uint8_t kVersion = 2;
const QByteArray kOpening = QByteArrayLiteral("FLOT") + static_cast<char>(kVersion);
constexpr qsizetype kNonceBytes = 16;
constexpr qsizetype kNameBytes = 2; // one for each end
constexpr qsizetype kOpeningBytes = 5;
constexpr qsizetype kEpochBytes = 4;
constexpr qsizetype kGreetingBytes =
    kOpeningBytes + RunKey::kRunBytes + kEpochBytes + kNameBytes + kNonceBytes;
constexpr qsizetype kAnswerBytes = kOpeningBytes + kNameBytes + kNonceBytes;

// Who proves: part of what is proved.
constexpr char kDialler = 'D';
constexpr char kAcceptor = 'A';

QByteArray namesOf(const Hello &hello)
{
    return QByteArray(1, static_cast<char>(hello.from.value)) + static_cast<char>(hello.to.value);
}

NodeId nameAt(const QByteArray &bytes, qsizetype at)
{
    return {static_cast<std::uint8_t>(bytes[at])};
}

Error connectionRefused(const QString &why)
{
    return {why.toStdString(), Fault::BadInput};
}

} // namespace

Handshake::Admit Handshake::to(NodeId self)
{
    return [self](const Hello &hello) -> Result<Hello> {
        const bool isSomebody = hello.from.isServer() || hello.from.isClient();
        if (hello.to == self && hello.from != self && isSomebody)
            return hello;
        return connectionRefused(tr("it expects another server at this port"));
    };
}

Handshake::Handshake(RunKey key, const Hello &mine)
    : m_key(std::move(key)), m_next(Next::Answer), m_hello(mine)
{
    QByteArray epoch(kEpochBytes, '\0');
    qToLittleEndian(mine.epoch, epoch.data());
    m_said = kOpening + m_key.run() + epoch + namesOf(mine) + randomBytes(kNonceBytes);
    m_answer = m_said;
}

Handshake::Handshake(RunKey key, Admit admit)
    : m_key(std::move(key)), m_admit(std::move(admit)), m_next(Next::Greeting)
{
}

qsizetype Handshake::wanted() const
{
    switch (m_next) {
    case Next::Greeting:
        return kGreetingBytes;
    case Next::Answer:
        return kAnswerBytes + RunKey::kProofBytes;
    case Next::Proof:
        return RunKey::kProofBytes;
    case Next::Frames:
        return 0;
    }
    return 0;
}

Result<qsizetype> Handshake::take(QByteArrayView bytes)
{
    qsizetype used = 0;
    while (!isDone() && used < bytes.size()) {
        const qsizetype count = std::min(wanted() - m_heard.size(), bytes.size() - used);
        m_heard += bytes.sliced(used, count);
        used += count;
        Result<Done> fits = m_next == Next::Proof ? Done{} : checkOpening();
        if (fits && m_heard.size() == wanted()) {
            fits = m_next == Next::Greeting ? takeGreeting()
                   : m_next == Next::Answer ? takeWhoIsThere()
                                            : takeProof();
            m_heard.clear();
        }
        if (!fits)
            return fits.error();
    }
    return used;
}

Result<Done> Handshake::checkOpening()
{
    const qsizetype known = std::min(m_heard.size(), kOpeningBytes - 1);
    if (!kOpening.startsWith(m_heard.first(known)))
        return connectionRefused(tr("it does not use the Flotilla protocol"));
    if (m_heard.size() < kOpeningBytes)
        return Done{};
    if (const auto version = static_cast<std::uint8_t>(m_heard[kOpeningBytes - 1]);
        version != kVersion) {
        if (m_next == Next::Greeting)
            m_answer = kOpening; // so that the other end can say why
        return connectionRefused(
            tr("it uses protocol version %1, this program uses version %2; use the same "
               "release for both")
                .arg(version)
                .arg(kVersion));
    }
    const QByteArray run = m_heard.mid(kOpeningBytes, RunKey::kRunBytes);
    if (m_next == Next::Greeting && !m_key.run().startsWith(run))
        return connectionRefused(tr("it belongs to another run"));
    return Done{};
}

Result<Done> Handshake::takeGreeting()
{
    const qsizetype names = kOpeningBytes + RunKey::kRunBytes + kEpochBytes;
    const auto admitted =
        m_admit({qFromLittleEndian<std::uint32_t>(m_heard.constData() + names - kEpochBytes),
                 nameAt(m_heard, names), nameAt(m_heard, names + 1)});
    if (!admitted)
        return admitted.error();
    m_hello = *admitted;
    m_answer = kOpening + namesOf(m_hello) + randomBytes(kNonceBytes);
    m_said = m_heard + m_answer;
    m_answer += proofBy(kAcceptor);
    m_next = Next::Proof;
    return Done{};
}

Result<Done> Handshake::takeWhoIsThere()
{
    const auto agree = [](NodeId &mine, NodeId theirs) {
        const bool isOpen = mine == NodeId{};
        return std::exchange(mine, theirs) == theirs || isOpen;
    };
    const bool fromAgrees = agree(m_hello.from, nameAt(m_heard, kOpeningBytes));
    const bool toAgrees = agree(m_hello.to, nameAt(m_heard, kOpeningBytes + 1));
    if (!fromAgrees || !toAgrees)
        return connectionRefused(tr("the two ends expect different servers"));
    m_said += m_heard.first(kAnswerBytes);
    if (auto proved = check(m_heard.sliced(kAnswerBytes), kAcceptor); !proved)
        return proved;
    m_answer = proofBy(kDialler);
    m_next = Next::Frames;
    return Done{};
}

Result<Done> Handshake::takeProof()
{
    if (auto proved = check(m_heard, kDialler); !proved)
        return proved;
    m_next = Next::Frames;
    return Done{};
}

Result<Done> Handshake::check(const QByteArray &proof, char by)
{
    m_hasMetOtherKey = !equalInConstantTime(proof, proofBy(by));
    if (m_hasMetOtherKey)
        return connectionRefused(tr("it does not have the key of this run"));
    return Done{};
}

QByteArray Handshake::proofBy(char who) const
{
    return m_key.proofOf(who + m_said);
}

} // namespace flotilla
