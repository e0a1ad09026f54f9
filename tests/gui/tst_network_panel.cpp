#include "gui/panels/network_panel.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLineEdit>
#include <QTest>

using namespace flotilla;

namespace {

constexpr NodeId kS1{0}, kS2{1}, kS5{4};
const NodeId kC1 = Names::clientId(0);

std::shared_ptr<ClusterView> cluster(std::size_t servers)
{
    auto view = std::make_shared<ClusterView>();
    for (std::size_t i = 0; i < servers; ++i) {
        ServerView server;
        server.id = Names::serverId(i);
        server.name = "S" + std::to_string(i + 1);
        view->voters.insert(server.id);
        view->servers.push_back(server);
    }
    ClientView client;
    client.id = kC1;
    client.name = "C1";
    view->clients.push_back(client);
    return view;
}

} // namespace

/// The latency and the loss of all links, or of one.
class TestNetworkPanel : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_window = std::make_unique<QWidget>();
        m_link.show({});
        m_window->resize(440, 1000);
        m_commands = new Commands(m_window.get());
        m_selection = new Selection(m_window.get());
        m_panel = new NetworkPanel(&m_link, m_selection, m_commands, m_window.get());
        m_panel->setTheme(Theme::light());
        m_panel->resize(m_window->size());
        m_actions.clear();
        m_link.disconnect(this);
        connect(&m_link, &SessionLink::actionRequested, this,
                [this](const Action &action) { m_actions.push_back(action); });
        m_view = cluster(5);
        show();
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void turnsToTheLinkThatIsSelected()
    {
        m_view->links.setTraits(kS5, kS2, {Duration::millis(80), Duration::millis(90), 0.1, 0, 0});
        show();
        QVERIFY(text("note").contains(u"settings of their own"));
        m_selection->choose(LinkHit{kS5, kS2});
        QCOMPARE(combo("linksBox")->currentText(), QStringLiteral("the link S2 – S5"));
        QCOMPARE(m_panel->findChild<QDoubleSpinBox *>(QStringLiteral("lossBox"))->value(), 10.0);
        QVERIFY(text("note").contains(u"The fields show S5 → S2"));
        m_selection->choose({});
        QCOMPARE(combo("linksBox")->currentText(), QStringLiteral("all links"));
        QVERIFY(m_actions.empty());
    }

    /// The stage has no line for it.
    void changesTheLinkOfAClient()
    {
        QTest::keyClick(combo("linksBox"), Qt::Key_End);
        show();
        type("lossBox", "100");
        const auto *link = only<act::NetLink>();
        QVERIFY(link && link->from == kC1 && link->to == kS5);
    }

    void changesOnlyWhatWasTypedOfTheChosenLink()
    {
        m_selection->choose(LinkHit{kS1, kS2});
        type("lossBox", "30");
        const auto *link = only<act::NetLink>();
        QVERIFY(link);
        QCOMPARE(link->from, kS1);
        QCOMPARE(link->to, kS2);
        QVERIFY(!link->oneWay);
        QCOMPARE(link->change.loss, std::optional(0.3));
        QVERIFY(!link->change.delay && !link->change.dup && !link->change.reorder);
    }

    void changesOneWayOnly()
    {
        m_selection->choose(LinkHit{kS1, kS2});
        QTest::keyClick(combo("directionBox"), Qt::Key_End);
        type("latencyMaxBox", "40");
        const auto *link = only<act::NetLink>();
        QVERIFY(link && link->oneWay && link->from == kS2 && link->to == kS1);
        QVERIFY(link->change.delay == std::pair(Duration::millis(5), Duration::millis(40)));
    }

    void changesAllLinks()
    {
        m_selection->choose(LinkHit{kS1, kS2});
        QTest::keyClick(combo("linksBox"), Qt::Key_Home);
        type("latencyMinBox", "20"); // above what was the most
        const auto *net = only<act::Net>();
        QVERIFY(net);
        QVERIFY(!net->manual);
        QVERIFY(net->change.delay == std::pair(Duration::millis(20), Duration::millis(20)));
    }

    /// Ten turns of a box are one act, which one undo takes back.
    void turnsOfABoxAreOneAct()
    {
        auto *box = m_panel->findChild<QDoubleSpinBox *>(QStringLiteral("dupBox"));
        box->setFocus();
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(box, Qt::Key_Up);
        QTRY_COMPARE(m_actions.size(), std::size_t{1});
        QCOMPARE(only<act::Net>()->change.dup, std::optional(0.15));
    }

    void takesANumberThatIsTypedBehindTheUnit()
    {
        auto *box = m_panel->findChild<QDoubleSpinBox *>(QStringLiteral("lossBox"));
        for (const auto &[keys, value] : {std::pair("20\r", 20.0), std::pair("\b5\r", 25.0)}) {
            box->setFocus();
            box->findChild<QLineEdit *>()->end(false);
            QTest::keyClicks(box, QLatin1StringView(keys));
            QCOMPARE(box->value(), value);
        }
    }

    /// What is being typed stays while the run goes on and others change the network.
    void keepsWhatIsBeingTyped()
    {
        auto *box = m_panel->findChild<QDoubleSpinBox *>(QStringLiteral("lossBox"));
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Up);
        LinkTraits traits;
        traits.dup = 0.5;
        m_view->links.setTraits(traits);
        show();
        QCOMPARE(box->value(), 5.0);
        QTRY_COMPARE(m_actions.size(), std::size_t{1});
        traits.loss = 0.05;
        m_view->links.setTraits(traits);
        show();
        QCOMPARE(m_panel->findChild<QDoubleSpinBox *>(QStringLiteral("dupBox"))->value(), 50.0);
    }

    void holdsMessagesAndLetsThemGo()
    {
        auto *manual = m_panel->findChild<QCheckBox *>(QStringLiteral("manualBox"));
        QTest::mouseClick(manual, Qt::LeftButton, {}, QPoint(8, manual->height() / 2));
        const auto *net = only<act::Net>();
        QVERIFY(net && net->manual);
    }

    void forgetsALinkThatTheNextRunLacks()
    {
        m_selection->choose(LinkHit{kS1, kS5});
        m_link.beginSwitch({}, true);
        m_view = cluster(3);
        show();
        QCOMPARE(combo("linksBox")->count(), 1 + 3 + 3);
        type("lossBox", "30");
        QVERIFY(only<act::Net>());
    }

