#include "gui/base/language.h"

#include "model/text/phrases.h"

#include <QCoreApplication>
#include <QDir>
#include <QGuiApplication>
#include <QLibraryInfo>
#include <QTranslator>

namespace flotilla {

namespace {

constexpr QLatin1StringView kTranslationFolder(":/flotilla/translations");

void install(const QString &file, const QString &from)
{
    auto *translator = new QTranslator(QCoreApplication::instance());
    if (translator->load(file, from))
        QCoreApplication::installTranslator(translator);
    else
        delete translator;
}

std::string translated(const char *context, const char *text)
{
    return QCoreApplication::translate(context, text).toStdString();
}

} // namespace

QStringList translatedLanguages()
{
    QStringList names;
    for (QString name : QDir(kTranslationFolder).entryList({QStringLiteral("flotilla_*.qm")}))
        names << name.mid(9).chopped(3);
    return names;
}

ShownLanguage languageFor(const QStringList &wanted)
{
    for (const QString &name : wanted) {
        const QLocale locale(name);
        if (locale.language() == QLocale::English)
            return {locale, {}};
        for (const QString &ours : translatedLanguages())
            if (QLocale(ours).language() == locale.language()
                && QLocale(ours).script() == locale.script())
                return {locale, ours};
    }
    return {QLocale(QLocale::English, QLocale::UnitedStates), {}};
}

void installLanguage(const QString &language)
{
    setPhraseTranslator(translated);
    const ShownLanguage shown =
        languageFor(language.isEmpty() ? QLocale::system().uiLanguages() : QStringList{language});
    QLocale::setDefault(shown.locale);
    if (!shown.translation.isEmpty()) {
        install(QStringLiteral("qtbase_") + shown.translation,
                QLibraryInfo::path(QLibraryInfo::TranslationsPath));
        install(QStringLiteral("flotilla_") + shown.translation, kTranslationFolder);
    }
    QGuiApplication::setLayoutDirection(shown.locale.textDirection());
}

} // namespace flotilla
