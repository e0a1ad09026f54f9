#pragma once

#include <QString>

namespace flotilla {

class Appearance;

/// Adds the font in `file`, since a browser gives the program none. Chinese characters are looked
/// for in that font too. Returns its family, or "" if the file is no font.
QString addFont(const QString &file);

/// Asks the web page for the whole Chinese font as soon as a text has a character that the fonts so
/// far lack. When that font has arrived, `appearance` lets the window draw with it.
void loadWholeFontOnDemand(Appearance &appearance);

} // namespace flotilla
