#include "app/cli/cli_verb.h"

#include "app/terminal.h"
#include "formats/files/held_files.h"
#include "formats/scenario/nearest.h"

#include <QDir>
#include <QFileInfo>
#include <QTextStream>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns a path without links, also of a file that does not exist yet.
QString realPathOf(const QString &name)
{
    const QFileInfo file(name);
    if (file.exists())
        return file.canonicalFilePath();
    return file.dir().exists() ? QDir(file.dir().canonicalPath()).filePath(file.fileName())
                               : file.absoluteFilePath();
}

bool isSamePath(const QString &one, const QString &other)
{
    if (one == u"-" || other == u"-" || other.isEmpty())
        return one == other;
    // QFileInfo knows whether the system ignores the case of letters.
    return !isStream(one)
           && (QFileInfo::exists(one) ? QFileInfo(one) == QFileInfo(other)
                                      : realPathOf(one) == realPathOf(other));
}

} // namespace

QCommandLineOption cliOption(const char *name, const char *about, const char *value,
                             const char *usual)
{
    return {QString::fromUtf8(name), QString::fromUtf8(about), QString::fromUtf8(value),
            QString::fromUtf8(usual)};
}

CliVerb::CliVerb(QString name, QList<QCommandLineOption> options, const QString &about)
    : m_name(std::move(name)), m_options(std::move(options)),
      m_parser(std::make_unique<QCommandLineParser>())
{
    m_parser->setSingleDashWordOptionMode(QCommandLineParser::ParseAsLongOptions);
    m_parser->addOptions(m_options);
    m_parser->addOption(
        {{QStringLiteral("h"), QStringLiteral("help")}, QStringLiteral("Show this help.")});
    m_parser->setApplicationDescription(about);
}

void CliVerb::setExamples(const char *lines)
{
    m_examples = QStringLiteral("Examples:\n%1\n").arg(QString::fromUtf8(lines));
}

void CliVerb::takesFile(const QString &aboutIt)
{
    m_parser->addPositionalArgument(QStringLiteral("FILE"), aboutIt);
}

Result<Done> CliVerb::read(const QStringList &arguments)
{
    const bool parsed = m_parser->parse(QStringList{m_name} + arguments);
    if (const QStringList unknown = m_parser->unknownOptionNames(); !unknown.isEmpty()) {
        QStringList known;
        for (const QCommandLineOption &option : m_options)
            known.append(QStringLiteral("--") + option.names().constFirst());
        // A single letter is the short form that other programs have for the option.
        const QString name = QStringLiteral("--") + unknown.constFirst();
        if (unknown.constFirst().size() == 1) {
            const QStringList meant = known.filter(name);
            return wrong(
                QStringLiteral("unknown option %1.%2")
                    .arg(name.mid(1), meant.size() == 1
                                          ? QStringLiteral(" Did you mean \"%1\"?").arg(meant[0])
                                          : suggestion({}, meant.isEmpty() ? known : meant)));
        }
        return wrong(QStringLiteral("unknown option %1.%2").arg(name, suggestion(name, known)));
    }
    if (!parsed)
        return wrong(m_parser->errorText());
    return Done{};
}

std::optional<int> CliVerb::start(const QStringList &arguments, const char *usage)
{
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << help({QString::fromUtf8(usage)});
        return 0;
    }
    const auto done = read(arguments);
    return done ? std::nullopt : std::optional(fail(done.error()));
}

Result<QString> CliVerb::nameIn(const QCommandLineOption &option) const
{
    if (isSet(option) && value(option).isEmpty())
        return wrong(QStringLiteral("--%1 needs a value").arg(option.names().constFirst()));
    return value(option);
}

Result<std::uint64_t> CliVerb::seedIn(const QCommandLineOption &option) const
{
    bool ok = false;
    const std::uint64_t seed = value(option).toULongLong(&ok);
    if (!ok)
        return mustBe(option, "a whole number from 0 to 18446744073709551615");
    return seed;
}

Result<std::pair<std::uint64_t, std::uint64_t>>
CliVerb::seedRangeIn(const QCommandLineOption &option) const
{
    const QStringList ends = value(option).split(QStringLiteral(".."));
    bool hasFirst = false;
    bool hasLast = false;
    const std::uint64_t first = ends.first().toULongLong(&hasFirst);
    const std::uint64_t last = ends.last().toULongLong(&hasLast);
    if (ends.size() > 2 || !hasFirst || !hasLast || last < first || last > kMostSeed)
        return mustBe(option, "a range of whole numbers such as 1..1000");
    return std::pair(first, last);
}

std::FILE *CliVerb::reportStream(const QList<QCommandLineOption> &outputs) const
{
    const auto isDash = [this](const QCommandLineOption &option) { return value(option) == u"-"; };
    return std::ranges::any_of(outputs, isDash) ? stderr : stdout;
}

Error CliVerb::wrong(const QString &text) const
{
    return inputError(QStringLiteral("%1 (see flotilla-cli %2 --help)").arg(text, m_name));
}

Error CliVerb::mustBe(const QCommandLineOption &option, QAnyStringView what) const
{
    return wrong(QStringLiteral("--%1 must be %2, not \"%3\"")
                     .arg(option.names().constFirst(), what.toString(), value(option)));
}

QString CliVerb::help(const QStringList &usage) const
{
    const QString text = m_parser->helpText(); // Qt names the program as it was called
    return m_examples + QStringLiteral("Usage: flotilla-cli ")
           + usage.join(QStringLiteral("\n       flotilla-cli ")) + text.mid(text.indexOf(u'\n'));
}

bool asksForHelp(const QStringList &arguments)
{
    const QStringList options = arguments.mid(0, arguments.indexOf(u"--"));
    return options.contains(QStringLiteral("--help")) || options.contains(QStringLiteral("-h"));
}

Result<Done> checkOutputs(const QStringList &outputs, const QStringList &inputs)
{
    QStringList earlier;
    for (const QString &output : outputs) {
        if (output.isEmpty())
            continue;
        for (const QString &input : inputs)
            if (QFileInfo::exists(output)
                && isSamePath(output, input == u"-" ? QStringLiteral("/dev/stdin") : input))
                return wouldOverwrite(output);
        for (const QString &other : std::as_const(earlier))
            if (isSamePath(output, other))
                return Error{output.toStdString()
                                 + " is named twice; choose another file for one of the outputs",
                             Fault::BadInput};
        earlier << output;
    }
    return Done{};
}

bool isFileIn(const QString &file, const QString &folder)
{
    if (file == u"-" || QFileInfo(file).size() == 0 || !QFileInfo(folder).isDir())
        return false;
    const QString path = QDir(realPathOf(folder)).relativeFilePath(realPathOf(file));
    return QDir::isRelativePath(path) && !path.startsWith(u"../");
}

Error wouldOverwrite(const QString &output)
{
    return {"the output would overwrite the input " + output.toStdString()
                + "; choose another file for the output",
            Fault::BadInput};
}

Result<Done> saveOutput(const QString &fileName, const QByteArray &content)
{
    const auto saved = saveOrStream(fileName, content);
    if (saved)
        return Done{};
    const QString name =
        fileName == u"-" ? QStringLiteral("standard output") : QDir::toNativeSeparators(fileName);
    return fileError(QStringLiteral("%1 cannot be written: %2; choose another file")
                         .arg(name, whyUnsaved(saved)));
}

int fail(const Error &error)
{
    complain(error.message);
    switch (error.fault) {
    case Fault::Refused:
        return 1;
    case Fault::BadInput:
        return 2;
    case Fault::Environment:
        return 4;
    }
    return 4;
}

} // namespace flotilla
