#pragma once

#include <QLocale>
#include <QString>
#include <QStringList>

namespace flotilla {

/// Where the settings keep the language that the user has chosen; "": the system's.
inline constexpr QLatin1StringView kLanguageKey("language");
/// What the window can speak besides English: names of locales ("zh_CN").
[[nodiscard]] QStringList translatedLanguages();

/// What the window speaks.
struct ShownLanguage {
    QLocale locale;      ///< how it writes numbers and dates
    QString translation; ///< one of translatedLanguages(); "": English
};
/// Returns the first of the wanted languages that the program speaks, or English. wanted: as in
/// QLocale::uiLanguages(), the most wanted first.
[[nodiscard]] ShownLanguage languageFor(const QStringList &wanted);

/// Shows all texts in that language, Qt's own and those of layers without Qt included, and numbers as
/// it writes them. "": the first of the system's languages that the program speaks, or English. To be
/// called once, before the first window.
void installLanguage(const QString &language);

} // namespace flotilla
