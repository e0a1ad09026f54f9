#pragma once

#include "core/result.h"
#include "model/situation.h"
#include "practice/question.h"

#include <QString>
#include <QStringList>

namespace flotilla::practice {

/// What a teacher asks about a table of logs.
struct SituationQuestionSpec {
    QString kind;                   ///< one of situationKindIds()
    QString text = {};              ///< the teacher's words before the question
    situation::EntryKey entry = {}; ///< of can-be-lost
};

/// Returns the kinds of question that the verdicts on a situation answer.
[[nodiscard]] QStringList situationKindIds();

/// Returns the question, or why it has no certain answer.
[[nodiscard]] Result<Question> makeSituationQuestion(const situation::Situation &logs,
                                                     const SituationQuestionSpec &spec);

} // namespace flotilla::practice
