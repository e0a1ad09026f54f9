#include "picture/golden.h"
#include "picture/ink_sheet.h"
#include "picture/stage/stage_painter.h"
#include "picture/stage_run.h"

#include <QTest>

#include <map>
#include <random>

using namespace flotilla;

namespace {

ClusterLayout flowLayoutOf(const ClusterView &view)
{
    return stageLayoutOf(view, {0, 0, 1000, 595}, Theme::light(pinnedFont())).circle;
}

/// Returns what the token of `place` says, such as "Book… +2"; "" if the message is no token.
QString tokenWords(const MessagePlace &place)
{
    return (place.tag.text + u' ' + place.tag.more).trimmed();
}

/// Returns the last index that an AppendEntries carries or that its reply confirms, or else 0.
Index lastIndexIn(const Message &message)
{
    if (const auto *request = std::get_if<AppendEntries>(&message.body))
        return request->entries.empty() ? Index{}
                                        : request->prevLogIndex.plus(request->entries.size());
    const auto *reply = std::get_if<AppendEntriesReply>(&message.body);
    return reply != nullptr ? reply->matchIndex : Index{};
}

/// Follows how each message of a run is drawn, and finds the first fault.
class FlowWatcher {
public:
    FlowWatcher(const Timeline &timeline, std::uint64_t first, bool hasFaults)
        : m_before(timeline.at(first)), m_layout(flowLayoutOf(m_before)), m_hasFaults(hasFaults)
    {
        timeline.forEachView(first, timeline.end(),
                             [this](const Moment &moment, const ClusterView &view) {
                                 if (moment.marks.contains(Mark::Message))
                                     checkArrival(moment.messageId, view);
                                 checkFigures(view);
                                 m_before = view;
                                 return fault.isEmpty();
                             });
    }

    QString fault;
    /// The number of tokens that have announced an entry to a follower.
    std::map<std::pair<NodeId, Index>, int> tokens;
    int repeats = 0;
    int endedRepeats = 0;

private:
    void checkFigures(const ClusterView &view)
    {
        for (const MessagePlace &place : placeMessages(m_layout, view, view.now)) {
            const MessageView &flight = view.inFlight[place.index];
            const Message &message = *flight.message;
            const bool isNew = !m_places.contains(flight.id);
            MessagePlace &known = m_places[flight.id];
            const MessagePlace was = std::exchange(known, place);
            known.tag = EntryTag::of(m_layout, view, flight); // A stack has the tag of its top.
            if (!place.isBuried)
                known.tag = place.tag;
            if (isReply(message) || lastIndexIn(message) == Index{})
                continue;
            const bool isToken = !known.tag.text.isEmpty();
            if (isNew && isToken) {
                for (std::uint32_t back = 0; back <= known.tag.more.toUInt(); ++back)
                    ++tokens[{message.to, Index{lastIndexIn(message).value - back}}];
            } else if (isNew) {
                ++repeats;
            } else if (was.tag.text.isEmpty() && isToken && m_hasFaults) {
                ++endedRepeats;
            } else if (tokenWords(was) != tokenWords(known) || was.tag.size != known.tag.size) {
                fault = QStringLiteral("#%1 changes in flight").arg(flight.id);
            }
        }
    }

    void checkArrival(std::uint32_t id, const ClusterView &after)
    {
        const MessageView *flight = m_before.message(id);
        if (!m_places.contains(id) || lastIndexIn(*flight->message) == Index{})
            return;
        const Message &message = *flight->message;
        const Status &was = m_before.server(message.to)->status;
        const Status &is = after.server(message.to)->status;
        const bool decides =
            isReply(message)
                ? is.matchIndex[message.from.value] > was.matchIndex[message.from.value]
                : is.lastLogIndex != was.lastLogIndex || is.lastLogTerm != was.lastLogTerm;
        const auto isOvertaken = [&](const MessageView &other) {
            return other.id < id && other.message->from == message.from
                   && other.message->to == message.to && lastIndexIn(*other.message) != Index{}
                   && other.arrives && other.delay == Duration{};
        };
        if (decides && m_places[id].isSmall && std::ranges::none_of(m_before.inFlight, isOvertaken))
            fault = QStringLiteral("#%1 decides, and is small").arg(id);
    }

