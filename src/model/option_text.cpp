#include "model/option_text.h"

#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

namespace flotilla {

namespace {

template <typename Number>
std::optional<Number> parseOptionNumber(std::string_view text)
{
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(number)
                                                                    : std::nullopt;
}

void parseOptionValue(std::optional<std::uint32_t> &value, std::string_view text)
{
    value = parseOptionNumber<std::uint32_t>(text);
}

/// Parses a fraction from 0 to 1, and ignores what follows its 15th decimal place. The digits are
/// converted by hand, because the C library's functions depend on the user's locale.
void parseOptionValue(std::optional<double> &share, std::string_view text)
{
    constexpr std::size_t kExactDigits = 15;
    if (text == "0" || text == "1")
        share = text == "1" ? 1 : 0;
    if (!text.starts_with("0."))
        return;
    const std::string_view digits = text.substr(2, kExactDigits);
    double whole = 1;
    for (std::size_t place = 0; place < digits.size(); ++place)
        whole *= 10;
    if (const auto part = parseOptionNumber<std::uint64_t>(digits))
        share = static_cast<double>(*part) / whole;
}

void parseOptionValue(std::optional<Duration> &value, std::string_view text)
{
    // This limit keeps sums of durations from overflowing.
    constexpr std::uint64_t kMost = std::uint64_t{1} << 42U;
    if (!text.ends_with("ms") && !text.ends_with("us"))
        return;
    if (const auto number = parseOptionNumber<std::uint64_t>(text.substr(0, text.size() - 2));
        number && *number <= kMost)
        value = Duration{static_cast<std::int64_t>(*number) * (text.ends_with("ms") ? 1000 : 1)};
}

/// Parses a range such as "5ms..15ms". A single duration stands for both ends.
void parseOptionValue(std::optional<std::pair<Duration, Duration>> &range, std::string_view text)
{
    const std::size_t dots = text.find("..");
    std::optional<Duration> least;
    std::optional<Duration> most;
    parseOptionValue(least, text.substr(0, dots));
    parseOptionValue(most, dots == std::string_view::npos ? text : text.substr(dots + 2));
    if (least && most && *least <= *most)
        range.emplace(*least, *most);
}

/// Parses a boolean or an enumerator, by comparing `text` with the valueText() of each possible
/// value. Leaves `value` unchanged if none matches.
template <typename Choice>
void parseOptionValue(std::optional<Choice> &value, std::string_view text)
{
    constexpr int kChoices = std::is_same_v<Choice, ReadBy> ? 3 : 2;
    for (int number = 0; number < kChoices; ++number)
        if (valueText(static_cast<Choice>(number)) == text)
            value = static_cast<Choice>(number);
}

void readNamedOption(auto &change, std::string_view name, std::string_view text)
{
    forEachValue(change, [&](std::string_view known, auto &value) {
        if (known == name)
            parseOptionValue(value, text);
    });
}

} // namespace

std::string shortestDecimalText(double number)
{
    std::array<char, 400> buffer{};
    const auto [end, error] = std::to_chars(buffer.data(), buffer.data() + buffer.size(), number,
                                            std::chars_format::fixed);
    return error == std::errc() ? std::string(buffer.data(), end) : std::string("0");
}

void readOption(OptionsChange &change, std::string_view name, std::string_view text)
{
    constexpr std::string_view kRule = "rule.";
    if (!name.starts_with(kRule))
        readNamedOption(change, name, text);
    else if (const auto rule = ruleNamed(name.substr(kRule.size())))
        (text == "off" ? change.rulesOff : change.rulesOn).insert(*rule);
}

void readOption(TraitsChange &change, std::string_view name, std::string_view text)
{
    readNamedOption(change, name, text);
}

void readOption(DiskOptionsChange &change, std::string_view name, std::string_view text)
{
    readNamedOption(change, name, text);
}

} // namespace flotilla
