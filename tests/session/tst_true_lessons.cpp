#include "explain/headline.h"
#include "formats/scenario/parser.h"
#include "session/backend/engine_backend.h"
#include "session/backend_list.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <QTest>

using namespace flotilla;

namespace {

/// A claim of a page: some of its words, and the facts that they state. The facts are separated by
/// semicolons. Each is a check of `expect`, or ">" and a part of the headline at that page.
struct PageClaim {
    int lesson;
    const char *words;
    const char *facts;
};

// clang-format off
const std::vector<PageClaim> kPageClaims{
    {1, "waits for a message from a leader", "leaders 0; inflight 0"},
    {1, "S3 becomes a candidate", "S3 state=Candidate currentTerm=1 votedFor=S3; inflight 2 type=RequestVote"},
    {1, "The hollow diamond with the tick", "not inflight 0 type=RequestVoteReply voteGranted=on"},
    {1, "S3 becomes the leader of term 1", ">S3 leads term 1.; inflight 2 type=AppendEntries"},
    {1, "so they stay followers", "S1 state=Follower; S2 state=Follower"},
    {1, "S1 has started term 2", "S1 currentTerm=2; S3 state=Leader currentTerm=1"},
    {1, "at most one leader", "leaders 1"},
    {2, "The server with the crown", "leaders 1"},
    {2, "The hollow pentagons are the replies", "not inflight 0 type=AppendEntriesReply"},
    {2, "still paused and still shows its crown", "leaders 2; leader currentTerm=2; leader@1 paused=on"},
    {2, "became a follower", "leaders 1; leader currentTerm=2"},
    {3, "Only the leader accepts commands", "leaders 1"},
    {3, "as entry 2", ">Entry 2, x=3, is on 1 of 5 servers; client C1 pending"},
    {3, "The leader needs three ticks", "leader commitIndex=1; not inflight 0 type=AppendEntriesReply"},
    {3, "So it is committed, and solid", ">All its entries are committed; applied leader 2 \"put x 3\"; ledger 2 \"put x 3\"; S2 last=1.2; S5 last=1.2; S1 match.S2=1 match.S3=2 match.S4=2 match.S5=1"},
    {3, "The followers do not know yet", "client C1 done; S1 state=Leader; S2 commitIndex=1; S3 commitIndex=1; S4 commitIndex=1; S5 commitIndex=1"},
    {3, "x is 3 everywhere", "sync S1 S2 S3 S4 S5; S1 lastApplied=2; S2 lastApplied=2"},
    {3, "the client gets its reply.", "client C1 done"},
    {4, "Two commands are committed", "ledger 2 \"put x 1\"; ledger 3 \"put x 2\"; leaders 1"},
    {4, "The crashed server is hollow", ">There is no leader"},
    {4, "a new leader in a new term", "leader currentTerm>=2 lastLogIndex>=3"},
    {4, "redirects it to the new leader", "inflight 1 type=ClientReply outcome=redirect"},
    {4, "although one server is down", "ledger 5 \"put x 3\"; >It gets no replies from"},
    {4, "its values are back", "sync S1 S2 S3 S4 S5; leader lastApplied=5"},
    {5, "have no leader yet", "leaders 0"},
    {5, "four candidates", ">4 servers are candidates for term 1"},
    {5, "All replies reject", "inflight 0 type=RequestVoteReply voteGranted=on; leaders 0"},
    {5, "a new random election timeout", "leaders 0"},
    {5, "got the votes", "leaders 1"},
    {5, "One vote after the other is split", "leaders 0"},
    {5, "with 5 ms of randomness", "leaders 0"},
    {5, "With 150 ms of randomness", "leaders 1"},
    {6, "S2 is the leader.", ">S2 leads term 1."},
    {6, "S2 is still the leader", ">S2 leads term 1 without a majority"},
    {6, "two leaders", "leaders 2; >S2 still acts as leader of the older term 1"},
    {6, "stored on S1 and S2 only", "S1 last=1.3; S2 last=1.3 commitIndex=2; client C1 pending"},
    {6, "has committed x=2 with three of five", "ledger 4 \"put x 2\"; S2 last=1.3"},
    {6, "was replaced", "S2 state=Follower lastLogIndex=4; sync"},
    {7, "elected leader of term 8", "L state=Leader currentTerm=8; b lastLogIndex=4; d lastLogIndex=12"},
    {7, "entry 10 of term 6", "L last=6.10"},
    {7, "Only d can accept", "not inflight 0 type=AppendEntriesReply success=off; inflight 0 success=off from=d"},
    {7, "the leader goes back", "L next.b>=5 next.e=8 next.f=7"},
    {7, "eight entries were deleted", "f log=1,1,1,4,4,5,5,6,6,6"},
    {7, "two extra entries", "d lastLogIndex=12; L lastLogIndex=10"},
    {7, "all logs are identical", "b last=8.11; d last=8.11; e last=8.11; f last=8.11"},
    {8, "on S1 and S2 only", ">Entry 2, \"two\", is on 2 of 5 servers"},
    {8, "S5 was elected in term 3", "S1 up=off; S5 state=Leader currentTerm=3 last=3.2; S3 votedFor=S5"},
    {8, "it stays dashed", "S1 state=Leader currentTerm=4 commitIndex=0; >Entry 2, \"two\", is on 3 of 5 servers. It is from term 2"},
    {8, "is now deleted", "S2 last=3.2; S3 last=3.2; S2 votedFor=S5; S3 votedFor=S5; S4 votedFor=S5"},
    {8, "“three” waits", ">It is from term 3, so it waits for an entry of term 5"},
    {8, "all three entries are committed", "S5 last=5.3 commitIndex=3"},
    {9, "applied exactly once.", "client C1 done"},
    {9, "The command is committed.", "ledger 3 \"pay 5\"; inflight 1 type=ClientReply"},
    {9, "receives no reply", "client C1 pending; inflight 0 type=ClientReply"},
    {9, "the same command again", "inflight 1 type=ClientRequest"},
    {9, "“pay 5” only once", "leader lastLogIndex=3"},
    {9, "the next leader has them too", "sync"},
    {9, "There is a new leader", "leader currentTerm>=2; client C1 done"},
    {10, "you disable three rules", "leaders 0"},
    {10, "votes for every candidate", "rule.oneVote=off"},
    {10, "several leaders", ">Election Safety is violated; not leaders 1"},
    {10, "there is one leader", "leaders 1; not rule.oneVote=off"},
    {10, "“pay 5” is committed", ">All its entries are committed; inflight 1 type=ClientReply"},
    {10, "it was applied twice", ">“Applied once” is violated"},
    {10, "two commands were committed", ">It gets no replies from S5; client C1 done"},
    {10, "The leader has crashed", "leaders 0"},
    {10, "S5 is the leader", "S5 state=Leader; >Leader Completeness is violated"},
    {11, "S1 leads term 1", ">S1 leads term 1."},
    {11, "one election after another", "S3 state=Candidate currentTerm>=3; >S1 leads term 1."},
    {11, "elect a leader again", "leader currentTerm>=4"},
    {11, "This is switched on now", "leaders 1"},
    {11, "S3 keeps asking", "S3 state=PreCandidate"},
    {11, "follows the leader", "S3 state=Follower; sync"},
    {12, "S1 is the leader", "S1 state=Leader"},
    {12, "There was no leader until", "leader currentTerm=2"},
    {12, "The new leader has to be restarted", "S1 state=Follower up=on"},
    {12, "S1 was elected", "S1 state=Leader; leaders 1"},
    {12, "S2 has two of five", "S2 state=Candidate; inflight 1 type=RequestVoteReply from=S3 voteGranted=on"},
    {12, "leads with two votes", "S2 state=Leader; S1 state=Leader"},
    {12, "Leader Completeness is violated", ">Leader Completeness is violated; S2 state=Leader"},
    {13, "has set x to 1", "applied S1 2 \"put x 1\"; S1 state=Leader"},
    {13, "It appended the read", "ledger 3 \"get x\""},
    {13, "The log has not grown", "S1 lastLogIndex=3; client C2 done"},
    {13, "its value of x is still 1", "S1 state=Leader lastApplied=3; ledger 5 \"put x 2\""},
    {13, "S1 answered with 1", ">Linearizability is violated"},
    {13, "S1 has a lease", ">S1 leads term"},
    {13, "Only then was S2 elected", "not S1 state=Leader; S2 state=Leader"},
    {14, "logs of S1 and S2", "S1 lastApplied=5; S2 lastLogIndex=5; S3 lastLogIndex=1"},
    {14, "is folded", "S1 snapshot=5 firstIndex=6 lastApplied=5"},
    {14, "S3 was cut off", ">It gets no replies from S3"},
    {14, "the same values as the others", "S3 snapshot=5 lastApplied=5"},
    {14, "only entries that are committed", "sync"},
    {14, "only S1 has stored “pay 5”", "S1 lastLogIndex=6 commitIndex=5; S2 lastLogIndex=5"},
    {14, "State Machine Safety is violated", ">State Machine Safety is violated"},
    {15, "two servers are a majority", "S3 voters=S1,S2,S3 state=Leader"},
    {15, "counts both", ">is on 1 of 3 old and 1 of 4 new voters"},
    {15, "Now S4 votes too", "S3 voters=S1,S2,S3,S4 joint=off"},
    {15, "it was stopped", "S4 up=off; S3 voters=S1,S2,S3 joint=off; >All its entries are committed"},
    {15, "two majorities again", "leaders 1"},
    {15, "Each server counts by its own log", "S1 voters=S1,S2,S3; S2 voters=S1,S2,S3; S3 voters=S1,S2,S3,S4,S5 joint=off"},
    {15, "two of three servers", "S1 state=Leader; S2 votedFor=S1; >Leader Completeness is violated"},
    {23, "Here S3 leads", "S3 state=Leader"},
    {23, "S3 learned that term", "not S3 state=Leader; S3 currentTerm>=2"},
    {23, "S2 has won", "S2 state=Leader"},
    {23, "S3 leads again", "S3 state=Leader up=on"},
    {23, "has committed x=1", "S3 state=Leader; client C1 done; S2 state=Follower"},
    {24, "the leader S4 reaches only S2", "S5 up=off; >S4 leads term 1 without a majority"},
    {24, "S4 cannot commit x=1", "S4 state=Leader commitIndex=1"},
    {24, "There is a new leader", "not S4 state=Leader; leaders 1; client C1 done"},
    {25, "told that x is 2", "client C1 done; S1 state=Leader"},
    {25, "The new leader has entry 2", "S1 up=off; leader lastLogIndex=2 commitIndex=1"},
    {25, "no answer at all", "client C1 pending"},
    {25, "entry 2 is committed too", "client C1 done; leader lastApplied>=3"},
    {26, "x=1 is committed", "ledger 2 \"put x 1\""},
    {26, "finds nothing", "S1 lastApplied=3; S2 up=on; >entries 2 to 3 are not on a majority of the disks"},
    {26, "its log is whole", "S2 up=off lastLogIndex=3"},
    {26, "S3 has missed it", "S1 lastLogIndex=4; S2 lastLogIndex=4; S3 lastLogIndex=3; client C1 done"},
    {26, "came back without x=2", "S2 lastLogIndex<=4; >differs from the entries up to 4"},
    {27, "the file of S2 is gone", "S2 up=off"},
    {27, "S2 has all entries again", "S2 up=on lastLogIndex=2"},
    {27, "S3 was down while", "S3 up=off; S2 up=off; S1 commitIndex=3"},
    {27, "have elected a leader", ">Leader Completeness is violated"},
    {28, "The followers have x=1", "S2 lastLogIndex=2; client C1 pending"},
    {28, "the disk of S1 stalls", "S1 state=Leader"},
    {28, "Right-click the new leader", "leaders 2"},
    {28, "The best cure", "S1 state=Leader"},
    {28, "S1 has stayed the leader", "S1 state=Leader; leaders 1"},
};
// clang-format on

/// Returns the first fact that is false now; "" if there is none.
QString firstFalseFact(const char *facts, const Engine &engine)
{
    const Timeline timeline = engine.timeline();
    ClusterView view = timeline.at(timeline.end() - 1);
    view.now = engine.now();
    const Headline headline =
        headlineOf(view, timeline.options(timeline.end() - 1), engine.violations());
    const QString shown = QString::fromStdString(headline.title + " " + headline.detail);
    for (const QString &fact : QString::fromUtf8(facts).split(QStringLiteral("; "))) {
        if (fact.startsWith(u'>')) {
            if (!shown.contains(fact.mid(1)))
                return fact + QStringLiteral(": ") + shown;
            continue;
        }
        Parser parser(QStringLiteral("fact"));
        (void)parser.read(QStringLiteral("cluster 1"), 1);
        parser.setNames(engine.names());
        const auto line = parser.read(QStringLiteral("expect ") + fact, 2);
        if (!line)
            return QString::fromStdString(line.error().message);
        const Finding found =
            look(std::get<line::Expect>((**line).what).condition, stateOf(engine));
        if (!found.holds)
            return fact + QStringLiteral(": ") + found.got;
    }
    return {};
}

std::vector<PageClaim> claimsOf(const QString &path)
{
    std::vector<PageClaim> claims = kPageClaims;
    const int number = QFileInfo(path).fileName().left(2).toInt();
    std::erase_if(claims, [number](const PageClaim &one) { return one.lesson != number; });
    return claims;
}

/// A reader who has opened a lesson at a page, on simulated servers.
class PlayfulReader {
public:
    PlayfulReader(const Script &script, std::size_t page, std::uint32_t seed)
        : m_backend(backendFor(script)), m_runner(script, *m_backend, page), m_dice(seed)
    {
        pass(Instant::never());
    }

