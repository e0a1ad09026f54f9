#include "gui/branched_run.h"
#include "gui/panels/disk_file.h"
#include "gui/story_teller.h"
#include "servers/data_folder/run_directory.h"
#include "talk/run_deck.h"

#include <QStandardPaths>

using namespace flotilla;
using namespace flotilla::test;

/// Seeded runs with branches, names and bookmarks are saved, opened in a new window, and presented.
/// FLOTILLA_RUNS asks for more runs.
class TestGeneratedTalks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_generated_talks"));
        QSettings().clear();
    }
    void cleanup() { m_user.reset(); }

    void theFileHasEveryBranch_data() { addSeeds(12); }
    void theFileHasEveryBranch()
    {
        const QStringList generated = openGeneratedRun();
        m_user->save(QStringLiteral("first.flotilla"));
        const QByteArray file = m_user->contentOf(QStringLiteral("first.flotilla"));
        const int current = positionOf(m_user->live(), m_user->live().branches->current);
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
        m_user->openText(file);
        QVERIFY(m_user->live().playedLines->failures.empty());
        QCOMPARE(positionOf(m_user->live(), m_user->live().branches->current), current);
        m_user->save(QStringLiteral("second.flotilla"));
        QCOMPARE(m_user->contentOf(QStringLiteral("second.flotilla")), file);
        QCOMPARE(branchesInWindow(), generated);
    }

    void theRemoteVisitsTheSlides_data() { addSeeds(4); }
    void theRemoteVisitsTheSlides()
    {
        openGeneratedRun();
        const Snapshot before = m_user->live();
        const std::vector<RunBookmark> &bookmarks = m_user->window().opener().bookmarks();
        const std::vector<int> told = toldBranchesOf(before, bookmarks);
        const Deck deck{deckBranchesOf(before, bookmarks, told)};
        if (told.size() < 2 && deck.bookmarkCount() < 2)
            return;
        QStringList expected;
        for (const Slide &slide : slidesOf(deck))
            expected << QString::number(told[slide.branch]) + u' ' + subjectOf(slide, deck);
        const QByteArrayList stored = storedState(QStringLiteral("before"));

        m_user->command(CommandId::Present);
        StoryTeller::pressKey(QStringLiteral("Home"));
        m_user->rest();
        for (const QString &page : std::as_const(expected)) {
            m_user->pageDown();
            QCOMPARE(shownPage(), page);
        }
        for (qsizetype page = expected.size() - 1; page > 0; --page) {
            m_user->pageUp();
            QCOMPARE(shownPage(), expected[page - 1]);
        }
        for (qsizetype press = 0; press < expected.size() + 19; ++press)
            m_user->pageDown();
        QCOMPARE(shownPage(), expected.last());
        QVERIFY(m_user->notice("messageBar").startsWith(u"The talk has ended."));
        StoryTeller::pressKey(QStringLiteral("Esc"));
        m_user->rest();
        QVERIFY(storedState(QStringLiteral("after")) == stored);
        ++m_talkCount;
        m_pageCount += static_cast<int>(expected.size());
    }

    void cleanupTestCase() const { qInfo("%d talks, %d pages", m_talkCount, m_pageCount); }

private:
    static void addSeeds(int usual)
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(usual, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
             ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    [[nodiscard]] static int positionOf(const Snapshot &run, int id)
    {
        const std::vector<BranchFacts> &all = run.branches->all;
        return static_cast<int>(std::ranges::find(all, id, &BranchFacts::id) - all.begin());
    }

    /// Describes the current branch of `run`: its trace, name, parent and bookmarks.
    [[nodiscard]] static QString describe(const Snapshot &run, const ShownBookmarks &bookmarks)
    {
        const BranchFacts &branch = *run.branches->find(run.branches->current);
        QString text = QStringLiteral("%1 to %2 below %3 ")
                           .arg(run.runHash)
                           .arg(run.view->now.micros)
                           .arg(positionOf(run, branch.parent));
        if (run.branches->all.size() > 1)
            text += branch.name;
        for (const ShownBookmark &one : bookmarks)
            text += QStringLiteral("; %1 %2 %3 ")
                        .arg(one.place.value_or(StoryPlace()).moment)
                        .arg(one.mark.at.micros)
                        .arg(one.mark.entry.value)
                    + one.mark.caption;
        return text;
    }

    /// Opens the folder of a generated run in a new window. Returns describe() of each branch.
    QStringList openGeneratedRun()
    {
        QFETCH(int, seed);
        m_user = std::make_unique<StoryTeller>();
        m_runs = std::make_unique<QTemporaryDir>();
        const RunDirectory folder(m_runs->filePath(QStringLiteral("run")));
        BranchedRun run(seed, folder.path());
        const Branches branches = *run.live().branches;
        QStringList all;
        for (const BranchFacts &branch : branches.all) {
            run.session().goToBranch(branch.id);
            const Snapshot &live = run.live();
            all << describe(live, bookmarksIn(courseOf(live, branch.id), branches, run.bookmarks));
        }
        run.session().goToBranch(branches.current);
        run.session().close();
        const bool isOpen =
            folder.create(run.setup) && folder.setBookmarks(run.bookmarks) && m_user->isReady()
            && m_user->window().opener().openStored(folder.path()) && m_user->isReady();
        return isOpen ? all : QStringList();
    }

    [[nodiscard]] QStringList branchesInWindow()
    {
        const BranchesPtr branches = m_user->live().branches;
        QStringList all;
        for (const BranchFacts &branch : branches->all) {
            Q_EMIT m_user->link().goToBranchRequested(branch.id);
            m_user->rest();
            all << describe(m_user->live(), m_user->shown().bookmarks);
        }
        return all;
    }

    [[nodiscard]] static QString subjectOf(const Slide &slide, const Deck &deck)
    {
        if (const auto *step = std::get_if<StepSlide>(&slide.subject))
            return QStringLiteral("step %1").arg(step->number);
        if (const auto *bookmark = std::get_if<BookmarkSlide>(&slide.subject))
            return QStringLiteral("⚑ ") + bookmark->caption;
        return QStringLiteral("Another ending: ") + deck.branches[slide.branch].name;
    }

    /// Describes the page by what the headline shows.
    [[nodiscard]] QString shownPage() const
    {
        const Snapshot &shown = m_user->shown();
        QString subject = m_user->headline();
        if (shown.news.isStep && subject.toStdString() == shown.news.title)
            subject = QStringLiteral("step %1").arg(shown.news.steps - 1);
        return QString::number(shown.branches->current) + u' ' + subject;
    }

    /// Returns the saved run, the slides, and the rows of leader_logs.db.
    [[nodiscard]] QByteArrayList storedState(const QString &folder)
    {
        QDir().mkpath(m_user->path(folder));
        const QString run = folder + QStringLiteral("/talk.flotilla");
        const QString slides = folder + QStringLiteral("/talk.pdf");
        m_user->save(run);
        m_user->save(slides, CommandId::ExportSlides);
        QByteArrayList state{m_user->contentOf(run), m_user->contentOf(slides)};
        DiskFile ledger(m_user->live().ledgerFile);
        for (const QVariantList &row :
             ledger.rows(QStringLiteral("SELECT term, leader, command FROM commits")))
            state << QVariant(row).toStringList().join(u' ').toUtf8();
        return state;
    }

    std::unique_ptr<QTemporaryDir> m_runs;
    std::unique_ptr<StoryTeller> m_user;
    int m_talkCount = 0;
    int m_pageCount = 0;
};

QTEST_MAIN(TestGeneratedTalks)
#include "tst_generated_talks.moc"
