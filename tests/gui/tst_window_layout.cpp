#include "formats/scenario/parser.h"
#include "gui/base/language.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/files/lesson_shelf.h"
#include "gui/files/run_loader.h"
#include "gui/input/command_table.h"
#include "gui/main_window.h"
#include "gui/offscreen.h"
#include "gui/widget_faults.h"
#include "gui/window/side_panel.h"
#include "picture/stage/log_cell.h"
#include "session/session.h"

#include <QDir>
#include <QFile>
#include <QMap>
#include <QScreen>
#include <QScrollBar>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>

#include <memory>
#include <vector>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr const char *kScreens = R"({"screens": [
    {"name": "phone", "x": 0, "y": 0, "width": 390, "height": 844},
    {"name": "laptop", "x": 1000, "y": 0, "width": 1366, "height": 768},
    {"name": "desktop", "x": 3000, "y": 0, "width": 1920, "height": 1080}]})";

/// Plays a run on simulated servers, and keeps its last snapshot.
class Rehearsal {
public:
    explicit Rehearsal(RunSource source)
    {
        for (const auto signal : {&Session::opened, &Session::snapshotTaken})
            QObject::connect(&m_session, signal, &m_session, [this](const Snapshot &snapshot) {
                std::vector<FeedLine> feed = std::move(m_last.feed);
                m_last = snapshot;
                m_last.feed.insert(m_last.feed.begin(), feed.begin(), feed.end());
                m_session.shown();
            });
        source.options.simulated = true;
        m_session.open(source);
        await([this] { return m_last.view != nullptr; });
    }

    [[nodiscard]] const Snapshot &now() const { return m_last; }

    /// Returns the snapshot at the first commit.
    Snapshot firstCommit()
    {
        m_session.runTo({.kind = StopCondition::Kind::Commit});
        await([this] { return m_last.turns > 0 && !m_last.playing; });
        return m_last;
    }

    /// Returns a snapshot of each page of the lesson.
    std::vector<Snapshot> pages()
    {
        std::vector<Snapshot> all{m_last};
        while (m_last.lesson->pages.size() < m_last.lesson->pageCount
               && !QTest::currentTestFailed()) {
            const LessonStatePtr before = m_last.lesson;
            if (before->waits == LessonState::Waits::Task)
                m_session.solveTask();
            m_session.runTo({.kind = StopCondition::Kind::Condition,
                             .isMet = [](const ClusterState &) { return false; }});
            await([&] { return m_last.lesson != before && !m_last.playing; });
            if (m_last.lesson->pages.size() > before->pages.size())
                all.push_back(m_last);
        }
        return all;
    }

private:
    template <typename Condition>
    static void await(Condition isMet)
    {
        QVERIFY(QTest::qWaitFor(isMet, 30'000));
    }

    Snapshot m_last;
    Session m_session;
};

/// Returns the pages of a lesson that needs etcd or a recording, beside other servers.
std::vector<Snapshot> pagesBeside(const Snapshot &servers, const ShelfLesson &lesson,
                                  const Script &script)
{
    LessonState state;
    state.title = lesson.title;
    std::vector<Snapshot> all;
    for (const Statement &statement : script.statements) {
        if (const auto *say = std::get_if<line::Say>(&statement.what)) {
            state.pages.emplace_back().text = say->text;
            state.pageCount = state.pages.size();
            all.push_back(servers);
        } else if (const auto *task = std::get_if<line::Try>(&statement.what)) {
            state.pages.back().task = task->text;
            state.waits = LessonState::Waits::Task;
        } else if (const auto *ask = std::get_if<line::Ask>(&statement.what)) {
            state.pages.back().question = LessonState::Question();
            state.pages.back().question->text = ask->text;
            state.pages.back().question->options = {ask->options.begin(), ask->options.end()};
        } else if (const auto *look = std::get_if<line::Look>(&statement.what)) {
            state.pages.back().looks << look->at;
        }
        if (!all.empty())
            all.back().lesson = std::make_shared<const LessonState>(state);
    }
    return all;
}

} // namespace

/// Every page of every lesson and every panel, on three screens, normal and presenting, in both languages.
class TestWindowLayout : public QObject {
    Q_OBJECT

public:
    static void initMain() { test::useScreens(kScreens); }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_window_layout"));
        QCOMPARE(QGuiApplication::screens().size(), 3);
        for (const std::size_t servers : {1U, 5U, 15U})
            m_clusters.push_back(
                Rehearsal(loadSetup(plainSetup(servers, 12)).source).firstCommit());
        m_start = Rehearsal(loadSetup(plainSetup(5, 12)).source).now();
        for (const ShelfLesson &lesson : shelfLessons()) {
            const auto script = loadScript(lesson.file);
            QVERIFY(script);
            m_lessons.push_back(script->engine.name.isEmpty()
                                    ? Rehearsal(loadScenario(lesson.file, 1)->source).pages()
                                    : pagesBeside(m_clusters[1], lesson, *script));
            QCOMPARE(m_lessons.back().size(), m_lessons.back().back().lesson->pageCount);
        }
    }
    void cleanup()
    {
        m_window.reset();
        qDeleteAll(qApp->findChildren<QTranslator *>());
    }

