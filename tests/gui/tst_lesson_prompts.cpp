#include "gui/base/words.h"
#include "gui/files/lesson_shelf.h"
#include "gui/literal_user.h"

#include <QElapsedTimer>
#include <QFile>
#include <QListView>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>
#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// A reader does what the text of each task says, word by word. FLOTILLA_KEEP=FOLDER saves a picture
/// of each page. With FLOTILLA_WATCH=1, the reader hurries no scene, prints how long each one takes,
/// and reads the lessons that need etcd too.
class TestLessonPrompts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_lesson_prompts"));
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanupTestCase() { m_user.reset(); }

    void eachTaskCanBeObeyed_data()
    {
        QTest::addColumn<int>("number");
        for (const ShelfLesson &one : shelfLessons())
            if (!one.file.contains(u"/etcd/") || m_watches) // etcd takes its time
                QTest::addRow("%d", one.number) << one.number;
    }

    void eachTaskCanBeObeyed()
    {
        QFETCH(int, number);
        QVERIFY(
            m_user->window().opener().openLink(QStringLiteral("#lesson=%1&page=1").arg(number)));
        QVERIFY(m_user->isReady());
        QVERIFY(reaches(1));
        for (std::size_t page = 1; page < lesson().pageCount; ++page) {
            const QString place = QStringLiteral("%1-%2").arg(number).arg(page);
            QVERIFY(keepPicture(place));
            if (auto *answer = qobject_cast<QAbstractButton *>(m_user->part("answerButton")))
                answer->click();
            QElapsedTimer scene;
            scene.start();
            if (m_user->textOf("taskLabel").isEmpty()) // a task may follow on the same page
                QVERIFY2(m_user->pressButton(QStringLiteral("Next")) && reaches(page + 1, true),
                         qPrintable(place));
            if (const QString task = m_user->textOf("taskLabel"); lesson().pages.size() == page)
                QVERIFY2(obey(task) && reaches(page + 1), qPrintable(place + u' ' + task));
            if (m_watches)
                qInfo("after page %s: %lld ms", qPrintable(place), scene.elapsed());
        }
        QVERIFY(keepPicture(QStringLiteral("%1-%2").arg(number).arg(lesson().pageCount)));
    }

    void aFarFirstPageIsShownWhenItComes()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("far.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("cluster 3\nrun 20s\nsay \"At last.\"\n");
        file.close();
        QVERIFY(m_user->window().opener().openScenario(file.fileName()));
        QVERIFY(LiteralUser::awaits(
            [this] { return m_user->textOf("textLabel").contains(u"At last."); }));
    }

private:
    const LessonState &lesson() { return *m_user->window().shown().lesson; }

    bool keepPicture(const QString &name)
    {
        const QString folder = qEnvironmentVariable("FLOTILLA_KEEP");
        if (folder.isEmpty())
            return true;
        QTest::qWait(1500); // not a condition of the test: effects fade by the wall clock
        return m_user->window().grab().save(folder + u'/' + name + QStringLiteral(".png"));
    }

    /// Waits until the lesson rests at a page, or else at a task.
    bool reaches(std::size_t page, bool stopsAtTask = false)
    {
        const auto hasFailed = [this] { return lesson().strayedAt || !lesson().trouble.isEmpty(); };
        const auto isShown = [&] {
            return m_user->textOf("placeLabel").startsWith(QString::number(page))
                   || (stopsAtTask && !m_user->textOf("taskLabel").isEmpty());
        };
        const auto isThere = [&] {
            const Snapshot &shown = m_user->window().shown();
            if (shown.playing && !m_watches)
                Q_EMIT m_user->window().session().speedRequested(0.9); // still in steps
            return shown.isLesson() && (hasFailed() || (!shown.playing && isShown()));
        };
        return LiteralUser::awaits(isThere) && !hasFailed();
    }

    /// Returns what "it" means. A message has to be the only one that is highlighted.
    Hit subjectOf(const QString &task)
    {
        const ClusterView &view = m_user->view();
        if (task.contains(u"the reply") || task.contains(u"the vote")) {
            const auto &lit = m_user->window().selection().lit().messages;
            return lit.size() == 1 ? Hit(MessageHit{lit.front()}) : Hit();
        }
        for (const ServerView &server : view.servers)
            if (task.contains(nameOf(view, server.id))
                || ((task.contains(u"crashed server") || task.contains(u"killed member"))
                    && !server.up)
                || (task.contains(u"old leader") && server.paused))
                return server.id;
        return view.leader() != nullptr ? Hit(view.leader()->id) : Hit();
    }

    bool obey(const QString &task)
    {
        static const QRegularExpression order(QStringLiteral(
            R"((?|(right-click the background|click the field|click it|[Rr]ight-click)()|(press) ([^ .,]+)|(type) (.+) and)"
            R"(|(Disable|Enable|choose|[Cc]lick|then|turn on) “(.+?)”|(turn off) (.+)\.|(timeout to) (\d+ to \d+)))"));
        const Hit subject = subjectOf(task);
        bool isObeyed = false;
        for (const auto &match : order.globalMatch(task)) {
            isObeyed = carryOut(match.captured(1), match.captured(2), subject);
            if (!isObeyed)
                return false;
        }
        return isObeyed;
    }

    bool carryOut(const QString &verb, const QString &object, const Hit &subject)
    {
        if (verb == u"choose" || verb == u"turn off")
            return m_user->choose(object);
        if (verb == u"Disable" || verb == u"Enable")
            return switchRule(object);
        if (verb == u"timeout to")
            return fillIn("timeoutMinBox", object.section(u' ', 0, 0))
                   && fillIn("timeoutMaxBox", object.section(u' ', 2));
        if (verb.toLower() == u"click" || verb == u"then" || verb == u"turn on")
            return m_user->pressButton(object);
        if (verb == u"right-click the background")
            LiteralUser::clickOn(&m_user->canvas(), {3, m_user->canvas().height() / 2},
                                 Qt::RightButton);
        else if (verb == u"click the field")
            LiteralUser::clickOn(m_user->part("submitEdit"), {12, 12});
        else if (object.isEmpty())
            m_user->click(subject, verb == u"click it" ? Qt::LeftButton : Qt::RightButton);
        else if (verb == u"type")
            LiteralUser::type(object);
        else
            LiteralUser::pressKey(object);
        return true;
    }

    bool fillIn(const char *name, const QString &number)
    {
        if (!LiteralUser::awaits([&] { return m_user->part(name) != nullptr; }))
            return false;
        LiteralUser::clickOn(m_user->part(name), {12, 12});
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier);
        LiteralUser::type(number + u'\r');
        return true;
    }

    /// The page has a button for the panel, which opens at the rule.
    bool switchRule(const QString &name)
    {
        if (!m_user->pressButton(QStringLiteral("Open “Break a rule”")))
            return false;
        auto *list = qobject_cast<QListView *>(m_user->part("rulesView"));
        if (list == nullptr || !LiteralUser::awaits([&] {
                return list->currentIndex().data().toString().contains(name);
            }))
            return false;
        LiteralUser::clickOn(list->viewport(),
                             list->visualRect(list->currentIndex()).topLeft() + QPoint(24, 16));
        return true;
    }

    std::unique_ptr<LiteralUser> m_user;
    bool m_watches = qEnvironmentVariableIsSet("FLOTILLA_WATCH");
};

QTEST_MAIN(TestLessonPrompts)
#include "tst_lesson_prompts.moc"
