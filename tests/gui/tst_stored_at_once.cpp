#include "formats/full_disk.h"
#include "gui/panels/branches_model.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"
#include "servers/data_folder/data_folder.h"

#include <QMessageBox>
#include <QStandardPaths>
#include <QTreeView>

#include <memory>

using namespace flotilla;
using test::StoryTeller;

/// What the user changes is stored at once, since a kill or a browser never closes the window.
class TestStoredAtOnce : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_stored_at_once"));
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aDeletedBranchAndASpeedAreInACopyOfTheFolder()
    {
        addBranch();
        deleteBranch(2);
        const double usual = m_user->live().speed;
        m_user->command(CommandId::Faster);
        QTRY_VERIFY(m_user->live().speed > usual);
        const QString withoutBranch = copyOfFolder(QStringLiteral("first"));
        QVERIFY(m_user->pressButton(QStringLiteral("Restore it")));
        QTRY_COMPARE(m_user->shown().branches->all.size(), std::size_t{2});
        const QString withBranch = copyOfFolder(QStringLiteral("second"));

        StoryTeller next;
        QVERIFY(next.isReady() && next.window().opener().openStored(withoutBranch)
                && next.isReady());
        QCOMPARE(next.shown().branches->all.size(), std::size_t{1});
        QTRY_COMPARE(next.live().speed, m_user->live().speed);
        QVERIFY(!QFile::exists(RunDirectory(withoutBranch).journalFile(2)));

        QVERIFY(next.window().opener().openStored(withBranch) && next.isReady());
        QCOMPARE(next.shown().branches->all.size(), std::size_t{2});
        Q_EMIT next.link().goToBranchRequested(2);
        QTRY_VERIFY(!next.view().servers[1].up);
    }

    void undoRestoresADeletedBranchInTheOrderOfTheUsersClicks()
    {
        addBranch();
        m_user->command(CommandId::ToPresent);
        m_user->act(act::Crash{Names::serverId(2)});
        deleteBranch(2);
        m_user->act(act::Crash{Names::serverId(3)});
        const auto state = [this] {
            return std::pair(m_user->shown().branches->all.size(), m_user->live().acts);
        };
        const auto [branches, actions] = state();
        m_user->command(CommandId::UndoAct);
        QCOMPARE(state(), std::pair(branches, actions - 1));
        m_user->command(CommandId::UndoAct);
        QCOMPARE(state(), std::pair(branches + 1, actions - 1));
        QVERIFY(m_user->notice("messageBar").endsWith(u"is restored."));
        QVERIFY(!storedBranch(2).isDeleted);
        m_user->command(CommandId::RedoAct);
        QCOMPARE(state(), std::pair(branches, actions - 1));
        m_user->command(CommandId::RedoAct);
        QCOMPARE(state(), std::pair(branches, actions));
    }

    void failedWritesAreTriedAgainInAPause()
    {
#ifdef Q_OS_UNIX
        addBranch();
        const RunDirectory directory(m_user->window().opener().folder());
        {
            const test::FullDisk full;
            m_user->bookmark(QStringLiteral("On a full disk"));
            Q_EMIT m_user->link().nameBranchRequested(1, QStringLiteral("Happy end"));
            deleteBranch(2);
            QTRY_VERIFY(m_user->notice("unstoredBar").contains(u"branches.ini"));
            QVERIFY(m_user->notice("messageBar").endsWith(u"is deleted."));
        }
        QTRY_COMPARE(m_user->notice("unstoredBar"), QString());
        QCOMPARE(directory.bookmarks().at(0).caption, u"On a full disk");
        QCOMPARE(storedBranch(1).name, u"Happy end");
        QVERIFY(storedBranch(2).isDeleted);
#endif
    }

    void quittingTriesAgainAndAsksIfAWriteStillFails()
    {
#ifdef Q_OS_UNIX
        addBranch();
        {
            const test::FullDisk full;
            m_user->bookmark(QStringLiteral("On a full disk"));
            Q_EMIT m_user->link().nameBranchRequested(2, QStringLiteral("Sad end"));
            QVERIFY(!m_user->window().close());
            QTRY_VERIFY(m_user->window().findChild<QMessageBox *>() != nullptr);
            auto *question = m_user->window().findChild<QMessageBox *>();
            QVERIFY2(question->text().contains(u"not stored"), qPrintable(question->text()));
            question->reject();
        }
        m_user->window().close();
        QTRY_VERIFY(!m_user->window().isVisible());
        QCOMPARE(RunDirectory(m_user->window().opener().folder()).bookmarks().size(), 1U);
        QCOMPARE(storedBranch(2).name, u"Sad end");
#endif
    }

    void theWritesOfARunThatWasLeftStayDue()
    {
#ifdef Q_OS_UNIX
        addBranch();
        const RunDirectory directory(m_user->window().opener().folder());
        {
            const test::FullDisk full;
            m_user->bookmark(QStringLiteral("On a full disk"));
            Q_EMIT m_user->link().nameBranchRequested(2, QStringLiteral("Sad end"));
            m_user->window().opener().openPlain(3, 1);
            m_user->rest();
            QVERIFY(!m_user->notice("unstoredBar").isEmpty());
        }
        QTRY_COMPARE(directory.readBranches().facts.find(2)->name, u"Sad end");
        QTRY_COMPARE(directory.bookmarks().size(), 1U);
        QTRY_VERIFY(DataFolder::isFree(directory.path()));
#endif
    }

    void aSpeedAloneDoesNotMakeARunWorthKeeping()
    {
        m_user->command(CommandId::Faster);
        const RunDirectory copy(copyOfFolder(QStringLiteral("runs/first")));
        QVERIFY(copy.view().speed);
        QVERIFY(!RunBook(m_user->path(QStringLiteral("runs"))).lastRun());
    }

    void serversThatReturnToTheirPlacesAreStoredThere()
    {
        m_user->playFor(Duration::millis(400));
        m_user->canvas().setWishes({{{Names::serverId(0), QPointF(0.2, 0.2)}}});
        Q_EMIT m_user->canvas().endpointMoved();
        const RunDirectory directory(m_user->window().opener().folder());
        QCOMPARE(directory.view().moved.size(), std::size_t{1});
        m_user->command(CommandId::ZoomToFit);
        QVERIFY(directory.view().moved.empty());
    }

