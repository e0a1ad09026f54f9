#pragma once

#include "explain/headline.h"
#include "model/view.h"
#include "picture/hit.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <memory>

namespace flotilla {

class ClusterCanvas;

/// Tells screen readers the headline, what is focused, and which servers and messages change.
class CanvasAnnouncer : public QObject {
    Q_OBJECT

public:
    explicit CanvasAnnouncer(ClusterCanvas *canvas);

    /// The picture shows another moment.
    void lookAt();
    /// What the focus is on has changed.
    void tellFocus();
    /// Lets a screen reader say these words.
    void announce(const QString &words);
    /// What was announced last.
    [[nodiscard]] const QString &words() const { return m_words; }
    /// Announces a headline once. isSettled: it is a step's, or time stands still. Of a state that
    /// is changing, only a new title counts, a few times a second at most.
    void tellHeadline(const Headline &headline, bool isSettled);

private:
    void tell();
    void tellServers(const ClusterView &now) const;
    void tellMessages(const ClusterView &now) const;

    ClusterCanvas *m_canvas;
    QTimer m_pause;                            ///< runs: something was told just now
    std::shared_ptr<const ClusterView> m_told; ///< the moment that was told last; null: none
    Hit m_focused;
    QString m_words;
    QString m_help; ///< on keys; announced when the first keyboard navigation begins
    std::string m_title; ///< of the last headline that was announced
    std::string m_detail;
    QDeadlineTimer m_nextHeadline;
};

} // namespace flotilla
