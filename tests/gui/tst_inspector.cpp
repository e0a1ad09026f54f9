#include "gui/panels/why/inspector_model.h"
#include "gui/panels/why/inspector_panel.h"
#include "picture/views.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

using namespace flotilla;

namespace {

/// The value of a field, or "(none)".
QString valueOf(const Inspection &inspection, const QString &field)
{
    for (const InspectionLine &line : inspection.lines) {
        if (line.field == field && !line.isHeading)
            return line.value;
    }
    return QStringLiteral("(none)");
}

bool hasHeading(const Inspection &inspection, const QString &words)
{
    return std::any_of(
        inspection.lines.begin(), inspection.lines.end(),
        [&](const InspectionLine &line) { return line.isHeading && line.field == words; });
}

Snapshot of(const ViewMaker &maker)
{
    Snapshot snapshot;
    snapshot.view = std::make_shared<const ClusterView>(maker.view);
    return snapshot;
}

} // namespace

/// All that there is to know of what is pointed at or chosen.
class TestInspector : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_panel.reset();
        m_link.show({});
        m_window = std::make_unique<QWidget>();
        m_commands = new Commands(m_window.get());
        m_selection = std::make_unique<Selection>();
        m_panel = std::make_unique<InspectorPanel>(&m_link, m_selection.get(), m_commands, nullptr);
        m_panel->setTheme(Theme::light());
        m_panel->resize(340, 500);
        m_panel->show();
        (*m_commands)[CommandId::Inspect]->trigger();
    }

    /// Figure 2, in its own words.
    void tellsALeadersWholeState()
    {
        ViewMaker maker(5);
        maker.lead(3);
        Status &status = maker.server(3).status;
        status.votedFor = NodeId{2};
        status.lastApplied = Index{6};
        status.peers.insert(NodeId{0});
        status.nextIndex[0] = Index{9};
        status.matchIndex[0] = Index{8};
        const Inspection told = inspect(of(maker), NodeId{2});
        QCOMPARE(told.name, QStringLiteral("S3"));
        QCOMPARE(told.kind, QStringLiteral("leader of term 4"));
        QCOMPARE(valueOf(told, QStringLiteral("currentTerm")), QStringLiteral("4"));
        QCOMPARE(valueOf(told, QStringLiteral("votedFor")), QStringLiteral("S3"));
        QCOMPARE(valueOf(told, QStringLiteral("commitIndex")), QStringLiteral("7"));
        QCOMPARE(valueOf(told, QStringLiteral("lastApplied")), QStringLiteral("6"));
        QCOMPARE(valueOf(told, QStringLiteral("S1")), QStringLiteral("nextIndex 9, matchIndex 8"));
        QVERIFY(hasHeading(told, QStringLiteral("Persistent state (Figure 2)")));
    }

    void tellsHowFarAClockIsAhead()
    {
        ViewMaker maker(3);
        maker.server(2).clockOffset = Duration::millis(60);
        Snapshot snapshot = of(maker);
        snapshot.options.resize(3);
        const auto clockOf = [&](std::uint8_t server) {
            return valueOf(inspect(snapshot, NodeId{server}), QStringLiteral("server clock"));
        };
        QCOMPARE(clockOf(0), QStringLiteral("same as virtual time"));
        QCOMPARE(clockOf(1), QStringLiteral("60.0 ms ahead of virtual time"));
    }

    void countsACandidatesVotes()
    {
        ViewMaker maker(5);
        maker.stand(2, 5, 2);
        const Inspection told = inspect(of(maker), NodeId{1});
        QCOMPARE(valueOf(told, QStringLiteral("votes received from")), QStringLiteral("S2, S3"));
        QCOMPARE(valueOf(told, QStringLiteral("votes")), QStringLiteral("2 of 5, 3 needed"));
    }

    /// Of a crashed server only its disk is left; a commitIndex would be made up.
    void tellsOfACrashedServerWhatItsDiskHolds()
    {
        ViewMaker maker(3);
        maker.crash(1);
        const Inspection told = inspect(of(maker), NodeId{0});
        QCOMPARE(valueOf(told, QStringLiteral("currentTerm")), QStringLiteral("4"));
        QCOMPARE(valueOf(told, QStringLiteral("commitIndex")), QStringLiteral("(none)"));
        QCOMPARE(valueOf(told, QStringLiteral("down since")), QStringLiteral("0.902 s"));
    }

    void tellsEveryFieldOfAMessage()
    {
        ViewMaker maker(3);
        AppendEntries request;
        request.prevLogIndex = Index{7};
        request.prevLogTerm = Term{3};
        request.leaderCommit = Index{6};
        request.entries = {{Term{4}, makeCommand("x=3")}, {Term{4}, nullptr}};
        maker.send(3, 1, request, 0.5);
        const Inspection told = inspect(of(maker), MessageHit{1});
        const std::pair<const char *, const char *> fields[] = {{"type", "AppendEntries"},
                                                                {"from", "S3"},
                                                                {"to", "S1"},
                                                                {"term", "4"},
                                                                {"prevLogIndex", "7"},
                                                                {"prevLogTerm", "3"},
                                                                {"leaderCommit", "6"},
                                                                {"terms of entries", "4,4"},
                                                                {"index 8, term 4", "\"x=3\""},
                                                                {"index 9, term 4", "no-op"},
                                                                {"remaining", "5.0 ms"}};
        for (const auto &[field, value] : fields)
            QCOMPARE(valueOf(told, QLatin1StringView(field)), QLatin1StringView(value));
    }

    /// The answer can be foreseen: what the receiver has stands beside what is sent.
    void foretellsWhatTheReceiverWillSay()
    {
        ViewMaker maker(3);
        maker.fillLogs(); // of terms 1, 1, 3, 3, 4, 4, 4
        const auto said = [&maker](const MessageBody &body, std::uint64_t term, const char *field) {
            maker.view.inFlight.clear();
            maker.send(3, 1, body, 0.5, term);
            return valueOf(inspect(of(maker), MessageHit{1}), QLatin1StringView(field));
        };
        const auto entries = [](std::uint32_t after, std::uint64_t ofTerm) {
            return AppendEntries{Index{after}, Term{ofTerm}, {{Term{4}, nullptr}}, Index{}};
        };
        QCOMPARE(said(entries(7, 4), 4, "entry 7"), QStringLiteral("term 4, matches"));
        QCOMPARE(said(entries(4, 2), 4, "entry 4"),
                 QStringLiteral("term 3, not 2: it must reject the message"));
        QCOMPARE(said(entries(9, 4), 4, "entry 9"),
                 QStringLiteral("missing: it must reject the message"));
        QCOMPARE(said(entries(2, 1), 4, "entry 3"),
                 QStringLiteral("term 3, conflicts: it must be deleted with all later entries"));
        QCOMPARE(said(entries(7, 4), 3, "currentTerm"),
                 QStringLiteral("4, newer: it must reject the message"));
        QCOMPARE(said(RequestVote{Index{6}, Term{4}}, 5, "last entry"),
                 QStringLiteral("index 7, term 4: the candidate's log is older"));
        QCOMPARE(said(RequestVote{Index{2}, Term{5}}, 6, "last entry"),
                 QStringLiteral("index 7, term 4: the candidate's log is up to date"));
        maker.server(1).status.votedFor = NodeId{1};
        QCOMPARE(said(RequestVote{Index{7}, Term{4}}, 4, "votedFor"),
                 QStringLiteral("S2: it must reject the candidate"));
    }

    /// "If it receives a command whose serial number has already been executed …" (§8)
    void tellsTheSessionsOfAServer()
    {
        ViewMaker maker(3, 2);
        ServerView &server = maker.server(1);
        server.log.append({Term{4}, makeCommand("x=1", "C1", 1)});
        server.log.append({Term{4}, makeCommand("y=1", "C2", 1)});
        server.log.append({Term{4}, makeCommand("x=2", "C1", 2)});
        server.log.append({Term{4}, makeCommand("x=3", "C1", 3)}); // not applied yet
        server.status.lastApplied = Index{3};
        const Inspection told = inspect(of(maker), NodeId{0});
        QCOMPARE(valueOf(told, QStringLiteral("C1")),
                 QStringLiteral("number 2, “x=2”, at index 3"));
        QCOMPARE(valueOf(told, QStringLiteral("C2")),
                 QStringLiteral("number 1, “y=1”, at index 2"));
    }

    void tellsBothWaysOfALink()
    {
        ViewMaker maker(3);
        maker.cut(1, 2, false);
        const Inspection told = inspect(of(maker), LinkHit{NodeId{0}, NodeId{1}});
        std::vector<QString> states;
        for (const InspectionLine &line : told.lines) {
            if (line.field == QStringLiteral("state"))
                states.push_back(line.value);
        }
        QCOMPARE(states, (std::vector{QStringLiteral("cut"), QStringLiteral("up")}));
    }

    /// What is chosen stays; what the pointer goes over is shown as long as it is there.
    void staysOnTheChosenWhileThePointerIsElsewhere()
    {
        m_link.show(of(ViewMaker(3)));
        const auto *name = m_panel->findChild<QCheckBox *>(QStringLiteral("inspectorFold"));
        m_selection->choose(NodeId{1});
        QCOMPARE(name->text(), QStringLiteral("State of S2"));
        m_selection->point(NodeId{2});
        QCOMPARE(name->text(), QStringLiteral("State of S3"));
        m_selection->point({});
        QCOMPARE(name->text(), QStringLiteral("State of S2"));
    }

    void saysWhatToDoWhenNothingIsChosen()
    {
        m_link.show(of(ViewMaker(3)));
        const auto *note = m_panel->findChild<QLabel *>(QStringLiteral("emptyNote"));
        QVERIFY(note->isVisible());
        m_selection->choose(NodeId{1});
        QVERIFY(!note->isVisible());
    }

    /// A running clock must not scroll the list back, nor drop what is selected in it.
    void changesOnlyTheValuesThatChanged()
    {
        ViewMaker maker(3);
        InspectorModel model;
        const QAbstractItemModelTester tester(&model);
        model.show(inspect(of(maker), NodeId{0}).lines);
        const QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
        const QSignalSpy changes(&model, &QAbstractItemModel::dataChanged);
        maker.server(1).status.commitIndex = Index{7};
        model.show(inspect(of(maker), NodeId{0}).lines);
        QCOMPARE(resets.size(), 0);
        QCOMPARE(changes.size(), 1);
    }

    void copiesWhatIsSelected()
    {
        m_link.show(of(ViewMaker(3)));
        m_selection->choose(NodeId{0});
        auto *list = m_panel->findChild<QTreeView *>();
        list->setCurrentIndex(list->model()->index(1, 0));
        list->actions().front()->trigger();
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("currentTerm\t4\n"));
        QVERIFY(m_panel->text(false).startsWith(QStringLiteral("S1\tfollower in term 4\n")));
    }

    /// A command that looks like markup is a command.
    void showsUserTextAsItIs()
    {
        ViewMaker maker(3, 1);
        maker.send(Names::clientId(0), NodeId{0}, ClientRequest{makeCommand("<b>x</b>", "C1", 1)},
                   0.5);
        m_link.show(of(maker));
        m_selection->choose(MessageHit{1});
        const auto *kind = m_panel->findChild<QLabel *>(QStringLiteral("inspectedKind"));
        QVERIFY(kind->text().contains(QStringLiteral("<b>x</b>")));
        QCOMPARE(kind->textFormat(), Qt::PlainText);
        QVERIFY(kind->toolTip().contains(QStringLiteral("&lt;b&gt;")));
    }

private:
    std::unique_ptr<QWidget> m_window;
    Commands *m_commands = nullptr; // the window's
    std::unique_ptr<Selection> m_selection;
    std::unique_ptr<InspectorPanel> m_panel;
    SessionLink m_link;
};

QTEST_MAIN(TestInspector)
#include "tst_inspector.moc"
