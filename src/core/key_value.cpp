#include "core/key_value.h"

#include "core/heap_size.h"
#include "core/types.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr std::array kCallKinds{Call::Kind::Put, Call::Kind::Get, Call::Kind::Append,
                                Call::Kind::Cas};

/// How many words stand behind a call's name.
std::size_t wordsOf(Call::Kind kind)
{
    switch (kind) {
    case Call::Kind::Get:
        return 1;
    case Call::Kind::Put:
    case Call::Kind::Append:
        return 2;
    case Call::Kind::Cas:
        return 3;
    }
    return 0;
}

std::string worded(const std::string &value)
{
    const auto plain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
               || c == '_' || c == '-' || c == '.';
    };
    if (!value.empty() && std::all_of(value.begin(), value.end(), plain))
        return value;
    std::string text = "\"";
    for (const char c : value) {
        if (c == '"' || c == '\\')
            text += '\\';
        if (c == '\n')
            text += "\\n";
        else
            text += c;
    }
    return text + '"';
}

/// A word in quotes, from behind the first one; takes it off the text.
std::optional<std::string> takeQuoted(std::string_view &text)
{
    std::string word;
    for (std::size_t i = 1; i < text.size(); ++i) {
        if (text[i] == '"') {
            text.remove_prefix(i + 1);
            return word;
        }
        if (text[i] != '\\') {
            word += text[i];
        } else if (++i < text.size()) {
            word += text[i] == 'n' ? '\n' : text[i];
        }
    }
    return std::nullopt;
}

/// The words of a text with one blank between them; nothing where it isn't made so.
std::optional<std::vector<std::string>> wordsIn(std::string_view text)
{
    std::vector<std::string> words;
    while (true) {
        if (!text.empty() && text.front() == '"') {
            auto word = takeQuoted(text);
            if (!word)
                return std::nullopt;
            words.push_back(*std::move(word));
        } else {
            const std::size_t end = std::min(text.find(' '), text.size());
            const std::string_view word = text.substr(0, end);
            if (word.empty() || word.find_first_of("\t\n\\\"#") != std::string_view::npos)
                return std::nullopt;
            words.emplace_back(word);
            text.remove_prefix(end);
        }
        if (text.empty())
            return words;
        if (text.front() != ' ')
            return std::nullopt;
        text.remove_prefix(1);
    }
}

/// Returns a call's value. It is a part of the command if that ends with it, in quotes or not.
SharedText valueOf(const Call &call, const CommandPtr &command)
{
    std::string_view text = command ? command->text : std::string_view();
    if (text.ends_with('"'))
        text.remove_suffix(1);
    return text.ends_with(call.value)
               ? SharedText(command, text.substr(text.size() - call.value.size()))
               : SharedText(call.value);
}

} // namespace

const char *callName(Call::Kind kind)
{
    switch (kind) {
    case Call::Kind::Put:
        return "put";
    case Call::Kind::Get:
        return "get";
    case Call::Kind::Append:
        return "append";
    case Call::Kind::Cas:
        return "cas";
    }
    return "";
}

std::optional<Call::Kind> callKindNamed(std::string_view name)
{
    for (const Call::Kind kind : kCallKinds)
        if (name == callName(kind))
            return kind;
    return std::nullopt;
}

std::string callText(const Call &call)
{
    std::string text = std::string(callName(call.kind)) + " " + worded(call.key);
    if (wordsOf(call.kind) >= 2)
        text += " " + worded(call.value);
    if (wordsOf(call.kind) >= 3)
        text += " " + worded(call.old);
    return text;
}

std::optional<Call> callIn(std::string_view text)
{
    const std::size_t name = text.find(' ');
    if (name == std::string_view::npos)
        return std::nullopt; // each names a key
    const auto kind = callKindNamed(text.substr(0, name));
    if (!kind)
        return std::nullopt;
    auto words = wordsIn(text);
    if (!words || words->size() != wordsOf(*kind) + 1 || (*words)[1].empty())
        return std::nullopt;
    words->resize(4);
    Call call{*kind, std::move((*words)[1]), std::move((*words)[2]), std::move((*words)[3])};
    if (callText(call) != text)
        return std::nullopt; // recorded, it would be another text
    return call;
}

std::string applyCall(const Call &call, const CommandPtr &command, SharedText &value)
{
    switch (call.kind) {
    case Call::Kind::Get:
        return std::string(value.view());
    case Call::Kind::Put:
        value = valueOf(call, command);
        return "ok";
    case Call::Kind::Append:
        if (value.view().size() + call.value.size() > kMaxCommandBytes)
            return "no";
        value = SharedText(std::string(value.view()) + call.value);
        return "ok";
    case Call::Kind::Cas:
        if (value.view() != call.old)
            return "no";
        value = SharedText(call.value);
        return "ok";
    }
    return {};
}

SharedText KeyValueStore::value(const std::string &key) const
{
    const auto found = all().find(key);
    return found == all().end() ? SharedText() : found->second;
}

const KeyValueStore::Values &KeyValueStore::all() const
{
    static const Values none;
    return m_values ? *m_values : none;
}

std::size_t KeyValueStore::bytes() const
{
    std::size_t bytes = heap::nodesOf(all());
    for (const auto &[key, value] : all())
        bytes += heap::charactersOf(key);
    return bytes;
}

KeyValueStore::Values &KeyValueStore::own()
{
    if (!m_values)
        m_values = std::make_shared<Values>();
    else if (m_values.use_count() > 1)
        m_values = std::make_shared<Values>(*m_values);
    return *m_values;
}

std::string KeyValueStore::apply(const Call &call, const CommandPtr &command)
{
    SharedText changed = value(call.key);
    std::string answer = applyCall(call, command, changed);
    if (call.kind != Call::Kind::Get && answer == "ok")
        own()[call.key] = std::move(changed);
    return answer;
}

} // namespace flotilla