    ClusterView m_before;
    ClusterLayout m_layout;
    bool m_hasFaults;
    std::map<std::uint32_t, MessagePlace> m_places;
};

void provokeFlowFault(StageRun &run, std::mt19937 &random)
{
    const ClusterView view = run.view();
    const ServerView &one = view.servers[random() % view.servers.size()];
    const NodeId other = Names::serverId((one.id.value + 1U) % view.servers.size());
    Match some;
    some.ids = {view.inFlight.empty() ? 1 : view.inFlight[random() % view.inFlight.size()].id};
    const std::vector<Action> actions{act::Drop{some},
                                      act::Delay{some, Duration::millis(70)},
                                      act::Duplicate{some},
                                      act::Deliver{some},
                                      act::Net{!view.links.isManual(), {}},
                                      act::Net{false, {}},
                                      act::SetLink{one.id, other, false, random() % 2 == 0},
                                      act::Heal{},
                                      one.up ? Action(act::Crash{one.id})
                                             : Action(act::Restart{{one.id}})};
    run.act(actions[random() % actions.size()]);
}

/// Sends sentences over links and disks of random speeds, and waits for them.
void playFlow(StageRun &run, std::mt19937 &random, bool hasFaults)
{
    const auto upTo = [&random](std::uint32_t millis) {
        return Duration::millis(static_cast<std::int64_t>(5 + random() % millis));
    };
    TraitsChange net;
    net.delay = {Duration::millis(5), upTo(60)};
    if (hasFaults) {
        net.loss = static_cast<double>(random() % 4) * 0.1;
        net.dup = net.reorder = static_cast<double>(random() % 2) * 0.1;
    }
    run.act(act::Net{false, net});
    if (random() % 2 == 0)
        run.act(act::Disk{{},
                          {.delay = std::pair(Duration::millis(5), upTo(80)),
                           .blocking = hasFaults && random() % 2 == 0}});
    for (int step = 0; step < 12; ++step) {
        if (const ClusterView view = run.view(); view.leader() && !view.leader()->isBlocked())
            run.act(act::Propose{view.leader()->id,
                                 "Order" + std::to_string(step) + " goes to Berlin on Monday"});
        run.run(static_cast<std::int64_t>(random() % 60));
        if (hasFaults && random() % 2 == 0)
            provokeFlowFault(run, random);
    }
    run.run(300);
}

/// Returns the figures of the messages with entries to `follower`; "small" for a repeat.
QStringList figuresTo(const StageRun &run, NodeId follower)
{
    const ClusterView view = run.view();
    QStringList figures;
    for (const MessagePlace &place : placeMessages(flowLayoutOf(view), view, view.now))
        if (const Message &message = *view.inFlight[place.index].message;
            message.to == follower && lastIndexIn(message) != Index{})
            figures << (place.isSmall ? QStringLiteral("small") : tokenWords(place));
    return figures;
}

/// Sends "Book a seat" over a link that is so slow that a heartbeat repeats it on its way. Returns
/// a match for the first copy.
Match sendWithRepeat(StageRun &run)
{
    TraitsChange slow;
    slow.delay = {Duration::millis(70), Duration::millis(70)};
    run.act(act::NetLink{run.leader(), run.follower(), slow});
    run.act(act::Propose{run.leader(), "Book a seat"});
    Match first;
    for (const ClusterView view = run.view(); const MessageView &flight : view.inFlight)
        if (flight.message->to == run.follower())
            first.ids = {flight.id};
    while (figuresTo(run, run.follower()).size() < 2)
        run.run(1);
    return first;
}

} // namespace

