#include "model/time_text.h"

#include <cstdlib>

namespace flotilla {

namespace {

constexpr int kDigitsOfSeconds = 6;
constexpr int kDigitsOfMillis = 3;

enum class DigitRounding { Truncated, Rounded };

/// Formats `micros` with `digits` decimal places. `exactDigits` selects the unit: it is the number
/// of decimal places that shows whole microseconds, so 6 for seconds and 3 for milliseconds.
std::string fixedPointText(std::int64_t micros, int exactDigits, int digits, DigitRounding last)
{
    std::int64_t step = 1;
    for (int i = digits; i < exactDigits; ++i)
        step *= 10;
    const std::int64_t size = std::abs(micros);
    const bool goesUp = last == DigitRounding::Rounded && 2 * (size % step) >= step;
    const std::int64_t steps = size / step + (goesUp ? 1 : 0);
    std::string text = std::to_string(steps);
    if (const auto after = static_cast<std::size_t>(digits); after > 0) {
        if (text.size() <= after)
            text.insert(0, after + 1 - text.size(), '0');
        text.insert(text.size() - after, 1, '.');
    }
    return micros < 0 && steps > 0 ? '-' + text : text;
}

} // namespace

std::string inSeconds(Instant at, int digits)
{
    return fixedPointText(at.micros, kDigitsOfSeconds, digits, DigitRounding::Truncated);
}

std::string inSeconds(Duration duration, int digits)
{
    return fixedPointText(duration.micros, kDigitsOfSeconds, digits, DigitRounding::Rounded);
}

std::string inMillis(Instant at, int digits)
{
    return fixedPointText(at.micros, kDigitsOfMillis, digits, DigitRounding::Truncated);
}

std::string inMillis(Duration duration, int digits)
{
    return fixedPointText(duration.micros, kDigitsOfMillis, digits, DigitRounding::Rounded);
}

std::string withoutZeros(std::string number)
{
    if (number.contains('.')) {
        number.erase(number.find_last_not_of('0') + 1);
        if (number.back() == '.')
            number.pop_back();
    }
    return number;
}

int digitsForSteps(Duration step)
{
    int digits = kDigitsOfSeconds;
    for (std::int64_t rest = step.micros; digits > 0 && rest % 10 == 0; rest /= 10)
        --digits;
    return digits;
}

} // namespace flotilla
