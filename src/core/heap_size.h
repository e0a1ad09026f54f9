#pragma once

#include <cstddef>
#include <string>

/// Estimates of heap memory, for the functions named bytes().
namespace flotilla::heap {

/// The typical bookkeeping and padding of one allocation, in bytes.
inline constexpr std::size_t kAllocationBytes = 16;

/// Returns the bytes of the nodes of a std::map or std::set, without what their elements allocate.
template <typename Tree>
[[nodiscard]] std::size_t nodesOf(const Tree &tree)
{
    constexpr std::size_t kLinkBytes = 4 * sizeof(void *);
    return tree.size() * (kAllocationBytes + kLinkBytes + sizeof(typename Tree::value_type));
}

/// Returns the bytes that a copy of `text` allocates; 0 if the text fits into the string object.
[[nodiscard]] inline std::size_t charactersOf(const std::string &text)
{
    return text.size() > std::string().capacity() ? kAllocationBytes + text.size() : 0;
}

} // namespace flotilla::heap
