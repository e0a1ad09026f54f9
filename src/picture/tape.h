#pragma once

#include "model/durations.h"
#include "model/timeline.h"
#include "picture/theme.h"

#include <QRectF>
#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

class QPainter;

namespace flotilla {

/// What a tape shows of a run: its terms and what befell it. Gathered from a timeline as that grows,
/// so that a frame costs no more for a longer run than the marks that it draws.
class Tape {
public:
    /// A time range with one working leader, or without any. It lasts until the next one begins.
    struct Stretch {
        Instant from;
        Term term;                    ///< the leader's; 0 without one
        std::optional<NodeId> leader;
    };
    /// A moment that has a sign of its own.
    struct Sign {
        Instant at;
        std::uint64_t moment = 0;
        Marks marks;
        NodeId who;
        Term term;
    };

    /// Takes up what has been added since; a timeline of another run, or of another way that this one
    /// went, is taken up from its beginning.
    void takeUp(const Timeline &timeline);
    void clear() { *this = {}; }

    [[nodiscard]] bool isEmpty() const { return m_seen == 0; }
    [[nodiscard]] Instant begin() const { return m_begin; }
    [[nodiscard]] Instant end() const { return m_end; }
    /// Returns the earliest time that can be looked back at. It is after begin() if the run has outgrown
    /// the memory for its history.
    [[nodiscard]] Instant keptFrom() const { return m_keptFrom; }
    [[nodiscard]] bool isCut() const { return m_isCut; }
    [[nodiscard]] const std::vector<Stretch> &terms() const { return m_terms; }
    /// Returns the number of reigns that were taken up. It grows whenever terms() changes.
    [[nodiscard]] std::size_t reignCount() const { return m_reignCount; }
    [[nodiscard]] const std::vector<Sign> &signs() const { return m_signs; }
    /// Returns the places in signs() of all but plain commits, which are most of a long run.
    [[nodiscard]] const std::vector<std::size_t> &rareSigns() const { return m_rareSigns; }
    [[nodiscard]] const Names &names() const { return m_names; }
    [[nodiscard]] bool showsCrashes() const { return m_traits.showsCrashes; }
    /// True if the lengths of terms() are known.
    [[nodiscard]] bool hasLengths() const { return showsOutages(m_traits); }
    [[nodiscard]] bool marksFindings() const { return m_traits.marksFindings; }
    /// Returns the range that contains a time; nullptr before the run.
    [[nodiscard]] const Stretch *termAt(Instant at) const;
    /// Returns where one of terms() ends: at the next one, or at end().
    [[nodiscard]] Instant endOf(const Stretch &stretch) const
    {
        return &stretch == &m_terms.back() ? m_end : std::next(&stretch)->from;
    }

private:
    std::vector<Stretch> m_terms; ///< in order
    std::size_t m_reignCount = 0;
    std::vector<Sign> m_signs;    ///< in order
    std::vector<std::size_t> m_rareSigns;
    Names m_names;
    ServerTraits m_traits;
    Instant m_begin;
    Instant m_end;
    Instant m_keptFrom;
    bool m_isCut = false;     ///< there were events before m_keptFrom
    std::uint64_t m_seen = 0; ///< moments
};

/// Where a tape lies, and which stretch of the run it shows.
struct TapePlace {
    QRectF rect;
    Instant from;
    Instant to; ///< after from

    [[nodiscard]] qreal x(Instant at) const;
    [[nodiscard]] Instant at(qreal x) const;
    bool operator==(const TapePlace &) const = default;
};

struct TapeLook {
    Instant seen = {};   ///< what the window shows
    bool isPast = false; ///< what lies behind it is faint: it is still to come
    bool hasFocus = false;
    std::optional<Instant> pointed = {}; ///< under the mouse
    std::vector<Instant> partings = {};  ///< where the run has gone another way too
    std::vector<Instant> bookmarks = {};
};

/// The words for one of Tape::terms().
struct TapeLabel {
    std::size_t term = 0; ///< its place among them
    QString text;
    qreal left = 0;
    qreal width = 0;
    bool isAbove = false; ///< otherwise it is on the band

    bool operator==(const TapeLabel &) const = default;
};
[[nodiscard]] std::vector<TapeLabel> tapeLabels(const Tape &tape, const TapePlace &place,
                                                const TapeLook &look, const Theme &theme);

/// Says that the history begins later than the run, and when; "" if it is complete.
[[nodiscard]] QString historyWords(const Tape &tape);

/// How high a tape is.
[[nodiscard]] qreal tapeHeight(const Theme &theme);
/// exposed: the part that has to be painted; a null rectangle for all.
void paintTape(QPainter &painter, const Tape &tape, const TapePlace &place, const TapeLook &look,
               const Theme &theme, const QRectF &exposed = {});
/// The first sign of those that are drawn at a point; null: there is none.
[[nodiscard]] const Tape::Sign *tapeSignAt(const Tape &tape, const TapePlace &place, QPointF point,
                                           const Theme &theme);

} // namespace flotilla
