#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

/// The longest duration that is accepted, about 35 years.
constexpr double kLongestDurationMicros = 0x1p50;

/// Parses a non-negative number with a decimal point or a decimal comma: `1.5` or `1,5`.
std::optional<double> parseDecimalNumber(QString text)
{
    text.replace(u',', u'.');
    if (text.isEmpty() || text.front() == u'.' || text.back() == u'.' || text.count(u'.') > 1)
        return std::nullopt;
    for (const QChar c : text)
        if ((c < u'0' || c > u'9') && c != u'.')
            return std::nullopt;
    bool ok = false;
    const double value = text.toDouble(&ok);
    return ok ? std::optional(value) : std::nullopt;
}

/// True for a number such as `1,500`, which means 1.5 in some countries and 1500 in others.
bool hasAmbiguousComma(const QString &digits)
{
    static const QRegularExpression thousands(QStringLiteral("^[1-9]\\d{0,2}(,\\d{3})+$"));
    return thousands.match(digits).hasMatch();
}

/// Returns the number of microseconds in `unit`, or std::nullopt if the unit is unknown. An empty
/// unit means milliseconds.
std::optional<double> microsPerUnit(const QString &unit)
{
    static const QHash<QString, double> units = [] {
        QHash<QString, double> all{{QString(), 1e3}};
        const auto add = [&](double micros, const char *names) {
            for (const QString &name : QString::fromUtf8(names).split(u' '))
                all.insert(name, micros);
        };
        add(1, "us \u03bcs usec microsecond microseconds");
        add(1e3, "ms msec millisecond milliseconds");
        add(1e6, "s sec secs second seconds");
        add(60e6, "min mins minute minutes");
        return all;
    }();
    const auto found = units.constFind(unit.normalized(QString::NormalizationForm_KC).toLower());
    return found == units.constEnd() ? std::nullopt : std::optional(*found);
}

} // namespace

const Value *Parser::single(const Word &option)
{
    if (option.values.size() == 1)
        return &option.values[0];
    // The lexer splits `1,5` into two values. When a rejected line is retried leniently
    // (m_isTidied), such a comma counts as a decimal comma, so the values are joined again.
    const bool isNumber = std::ranges::all_of(option.values, [](const Value &v) {
        return !v.quoted && !v.text.isEmpty() && v.text.front() >= u'0' && v.text.front() <= u'9';
    });
    if (m_isTidied && isNumber) {
        QStringList parts;
        for (const Value &value : option.values)
            parts.append(value.text);
        m_numbers.push_back({parts.join(u','), false, option.values[0].column});
        return &m_numbers.back();
    }
    complain(
        option.values[1].column,
        QStringLiteral("%1 takes one value, not a list: remove the others").arg(told(option.key)));
    return nullptr;
}

Value Parser::valueOf(const Word &plain)
{
    return {plain.raw, plain.isText(), plain.column};
}

std::optional<std::uint64_t> Parser::number(const Value &value, std::uint64_t least,
                                            std::uint64_t most)
{
    bool ok = !value.quoted && !value.text.isEmpty();
    for (const QChar c : value.text)
        ok = ok && c >= u'0' && c <= u'9';
    const std::uint64_t result = ok ? value.text.toULongLong(&ok) : 0;
    if (ok && result >= least && result <= most)
        return result;
    return complain(value.column,
                    QStringLiteral("%1 is not possible here: write a whole number from %2 to %3")
                        .arg(told(value.text), QString::number(least), QString::number(most)));
}

std::optional<std::uint32_t> Parser::count(const Value &value, std::uint32_t least,
                                           std::uint32_t most)
{
    const auto found = number(value, least, most);
    return found ? std::optional(static_cast<std::uint32_t>(*found)) : std::nullopt;
}

std::optional<Index> Parser::index(const Value &value)
{
    return count(value, 0, kMostIndex).transform([](auto read) { return Index{read}; });
}

std::optional<Term> Parser::term(const Value &value)
{
    return number(value, 0, kMostTerm).transform([](auto read) { return Term{read}; });
}

std::optional<std::pair<Term, Index>> Parser::termAndIndex(const Value &value)
{
    const qsizetype dot = value.text.indexOf(u'.');
    if (dot < 0)
        return complain(
            value.column,
            QStringLiteral("\"%1\" is not an entry: write its term and its index, as in 3.6")
                .arg(value.text));
    const auto of = term({value.text.left(dot), value.quoted, value.column});
    const auto at =
        index({value.text.mid(dot + 1), value.quoted, value.column + static_cast<int>(dot) + 1});
    return of && at ? std::optional(std::pair(*of, *at)) : std::nullopt;
}

std::optional<std::vector<Term>> Parser::terms(const Word &option)
{
    std::vector<Term> result;
    if (option.hasOnly(u""))
        return result;
    for (const Value &value : option.values) {
        const auto one = number(value, 1, kMostTerm);
        if (!one)
            return std::nullopt;
        result.push_back(Term{*one});
    }
    return result;
}

