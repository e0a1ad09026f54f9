#pragma once

#include "explain/news.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace flotilla {

/// Decides which news the headline tells, and how long the clock has to wait for its reader. The owner
/// hands in the wall-clock time, in seconds.
///
/// News that come too early wait for the sentence before them. Of several, the last important one stays.
class Narration {
public:
    /// The run's time per wall-clock time at the automatic speed, while nothing has to be read.
    static constexpr double kSpeed = 1.0 / 70;

    /// Returns what to tell. Without a title, that is the state.
    [[nodiscard]] const News &current() const { return m_current; }
    /// Returns the seconds until the sentence has been read.
    [[nodiscard]] double secondsLeft() const { return std::max(0.0, m_needed - m_shown); }
    /// True if other news wait, so that the stage is ahead of the headline.
    [[nodiscard]] bool isBehind() const { return m_waiting.has_value(); }

    /// Tells this at once, and goes on behind a moment. isRead: the next news need not wait for it.
    void restartAt(std::uint64_t moment, News news = {}, bool isRead = true);
    /// Takes the news of the moments up to this one.
    void follow(const Timeline &timeline, std::uint64_t moment);
    /// Shows the news that wait, if there are any.
    void skipReading();
    /// isIdle: nothing worth watching is on its way, so the state may return soon.
    void pass(double seconds, bool isIdle);
    /// Plays a recorded run for so long at the automatic speed. Returns the time that it reaches, at most `end`.
    [[nodiscard]] Instant replay(const Timeline &timeline, Instant now, Instant end,
                                 double seconds);

private:
    void hear(News news);
    void begin(News news, double seconds);

    News m_current;
    double m_shown = 0; ///< for so long
    double m_needed = 0;
    std::optional<News> m_waiting;
    std::uint64_t m_heard = 0; ///< the last moment that was taken
    std::uint64_t m_ahead =
        0; ///< of replay(): the next moment with news, or the last one looked at
    std::map<News::Kind, int> m_timesTold;
    std::set<std::pair<News::Kind, NodeId>> m_repeated; ///< told since the run last made progress
};

} // namespace flotilla
