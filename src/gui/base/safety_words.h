#pragma once

#include <QList>
#include <QString>

#include <string>

namespace flotilla {

/// A property that the safety monitor watches, as the window tells it.
struct PropertyWords {
    const char *property; ///< as Violation::property has it; "": a heading
    QString name;
    QString says;
    QString section;
};

/// All of them, under headings, in the order in which they are told.
[[nodiscard]] QList<PropertyWords> allProperties();
/// Of any that can fall, those too that the monitor can't watch at an instant.
[[nodiscard]] QString propertyName(const std::string &property);
/// Returns a place in the paper, such as "§5.2" or "Figure 2", in the user's language.
[[nodiscard]] QString paperSectionWords(const std::string &section);

} // namespace flotilla
