#pragma once

#include "core/result.h"

#include <QCommandLineParser>
#include <QList>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <utility>

namespace flotilla {

/// The end of a range of seeds. Each may have several runs, whose numbers still fit.
inline constexpr std::uint64_t kMostSeed = UINT64_MAX / 4;

/// Returns the option --name. value: what the help calls its value; "" for a switch. usual: its default.
[[nodiscard]] QCommandLineOption cliOption(const char *name, const char *about,
                                           const char *value = "", const char *usual = "");

/// The command line of one verb of flotilla-cli: its options, its help, and what is said of bad usage.
class CliVerb {
public:
    /// about: what it does, and its exit codes.
    CliVerb(QString name, QList<QCommandLineOption> options, const QString &about);

    /// Sets the lines that the help begins with.
    void setExamples(const char *lines);
    /// It works on a FILE.
    void takesFile(const QString &aboutIt);
    /// arguments: what stands behind the verb.
    [[nodiscard]] Result<Done> read(const QStringList &arguments);
    /// Reads the arguments. If they ask for help or are wrong, prints that and returns the exit code.
    [[nodiscard]] std::optional<int> start(const QStringList &arguments, const char *usage);
    [[nodiscard]] bool isSet(const QCommandLineOption &option) const
    {
        return m_parser->isSet(option);
    }
    [[nodiscard]] QString value(const QCommandLineOption &option) const
    {
        return m_parser->value(option);
    }
    [[nodiscard]] QStringList values(const QCommandLineOption &option) const
    {
        return m_parser->values(option);
    }
    /// What is no option.
    [[nodiscard]] QStringList files() const { return m_parser->positionalArguments(); }

    /// Of a file or folder; "" where it was not given, refused where it was given as "".
    [[nodiscard]] Result<QString> nameIn(const QCommandLineOption &option) const;
    [[nodiscard]] Result<std::uint64_t> seedIn(const QCommandLineOption &option) const;
    /// Returns the first and the last of "A..B", or of one number.
    [[nodiscard]] Result<std::pair<std::uint64_t, std::uint64_t>>
    seedRangeIn(const QCommandLineOption &option) const;

    /// Returns the stream for messages to people: standard error if one of these outputs is "-".
    [[nodiscard]] std::FILE *reportStream(const QList<QCommandLineOption> &outputs) const;

    /// Bad usage, with where to read more.
    [[nodiscard]] Error wrong(const QString &text) const;
    /// The same for the value of an option: `--fps must be WHAT, not "x"`.
    [[nodiscard]] Error mustBe(const QCommandLineOption &option, QAnyStringView what) const;
    /// usage: its first lines, as in "run FILE [options]".
    [[nodiscard]] QString help(const QStringList &usage) const;

private:
    QString m_name;
    QString m_examples;
    QList<QCommandLineOption> m_options;
    std::unique_ptr<QCommandLineParser> m_parser; ///< which can't be moved
};

[[nodiscard]] bool asksForHelp(const QStringList &arguments);
/// Refuses an output that is one of the inputs or another output, under whatever name. "-" is a
/// standard stream; empty names are ignored.
[[nodiscard]] Result<Done> checkOutputs(const QStringList &outputs, const QStringList &inputs);
/// True if `file` exists in `folder` or below it, and has content.
[[nodiscard]] bool isFileIn(const QString &file, const QString &folder);
/// Returns the error for an output that is an input.
[[nodiscard]] Error wouldOverwrite(const QString &output);
/// Replaces a file, or leaves it as it was. "-" is standard output.
[[nodiscard]] Result<Done> saveOutput(const QString &fileName, const QByteArray &content);
/// Says why on standard error, and gives back the exit code for it.
int fail(const Error &error);

} // namespace flotilla