    void nothingOverlapsOrIsCut_data()
    {
        QTest::addColumn<QRect>("screen");
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("typeSize");
        for (const QScreen *screen : QGuiApplication::screens())
            for (const char *language : {"en", "zh_CN"})
                QTest::addRow("%s %s", qPrintable(screen->name()), language)
                    << screen->geometry() << QString::fromLatin1(language) << 100;
        QTest::addRow("laptop en 200") << laptop() << QStringLiteral("en") << 200;
    }
    void nothingOverlapsOrIsCut()
    {
        QFETCH(const QRect, screen);
        QFETCH(const QString, language);
        QFETCH(const int, typeSize);
        installLanguage(language);
        openWindow(screen, typeSize);
        m_faults.clear();
        for (const bool presents : {false, true}) {
            m_window->commands()[CommandId::Present]->setChecked(presents);
            QTRY_COMPARE(m_window->size(), screen.size());
            m_mode = presents ? QStringLiteral("presenting") : QStringLiteral("normal");
            m_window->showOpened(m_start);
            check(QStringLiteral("the start"));
            for (const std::vector<Snapshot> &pages : m_lessons)
                checkLesson(pages);
            for (const Snapshot &cluster : m_clusters)
                checkPanels(cluster);
        }
        m_window->commands()[CommandId::Present]->setChecked(false);
        QVERIFY2(m_faults.isEmpty(), qPrintable(QStringList(m_faults.values()).join(u'\n')));
    }

    void largerTypeTakesNothingFromTheStage_data()
    {
        QTest::addColumn<bool>("presents");
        QTest::addColumn<bool>("hasLesson");
        QTest::addRow("a run") << false << false;
        QTest::addRow("a lesson") << false << true;
        QTest::addRow("presenting a run") << true << false;
        QTest::addRow("presenting a lesson") << true << true;
    }
    void largerTypeTakesNothingFromTheStage()
    {
        QFETCH(const bool, presents);
        QFETCH(const bool, hasLesson);
        StageLayout before;
        int textBefore = 0;
        for (const int typeSize : {150, 175, 200}) {
            openWindow(laptop(), typeSize);
            m_window->commands()[CommandId::Present]->setChecked(presents);
            m_window->showOpened(hasLesson ? m_lessons.at(2).front() : m_clusters[1]);
            QVERIFY(settleLayouts());
            QCOMPARE(m_window->size(), laptop().size());
            const StageLayout stage = m_window->findChild<ClusterCanvas *>()->stage();
            QVERIFY(stage.em >= before.em && stage.table.type >= before.table.type);
            QVERIFY(stage.titleSize >= before.titleSize && stage.readingSize >= before.readingSize);
            QVERIFY(stage.circle.discRadius >= before.circle.discRadius);
            const QWidget *pace = part("speedSlider");
            QVERIFY(pace->isVisible() && pace->visibleRegion() == QRegion(pace->rect()));
            const int text = part("textLabel")->fontInfo().pixelSize();
            QVERIFY(!hasLesson || text > textBefore);
            before = stage;
            textBefore = text;
        }
    }

