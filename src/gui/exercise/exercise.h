#pragma once

#include "picture/hit.h"

#include <QVariantAnimation>
#include <QWidget>

#include <functional>

namespace flotilla {

class ClusterCanvas;

/// The base class of the panels in the PracticeRoom, such as a quiz or a puzzle. An exercise may
/// also have a stage (a drawing of the cluster) beside it, and controls what that stage shows.
class Exercise : public QWidget {
    Q_OBJECT

public:
    explicit Exercise(ClusterCanvas *canvas);

    /// Starts the exercise. Call it after connecting the exercise's signals.
    virtual void begin() = 0;
    /// Handles a click, or the Enter key, on an item of the canvas passed to the constructor.
    virtual void handleStageClick(const Hit & /*what*/) {}
    /// Handles a digit key from 1 to 9, which is a shortcut for an answer button, a server or an
    /// entry.
    virtual void handleDigitKey(int /*number*/) {}
    virtual void undo() {}
    /// True if the exercise draws on the shared canvas, which is the canvas passed to the
    /// constructor. If false, the PracticeRoom hides that canvas.
    [[nodiscard]] virtual bool usesSharedCanvas() const { return true; }
    /// Returns a widget to show instead of the shared canvas, or nullptr. The exercise owns the
    /// widget.
    [[nodiscard]] virtual QWidget *ownStageWidget() const { return nullptr; }
    virtual void setTheme(const Theme & /*theme*/) {}
    /// Returns the text of a button that returns to this exercise, such as "Back to the question".
    [[nodiscard]] virtual QString backButtonText() const = 0;
    /// Stops the running animation, if any, and calls its `onEnd` function.
    void endAnimation();

Q_SIGNALS:
    /// Emitted with the new breadcrumb text, such as "Questions · 3 of 8".
    void breadcrumbChanged(const QString &breadcrumb);
    /// Emitted when the user wants to watch `scenario` play as a run.
    void watchRequested(const QString &scenario);
    void finished();

protected:
    using AnimationViewFunction = std::function<ClusterView(double fraction)>;

    [[nodiscard]] ClusterCanvas &canvas() const { return *m_canvas; }
    void showOnStage(const ClusterView &view);
    void setHeadline(const QString &title, const QString &detail, bool isViolation = false);
    /// Animates the stage for `millis` milliseconds, and then calls `onEnd`, which must not be
    /// empty. Each frame shows the view that `viewAt` returns for the elapsed fraction, from 0 to
    /// 1.
    void animate(AnimationViewFunction viewAt, int millis, std::function<void()> onEnd);
    [[nodiscard]] bool isAnimating() const { return m_onAnimationEnd != nullptr; }

private:
    ClusterCanvas *m_canvas;
    QVariantAnimation m_animation;
    AnimationViewFunction m_viewAtAnimationFraction;
    std::function<void()> m_onAnimationEnd;
};

} // namespace flotilla
