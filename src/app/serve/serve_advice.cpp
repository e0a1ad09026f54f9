#include "app/serve/serve_advice.h"

#include "formats/scenario/guessed_line.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the name of the server that `text` seems to address, as in `S3 hello`, `to S3 hello` or
/// `hello at=S3`. Returns "" if no such form names an existing server.
QString addresseeOf(const QString &text, const Names &names)
{
    static const QRegularExpression form(
        QStringLiteral(R"((?|^(?:to |@)?([^\W\d][\w-]*):? |\b(?:at|to)=([\w-]+)$))"),
        QRegularExpression::UseUnicodePropertiesOption);
    for (const auto &match : form.globalMatch(text))
        if (QString name = serverMeantBy(match.captured(1), names);
            std::ranges::contains(names.servers, name.toStdString()))
            return name;
    return {};
}

} // namespace

void ServeAdvice::noteFailedLine(int line)
{
    if (m_failedLineCount++ == 0)
        m_firstFailedLineNumber = line;
}

void ServeAdvice::suggestSubmitIfNamesServer(const std::string &text, NodeId client,
                                             const Names &names)
{
    if (m_hasSuggestedSubmit)
        return;
    const std::string server = addresseeOf(QString::fromStdString(text), names).toStdString();
    if (server.empty())
        return;
    m_hasSuggestedSubmit = true;
    m_streams.tellProblem("the whole text is the message. To send one to " + server
                          + " first, write: submit " + names.of(client) + " \"TEXT\" at=" + server);
}

void ServeAdvice::tellFailures()
{
    if (m_streams.isForPerson()
        || std::exchange(m_reportedFailedLineCount, m_failedLineCount) == m_failedLineCount)
        return;
    m_streams.tellProblem((m_failedLineCount == 1 ? "1 line has failed: line "
                                                  : std::to_string(m_failedLineCount)
                                                        + " lines have failed; the first is line ")
                          + std::to_string(m_firstFailedLineNumber));
}

void ServeAdvice::reportEndOfInput()
{
    tellFailures();
    m_streams.tellProblem("the input has ended without \"quit\", so the cluster keeps serving "
                          "clients. To stop it, press Ctrl+C, or end process "
                          + std::to_string(QCoreApplication::applicationPid()));
}

} // namespace flotilla
