#include "model/story/fact_formats.h"

#include "model/text/json_writer.h"
#include "model/text/plain_text.h"
#include "model/timeline_codec.h"

#include <array>
#include <type_traits>
#include <utility>

namespace flotilla {

namespace {

// A fact is packed as a row of numbers, which often equal those of the previous fact of the same
// kind. A bit mask therefore says which of the first 64 numbers differ, and only the differences
// follow. Any further numbers are written in full.

constexpr std::size_t kMostDeltaCodedNumbers = 64;
constexpr std::size_t kMostBytesPerNumber = 10;
using FactRow = std::array<std::uint64_t, kMostDeltaCodedNumbers>;

void writeFactRow(timeline::ByteWriter &out, const std::vector<std::uint64_t> &numbers,
                  FactRow &last)
{
    std::uint64_t mask = 0;
    for (std::size_t i = 0; i < std::min(numbers.size(), kMostDeltaCodedNumbers); ++i)
        if (numbers[i] != last.at(i))
            mask |= std::uint64_t{1} << i;
    out.need((numbers.size() + 1) * kMostBytesPerNumber);
    out.number(mask);
    for (std::size_t i = 0; i < numbers.size(); ++i)
        if (i >= kMostDeltaCodedNumbers)
            out.number(numbers[i]);
        else if (numbers[i] != last.at(i))
            out.signedNumber(
                static_cast<std::int64_t>(numbers[i] - std::exchange(last.at(i), numbers[i])));
}

class FactRowReader {
public:
    FactRowReader(timeline::ByteReader &in, FactRow &last)
        : m_in(in), m_last(last), m_mask(in.number())
    {
    }

