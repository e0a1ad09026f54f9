#include "gui/panels/why/why_panel.h"

#include "explain/headline.h"
#include "model/story/run_story.h"
#include "picture/cluster_painter.h"
#include "picture/stage/stage_layout.h"
#include "sim/recorded.h"

#include <QAction>
#include <QImage>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

Snapshot snapshotOf(const Engine &engine)
{
    Snapshot snapshot;
    snapshot.view = std::make_shared<ClusterView>(engine.view());
    snapshot.timeline = engine.timeline();
    return snapshot;
}

QImage painted(const ClusterView &view, const PaintOptions &options)
{
    QImage image(600, 500, QImage::Format_RGB32);
    QPainter painter(&image);
    const ClusterLayout layout = circleAloneIn(view, image.rect(), Theme::light());
    paintGround(painter, view, Theme::light(), layout);
    paintMoving(painter, view, view.now, Theme::light(), layout, options);
    return image;
}

} // namespace

/// Why, and why not, as the window tells it.
class TestWhyPanel : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_panel.reset();
        m_link.show({});
        m_window = std::make_unique<QWidget>();
        m_selection = std::make_unique<Selection>();
        m_panel = std::make_unique<WhyPanel>(&m_link, m_selection.get(),
                                             new Commands(m_window.get()), nullptr);
        m_panel->setTheme(Theme::light());
        m_panel->resize(420, 500);
        m_panel->QWidget::show();
        QVERIFY(QTest::qWaitForWindowExposed(m_panel.get()));
        m_run = eventfulRun();
    }

    void tellsTheChainOfACommit()
    {
        m_link.show(snapshotOf(*m_run));
        m_selection->choose(S2);
        m_selection->takeUp(EntryHit{S2, Index{3}});
        m_selection->ask();
        QCOMPARE(title(), QStringLiteral("Why is entry 3 of S2 committed?"));
        QCOMPARE(row(0), QStringLiteral("Why is this entry safe?"));
        const Argument &drawn = m_selection->lit().argument;
        QCOMPARE(drawn.groups.size(), std::size_t{2});
        QVERIFY(!drawn.stressed.empty());
        QCOMPARE(drawn.stressed.bits(),
                 drawn.groups[0].servers.bits() & drawn.groups[1].servers.bits());
        QVERIFY(row(3).startsWith(QStringLiteral("S2 committed entry")));
        QVERIFY(list()->model()->rowCount() > 7);
    }

    /// No server knows of the commit any more, but it has happened.
    void tellsOfACommitAfterAllHaveCrashed()
    {
        for (const NodeId id : {S1, S2, S3, S4, S5})
            perform(*m_run, act::Crash{id});
        Snapshot snapshot = snapshotOf(*m_run);
        snapshot.view = std::make_shared<ClusterView>(snapshot.timeline.at(m_run->now()));
        m_link.show(snapshot);
        m_selection->takeUp(EntryHit{S3, Index{2}});
        m_selection->ask();
        QCOMPARE(title(), QStringLiteral("Why is entry 2 of S3 committed?"));
        QVERIFY2(row(3).startsWith(QStringLiteral("It is committed, but S3")), qPrintable(row(3)));
        QVERIFY2(row(4).startsWith(QStringLiteral("S1 committed entry 2")), qPrintable(row(4)));
    }

    void tellsANewViolationAsAStoryWhoseStepsAreAClickAway()
    {
        Recorded run(clusterOf(3));
        OptionsChange change;
        change.rulesOff.insert(Rule::OneVote);
        perform(run, act::Set{{}, change});
        perform(run, act::Timeout{S1});
        perform(run, act::Timeout{S2});
        runFor(run, Duration::millis(100));
        Snapshot snapshot = snapshotOf(run);
        snapshot.violations = run.violations();
        m_link.show(snapshot);
        QCOMPARE(title(), QStringLiteral("Election Safety is violated. Why?"));
        QCOMPARE(row(0), u"S2 votes for S1. A rule is off: it has voted for S2 already.");
        QVERIFY2(row(1).startsWith(QStringLiteral("The rule “One vote per term” is off.")),
                 qPrintable(row(1)));
        QSignalSpy looks(&m_link, &SessionLink::lookRequested);
        Q_EMIT list()->clicked(list()->model()->index(2, 0));
        QCOMPARE(looks.size(), 1);
        QVERIFY(looks[0][0].value<Instant>() < run.violations().front().at);

        const Violation &violation = run.violations().front();
        const Headline headline = headlineOf(snapshot.timeline.at(violation.at), {},
                                             run.violations(), &snapshot.timeline);
        QVERIFY(headline.isBroken);
        QCOMPARE(headline.argument.groups.size(), std::size_t{2}); // the voters of each leader
        QSignalSpy films(m_panel.get(), &WhyPanel::filmRequested);
        m_panel->findChild<QPushButton *>(QStringLiteral("exportStoryButton"))->click();
        QCOMPARE(films.size(), 1);
        QVERIFY(films[0][0].value<Instant>() < violation.at);
        QCOMPARE(films[0][1].value<Instant>(), violation.at);
    }

    void doesNotExplainWhatAClientNeverAsked()
    {
        const auto run = std::make_unique<Recorded>(clusterOf(3, 1));
        m_link.show(snapshotOf(*run));
        m_selection->choose(C1);
        m_selection->ask();
        QCOMPARE(title(), QStringLiteral("C1 has not sent a command yet"));
        QVERIFY(row(0).startsWith(QStringLiteral("Send a command")));
    }

    void goesToTheStepThatIsClicked()
    {
        m_link.show(snapshotOf(*m_run));
        m_selection->choose(S3);
        m_selection->ask();
        QSignalSpy looks(&m_link, &SessionLink::lookRequested);
        const QModelIndex cause = list()->model()->index(2, 0);
        list()->scrollTo(cause);
        QTRY_VERIFY(list()->viewport()->rect().contains(list()->visualRect(cause).center()));
        QTest::mouseClick(list()->viewport(), Qt::LeftButton, {},
                          list()->visualRect(cause).center());
        QCOMPARE(looks.size(), 1);
        const Instant at = looks[0][0].value<Instant>();
        QVERIFY(at < m_run->now());
        const Timeline timeline = m_run->timeline();
        bool isMoment = false;
        timeline.forEach(0, timeline.end(), [&](const Moment &moment) {
            isMoment = isMoment || (moment.at == at && moment.seq == looks[0][1].toULongLong());
        });
        QVERIFY(isMoment);
        QVERIFY(std::holds_alternative<NodeId>(m_selection->chosen()));
    }

    void lightsTheChainAsLongAsItCanBeRead()
    {
        m_link.show(snapshotOf(*m_run));
        m_selection->choose(S2);
        m_selection->ask();
        const Lit lit = m_selection->lit();
        QVERIFY(std::find(lit.endpoints.begin(), lit.endpoints.end(), S2) != lit.endpoints.end());
        QVERIFY(!lit.messages.empty());
        m_panel->hide();
        QVERIFY(m_selection->lit() == Lit());
        m_panel->QWidget::show();
        QVERIFY(m_selection->lit() == lit);

        PaintOptions options;
        options.lit = {S2};
        QVERIFY(painted(m_run->view(), options) != painted(m_run->view(), {}));
    }

    void offersUntriedRepairsForServersThatCannotBeSimulated()
    {
        for (const NodeId server : {S3, S4, S5})
            perform(*m_run, act::Crash{server});
        perform(*m_run, act::Propose{S2, "waits"});
        Snapshot snapshot = snapshotOf(*m_run);
        snapshot.can.repeats = false;
        m_link.show(snapshot);
        m_selection->takeUp(EntryHit{S2, m_run->server(S2).log.lastIndex()});
        m_selection->ask();
        const auto *sentence = m_panel->findChild<QLabel *>(QStringLiteral("adviceSentence"));
        QVERIFY(sentence->isVisible() && sentence->text().endsWith(u"try:"));
        snapshot.can.takes = [](const Action &) { return false; };
        m_link.show(snapshot);
        QVERIFY(!sentence->isVisible() && row(0).contains(u"it needs 3"));
    }

    void saysThatTheSelectedEntryWasDeleted_data()
    {
        QTest::addColumn<std::uint32_t>("index");
        QTest::addColumn<bool>("isAskedBefore");
        QTest::addColumn<bool>("hasSnapshot");
        QTest::newRow("replaced") << 2U << true << false;
        QTest::newRow("asked afterwards") << 2U << false << false;
        QTest::newRow("replaced by a snapshot") << 2U << true << true;
        QTest::newRow("beyond the new log") << 3U << true << false;
    }
    void saysThatTheSelectedEntryWasDeleted()
    {
        QFETCH(std::uint32_t, index);
        QFETCH(bool, isAskedBefore);
        QFETCH(bool, hasSnapshot);
        Recorded run(clusterOf(3));
        // The window does this before the panel gets the snapshot.
        connect(&m_link, &SessionLink::frameChanged, m_selection.get(),
                [this](const Snapshot &shown) { m_selection->keepTo(shown.view.get()); });
        const auto show = [&] {
            Snapshot snapshot = snapshotOf(run);
            snapshot.view = std::make_shared<ClusterView>(snapshot.timeline.at(run.now()));
            m_link.show(snapshot);
        };
        elect(run, S1);
        perform(run, act::Isolate{S1});
        perform(run, act::Propose{S1, "Pay 17 euros to Anna"});
        perform(run, act::Propose{S1, "Pay 17 euros to Anna"});
        show();
        m_selection->choose(EntryHit{S1, Index{index}});
        if (isAskedBefore)
            m_selection->ask();
        elect(run, S2);
        if (hasSnapshot)
            perform(run, act::Compact{S2});
        perform(run, act::Heal{});
        for (int i = 0; i < 3; ++i) {
            runFor(run, Duration::millis(200));
            show();
        }
        if (!isAskedBefore)
            m_selection->ask();
        QVERIFY2(title().startsWith(QStringLiteral("Why was entry %1 of S1 deleted?").arg(index)),
                 qPrintable(title()));
        QCOMPARE(row(0), u"S1 no longer has \"Pay 17 euros to Anna\" from term 1");
        QCOMPARE(row(1) == u"In its place is a no-op from term 2", index == 2);
        m_selection->choose(EntryHit{S1, Index{2}});
        m_selection->ask();
        QCOMPARE(title(), u"Why is entry 2 of S1 committed?");
    }

    void namesTheServerThatStartedAPassedOnTerm()
    {
        Recorded run(clusterOf(3));
        elect(run, S1);
        perform(run, act::SetLink{S1, S3, false, false});
        perform(run, act::Propose{S1, "only on S1 and S2"});
        perform(run, act::Timeout{S3});
        runFor(run, Duration::millis(90));
        Snapshot snapshot = snapshotOf(run);
        snapshot.news.steps = snapshot.timeline.story().stepCount();
        m_link.show(snapshot);
        QCOMPARE(title(), u"Why did S1 become a follower?");
        QCOMPARE(row(2), u"S3 started this term. S2 only passed it on.");
    }

    void tellsOfALineOfWhatHappened()
    {
        m_link.show(snapshotOf(*m_run));
        const Timeline timeline = m_run->timeline();
        const auto commit = timeline.next(0, Mark::Commit);
        QVERIFY(commit);
        const Moment moment = timeline.moment(*commit);
        m_selection->takeUp(EventHit{moment.who, moment.at, moment.seq});
        m_selection->ask();
        QVERIFY(title().startsWith(QStringLiteral("Why is entry 1 of S1 committed?")));
        // Another thing that is pointed at comes first.
        m_selection->point(S4);
        m_selection->ask();
        QVERIFY(title().contains(QStringLiteral("S4")));
    }

private:
    [[nodiscard]] QString title() const
    {
        return m_panel->findChild<QLabel *>(QStringLiteral("whyTitle"))->text();
    }
    [[nodiscard]] QListView *list() const
    {
        return m_panel->findChild<QListView *>(QStringLiteral("whyView"));
    }
    [[nodiscard]] QString row(int number) const
    {
        return list()->model()->index(number, 0).data().toString();
    }

    std::unique_ptr<QWidget> m_window;
    std::unique_ptr<Selection> m_selection;
    std::unique_ptr<WhyPanel> m_panel;
    std::unique_ptr<Recorded> m_run;
    SessionLink m_link;
};

QTEST_MAIN(TestWhyPanel)
#include "tst_why_panel.moc"
