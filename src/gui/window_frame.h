#pragma once

#include <QWidget>

class QVBoxLayout;

namespace flotilla {

class FittedArea;

/// Gives each part of the window its place. The size of the stage depends only on the window, the size of
/// type and the side panel, so notices never move or cover it.
///
///     head      | tabs              head         (a phone)
///     stage     | side panel        stage
///               | notices           timeline, unless there is a foot
///     timeline  | foot              tabs, side panel, notices, foot
///
/// While the side panel is hidden, the stage has its room, and notices share the row of the timeline.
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
    };

    explicit WindowFrame(QWidget *parent = nullptr);

    /// The parts are children of the frame.
    void setParts(const Parts &parts);
    /// Adds a card above the others. It is shown whenever it is not hidden.
    void addNotice(QWidget *card);
    /// Returns the width that the user has dragged the side panel to, in pixels; 0: the usual one.
    [[nodiscard]] int chosenSideWidth() const { return m_chosenSideWidth; }
    void setChosenSideWidth(int pixels);
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 300}; }

Q_SIGNALS:
    void sideWidthChosen();
    /// Below the stage, the side panel and the notices share only a few lines.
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
    QWidget *m_sidePanelResizeGrip; ///< between the stage and the side panel
    int m_chosenSideWidth = 0;
    bool m_isSidePanelBelowStage = false;
};

} // namespace flotilla
