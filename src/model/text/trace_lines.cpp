#include "model/text/trace_lines.h"

#include <algorithm>

namespace flotilla {

CutLine firstLine(std::string_view text)
{
    const std::size_t feed = std::min(text.find('\n'), text.size());
    const std::size_t end = std::min(text.substr(0, feed).find('\r'), feed);
    if (end == text.size())
        return {text, end, false};
    return {text.substr(0, end), end + (end + 1 == feed && feed < text.size() ? 2 : 1), true};
}

Result<Done> TextLines::rewind()
{
    m_offset = 0;
    return Done{};
}

Result<std::optional<std::string_view>> TextLines::next()
{
    if (m_offset == m_text.size())
        return std::optional<std::string_view>();
    const CutLine cut = firstLine(m_text.substr(m_offset));
    m_offset += cut.length;
    return std::optional(cut.line);
}

double TextLines::share() const
{
    return m_text.empty() ? 1 : static_cast<double>(m_offset) / static_cast<double>(m_text.size());
}

} // namespace flotilla