    [[nodiscard]] const LessonState &lesson() { return *m_runner.lesson()->state(); }
    [[nodiscard]] const Engine &engine() const { return *m_backend->engine(); }
    [[nodiscard]] bool hasLeft() { return lesson().strayedAt || !lesson().trouble.isEmpty(); }

    /// Acts, or lets some time pass at a task.
    void doSomething()
    {
        if (lesson().waits == LessonState::Waits::Task && m_dice.bounded(3) == 0)
            return pass(engine().now() + Duration::millis(1 + m_dice.bounded(200)));
        const Action action = someAction();
        const std::size_t before = engine().recording().size();
        if (!engine().whyIgnored(action))
            (void)m_backend->apply(action);
        if (engine().recording().size() > before && m_runner.takeAction(*m_backend))
            pass(engine().now() + kReadersTime);
    }
    /// Presses Next, or the button of the task.
    void goOn()
    {
        if (lesson().waits == LessonState::Waits::Task)
            m_runner.help();
        pass(engine().now() + kReadersTime);
    }

private:
    static constexpr Duration kReadersTime = Duration::seconds(30);

    static std::unique_ptr<Backend> backendFor(const Script &script)
    {
        RunSource source{NewRun{script.setup}};
        source.options.simulated = true;
        auto backend = *makeBackend(source);
        (void)backend->start();
        return backend;
    }
    void pass(Instant until)
    {
        std::uint64_t events = kAllEvents;
        (void)m_runner.advance(*m_backend, until, events);
        m_runner.watchPage(*m_backend);
    }
    Action someAction()
    {
        const auto some = [this] {
            return Names::serverId(m_dice.bounded(static_cast<quint32>(engine().servers().size())));
        };
        OptionsChange change;
        switch (m_dice.bounded(11)) {
        case 0:
            return act::Crash{some()};
        case 1:
            return act::Restart{};
        case 2:
            return act::Pause{some()};
        case 3:
            return act::Timeout{some()};
        case 4:
            return act::Isolate{some()};
        case 5:
            return act::Heal{};
        case 6:
            return act::Submit{Names::clientId(0), "put x 9", {}};
        case 7:
            return act::Timers{};
        case 8:
            return act::Drop{};
        case 9:
            change.rulesOff.insert(static_cast<Rule>(m_dice.bounded(static_cast<quint32>(kRules))));
            return act::Set{{}, change};
        default:
            change.electionTimeout = {Duration::millis(600), Duration::millis(900)};
            return act::Set{{}, change};
        }
    }

