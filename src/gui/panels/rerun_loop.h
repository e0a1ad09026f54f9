#pragma once

#include <utility>

#include "gui/base/background_job.h"
#include "sim/random/reruns.h"

#include <QEvent>
#include <QWidget>

#include <functional>

namespace flotilla {

/// Plays reruns for a view in the background, one batch after another. Hiding the view cancels the
/// running batch, and showing it continues the loop.
template <typename Results>
class RerunLoop : public QObject {
public:
    /// Plays one batch in another thread. It may outlive the view, so it must own its data.
    using Batch = std::function<Results(const Reruns::StopPredicate &)>;

    /// `nextBatch` returns an empty function if there is nothing to play. `take` gets the results
    /// of each batch that was not cancelled.
    RerunLoop(QWidget *view, std::function<Batch()> nextBatch,
              std::function<void(const Results &)> take)
        : m_view(view), m_nextBatch(std::move(nextBatch)), m_take(std::move(take))
    {
        view->installEventFilter(this);
    }

    /// Starts the next batch, unless the view is hidden or a batch is running.
    void resume()
    {
        const Batch batch = m_view->isVisible() && !m_job.isRunning() ? m_nextBatch() : Batch();
        if (!batch)
            return;
        m_job.start(
            [batch](const BackgroundJob::CancelFlag &isCancelled) {
                return batch([&isCancelled] { return isCancelled.load(); });
            },
            [this](const Results &results) {
                m_take(results);
                resume();
            });
    }
    void cancel() { m_job.cancel(); }

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::Show)
            resume();
        else if (event->type() == QEvent::Hide)
            cancel();
        return false;
    }

private:
    QWidget *m_view;
    std::function<Batch()> m_nextBatch;
    std::function<void(const Results &)> m_take;
    BackgroundJob m_job;
};

} // namespace flotilla
