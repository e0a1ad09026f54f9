#include "gui/base/appearance.h"

#include "formats/files/held_files.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>
#include <QSettings>
#include <QStyleHints>

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

constexpr std::array kSizes{80, 90, 100, 110, 125, 150, 175, 200, 250, 300};
/// The largest size for the stage and its controls in a laptop's window, or a smaller one.
constexpr int kLaptopSize = 150;
constexpr QSize kLaptopWindow(1366, 768);

std::size_t placeOf(int percent)
{
    const auto nearest =
        std::ranges::min_element(kSizes, {}, [=](int size) { return std::abs(size - percent); });
    return static_cast<std::size_t>(std::distance(kSizes.begin(), nearest));
}

/// A dark system has a dark window colour, where Qt does not know its scheme.
bool systemIsDark()
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    const Qt::ColorScheme scheme = QGuiApplication::styleHints()->colorScheme();
    if (scheme != Qt::ColorScheme::Unknown)
        return scheme == Qt::ColorScheme::Dark;
#endif
    return QPalette().color(QPalette::Window).lightness() < 128;
}

QColor blended(const QColor &a, const QColor &b, qreal shareOfB)
{
    const auto mix = [shareOfB](float x, float y) {
        return static_cast<float>(x + (y - x) * static_cast<float>(shareOfB));
    };
    return QColor::fromRgbF(mix(a.redF(), b.redF()), mix(a.greenF(), b.greenF()),
                            mix(a.blueF(), b.blueF()));
}

/// The system's font, or Inter in place of DejaVu, which is very wide.
QFont preferredFont()
{
    QFont font = QApplication::font();
    const QString inter = QStringLiteral("Inter");
    if (QFontDatabase::hasFamily(inter) && QFontInfo(font).family().startsWith(u"DejaVu"))
        font.setFamilies({inter});
    return font;
}

} // namespace

Appearance::Appearance(QObject *parent) : QObject(parent), m_base(preferredFont())
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, this,
            &Appearance::systemChanged);
#endif
    apply();
}

QColor Appearance::good() const
{
    return m_theme.isDark ? QColor(0x4f, 0xc3, 0xa1) : QColor(0x1b, 0x8a, 0x66);
}

void Appearance::choose(Choice choice)
{
    m_choice = choice;
    QSettings().setValue(QStringLiteral("theme"), static_cast<int>(m_choice));
    apply();
}

void Appearance::chooseTerms(Theme::Palette palette)
{
    m_terms = palette;
    QSettings().setValue(QStringLiteral("terms"), m_terms == Theme::Palette::OkabeIto
                                                      ? QStringLiteral("okabe-ito")
                                                      : QStringLiteral("standard"));
    apply();
}

void Appearance::setSize(int percent)
{
    m_size = kSizes[placeOf(percent)];
    if (m_sizeBefore == 0)
        QSettings().setValue(QStringLiteral("typeSize"), m_size);
    apply();
}

void Appearance::setPassing(bool isPassing)
{
    const int before = std::exchange(m_sizeBefore, isPassing ? m_size : 0);
    if (isPassing || before == 0)
        return;
    m_size = before;
    apply();
}

void Appearance::changeSize(int steps)
{
    const int place = static_cast<int>(placeOf(m_size)) + steps;
    setSize(kSizes[static_cast<std::size_t>(
        std::clamp(place, 0, static_cast<int>(kSizes.size()) - 1))]);
}

void Appearance::setWindowSize(QSize window)
{
    const int before = stageSize();
    m_window = window;
    if (stageSize() != before)
        Q_EMIT changed();
}

int Appearance::stageSize() const
{
    const int most = std::max(kLaptopSize,
                              std::min(kLaptopSize * m_window.width() / kLaptopWindow.width(),
                                       kLaptopSize * m_window.height() / kLaptopWindow.height()));
    return std::min(m_size, *std::prev(std::ranges::upper_bound(kSizes, most)));
}

Theme Appearance::stageTheme() const
{
    Theme theme = m_theme;
    theme.scale = stageSize() / 100.0;
    return theme;
}

Theme Appearance::barTheme() const
{
    Theme theme = stageTheme();
    if (m_sizeBefore != 0)
        theme.scale = std::min(theme.scale, m_sizeBefore / 100.0);
    return theme;
}

std::span<const int> Appearance::sizes()
{
    return kSizes;
}

void Appearance::restore()
{
    const QSettings settings;
    const int choice = settings.value(QStringLiteral("theme"), 0).toInt();
    m_choice = choice >= 0 && choice <= static_cast<int>(Choice::Print)
                   ? static_cast<Choice>(choice)
                   : Choice::System;
    m_terms = settings.value(QStringLiteral("terms")).toString() == QStringLiteral("okabe-ito")
                  ? Theme::Palette::OkabeIto
                  : Theme::Palette::Standard;
    m_size = kSizes[placeOf(settings.value(QStringLiteral("typeSize"), 100).toInt())];
    apply();
}

void Appearance::systemChanged()
{
    if (m_choice == Choice::System || m_choice == Choice::HighContrast)
        apply();
}