    std::unique_ptr<Backend> m_backend;
    Runner m_runner;
    QRandomGenerator m_dice;
};

/// Returns the first false page or dead end that a reader meets who plays at a page.
QString firstFaultInPlay(const Script &script, const std::vector<PageClaim> &claims,
                         std::size_t page, std::uint32_t seed)
{
    PlayfulReader reader(script, page, seed);
    const QString unplayed = firstFalseFact(claims[page - 1].facts, reader.engine());
    if (reader.hasLeft() || reader.lesson().pages.size() != page || !unplayed.isEmpty())
        return QStringLiteral("the way back to it fails: ") + unplayed;
    const bool hasTask = reader.lesson().waits == LessonState::Waits::Task;
    for (std::uint32_t i = 0; i <= seed % 2 && reader.lesson().pages.size() == page; ++i)
        reader.doSomething();
    // A task is there to change what its page says.
    for (std::size_t shown = hasTask ? page : 0; !reader.hasLeft(); reader.goOn()) {
        const std::size_t now = reader.lesson().pages.size();
        if (now != shown)
            if (const QString lie = firstFalseFact(claims[now - 1].facts, reader.engine());
                !lie.isEmpty())
                return QStringLiteral("page %1 is false: %2").arg(now).arg(lie);
        if (reader.lesson().isOver)
            break;
        shown = now;
        if (reader.engine().now() > Instant{} + Duration::seconds(60))
            return QStringLiteral("page %1 is a dead end").arg(now);
    }
    return {};
}

} // namespace