    void aPresentationEnlargesTheServersAndNotTheBars()
    {
        for (const auto &[name, leastFont] : {std::pair(u"laptop", 20), {u"desktop", 28}}) {
            const QRect screen = screenNamed(name);
            openWindow(screen, 100);
            m_window->showOpened(m_clusters[1]);
            QVERIFY(settleLayouts());
            const int timeline = part("tapeBar")->height();
            m_window->commands()[CommandId::Present]->setChecked(true);
            QTRY_COMPARE(m_window->size(), screen.size());
            QVERIFY(settleLayouts());
            const StageLayout stage = m_window->findChild<ClusterCanvas *>()->stage();
            QCOMPARE(stage.circle.servers.size(), 5U);
            const qreal share = 2 * stage.circle.discRadius / screen.height();
            qInfo("discs of %.1f %% and a font of %g px on a stage of %g px", 100 * share, stage.em,
                  stage.rect.height());
            QVERIFY(share >= 0.15 && stage.em >= leastFont);
            QVERIFY2(isTallCell(stage.table.cellHeight, stage.table.type),
                     "two lines for a command");
            QCOMPARE(part("tapeBar")->height(), timeline);
            QCOMPARE(part("playButton")->fontInfo().pixelSize(), 13);
            QVERIFY(part("submitEdit")->fontInfo().pixelSize() >= 20);
            m_window->commands()[CommandId::Present]->setChecked(false);
        }
    }

    void theControlsGrowWithTheTypeWhereThereIsRoom()
    {
        openWindow(screenNamed(u"desktop"), 200);
        QTRY_COMPARE(part("playButton")->fontInfo().pixelSize(), 26);
        m_window->resize(laptop().size());
        QTRY_COMPARE(part("playButton")->fontInfo().pixelSize(), 20);
    }

private:
    static QRect screenNamed(QStringView name)
    {
        for (const QScreen *screen : QGuiApplication::screens())
            if (screen->name() == name)
                return screen->geometry();
        return {};
    }
    static QRect laptop() { return screenNamed(u"laptop"); }

    void openWindow(const QRect &screen, int typeSize)
    {
        m_window.reset();
        QSettings().clear();
        QSettings().setValue("typeSize", typeSize);
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->setGeometry(screen);
        m_window->show();
        QTRY_VERIFY(m_window->opener().isOpening());
    }

    void checkLesson(const std::vector<Snapshot> &pages)
    {
        m_window->showOpened(pages.front());
        for (const Snapshot &page : pages) {
            m_window->showSnapshot(page);
            const QString where = QStringLiteral("%1, page %2")
                                      .arg(page.lesson->title)
                                      .arg(page.lesson->pages.size());
            check(where);
            checkStage(where);
            if (page.lesson->pages.back().question && !page.lesson->pages.back().task.isEmpty()) {
                qobject_cast<QAbstractButton *>(part("answerButton"))->click();
                check(where + QStringLiteral(", its task"));
            }
            checkTask(page, where);
            if (const auto *text = part("textLabel"); text->fontInfo().pixelSize() < 15)
                note(QStringLiteral("the text is small"), where);
            // A page of one line needs no more than that.
            if (part("pageArea")->height()
                < std::min(part("pageArea")->maximumHeight(),
                           2 * part("textLabel")->fontMetrics().height()))
                note(QStringLiteral("the text has no room"), where);
            const auto *area = qobject_cast<QScrollArea *>(part("pageArea"));
            if (area->verticalScrollBar()->isVisible() && area->height() == area->maximumHeight())
                note(QStringLiteral("the text scrolls beside empty room"), where);
            if (!part("lookButton")->isVisible())
                continue;
            qobject_cast<QAbstractButton *>(part("lookButton"))->click();
            check(where + QStringLiteral(", its panel"));
            checkTask(page, where + QStringLiteral(", its panel"));
        }
    }

