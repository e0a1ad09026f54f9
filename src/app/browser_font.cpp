#include "app/browser_font.h"

#include "gui/base/appearance.h"
#include "picture/pdf_pages.h"

#include <QFontDatabase>
#include <QFontMetrics>
#include <QGuiApplication>
#include <QPointer>

#include <emscripten/bind.h>

#include <array>
#include <atomic>
#include <string>

namespace flotilla {

namespace {

/// The range of Unicode in which the whole font has its characters.
constexpr char16_t kFirstEastAsian = 0x3000;
constexpr char16_t kLastEastAsian = 0xffef;

QPointer<Appearance> &appearanceOfPage()
{
    static QPointer<Appearance> appearance;
    return appearance;
}

/// Checks once for each East Asian character whether any font has it. `code` is a character that one
/// font lacks. May be called from any thread.
void noteMissingGlyph(unsigned long code)
{
    static std::array<std::atomic_flag, kLastEastAsian + 1> isChecked;
    if (code < kFirstEastAsian || code > kLastEastAsian || isEmbeddingFonts())
        return;
    const QChar character(static_cast<char16_t>(code));
    const bool mayBeInWholeFont = (character.isLetterOrNumber() || character.isPunct())
                                  && character.script() != QChar::Script_Hangul;
    if (!mayBeInWholeFont || isChecked.at(code).test_and_set())
        return;
    QMetaObject::invokeMethod(
        QCoreApplication::instance(),
        [character] {
            if (!QFontMetrics(QGuiApplication::font()).inFont(character))
                emscripten::val::module_property("onWholeFontNeeded")();
        },
        Qt::QueuedConnection);
}

/// Called by the page when it has put the whole font into `file`.
void addWholeFont(const std::string &file)
{
    appearanceOfPage()->addFallbackFamily(addFont(QString::fromStdString(file)));
}

} // namespace

QString addFont(const QString &file)
{
    QString family =
        QFontDatabase::applicationFontFamilies(QFontDatabase::addApplicationFont(file)).value(0);
    QFontDatabase::addApplicationFallbackFontFamily(QChar::Script_Han, family);
    return family;
}

void loadWholeFontOnDemand(Appearance &appearance)
{
    appearanceOfPage() = &appearance;
}

EMSCRIPTEN_BINDINGS(flotilla_font)
{
    emscripten::function("addWholeFont", &addWholeFont);
}

} // namespace flotilla

// Qt has no signal for a missing character, and texts come from keys, links, files and stored runs.
// All of them pass FreeType's FT_Get_Char_Index(), so the linker's option --wrap leads its calls
// here.
extern "C" unsigned int __real_FT_Get_Char_Index(void *face, unsigned long code);

extern "C" unsigned int __wrap_FT_Get_Char_Index(void *face, unsigned long code)
{
    const unsigned int glyph = __real_FT_Get_Char_Index(face, code);
    if (glyph == 0)
        flotilla::noteMissingGlyph(code);
    return glyph;
}
