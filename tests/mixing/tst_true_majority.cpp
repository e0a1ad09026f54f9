#include "core/hash.h"
#include "explain/telling/news.h"
#include "mixing/scenario_writer.h"
#include "model/story/run_story.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

using namespace flotilla;
using namespace flotilla::mixing;

namespace {

/// The faults of a run, beyond crashes, pauses and cuts in both directions.
enum class Extra { None, OneWayCuts, Members, Both, Delays };

/// Writes a run with random faults, repairs and changes of members, one move at a time.
class OutageWriter {
public:
    OutageWriter(std::uint64_t seed, Extra extra) : m_seed(seed), m_extra(extra)
    {
        m_servers = 3 + below(3);
        std::string cluster =
            "cluster " + std::to_string(m_servers) + " seed=" + std::to_string(seed);
        if (changesMembers() && m_servers > 3 && below(2) == 0)
            cluster += " voters=S1,S2,S3";
        for (const char *option :
             {" preVote=on", " checkQuorum=on", " quietWhenRemoved=on", " membership=single"})
            cluster += below(4) == 0 ? option : "";
        m_writer.add(cluster);
        m_writer.add("client C1 retry=all");
        m_writer.start();
        m_writer.add("run 600ms");
    }

    [[nodiscard]] const ScenarioWriter &writer() const { return m_writer; }

    /// Lets some time pass, and tries one action. Returns false if the action is refused.
    bool move()
    {
        constexpr std::array kPauses{0, 3, 12, 30, 100, 400, 1200};
        m_writer.add("run " + std::to_string(kPauses.at(below(kPauses.size()))) + "ms");
        return m_writer.add(action());
    }

private:
    [[nodiscard]] bool changesMembers() const
    {
        return m_extra == Extra::Members || m_extra == Extra::Both;
    }
    [[nodiscard]] std::size_t below(std::size_t limit) { return hashOf(m_seed, m_draws++) % limit; }
    [[nodiscard]] std::string nameOf(std::size_t place) const
    {
        return "S" + std::to_string(1 + (place % m_servers));
    }
    [[nodiscard]] std::string server() { return nameOf(below(m_servers)); }

    /// Returns the names of some servers, and of the others.
    [[nodiscard]] std::array<std::string, 2> sides(const char *separator)
    {
        const std::size_t first = below(m_servers);
        std::array names{nameOf(first), nameOf(first + 1)};
        for (std::size_t offset = 2; offset < m_servers; ++offset)
            names.at(below(3) / 2) += separator + nameOf(first + offset);
        return names;
    }

    [[nodiscard]] std::string link(const char *state)
    {
        const std::size_t first = below(m_servers);
        const std::string from = nameOf(first);
        const std::string to = nameOf(first + 1 + below(m_servers - 1));
        const bool isOneWay =
            (m_extra == Extra::OneWayCuts || m_extra == Extra::Both) && below(3) > 0;
        return "link " + from + ' ' + to + ' ' + state + (isOneWay ? " oneway" : "");
    }

    [[nodiscard]] std::string action()
    {
        constexpr std::array kDelays{"net delay=200ms",
                                     "net delay=5ms..15ms",
                                     "net delay=35ms",
                                     "net delay=20ms..70ms",
                                     "net S1 S2 delay=100ms..400ms",
                                     "disk S3 delay=400ms blocking=on",
                                     "disk delay=400ms",
                                     "disk delay=20ms blocking=on"};
        if (m_extra == Extra::Delays && below(5) == 0)
            return kDelays.at(below(kDelays.size()));
        const std::size_t choice = below(changesMembers() ? 26 : 18);
        if (choice < 4)
            return "crash " + server();
        if (choice < 9)
            return "restart " + server();
        if (choice < 12)
            return link("down");
        if (choice < 14)
            return choice == 12 ? link("up") : "heal";
        if (choice == 14) {
            const auto [one, other] = sides(" ");
            return "partition {" + one + "} {" + other + '}';
        }
        if (choice < 17) {
            const std::array verbs{"pause ", "resume ", "resume ", "isolate "};
            const std::string verb = verbs.at(below(verbs.size()));
            return verb + server();
        }
        if (choice == 17)
            return "call C1 put \"order 7\" paid";
        if (choice < 23)
            return "reconfig leader voters=" + sides(",").front();
        return (choice < 25 ? "learner add " : "learner promote ") + server();
    }