    void checkStage(const QString &where)
    {
        auto *canvas = m_window->findChild<ClusterCanvas *>();
        (void)canvas->grab();
        for (const QString &fault : canvas->layoutFaults())
            note(fault, where);
        for (const Argument::Cell &cell : canvas->headline().argument.cells)
            if (const ServerView *server = canvas->view()->server(cell.server);
                server != nullptr && cell.index == server->log.lastIndex().next()
                && !canvas->freeCellOf(*server).isEmpty())
                note(QStringLiteral("“+” covers a framed cell"), where);
        if (m_window->width() == 1366 && canvas->view()->servers.size() == 5
            && canvas->serverDiameter() < 64)
            note(QStringLiteral("a server is narrower than 64 pixels"),
                 QStringLiteral("%1 (%2)").arg(where).arg(canvas->serverDiameter()));
    }

    void checkTask(const Snapshot &page, const QString &where)
    {
        const bool hasTask = !page.lesson->pages.back().task.isEmpty();
        for (const QWidget *needed : {part("nextButton"), part(hasTask ? "taskBox" : "foot")})
            if (!needed->isVisible() || needed->visibleRegion() != QRegion(needed->rect()))
                note(widgetName(*needed) + QStringLiteral(" is not in sight"), where);
    }

    void checkPanels(const Snapshot &cluster)
    {
        m_window->showOpened(cluster);
        const QString servers = QStringLiteral("%1 servers").arg(cluster.view->servers.size());
        check(servers);
        checkStage(servers);
        m_window->selection().choose(NodeId{0});
        for (const CommandSpec &spec : commandTable()) {
            if (spec.menu != Menu::Panels)
                continue;
            QAction *show = m_window->commands()[spec.command];
            show->setVisible(true); // also the panels of other back ends
            if (!show->isChecked())
                show->trigger();
            check(servers + QStringLiteral(", ") + show->objectName());
            if (spec.command == CommandId::ShowSpacetime)
                show->trigger();
        }
    }

    void check(const QString &where)
    {
        if (!settleLayouts())
            note(QStringLiteral("the layout never comes to rest"), where);
        QStringList faults;
        addWidgetFaults(*m_window, faults);
        for (const QString &fault : faults)
            note(fault, where);
        // To look at: FLOTILLA_PICTURES=FOLDER gets a picture of each window that is checked.
        if (const QString folder = qEnvironmentVariable("FLOTILLA_PICTURES"); !folder.isEmpty())
            m_window->grab().save(
                QStringLiteral("%1/%2 %3 %4.png")
                    .arg(folder, QLatin1StringView(QTest::currentDataTag()), m_mode, where));
    }

    /// Keeps the first place of each fault.
    void note(const QString &fault, const QString &where)
    {
        if (!m_faults.contains(m_mode + fault))
            m_faults[m_mode + fault] = QStringLiteral("%1, %2: %3").arg(m_mode, where, fault);
    }

    QWidget *part(const char *name) const
    {
        return m_window->findChild<QWidget *>(QLatin1StringView(name));
    }

    QTemporaryDir m_folder;
    Snapshot m_start;
    std::vector<Snapshot> m_clusters;
    std::vector<std::vector<Snapshot>> m_lessons;
    std::unique_ptr<MainWindow> m_window;
    QString m_mode;
    QMap<QString, QString> m_faults;
};

QTEST_MAIN(TestWindowLayout)
#include "tst_window_layout.moc"
