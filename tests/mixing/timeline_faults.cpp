#include "mixing/timeline_faults.h"

#include "explain/why/why.h"
#include "model/committed.h"
#include "picture/cluster_painter.h"
#include "picture/diagram/diagram.h"
#include "picture/diagram/mermaid.h"
#include "picture/stage/stage_layout.h"
#include "picture/stage/stage_painter.h"
#include "sim/random/adversary.h"

#include <QImage>

namespace flotilla::mixing {

namespace {

void draw(const Timeline &timeline, std::uint64_t moment, const ClusterView &view,
          std::int64_t part)
{
    static const Theme theme = Theme::light();
    static QImage image(480, 300, QImage::Format_RGB32);
    QPainter painter(&image);
    if (part == 0) {
        StageContent content;
        content.marks.showsIndexes = true;
        StagePainter().paint(painter, view, theme, stageLayoutOf(view, image.rect(), theme),
                             content);
    } else if (part == 1) {
        const Diagram diagram = DiagramMaker().make({timeline, moment, view.now, moment % 2 == 0},
                                                    image.rect(), 11, theme);
        paintDiagram(painter, diagram, view, theme, {});
        (void)mermaidOf(timeline, diagram.visibleMoments().first, diagram.visibleMoments().second);
    } else {
        paintMoving(painter, view, view.now, theme, circleAloneIn(view, image.rect(), theme));
    }
}

bool haveSameEntries(const Log &a, const Log &b)
{
    return a.firstIndex() == b.firstIndex() && a.lastIndex() == b.lastIndex()
           && a.slice(a.firstIndex(), a.count()) == b.slice(b.firstIndex(), b.count());
}

} // namespace

void lookAt(const Timeline &timeline, std::uint64_t seed)
{
    explore::Dice dice(seed + timeline.end());
    const auto below = [&](std::size_t count) {
        return static_cast<std::size_t>(dice.between(0, static_cast<std::int64_t>(count) - 1));
    };
    (void)timeline.at(std::uint64_t{0});
    (void)timeline.ledger(timeline.end() - 1);
    const std::uint64_t moment = below(timeline.end());
    const ClusterView view = timeline.at(moment);
    const ServerView &server = view.servers[below(view.servers.size())];
    std::vector<WhySubject> subjects{why::Standing{server.id}, why::CurrentTerm{server.id},
                                     why::Commit{server.id, server.status.commitIndex}};
    if (!view.clients.empty())
        subjects.emplace_back(why::Client{view.clients[below(view.clients.size())].id});
    if (!view.inFlight.empty())
        subjects.emplace_back(why::Letter{view.inFlight[below(view.inFlight.size())].id});
    (void)explain(timeline, moment, subjects[below(subjects.size())]);
    draw(timeline, moment, view, dice.between(0, 2));
}

std::string viewsThatDiffer(const Timeline &timeline,
                            const std::vector<std::pair<std::uint64_t, ClusterView>> &views)
{
    Index highestCommit;
    for (const auto &[moment, view] : views) {
        ClusterView shown = timeline.at(moment);
        shown.now = view.now;
        const std::string when = " at " + std::to_string(view.now.micros) + "us";
        for (const ServerView &server : view.servers)
            if (const ServerView &other = *shown.server(server.id);
                other != server || !haveSameEntries(other.log, server.log))
                return "it shows another state of " + server.name + when;
        if (shown != view)
            return "it shows other messages, clients or links" + when;
        for (const ServerView &server : view.servers)
            highestCommit = std::max(highestCommit, server.status.commitIndex);
        if (lastCommitted(shown) < highestCommit)
            return "it has forgotten a commit" + when;
    }
    return {};
}

std::string logsThatDiffer(const Timeline &timeline, const ClusterView &end)
{
    const ClusterView shown = timeline.at(timeline.end() - 1);
    for (const ServerView &server : end.servers)
        if (const ServerView &other = *shown.server(server.id);
            other.log != server.log || other.members != server.members || other.disk != server.disk)
            return "it ends with another log or disk of " + server.name;
    return {};
}

} // namespace flotilla::mixing