/// High contrast is dark where the system is.
Theme::Ground Appearance::ground() const
{
    switch (m_choice) {
    case Choice::System:
        return systemIsDark() ? Theme::Ground::Dark : Theme::Ground::Light;
    case Choice::Light:
        return Theme::Ground::Light;
    case Choice::Dark:
        return Theme::Ground::Dark;
    case Choice::HighContrast:
        return systemIsDark() ? Theme::Ground::HighContrastDark : Theme::Ground::HighContrast;
    case Choice::Print:
        return Theme::Ground::Print;
    }
    return Theme::Ground::Light;
}

void Appearance::addFallbackFamily(const QString &family)
{
    m_base.setFamilies(m_base.families() << family);
    apply();
}

void Appearance::apply()
{
    QApplication::setPalette(QPalette()); // so that the system's is seen again
    m_theme = Theme::make(ground(), m_terms, m_base);
    m_theme.scale = m_size / 100.0;
    QApplication::setPalette(palette());
    QApplication::setFont(m_theme.font(m_theme.readingSize()));
    Q_EMIT changed();
}

QPalette Appearance::palette() const
{
    const Theme &t = m_theme;
    QPalette p(t.panel);
    for (const auto group : {QPalette::Active, QPalette::Inactive, QPalette::Disabled}) {
        const bool off = group == QPalette::Disabled;
        const QColor ink = off ? blended(t.ink, t.panel, 0.6) : t.ink;
        p.setColor(group, QPalette::Window, t.panel);
        p.setColor(group, QPalette::Base, t.panel);
        p.setColor(group, QPalette::AlternateBase, t.paper);
        p.setColor(group, QPalette::Button, blended(t.panel, t.thin, 0.45));
        p.setColor(group, QPalette::ToolTipBase, t.panel);
        for (const auto role :
             {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText})
            p.setColor(group, role, ink);
        p.setColor(group, QPalette::PlaceholderText, t.quiet);
        p.setColor(group, QPalette::Highlight, t.accent);
        p.setColor(group, QPalette::HighlightedText, t.panel);
        p.setColor(group, QPalette::Link, t.accent);
        p.setColor(group, QPalette::Mid, t.thin);
        p.setColor(group, QPalette::Dark, t.quiet);
    }
    return p;
}

void Appearance::setForFingers()
{
    // Keys would make a context menu wider than a phone.
    QCoreApplication::setAttribute(Qt::AA_DontShowShortcutsInContextMenus);
    if (!std::exchange(m_isForFingers, true))
        Q_EMIT changed();
}

QString Appearance::styleSheet() const
{
    const Theme &t = m_theme;
    const Theme stage = stageTheme();
    const Theme bars = barTheme();
    QString sheet = QString::fromUtf8(bytesOfFile(QStringLiteral(":/flotilla/window.qss")));
    if (m_isForFingers)
        sheet += QString::fromUtf8(bytesOfFile(QStringLiteral(":/flotilla/fingers.qss")));
    // Where the compositor leaves the frames of windows to Qt, they have no edge and no shadow.
    if (QGuiApplication::platformName().startsWith(u"wayland"))
        sheet += QStringLiteral("QDialog { border: 1px solid @quiet; }\n");
    const std::pair<QLatin1StringView, QString> words[] = {
        {QLatin1StringView("@panel"), t.panel.name()},
        {QLatin1StringView("@paper"), t.paper.name()},
        {QLatin1StringView("@field"), blended(t.panel, t.thin, 0.45).name()},
        {QLatin1StringView("@faint"), blended(t.panel, t.thin, 0.6).name()},
        {QLatin1StringView("@thin"), t.thin.name()},
        {QLatin1StringView("@ink"), t.ink.name()},
        {QLatin1StringView("@quiet"), t.quiet.name()},
        {QLatin1StringView("@accent"), t.accent.name()},
        {QLatin1StringView("@alarm"), t.alarm.name()},
        {QLatin1StringView("@shade"), t.isDark ? QStringLiteral("dark") : QStringLiteral("light")},
        {QLatin1StringView("@fixed"), QFontDatabase::systemFont(QFontDatabase::FixedFont).family()},
        {QLatin1StringView("@off"), blended(t.quiet, t.panel, 0.35).name()},
        {QLatin1StringView("@tint"), blended(t.panel, t.accent, 0.09).name()},
        {QLatin1StringView("@warn"), blended(t.panel, t.alarm, 0.07).name()},
        {QLatin1StringView("@reading"), QString::number(std::lround(15 * t.scale))},
        {QLatin1StringView("@headline"), QString::number(std::lround(20 * t.scale))},
        {QLatin1StringView("@controls"), QString::number(std::lround(stage.readingSize()))},
        {QLatin1StringView("@bars"), QString::number(std::lround(bars.readingSize()))},
        {QLatin1StringView("@clock"), QString::number(std::lround(15 * bars.scale))},
        {QLatin1StringView("@type"), QString::number(m_size)},
    };
    for (const auto &[word, value] : words)
        sheet.replace(word, value);
    return sheet;
}

} // namespace flotilla
