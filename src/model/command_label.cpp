#include "model/command_label.h"

#include "model/text/plain_text.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr std::string_view kSpaces = " \t\r";

std::string_view trimmedOfSpaces(std::string_view text)
{
    while (text.starts_with(' '))
        text.remove_prefix(1);
    while (text.ends_with(' '))
        text.remove_suffix(1);
    return text;
}

/// Removes the first word from `text`, with the spaces around it, and returns the word. A word that
/// begins with a double quote runs to the closing quote, and is unquoted and unescaped. If that
/// quote is missing, returns nothing and leaves `text` unchanged.
std::optional<std::string> takeQuotableWord(std::string_view &text)
{
    std::string word;
    std::size_t at = std::min(text.find_first_not_of(kSpaces), text.size());
    if (text.substr(at).starts_with('"')) {
        for (++at; at < text.size() && text[at] != '"'; ++at) {
            const char next = at + 1 < text.size() ? text[at + 1] : ' ';
            const bool escapes = text[at] == '\\' && (next == 'n' || next == '"' || next == '\\');
            at += escapes ? 1 : 0;
            word += escapes && next == 'n' ? '\n' : text[at];
        }
        if (at++ == text.size())
            return std::nullopt;
    } else {
        word = text.substr(at, std::min(text.find_first_of(kSpaces, at), text.size()) - at);
        at += word.size();
    }
    text.remove_prefix(std::min(text.find_first_not_of(kSpaces, at), text.size()));
    return word;
}

/// Splits `text` with takeQuotableWord(). Returns nothing if a quote is not closed.
std::optional<std::vector<std::string>> splitQuotedWords(std::string_view text)
{
    std::vector<std::string> words;
    while (text.find_first_not_of(kSpaces) != std::string_view::npos) {
        auto word = takeQuotableWord(text);
        if (!word)
            return std::nullopt;
        words.push_back(*std::move(word));
    }
    return words;
}

/// True if `c` may appear in the key of a typed `KEY=VALUE`: a letter, a digit, `_`, `-` or `.`.
/// Beyond ASCII, the ranges roughly exclude the Unicode blocks of symbols and punctuation.
bool isPlainKeyCharacter(char32_t c)
{
    constexpr std::array<std::pair<char32_t, char32_t>, 13> kRanges{{{'-', '.'},
                                                                     {'0', '9'},
                                                                     {'A', 'Z'},
                                                                     {'_', '_'},
                                                                     {'a', 'z'},
                                                                     {0xC0, 0xD6},
                                                                     {0xD8, 0xF6},
                                                                     {0xF8, 0x1FFF},
                                                                     {0x3040, 0xD7FF},
                                                                     {0xF900, 0xFDFF},
                                                                     {0xFF21, 0xFF3A},
                                                                     {0xFF41, 0xFF5A},
                                                                     {0x20000, 0x3FFFF}}};
    return std::ranges::any_of(kRanges,
                               [c](auto range) { return c >= range.first && c <= range.second; });
}

bool isPlainKey(std::string_view key)
{
    if (key.starts_with('-')) // This is a command-line option, such as --port=7001.
        return false;
    while (!key.empty()) {
        const std::size_t length = utf8Length(key);
        if (length == 0)
            return false;
        char32_t c = static_cast<unsigned char>(key[0]) & (length == 1 ? 0x7FU : 0x7FU >> length);
        for (const char byte : key.substr(1, length - 1))
            c = c << 6U | (static_cast<unsigned char>(byte) & 0x3FU);
        if (!isPlainKeyCharacter(c))
            return false;
        key.remove_prefix(length);
    }
    return true;
}

/// True if `key` is a plain key apart from separators that other key-value stores use, as in
/// `user:1`, `/config/port` or `a[0]`. It needs at least one separator, and must not look like a
/// URL.
bool isStructuredKey(std::string key)
{
    const bool isAddress =
        key.contains("//") || (key.contains('/') && key.find('.') < key.find('/'));
    const auto removed =
        std::erase_if(key, [](char c) { return c == ':' || c == '/' || c == '[' || c == ']'; });
    return removed > 0 && !isAddress && isPlainKey(key);
}

std::string callLabel(const Call &call)
{
    if (call.kind == Call::Kind::Put)
        return call.key + '=' + call.value;
    return call.kind == Call::Kind::Append ? call.key + "+=" + call.value : callText(call);
}

/// Returns the kind of call that `verb` names, ignoring letter case. Also accepts the verbs of
/// other stores, such as "set".
std::optional<Call::Kind> callKindFromVerb(std::string verb)
{
    constexpr std::array<std::pair<std::string_view, Call::Kind>, 4> kVerbSynonyms{
        {{"set", Call::Kind::Put},
         {"let", Call::Kind::Put},
         {"write", Call::Kind::Put},
         {"read", Call::Kind::Get}}};
    for (char &letter : verb)
        if (letter >= 'A' && letter <= 'Z')
            letter = static_cast<char>(letter - 'A' + 'a');
    for (const auto &[other, kind] : kVerbSynonyms)
        if (verb == other)
            return kind;
    return callKindNamed(verb);
}

