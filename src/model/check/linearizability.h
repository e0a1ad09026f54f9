#pragma once

#include "core/key_value.h"
#include "core/message.h"
#include "model/check/check_gaps.h"
#include "model/event.h"
#include "model/view.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// What one client asked of one key, and what it heard.
struct KeyOperation {
    NodeId client;
    CommandPtr command; ///< a call; the logs share it
    Instant from;
    std::optional<Instant> to;         ///< none: no answer yet
    std::optional<std::string> answer; ///< none: there may never be one, and it may take effect

    [[nodiscard]] Call call() const { return callIn(command->text).value_or(Call()); }
};

/// Whether all that clients heard of one key could be the answers of a state machine that takes each
/// operation at one instant between its call and its answer (Herlihy and Wing, 1990). It goes along
/// with the calls and answers: at each answer it keeps all states that the key can be in, and what
/// open operations each of them has taken already (Wing and Gong, 1993; Lowe, 2017).
class KeyHistory {
public:
    /// first: what the key may hold before the first operation.
    explicit KeyHistory(const std::set<SharedText> &first = {SharedText()});

    void begin(std::uint32_t operation, const KeyOperation &what);
    /// False: no order of the operations gives this answer.
    [[nodiscard]] bool end(std::uint32_t operation, const std::string &answer);
    /// It has had no effect.
    void takeBack(std::uint32_t operation);
    /// What the key holds where that is certain and no open operation has taken effect.
    [[nodiscard]] std::optional<std::string> value() const;
    [[nodiscard]] bool isImpossible() const { return m_states.empty() && !m_gaveUp; }
    /// False from an answer that allows more than kMostStates, until one shows the key's value again.
    /// Meanwhile end() accepts every answer.
    [[nodiscard]] bool isChecked() const { return !m_gaveUp; }
    /// Returns an estimate of the heap memory that a copy takes.
    [[nodiscard]] std::size_t bytes() const;

    static constexpr std::size_t kMostStates = 20'000;

private:
    /// Operations that took effect and have not answered yet, with what they will answer.
    using Taken = std::map<std::uint32_t, std::string>;
    using State = std::pair<SharedText, Taken>;

    void endUnchecked(std::uint32_t operation, const std::string &answer);

    std::map<std::uint32_t, std::pair<Call, CommandPtr>> m_open;
    std::set<State> m_states;
    /// The open operations below this number overlap with writes whose order is unknown. Each may have taken
    /// effect among them.
    std::uint32_t m_firstCertain = 0;
    bool m_gaveUp = false;
};

/// Watches over all keys, and over the order of plain commands: one that was called after another
/// one's answer stands behind it in the log.
class Linearizability {
public:
    /// What clients had asked for before the run began stands in the servers' logs: of that which may not
    /// be committed, more or less will have taken effect.
    void begin(const std::vector<ServerView> &servers);
    /// A command that is sent again is the same call, and only its first answer counts.
    void called(NodeId client, const CommandPtr &command, Instant at);
    /// What no order of the operations explains, once a key.
    [[nodiscard]] std::optional<Violation> answered(NodeId client, const Command &command,
                                                    Outcome outcome, const std::string &value,
                                                    Instant at,
                                                    const std::vector<std::string> &clients);
    [[nodiscard]] const CheckGaps &gaps() const { return m_gaps; }
    /// Returns an estimate of the heap memory that a copy takes.
    [[nodiscard]] std::size_t bytes() const;

private:
    struct Kept {
        std::uint32_t number = 0;
        KeyOperation what;
    };
    struct Key {
        KeyHistory history;
        /// As it stood before what is kept, but for the first of these, which were open then.
        KeyHistory before;
        std::vector<Kept> kept;
        std::size_t openBefore = 0; ///< how many those are
        std::uint32_t next = 0;
        bool told = false;
    };
    struct Open {
        std::string key;
        std::uint32_t operation = 0;
        Index after; ///< of a plain command: what was committed and answered when it was called
    };

    [[nodiscard]] static bool isPossible(const Key &key, const std::vector<Kept> &some);
    [[nodiscard]] static Violation explain(const Key &key, const std::vector<std::string> &clients);
    /// Lets go of operations that are over.
    static void forget(Key &key);

    [[nodiscard]] Key &keyNamed(const std::string &name);
    void noteSessions(const Log &log);
    [[nodiscard]] bool isLatest(NodeId client, const Command &command) const;
    /// Adds an open call to the history of its key, and returns its number there.
    std::uint32_t addCall(const std::string &name, NodeId client, const CommandPtr &command,
                          Instant at);

    std::map<std::string, std::set<SharedText>> m_first; ///< what a key may hold at the beginning
    std::map<std::string, Key> m_keys;
    std::map<std::string, std::uint64_t> m_earlierOps; ///< by client: its highest number before the run
    std::array<CommandPtr, kMaxClients> m_latest;      ///< the command with the highest number
    std::array<std::optional<Open>, kMaxClients> m_open; ///< that command, until it is answered
    Index m_lastAnswered;
    CheckGaps m_gaps;
};

} // namespace flotilla
