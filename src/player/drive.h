#pragma once

#include "core/result.h"
#include "input/text_input.h"
#include "player/player.h"
#include "scenario/parser.h"
#include "scenario/script.h"
#include "schedule/engine.h"

#include <QByteArray>
#include <QStringList>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// Makes and starts the engine of a run. hasPresets: the set-up holds presets.
using EngineMaker = std::function<Result<std::unique_ptr<Engine>>(RunSetup setup, bool hasPresets)>;

/// A line that is longer is refused unread.
inline constexpr qsizetype kMaxDriveLine = 4 * 1024 * 1024;

/// The scenario language as a dialogue: a line in, a line of JSON out.
///
/// The engine is started by the first line that needs one; what has been said of the set-up and of
/// the network until then is done first.
class Drive {
public:
    explicit Drive(EngineMaker makeEngine)
        : m_parser(QStringLiteral("stdin")), m_makeEngine(std::move(makeEngine))
    {
    }

    /// Takes a line with its end, in UTF-8 or UTF-16. Returns the answer without its line end; "" for a
    /// blank line, a comment, and a line that is not whole yet.
    [[nodiscard]] std::string answer(const QByteArray &line);
    /// Says how the run begins, before the first line, and begins it.
    [[nodiscard]] Result<Done> begin(const QString &setUpLine);
    /// The end of the dialogue: a run that was only set up is started, so that its trace begins.
    [[nodiscard]] std::string finish();

    [[nodiscard]] bool ended() const { return m_ended; }
    /// 0; 3 where a safety property was violated, 4 where the environment broke.
    [[nodiscard]] int exitCode() const;

private:
    std::string answerLine(QByteArrayView line);
    std::string refuse(const Error &error);
    std::string done(const std::string &more = {});
    std::string play(const Statement &statement);
    [[nodiscard]] Result<std::optional<Statement>> read(const QString &text);
    Result<Done> start();
    /// wanted: one server; nothing: all.
    std::string query(std::optional<NodeId> wanted) const;
    [[nodiscard]] std::string newViolations();

    TextInput m_input;
    QByteArray m_rest; ///< of text in UTF-16, a line without its end
    Parser m_parser;
    EngineMaker m_makeEngine;
    std::unique_ptr<Engine> m_engine;
    std::unique_ptr<Player> m_player;
    std::vector<Statement> m_waiting; ///< what is to be done when the engine has started
    QStringList m_setUp;              ///< the lines that were read until then
    int m_number = 0;
    std::size_t m_violationsSeen = 0;
    bool m_broken = false;
    bool m_ended = false;
};

} // namespace flotilla
