#pragma once

#include "core/result.h"
#include "formats/input/text_input.h"
#include "formats/scenario/parser.h"
#include "formats/scenario/script.h"
#include "model/text/json_writer.h"
#include "session/session.h"

#include <QByteArray>
#include <QStringList>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A line that is longer is refused unread.
inline constexpr qsizetype kMaxDriveLine = 4 * 1024 * 1024;

/// The scenario language as a dialogue: a line in, a line of JSON out.
///
/// The run is started by the first line that needs one; what has been said of the set-up and of
/// the network until then is done first.
class Drive {
public:
    /// Returns the run for a script that has only a setup.
    using SourceMaker = std::function<RunSource(Script)>;
    /// The lines that answer a command of the caller's own; nothing if it has no such command.
    using Said = std::optional<Result<std::vector<std::string>>>;
    using OwnWords = std::function<Said(const QString &line)>;

    Drive(Session &session, SourceMaker makeSource)
        : m_parser(QStringLiteral("stdin")), m_session(session), m_makeSource(std::move(makeSource))
    {
    }

    /// Takes a line with its end, in UTF-8 or UTF-16. Returns the answer without its line end; "" for a
    /// blank line, a comment, and a line that is not whole yet.
    [[nodiscard]] std::string answer(const QByteArray &line);
    /// Says how the run begins, before the first line, and begins it. From then on, ownWords gets
    /// each line first, and the answer to an action on `leader` names that server.
    [[nodiscard]] Result<Done> begin(const QString &setUpLine, OwnWords ownWords = {});
    /// The end of the dialogue: a run that was only set up is started, so that its trace begins.
    [[nodiscard]] std::string finish();

    [[nodiscard]] bool ended() const { return m_ended; }
    /// 0; 3 where a safety property was violated, 4 where the environment broke.
    [[nodiscard]] int exitCode() const;

private:
    std::string answerLine(QByteArrayView line);
    std::string refuse(const Error &error);
    /// writeMore: adds the fields that follow "ok", "t" and "error".
    std::string reply(std::optional<std::string> error = {},
                      const std::function<void(std::string &)> &writeMore = {});
    std::string replyWith(const std::vector<std::string> &lines);
    std::string play(const Statement &statement);
    [[nodiscard]] Result<std::optional<Statement>> read(const QString &text);
    Result<Done> start();
    /// wanted: one server; nothing: all.
    void query(std::string &out, std::optional<NodeId> wanted) const;
    [[nodiscard]] std::string newViolations();
    /// Adds what was not checked, if there is more of it than in the answer before, or at the end.
    void writeNewGaps(JsonWriter &json);

    TextInput m_input;
    QByteArray m_rest; ///< of text in UTF-16, a line without its end
    Parser m_parser;
    Session &m_session;
    SourceMaker m_makeSource;
    OwnWords m_ownWords;
    const Backend *m_run = nullptr; ///< null until the run has started
    std::vector<Statement> m_waiting; ///< what is to be done when the engine has started
    QStringList m_setUp;              ///< the lines that were read until then
    int m_number = 0;
    std::size_t m_violationsSeen = 0;
    std::size_t m_gapsSeen = 0;
    bool m_broken = false;
    bool m_ended = false;
};

} // namespace flotilla
