#pragma once

#include "formats/situation/table_finder.h"

namespace flotilla::situation {

/// The tables that a text has if the place of a word, and not its look, makes it a name.
struct TablesByRule {
    /// The likelier table comes first. There are two if the first line may be the indexes or a
    /// server, and none if the rule does not fit the text.
    QList<FoundTable> tables;
    bool isHeadingCertain = false; ///< True if a heading says which cells are names.
    /// False if all names are like S1, and the corner cell has a known title.
    bool hasUnusualWords = false;
    bool hasIndexesFirst = false; ///< True if the first of two tables has the line of indexes.
};

/// Finds the table in `text` by this rule: the first cell of a row, the title of a column beside
/// the indexes, or the text before a colon is a server's name, if it has a letter. The cell in the
/// corner may hold any text. The names become those of hyphenatedNameOf(). With
/// `needsUnusualWords`, a table without TablesByRule::hasUnusualWords is not looked for.
[[nodiscard]] TablesByRule findTablesByRule(const QString &text, bool needsUnusualWords);

/// Returns `text` with terms such as "2.0" written as whole numbers, at the same offsets. Returns
/// it unchanged if a log has another pair of numbers, such as "2.1".
[[nodiscard]] QString withWholeTerms(const QString &text);

} // namespace flotilla::situation
