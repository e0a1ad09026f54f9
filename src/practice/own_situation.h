#pragma once

#include "core/result.h"
#include "model/situation.h"
#include "practice/question.h"

#include <QString>
#include <QStringList>

namespace flotilla::practice {

/// Specifies the question that a teacher asks about their own table of logs.
struct SituationQuestionSpec {
    QString kind;                   ///< One of situationKindIds().
    QString text = {};              ///< The teacher's introduction, shown before the question.
    situation::EntryKey entry = {}; ///< The entry that a "can-be-lost" question is about.
};

/// Returns the ids of the question kinds that can be asked about a teacher's own logs.
[[nodiscard]] QStringList situationKindIds();

/// Builds the question `spec` about `logs`. Returns an error if the logs are unsuitable, or if the
/// right answer cannot be determined with certainty.
[[nodiscard]] Result<Question> makeSituationQuestion(const situation::Situation &logs,
                                                     const SituationQuestionSpec &spec);

} // namespace flotilla::practice
