#pragma once

#include <QString>

#include <set>
#include <string>

namespace flotilla {

/// Recognises the texts of `flotilla-cli client` that are meant as something else, such as `crash leader`.
class ClientAdvice {
public:
    /// Returns what to do instead of storing a text. Returns "" for an ordinary message, and if
    /// that advice has been given before.
    [[nodiscard]] std::string adviceFor(const std::string &text);
    /// True for a text such as `--json` or `-v`.
    [[nodiscard]] static bool looksLikeOption(const QString &text);

private:
    std::set<std::string> m_givenAdvice;
};

} // namespace flotilla
