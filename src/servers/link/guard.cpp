#include "servers/link/guard.h"

#include "core/invariant.h"

#include <QMessageAuthenticationCode>
#include <QRandomGenerator>

#include <array>

namespace flotilla {

RunKey RunKey::make()
{
    return {randomBytes(kRunBytes), randomBytes(kSecretBytes)};
}

RunKey RunKey::forClients(QByteArray secret)
{
    return {QByteArray(kRunBytes, '\0'), std::move(secret)};
}

QByteArray RunKey::proofOf(QByteArrayView bytes) const
{
    QMessageAuthenticationCode code(QCryptographicHash::Sha256, m_secret);
    code.addData(bytes.data(), bytes.size());
    return code.result();
}

QByteArray randomBytes(qsizetype count)
{
    std::array<quint32, 8> numbers{};
    FLOTILLA_INVARIANT(count <= qsizetype{sizeof numbers}, "nothing needs more than a secret does");
    QRandomGenerator::system()->fillRange(numbers.data(), qsizetype{numbers.size()});
    return {reinterpret_cast<const char *>(numbers.data()), count};
}

bool equalInConstantTime(QByteArrayView one, QByteArrayView other)
{
    if (one.size() != other.size())
        return false;
    volatile unsigned char differs = 0; // or the compiler might leave the loop early
    for (qsizetype i = 0; i < one.size(); ++i)
        differs = differs | static_cast<unsigned char>(one[i] ^ other[i]);
    return differs == 0;
}

} // namespace flotilla
