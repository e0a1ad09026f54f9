#pragma once

#include "core/result.h"
#include "model/situation.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace flotilla::situation {

struct Demonstration;

/// Longer texts are refused.
inline constexpr qsizetype kMostTableTextLength = 100'000;

/// A situation, and what its reader had to assume or skip.
struct ParsedSituation {
    /// A second reading that fits the text.
    struct Alternative {
        Situation situation;
        QString chosenNotation; ///< a few words on each of the two
        QString alternativeNotation;
    };

    Situation situation;
    QStringList doubts = {}; ///< reasons why these may not be the logs that the text means
    QStringList notes = {};  ///< on what else was skipped or left out
    /// The first of all these that is about a skipped line, or about added or dropped entries.
    QString firstAlterationMessage = {};
    std::optional<Alternative> alternative = {};

    /// Adds a doubt or a note that can be the alteration.
    void addAlterationMessage(const QString &text, bool isDoubt);
};

/// A word of a text, and its meaning to the reader.
struct ClassifiedWord {
    enum class Role { Name, Term, Index, Command, Value, Heading, Problem };

    qsizetype at = 0;
    qsizetype size = 0;
    Role role = Role::Problem;
    std::uint32_t term = 0; ///< of the entry that it belongs to
};

/// Reads a table of logs in any notation of resources/docs/situations.md. words: gets the words
/// that were read, or else the one that the error is about.
[[nodiscard]] Result<ParsedSituation> readSituation(const QString &text,
                                                    QList<ClassifiedWord> *words = nullptr);
/// True if a text is meant as a table of logs, even if it cannot be read.
[[nodiscard]] bool isTable(const QString &text);
/// True if it has rows that no list of messages would have.
[[nodiscard]] bool isSurelyLogTable(const QString &text);
/// Returns the text of a file in any encoding, or of standard input for "-".
[[nodiscard]] Result<QString> loadText(const QString &fileName);

// readSituation() reads both of these back.
[[nodiscard]] QString textOf(const Situation &situation);
[[nodiscard]] QString markdownOf(const Situation &situation);

/// Returns a run in the scenario language.
[[nodiscard]] QString scenarioOf(const Demonstration &run);

} // namespace flotilla::situation
