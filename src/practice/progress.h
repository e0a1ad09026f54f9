#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>

class QSettings;

namespace flotilla::progress {

// The student's progress, stored in KeptWork. Each achievement is a number under a key, and can
// only improve. Keys identify question kinds, puzzles and lessons by id or file name, so they stay
// valid when lists are reordered.

/// Returns the key that counts the questions of `kind` and difficulty `grade` that were answered
/// correctly at the first attempt. The tasks of an assignment are not counted.
[[nodiscard]] QString rightAnswerCountKey(const QString &kind, const QString &grade);
/// Returns the key that holds the fewest moves in which puzzle `id` was solved without hints.
[[nodiscard]] QString unhintedBestMovesKey(const QString &id);
/// Returns the key that holds the fewest moves in which puzzle `id` was solved with hints.
[[nodiscard]] QString hintedBestMovesKey(const QString &id);
/// Returns the key for prediction `number` of a built-in lesson. `lesson` is the lesson's file name
/// without folder and suffix. The key's value is 1 once the student has predicted correctly.
[[nodiscard]] QString predictionKey(const QString &lesson, int number);
/// Returns the key that counts the decisions in "You are S2" that were right at the first attempt.
/// The tasks of an assignment are not counted.
[[nodiscard]] QString rolePlayRightCountKey();

/// Returns the number stored under `key`, or 0 if there is none.
[[nodiscard]] int of(const QString &key);
/// Returns how many predictions of the built-in `lesson` the student has answered correctly.
[[nodiscard]] int rightPredictionCount(const QString &lesson);
/// Stores `number` under `key` if it is positive and better than the stored value. Lower is better
/// for the moves of a puzzle; higher is better for other keys.
void improve(const QString &key, int number);
void increment(const QString &key);

/// Returns all progress, including which lessons were finished, as the contents of a JSON file.
[[nodiscard]] QByteArray exportJson();
/// Merges `content`, a file written by exportJson(), into the stored progress. Returns how many
/// numbers improved. An invalid file yields an error and changes nothing.
[[nodiscard]] Result<int> merge(const QString &fileName, const QByteArray &content);

/// Returns the KeptWork key of the table of logs that the user has entered.
[[nodiscard]] QString userEnteredLogsKey();
/// Imports into KeptWork the progress, answers and own logs that earlier releases stored in
/// `settings`. The settings are left unchanged, and importing the same values again adds nothing.
void adoptSettings(const QSettings &settings);

} // namespace flotilla::progress
