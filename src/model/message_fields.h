#pragma once

#include "core/message.h"
#include "model/names.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace flotilla {

/// What a field of a message holds; Terms: entries, told by their terms.
enum class FieldKind { Number, Switch, Terms, Text, Server };

/// A field of a message in the trace (msg).
struct MessageField {
    std::string_view name;
    FieldKind kind = FieldKind::Number;
};

/// Returns the fields of all types of messages, in the order in which a trace writes them.
[[nodiscard]] std::span<const MessageField> messageFields();
/// Returns the types of messages that scenarios may name; also of those that nobody sends yet.
[[nodiscard]] std::span<const std::string_view> messageTypes();

/// Returns a field of a message as it is written in scenarios: numbers in decimal, switches as
/// on/off, entries as their terms ("1,2"). Returns nullopt if this message lacks the field.
[[nodiscard]] std::optional<std::string> messageField(std::uint32_t id, const Message &message,
                                                      std::string_view field, const Names &names);

/// Returns the text of an injected entry that was given none: "i3" for term 3.
[[nodiscard]] std::string madeUpValue(Term term);

} // namespace flotilla
