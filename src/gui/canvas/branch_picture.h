#pragma once

#include "model/view.h"
#include "gui/canvas/canvas_strip.h"

#include <QWidget>

#include <memory>

namespace flotilla {

/// The cluster as it was in another branch, to be looked at beside the one that is lived.
class BranchPicture : public QWidget {
    Q_OBJECT

public:
    explicit BranchPicture(QWidget *parent = nullptr);

    void setTheme(const Theme &theme);
    /// Those of the picture beside it, so that each server stands at the same place.
    void setOptions(const StageOptions &options);
    /// differs: what is otherwise there.
    void setView(std::shared_ptr<const ClusterView> view, const Changes &differs);
    [[nodiscard]] const std::shared_ptr<const ClusterView> &view() const { return m_view; }
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;

private:
    void layOut();

    Theme m_theme;
    std::shared_ptr<const ClusterView> m_view;
    Changes m_differs;
    StageOptions m_options;
    StageLayout m_stage;
    StagePainter m_painter;
    StageFoot m_foot;
    Hit m_pointed;
};

} // namespace flotilla
