#include "text/json_scan.h"

#include "text/json_line.h"
#include "text/phrases.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace flotilla {

namespace {

constexpr int kMostJsonDepth = 32;

} // namespace

void JsonScan::skipBlanks()
{
    while (m_at < m_line.size() && (m_line[m_at] == ' ' || m_line[m_at] == '\t'))
        ++m_at;
}

char JsonScan::peek()
{
    skipBlanks();
    return m_at < m_line.size() ? m_line[m_at] : '\0';
}

void JsonScan::fail(std::string problem)
{
    if (failed())
        return;
    m_isCutOff = m_at >= m_line.size();
    m_problem = std::move(problem);
}

void JsonScan::expect(char c)
{
    if (peek() == c)
        ++m_at;
    else
        fail(phrase("Recording", "column %1: expected %2")
                 .arg(std::to_string(m_at + 1), std::string(1, c)));
}

bool JsonScan::open(char bracket, const char *what)
{
    if (failed())
        return false;
    if (peek() != bracket) {
        fail(phrase("Recording", "column %1: expected %2")
                 .arg(std::to_string(m_at + 1), std::string(what)));
        return false;
    }
    if (++m_depth > kMostJsonDepth) {
        fail(phrase("Recording", "objects and lists are nested too deeply"));
        return false;
    }
    ++m_at;
    m_isFirst = true;
    return true;
}

bool JsonScan::goesOn(char bracket)
{
    if (failed())
        return false;
    const bool isFirst = std::exchange(m_isFirst, false);
    if (peek() == bracket) {
        ++m_at;
        return false;
    }
    if (!isFirst)
        expect(',');
    return !failed();
}

std::int64_t JsonScan::number()
{
    std::int64_t value = 0;
    if (failed() || null())
        return value;
    skipBlanks();
    const char *begin = m_line.data() + m_at;
    const char *end = m_line.data() + m_line.size();
    const auto [stop, error] = std::from_chars(begin, end, value);
    if (error != std::errc()) {
        fail(phrase("Recording", "column %1: expected a whole number")
                 .arg(std::to_string(m_at + 1)));
        return 0;
    }
    m_at += static_cast<std::size_t>(stop - begin);
    if (m_at < m_line.size() && m_line[m_at] == '.')
        m_at = std::min(m_line.find_first_not_of("0123456789eE+-", m_at + 1), m_line.size());
    return value;
}

std::string JsonScan::text()
{
    if (failed() || null())
        return {};
    expect('"');
    if (failed())
        return {};
    const std::size_t begin = m_at;
    bool escaped = false;
    for (; m_at < m_line.size() && m_line[m_at] != '"'; ++m_at)
        if (m_line[m_at] == '\\') {
            escaped = true;
            ++m_at;
        }
    if (m_at >= m_line.size()) {
        m_at = m_line.size();
        fail(phrase("Recording", "a text has no closing \""));
        return {};
    }
    const std::string_view inside = m_line.substr(begin, m_at++ - begin);
    if (!escaped)
        return std::string(inside);
    JsonLine json;
    const std::string line = "{\"text\":\"" + std::string(inside) + "\"}";
    if (const auto wrong = json.parse(line)) {
        fail(wrong->what);
        return {};
    }
    return JsonLine::text(*json.find(json.root(), "text"));
}

bool JsonScan::null()
{
    if (peek() != 'n' || !m_line.substr(m_at).starts_with("null"))
        return false;
    m_at += 4;
    return true;
}

bool JsonScan::flag()
{
    if (failed() || null())
        return false;
    skipBlanks();
    const std::string_view rest = m_line.substr(m_at);
    const bool isTrue = rest.starts_with("true");
    if (!isTrue && !rest.starts_with("false"))
        fail(
            phrase("Recording", "column %1: expected true or false").arg(std::to_string(m_at + 1)));
    else
        m_at += isTrue ? 4 : 5;
    return isTrue;
}

std::string JsonScan::anything()
{
    if (peek() == '"')
        return text();
    const std::size_t begin = m_at;
    skip();
    return std::string(m_line.substr(begin, m_at - begin));
}

void JsonScan::skip()
{
    if (null())
        return;
    switch (peek()) {
    case '{':
        return object([this](std::string_view) { skip(); });
    case '[':
        return array([this](std::size_t) { skip(); });
    case '"':
        text();
        return;
    case 't':
    case 'f':
        flag();
        return;
    default:
        number();
    }
}

void JsonScan::finish()
{
    if (!failed() && peek() != '\0')
        fail(phrase("Recording", "column %1: there is more text behind the JSON object")
                 .arg(std::to_string(m_at + 1)));
}

} // namespace flotilla
