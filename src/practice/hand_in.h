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

/// One student's answers to one assignment. It has no points: grading replays the answers.
struct HandIn {
    QString assignment; ///< Assignment::id()
    QString student;    ///< as typed
    /// By the task's position, from 0: answerText() of a question, movesText() of a puzzle.
    std::map<std::size_t, QString> answers;
    std::map<std::size_t, int> hints = {}; ///< by the position of each puzzle that had some

    /// Returns the file. Its content is in ASCII with a checksum, and its spaces and line ends have
    /// no meaning, so it survives mail programs and editors. title: of the assignment, for people.
    [[nodiscard]] QByteArray write(const QString &title) const;
    /// Returns the different hand-ins in such a file, a saved mail, a web page, RTF or a table. An
    /// error says why one is damaged, without a file name.
    [[nodiscard]] static std::vector<Result<HandIn>> read(const QByteArray &bytes);
    /// Returns a name for the file that every file system takes, such as "Week 3 - Ada.hand-in.txt".
    [[nodiscard]] QString fileName(const QString &title) const;

    bool operator==(const HandIn &) const = default;
};

/// Returns the moves of a puzzle for a hand-in: "timeout-1,vote-1-2".
[[nodiscard]] QString serializePuzzleMoves(const std::vector<search::Move> &moves);

} // namespace flotilla::practice
