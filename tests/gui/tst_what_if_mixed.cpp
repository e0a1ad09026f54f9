#include "formats/files/held_files.h"
#include "gui/panels/disk_file.h"
#include "gui/story_teller.h"

#include <QRegularExpression>
#include <QStandardPaths>

#include <map>
#include <random>

using namespace flotilla;
using test::StoryTeller;

/// Seeded: going back, acting, bookmarks, repeating, Undo, presenting, saving and reopening.
class TestWhatIfMixed : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_what_if_mixed"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void nothingLooksLost_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(4, qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES"));
             ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void nothingLooksLost()
    {
        QFETCH(int, seed);
        m_random.seed(static_cast<unsigned>(seed));
        m_marks.clear();
        m_user->playFor(Duration::millis(400));
        for (m_move = 0; m_move < 70 && !QTest::currentTestFailed(); ++m_move) {
            makeMove();
            checkBookmarks();
        }
        present();
        exportSlides();
        saveAndReopen();
    }

    void cleanupTestCase() const
    {
        qInfo("%d notices, %d repeats, %d copied bookmarks, %d files", m_notices, m_repeats,
              m_copies, m_files);
    }

private:
    struct Marked {
        BranchPoint point;
        std::string past;
    };

    void makeMove()
    {
        const Snapshot live = m_user->live();
        const auto kind = m_random() % 30;
        if (kind < 9) {
            act();
        } else if (kind < 14) {
            m_user->playFor(Duration::millis(static_cast<std::int64_t>(20 + m_random() % 250)));
        } else if (kind < 18) {
            goBack();
            if (kind < 16)
                act();
        } else if (kind < 21) {
            bookmark();
        } else if (kind < 24) {
            repeat();
        } else if (kind < 25) {
            m_user->command(CommandId::BackToParent);
            if (const BranchFacts *parent = live.branches->parent())
                QCOMPARE(m_user->live().branches->current, parent->id);
        } else if (kind < 27) {
            m_user->command(CommandId::UndoAct);
            checkBookmarks();
            if (m_random() % 2 == 0)
                m_user->command(CommandId::RedoAct);
        } else if (kind < 28) {
            Q_EMIT m_user->link().goToBranchRequested(
                live.branches->all[m_random() % live.branches->all.size()].id);
            m_user->rest();
        } else if (kind < 29) {
            continueFolder();
        } else {
            saveAndReopen();
        }
    }

    void goBack()
    {
        const Snapshot &live = m_user->live();
        TimeCursor &cursor = m_user->window().cursor();
        if (m_random() % 2 == 0)
            cursor.lookAt(
                {live.view->now.micros * static_cast<std::int64_t>(40 + m_random() % 60) / 100});
        else if (const auto point = pointBefore(live.timeline, 1 + m_random() % 3))
            cursor.showPoint(*point);
    }

    /// Reads the file as another program would.
    [[nodiscard]] QSet<QString> messagesOnDisk()
    {
        QSet<QString> all;
        DiskFile file(m_user->live().ledgerFile);
        for (const QVariantList &row : file.rows(QStringLiteral("SELECT command FROM commits")))
            all << row.front().toString();
        all.remove({});
        return all;
    }

    [[nodiscard]] qsizetype toldCount(const QString &of) const
    {
        return QRegularExpression(QStringLiteral("(\\d+) ") + of)
            .match(m_user->notice())
            .captured(1)
            .toInt();
    }

    void act()
    {
        const Snapshot before = m_user->shown();
        const BranchPoint point = m_user->point();
        const QSet<QString> committed = messagesOnDisk();
        const ServerView server = before.view->servers[1 + m_random() % 2];
        const bool sends = m_random() % 3 > 0;
        if (sends)
            StoryTeller::type(QStringLiteral("<3 Pay %1 euros to \"Bob\"\r").arg(m_move));
        else
            m_user->link().act(server.up ? Action(act::Crash{server.id})
                                         : act::Restart{{server.id}});
        m_user->rest();
        if (!before.past || !sends) // the parent may have that very crash
            return m_user->playFor(Duration::millis(m_random() % 2 == 0 ? 0 : 80));
        ++m_notices;
        QVERIFY(m_user->notice().contains(m_user->live().behind.isEmpty()
                                              ? QStringLiteral("are kept")
                                              : QStringLiteral("behind")));
        QCOMPARE(toldCount(QStringLiteral("committed")), (committed - messagesOnDisk()).size());
        QCOMPARE(toldCount(QStringLiteral("later")),
                 static_cast<qsizetype>(before.acts + 1 - m_user->live().acts));
        if (m_random() % 2 == 0) {
            m_user->playFor(Duration::millis(100));
            QCOMPARE(toldCount(QStringLiteral("committed")), (committed - messagesOnDisk()).size());
        } else if (m_random() % 2 == 0) {
            m_user->command(CommandId::BackToParent);
            QVERIFY(m_user->point() == point);
            QCOMPARE(messagesOnDisk(), committed);
        }
        if (m_random() % 2 == 0)
            repeat();
    }

    void repeat()
    {
        const Snapshot before = m_user->shown();
        m_user->command(CommandId::RepeatActions);
        QCOMPARE(m_user->view().now, before.view->now);
        if (m_user->live().acts == before.acts)
            return;
        ++m_repeats;
        compare();
        QCOMPARE(toldCount(QStringLiteral("later")),
                 static_cast<qsizetype>(m_user->live().acts - before.acts));
        if (m_user->notice().contains(u"Bookmarks left behind"))
            copyBookmarks();
        if (m_random() % 3 > 0)
            return;
        m_user->command(CommandId::UndoAct);
        QVERIFY(m_user->live().runHash == before.runHash && m_user->live().acts == before.acts);
    }

    /// Leaves the comparison as soon as it has bars. It must not change the run.
    void compare()
    {
        const std::uint64_t hash = m_user->live().runHash;
        m_user->command(CommandId::CompareBranch);
        QTRY_VERIFY(
            m_user->textOf("comparisonTitle").contains(QRegularExpression(QStringLiteral("^[1-9]")))
            || m_user->textOf("comparisonVerdict").contains(u"no time has passed"));
        QVERIFY(!m_user->textOf("comparisonDifferences").isEmpty());
        QVERIFY(m_user->pressButton(QStringLiteral("Close")));
        QCOMPARE(m_user->live().runHash, hash);
    }

    void copyBookmarks()
    {
        const QStringList before = m_user->captions();
        const QString told = m_user->notice();
        QVERIFY(m_user->pressButton(QStringLiteral("Copy the bookmarks here")));
        m_user->rest();
        QVERIFY(told.contains(
            QStringLiteral("left behind: %1.").arg(m_user->captions().size() - before.size())));
        for (const ShownBookmark &one : m_user->shown().bookmarks)
            if (!before.contains(one.mark.caption)) {
                QVERIFY(one.place);
                m_marks.emplace(one.mark.caption,
                                Marked{one.place->point(), pastOf(one.place->point())});
                ++m_copies;
            }
    }

    /// Describes all that has led to a point of the current branch; "" if it has no such point.
    [[nodiscard]] std::string pastOf(const BranchPoint &point)
    {
        const Snapshot &live = m_user->live();
        const Timeline &timeline = live.timeline;
        const std::uint64_t next = point.moment + 1;
        if (next > timeline.end()
            || point.at > (next < timeline.end() ? timeline.moment(next).at : live.view->now))
            return {};
        std::string past;
        std::size_t actions = 0;
        timeline.forEach(0, next, [&](const Moment &moment) {
            past += std::to_string(moment.at.micros) + ' ';
            if (moment.marks.contains(Mark::Act))
                past += actionText((*live.actions)[actions++].action, timeline.names());
        });
        return past;
    }

    void bookmark()
    {
        for (const ShownBookmark &one : m_user->shown().bookmarks)
            if (one.isAt(m_user->point())) { // the command would rename it
                QVERIFY(m_user->headline().startsWith(u"⚑")
                        || m_user->headline().startsWith(u"Undone"));
                return;
            }
        const QString caption = QStringLiteral("第 %1, \"so\" = 50 %").arg(m_move);
        m_user->bookmark(caption);
        QCOMPARE(m_user->headline(), QStringLiteral("⚑ ") + caption);
        m_marks.emplace(caption, Marked{m_user->point(), pastOf(m_user->point())});
    }

    void checkBookmarks()
    {
        QSet<QString> fitting;
        for (const auto &[caption, marked] : m_marks) {
            if (pastOf(marked.point) != marked.past)
                continue;
            fitting << caption;
            const qsizetype number = m_user->captions().indexOf(caption);
            QVERIFY(number >= 0 && m_user->shown().bookmarks[number].isAt(marked.point));
        }
        QCOMPARE(m_user->captions().size(), fitting.size());
    }

    /// Pages forth and back through the talk, which must leave the run as it is.
    void present()
    {
        const Snapshot before = m_user->live();
        const QSet<QString> committed = messagesOnDisk();
        m_user->command(CommandId::Present);
        m_user->command(CommandId::ToBeginning);
        for (int press = 0; press < 60 && m_user->shown().page; ++press) {
            if (m_random() % 5 == 0)
                m_user->pageUp();
            else
                m_user->pageDown();
        }
        m_user->command(CommandId::Present);
        QCOMPARE(m_user->live().branches->current, before.branches->current);
        QCOMPARE(m_user->live().runHash, before.runHash);
        QCOMPARE(messagesOnDisk(), committed);
    }

    void exportSlides()
    {
        const Snapshot before = m_user->live();
        const QSet<QString> committed = messagesOnDisk();
        m_user->save(QStringLiteral("talk.pdf"), CommandId::ExportSlides);
        QVERIFY(m_user->contentOf(QStringLiteral("talk.pdf")).count("/Type /Page\n")
                > m_user->captions().size());
        QCOMPARE(m_user->live().branches->current, before.branches->current);
        QCOMPARE(m_user->live().runHash, before.runHash);
        QCOMPARE(messagesOnDisk(), committed);
    }

    /// Now and then, a branch is deleted first. It may be the current one, which then stays.
    void continueFolder()
    {
        const Snapshot before = m_user->live();
        if (m_random() % 2 == 0) {
            Q_EMIT m_user->link().setBranchDeletedRequested(
                before.branches->all[m_random() % before.branches->all.size()].id, true);
            m_user->rest();
        }
        const std::size_t branches = m_user->shown().branches->all.size();
        m_user->window().opener().openPlain(1, 1);
        m_user->rest();
        QVERIFY(m_user->window().opener().openStored(before.dataFolder) && m_user->isReady());
        QCOMPARE(m_user->live().runHash, before.runHash);
        QCOMPARE(m_user->live().branches->all.size(), branches);
    }

    void saveAndReopen()
    {
        const Snapshot before = m_user->live();
        const QStringList captions = m_user->captions();
        const QString name = QStringLiteral("talk %1.%2").arg(++m_files);
        m_user->save(name.arg(u"a.ndjson"));
        m_user->save(name.arg(u"flotilla"));
        QCOMPARE(m_user->notice("messageBar").contains(u"branches, with their names"),
                 m_user->shown().branches->all.size() > 1);
        const std::size_t branches = m_user->shown().branches->all.size();
        m_user->open(name.arg(u"flotilla"));
        m_user->save(name.arg(u"b.ndjson"));
        QCOMPARE(m_user->live().runHash, before.runHash);
        QVERIFY(bytesOfFile(m_user->path(name.arg(u"a.ndjson")))
                == bytesOfFile(m_user->path(name.arg(u"b.ndjson"))));
        QCOMPARE(m_user->captions(), captions);
        QCOMPARE(m_user->live().branches->all.size(), branches);
        // The file lacks the bookmarks that Undo has taken out of every branch.
        const QList<RunBookmark> saved = m_user->live().bookmarksOfFile();
        std::erase_if(m_marks, [&](const auto &mark) {
            return std::ranges::none_of(saved, [&](const RunBookmark &one) {
                return one.caption == mark.first && one.at == mark.second.point.at;
            });
        });
    }

    std::unique_ptr<StoryTeller> m_user;
    std::mt19937 m_random;
    std::multimap<QString, Marked> m_marks; ///< by caption, which a copy shares
    int m_move = 0;
    int m_notices = 0;
    int m_repeats = 0;
    int m_copies = 0;
    int m_files = 0;
};

QTEST_MAIN(TestWhatIfMixed)
#include "tst_what_if_mixed.moc"
