#pragma once

#include "explain/headline.h"
#include "gui/selection.h"
#include "session/snapshot.h"

#include <QObject>

#include <optional>
#include <string>

namespace flotilla {

class ClusterCanvas;

/// Gives the stage its headline and its argument: the news or the state of the run, the question of a lesson,
/// and the majority of what is pointed at or explained.
class Narrator : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
    Narrator(Selection *selection, ClusterCanvas *canvas);

    /// whyUnreachable: why Raft cannot reach the run's start, which a violation is then blamed on.
    void show(const Snapshot &snapshot, const std::optional<std::string> &whyUnreachable = {});
    /// Sets a question that the headline must not give away; "" for none.
    void setQuestion(const QString &question);

private:
    void tell();
    void updatePointed();

    Selection *m_selection;
    ClusterCanvas *m_canvas;
    Timeline m_timeline;
    std::shared_ptr<const ClusterView> m_view;
    std::uint64_t m_moment = 0;
    Headline m_headline; ///< of the run
    QString m_question;
    Hit m_pointed;
    Term m_pointedTerm; ///< of that leader or committed entry; 0 if it is none
    Argument m_ofPointed;
};

} // namespace flotilla
