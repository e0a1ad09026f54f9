#include "model/command_label.h"

#include "core/key_value.h"

namespace flotilla {

namespace {

std::string_view withoutOuterSpaces(std::string_view text)
{
    while (text.starts_with(' '))
        text.remove_prefix(1);
    while (text.ends_with(' '))
        text.remove_suffix(1);
    return text;
}

} // namespace

std::string commandLabel(std::string_view command)
{
    const auto call = callIn(command);
    if (call && call->kind == Call::Kind::Put)
        return call->key + '=' + call->value;
    if (call && call->kind == Call::Kind::Append)
        return call->key + "+=" + call->value;
    return std::string(command);
}

std::string typedCommand(std::string_view text)
{
    const std::size_t sign = text.find('=');
    if (sign == std::string_view::npos || callIn(text))
        return std::string(text);
    const bool appends = sign > 0 && text[sign - 1] == '+';
    const std::string_view key = withoutOuterSpaces(text.substr(0, appends ? sign - 1 : sign));
    if (key.empty() || key.find(' ') != std::string_view::npos)
        return std::string(text);
    return callText({appends ? Call::Kind::Append : Call::Kind::Put,
                     std::string(key),
                     std::string(withoutOuterSpaces(text.substr(sign + 1))),
                     {}});
}

} // namespace flotilla
