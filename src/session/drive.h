#pragma once

#include "core/result.h"
#include "formats/input/line_decoder.h"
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

/// The scenario language as a dialogue: a line in, a line of JSON out.
///
/// The run is started by the first line that needs one; what has been said of the set-up and of
/// the network until then is done first.
class Drive {
public:
    /// Returns the run for a script that has only a setup.
    using SourceMaker = std::function<RunSource(Script)>;

    Drive(Session &session, SourceMaker makeSource)
        : m_parser(QStringLiteral("stdin")), m_session(session), m_makeSource(std::move(makeSource))
    {
    }

    /// Returns the answer without its line end; "" for a blank line and a comment.
    [[nodiscard]] std::string answer(const InputLine &line);
    /// Says how the run begins, before the first line, and begins it. From then on, the answer to an
    /// action on `leader` names that server.
    [[nodiscard]] Result<Done> begin(const QString &setUpLine);
    /// The end of the dialogue: a run that was only set up is started, so that its trace begins.
    [[nodiscard]] std::string finish();

    // The steps of answer(), for a caller that has commands of its own.

    /// Counts a line, and returns its text.
    [[nodiscard]] Result<QString> textOf(const InputLine &line);
    /// Returns the number of the last line that was counted, from 1.
    [[nodiscard]] int lineNumber() const { return m_number; }
    /// Returns what a text would say in the run that has begun; nothing if it is blank.
    [[nodiscard]] Result<std::optional<Statement>> preview(const QString &text) const;
    /// isInterrupted: as of Session::execute().
    [[nodiscard]] std::string answerText(const QString &text,
                                         const std::function<bool()> &isInterrupted = {});
    /// Returns an error that begins with the place of the current line.
    [[nodiscard]] Error errorHere(const QString &text) const;
    /// writeMore: adds the fields that follow "ok", "t" and "error".
    [[nodiscard]] std::string reply(std::optional<std::string> error = {},
                                    const std::function<void(std::string &)> &writeMore = {});
    /// Returns an answer with the key `lines`.
    [[nodiscard]] std::string replyWith(const std::vector<std::string> &lines,
                                        const std::function<void(std::string &)> &writeMore = {});
    /// True if the last answer has an error.
    [[nodiscard]] bool hasRefused() const { return m_hasRefused; }

    [[nodiscard]] bool ended() const { return m_ended; }
    /// 0; 3 where a safety property was violated, 4 where the environment broke.
    [[nodiscard]] int exitCode() const;

private:
    std::string refuse(const Error &error);
    std::string play(const Statement &statement, const std::function<bool()> &isInterrupted);
    Result<Done> start();
    /// wanted: one server; nothing: all.
    void query(std::string &out, std::optional<NodeId> wanted) const;
    [[nodiscard]] std::string newViolations();
    /// Adds what was not checked, if there is more of it than in the answer before, or at the end.
    void writeNewGaps(JsonWriter &json);

    Parser m_parser;
    Session &m_session;
    SourceMaker m_makeSource;
    const Backend *m_run = nullptr;   ///< null until the run has started
    std::vector<Statement> m_waiting; ///< what is to be done when the engine has started
    int m_number = 0;
    std::size_t m_violationsSeen = 0;
    std::size_t m_gapsSeen = 0;
    bool m_namesLeader = false;
    bool m_hasRefused = false;
    bool m_broken = false;
    bool m_ended = false;
};

} // namespace flotilla
