#include "app/bench/bench_figures.h"
#include "model/story/run_story.h"
#include "picture/pdf_pages.h"
#include "picture/slides/slide_painter.h"
#include "sim/pure_engine.h"

#include <QPainter>

#include <algorithm>
#include <limits>

namespace flotilla::bench {

namespace {

struct DeckCost {
    double millisPerPage = std::numeric_limits<double>::max();
    double kilobytes = 0;
};

/// Returns a run in which a client sends a command now and then, and a server crashes and restarts.
Result<Timeline> runForSlides()
{
    PureEngine engine(workload());
    engine.keepTimeline();
    if (const auto started = engine.start(); !started)
        return started.error();
    const NodeId server = Names::serverId(0);
    for (int round = 0; round < 100; ++round) {
        const Action actions[] = {
            act::Submit{Names::clientId(0), "put seat=" + std::to_string(round), std::nullopt},
            round % 2 == 0 ? Action(act::Crash{server}) : Action(act::Restart{{server}})};
        for (const Action &action : actions) {
            if (const auto ran = engine.run(engine.now() + Duration::millis(400)); !ran)
                return ran.error();
            if (const auto acted = engine.act(action); !acted)
                return acted.error();
        }
    }
    return engine.timeline();
}

/// Plans and draws `pageCount` pages of `timeline`, and keeps the lowest cost. They begin where the
/// logs fill their table, since a page with fewer entries is quicker to draw.
void measureDeck(const Timeline &timeline, std::size_t pageCount, DeckCost &cost)
{
    constexpr std::size_t kFirstStep = 200;
    const double before = fineCpuMillis();
    Deck deck{{{timeline}}};
    deck.from = timeline.story().step(kFirstStep).first().at;
    deck.to = timeline.story().step(kFirstStep + pageCount - 1).first().at;
    const std::vector<Slide> slides = slidesOf(deck);
    SlidePainter pages(deck, slides);
    const auto pdf = pdfOfPages({}, SlidePainter::kPageSize, static_cast<int>(slides.size()),
                                [&](QPainter &painter, int number) {
                                    pages.paint(painter, static_cast<std::size_t>(number));
                                    return true;
                                });
    cost.millisPerPage = std::min(cost.millisPerPage,
                                  (fineCpuMillis() - before) / static_cast<double>(slides.size()));
    cost.kilobytes = static_cast<double>(pdf.value_or(QByteArray()).size()) / 1000;
}

} // namespace

Result<Done> measureSlides(Figures &figures)
{
    const auto timeline = runForSlides();
    if (!timeline)
        return timeline.error();
    DeckCost few;
    DeckCost many;
    for (int round = 0; round < 3; ++round) {
        measureDeck(*timeline, 20, few);
        measureDeck(*timeline, 200, many);
    }
    using B = Figure::Bound;
    figures.push_back({QStringLiteral("slides: 20 pages, time per page"),
                       QStringLiteral("time per page of 20 slides"), few.millisPerPage, B::None, 0,
                       QStringLiteral("ms of CPU")});
    figures.push_back({QStringLiteral("slides: time per page, 200 pages / 20 pages"),
                       QStringLiteral("time per page of 200 slides / of 20"),
                       many.millisPerPage / few.millisPerPage, B::AtMost, 1.2,
                       QStringLiteral("ratio")});
    figures.push_back({QStringLiteral("slides: 20 pages, size"),
                       QStringLiteral("size of 20 slides"), few.kilobytes, B::AtMost, 500,
                       QStringLiteral("KB")});
    return Done{};
}

} // namespace flotilla::bench
