#include "app/cli/cli_practice.h"

#include "app/terminal.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QTranslator>

#include <memory>

namespace flotilla {

QCommandLineOption languageOption()
{
    return cliOption("language", "Language of the texts: en (default) or zh_CN.", "NAME", "en");
}

Result<Done> installChosenTranslation(const CliVerb &verb)
{
    const QString language = verb.value(languageOption());
    if (language == u"en")
        return Done{};
    auto translator = std::make_unique<QTranslator>(QCoreApplication::instance());
    if (!translator->load(QStringLiteral(":/flotilla/translations/flotilla_%1.qm").arg(language)))
        return verb.wrong(
            QStringLiteral("--language must be en or zh_CN, not \"%1\"").arg(language));
    QCoreApplication::installTranslator(translator.release());
    return Done{};
}

practice::ProgressCallback terminalProgressReporter()
{
    constexpr qint64 kReportIntervalMillis = 1000;
    constexpr qsizetype kManySteps = 50;
    return [pause = QDeadlineTimer(kReportIntervalMillis)](const char *what, qsizetype done,
                                                           qsizetype all) mutable {
        if (!pause.hasExpired() && (done > 0 || all < kManySteps))
            return;
        pause.setRemainingTime(kReportIntervalMillis);
        say(stderr, what + (": " + std::to_string(done) + " of " + std::to_string(all)));
    };
}

} // namespace flotilla
