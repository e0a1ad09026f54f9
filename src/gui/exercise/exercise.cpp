#include "gui/exercise/exercise.h"

#include "gui/canvas/cluster_canvas.h"

#include <memory>
#include <utility>

namespace flotilla {

Exercise::Exercise(ClusterCanvas *canvas) : m_canvas(canvas)
{
    m_animation.setStartValue(0.0);
    m_animation.setEndValue(1.0);
    connect(&m_animation, &QVariantAnimation::valueChanged, this, [this](const QVariant &fraction) {
        if (isAnimating())
            showOnStage(m_viewAtAnimationFraction(fraction.toDouble()));
    });
    connect(&m_animation, &QVariantAnimation::finished, this, &Exercise::endAnimation);
}

void Exercise::showOnStage(const ClusterView &view)
{
    m_canvas->setView(std::make_shared<const ClusterView>(view));
}

void Exercise::setHeadline(const QString &title, const QString &detail, bool isViolation)
{
    m_canvas->setHeadline({title.toStdString(), detail.toStdString(), isViolation});
}

void Exercise::animate(AnimationViewFunction viewAt, int millis, std::function<void()> onEnd)
{
    endAnimation();
    m_animation.setDuration(millis);
    m_viewAtAnimationFraction = std::move(viewAt);
    m_onAnimationEnd = std::move(onEnd);
    showOnStage(m_viewAtAnimationFraction(0));
    m_animation.start();
}

void Exercise::endAnimation()
{
    m_animation.stop();
    if (const auto onEnd = std::exchange(m_onAnimationEnd, nullptr))
        onEnd();
}

} // namespace flotilla
