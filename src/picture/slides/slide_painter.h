#pragma once

#include "picture/slides/deck.h"
#include "picture/stage/stage_painter.h"

#include <QSize>
#include <QStringList>

#include <vector>

namespace flotilla {

/// Draws the pages of a deck. All pages share one size of type, one split between the circle and
/// the logs, and one legend, so that only the run changes from page to page.
class SlidePainter {
public:
    static constexpr QSize kPageSize{1280, 720}; ///< In pixels.

    /// Keeps a reference to `deck`. `slides` are its pages, and must not be empty.
    SlidePainter(const Deck &deck, const std::vector<Slide> &slides);

    /// Draws the page `number`, counted from 0.
    void paint(QPainter &painter, std::size_t number);
    [[nodiscard]] StageLayout layoutOf(std::size_t number) const;

private:
    struct Page {
        std::size_t branch = 0;
        ClusterView view;
        Headline headline;
        /// The first pages of the branches that continue from this page, counted from 1.
        QStringList otherEndings = {};
    };

    /// Returns the layout that has room for the servers and clients of every page.
    [[nodiscard]] StageLayout commonLayout(const Theme &theme) const;
    /// Returns the largest font size at which each title fits into one line, within limits.
    [[nodiscard]] qreal commonTitleSize() const;
    void paintFoot(QPainter &painter, std::size_t number) const;

    const Deck &m_deck;
    std::vector<Page> m_pages;
    StageOptions m_options;
    /// A cluster state with the most servers and the most clients that any page has.
    ClusterView m_fullestView;
    bool m_hasValues = false;
    PassingMarks m_legend;
    Theme m_theme;
    StageLayout m_layout;
    StagePainter m_stage{StagePainter::Medium::Vectors};
};

/// Writes `slides`, the pages of `deck`, as a PDF to the file `name`. There must be at least one
/// page. After a failure or a cancellation, an existing file is unchanged.
[[nodiscard]] Result<Done> writeSlides(const Deck &deck, const std::vector<Slide> &slides,
                                       const QString &name, const ExportProgress &goOn = {});

} // namespace flotilla
