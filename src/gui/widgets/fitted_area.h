#pragma once

#include <QScrollArea>

namespace flotilla {

/// A scroll area that is no taller than its content, and scrolls vertically if it gets less space.
class FittedArea : public QScrollArea {
    Q_OBJECT

public:
    explicit FittedArea(QWidget *parent);

    /// Returns the height that the content needs at the given `width`. Both are in pixels.
    [[nodiscard]] int contentHeight(int width) const;
    [[nodiscard]] QSize minimumSizeHint() const override { return {0, 0}; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void scheduleFitToContent();
};

} // namespace flotilla