private:
    /// Starts the branch 2, and returns to the original run.
    void addBranch()
    {
        m_user->playFor(Duration::millis(400));
        m_user->command(CommandId::ToBeginning);
        m_user->act(act::Crash{Names::serverId(1)});
        m_user->command(CommandId::BackToParent);
    }

    [[nodiscard]] BranchFacts storedBranch(int id) const
    {
        return *RunDirectory(m_user->window().opener().folder()).readBranches().facts.find(id);
    }

    void deleteBranch(int id)
    {
        m_user->window().side().choose(CommandId::ShowBranches);
        auto *tree = m_user->window().findChild<QTreeView *>(QStringLiteral("branchesTree"));
        const auto *model = qobject_cast<BranchesModel *>(tree->model());
        QTRY_VERIFY(model->indexOf(id).isValid());
        tree->setCurrentIndex(model->indexOf(id));
        m_user->command(CommandId::DeleteBranch);
        QTRY_VERIFY(m_user->shown().branches->find(id) == nullptr);
    }

    /// Copies the open run's files but its lock, as a kill would leave them. Returns the new folder.
    QString copyOfFolder(const QString &name)
    {
        const QDir copy(m_user->path(name));
        copy.mkpath(QStringLiteral("."));
        for (const QFileInfo &file :
             QDir(m_user->window().opener().folder()).entryInfoList(QDir::Files))
            if (file.fileName() != RunDirectory::lockName())
                QFile::copy(file.filePath(), copy.filePath(file.fileName()));
        return copy.path();
    }

    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestStoredAtOnce)
#include "tst_stored_at_once.moc"
