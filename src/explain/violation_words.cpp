#include "explain/violation_words.h"

#include "text/phrases.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

namespace flotilla {

namespace {

constexpr std::size_t kMostPlaces = 5;
using Places = std::array<std::string, kMostPlaces>;

struct Sentence {
    std::string_view traced; ///< %1 … %5 stand for names and numbers, in this order
    Phrase (*told)();
};

const std::array kSentences = {
    Sentence{"%1 and %2 both lead term %3",
             [] { return phrase("Violation", "%1 and %2 both lead term %3"); }},
    Sentence{"%1 votes for %2 in term %3, and has voted for %4 in that term",
             [] {
                 return phrase("Violation",
                               "%1 votes for %2 in term %3, but it has already voted for %4");
             }},
    Sentence{"the disk of %1 lacks term %2, in which it has answered",
             [] {
                 return phrase("Violation",
                               "%1 has replied in term %2, but this term is not on its disk");
             }},
    Sentence{"the disk of %1 lacks its vote for %2 in term %3",
             [] {
                 return phrase("Violation",
                               "%1 has voted for %2 in term %3, but this vote is not on its disk");
             }},
    Sentence{"the disk of %1 lacks entries up to %2, which it has acknowledged",
             [] {
                 return phrase(
                     "Violation",
                     "%1 has confirmed the entries up to %2, but they are not all on its disk");
             }},
    Sentence{"command %1 of %2 is applied once more, as entry %3; its command %4 was applied as "
             "entry %5",
             [] {
                 return phrase("Violation",
                               "entry %3 applies command %1 of %2 a second time, after "
                               "its command %4 (entry %5)");
             }},
    Sentence{"%1 leads term %2 and changed or lost entries up to %3 of its own log",
             [] {
                 return phrase("Violation", "%1 is the leader of term %2, but entries up to %3 of "
                                            "its own log have changed");
             }},
    Sentence{"%1 has an entry %2 of term %3, as %4 had, but their logs differ up to there",
             [] {
                 return phrase(
                     "Violation",
                     "%1 and %4 have the same entry %2 of term %3, but earlier entries differ");
             }},
    Sentence{"%1 has an entry %2 of term %3, as %4 has, but their logs differ up to there",
             [] {
                 return phrase(
                     "Violation",
                     "%1 and %4 have the same entry %2 of term %3, but earlier entries differ");
             }},
    Sentence{"%1 leads term %2 without all entries up to %3, which were committed by term %4",
             [] {
                 return phrase("Violation", "%1 leads term %2, but entries up to %3 that were "
                                            "committed in term %4 are missing in its log");
             }},
    Sentence{
        "%1 takes entries up to %2 for committed that are not the ones that were committed there",
        [] {
            return phrase("Violation", "%1 has committed entries up to %2 that differ from the "
                                       "entries committed before");
        }},
    Sentence{"%1 leads term %2 and commits up to entry %3, which is of term %4",
             [] {
                 return phrase("Violation",
                               "%1, the leader of term %2, commits entry %3 of term %4 "
                               "by counting its copies");
             }},
    Sentence{"after a turn of %1, the committed entry %2 stands on %3 only: %4 of %5",
             [] {
                 return phrase("Violation",
                               "the committed entry %2 is not on a majority, but on %4 "
                               "of %5 servers: %3");
             }},
    Sentence{"the snapshot of %1 includes entries up to %2, and only those up to %3 are committed",
             [] {
                 return phrase("Violation",
                               "the snapshot of %1 includes entries up to %2, but only "
                               "those up to %3 are committed");
             }},
    Sentence{"the snapshot of %1 up to entry %2 is not what the committed entries lead to",
             [] {
                 return phrase("Violation", "the snapshot of %1 up to entry %2 differs from the "
                                            "state that the committed entries lead to");
             }},
    Sentence{"currentTerm of %1 fell from %2 to %3",
             [] { return phrase("Violation", "currentTerm of %1 decreased from %2 to %3"); }},
    Sentence{"commitIndex of %1 fell from %2 to %3",
             [] { return phrase("Violation", "commitIndex of %1 decreased from %2 to %3"); }},
};

/// Returns what stands in the text where the pattern has its places.
std::optional<Places> placesIn(std::string_view text, std::string_view pattern)
{
    Places places;
    std::size_t next = 0;
    while (!pattern.empty()) {
        const std::size_t mark = pattern.find('%');
        if (text.substr(0, mark) != pattern.substr(0, mark))
            return std::nullopt;
        if (mark == std::string_view::npos)
            return places;
        text.remove_prefix(mark);
        pattern.remove_prefix(mark + 2);
        const std::string_view after = pattern.substr(0, pattern.find('%'));
        const std::size_t end = after.empty() ? text.size() : text.find(after);
        if (end == std::string_view::npos)
            return std::nullopt;
        places[next++] = text.substr(0, end);
        text.remove_prefix(end);
    }
    return text.empty() ? std::optional(places) : std::nullopt;
}

} // namespace

std::string violationWords(const std::string &text)
{
    for (const Sentence &sentence : kSentences)
        if (const auto places = placesIn(text, sentence.traced)) {
            const auto &[one, two, three, four, five] = *places;
            return sentence.told().arg(one, two, three, four, five);
        }
    return text;
}

} // namespace flotilla
