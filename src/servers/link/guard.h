#pragma once

#include <utility>

#include <QByteArray>
#include <QByteArrayView>

namespace flotilla {

/// The shared secret with which the endpoints of one run authenticate each other.
///
/// The key is created with the servers and copied to their threads. It is never stored or shown.
/// The exception is the separate key for external clients, which comes from a file (client_key.h).
class RunKey {
public:
    /// A key of its own, from the system's random numbers.
    [[nodiscard]] static RunKey make();
    /// Returns the key with which external clients and client ports authenticate, made from
    /// `secret`. Its run() is all zeros, so that a client can reconnect to a restarted cluster.
    [[nodiscard]] static RunKey forClients(QByteArray secret);

    /// Names the run; no secret.
    [[nodiscard]] const QByteArray &run() const { return m_run; }
    /// Only who has the key can say this of those bytes.
    [[nodiscard]] QByteArray proofOf(QByteArrayView bytes) const;

    static constexpr qsizetype kRunBytes = 16;
    static constexpr qsizetype kProofBytes = 32;
    static constexpr qsizetype kSecretBytes = 32;

private:
    RunKey(QByteArray run, QByteArray secret) : m_run(std::move(run)), m_secret(std::move(secret))
    {
    }

    QByteArray m_run;
    QByteArray m_secret; ///< 256 bits
};

/// Whether frames carry checksums. They are left out only in the bench, which measures what they cost.
enum class Checksums { Made, Left };

/// What keeps a link: from whoever does not belong there, and from damage.
struct Guard {
    RunKey key;
    Checksums checksums = Checksums::Made;
};

/// Bytes that nobody can foresee.
[[nodiscard]] QByteArray randomBytes(qsizetype count);
/// Takes as long whether and wherever they differ, so that its time tells nothing.
[[nodiscard]] bool equalInConstantTime(QByteArrayView one, QByteArrayView other);

} // namespace flotilla
