#pragma once

#include "core/result.h"
#include "sim/exhaustive/move.h"

#include <QByteArray>
#include <QString>

#include <cstddef>
#include <map>
#include <vector>

namespace flotilla::practice {

inline constexpr qint64 kMostHandInBytes = qint64{1024} * 1024;

/// The file that a student submits, with their answers to one assignment. It contains no points,
/// because grading checks the answers again.
struct HandIn {
    QString assignment; ///< The Assignment::id() of the assignment.
    QString student;    ///< The name or student number that the student entered.
    /// The answers, keyed by task index from 0. The text is serializeAnswer() for a question, and
    /// serializePuzzleMoves() for a puzzle. For a prediction, it is the option's number, counted
    /// from 1, or kSkippedAnswer.
    std::map<std::size_t, QString> answers;
    /// The number of hints taken, keyed by task index. Tasks without hints are absent.
    std::map<std::size_t, int> hints = {};

    /// Returns the contents of the hand-in file. The data is ASCII with a checksum, and whitespace
    /// in it is ignored, so it survives mail programs and editors. The assignment's `title` appears
    /// only in a closing note for human readers.
    [[nodiscard]] QByteArray write(const QString &title) const;
    /// Extracts the distinct hand-ins from `bytes`, which may be a hand-in file, a saved mail, a
    /// web page, RTF or a table. Tries several decodings, and uses the one that yields the most
    /// intact hand-ins. An error in the list stands for a damaged hand-in, and does not name the
    /// file.
    [[nodiscard]] static std::vector<Result<HandIn>> read(const QByteArray &bytes);
    /// Returns a file name such as "Week 3 - Ada.hand-in.txt". `title` and the student's name are
    /// shortened, and characters that a file system might reject become spaces.
    [[nodiscard]] QString fileName(const QString &title) const;

    bool operator==(const HandIn &) const = default;
};

/// Serializes the moves of a puzzle for a hand-in, such as "timeout-1,vote-1-2".
[[nodiscard]] QString serializePuzzleMoves(const std::vector<search::Move> &moves);

} // namespace flotilla::practice
