#include "gui/canvas/cluster_canvas.h"
#include "gui/finder/finder_bar.h"
#include "gui/main_window.h"
#include "gui/panels/rules/broken_rules_bar.h"
#include "gui/time/autopilot_bar.h"
#include "gui/time/until_bar.h"
#include "gui/widget_faults.h"
#include "gui/widgets/message_bar.h"
#include "gui/window/side_panel.h"

#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace flotilla;

namespace {

Snapshot fiveServers()
{
    auto view = std::make_shared<ClusterView>();
    for (std::uint8_t i = 0; i < 5; ++i) {
        ServerView server;
        server.id = NodeId{i};
        server.name = "S" + std::to_string(i + 1);
        view->voters.insert(server.id);
        view->servers.push_back(server);
    }
    Snapshot snapshot;
    snapshot.view = view;
    snapshot.options.resize(5);
    return snapshot;
}

} // namespace

/// Messages and controls that come and go have a place of their own: the stage keeps its place and its size.
class TestNotices : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_notices"));
    }
    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_window->showOpened(fiveServers());
        QTest::qWait(0);
    }
    void cleanup() { m_window.reset(); }

    void nothingMovesOrCoversTheStage_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("hidesPanel");
        QTest::addRow("laptop") << QSize(1366, 768) << false;
        QTest::addRow("laptop, no panel") << QSize(1366, 768) << true;
        QTest::addRow("phone") << QSize(390, 844) << false;
        QTest::addRow("phone, no panel") << QSize(390, 844) << true;
    }
    void nothingMovesOrCoversTheStage()
    {
        QFETCH(const QSize, size);
        QFETCH(const bool, hidesPanel);
        m_window->resize(size);
        m_window->side().choose(hidesPanel ? std::nullopt : std::optional(CommandId::ShowRules));
        QVERIFY(test::settleLayouts());
        const QRect before = placeOf(canvas());
        Snapshot snapshot = fiveServers();
        snapshot.autopilot.on = true;
        for (RaftOptions &options : snapshot.options)
            options.broken.insert(Rule::OneVote);
        m_window->showSnapshot(snapshot);
        Q_EMIT m_window->session().refused(
            QStringLiteral("Words that are long enough to need several lines, "
                           "so that the cards below them have to give way."));
        m_window->commands()[CommandId::RunUntil]->trigger();
        auto *finder = m_window->findChild<FinderBar *>();
        finder->tell(FinderBar::State::Found,
                     QStringLiteral("Found in 1,234 runs: two leaders in one term."));
        const QList<QWidget *> cards{
            m_window->findChild<MessageBar *>(), m_window->findChild<BrokenRulesBar *>(),
            m_window->findChild<AutopilotBar *>(), m_window->findChild<UntilBar *>(), finder};
        QVERIFY(test::settleLayouts());
        QCOMPARE(placeOf(canvas()), before);
        const auto *notices = m_window->findChild<QWidget *>(QStringLiteral("notices"));
        for (const QWidget *card : cards)
            QVERIFY2(card->isVisible() && notices->isAncestorOf(card),
                     card->metaObject()->className());
        QVERIFY(!cards.front()->visibleRegion().isEmpty()); // the message comes first
        QStringList faults;
        test::addWidgetFaults(*m_window, faults);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    /// A click on a rule's switch brings a notice, and a click on its button brings another.
    void aNoticeMovesNoButtonThatLedToIt()
    {
        m_window->side().choose(CommandId::ShowRules);
        QVERIFY(test::settleLayouts());
        const auto *rules = m_window->findChild<QWidget *>(QStringLiteral("rulesView"));
        const QPoint switches = placeOf(rules).topLeft();
        Snapshot snapshot = fiveServers();
        snapshot.options.front().broken.insert(Rule::OneVote);
        m_window->showSnapshot(snapshot);
        QVERIFY(test::settleLayouts());
        QCOMPARE(placeOf(rules).topLeft(), switches);
        const auto *bar = m_window->findChild<BrokenRulesBar *>();
        const QRect before = placeOf(bar);
        m_window->findChild<FinderBar *>()->tell(FinderBar::State::Looking,
                                                 QStringLiteral("Searching"));
        QVERIFY(test::settleLayouts());
        QCOMPARE(placeOf(bar), before);
    }

    void aNoteGoesAwayAndAProblemStays()
    {
        QWidget page;
        MessageBar problem(&page);
        MessageBar offer(&page);
        MessageBar note(&page);
        problem.tell(MessageBar::Tone::Problem, QStringLiteral("No"));
        offer.tell(MessageBar::Tone::Offer, QStringLiteral("Gone"), QStringLiteral("Restore"),
                   [] {});
        note.tell(MessageBar::Tone::Note, QStringLiteral("Saved to a file"));
        QVERIFY(!note.isHidden());
        QTRY_VERIFY_WITH_TIMEOUT(note.isHidden(), 30'000);
        QVERIFY(!problem.isHidden() && !offer.isHidden());
    }

private:
    [[nodiscard]] ClusterCanvas *canvas() const { return m_window->findChild<ClusterCanvas *>(); }
    [[nodiscard]] QRect placeOf(const QWidget *widget) const
    {
        return {widget->mapTo(m_window.get(), QPoint()), widget->size()};
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestNotices)
#include "tst_notices.moc"
