#include "gui/dialogs/about_dialog.h"
#include "gui/dialogs/cheat_sheet.h"
#include "gui/dialogs/manual.h"
#include "gui/files/run_opener.h"
#include "gui/input/commands.h"
#include "gui/main_window.h"
#include "gui/search/fuzzy.h"
#include "gui/search/window_search.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QScopeGuard>
#include <QScreen>
#include <QScrollArea>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>

#include <algorithm>
#include <initializer_list>
#include <utility>

using namespace flotilla;

/// Whoever knows what they want, and not where it stands, finds it.
class TestCommandPalette : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_command_palette"));
    }

    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->resize(1200, 800);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void fitsLettersInTheirOrder()
    {
        QVERIFY(fuzzyScore(QStringLiteral("crl"), QStringLiteral("Crash the leader")));
        QVERIFY(!fuzzyScore(QStringLiteral("lrc"), QStringLiteral("Crash the leader")));
        QVERIFY(fuzzyScore(QStringLiteral("the lead"), QStringLiteral("Crash the leader")));
        // Beginnings of words count more than letters somewhere.
        QVERIFY(*fuzzyScore(QStringLiteral("cl"), QStringLiteral("Crash the leader"))
                > *fuzzyScore(QStringLiteral("cl"), QStringLiteral("Duplicate lightly")));
    }

    void doesWhatIsFoundOnEnter()
    {
        QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
        auto *line = m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine"));
        QVERIFY(line->isVisible());
        QVERIFY(line->hasFocus());
        QTest::keyClicks(line, QStringLiteral("dark"));
        QTest::keyClick(line, Qt::Key_Return);
        QVERIFY(!line->isVisible());
        QVERIFY(m_window->findChild<QAction *>(QStringLiteral("ThemeDark"))->isChecked());
        QVERIFY(!line->hasFocus());
    }

    /// Panels and scenarios are no commands of the table, and are found too.
    void findsPanelsAndScenarios()
    {
        QVERIFY(found(QStringLiteral("on disk")).startsWith(QStringLiteral("On disk")));
        QVERIFY(found(QStringLiteral("walkthrough")).startsWith(QStringLiteral("Walkthrough")));
    }

    void findsTheWaysToShareARun()
    {
        for (const char *typed : {"share", "send to a colleague", "PowerPoint", "how do I share my run"}) {
            QVERIFY2(found(QLatin1StringView(typed)).startsWith(u"Export slides"), typed);
            for (const QStringView next : {u"Copy link", u"Export animation", u"Export picture"}) {
                QTest::keyClick(line(), Qt::Key_Down);
                QVERIFY2(current().startsWith(next), typed);
            }
        }
        QVERIFY(found(QStringLiteral("do the servers share a log")).contains(u", Answer, "));
    }

    void findsWhereServersGetTheirNames()
    {
        for (const char *typed : {"rename a server", "rename a node", "name the servers"})
            QVERIFY2(found(QLatin1StringView(typed)).startsWith(u"New cluster"), typed);
    }

    void findsOptionsRulesAndLessons()
    {
        QVERIFY(found(QStringLiteral("one vote per")).contains(u"Break a rule"));
        QVERIFY(found(QStringLiteral("heartbeat interval")).startsWith(u"Heartbeat interval"));
        QVERIFY(found(QStringLiteral("a first election")).contains(u"Learn"));
        for (const auto &[typed, option] : std::initializer_list<std::pair<const char *, const char16_t *>>{
                 {"no-op", u"Break a rule"}, {"pre-vote", u"Pre-vote, Timing"}}) {
            QVERIFY2(found(QLatin1StringView(typed)).contains(u", Answer, "), typed);
            for (int row = 0; row < 8 && !current().contains(QStringView(option)); ++row)
                QTest::keyClick(line(), Qt::Key_Down);
            QVERIFY2(current().contains(QStringView(option)), typed);
        }
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
        const auto *box = m_window->findChild<QWidget *>(QStringLiteral("preVoteBox"));
        QTRY_VERIFY(!box->visibleRegion().isEmpty());
    }

    void findsAnswersInTheAskersWords()
    {
        WindowSearch search;
        search.update(m_window->commands().listed());
        const auto among = [&search](const QString &typed, const QString &file, qsizetype places) {
            return std::ranges::any_of(search.find(typed).mid(0, places), [&](const auto &result) {
                return result.article.file.endsWith(file);
            });
        };
        for (const auto &[typed, name] : std::initializer_list<std::pair<const char *, const char *>>{
                 {"split brain", "split-brain"},
                 {"stale read", "stale-read"},
                 {"commitIndex", "commit-index-volatile"},
                 {"add node", "add-server"},
                 {"figure 8", "figure-8"},
                 {"The master died, what now?", "leader-crashes"},
                 {"byzantien", "byzantine"},
                 {"what is raft", "what-is-raft"},
                 {"what are the three states of a node", "roles"},
                 {"can a leader ever stop being leader", "step-down"},
                 {"why is the log 1-indexed", "indexes"},
                 {"why not apply before commit", "apply-waits"},
                 {"why does a server refuse a vote?", "longest-log"},
                 {"outdated snaps", "old-snapshot"},
                 {"slow leader", "slow-leader"},
                 {"what if the leader is slow but not dead", "slow-leader"},
                 {"leader has a long GC pause", "slow-leader"},
                 {"what happens when the master is overloaded", "slow-leader"},
                 {"the leader hangs", "slow-leader"},
                 {"how do you tell a slow leader from a crashed one", "slow-leader"},
                 {"领导者很慢怎么办", "slow-leader"},
                 {"slow follower", "catch-up"},
                 {"什么是脑裂", "split-brain"},
                 {"为什么节点数是奇数？", "odd-number"}})
            QVERIFY2(among(QString::fromUtf8(typed),
                           QLatin1StringView(name) + QStringLiteral(".flotilla"), 3),
                     typed);
        const QList<Article> answers = builtInAnswers();
        QVERIFY(answers.size() >= 50);
        for (const Article &answer : answers)
            QVERIFY2(among(answer.title, answer.file, 1), qPrintable(answer.title));
        QVERIFY(std::ranges::any_of(search.find(QStringLiteral("figure 8")), [](const auto &result) {
            return result.article.title.startsWith(u"8 ") && result.command.action;
        }));
    }

    void showsAnAnswerAndThenItsRun()
    {
        m_window->findChild<QPushButton *>(QStringLiteral("beginSearch"))->click();
        QTest::keyClicks(line(), QStringLiteral("split brain"));
        QVERIFY(answer()->isVisible());
        QVERIFY(answer()->text().contains(u"never in the same term"));
        line()->parent()->findChild<QPushButton *>()->click();
        QVERIFY(!line()->isVisible());
        QVERIFY(m_window->opener().title().contains(u"split brain", Qt::CaseInsensitive));
    }

    void offersNoRunForWhatItCannotShow()
    {
        QVERIFY(found(QStringLiteral("paxos")).contains(u"Flotilla cannot show"));
        QVERIFY(!line()->parent()->findChild<QPushButton *>()->isVisible());
        QTest::keyClick(line(), Qt::Key_Return);
        QVERIFY(answer()->isVisible());
    }

    void saysThatNothingWasFound()
    {
        QCOMPARE(found(QStringLiteral("qqzzxx")), QString());
        QVERIFY(m_window->findChild<QLabel *>(QStringLiteral("paletteNote"))->isVisible());
        QTest::keyClick(line(), Qt::Key_Return);
        QVERIFY(line()->isVisible());
    }

    void showsTheClosestAnswerAndClaimsNoMore()
    {
        const auto *note = m_window->findChild<QLabel *>(QStringLiteral("paletteNote"));
        for (const char *typed : {"should witnesses be counted when committing entries",
                                  "why do we need a quorum"}) {
            QVERIFY2(found(QLatin1StringView(typed)).contains(u", Answer, "), typed);
            QVERIFY(note->isVisible() && note->text().startsWith(u"Closest answers"));
            QVERIFY(answer()->isVisible());
        }
        QVERIFY(answer()->text().contains(u"Why does Raft need a majority?"));
        QVERIFY(found(QStringLiteral("dark")).startsWith(u"Dark"));
        QVERIFY(!note->isVisible());
    }

    void opensASectionOfTheManual()
    {
        QVERIFY(found(QStringLiteral("adding answers")).startsWith(u"Add an answer, Manual"));
        QTest::keyClick(line(), Qt::Key_Return);
        const auto *manual = m_window->findChild<Manual *>();
        QVERIFY(manual);
        QVERIFY(manual->findChild<QTextBrowser *>()->source().toString().endsWith(
            u"answers.md#add-an-answer"));
    }

    /// The file is as a word processor saves it, and its text is no markup.
    void findsAnAnswerThatATeacherHasAdded()
    {
        QDir folder(QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
                    + QStringLiteral("/answers"));
        const auto tidy = qScopeGuard([&folder] { folder.removeRecursively(); });
        QCOMPARE(found(QStringLiteral("zeppelins")), QString());
        QVERIFY(folder.mkpath(QStringLiteral(".")));
        QFile file(folder.filePath(QStringLiteral("mine.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("\xEF\xBB\xBF# zeppelin\r\ncluster 1\r\nTitle “Alone?”\r\nsay \"<b>Yes\"\r\n");
        file.close();
        QCOMPARE(found(QStringLiteral("zeppelins")), QStringLiteral("Alone?, Answer, <b>Yes"));
        QVERIFY(answer()->text().contains(u"&lt;b&gt;Yes"));
    }

    void saysWhyACommandCanNotBeDone()
    {
        QVERIFY(
            found(QStringLiteral("cut the link")).endsWith(QStringLiteral("select a link")));
        auto *line = m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine"));
        QTest::keyClick(line, Qt::Key_Return);
        QVERIFY(line->isVisible()); // nothing was done
    }

    void leavesOnEscape()
    {
        QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
        auto *line = m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine"));
        QTest::keyClick(line, Qt::Key_Escape);
        QVERIFY(!line->isVisible());
    }

    /// The sheet tells the keys as they are now, each part on a cap of its own.
    void listsTheKeysAsTheyAre()
    {
        Commands &commands = m_window->commands();
        commands.setShortcut(commands[CommandId::CrashLeader],
                             QKeySequence(QStringLiteral("Alt++")));
        QTest::keyClick(m_window.get(), Qt::Key_Slash, Qt::ControlModifier);
        auto *sheet = m_window->findChild<CheatSheet *>();
        QVERIFY(sheet);
        QCOMPARE(sheet->windowModality(), Qt::NonModal);
        QStringList caps;
        for (const QLabel *cap : sheet->findChildren<QLabel *>(QStringLiteral("keyCap")))
            caps << cap->text();
        QVERIFY(caps.contains(QStringLiteral("Alt")));
        QVERIFY(caps.contains(QStringLiteral("+")));
        QCOMPARE(caps.count(QStringLiteral("K")), 1); // of Ctrl+K
        QVERIFY(QTest::qWaitForWindowActive(sheet));
        QTest::keyClick(sheet, Qt::Key_Escape);
        QTRY_VERIFY(!m_window->findChild<CheatSheet *>());
    }

    /// For a projector: at three times the size of type it fits the screen, and scrolls one way only.
    void fitsTheScreenAtEverySize()
    {
        for (int i = 0; i < 10; ++i)
            m_window->findChild<QAction *>(QStringLiteral("BiggerType"))->trigger();
        m_window->findChild<QAction *>(QStringLiteral("CheatSheet"))->trigger();
        const auto *sheet = m_window->findChild<CheatSheet *>();
        QVERIFY(sheet);
        QVERIFY(sheet->height() <= sheet->screen()->availableSize().height());
        for (int i = 0; i < 10; ++i)
            m_window->findChild<QAction *>(QStringLiteral("SmallerType"))->trigger();
    }

    void copiesTheVersions()
    {
        m_window->findChild<QAction *>(QStringLiteral("About"))->trigger();
        auto *about = m_window->findChild<AboutDialog *>();
        QVERIFY(about);
        for (QPushButton *button : about->findChildren<QPushButton *>()) {
            if (button->text().contains(QStringLiteral("Copy")))
                button->click();
        }
        const QString text = QApplication::clipboard()->text();
        for (const char *what : {"Flotilla 0.", "Qt 6.", "SQLite 3.", "kernel"})
            QVERIFY2(text.contains(QLatin1StringView(what)), what);
    }

private:
    QLineEdit *line() { return m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine")); }
    QLabel *answer() { return m_window->findChild<QLabel *>(QStringLiteral("paletteAnswer")); }

    /// What a screen reader says of the first that fits.
    QString found(const QString &typed)
    {
        m_window->findChild<QAction *>(QStringLiteral("CommandPalette"))->trigger();
        QTest::keyClicks(m_window->findChild<QLineEdit *>(QStringLiteral("paletteLine")), typed);
        return current();
    }

    QString current()
    {
        return m_window->findChild<QListView *>(QStringLiteral("paletteList"))
            ->currentIndex()
            .data(Qt::AccessibleTextRole)
            .toString();
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestCommandPalette)
#include "tst_command_palette.moc"