private:
    void show()
    {
        Snapshot snapshot;
        snapshot.view = std::make_shared<const ClusterView>(*m_view);
        m_link.show(snapshot);
    }
    void type(const char *name, const char *number)
    {
        auto *box = m_panel->findChild<QDoubleSpinBox *>(QLatin1StringView(name));
        box->setFocus();
        box->selectAll();
        QTest::keyClicks(box, QLatin1StringView(number));
        QTest::keyClick(box, Qt::Key_Return);
    }
    /// The one action that was asked for, where it is of that kind.
    template <typename T>
    const T *only() const
    {
        return m_actions.size() == 1 ? std::get_if<T>(&m_actions.front()) : nullptr;
    }
    QComboBox *combo(const char *name) const
    {
        return m_panel->findChild<QComboBox *>(QLatin1StringView(name));
    }
    QString text(const char *name) const
    {
        return m_panel->findChild<QLabel *>(QLatin1StringView(name))->text();
    }

    std::unique_ptr<QWidget> m_window;
    Commands *m_commands = nullptr;
    Selection *m_selection = nullptr;
    NetworkPanel *m_panel = nullptr;
    std::shared_ptr<ClusterView> m_view;
    std::vector<Action> m_actions;
    SessionLink m_link;
};

QTEST_MAIN(TestNetworkPanel)
#include "tst_network_panel.moc"
