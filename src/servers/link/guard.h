#pragma once

#include <utility>

#include <QByteArray>
#include <QByteArrayView>

namespace flotilla {

/// What all endpoints of one run have and nobody else: who has it belongs to the run.
///
/// It is made when the servers are, goes to their threads as a value, and is never written or shown.
/// Only the key of external clients comes from a file (client_key.h).
class RunKey {
public:
    /// A key of its own, from the system's random numbers.
    [[nodiscard]] static RunKey make();
    /// Returns the key of client ports for this `secret`. It names no run, because a client
    /// continues with a cluster that was started again.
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
