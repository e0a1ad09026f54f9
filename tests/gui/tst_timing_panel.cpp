#include "gui/panels/timing_panel.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QTest>
#include <QToolButton>

using namespace flotilla;

namespace {

constexpr NodeId kS2{1};

/// S1 to S3 at 1 s.
std::shared_ptr<ClusterView> cluster()
{
    auto view = std::make_shared<ClusterView>();
    view->now = Instant{1'000'000};
    for (std::uint8_t i = 0; i < 3; ++i) {
        ServerView server;
        server.id = NodeId{i};
        server.name = "S" + std::to_string(i + 1);
        view->voters.insert(server.id);
        view->servers.push_back(server);
    }
    return view;
}

} // namespace

/// Election timeouts and heartbeats.
class TestTimingPanel : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_window = std::make_unique<QWidget>();
        m_link.show({});
        m_window->resize(420, 700);
        m_commands = new Commands(m_window.get());
        m_selection = new Selection(m_window.get());
        m_panel = new TimingPanel(&m_link, m_selection, m_commands, m_window.get());
        m_panel->setTheme(Theme::light());
        m_panel->resize(m_window->size());
        m_actions.clear();
        const auto keep = [this](const Action &action) { m_actions.push_back(action); };
        m_link.disconnect(this);
        connect(&m_link, &SessionLink::actionRequested, this, keep);
        m_options.assign(3, RaftOptions{});
        show(cluster());
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void changesTheTimingOfAllServers()
    {
        type("timeoutMaxBox", "400");
        const auto *set = only();
        QVERIFY(set);
        QVERIFY(set->servers.empty());
        QVERIFY(set->change.electionTimeout
                == std::pair(Duration::millis(150), Duration::millis(400)));
        QVERIFY(!set->change.heartbeat);
    }

    void changesTheTimingOfOneServer()
    {
        choose(2);
        type("heartbeatBox", "20");
        const auto *set = only();
        QVERIFY(set);
        QCOMPARE(set->servers, std::vector{kS2});
        QCOMPARE(set->change.heartbeat, std::optional(Duration::millis(20)));
        QVERIFY(!set->change.electionTimeout);
    }

    void showsTheTimingOfTheServerThatIsAskedFor()
    {
        m_options[1].electionTimeoutMin = Duration::millis(40);
        m_options[1].heartbeat = Duration::millis(10);
        show(cluster());
        QCOMPARE(box("timeoutMinBox")->value(), 40.0); // the shortest of all
        QVERIFY(text("note").contains(QStringLiteral("different settings")));
        choose(1);
        QCOMPARE(box("timeoutMinBox")->value(), 150.0);
        choose(2);
        QCOMPARE(box("heartbeatBox")->value(), 10.0);
        QVERIFY(m_actions.empty()); // looking changes nothing
    }

    void goesBackToThePapersTiming()
    {
        m_options.assign(3, {.electionTimeoutMin = Duration::millis(10),
                             .electionTimeoutMax = Duration::millis(20),
                             .heartbeat = Duration::millis(5)});
        m_options.front().clientTimeout = Duration::seconds(3);
        show(cluster());
        QTest::mouseClick(m_panel->findChild<QToolButton *>(QStringLiteral("paperButton")),
                          Qt::LeftButton);
        const auto *set = only();
        QVERIFY(set);
        QVERIFY(set->change.electionTimeout
                == std::pair(Duration::millis(150), Duration::millis(300)));
        QCOMPARE(set->change.heartbeat, std::optional(Duration::millis(50)));
        QCOMPARE(set->change.clientTimeout, std::optional(Duration::millis(500)));
    }

    /// A lease holds only with check-quorum, so the two are switched together.
    void setsWhatGoesBeyondThePaper()
    {
        m_panel->findChild<QCheckBox *>(QStringLiteral("preVoteBox"))->click();
        QVERIFY(only() && only()->change.preVote == true && !only()->change.checkQuorum);
        m_actions.clear();
        auto *read = m_panel->findChild<QComboBox *>(QStringLiteral("readBox"));
        read->setFocus();
        QTest::keyClick(read, Qt::Key_End);
        QVERIFY(only() && only()->change.read == ReadBy::Lease
                && only()->change.checkQuorum == true);
        m_actions.clear();
        m_panel->findChild<QCheckBox *>(QStringLiteral("checkQuorumBox"))->click();
        QVERIFY(only() && only()->change.checkQuorum == false
                && only()->change.read == ReadBy::Index);
        m_options[0].preVote = true;
        m_options[0].read = ReadBy::Index;
        show(cluster());
        QVERIFY(m_panel->findChild<QCheckBox *>(QStringLiteral("preVoteBox"))->isChecked());
        QCOMPARE(read->currentIndex(), 1);
    }

private:
    void show(const std::shared_ptr<ClusterView> &view)
    {
        Snapshot snapshot;
        snapshot.view = std::make_shared<const ClusterView>(*view);
        snapshot.options = m_options;
        m_link.show(snapshot);
    }
    void choose(int place)
    {
        auto *scope = m_panel->findChild<QComboBox *>(QStringLiteral("scopeBox"));
        scope->setFocus();
        QTest::keyClick(scope, Qt::Key_Home);
        for (int i = 0; i < place; ++i)
            QTest::keyClick(scope, Qt::Key_Down);
    }
    void type(const char *name, const char *number)
    {
        box(name)->setFocus();
        box(name)->selectAll();
        QTest::keyClicks(box(name), QLatin1StringView(number));
        QTest::keyClick(box(name), Qt::Key_Return);
    }
    /// The one change that was asked for.
    const act::Set *only() const
    {
        return m_actions.size() == 1 ? std::get_if<act::Set>(&m_actions.front()) : nullptr;
    }
    QDoubleSpinBox *box(const char *name) const
    {
        return m_panel->findChild<QDoubleSpinBox *>(QLatin1StringView(name));
    }
    QLabel *label(const char *name) const
    {
        return m_panel->findChild<QLabel *>(QLatin1StringView(name));
    }
    QString text(const char *name) const { return label(name)->text(); }

    std::unique_ptr<QWidget> m_window;
    Commands *m_commands = nullptr;
    Selection *m_selection = nullptr;
    TimingPanel *m_panel = nullptr;
    std::vector<RaftOptions> m_options;
    std::vector<Action> m_actions;
    SessionLink m_link;
};

QTEST_MAIN(TestTimingPanel)
#include "tst_timing_panel.moc"
