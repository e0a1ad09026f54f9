#pragma once

#include "formats/situation/situation_text.h"

namespace flotilla::situation {

/// Reads `text` by the look of its words, and also by the rule of findTablesByRule(), and returns
/// the better reading. `words` is filled as by readSituation().
[[nodiscard]] Result<ParsedSituation> readByLookOrRule(const QString &text,
                                                       QList<ClassifiedWord> &words);

} // namespace flotilla::situation
