#pragma once

#include "model/feed_line.h"
#include "session/snapshot.h"

#include <QAbstractListModel>
#include <QCache>
#include <QTimer>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace flotilla {

class FeedModel;

/// One row of the story list: a step with its caption, an event or a note below an unfolded step,
/// or a bookmark.
struct StoryRow {
    enum class Kind { Step, Election, Violation, Event, Note, Bookmark };

    Kind kind = Kind::Step;
    /// The number of the row's step, from 0. For a bookmark, the number of steps before it.
    std::size_t step = 0;
    Instant at = {};
    Term term = {};
    QString title = {};
    QString reason = {};
    NodeId who = {};          ///< For an event: the endpoint at which it happened.
    std::uint64_t seq = 0;    ///< For an event: its sequence number in the trace.
    QString fullTitle = {};   ///< For an event: its title, with the commands not shortened.
    std::uint64_t moment = 0; ///< For a bookmark: its moment.

    [[nodiscard]] bool isStep() const { return kind < Kind::Event; }
    bool operator==(const StoryRow &) const = default;
};

/// Lists the steps of a run's story, oldest first, with the bookmarks between them. The events of
/// an unfolded step are the rows after that step. Captions are built on demand and cached.
class StoryModel : public QAbstractListModel {
    Q_OBJECT

public:
    /// Creates the model. `events` supplies the event lines that an unfolded step shows.
    StoryModel(const FeedModel *events, QObject *parent);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] StoryRow at(int row) const;

    /// Lists the steps of the snapshot's run, up to the first `stepsToList`. The newest of them
    /// that the headline has reached becomes the current step. The text filter may hide steps,
    /// including the current one.
    void show(const Snapshot &snapshot, std::size_t stepsToList);
    void clear();
    /// Sets whether captions omit their reasons, which could give away the answer to a lesson's
    /// question.
    void setHidesReasons(bool hides);

    /// Returns the row of a bookmark that is at the shown time and follows the current step, or
    /// else the row of the current step. Returns -1 if neither is listed.
    [[nodiscard]] int currentRow() const;
    /// True if `row` belongs to a step after the current step, or is a bookmark after the shown
    /// time.
    [[nodiscard]] bool isInFuture(const StoryRow &row) const;
    /// True if `step` comes after the current step.
    [[nodiscard]] bool isInFuture(std::size_t step) const
    {
        return step >= m_stepCountThroughCurrent;
    }
    /// Returns the row of `step`, or -1 if the step is not listed.
    [[nodiscard]] int rowOf(std::size_t step) const;

    /// Returns the number of rows that a step is unfolded into; 0 if it is folded.
    [[nodiscard]] int unfoldedRowCount(std::size_t step) const;
    void setUnfolded(std::size_t step, bool isUnfolded);

    /// Lists only the steps and bookmarks whose captions contain `text`, ignoring case; "" lists
    /// all. A long story is searched in slices, so that the window stays responsive.
    void setText(const QString &text);
    [[nodiscard]] bool hasText() const { return !m_searchText.isEmpty(); }
    [[nodiscard]] bool isSearching() const
    {
        return hasText() && m_searchedStepCount < m_stepCount;
    }
    /// Returns the number of steps before filtering.
    [[nodiscard]] std::size_t told() const { return m_stepCount; }
    /// Returns the number of steps that have passed the text filter so far.
    [[nodiscard]] std::size_t listed() const
    {
        return hasText() ? m_matchingSteps.size() : m_stepCount;
    }

Q_SIGNALS:
    /// Emitted when the list may look different, for example because of a new current step, a
    /// changed caption or new search results.
    void changed();

private:
    [[nodiscard]] const StoryRow &captionRowOf(std::size_t step) const;
    /// Returns the step with this number. While time stands still, the current step is reduced to
    /// what is known at the shown moment; see stepAsKnownAt().
    [[nodiscard]] StoryStep stepAsShown(std::size_t number) const;
    [[nodiscard]] News newsOfStep(const StoryStep &step) const;
    [[nodiscard]] std::vector<StoryRow> eventRowsOf(std::size_t step) const;
    [[nodiscard]] QString fullCaptionOf(const StoryStep &step) const;
    [[nodiscard]] QVariant clipboardTextOf(const StoryRow &row) const;
    [[nodiscard]] bool matchesSearch(const StoryStep &step) const;
    /// Returns the number of rows that the listed steps before `step` and their unfolded events
    /// take up. Bookmark rows are not counted.
    [[nodiscard]] int rowsOfStepsBefore(std::size_t step) const;
    [[nodiscard]] int rowOfBookmark(qsizetype number) const;
    /// Inserts and removes bookmark rows to match m_allBookmarks, the listed steps and the text
    /// filter. Returns true if the rows have changed.
    bool updateBookmarkRows();
    bool refreshStep(std::size_t step);
    void setEventRows(std::size_t step, std::vector<StoryRow> events);
    void restartSearch(const QString &text);
    void continueSearch();

    const FeedModel *m_feedModel;
    Timeline m_timeline;
    /// A cache of consecutive moments of m_timeline, from the beginning of one chunk.
    mutable std::vector<Moment> m_decodedMoments;
    Telling m_captionOptions;
    News m_headlineNews;
    std::size_t m_stepCount = 0;
    /// The number of steps up to and including the current step.
    std::size_t m_stepCountThroughCurrent = 0;
    bool m_hidesReasons = false;
    /// The moment that the window shows while time stands still (see Snapshot::isStill()); empty
    /// while time runs.
    std::optional<std::uint64_t> m_pausedAtMoment;
    mutable QCache<std::size_t, StoryRow> m_captionCache{512};
    /// The numbers of the fact::FailedRetries steps whose caption was built without the number of
    /// retries, for example because the retries were still going on. show() refreshes such a step
    /// once the number is final.
    mutable std::set<std::size_t> m_stepsAwaitingRetryCount;
    /// The event rows of each unfolded step, keyed by step number. All of these steps are listed.
    std::map<std::size_t, std::vector<StoryRow>> m_eventRowsByStep;

    ShownBookmarks m_allBookmarks;
    ShownBookmarks m_listedBookmarks; ///< The bookmarks that have a row.
    BranchPoint m_shownPoint;         ///< The moment and time that the window shows.

    QString m_searchText;
    /// The numbers of the steps in which m_searchText has been found so far, in ascending order.
    std::vector<std::size_t> m_matchingSteps;
    std::size_t m_searchedStepCount = 0;
    QTimer m_searchTimer;
};

} // namespace flotilla