    [[nodiscard]] std::uint64_t number()
    {
        if (m_position == kMostDeltaCodedNumbers)
            return m_in.number();
        if (((m_mask >> m_position) & 1U) != 0)
            m_last.at(m_position) += static_cast<std::uint64_t>(m_in.signedNumber());
        return m_last.at(m_position++);
    }

private:
    timeline::ByteReader &m_in;
    FactRow &m_last;
    std::uint64_t m_mask;
    std::size_t m_position = 0;
};

template <typename Value>
void packValue(std::vector<std::uint64_t> &out, const Value &value)
{
    if constexpr (std::is_same_v<Value, NodeSet>) {
        packValue(out, value.bits());
    } else if constexpr (std::is_same_v<Value, Duration>) {
        packValue(out, value.micros);
    } else if constexpr (std::is_same_v<Value, char>) {
        packValue(out, static_cast<unsigned char>(value));
    } else if constexpr (requires { value.value; }) {
        packValue(out, value.value);
    } else if constexpr (requires { value.size(); }) {
        packValue(out, value.size());
        for (const auto &item : value)
            packValue(out, item);
    } else {
        out.push_back(static_cast<std::uint64_t>(value));
    }
}

template <typename Value>
void unpackValue(FactRowReader &in, Value &value)
{
    if constexpr (std::is_same_v<Value, NodeSet>) {
        value = NodeSet::ofBits(static_cast<std::uint32_t>(in.number()));
    } else if constexpr (std::is_same_v<Value, Duration>) {
        unpackValue(in, value.micros);
    } else if constexpr (requires { value.value; }) {
        unpackValue(in, value.value);
    } else if constexpr (requires { value.size(); }) {
        value.resize(static_cast<std::size_t>(in.number()));
        for (auto &item : value)
            unpackValue(in, item);
    } else {
        value = static_cast<Value>(in.number());
    }
}

/// Returns the index of `text` in `texts`, and appends it first if it is new.
std::size_t findOrAddText(std::vector<CommandPtr> &texts, const CommandPtr &text)
{
    for (std::size_t place = 0; place < texts.size(); ++place)
        if (texts[place]->hash == text->hash && texts[place]->text == text->text)
            return place;
    texts.push_back(text);
    return texts.size() - 1;
}

template <std::size_t... kinds>
void makeBody(FactBody &body, std::size_t kind, std::index_sequence<kinds...>)
{
    ((kind == kinds ? void(body.emplace<kinds>()) : void()), ...);
}

/// Returns the first 20 characters of `shown`, the text of an Excerpt, with an ellipsis if it has
/// more. If `mayHaveQuotes` is set, surrounding quotes are kept and not counted. Programs that read
/// the JSON may rely on this length.
std::string beginningForJson(std::string_view shown, bool mayHaveQuotes)
{
    constexpr std::size_t kCharacters = 20;
    return mayHaveQuotes && shown.size() > 1 && shown.starts_with('"')
               ? '"' + beginningOf(shown.substr(1, shown.size() - 2), kCharacters) + '"'
               : beginningOf(shown, kCharacters);
}

template <typename Value>
bool isOmittedFromJson(const Value &value)
{
    if constexpr (std::is_same_v<Value, bool> || std::is_same_v<Value, NodeId>)
        return value == Value{};
    else if constexpr (requires { value.empty(); })
        return value.empty();
    else
        return false;
}

template <typename Value>
void writeFactValue(JsonWriter &json, const Value &value, const Names &names)
{
    const auto writeItem = [&](const auto &item) { writeFactValue(json, item, names); };
    if constexpr (std::is_same_v<Value, NodeSet>)
        json.array([&] { value.forEach(writeItem); });
    else if constexpr (std::is_same_v<Value, NodeId>)
        writeItem(names.of(value));
    else if constexpr (std::is_same_v<Value, Duration>)
        writeItem(value.micros);
    else if constexpr (std::is_same_v<Value, Rule>)
        json.value(ruleName(value));
    else if constexpr (std::is_enum_v<Value>)
        json.value(namesOf(value).at(static_cast<std::size_t>(value)));
    else if constexpr (requires { value.value; })
        writeItem(value.value);
    else if constexpr (requires { json.value(value); })
        json.value(value);
    else
        json.array([&] { std::ranges::for_each(value, writeItem); });
    (void)writeItem; // Not every branch uses the lambda.
}

} // namespace

PackedFacts packFacts(const std::vector<StoryFact> &facts)
{
    timeline::ByteWriter out;
    std::vector<FactRow> last(std::variant_size_v<FactBody>);
    std::vector<std::uint64_t> numbers;
    std::vector<CommandPtr> fullTexts;
    const auto pack = [&]<typename Value>(const char *, const Value &value) {
        if constexpr (std::is_same_v<Value, fact::Excerpt>) {
            packValue(numbers, value.text);
            if (hasEllipsis(value.text))
                packValue(numbers, findOrAddText(fullTexts, value.fullText));
        } else {
            packValue(numbers, value);
        }
    };
    std::uint64_t moment = 0;
    Instant at;
    out.need(kMostBytesPerNumber);
    out.number(facts.size());
    for (const StoryFact &fact : facts) {
        out.need(3 * kMostBytesPerNumber);
        out.number(fact.moment - std::exchange(moment, fact.moment));
        out.number(static_cast<std::uint64_t>((fact.at - std::exchange(at, fact.at)).micros));
        out.number(fact.body.index());
        numbers.clear();
        packValue(numbers, fact.who);
        packValue(numbers, fact.stepRole);
        packValue(numbers, fact.captionDepth);
        std::visit([&]<typename Body>(const Body &body) { Body::fields(body, pack); }, fact.body);
        writeFactRow(out, numbers, last[fact.body.index()]);
    }
    return {out.upTo(out.at()), std::move(fullTexts)};
}

std::vector<StoryFact> unpackFacts(const PackedFacts &packed)
{
    timeline::ByteReader in(packed.bytes);
    std::vector<FactRow> last(std::variant_size_v<FactBody>);
    std::uint64_t moment = 0;
    Instant at;
    std::vector<StoryFact> facts(in.small());
    for (StoryFact &fact : facts) {
        moment += in.number();
        at.micros += static_cast<std::int64_t>(in.number());
        fact.moment = moment;
        fact.at = at;
        makeBody(fact.body, in.small(), std::make_index_sequence<std::variant_size_v<FactBody>>());
        FactRowReader row(in, last[fact.body.index()]);
        const auto unpack = [&]<typename Value>(const char *, Value &value) {
            if constexpr (std::is_same_v<Value, fact::Excerpt>) {
                unpackValue(row, value.text);
                if (hasEllipsis(value.text))
                    value.fullText = packed.fullTexts.at(static_cast<std::size_t>(row.number()));
            } else {
                unpackValue(row, value);
            }
        };
        unpackValue(row, fact.who);
        unpackValue(row, fact.stepRole);
        unpackValue(row, fact.captionDepth);
        std::visit([&]<typename Body>(Body &body) { Body::fields(body, unpack); }, fact.body);
    }
    return facts;
}

void writeFact(JsonWriter &json, const StoryFact &fact, const Names &names)
{
    const auto write = [&]<typename Value>(std::string_view key, const Value &value) {
        if (key.starts_with('_'))
            return;
        if constexpr (std::is_same_v<Value, fact::Excerpt>) {
            if (!value.text.empty())
                json.field(key, beginningForJson(value.text, key != "value"));
        } else if (!isOmittedFromJson(value)) {
            writeFactValue(json.key(key), value, names);
        }
    };
    const auto writeBody = [&]<typename Body>(const Body &body) {
        json.field("kind", Body::kName);
        write(fact.who.isClient() ? "client" : "server", fact.who);
        Body::fields(body, write);
        json.field("t", fact.at.micros);
    };
    json.object([&] { std::visit(writeBody, fact.body); });
}

} // namespace flotilla
