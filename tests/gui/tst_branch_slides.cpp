#include "core/hash.h"
#include "gui/files/run_deck.h"
#include "picture/slide_referee.h"
#include "session/branch_course.h"
#include "session/watched.h"
#include "sim/run.h"

#include <QTest>

#include <map>
#include <random>
#include <set>

using namespace flotilla;
using namespace flotilla::test;

/// The slides of seeded runs with branches and bookmarks. FLOTILLA_RUNS asks for more runs.
class TestBranchSlides : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachStepAndBookmarkHasOnePage_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(100, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
             ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void eachStepAndBookmarkHasOnePage()
    {
        QFETCH(int, seed);
        generateRun(seed);
        const std::vector<int> ids = toldBranchesOf(live(), m_bookmarks);
        checkChoiceOfBranches(ids);
        const Deck deck{deckBranchesOf(live(), m_bookmarks)};
        const std::vector<Slide> slides = slidesOf(deck);
        QVERIFY(slides.size() <= Deck::kMostPages);
        QVERIFY(std::ranges::is_sorted(slides, {}, &Slide::branch));
        std::vector<Past> pasts;
        for (std::size_t branch = 0; branch < ids.size(); ++branch) {
            const BranchCourse course = courseOf(live(), ids[branch]);
            pasts.emplace_back(course);
            SlideReferee referee(deck, branch, m_setup, *course.actions);
            QCOMPARE(referee.faultIn(slides), QString());
        }
        checkSteps(pasts, slides);
        checkBookmarks(pasts, slides);
        checkPartings(pasts, slides);
        m_pageCount += static_cast<int>(slides.size());
        m_leftOutCount += static_cast<int>(live().branches->all.size() - ids.size());
    }

    void cleanupTestCase() const
    {
        qInfo("%d pages, %d partings, %d bookmarks, %d branches left out", m_pageCount,
              m_partingCount, m_bookmarkCount, m_leftOutCount);
    }

private:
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

    [[nodiscard]] const Snapshot &live() const
    {
        QCoreApplication::processEvents();
        return m_watched->last;
    }

    void generateRun(int seed)
    {
        m_random.seed(static_cast<unsigned>(seed));
        m_bookmarks.clear();
        m_marked.clear();
        m_setup = clusterOf(seed % 2 == 0 ? 3 : 5, 1);
        m_setup.links = {}; // random delays
        m_setup.seed = static_cast<std::uint64_t>(seed);
        RunSource source = plainRun(m_setup);
        source.options.simulated = true;
        m_watched = std::make_unique<Watched>();
        Session &session = m_watched->session;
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

    void play(std::size_t events)
    {
        for (std::size_t i = 0; i < events; ++i)
            m_watched->session.step();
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
        m_bookmarks.push_back(
            {place.at, caption,
             ActionDigests(*course.actions, course.timeline.names()).anchorAt(place)});
        const BranchPoint point = pointOf(course.timeline, count, place);
        m_marked.push_back({caption, point, Past(course).digests[point.moment]});
    }

    void checkChoiceOfBranches(const std::vector<int> &ids) const
    {
        const Branches &branches = *live().branches;
        std::set<int> expected;
        for (const BranchFacts *way = branches.find(branches.current); way != nullptr;
             way = branches.find(way->parent))
            expected.insert(way->id);
        for (const BranchFacts &branch : branches.all) {
            if (branch.parent == 0)
                continue;
            const Past own(courseOf(live(), branch.id));
            const Past parent(courseOf(live(), branch.parent));
            const auto isOwn = [&](const Marked &one) {
                return own.has(one.point, one.digest) && !parent.has(one.point, one.digest);
            };
            if (!branch.name.isEmpty() || std::ranges::any_of(m_marked, isOwn))
                expected.insert(branch.id);
            if (const auto place = std::ranges::find(ids, branch.id); place != ids.end())
                QVERIFY(std::find(place, ids.end(), branch.parent) == ids.end());
        }
        QCOMPARE(std::set(ids.begin(), ids.end()), expected);
        QCOMPARE(ids.size(), expected.size());
    }

    static void checkSteps(const std::vector<Past> &pasts, const std::vector<Slide> &slides)
    {
        using Key = std::pair<std::size_t, std::uint64_t>;
        const auto keyOf = [](const Past &past, std::size_t number) {
            return Key(number, past.digests[past.timeline.story().step(number).last().moment]);
        };
        std::set<Key> told;
        std::map<std::size_t, std::size_t> nextStep;
        std::map<std::size_t, std::uint64_t> partingMoment;
        for (const Slide &slide : slides) {
            if (std::holds_alternative<PartingSlide>(slide.subject))
                partingMoment[slide.branch] = slide.point.moment;
            if (const auto *step = std::get_if<StepSlide>(&slide.subject)) {
                QVERIFY(told.insert(keyOf(pasts[slide.branch], step->number)).second);
                QVERIFY(std::exchange(nextStep[slide.branch], step->number + 1) <= step->number);
            }
        }
        for (std::size_t branch = 0; branch < pasts.size(); ++branch) {
            const RunStory &story = pasts[branch].timeline.story();
            // The parting can cut a step short. The page of the parting shows what is left of it.
            const std::size_t cut = branch > 0 ? story.stepsUpTo(partingMoment[branch]) : 0;
            for (std::size_t number = cut; number < story.stepCount(); ++number)
                QVERIFY(told.contains(keyOf(pasts[branch], number)));
            if (cut > 0 && story.step(cut - 1).last().moment > partingMoment[branch])
                QVERIFY(told.contains(keyOf(pasts[branch], cut - 1)));
        }
    }

    void checkBookmarks(const std::vector<Past> &pasts, const std::vector<Slide> &slides)
    {
        for (const Marked &marked : m_marked) {
            const auto isIts = [&](const Slide &slide) {
                const auto *bookmark = std::get_if<BookmarkSlide>(&slide.subject);
                return bookmark != nullptr && bookmark->caption == marked.caption;
            };
            const auto first = std::ranges::find_if(
                pasts, [&](const Past &past) { return past.has(marked.point, marked.digest); });
            QCOMPARE(std::ranges::count_if(slides, isIts), first != pasts.end() ? 1 : 0);
            if (first == pasts.end())
                continue;
            const Slide &slide = *std::ranges::find_if(slides, isIts);
            // A dropped message is recorded with the next event, so a bookmark can gain its moment.
            QCOMPARE(slide.point.at, marked.point.at);
            QVERIFY(slide.point.moment >= marked.point.moment);
            for (std::uint64_t later = slide.point.moment; later > marked.point.moment; --later)
                QVERIFY(first->timeline.moment(later).marks == Marks(Mark::Loss));
            QCOMPARE(slide.branch, static_cast<std::size_t>(first - pasts.begin()));
            ++m_bookmarkCount;
        }
    }

    /// A later branch begins with a state that an earlier one has, and names a page of its past.
    void checkPartings(const std::vector<Past> &pasts, const std::vector<Slide> &slides)
    {
        for (std::size_t page = 0; page < slides.size(); ++page) {
            const Slide &slide = slides[page];
            const auto *parting = std::get_if<PartingSlide>(&slide.subject);
            const bool isFirst = page == 0 || slides[page - 1].branch != slide.branch;
            QCOMPARE(parting != nullptr, isFirst && slide.branch > 0);
            if (parting == nullptr)
                continue;
            ++m_partingCount;
            const Past &own = pasts[slide.branch];
            const auto earlier = std::span(pasts).first(slide.branch);
            QVERIFY(std::ranges::any_of(earlier, [&](const Past &past) {
                return past.has(slide.point, own.digests[slide.point.moment]);
            }));
            QVERIFY(parting->fromPage <= page);
            if (parting->fromPage == 0) {
                QVERIFY(own.timeline.story().stepsUpTo(slide.point.moment) <= 1);
                continue;
            }
            const Slide &from = slides[parting->fromPage - 1];
            const Past &theirs = pasts[from.branch];
            const auto *step = std::get_if<StepSlide>(&from.subject);
            const std::uint64_t moment =
                step ? theirs.timeline.story().step(step->number).last().moment : from.point.moment;
            QVERIFY(moment <= slide.point.moment && theirs.digests[moment] == own.digests[moment]);
            QVERIFY(own.timeline.story().stepsUpTo(slide.point.moment)
                    <= own.timeline.story().stepsUpTo(moment) + 1);
        }
    }

    std::mt19937 m_random;
    RunSetup m_setup;
    std::unique_ptr<Watched> m_watched;
    std::vector<RunBookmark> m_bookmarks;
    std::vector<Marked> m_marked;
    int m_pageCount = 0;
    int m_partingCount = 0;
    int m_bookmarkCount = 0;
    int m_leftOutCount = 0;
};

QTEST_GUILESS_MAIN(TestBranchSlides)
#include "tst_branch_slides.moc"
