#pragma once

#include "core/entry.h"
#include "core/shared_text.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// A command of the key-value state machine, as in `put x 1`.
struct Call {
    enum class Kind { Put, Get, Append, Cas };

    Kind kind = Kind::Get;
    std::string key;
    std::string value; ///< of put, append and cas
    std::string old;   ///< of cas: what has to stand there

    bool operator==(const Call &) const = default;
};

/// "put", "get", "append", "cas".
[[nodiscard]] const char *callName(Call::Kind kind);
[[nodiscard]] std::optional<Call::Kind> callKindNamed(std::string_view name);
/// `put x 1`, `cas x "" 1`: the words of an entry; a value stands in quotes where it must.
[[nodiscard]] std::string callText(const Call &call);
/// What a command's text says; nothing where it is not just as callText() writes it: a plain command.
[[nodiscard]] std::optional<Call> callIn(std::string_view text);

/// Applies a call to the value of its key. Returns the value for get, otherwise "ok". Returns "no" for a cas
/// that finds another value, and for an append whose result would be too long for a reply.
/// command: the call as text, if there is one; the new value then shares its bytes.
std::string applyCall(const Call &call, const CommandPtr &command, SharedText &value);

/// The key-value state machine: what is not there reads as "". Copies share their values.
class KeyValueStore {
public:
    using Values = std::map<std::string, SharedText>;

    /// Returns the answer, as applyCall() does.
    std::string apply(const Call &call, const CommandPtr &command = {});
    [[nodiscard]] std::string get(const std::string &key) const
    {
        return std::string(value(key).view());
    }
    [[nodiscard]] SharedText value(const std::string &key) const;
    /// Returns all keys with their values. They stay at their addresses as long as this store is not changed.
    [[nodiscard]] const Values &all() const;
    /// Returns an estimate of the memory that a copy takes once either store has changed. The bytes
    /// of the values are not counted, because they stay shared.
    [[nodiscard]] std::size_t bytes() const;

private:
    /// Of this store alone.
    Values &own();

    std::shared_ptr<Values> m_values;
};

} // namespace flotilla
