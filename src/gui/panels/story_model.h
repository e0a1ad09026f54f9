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

/// A step of the story with its caption, one of its events, or a bookmark.
struct StoryRow {
    enum class Kind { Step, Election, Violation, Event, Note, Bookmark };

    Kind kind = Kind::Step;
    std::size_t step = 0; ///< from 0
    Instant at = {};
    Term term = {};
    QString title = {};
    QString reason = {};
    NodeId who = {};          ///< of an event
    std::uint64_t seq = 0;    ///< likewise
    QString fullTitle = {};   ///< the title of an event, with its commands in full
    std::uint64_t moment = 0; ///< of a bookmark

    [[nodiscard]] bool isStep() const { return kind < Kind::Event; }
    bool operator==(const StoryRow &) const = default;
};

/// The steps of a run that have been told, oldest first. The events of an unfolded step are the rows
/// after it. A caption is made only when its row is asked for.
class StoryModel : public QAbstractListModel {
    Q_OBJECT

public:
    /// events: has the lines that a step unfolds into.
    StoryModel(const FeedModel *events, QObject *parent);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] StoryRow at(int row) const;

    /// Lists so many steps of a run. The last one that its headline has told is the current one.
    void show(const Snapshot &snapshot, std::size_t stepsToList);
    void clear();
    /// Leaves out the reasons, which could answer the question of a lesson.
    void setHidesReasons(bool hides);

    /// Returns the row of the bookmark that is shown, or else of the current step; -1 if it is not listed.
    [[nodiscard]] int currentRow() const;
    /// True if a row comes after the time that is shown.
    [[nodiscard]] bool isInFuture(const StoryRow &row) const;
    /// True if a step comes after the current one.
    [[nodiscard]] bool isInFuture(std::size_t step) const
    {
        return step >= m_stepCountThroughCurrent;
    }
    /// Returns the row of a step; -1 if it is not listed.
    [[nodiscard]] int rowOf(std::size_t step) const;

    /// Returns the number of rows that a step is unfolded into; 0 if it is folded.
    [[nodiscard]] int unfoldedRowCount(std::size_t step) const;
    void setUnfolded(std::size_t step, bool isUnfolded);

    /// Lists only the steps whose captions have this text, in any case; "" for all. A long story is
    /// searched between the frames.
    void setText(const QString &text);
    [[nodiscard]] bool hasText() const { return !m_searchText.isEmpty(); }
    [[nodiscard]] bool isSearching() const
    {
        return hasText() && m_searchedStepCount < m_stepCount;
    }
    [[nodiscard]] std::size_t told() const { return m_stepCount; }
    [[nodiscard]] std::size_t listed() const
    {
        return hasText() ? m_matchingSteps.size() : m_stepCount;
    }

Q_SIGNALS:
    /// Emitted when the current step, a caption or the counts have changed.
    void changed();

private:
    [[nodiscard]] const StoryRow &captionRowOf(std::size_t step) const;
    /// Returns a step; the current one only as far as it has come, while time stands still.
    [[nodiscard]] StoryStep stepAsShown(std::size_t number) const;
    [[nodiscard]] News newsOfStep(const StoryStep &step) const;
    [[nodiscard]] std::vector<StoryRow> eventRowsOf(std::size_t step) const;
    [[nodiscard]] QString fullCaptionOf(const StoryStep &step) const;
    [[nodiscard]] QVariant clipboardTextOf(const StoryRow &row) const;
    [[nodiscard]] bool matchesSearch(const StoryStep &step) const;
    /// Returns the number of rows of the steps before one, and of their events.
    [[nodiscard]] int rowsOfStepsBefore(std::size_t step) const;
    [[nodiscard]] int rowOfBookmark(qsizetype number) const;
    /// Returns true if the rows have changed.
    bool updateBookmarkRows();
    bool refreshStep(std::size_t step);
    void setEventRows(std::size_t step, std::vector<StoryRow> events);
    void restartSearch(const QString &text);
    void continueSearch();

    const FeedModel *m_feedModel;
    Timeline m_timeline;
    Telling m_captionOptions;
    News m_headlineNews; ///< of the headline
    std::size_t m_stepCount = 0;
    std::size_t m_stepCountThroughCurrent = 0; ///< steps up to the current one
    bool m_hidesReasons = false;
    std::optional<std::uint64_t> m_pausedAtMoment; ///< the moment that is shown; empty in Play
    mutable QCache<std::size_t, StoryRow> m_captionCache{512};
    /// The steps whose captions were made while their tries still went on, and so lack the count.
    mutable std::set<std::size_t> m_stepsAwaitingRetryCount;
    std::map<std::size_t, std::vector<StoryRow>>
        m_eventRowsByStep; ///< by step; all of them are listed

    ShownBookmarks m_allBookmarks;
    ShownBookmarks m_listedBookmarks; ///< those that have a row
    BranchPoint m_shownPoint;         ///< that is shown

    QString m_searchText;
    std::vector<std::size_t> m_matchingSteps; ///< ascending
    std::size_t m_searchedStepCount = 0;
    QTimer m_searchTimer;
};

} // namespace flotilla