/// Each page of the lessons on the built-in servers says what the cluster shows at that page.
class TestTrueLessons : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPageIsTrue_data()
    {
        QTest::addColumn<QString>("path");
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/lessons"));
        for (const QDir &part : {folder, QDir(folder.filePath(QStringLiteral("production")))})
            for (const QFileInfo &file : part.entryInfoList({QStringLiteral("*.flotilla")}))
                QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }

    void everyPageIsTrue()
    {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto script = parseScript(path, file.readAll());
        QVERIFY(script.ok());
        const std::vector<PageClaim> claims = claimsOf(path);

        PureEngine engine(script->setup);
        engine.keepTimeline();
        QVERIFY(engine.start().ok());
        EngineBackend backend(engine);
        std::size_t page = 0;
        QStringList lies;
        Runner runner(*script, backend, 0, [&](const Statement &statement) {
            const auto *say = std::get_if<line::Say>(&statement.what);
            if (say == nullptr)
                return;
            const PageClaim *claim = page < claims.size() ? &claims[page] : nullptr;
            const QString lie =
                claim != nullptr && say->text.contains(QString::fromUtf8(claim->words))
                    ? firstFalseFact(claim->facts, engine)
                    : QStringLiteral("its facts are not listed");
            ++page;
            if (!lie.isEmpty())
                lies << QStringLiteral("page %1: %2").arg(page).arg(lie);
        });
        std::uint64_t events = kAllEvents;
        QVERIFY(runner.advance(backend, Instant::never(), events).ok());
        QVERIFY2(lies.isEmpty(), qPrintable(lies.join(u'\n')));
        QCOMPARE(page, claims.size());
    }

    void playLeadsToNoFalsePageAndNoDeadEnd_data() { everyPageIsTrue_data(); }
    void playLeadsToNoFalsePageAndNoDeadEnd()
    {
        QFETCH(QString, path);
        const auto script = loadScript(path);
        QVERIFY(script.ok());
        const std::vector<PageClaim> claims = claimsOf(path);
        const auto seeds = static_cast<std::uint32_t>(
            std::max(12, qEnvironmentVariableIntValue("FLOTILLA_SEEDS")));
        QStringList faults;
        for (std::size_t page = 1; page <= claims.size(); ++page)
            for (std::uint32_t seed = 0; seed < seeds; ++seed)
                if (const QString fault = firstFaultInPlay(
                        *script, claims, page, seed * 31 + static_cast<std::uint32_t>(page));
                    !fault.isEmpty())
                    faults
                        << QStringLiteral("at page %1, seed %2: %3").arg(page).arg(seed).arg(fault);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(TestTrueLessons)
#include "tst_true_lessons.moc"
