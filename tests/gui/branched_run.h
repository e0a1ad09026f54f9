#pragma once

#include "core/hash.h"
#include "session/branch_course.h"
#include "session/watched.h"
#include "sim/run.h"

#include <QCoreApplication>

#include <random>

namespace flotilla::test {

/// A seeded run with branches, names and bookmarks, on simulated servers.
class BranchedRun {
public:
    /// Identifies each moment of a branch by all that has led to it.
    struct Past {
        Timeline timeline;
        std::vector<std::uint64_t> digests;

        explicit Past(const BranchCourse &course) : timeline(course.timeline)
        {
            std::uint64_t digest = 0;
            std::size_t actions = 0;
            timeline.forEach(0, timeline.end(), [&](const Moment &moment) {
                digest = hashOf(digest, moment.at.micros, moment.marks.bits(), moment.messageId);
                if (moment.marks.contains(Mark::Act))
                    digest = hashOf(digest, hashOf(actionText((*course.actions)[actions++].action,
                                                              timeline.names())));
                digests.push_back(digest);
            });
        }
        [[nodiscard]] bool has(const BranchPoint &point, std::uint64_t digest) const
        {
            const std::uint64_t next = point.moment + 1;
            return next <= timeline.end() && digests[point.moment] == digest
                   && point.at <= (next < timeline.end() ? timeline.moment(next).at
                                                         : timeline.frontier());
        }
    };
    struct Marked {
        QString caption;
        BranchPoint point;
        std::uint64_t digest = 0;
    };

    /// The branches are stored in `folder`, unless that is "".
    explicit BranchedRun(int seed, const QString &folder = {})
        : setup(clusterOf(seed % 2 == 0 ? 3 : 5, 1)), m_random(static_cast<unsigned>(seed))
    {
        setup.links = {}; // random delays
        setup.seed = static_cast<std::uint64_t>(seed);
        RunSource source = plainRun(setup);
        source.options.simulated = true;
        source.journalFolder = source.options.dataFolder = folder;
        Session &session = m_watched.session;
        session.open(source);
        play(30);
        for (int move = 0; move < 24; ++move) {
            const BranchFacts any = live().branches->all[m_random() % live().branches->all.size()];
            if (const auto kind = m_random() % 20; kind < 7)
                session.act(anyAction(move));
            else if (kind < 12)
                session.branchAt(anyPoint(), anyAction(move));
            else if (kind < 16)
                addBookmark(QStringLiteral("第 %1, \"so\" = 50 %").arg(move), anyPoint());
            else if (kind < 18)
                session.goToBranch(any.id);
            else if (kind < 19)
                session.nameBranch(any.id, QStringLiteral("Plan <%1>").arg(move));
            else
                session.undo();
            play(m_random() % 3 == 0 ? 0 : m_random() % 25);
        }
    }

    [[nodiscard]] const Snapshot &live() const
    {
        QCoreApplication::processEvents();
        return m_watched.last;
    }
    [[nodiscard]] Session &session() { return m_watched.session; }

    RunSetup setup;
    std::vector<RunBookmark> bookmarks;
    std::vector<Marked> marked; ///< The point of each bookmark, and all that has led to it.

private:
    void play(std::size_t events)
    {
        for (std::size_t i = 0; i < events; ++i)
            m_watched.session.step();
    }

    [[nodiscard]] Action anyAction(int move)
    {
        const ClusterView &view = *live().view;
        const ServerView &server = view.servers[m_random() % view.servers.size()];
        switch (m_random() % 10) {
        case 0:
        case 1:
            return server.up ? Action(act::Crash{server.id}) : act::Restart{{server.id}};
        case 2:
            return server.paused ? Action(act::Resume{server.id}) : act::Pause{server.id};
        case 3:
            return act::Isolate{server.id};
        case 4:
            return act::Heal{};
        case 5:
            return act::Disk{{server.id}, {std::pair(Duration::millis(8), Duration::millis(30))}};
        case 6:
            return act::Settle{};
        default:
            return act::Submit{Names::clientId(0),
                               "Book seat " + std::to_string(move) + " for Amira", std::nullopt};
        }
    }

    /// Returns a point of the current branch: right before an action, at a moment, or between two.
    [[nodiscard]] BranchPoint anyPoint()
    {
        const Timeline &timeline = live().timeline;
        if (const auto point = pointBefore(timeline, 1 + m_random() % 2);
            point && m_random() % 3 == 0)
            return *point;
        const std::uint64_t moment = timeline.end() - 1 - m_random() % (timeline.end() * 2 / 3 + 1);
        const Instant at = timeline.moment(moment).at;
        if (moment + 1 == timeline.end() || timeline.moment(moment + 1).marks.contains(Mark::Act)
            || m_random() % 2 == 0)
            return {moment, at};
        return {moment, at + Duration{(timeline.moment(moment + 1).at - at).micros / 2}};
    }

    void addBookmark(const QString &caption, const BranchPoint &wanted)
    {
        const BranchCourse course = courseOf(live(), live().branches->current);
        const std::size_t count = course.actions->size();
        RunPlace place = placeOf(course.timeline, count, wanted);
        place = std::min(place, lastPlaceWith(place.actions, *course.actions, course.end));
        bookmarks.push_back(
            {place.at, caption,
             ActionDigests(*course.actions, course.timeline.names()).anchorAt(place), false,
             Index{static_cast<std::uint32_t>(bookmarks.size() % 3)}});
        const BranchPoint point = pointOf(course.timeline, count, place);
        marked.push_back({caption, point, Past(course).digests[point.moment]});
    }

    std::mt19937 m_random;
    Watched m_watched;
};

} // namespace flotilla::test
