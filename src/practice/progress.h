#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>

class QSettings;

namespace flotilla::progress {

// What a student has achieved, kept in KeptWork. Each achievement is a number under a key that
// names a kind of question or a file, never a position in a list. A number only ever improves.

/// Returns the key of the questions of a kind and grade that were right at the first try.
[[nodiscard]] QString rightAnswerCountKey(const QString &kind, const QString &grade);
/// Returns the key of the fewest moves in which a puzzle was solved without a hint.
[[nodiscard]] QString unhintedBestMovesKey(const QString &id);
/// Returns the same for solutions with hints.
[[nodiscard]] QString hintedBestMovesKey(const QString &id);
/// Returns the key of a lesson's prediction: 1 if it was right once.
[[nodiscard]] QString predictionKey(const QString &lesson, int number);
/// Returns the key of the decisions in "You are S2" that were right at the first try.
[[nodiscard]] QString rolePlayRightCountKey();

/// Returns 0 if nothing is kept.
[[nodiscard]] int of(const QString &key);
/// Returns how many predictions of a lesson were right.
[[nodiscard]] int rightPredictionCount(const QString &lesson);
/// Keeps a number if it is better than the one that is kept.
void improve(const QString &key, int number);
void increment(const QString &key);

/// Returns all progress, with the lessons that were read, as a JSON file.
[[nodiscard]] QByteArray exportJson();
/// Adds the content of such a file, and returns how many numbers it has improved. A bad file
/// changes nothing.
[[nodiscard]] Result<int> merge(const QString &fileName, const QByteArray &content);

/// Returns the key of the user's own logs in KeptWork.
[[nodiscard]] QString userEnteredLogsKey();
/// Adds the progress, answers and own logs that earlier versions kept in the settings. They stay
/// there too, as a copy. A second call changes nothing.
void adoptSettings(const QSettings &settings);

} // namespace flotilla::progress
