#pragma once

#include <QWidget>

class QVBoxLayout;

namespace flotilla {

class FittedArea;
struct Theme;

/// Lays out the parts of the main window. The size of the stage does not depend on the notices, so
/// they never move or cover the stage.
///
///     Wide window:                    Narrow window, as on a phone:
///     top bar  | tabs                 top bar
///     stage    | side panel           stage
///              | notices              timeline, unless the panel needs its room
///     timeline | lesson buttons       tabs, side panel, notices, lesson buttons
///
/// While the side panel is hidden, the stage takes its space. Visible notices then take half of the
/// timeline's row, or the whole row if half would be too narrow.
class WindowFrame : public QWidget {
    Q_OBJECT

public:
    struct Parts {
        QWidget *topBar = nullptr;
        QWidget *stage = nullptr;
        QWidget *timeline = nullptr;
        QWidget *tabs = nullptr;
        QWidget *sidePanel = nullptr;
        QWidget *lessonButtons = nullptr;
        QWidget *lessonList =
            nullptr; ///< A descendant of `sidePanel`; the frame does not place it.
    };

    explicit WindowFrame(QWidget *parent = nullptr);

    /// Sets the widgets to lay out. They must already be children of this frame.
    void setParts(const Parts &parts);
    /// Adds `card` at the top of the notices. The caller shows and hides the card as needed.
    void addNotice(QWidget *card);
    /// Returns the width that the user has chosen for the side panel, in pixels, before the layout
    /// applies its limits. 0 means the default width.
    [[nodiscard]] int chosenSideWidth() const { return m_chosenSideWidth; }
    void setChosenSideWidth(int pixels);
    /// Sets the stage's theme, whose font size determines the width of the side panel.
    void setTheme(const Theme &theme);
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 240}; }

Q_SIGNALS:
    void sideWidthChosen();
    /// Emitted when the side panel moves below the stage or back beside it, while the frame is
    /// visible. Below the stage, the panel and the notices share only a few lines.
    void sideMoved(bool isBelow);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] int sideWidth() const;
    void layOutParts();
    void placeSideColumn(QRect column);
    void placeTimeline(QRect row);

    Parts m_parts;
    FittedArea *m_noticeArea;
    QVBoxLayout *m_noticeLayout;
    QWidget *m_sidePanelResizeGrip; ///< The drag handle between the stage and the side panel.
    int m_chosenSideWidth = 0;
    int m_stageFontSize = 13; ///< In pixels.
    bool m_isSidePanelBelowStage = false;
};

} // namespace flotilla
