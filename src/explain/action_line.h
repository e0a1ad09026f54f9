#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace flotilla {

/// A line of the scenario language, split into its verb, positional words and name=value options.
struct ActionLine {
    using Option = std::pair<std::string, std::string>;

    std::string verb;
    /// The positional words after the verb, with their quotes removed.
    std::vector<std::string> words;
    std::vector<Option> options;

    explicit ActionLine(std::string_view line)
    {
        while (!line.empty())
            consumeWord(line);
        if (!words.empty()) {
            verb = words.front();
            words.erase(words.begin());
        }
    }
    [[nodiscard]] std::string word(std::size_t position) const
    {
        return position < words.size() ? words[position] : std::string();
    }
    [[nodiscard]] std::string option(std::string_view name) const
    {
        const auto found = std::ranges::find(options, name, &Option::first);
        return found == options.end() ? std::string() : found->second;
    }

private:
    void consumeWord(std::string_view &line)
    {
        std::string name;
        std::string text;
        bool isQuoted = false;
        for (; !line.empty() && (isQuoted || line.front() != ' '); line.remove_prefix(1)) {
            if (isQuoted && line.front() == '\\' && line.size() > 1) {
                line.remove_prefix(1);
                text += line.front() == 'n' ? '\n' : line.front();
            } else if (line.front() == '"') {
                isQuoted = !isQuoted;
            } else if (line.front() == '=' && !isQuoted && name.empty()) {
                name = std::exchange(text, {});
            } else {
                text += line.front();
            }
        }
        line.remove_prefix(line.empty() ? 0 : 1);
        if (name.empty())
            words.push_back(text);
        else
            options.emplace_back(name, text);
    }
};

} // namespace flotilla
