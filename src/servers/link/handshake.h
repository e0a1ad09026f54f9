#pragma once

#include <utility>

#include "core/result.h"
#include "servers/link/frame.h"
#include "servers/link/guard.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QCoreApplication>

#include <functional>

namespace flotilla {

/// How two ends of a connection prove to each other that they belong to one run, before anything
/// else is said. No sockets: bytes in, bytes out.
///
///     dialler   "FLOT" version run epoch from to nonce
///     acceptor  "FLOT" version from to nonce proof
///     dialler   proof
///
/// Each proof is over all that was said until then, both nonces among it, and over who says it: none
/// can be said again on another connection, nor be thrown back at whom it comes from. Whoever does not
/// name the run learns no more of an acceptor than its version.
class Handshake {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Handshake)
public:
    /// Whom an acceptor takes in: the hello as it is to be, with both names, or why not.
    using Admit = std::function<Result<Hello>(const Hello &)>;
    /// Of a server: whoever is somebody else and means it.
    [[nodiscard]] static Admit to(NodeId self);

    /// The dialler's side. A name that is left out is given by the other end.
    Handshake(RunKey key, const Hello &mine);
    Handshake(RunKey key, Admit admit);

    /// Takes what has come, of which it keeps what it needs, and says how many bytes that were; what
    /// follows them are frames. An error: the other end does not belong here; say what is to be said
    /// and close.
    [[nodiscard]] Result<qsizetype> take(QByteArrayView bytes);
    /// What is to be sent now; maybe nothing.
    [[nodiscard]] QByteArray takeAnswer() { return std::exchange(m_answer, {}); }

    /// The other end has named the run.
    [[nodiscard]] bool isMet() const { return m_next == Next::Proof || isDone(); }
    [[nodiscard]] bool isDone() const { return m_next == Next::Frames; }
    /// True if the other end has sent a wrong proof, which indicates that it has a different key.
    [[nodiscard]] bool hasMetOtherKey() const { return m_hasMetOtherKey; }
    /// Who dialled whom; of an acceptor's side only when it is done.
    [[nodiscard]] const Hello &hello() const { return m_hello; }

private:
    enum class Next { Greeting, Answer, Proof, Frames };

    [[nodiscard]] qsizetype wanted() const;
    /// Refuses bytes as soon as the first of them is wrong.
    [[nodiscard]] Result<Done> checkOpening();
    [[nodiscard]] Result<Done> takeGreeting();
    [[nodiscard]] Result<Done> takeWhoIsThere();
    [[nodiscard]] Result<Done> takeProof();
    [[nodiscard]] Result<Done> check(const QByteArray &proof, char by);
    [[nodiscard]] QByteArray proofBy(char who) const;

    RunKey m_key;
    Admit m_admit;
    Next m_next;
    bool m_hasMetOtherKey = false;
    Hello m_hello;
    QByteArray m_heard;  ///< of the part that is awaited
    QByteArray m_said;   ///< by both, without the proofs
    QByteArray m_answer; ///< to be sent
};

} // namespace flotilla
