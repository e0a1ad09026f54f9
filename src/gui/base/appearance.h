#pragma once

#include "picture/theme.h"

#include <QObject>
#include <QPalette>
#include <QSize>
#include <QString>

#include <span>

namespace flotilla {

/// How the whole program looks: its ground, the colours of the terms, and how big its type is.
class Appearance : public QObject {
    Q_OBJECT

public:
    /// Kept in the settings by these numbers.
    enum class Choice { System = 0, Light = 1, Dark = 2, HighContrast = 3, Print = 4 };

    /// The sizes of type that are offered, in per cent, from the smallest.
    [[nodiscard]] static std::span<const int> sizes();

    explicit Appearance(QObject *parent = nullptr);

    [[nodiscard]] const Theme &theme() const { return m_theme; }
    /// Returns the theme of the stage and its controls. Their type grows only as far as the window
    /// has room, since larger controls would leave the stage less of it.
    [[nodiscard]] Theme stageTheme() const;
    /// Returns the theme of the top bar and the timeline. They are for the presenter, so they do not
    /// grow with a passing size; see setPassing().
    [[nodiscard]] Theme barTheme() const;
    [[nodiscard]] Choice choice() const { return m_choice; }
    [[nodiscard]] Theme::Palette termPalette() const { return m_terms; }
    /// Of type, in per cent of the usual.
    [[nodiscard]] int size() const { return m_size; }
    /// Of what is as it should be.
    [[nodiscard]] QColor good() const;
    void choose(Choice choice);
    void chooseTerms(Theme::Palette palette);
    /// Takes the nearest of the sizes that are offered.
    void setSize(int percent);
    /// While it is on, sizes are not kept in the settings; at its end the size from before comes back.
    void setPassing(bool isPassing);
    /// So many of the offered sizes up, or down.
    void changeSize(int steps);
    void setWindowSize(QSize window);
    /// Makes buttons and rows large enough for fingers.
    void setForFingers();
    /// Takes the characters that the usual font lacks from `family`, and lays all texts out again.
    void addFallbackFamily(const QString &family);
    /// The system's palette may have changed.
    void systemChanged();

    /// Takes what was chosen last, in this window or another. A choice is kept as it is made, so that no
    /// window undoes another's.
    void restore();

    /// The rules for the window's own widgets.
    [[nodiscard]] QString styleSheet() const;

Q_SIGNALS:
    void changed();

private:
    void apply();
    [[nodiscard]] int stageSize() const;
    [[nodiscard]] Theme::Ground ground() const;
    [[nodiscard]] QPalette palette() const;

    QFont m_base; ///< the system's
    Choice m_choice = Choice::System;
    Theme::Palette m_terms = Theme::Palette::Standard;
    int m_size = 100;
    QSize m_window;
    int m_sizeBefore = 0; ///< 0: sizes are kept
    bool m_isForFingers = false;
    Theme m_theme;
};

} // namespace flotilla