/// Only news is large, and a message keeps its form in flight.
class TestMessageFlow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void everyAppendEntriesKeepsItsFormAndTheDecidingOneIsLarge()
    {
        int repeats = 0;
        int endedRepeats = 0;
        for (std::uint32_t seed = 1; seed <= 200; ++seed) {
            RunSetup setup = StageRun::setupOf(3 + seed % 3, 0);
            setup.seed = seed;
            for (ServerSetup &server : setup.servers)
                server.options.pipeline = seed % 5 == 0;
            StageRun run(setup);
            std::mt19937 random(seed);
            const bool hasFaults = seed % 4 != 0;
            const std::uint64_t first = run.timeline().end() - 1;
            playFlow(run, random, hasFaults);
            const FlowWatcher flow(run.timeline(), first, hasFaults);
            QVERIFY2(flow.fault.isEmpty(),
                     qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(flow.fault)));
            repeats += flow.repeats;
            endedRepeats += flow.endedRepeats;
            if (hasFaults)
                continue;
            QCOMPARE(flow.tokens.size(), 12 * (setup.servers.size() - 1));
            for (const auto &[entry, count] : flow.tokens)
                QVERIFY2(count == 1, qPrintable(QStringLiteral("seed %1").arg(seed)));
        }
        qInfo("%d repeats, of which %d became tokens", repeats, endedRepeats);
        QVERIFY(endedRepeats > 100 && repeats > 5 * endedRepeats);
    }

    static void aTokenNamesItsNewestEntry_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("words");
        QTest::newRow("a write") << "put x 1"
                                 << "x=1";
        QTest::newRow("a read") << "get x"
                                << "get x";
        QTest::newRow("a sentence") << "Book seat 14A"
                                    << "Book…";
        QTest::newRow("punctuation") << "\"Hello\", she said"
                                     << "Hello…";
        QTest::newRow("a long word") << "Transfer 100 euros"
                                     << "Trans…";
        QTest::newRow("Chinese") << "给小明转账一百元"
                                 << "给小明";
        QTest::newRow("spaces") << "  "
                                << "…";
    }
    static void aTokenNamesItsNewestEntry()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, words);
        StageRun run;
        run.act(act::Propose{run.leader(), "first"});
        run.act(act::Propose{run.leader(), command.toStdString()});
        QCOMPARE(figuresTo(run, run.follower()), QStringList({QStringLiteral("first"), words}));
    }

    static void aTokenShowsWhereItsSentenceDiffers_data()
    {
        QTest::addColumn<QStringList>("texts"); // The command before, the command, and its token.
        const auto row = [](const char *name, const char *texts) {
            QTest::newRow(name) << QString::fromUtf8(texts).split(u'|');
        };
        row("a number", "Order 41: two pizzas|Order 42: two pizzas|…42");
        row("the first word", "Pay Ana|Call Ana|Call…");
        row("the last word", "Ship it to Berlin|Ship it to Rome|…Rome");
        row("a further word", "Lights on|Lights on now|…now");
        row("the same", "Ring the bell|Ring the bell|Ring…");
        row("punctuation", "Hello, Ana|Hello Bob|…Bob");
        row("a long word", "Ship to Berlin|Ship to Amsterdam|Amst…");
        row("within a word", "invoice-20271|invoice-20272|…20272");
        row("Chinese", "给小明转账一百元|给小明转账两百元|两百元");
    }
    static void aTokenShowsWhereItsSentenceDiffers()
    {
        QFETCH(const QStringList, texts);
        StageRun run;
        run.commit(texts[0].toStdString());
        run.act(act::Crash{run.leader()}); // The next leader's no-op lies between the two.
        run.run(1000);
        run.act(act::Restart{});
        run.run(300);
        run.act(act::Propose{run.leader(), texts[1].toStdString()});
        QCOMPARE(figuresTo(run, run.follower()).last(), texts[2]);
    }

    static void aRepeatBecomesATokenIfItsFirstCopyFails()
    {
        const auto figuresAfter = [](const std::function<Action(const Match &)> &action) {
            StageRun run;
            run.act(action(sendWithRepeat(run)));
            return figuresTo(run, run.follower()).join(u' ');
        };
        QCOMPARE(figuresAfter([](const Match &) { return act::Heal{}; }), u"Book… small");
        QCOMPARE(figuresAfter([](const Match &first) { return act::Deliver{first}; }), u"small");
        QCOMPARE(figuresAfter([](const Match &first) { return act::Drop{first}; }), u"Book…");
        QCOMPARE(figuresAfter([](const Match &) { return act::Net{true, {}}; }), u"Book… Book…");
        QCOMPARE(figuresAfter([](const Match &first) {
                     return act::Delay{first, Duration::millis(90)};
                 }),
                 u"Book… Book…");
        QCOMPARE(figuresAfter([](const Match &first) { return act::Duplicate{first}; }),
                 u"Book… small Book…");
    }

    static void aDuplicateOfTheNetworkIsAToken()
    {
        StageRun run;
        run.act(act::Net{false, {.dup = 1.0}});
        run.act(act::Submit{Names::clientId(0), "Book a seat", run.leader()});
        while (figuresTo(run, run.follower()).isEmpty())
            run.run(1);
        QCOMPARE(figuresTo(run, run.follower()).join(u' '), u"Book… Book…");
    }

    static void aCrashedServerGetsOneTokenUntilItIsBack()
    {
        StageRun run;
        const NodeId down = run.follower();
        run.act(act::Crash{down});
        const auto nextFigures = [&] {
            while (!figuresTo(run, down).isEmpty())
                run.run(1);
            while (figuresTo(run, down).isEmpty())
                run.run(1);
            return figuresTo(run, down).join(u' ');
        };
        for (const char *command : {"put x 1", "put x 2", "put x 3"}) {
            run.act(act::Propose{run.leader(), command});
            QCOMPARE(figuresTo(run, down).last(), QStringLiteral("x=") + QLatin1Char(command[6]));
            QCOMPARE(nextFigures(), u"small");
        }
        run.act(act::Restart{{down}});
        QCOMPARE(nextFigures(), u"x=3 +2");
    }

    static void fromSevenServersOnEntriesArePentagons()
    {
        for (const std::size_t servers : {3U, 6U, 7U, 15U}) {
            StageRun run(servers);
            run.act(act::Propose{run.leader(), "put x 1"});
            QCOMPARE(figuresTo(run, run.follower()).last(), servers < 7 ? u"x=1" : u"");
        }
    }

    static void aCoveredTokenKeepsItsText()
    {
        StageRun run;
        for (const char *command : {"Book a seat", "Pay the bill"})
            run.act(act::Propose{run.leader(), command});
        const ClusterView view = run.view();
        InkSheet sheet;
        QPainter painter(&sheet);
        paintMoving(painter, view, view.now, Theme::light(pinnedFont()), flowLayoutOf(view));
        painter.end();
        for (const QString &word : {QStringLiteral("Book…"), QStringLiteral("Pay…")})
            QCOMPARE(std::ranges::count(sheet.recorder.inks, word, &Ink::text), 4);
    }
};

QTEST_MAIN(TestMessageFlow)
#include "tst_message_flow.moc"
