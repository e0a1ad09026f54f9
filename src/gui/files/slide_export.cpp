#include "gui/files/slide_export.h"

#include "gui/base/words.h"
#include "gui/files/file_commands.h"
#include "gui/files/run_deck.h"
#include "gui/input/commands.h"
#include "gui/time/bookmarks.h"
#include "gui/time/branch_words.h"
#include "gui/time/tape_view.h"
#include "picture/slides/slide_painter.h"

#include <algorithm>
#include <utility>

namespace flotilla {

SlideExport::SlideExport(const Parts &parts, std::function<Deck()> emptyDeck, QObject *parent)
    : QObject(parent), m_parts(parts), m_emptyDeck(std::move(emptyDeck))
{
    parts.commands->when(CommandId::ExportSlides, this,
                         [this] { exportRange({}, Instant::never()); });
}

Snapshot SlideExport::liveRun() const
{
    Snapshot live = m_parts.session->live();
    live.branches = m_parts.session->shown().branches;
    return live;
}

void SlideExport::exportRange(Instant from, Instant to)
{
    const Snapshot live = liveRun();
    if (!live.view || !live.branches || live.timeline.isEmpty())
        return;
    Deck deck = m_emptyDeck();
    deck.branches = deckBranchesOf(live, m_parts.bookmarks->all());
    deck.from = from;
    deck.to = to;
    std::vector<Slide> slides = slidesOf(deck);
    if (slides.empty() && to.isNever())
        return m_parts.notice->tell(
            MessageBar::Tone::Note,
            tr("There are no slides yet, since nothing has happened. Play the run first."));
    if (slides.empty() || slides.size() > Deck::kMostPages) {
        const QString problem =
            to.isNever() ? tr("This run needs more than %1 slides.").arg(Deck::kMostPages)
            : slides.empty()
                ? tr("The visible range has no step and no bookmark.")
                : tr("The visible range needs more than %1 slides.").arg(Deck::kMostPages);
        return m_parts.notice->tell(
            MessageBar::Tone::Offer,
            problem + u' ' + tr("Turn the mouse wheel on the timeline to zoom to a part."),
            tr("Export the visible range"), [this] {
                const TapePlace visible = m_parts.timeline->place();
                exportRange(visible.from, visible.to);
            });
    }
    m_parts.files->exportFile(
        tr("Export slides"), tr("PDF, one page per step (*.pdf)"), QStringLiteral("pdf"),
        [deck = std::move(deck), slides = std::move(slides)](const QString &name,
                                                             const ExportProgress &goOn) {
            return writeSlides(deck, slides, name, goOn);
        },
        omissionWords());
}

QString SlideExport::omissionWords() const
{
    constexpr qsizetype kMostNamed = 3;
    const Snapshot live = liveRun();
    const std::vector<int> told = toldBranchesOf(live, m_parts.bookmarks->all());
    QStringList names;
    for (const BranchFacts &branch : live.branches->all)
        if (std::ranges::count(told, branch.id) == 0)
            names << QStringLiteral("“%1”").arg(briefBranchTitle(branch));
    if (names.size() > kMostNamed)
        names = names.first(kMostNamed) << tr("and %1 more").arg(names.size() - kMostNamed);
    QStringList words{unplayedScriptWords(live)};
    if (!names.isEmpty())
        words << tr("It lacks the branches that have no name and no bookmark: %1.")
                     .arg(names.join(u", "));
    return words.join(u' ').trimmed();
}

} // namespace flotilla
