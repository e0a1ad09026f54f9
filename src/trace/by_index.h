#pragma once

#include "core/types.h"

#include <cstddef>
#include <utility>
#include <vector>

namespace flotilla {

/// A value for each index of the log, from 1 on. Those that nobody asks for any more can be let go, so that a
/// run without end takes no memory without end.
template <typename T>
class ByIndex {
public:
    [[nodiscard]] Index last() const { return Index{m_gone}.plus(m_values.size()); }
    [[nodiscard]] bool has(Index at) const { return at.value > m_gone && at <= last(); }
    /// The value at an index that it has.
    [[nodiscard]] T &operator[](Index at) { return m_values[at.value - m_gone - 1]; }
    /// A default value where it has none.
    [[nodiscard]] T value(Index at) const
    {
        return has(at) ? m_values[at.value - m_gone - 1] : T{};
    }
    void push(T value) { m_values.push_back(std::move(value)); }
    void growTo(Index last)
    {
        if (last > this->last())
            m_values.resize(last.value - m_gone);
    }
    /// Lets go of most values up to an index that it has.
    void letGoUpTo(Index last)
    {
        constexpr std::uint32_t kFewest = 4096; // for a few it is not worth it
        if (last.value < m_gone + kFewest || !has(last))
            return;
        m_values.erase(m_values.begin(),
                       m_values.begin() + static_cast<std::ptrdiff_t>(last.value - m_gone));
        m_values.shrink_to_fit();
        m_gone = last.value;
    }

private:
    std::uint32_t m_gone = 0;
    std::vector<T> m_values;
};

} // namespace flotilla
