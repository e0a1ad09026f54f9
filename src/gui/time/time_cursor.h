#pragma once

#include "explain/telling/step_clock.h"
#include "gui/time/lesson_course.h"
#include "gui/time/step_trail.h"
#include "session/snapshot.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <QVariantAnimation>

#include <cstdint>
#include <memory>
#include <optional>

namespace flotilla {

/// What instant the window shows: the present, or one that has passed.
///
/// The past is read from the run's timeline; no server is asked and none goes on. What was recorded can
/// be played again up to the present, at the speed that is set.
class TimeCursor : public QObject {
    Q_OBJECT

public:
    explicit TimeCursor(QObject *parent = nullptr);

    /// Another run has begun: its present is shown.
    void beginRun();
    /// Likewise for another branch of the same run, and after an Undo.
    void beginBranch();
    /// To be called when the user begins a Step, in the history or live.
    void noteStepStart();
    /// The last that is known of the run.
    void setPresent(const Snapshot &present);
    /// Step and Step back stop at these.
    void setBookmarks(const ShownBookmarks &bookmarks) { m_bookmarks = bookmarks; }

    [[nodiscard]] bool isPast() const { return m_past.has_value(); }
    /// What is shown: right after a moment, or on the way to the next.
    [[nodiscard]] Instant instant() const;
    [[nodiscard]] std::uint64_t moment() const;
    [[nodiscard]] bool isPlaying() const { return m_timer.isActive(); }
    [[nodiscard]] StoryPlace place() const;
    /// Returns the place to which playTo() is under way, if it is.
    [[nodiscard]] std::optional<StoryPlace> destination() const;

    /// The present, with all that a view of that instant tells in place of what is so now.
    [[nodiscard]] Snapshot asSeen(const Snapshot &present) const;

public Q_SLOTS:
    /// At or after the present's: the present.
    void lookAt(flotilla::Instant instant);
    void lookAtMoment(quint64 number);
    /// Shows the end of a step of the story, with its caption. number: from 0.
    void lookAtStep(quint64 number);
    /// The moment that an event of the trace belongs to.
    void lookAtEvent(flotilla::Instant at, quint64 seq);
    /// Moves quickly to a moment, or later than that to a time, so that the way there is seen.
    void glideTo(quint64 moment, flotilla::Instant at);
    void toBeginning();
    void toPresent();
    /// Plays what was recorded, up to a violation or a lesson's next page; at its end the present is shown.
    void play();
    void pause();
    /// Plays to the end of the next step of the story. A call meanwhile finishes it at once.
    void playStep();
    /// Shows the end of the step before, or the start of a Step since then.
    void toPreviousStep();

public:
    /// Shows a point of the history with this headline, unless it is the present.
    void lookAtPoint(const BranchPoint &point, const News &news);
    /// Shows a point of the history, or the present if it is that.
    void showPoint(const BranchPoint &point);
    /// Stops playing, and shows `place` as a part of the history, even if it is the present.
    void lookAtPlace(const StoryPlace &place);
    /// Plays up to `place` as playStep() does, but without a stop on the way and never beyond it.
    void playTo(const StoryPlace &place);
    /// One step back to a moment with one of these marks, or any. False: there is none.
    bool stepBack(std::optional<Marks> marks = std::nullopt);
    /// The same forth; false: there is none in what was recorded, and the present is shown.
    bool stepForth(std::optional<Marks> marks = std::nullopt);
    /// To a moment at which something happened at that endpoint.
    bool stepBackTo(NodeId who);
    bool stepForthTo(NodeId who);

Q_SIGNALS:
    /// Another instant is shown; it has begun or ended being played.
    void moved();
    /// Playing has come to the present.
    void arrived();
    /// Emitted when the rest of a step lies beyond the present.
    void stepReachedPresent();

private:
    struct Past {
        Moment moment;
        Instant at; ///< from the moment's on, before the next one's
        std::shared_ptr<const ClusterView> view;
        News news;
    };

    /// news: in place of those of the story.
    void show(std::uint64_t number, Instant at, News news = {});
    void jumpTo(StoryPlace place, News news = {});
    /// Shows a moment with the text that the clock has.
    void showAsTold(std::uint64_t number, Instant at);
    void land();
    void setOut();
    void reachPage(std::size_t page);
    [[nodiscard]] std::optional<StoryPlace> comingViolation() const;
    void stopAt(StoryPlace violation);
    void advance();
    void advanceInSteps(double seconds);
    void aim(double pace);
    void showEvent(std::uint64_t number);
    [[nodiscard]] bool playsSteps() const;

    Timeline m_timeline;
    Instant m_now; ///< of the present
    double m_speed = 0.02;
    bool m_follows = false;
    bool m_isStepping = false;
    bool m_isChoosing = false; ///< as of Snapshot
    bool m_hasViolations = false;
    Telling m_how;
    News m_firstNews; ///< that the run began with
    std::size_t m_stepsOfPresent = 0; ///< that it has told
    bool m_isPresentInFastForward = false;
    LessonCourse m_course;
    StepTrail m_trail;
    ShownBookmarks m_bookmarks;
    bool m_aimsAtBookmark = false;
    std::optional<StoryPlace> m_destination; ///< The argument of playTo(), until the next jump.
    std::optional<std::size_t> m_headsFor; ///< as of Snapshot
    QString m_traceFile;
    bool m_isRecording = false; ///< of a program in real time: messages take no time to speak of
    std::optional<Past> m_past; ///< none: the present is shown
    QTimer m_timer;             ///< of the frames while it plays
    QElapsedTimer m_wall;
    QElapsedTimer m_sinceShown;
    StepClock m_clock;
    QVariantAnimation m_glide;
    std::optional<std::pair<std::uint64_t, Instant>> m_glideEnd; ///< empty while it does not glide
};

} // namespace flotilla
