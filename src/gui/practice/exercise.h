#pragma once

#include "picture/hit.h"

#include <QVariantAnimation>
#include <QWidget>

#include <functional>

namespace flotilla {

class ClusterCanvas;

/// The panel of something to practise. It also decides what the stage beside it shows.
class Exercise : public QWidget {
    Q_OBJECT

public:
    explicit Exercise(ClusterCanvas *canvas);

    /// Shows the exercise, after its signals are connected.
    virtual void begin() = 0;
    /// Handles a click or Enter on the stage.
    virtual void handleStageClick(const Hit & /*what*/) {}
    /// Handles a digit from 1 to 9, which stands for a button.
    virtual void handleDigitKey(int /*number*/) {}
    virtual void undo() {}
    /// False if the panel is shown alone.
    [[nodiscard]] virtual bool usesSharedCanvas() const { return true; }
    /// Returns a widget that is shown instead of the stage, or nullptr. The exercise deletes it.
    [[nodiscard]] virtual QWidget *ownStageWidget() const { return nullptr; }
    virtual void setTheme(const Theme & /*theme*/) {}
    /// Returns the text of the button that leads back here, such as "Back to the question".
    [[nodiscard]] virtual QString backButtonText() const = 0;
    /// Jumps to the end of what moves on the stage.
    void endAnimation();

Q_SIGNALS:
    /// Emitted with the place within practice: "Questions · 3 of 8".
    void breadcrumbChanged(const QString &breadcrumb);
    /// Emitted with a scenario that is to be played on real servers.
    void watchRequested(const QString &scenario);
    void finished();

protected:
    using AnimationViewFunction = std::function<ClusterView(double fraction)>;

    [[nodiscard]] ClusterCanvas &canvas() const { return *m_canvas; }
    void showOnStage(const ClusterView &view);
    void setHeadline(const QString &title, const QString &detail, bool isViolation = false);
    /// Shows views from share 0 to 1 at an even pace, and then calls the function.
    void animate(AnimationViewFunction viewAt, int millis, std::function<void()> onEnd);
    [[nodiscard]] bool isAnimating() const { return m_onAnimationEnd != nullptr; }

private:
    ClusterCanvas *m_canvas;
    QVariantAnimation m_animation;
    AnimationViewFunction m_viewAtAnimationFraction;
    std::function<void()> m_onAnimationEnd;
};

} // namespace flotilla
