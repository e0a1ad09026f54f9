#include "gui/base/keyboard.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/dialogs/palette_delegate.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/practice/practice_commands.h"
#include "session/session_thread.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QFile>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace flotilla;

namespace {

/// The letter that a menu or a command is reached by in its menu, if any.
QChar mnemonicOf(const QString &text)
{
    const QString bare = QString(text).remove(QStringLiteral("&&"));
    const qsizetype at = bare.indexOf(u'&');
    return at >= 0 && at + 1 < bare.size() ? bare[at + 1].toLower() : QChar();
}

QStringList lettersTwice(const QList<QAction *> &entries)
{
    QStringList twice;
    QMap<QChar, QString> taken;
    for (const QAction *entry : entries) {
        const QChar letter = mnemonicOf(entry->text());
        if (!letter.isNull() && taken.contains(letter))
            twice << taken[letter] + QStringLiteral(" / ") + entry->text();
        taken.insert(letter, entry->text());
    }
    return twice;
}

/// A leader, a server that is down, a paused one.
Snapshot oneOfEach()
{
    auto view = std::make_shared<ClusterView>();
    for (std::uint8_t i = 0; i < 3; ++i) {
        ServerView server;
        server.id = NodeId{i};
        server.name = "S" + std::to_string(i + 1);
        server.up = i != 1;
        server.paused = i == 2;
        server.status.role = i == 0 ? Role::Leader : Role::Follower;
        view->voters.insert(server.id);
        view->servers.push_back(server);
    }
    Snapshot snapshot;
    snapshot.view = view;
    return snapshot;
}

/// What the offscreen screen can't do is no complaint of the window.
const QRegularExpression &complaint()
{
    static const QRegularExpression pattern(QStringLiteral("^(?!This plugin does not support)"));
    return pattern;
}

} // namespace

