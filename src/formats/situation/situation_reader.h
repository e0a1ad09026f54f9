#pragma once

#include "formats/situation/table_finder.h"

namespace flotilla::situation {

/// Reads the logs of `table`, which was found in `text`, with all doubts and notes about it.
/// `words` receives the recognized words, or the offending word if the error has one.
[[nodiscard]] Result<ParsedSituation> readFoundTable(const QString &text, TableRules rules,
                                                     const FoundTable &table,
                                                     QList<ClassifiedWord> &words);
/// Returns the doubt that names the chosen notation and that of `other`.
[[nodiscard]] QString twoReadingsWords(const ParsedSituation::Alternative &other);

} // namespace flotilla::situation