/// True if the words after a verb such as "put" or "read" look like an English sentence, and not
/// like the arguments of a call. `key` is the first of these words, and `rest` has the others.
bool looksLikeSentence(Call::Kind kind, const std::string &key, std::string_view rest)
{
    constexpr std::string_view kStopWords =
        " the an me us him her them it this that these those my your "
        "our his their some all up out off on in to back down well ";
    const auto words = rest.empty() ? 0 : 1 + std::ranges::count(rest, ' ');
    const bool isNoKey = kStopWords.contains(' ' + key + ' ') || (key == "a" && words > 1);
    return isNoKey || words > (kind == Call::Kind::Get ? 0 : 2);
}

/// Removes the first word and the spaces after it from `text`, and returns the word.
std::string takeFirstWord(std::string_view &text)
{
    const std::string_view word = text.substr(0, text.find(' '));
    text = trimmedOfSpaces(text.substr(word.size()));
    return std::string(word);
}

/// Returns the call in `text` if that is an assignment to a plain key.
std::optional<Call> plainAssignmentIn(std::string_view text)
{
    auto call = parseAssignment(text);
    const bool compares = call && text.substr(text.find('=')).starts_with("==");
    return call && !compares && isPlainKey(call->key) ? call : std::nullopt;
}

/// Returns the call in `text` if that is an assignment to a plain key, or fits typedCall().
std::optional<Call> callSpeltBy(std::string_view text)
{
    const auto call = plainAssignmentIn(text);
    return call ? call : callIn(typedCall(text));
}

} // namespace

std::string commandLabel(std::string_view command)
{
    const auto call = callIn(command);
    return call ? callLabel(*call) : std::string(command);
}

std::string shownCommand(std::string_view command, std::size_t maxCharacters)
{
    if (const auto call = callIn(command))
        return shortenedText(call->key.starts_with('"') ? command : callLabel(*call),
                             maxCharacters);
    return trimmedOfSpaces(command).empty() ? std::string()
                                            : '"' + shortenedText(command, maxCharacters) + '"';
}

std::optional<Call> parseAssignment(std::string_view text)
{
    const std::size_t sign = text.find('=');
    if (sign == std::string_view::npos)
        return std::nullopt;
    const bool appends = sign > 0 && text[sign - 1] == '+';
    const std::string_view key = trimmedOfSpaces(text.substr(0, appends ? sign - 1 : sign));
    if (key.empty() || key.contains(' '))
        return std::nullopt;
    return Call{appends ? Call::Kind::Append : Call::Kind::Put,
                std::string(key),
                std::string(trimmedOfSpaces(text.substr(sign + 1))),
                {}};
}

std::string quotedCommand(std::string_view text)
{
    auto call = callSpeltBy(text);
    if (std::string_view rest = trimmedOfSpaces(text); !call && takeFirstWord(rest) == "put")
        call = plainAssignmentIn(rest);
    return call ? callText(*call) : std::string(text);
}

std::string typedCommand(std::string_view text)
{
    if (std::string command = quotedCommand(text); callIn(command))
        return command;
    std::string_view rest = text.substr(0, text.find_last_not_of(kSpaces) + 1);
    const auto kind = callKindNamed(takeQuotableWord(rest).value_or(""));
    auto key = takeQuotableWord(rest);
    if (!key) // Its quote is not closed, and so is an ordinary character.
        key = takeFirstWord(rest);
    const bool writes = kind == Call::Kind::Put || kind == Call::Kind::Append;
    return writes && !key->empty() && !rest.empty() ? callText({*kind, *key, std::string(rest), {}})
                                                    : std::string(text);
}

std::string typedCall(std::string_view text)
{
    auto words = splitQuotedWords(text).value_or(std::vector<std::string>());
    const std::size_t count = words.size();
    words.resize(4);
    const auto kind = callKindNamed(words[0]);
    const std::string call = kind ? callText({*kind, words[1], words[2], words[3]}) : "";
    return callIn(call) && splitQuotedWords(call)->size() == count ? call : std::string(text);
}

std::optional<Call> callMeantBy(std::string_view text)
{
    if (callIn(text))
        return std::nullopt;
    std::string_view rest = trimmedOfSpaces(text);
    if (auto typed = callSpeltBy(rest))
        return typed;
    if (auto call = parseAssignment(rest); call && isStructuredKey(call->key))
        return call;
    const std::string first = takeFirstWord(rest);
    const auto kind = callKindFromVerb(first);
    if (!kind) {
        const std::string arrow = takeFirstWord(rest);
        if (arrow != "<-" && arrow != "←" && arrow != ":=")
            return std::nullopt;
        return Call{Call::Kind::Put, first, std::string(rest), {}};
    }
    if (auto respelt = callSpeltBy(rest); respelt && *kind == Call::Kind::Put)
        return respelt; // For example, "set x=5".
    auto respelt = callIn(typedCall(callName(*kind) + (' ' + std::string(rest))));
    const std::string key = rest.empty() ? "KEY" : takeFirstWord(rest);
    if (rest.starts_with("to "))
        takeFirstWord(rest);
    if (looksLikeSentence(*kind, key, respelt ? std::string_view() : rest))
        return std::nullopt;
    if (respelt)
        return respelt;
    // The text begins with the verb of a call, but its arguments are not valid. Suggest a valid
    // call, with placeholders if necessary.
    if (*kind == Call::Kind::Cas)
        return Call{*kind, key, "NEW", "OLD"};
    return Call{*kind, key, rest.empty() ? "VALUE" : std::string(rest), {}};
}

} // namespace flotilla