    std::uint64_t m_seed;
    Extra m_extra;
    std::uint64_t m_draws = 0;
    std::size_t m_servers = 0;
    ScenarioWriter m_writer;
};

/// Returns true if `caption` says that a majority can work, false if it says that there is none, and
/// nothing if it says neither. With long delays, a side that is a majority need not be able to work.
std::optional<bool> claimIn(const std::string &caption, bool hasDelays)
{
    const auto has = [&](const char *words) { return caption.find(words) != std::string::npos; };
    if (has("A majority can go on") || has("A majority can work again")
        || (!hasDelays && (has("are still a majority") || has("Only the side of"))))
        return true;
    if (has("there is no majority") || has("can get answers from a majority")
        || has("outdated logs reach") || has("No candidate can win")
        || (has("waits for a majority") && !has("blocked by"))) // A save ends by itself.
        return false;
    return std::nullopt;
}

/// Continues the run of `engine` untouched for the time `delay`, and then gives each leader a write.
/// Returns true if one of these writes is committed within a minute.
bool commitsAWrite(const PureEngine &engine, Duration delay)
{
    constexpr int kTries = 3000;
    PureEngine future(engine.checkpoint());
    if (!future.start().ok() || !future.run(future.now() + delay).ok())
        qFatal("The run cannot be continued.");
    struct Write {
        NodeId leader;
        Term term;
        Index index;
    };
    std::vector<Write> writes;
    for (int tries = 0; tries < kTries; ++tries) {
        (void)future.run(future.now() + Duration::millis(20));
        for (const ServerView &server : future.servers()) {
            const Status &status = server.status;
            if (!server.leads() || server.paused)
                continue;
            const auto write = std::ranges::find_if(writes, [&](const Write &one) {
                return one.leader == server.id && one.term == status.currentTerm;
            });
            if (write != writes.end() && status.commitIndex >= write->index)
                return true;
            if (write == writes.end() && future.act(act::Propose{server.id, "Who is right?"}).ok())
                writes.push_back({server.id, status.currentTerm, status.lastLogIndex});
        }
    }
    return false;
}

/// Returns the caption of the last step, if that step has happened at the current time.
std::string currentCaption(const PureEngine &engine)
{
    const Timeline timeline = engine.timeline();
    const RunStory &story = timeline.story();
    if (story.stepCount() == 0)
        return {};
    const StoryStep step = story.step(story.stepCount() - 1);
    const bool isCurrent = step.last().moment + 1 == timeline.end();
    const News news = newsOf(step, timeline);
    return isCurrent ? news.title + ' ' + news.detail : std::string();
}

} // namespace

/// Tests the captions about a majority by experiment: the run goes on, and a write shows who is right.
class TestTrueMajority : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// FLOTILLA_RUNS asks for more claims.
    void noClaimIsRefuted()
    {
        constexpr int kMoves = 14;
        const int wanted = std::max(2000, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
        std::array<int, 2> claims{}; // Those of no majority, and those of a majority.
        int refuted = 0;
        for (std::uint64_t seed = 1; claims.front() + claims.back() < wanted; ++seed) {
            const auto extra = static_cast<Extra>(seed % 5);
            OutageWriter outage(seed, extra);
            const PureEngine &engine = outage.writer().engine();
            for (int move = 0; move < kMoves; ++move) {
                const std::string caption = outage.move() ? currentCaption(engine) : std::string();
                const std::optional<bool> claim = claimIn(caption, extra == Extra::Delays);
                if (!claim)
                    continue;
                ++claims.at(*claim ? 1 : 0);
                // Each claim gets its harder test: a majority has to last, and a leader without
                // one might use the messages that are still under way.
                const bool commits = commitsAWrite(engine, Duration::seconds(*claim ? 2 : 0));
                if (commits != *claim && ++refuted <= 8)
                    qWarning("Refuted: %s\n%s", caption.c_str(),
                             outage.writer().scenario().c_str());
            }
            QCOMPARE(outage.writer().complaint(), std::string());
        }
        qInfo("%d captions deny a majority, and %d claim one", claims.front(), claims.back());
        QCOMPARE(refuted, 0);
        QVERIFY(std::ranges::min(claims) > wanted / 4);
    }

    /// Silence is never refuted, so these runs require the claims.
    void aPlainMajorityIsClaimed()
    {
        for (const char *delays :
             {"net delay=5ms..15ms", "net delay=20ms..40ms", "net S1 S2 delay=200ms",
              "net S2 S3 delay=200ms", "disk delay=1ms blocking=on", "disk S2 delay=400ms"})
            for (const char *option : {"", " preVote=on", " checkQuorum=on"}) {
                ScenarioWriter writer;
                writer.add(std::string("cluster 5") + option);
                writer.start();
                const auto captionAfter = [&](std::initializer_list<const char *> lines) {
                    for (const char *line : lines)
                        writer.add(line);
                    return currentCaption(writer.engine());
                };
                QVERIFY2(captionAfter({"timeout S1", "run 300ms", delays, "run 1s", "crash S5"})
                             .ends_with("A majority can go on."),
                         writer.scenario().c_str());
                QVERIFY2(captionAfter({"run 1s", "crash S3", "crash S4", "run 1s", "restart all"})
                             .ends_with("A majority can work again."),
                         writer.scenario().c_str());
                QVERIFY(commitsAWrite(writer.engine(), Duration::seconds(2)));
            }
    }
};

QTEST_GUILESS_MAIN(TestTrueMajority)
#include "tst_true_majority.moc"
