#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace flotilla::test {

/// One step of a transcript: a command, `----`, and the lines that the window must show then. An
/// empty line ends the step.
struct TranscriptStep {
    int line = 0;         ///< The number of the command's line, from 1.
    QStringList comments; ///< The lines above the command.
    QString command;
    QStringList input; ///< The lines between the command and `----`, such as a file's content.
    QStringList output;
};

[[nodiscard]] inline QList<TranscriptStep> readTranscript(const QString &text)
{
    QList<TranscriptStep> steps;
    TranscriptStep step;
    bool isInOutput = false;
    int number = 0;
    for (const QString &line : (text + u'\n').split(u'\n')) {
        ++number;
        if (step.command.isEmpty() && (line.isEmpty() || line.startsWith(u'#'))) {
            step.comments << line;
        } else if (step.command.isEmpty()) {
            step.command = line;
            step.line = number;
        } else if (!isInOutput) {
            isInOutput = line == u"----";
            if (!isInOutput)
                step.input << line;
        } else if (!line.isEmpty()) {
            step.output << line;
        } else {
            steps << std::exchange(step, {});
            isInOutput = false;
        }
    }
    if (!step.command.isEmpty())
        qFatal("The step in line %d of a transcript has no ----", step.line);
    return steps;
}

[[nodiscard]] inline QString transcriptText(const QList<TranscriptStep> &steps)
{
    QStringList lines;
    for (const TranscriptStep &step : steps)
        lines << step.comments << step.command << step.input << QStringLiteral("----")
              << step.output << QString();
    return lines.join(u'\n');
}

/// Returns the lines that only one of the two outputs has, for the message of a failure.
[[nodiscard]] inline QString differences(const QStringList &expected, const QStringList &shown)
{
    QString text;
    for (const QString &line : expected)
        if (!shown.contains(line))
            text += QStringLiteral("\n  expected: ") + line;
    for (const QString &line : shown)
        if (!expected.contains(line))
            text += QStringLiteral("\n  shown:    ") + line;
    return text;
}

} // namespace flotilla::test
