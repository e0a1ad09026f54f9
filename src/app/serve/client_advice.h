#pragma once

#include <QString>

#include <set>
#include <string>

namespace flotilla {

/// Recognises input to `flotilla-cli client` that the user probably did not mean to store as a
/// message, such as `crash leader`.
class ClientAdvice {
public:
    /// Returns a hint on how to do what the user probably meant by `text`. Returns "" for an
    /// ordinary message, or if the same hint was already returned.
    [[nodiscard]] std::string adviceFor(const std::string &text);

private:
    std::set<std::string> m_givenAdvice;
};

} // namespace flotilla