std::optional<Duration> Parser::duration(const Value &value)
{
    static const QRegularExpression parts(QStringLiteral("^([\\d.,]*)(\\D*)$"));
    const auto match = parts.match(value.text);
    const auto scale = microsPerUnit(match.captured(2));
    const QString digits = match.captured(1);
    if (hasAmbiguousComma(digits))
        return complain(value.column,
                        QStringLiteral("%1 is ambiguous: write %2 or %3")
                            .arg(told(value.text), QString(digits).replace(u',', u'.'),
                                 QString(digits).remove(u',')));
    const auto amount = value.quoted || !scale ? std::nullopt : parseDecimalNumber(digits);
    if (!amount)
        return complain(
            value.column,
            QStringLiteral("%1 is not a duration: write 50 (milliseconds), 50ms, 250us or 1.5s")
                .arg(told(value.text)));
    const double micros = *amount * *scale;
    if (micros > kLongestDurationMicros)
        return complain(value.column,
                        QStringLiteral("%1 is too long: a run can last at most 35 years")
                            .arg(told(value.text)));
    if (std::abs(micros - std::round(micros)) > 1e-3)
        return complain(value.column,
                        QStringLiteral("%1 is more precise than a microsecond: round it")
                            .arg(told(value.text)));
    return Duration{std::llround(micros)};
}

std::optional<std::pair<Duration, Duration>> Parser::range(const Value &value)
{
    // In `150-300ms` and `150...300ms`, the unit applies to both ends of the range. With exactly
    // two dots, each end is parsed on its own, so `1..2s` means 1 ms to 2 s.
    static const QRegularExpression dashed(
        QStringLiteral("^([\\d.,]*\\d)([^\\d.,-]*)(?:-|~|\\.{3,})(\\d[\\d.,]*)(\\D*)$"));
    QString low = value.text;
    QString high = value.text;
    qsizetype highAt = 0;
    if (const qsizetype dots = value.text.indexOf(QStringLiteral(".."));
        dots >= 0 && value.text.mid(dots + 2, 1) != u".") {
        low = value.text.left(dots);
        high = value.text.mid(dots + 2);
        highAt = dots + 2;
    } else if (const auto match = dashed.match(value.text); match.hasMatch()) {
        low = match.captured(1)
              + (match.captured(2).isEmpty() ? match.captured(4) : match.captured(2));
        high = match.captured(3) + match.captured(4);
        highAt = match.capturedStart(3);
    } else if (value.text.contains(u',')) {
        return complain(
            value.column,
            QStringLiteral("%1 is ambiguous: write %2 for a range, or %3 for one duration")
                .arg(told(value.text), QString(value.text).replace(u',', QStringLiteral("..")),
                     QString(value.text).replace(u',', u'.')));
    }
    const auto shortest = duration({low, value.quoted, value.column});
    const auto longest =
        highAt == 0 ? shortest
                    : duration({high, value.quoted, value.column + static_cast<int>(highAt)});
    if (!shortest || !longest)
        return std::nullopt;
    if (*shortest > *longest)
        return complain(value.column,
                        QStringLiteral("%1 is in the wrong order: write the shorter time first")
                            .arg(told(value.text)));
    return std::pair(*shortest, *longest);
}

std::optional<double> Parser::share(const Value &value)
{
    const bool isPercent = value.text.endsWith(u'%');
    const auto amount = value.quoted
                            ? std::nullopt
                            : parseDecimalNumber(isPercent ? value.text.chopped(1) : value.text);
    const auto result = amount && isPercent ? std::optional(*amount / 100) : amount;
    if (result && *result <= 1)
        return result;
    return complain(
        value.column,
        QStringLiteral(
            "%1 is not a probability: write a number from 0 (never) to 1 (always), such as 0.25")
            .arg(told(value.text)));
}

std::optional<bool> Parser::onOff(const Value &value)
{
    if (!value.quoted && (value.text == u"on" || value.text == u"off"))
        return value.text == u"on";
    return complain(
        value.column,
        QStringLiteral("%1 is not possible here: write on or off").arg(told(value.text)));
}

std::optional<QString> Parser::text(const Value &value)
{
    if (value.quoted)
        return value.text;
    return complain(
        value.column,
        QStringLiteral("%1 must be a text: put it in \"double quotes\"").arg(told(value.text)));
}

std::optional<std::string> Parser::command(const Value &value, std::size_t most)
{
    const auto result = text(value);
    if (!result)
        return std::nullopt;
    std::string bytes = result->toStdString();
    if (bytes.size() > most)
        return complain(
            value.column,
            QStringLiteral("this text has %1 bytes: write at most %2").arg(bytes.size()).arg(most));
    return bytes;
}

} // namespace flotilla
