#include "gui/base/selection.h"
#include "gui/story_teller.h"
#include "model/story/run_story.h"
#include "servers/cluster/outside_client.h"
#include "servers/link/client_key.h"

#include <QStandardPaths>

#include <array>
#include <random>
#include <set>

using namespace flotilla;
using test::StoryTeller;

/// Seeded: "Repeat my later actions" repeats whole clicks of the window, and invents no outage.
class TestRepeatedClicks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_repeated_clicks"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
        connect(&m_user->link(), &SessionLink::switched, this, [this](const Snapshot &live) {
            if (const auto *report =
                    live.arrival ? std::get_if<RepeatReport>(&live.arrival->how) : nullptr)
                m_report = *report;
        });
    }
    void cleanup() { m_user.reset(); }

    void clicksAreRepeatedWhole_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (int seed = 1; seed <= std::max(8, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
             ++seed)
            QTest::addRow("%d", seed) << static_cast<unsigned>(seed);
    }
    void clicksAreRepeatedWhole()
    {
        QFETCH(const unsigned, seed);
        makeParent(seed);
        const Snapshot parent = m_user->live();

        repeatAfter(CommandId::AddClient);
        if (m_drops > 0) {
            QCOMPARE(m_report.skipped[RepeatReport::SkipReason::TargetsMessage].size(), m_drops);
        } else {
            QVERIFY2(m_report.skipped.empty(), qPrintable(m_user->notice()));
            QCOMPARE(historyOf(m_user->live()), historyOf(parent));
        }

        m_user->command(CommandId::BackToParent);
        repeatAfter(CommandId::RestartLeader);
        const Snapshot live = m_user->live();
        std::size_t number = 0;
        live.timeline.forEachMarked(1, live.timeline.end(), Mark::Act, [&](const Moment &moment) {
            const auto *crash = std::get_if<act::Crash>(&(*live.actions)[number++].action);
            if (crash == nullptr || moment.at == kChange
                || m_crashes.contains({moment.at, crash->server}))
                return;
            ++m_stops;
            QVERIFY(isRemovedBy(moment, live.timeline, crash->server));
        });
    }

    void cleanupTestCase() const
    {
        qInfo("%d stops of removed servers, %d external commands", m_stops, m_answers);
    }

private:
    static constexpr Instant kChange{700'000};

    void makeParent(unsigned seed)
    {
        m_random.seed(seed);
        m_crashes.clear();
        m_drops = 0;
        m_user->window().opener().openPlain(seed % 2 == 0 ? 4 : 5, seed);
        m_user->rest();
        m_user->playFor(Duration::seconds(1));
        m_user->command(CommandId::TakeClients);
        QVERIFY(StoryTeller::awaits([this] { return m_user->live().clientPort != 0; }));
        {
            OutsideClient client(m_user->live().clientPort, *ClientKeyFile().read());
            bool isIdle = false;
            connect(&client, &OutsideClient::joined, &client, [&] { isIdle = true; });
            connect(&client, &OutsideClient::answered, &client, [&] {
                isIdle = true;
                ++m_answers;
            });
            QVERIFY(StoryTeller::awaits([&] { return isIdle; }));
            for (int move = 0; move < 14; ++move) {
                if (std::exchange(isIdle, false))
                    client.submit("Order " + std::to_string(move) + " has shipped");
                makeMove();
                if (seed % 4 == 0 && move == 9)
                    dropMessage();
                m_user->playFor(Duration{static_cast<std::int64_t>(m_random() % 300'000)});
            }
        }
        m_user->command(CommandId::TakeClients);
        m_user->playFor(Duration::millis(500));
    }

    void makeMove()
    {
        using enum CommandId;
        constexpr std::array kMoves{AddServer,          RemoveServer,    RemoveServer, AlignTimers,
                                    GiveCommand,        ToggleServer,    BringAllBack, BringAllBack,
                                    RestartLeader,      IsolateServer,   HealAll,      PauseServer,
                                    TransferLeadership, SubmitSomething, SlowDisk,     TakeSnapshot,
                                    CrashWithMessages};
        const CommandId move = kMoves.at(m_random() % kMoves.size());
        const ClusterView &view = m_user->view();
        const NodeId any = Names::serverId(m_random() % view.servers.size());
        m_user->window().selection().choose(
            move == GiveCommand && view.leader() != nullptr ? view.leader()->id : any);
        std::size_t next = m_user->live().actions->size();
        m_user->command(move);
        if (move == GiveCommand)
            m_user->command(CrashLeader);
        for (const auto done = m_user->live().actions; next < done->size(); ++next)
            if (const auto *crash = std::get_if<act::Crash>(&(*done)[next].action))
                m_crashes.emplace((*done)[next].at, crash->server);
    }

    void dropMessage()
    {
        if (m_user->view().inFlight.empty())
            return;
        m_user->window().selection().choose(MessageHit{m_user->view().inFlight.front().id});
        m_user->command(CommandId::DropMessage);
        ++m_drops;
    }

    void repeatAfter(CommandId change)
    {
        m_report = {};
        m_user->window().cursor().lookAt(kChange);
        m_user->command(change);
        m_user->command(CommandId::RepeatActions);
        QVERIFY(m_report.repeatedCount > 0);
    }

    /// The ledger decides, since a view may have the members of a paused leader of an older term.
    [[nodiscard]] static bool isRemovedBy(const Moment &moment, const Timeline &timeline,
                                          NodeId server)
    {
        for (std::uint32_t row = timeline.moment(moment.number).ledgerRows; row > 0; --row)
            if (const auto members = timeline.ledgerRow(row - 1).entry.configuration())
                return !members->members().contains(server);
        return false;
    }

    /// Lists the leaders and the commits with their times.
    [[nodiscard]] static QStringList historyOf(const Snapshot &live)
    {
        QStringList all;
        const auto &reigns = live.timeline.story().reigns();
        for (std::size_t i = 0; i < reigns.size(); ++i)
            all << QStringLiteral("%1 %2").arg(reigns[i].from.micros).arg(reigns[i].leader.value);
        for (std::uint32_t i = 0; i < live.timeline.moment(live.moment()).ledgerRows; ++i) {
            const LedgerRow row = live.timeline.ledgerRow(i);
            all << QString::fromStdString(numeral(row.committedAt.micros) + row.leader
                                          + std::string(row.entry.value()));
        }
        return all;
    }

    std::unique_ptr<StoryTeller> m_user;
    std::mt19937 m_random;
    RepeatReport m_report;
    std::set<std::pair<Instant, NodeId>> m_crashes; ///< by the user
    std::size_t m_drops = 0;
    int m_stops = 0;
    int m_answers = 0;
};

QTEST_MAIN(TestRepeatedClicks)
#include "tst_repeated_clicks.moc"