/// Every command there is: found in each of its places, and done in every kind of cluster.
class TestActionWalk : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_action_walk"));
    }

    void init()
    {
        QSettings().clear();
        QTest::failOnWarning(complaint());
        m_folder = std::make_unique<QTemporaryDir>();
        QSettings().setValue(QStringLiteral("folder"), m_folder->path()); // for file dialogs
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_asked.clear();
        connect(&m_window->session(), &SessionLink::openRequested, this,
                [this](const RunSource &run) {
                    if (!m_session)
                        m_asked.push_back(run);
                });
        m_window->resize(1400, 900);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    void saysWhatEachCommandDoes()
    {
        for (const QAction *action : commands().all()) {
            const QByteArray name = action->objectName().toUtf8();
            QVERIFY2(!Commands::nameOf(action).isEmpty(), name.constData());
            QVERIFY2(!action->statusTip().isEmpty(), name.constData());
            QVERIFY2(action->toolTip().startsWith(action->statusTip()), name.constData());
            const QString keys = keyText(action->shortcut());
            QVERIFY2(action->toolTip().contains(keys), name.constData());
        }
    }

    /// The shortcut editor lists the commands of this table and no others.
    void everyKeyCanBeChanged()
    {
        for (QAction *action : m_window->findChildren<QAction *>()) {
            const bool isForOneWidget =
                action->shortcutContext() == Qt::WidgetShortcut
                || action->shortcutContext() == Qt::WidgetWithChildrenShortcut;
            const auto &all = commands().all();
            if (!action->shortcut().isEmpty() && !isForOneWidget)
                QVERIFY2(std::find(all.begin(), all.end(), action) != all.end(),
                         qPrintable(action->text()));
        }
    }

    /// The frequent commands are in the menus, each with a letter. The command search has all.
    void theMenusAreShort()
    {
        m_window->showOpened(oneOfEach());
        int entries = 0;
        for (const QAction *title : bar()->actions())
            for (const QAction *entry : title->menu()->actions()) {
                if (entry->isSeparator() || !entry->isVisible())
                    continue;
                ++entries;
                QVERIFY2(!entry->shortcut().isEmpty() || !mnemonicOf(entry->text()).isNull(),
                         qPrintable(entry->text()));
            }
        QVERIFY2(entries > 30 && entries <= 48, qPrintable(QString::number(entries)));
    }

    /// A letter that is pressed by mistake must not do what nobody has heard of.
    void aBareLetterIsOnlyForWhatIsTaught()
    {
        const auto textOf = [](const QString &name) {
            QFile file(name);
            return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        };
        QString taught = textOf(QStringLiteral(":/flotilla/docs/tutorial.md"));
        for (const ShelfLesson &lesson : shelfLessons())
            taught += textOf(lesson.file);
        for (const QAction *action : commands().all())
            if (const QString key = action->shortcut().toString();
                key.size() == 1 && key[0].isLetter())
                QVERIFY2(taught.contains(u'{' + action->objectName() + u'}')
                             || taught.contains(QStringLiteral("<kbd>%1</kbd>").arg(key)),
                         qPrintable(action->objectName()));
    }

    /// One letter leads to one menu, and in a menu to one command, whatever is chosen.
    void hasNoLetterTwice()
    {
        m_window->showOpened(oneOfEach());
        for (std::uint8_t server = 0; server < 3; ++server) {
            m_window->selection().choose(NodeId{server});
            QList<QList<QAction *>> lists{bar()->actions()};
            for (const QMenu *menu : bar()->findChildren<QMenu *>())
                lists << menu->actions();
            QVERIFY(lists.size() > bar()->actions().size());
            QStringList twice;
            for (const QList<QAction *> &list : lists)
                twice << lettersTwice(list);
            QVERIFY2(twice.isEmpty(), qPrintable(twice.join(u'\n')));
        }
    }

    /// Of the leader itself, to the server that has the longest log.
    void transfersTheLeadership()
    {
        m_window->showOpened(oneOfEach()); // S1 leads, S2 is down
        std::vector<Action> asked;
        connect(&m_window->session(), &SessionLink::actionRequested, this,
                [&asked](const Action &action) { asked.push_back(action); });
        QAction *transfer = commands()[CommandId::TransferLeadership];
        m_window->selection().choose(NodeId{1});
        QVERIFY(!transfer->isEnabled());
        QCOMPARE(commands().whyNot(transfer), QStringLiteral("S2 is down"));
        for (const std::uint8_t chosen : {std::uint8_t{2}, std::uint8_t{0}}) {
            m_window->selection().choose(NodeId{chosen});
            QCOMPARE(transfer->text(), QStringLiteral("Transfer leadership to S3"));
            transfer->trigger();
            const auto *done = std::get_if<act::Transfer>(&asked.back());
            QVERIFY(done && done->from == NodeId{0} && done->to == NodeId{2});
        }
        QCOMPARE(asked.size(), std::size_t{2});
    }

    /// A new server is created first, and the session is asked to give it a vote.
    void changesMembersThroughTheLog()
    {
        Snapshot snapshot = oneOfEach();
        auto view = std::make_shared<ClusterView>(*snapshot.view);
        view->now = Instant{1000};
        view->members.voters = view->voters;
        for (ServerView &server : view->servers)
            server.members = view->members;
        snapshot.view = view;
        m_window->showOpened(snapshot);
        std::vector<Action> asked;
        connect(&m_window->session(), &SessionLink::actionRequested, this,
                [&asked](const Action &action) { asked.push_back(action); });
        const auto voters = [&asked] {
            const auto *change = std::get_if<act::Reconfig>(&asked.back());
            return change ? change->voters.size() : 0;
        };
        const QSignalSpy wishes(&m_window->session(), &SessionLink::voterRequested);
        commands()[CommandId::AddServer]->trigger();
        const auto *created = std::get_if<act::CreateServer>(&asked.back());
        QVERIFY(created && created->name == "S4");
        QCOMPARE(wishes.value(0).value(0).toString(), u"S4");
        m_window->selection().choose(NodeId{2});
        commands()[CommandId::RemoveServer]->trigger();
        QCOMPARE(voters(), std::size_t{2});
    }

    void isFoundInThePalette()
    {
        commands()[CommandId::CommandPalette]->trigger();
        auto *line = m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine"));
        const auto *list = m_window->findChild<QListView *>(QStringLiteral("paletteList"));
        for (const QAction *action : commands().all()) {
            const QString name = Commands::nameOf(action);
            line->selectAll();
            line->insert(name);
            const auto *found = list->model();
            const auto rows =
                found->match(found->index(0, 0), Qt::DisplayRole, name, -1, Qt::MatchExactly);
            const bool isListed = std::ranges::any_of(rows, [](const QModelIndex &row) {
                return row.data(PaletteDelegate::kActionRole).isValid(); // not a heading
            });
            QVERIFY2(isListed == action->isVisible(), qPrintable(name));
        }
    }

    void isDoneWithoutARun()
    {
        walk([] {});
        m_window->opener().openPlain(5, 1);
        serve();
        canStillPlay();
    }

    void isDoneWhileARunPlays()
    {
        serve();
        walk([this] { play(true); });
        canStillPlay();
    }

    /// Commands for what is chosen have something that they can act on.
    void isDoneWhileARunIsPaused()
    {
        serve();
        play(true);
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader(), 20'000);
        walk([this] {
            play(false);
            if (!m_window->selection().server())
                m_window->selection().choose(view()->servers.front().id);
        });
        walk([this] {
            play(false);
            m_window->selection().choose(LinkHit{view()->servers[0].id, view()->servers[1].id});
        });
        walk([this] {
            play(false);
            awaitMessage();
        });
        canStillPlay();
    }

    void isDoneWhileAllAreDown()
    {
        serve();
        walk([this] {
            play(false);
            crashAll();
            m_window->selection().choose(view()->servers.front().id);
        });
        canStillPlay();
    }

    /// What is done to a run that is about to end does not befall the one that follows, which may
    /// not even have that server.
    void leavesTheNextRunAlone()
    {
        serve();
        m_window->selection().choose(NodeId{4});
        QSignalSpy asked(&m_window->session(), &SessionLink::actionRequested);
        commands()[CommandId::RemoveServer]->trigger();
        commands()[CommandId::ToggleServer]->trigger();
        QCOMPARE(asked.size(), 0);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
        QCOMPARE(view()->servers.size(), std::size_t{4});
        canStillPlay();
    }

private:
    /// Each command in turn, after what makes the cluster such as it shall find it.
    template <typename Arrange>
    void walk(Arrange arrange)
    {
        for (QAction *action : commands().all()) {
            if (m_session)
                arrange();
            if (QTest::currentTestFailed())
                return;
            trigger(*action);
            if (m_session)
                QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
            if (QTest::currentTestFailed()) {
                qInfo("at %s", qPrintable(action->objectName()));
                return;
            }
        }
    }

    void trigger(QAction &action)
    {
        const bool wasEnabled = action.isEnabled();
        const bool wasChecked = action.isChecked();
        // It asks the conductor first. In the editor of logs it saves those, if they can be read.
        const bool asks =
            &action == commands()[CommandId::SaveRun] && !commands().isDiverted(CommandId::SaveRun);
        action.trigger();
        if (wasEnabled && asks && m_session)
            QTRY_VERIFY_WITH_TIMEOUT(QApplication::activeModalWidget(), 20'000);
        QCoreApplication::processEvents();
        closeOthers();
        const bool isChoice = action.actionGroup() && action.actionGroup()->isExclusive();
        if (action.isCheckable() && !isChoice && action.isChecked() != wasChecked) {
            action.trigger();
            QCoreApplication::processEvents();
        }
        QVERIFY(!QApplication::activeModalWidget());
        QVERIFY(!QApplication::activePopupWidget());
        if (!m_window->isVisible())
            m_window->show(); // after Quit
    }

    /// Whatever came up is put away with Escape, as a user would.
    void closeOthers()
    {
        for (QWidget *other : QApplication::topLevelWidgets()) {
            if (other == m_window.get() || !other->isVisible() || !other->isWindow())
                continue;
            QTest::keyClick(other, Qt::Key_Escape);
            QTRY_VERIFY2(!isStillThere(other), qPrintable(m_lastOpened));
        }
        for (const char *name : {"paletteLine", "cutTool"})
            if (auto *tool = m_window->findChild<QWidget *>(QLatin1StringView(name));
                tool->isVisible())
                QTest::keyClick(tool, Qt::Key_Escape);
    }

    bool isStillThere(QWidget *widget)
    {
        const bool there = QApplication::topLevelWidgets().contains(widget) && widget->isVisible();
        if (there)
            m_lastOpened = QLatin1StringView(widget->metaObject()->className());
        return there;
    }

    void serve()
    {
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        for (const RunSource &run : m_asked) // each gets its answer, as in the program
            Q_EMIT m_window->session().openRequested(run);
        QTRY_VERIFY_WITH_TIMEOUT(view() && !m_window->opener().isOpening(), 60'000);
        Q_EMIT m_window->session().speedRequested(1);
    }

    void play(bool on)
    {
        m_window->practice().leave();
        commands()[CommandId::ToPresent]->trigger();
        QAction *cancel = commands()[CommandId::Cancel];
        if (cancel->isEnabled())
            cancel->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!cancel->isEnabled(), 20'000);
        constexpr int kMostPages = 40; // a scenario that tells something stops at each of its pages
        for (int page = 0; page < kMostPages && isPlaying() != on; ++page) {
            commands()[CommandId::PlayPause]->trigger();
            (void)QTest::qWaitFor([&] { return isPlaying() == on; }, 500);
        }
        QVERIFY(isPlaying() == on);
    }

    /// Time passes, and a leader is elected.
    void canStillPlay()
    {
        QTRY_VERIFY_WITH_TIMEOUT(view() != nullptr, 20'000);
        play(false);
        commands()[CommandId::HealAll]->trigger();
        commands()[CommandId::BringAllBack]->trigger();
        Q_EMIT m_window->session().speedRequested(1);
        play(true);
        const Instant then = view()->now;
        QTRY_VERIFY_WITH_TIMEOUT(then < view()->now && view()->leader(), 20'000);
    }

    void awaitMessage()
    {
        for (int i = 0; i < 2'000 && view()->inFlight.empty(); ++i) {
            const auto before = view();
            commands()[CommandId::Step]->trigger();
            QTRY_VERIFY_WITH_TIMEOUT(view() != before, 20'000);
        }
        QVERIFY(!view()->inFlight.empty());
        m_window->selection().choose(MessageHit{view()->inFlight.front().id});
    }

    /// Not by counting down: what was asked for before, an undo say, may bring one up meanwhile.
    void crashAll()
    {
        while (serversUp() > 0) {
            const auto before = view();
            commands()[CommandId::CrashRandom]->trigger();
            QTRY_VERIFY_WITH_TIMEOUT(view() != before, 20'000);
        }
    }
    std::ptrdiff_t serversUp()
    {
        const auto now = view();
        return std::count_if(now->servers.begin(), now->servers.end(),
                             [](const ServerView &server) { return server.up; });
    }

    Commands &commands() { return m_window->commands(); }
    QMenuBar *bar() { return m_window->findChild<QMenuBar *>(QStringLiteral("menuBar")); }
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    std::shared_ptr<const ClusterView> view() { return canvas()->view(); }
    /// As the window shows it.
    bool isPlaying() { return commands()[CommandId::PlayPause]->text() == QStringLiteral("Pause"); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
    std::vector<RunSource> m_asked; ///< while nobody was there to answer
    QString m_lastOpened;
};

QTEST_MAIN(TestActionWalk)
#include "tst_action_walk.moc"
