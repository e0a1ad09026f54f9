#include "formats/scenario/parser.h"
#include "servers/data_folder/run_directory.h"
#include "session/branch_course.h"
#include "session/branch_title.h"
#include "session/watched.h"

#include <QTemporaryDir>
#include <QTest>

#include <random>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr const char *kTalk = R"(cluster 3
client C1
at 500ms
submit C1 "Order 41"
bookmark "Sent" # here
at 700ms
crash S2
at 1s
#| branch 1 "All is well"
#|     at 500ms
#|     submit C1 "Order 41"
#|     at 900ms
#|     bookmark "Safe" look entry.2 # here
#| branch 2 parent=1 current
#| branch 3 "Both down" parent=2
#|     at 500ms
#|     submit C1 "Order 41"
#|     at 700ms
#|     crash S2
#|     at 800ms
#|     crash S3
)";

} // namespace

/// A saved run with several branches, as people edit it.
class TestSavedBranches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anEditChangesOnlyWhatItTouches_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("branches");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char *name, const char *from, const char *to,
                            const char *branches, const char *problem = "") {
            QTest::newRow(name) << QString::fromUtf8(from) << QString::fromUtf8(to)
                                << QString::fromUtf8(branches) << QString::fromUtf8(problem);
        };
        const char *all = "All is well; *crash S2 from 1 at 700; Both down from 2 at 800";
        row("none", "", "", all);
        row("CRLF", "\n", "\r\n", all);
        row("no indent", "#|     ", "  #|", all);
        row("a table in a comment", "client C1\n", "#| S1 | S2 |\nclient C1\n", all);
        row("an earlier crash", "\nat 700ms", "\nat 600ms",
            "All is well; *crash S2 from 1 at 600; Both down from 2 at 600");
        row("an action of the parent", "#|     at 900ms", "#| at 600ms\n#| crash S1\n#| at 900ms",
            "All is well; *without “crash S1” from 1 at 600; Both down from 2 at 800");
        row("no difference", "\ncrash S2", "",
            "All is well; *branch from 0.900 s from 1 at 900; Both down from 2 at 700");
        row("no current branch", "#| branch 2 parent=1 current\n", "",
            "*original run; All is well from 1 at 700; Both down from 1 at 800");
        row("an unknown server", "crash S3", "crash S9", "All is well; *crash S2 from 1 at 700",
            "“Both down” line 21: ");
        row("a wrong first branch", "at 900ms", "at noon", "*original run; Both down from 1 at 800",
            "“All is well” line 12: ");
        row("a page", "#|     crash S3", "#| say \"Look\"", "All is well; *crash S2 from 1 at 700",
            "“Both down” line 21: only the current branch");
        row("a wrong word", "parent=2", "below=2", "All is well; *crash S2 from 1 at 700",
            "“Both down” line 15: \"below=2\" is unexpected");
        row("a marked line of the current branch", "current\n", "current\n#| crash S1\n", all,
            " line 15: the current branch");
        row("a refused action", "#|     crash S3", "#| crash S3\n#| at 100ms", all,
            "“Both down” 22");
    }
    void anEditChangesOnlyWhatItTouches()
    {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, branches);
        QFETCH(QString, problem);
        QString text = QString::fromUtf8(kTalk);
        QVERIFY(text.contains(from) && open(text.replace(from, to)));
        QCOMPARE(branchWords(), branches);
        QStringList problems;
        for (const auto &[branch, why] : m_watched->last.playedLines->lostBranches)
            problems << branch + u' ' + why;
        for (const ScriptPlayOutcome::Failure &failure : m_watched->last.playedLines->failures)
            problems << failure.branch + u' ' + QString::number(failure.line);
        QCOMPARE(problems.size(), problem.isEmpty() ? 0 : 1);
        QCOMPARE(problems.value(0).left(problem.size()), problem);
    }

    void anAppendedLineBelongsToTheCurrentBranch()
    {
        QVERIFY(open(QString::fromUtf8(kTalk) + QStringLiteral("crash S1\n")));
        QCOMPARE(m_watched->last.acts, 3U);
        QCOMPARE(courseOf(m_watched->last, 3).actions->size(), 3U);
        QVERIFY(!m_watched->last.view->servers[0].up && m_watched->last.view->servers[2].up);
    }

    void aBookmarkWithoutHereStaysInItsBranch()
    {
        QVERIFY(
            open(QString::fromUtf8(kTalk).replace(QStringLiteral("2 # here"), QStringLiteral("2"))
                 + QStringLiteral("bookmark \"Mine\"\n")));
        const Snapshot &run = m_watched->last;
        const QList<RunBookmark> read = run.bookmarksOfFile();
        const std::vector<RunBookmark> bookmarks(read.begin(), read.end());
        const auto captionsIn = [&](int id) {
            QStringList captions;
            for (const ShownBookmark &one :
                 bookmarksIn(courseOf(run, id), *run.branches, bookmarks))
                if (one.place)
                    captions << one.mark.caption;
            return captions.join(u' ');
        };
        QCOMPARE(captionsIn(1), QStringLiteral("Sent Safe"));
        QCOMPARE(captionsIn(2), QStringLiteral("Sent Mine"));
        QCOMPARE(bookmarksOfOrdinaryLines(run, bookmarks).size(), 2U);
        QVERIFY(savedBranchLinesOf(run, bookmarks).contains(u"look entry.2\n#| branch 2"));
    }

    void aSharedBookmarkIsWrittenOnce()
    {
        QVERIFY(open(QString::fromUtf8(kTalk)));
        const Snapshot &run = m_watched->last;
        const QList<RunBookmark> read = run.bookmarksOfFile();
        const std::vector<RunBookmark> bookmarks(read.begin(), read.end());
        QCOMPARE(bookmarksIn(courseOf(run, 1), *run.branches, bookmarks).size(), 2);
        QCOMPARE(bookmarksIn(courseOf(run, 3), *run.branches, bookmarks).size(), 1);
        const QString lines = savedBranchLinesOf(run, bookmarks);
        QVERIFY(!lines.contains(u"Sent"));
        QVERIFY(lines.contains(u"#|     bookmark \"Safe\" look entry.2 # here\n"));
        QVERIFY(
            lines.contains(u"#| branch 2 parent=1 current\n#| branch 3 \"Both down\" parent=2"));
    }

    void theFolderOfTheOpenedFileHasItsBranches()
    {
        const QTemporaryDir folder;
        QVERIFY(open(QString::fromUtf8(kTalk), folder.path()));
        const PastBranches stored = RunDirectory(folder.path()).readBranches();
        QCOMPARE(stored.facts.current, 2);
        QCOMPARE(stored.left.size(), 2U);
        QCOMPARE(stored.left.at(3).actions.size(), 3U);
        QCOMPARE(stored.facts.find(3)->name, QStringLiteral("Both down"));
        m_watched.reset();
    }

    void branchesBeyondTheLimitAreNamed()
    {
        QString text = QStringLiteral("cluster 1\n");
        for (std::size_t number = 1; number <= Branches::kMost; ++number)
            text += QStringLiteral("#| branch %1\n").arg(number);
        QVERIFY(open(text + QStringLiteral("#| branch 65 \"Mine\" current\n")));
        const Branches &branches = *m_watched->last.branches;
        QCOMPARE(branches.all.size(), Branches::kMost);
        QCOMPARE(branches.find(branches.current)->name, QStringLiteral("Mine"));
        QCOMPARE(m_watched->last.playedLines->lostBranches.at(0).branch, QStringLiteral("64"));
    }

    void garbledBranchesLeaveTheCurrentOneAlone()
    {
        const QStringList lines = QString::fromUtf8(kTalk).split(u'\n', Qt::SkipEmptyParts);
        QVERIFY(open(lines.join(u'\n')));
        const std::uint64_t hash = m_watched->last.runHash;
        for (unsigned seed = 1; seed <= 60; ++seed) {
            std::mt19937 random(seed);
            QStringList garbled = lines.first(8);
            for (int count = 0; count < 16; ++count) {
                const QString &line = lines[static_cast<qsizetype>(8 + random() % 13)];
                garbled << (random() % 6 == 0 ? line.left(static_cast<qsizetype>(2 + random() % 25))
                                              : line);
            }
            QVERIFY(open(garbled.join(u'\n')));
            QCOMPARE(m_watched->last.runHash, hash);
            for (const BranchFacts &branch : m_watched->last.branches->all)
                QVERIFY(branch.parent < branch.id && (branch.parent == 0) == (branch.id == 1));
        }
    }

private:
    [[nodiscard]] bool open(const QString &text, const QString &folder = {})
    {
        auto script = parseScript(QStringLiteral("talk"), text.toUtf8());
        if (!script)
            return false;
        RunSource source{PrePlayedScenario{std::make_shared<const Script>(*std::move(script))}};
        source.options.simulated = true;
        source.journalFolder = source.options.dataFolder = folder;
        m_watched = std::make_unique<Watched>();
        return m_watched->session.start(source).ok();
    }

    /// Lists the branches with their parents and partings. The current one has a star.
    [[nodiscard]] QString branchWords() const
    {
        const Branches &branches = *m_watched->last.branches;
        QStringList all;
        for (const BranchFacts &branch : branches.all) {
            all << QLatin1StringView(branch.id == branches.current ? "*" : "")
                       + branchTitle(branch);
            if (branch.parent != 0)
                all.last() += QStringLiteral(" from %1 at %2")
                                  .arg(branch.parent)
                                  .arg(branch.parting.micros / 1000);
        }
        return all.join(u"; ");
    }

    std::unique_ptr<Watched> m_watched;
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestSavedBranches)
#include "tst_saved_branches.moc"
