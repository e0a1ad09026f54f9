#pragma once

#include "core/result.h"
#include "model/situation.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace flotilla::situation {

struct Demonstration;
struct Verdicts;

enum class TableRules : std::uint8_t {
    All,
    /// Parses as the tables in existing assignments require, so that their meaning does not change.
    /// For example, "stopped" and "unreachable" are remarks and do not mean "crashed", and a column
    /// of indexes is recognized only by a known title.
    OfAssignments,
};

/// The maximum length of a text that readSituation() accepts, in characters.
inline constexpr qsizetype kMostTableTextLength = 100'000;

/// The result of parsing a table of logs: the situation, and what the parser assumed or skipped.
struct ParsedSituation {
    /// A second interpretation that also fits the text.
    struct Alternative {
        Situation situation;
        /// A short description of the notation that the parser chose; may be empty.
        QString chosenNotation;
        /// A short description of the notation that gives this alternative; may be empty.
        QString alternativeNotation;
    };

    Situation situation;
    QStringList doubts = {}; ///< Warnings that `situation` may differ from what the author meant.
    QStringList notes = {};  ///< Harmless messages about text that was skipped or left out.
    /// The first message passed to addAlterationMessage(); empty if there was none. Such a message
    /// says that the parser skipped a line with digits, or added, dropped or renumbered entries.
    QString firstAlterationMessage = {};
    std::optional<Alternative> alternative = {};
    /// True if the logs' numbers were taken for indexes. `alternative` then has them as terms.
    bool isReadAsIndexes = false;

    /// Adds `text` to `doubts` if `isDoubt` is true, otherwise to `notes`. A duplicate is skipped.
    /// The text of the first call is also stored in `firstAlterationMessage`.
    void addAlterationMessage(const QString &text, bool isDoubt);
};

/// The position of a word in the input text, and the role that the parser gave it.
struct ClassifiedWord {
    enum class Role { Name, Term, Index, Command, Value, Heading, Problem };

    qsizetype at = 0;
    qsizetype size = 0;
    Role role = Role::Problem;
    std::uint32_t term = 0; ///< The term of the log entry that the word is part of, otherwise 0.
};

/// Parses a table of logs in any notation of resources/docs/situations.md. If `words` is given, it
/// receives the recognized words, or the offending word if the error has one.
[[nodiscard]] Result<ParsedSituation> readSituation(const QString &text,
                                                    QList<ClassifiedWord> *words = nullptr,
                                                    TableRules rules = TableRules::All);
/// True if the user must choose between two interpretations of the table before getting a verdict.
/// That is so if `verdicts` show that the logs of `reading` are impossible, but a search of up to
/// `searchSteps` steps does not show the same for `reading.alternative`.
[[nodiscard]] bool needsChoiceOfReading(const ParsedSituation &reading, const Verdicts &verdicts,
                                        std::uint64_t searchSteps);
/// True if `text` looks like a table of logs. readSituation() may still reject it.
[[nodiscard]] bool isTable(const QString &text);
/// True if `text` looks like a table of logs and is unlikely to be a list of client commands. This
/// is stricter than isTable().
[[nodiscard]] bool isSurelyLogTable(const QString &text);
/// Returns the error for a text that is too large for a table of logs.
[[nodiscard]] Error tableTooLongError();

/// Reads and decodes the text file `fileName`, or standard input for "-". Fails if the input is
/// unreadable, too large for a table of logs, or refused by decodeText().
[[nodiscard]] Result<QString> loadText(const QString &fileName);
/// True if the file `fileName` can be loaded, and looks like a table of logs.
[[nodiscard]] bool isTableFile(const QString &fileName);

// textOf() formats a situation as plain text, and markdownOf() as a Markdown table. readSituation()
// can parse both formats.
[[nodiscard]] QString textOf(const Situation &situation);
[[nodiscard]] QString markdownOf(const Situation &situation);
/// Returns textOf(`situation`) with the comments of `oldText`, an earlier version of that table.
/// The comments are left out if they would change how the table is read.
[[nodiscard]] QString textWithCommentsOf(const Situation &situation, const QString &oldText);

/// Returns `run` as a script in the scenario language.
[[nodiscard]] QString scenarioOf(const Demonstration &run);

} // namespace flotilla::situation
