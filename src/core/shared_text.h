#pragma once

#include <utility>

#include <compare>
#include <memory>
#include <string>
#include <string_view>

namespace flotilla {

/// An immutable string whose copies share the same bytes.
class SharedText {
public:
    SharedText() = default;
    explicit SharedText(std::string text)
    {
        auto owner = std::make_shared<const std::string>(std::move(text));
        m_text = *owner;
        m_owner = std::move(owner);
    }
    /// Refers to `text` without copying it. `owner` holds the bytes of `text`, and is kept alive.
    SharedText(std::shared_ptr<const void> owner, std::string_view text)
        : m_owner(std::move(owner)), m_text(text)
    {
    }

    [[nodiscard]] std::string_view view() const { return m_text; }
    bool operator==(const SharedText &other) const { return m_text == other.m_text; }
    std::strong_ordering operator<=>(const SharedText &other) const
    {
        return m_text.compare(other.m_text) <=> 0;
    }

private:
    std::shared_ptr<const void> m_owner;
    std::string_view m_text;
};

} // namespace flotilla
