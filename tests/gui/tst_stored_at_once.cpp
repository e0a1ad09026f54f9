#include "gui/panels/branches_model.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"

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
        m_user->playFor(Duration::millis(400));
        m_user->command(CommandId::ToBeginning);
        m_user->act(act::Crash{Names::serverId(1)});
        m_user->command(CommandId::BackToParent);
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
