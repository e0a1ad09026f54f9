#include "model/text/phrases.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace flotilla {

namespace {

PhraseTranslator translatorInUse = nullptr;

/// Returns the length of the full stop at the start of `rest` if it follows a quoted sentence that
/// has its own end; else 0.
std::size_t secondStop(std::string_view filling, std::string_view rest)
{
    constexpr std::string_view kChineseStop = "。";
    constexpr std::array kEnds{".\"", "!\"", "?\"", "。\"", "！\"", "？\""};
    if (!filling.ends_with('"')
        || std::ranges::none_of(kEnds, [&](const char *end) { return filling.ends_with(end); }))
        return 0;
    if (rest.starts_with(kChineseStop))
        return kChineseStop.size();
    return rest.starts_with('.') ? 1 : 0;
}

} // namespace

void setPhraseTranslator(PhraseTranslator translator)
{
    translatorInUse = translator;
}

Phrase phrase(const char *context, const char *text)
{
    return Phrase(translatorInUse ? translatorInUse(context, text) : text);
}

std::string Phrase::filled(std::initializer_list<const std::string *> args) const
{
    std::string out;
    out.reserve(m_text.size() + 16 * args.size());
    for (std::size_t i = 0; i < m_text.size(); ++i) {
        const std::size_t place = m_text[i] == '%' && i + 1 < m_text.size()
                                      ? static_cast<std::size_t>(m_text[i + 1] - '1')
                                      : args.size();
        if (place < args.size()) {
            out += **(args.begin() + place);
            i += 1 + secondStop(out, std::string_view(m_text).substr(i + 2));
        } else {
            out += m_text[i];
        }
    }
    return out;
}

} // namespace flotilla
