#include "gui/base/words.h"
#include "gui/literal_user.h"
#include "gui/practice/practice_commands.h"
#include "gui/time/tape_view.h"
#include "practice/puzzle.h"

#include <QFileDialog>
#include <QInputDialog>
#include <QLineEdit>
#include <QStandardPaths>

#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// A command acts on what the user sees and means.
class TestMenuTargets : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_menu_targets"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void anExerciseKeepsTheMenusOffTheHiddenRun()
    {
        const Commands &commands = m_user->window().commands();
        QVERIFY(m_user->choose(QStringLiteral("Learn > Your own logs")));
        QVERIFY(!commands[CommandId::AddServer]->isEnabled());
        QVERIFY(commands[CommandId::ExportPicture]->isEnabled()); // it exports these logs
        m_user->window().practice().openPuzzle(
            *practice::builtInPuzzle(practice::builtInPuzzleLevels().front().id));
        QTRY_VERIFY(!commands[CommandId::ExportPicture]->isEnabled());
        QVERIFY(m_user->choose(QStringLiteral("Learn > Puzzles")));
        QVERIFY(commands[CommandId::AddServer]->isEnabled());
        QVERIFY(commands[CommandId::ExportPicture]->isEnabled());
        QVERIFY(!commands[CommandId::CrashLeader]->isEnabled());
    }

    void theTimelineBookmarksTheClickedTime()
    {
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 3\nrun 2s\n"), Instant{2'000'000}));
        auto *timeline = m_user->window().findChild<TapeView *>();
        const QPoint at(qRound(timeline->place().x(Instant{1'000'000})), 15);
        LiteralUser::clickOn(timeline, at, Qt::RightButton);
        QVERIFY(m_user->choose(QStringLiteral("Bookmark this time")));
        const auto *dialog = m_user->window().findChild<QInputDialog *>();
        QVERIFY2(dialog->labelText().contains(clockText(timeline->place().at(at.x()))),
                 qPrintable(dialog->labelText()));
    }

    void aNameWithAPointGetsItsSuffixAndReplacesNothingUnasked()
    {
        const QTemporaryDir folder;
        const QString whole = folder.filePath(QStringLiteral("lab 2.1.flotilla"));
        const auto dialog = [] {
            return qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
        };
        for (int time = 0; time < 2; ++time) {
            m_user->window().commands()[CommandId::SaveRun]->trigger();
            QTRY_VERIFY(dialog() != nullptr);
            QCOMPARE(dialog()->selectedFiles() == QStringList{whole}, time > 0); // the last name
            dialog()
                ->findChild<QLineEdit *>(QStringLiteral("fileNameEdit"))
                ->setText(folder.filePath(QStringLiteral("lab 2.1")));
            static_cast<QDialog *>(dialog())->accept();
            QVERIFY(QFileInfo::exists(whole));
        }
        QTRY_VERIFY(dialog() != nullptr);
        QCOMPARE(dialog()->selectedFiles(), QStringList{whole});
    }

    void eachBuiltInScenarioHasATitle()
    {
        const auto items =
            m_user->window().findChild<QMenu *>(QStringLiteral("menuScenarios"))->actions();
        QCOMPARE(items.size(), QDir(QStringLiteral(":/flotilla/scenarios")).entryList().size());
        for (QAction *item : items) {
            QVERIFY(item->text().contains(u' '));
            item->trigger();
            QVERIFY(m_user->window().opener().isOpening() && m_user->isReady());
        }
    }

    void stepBringsItsReasonsBackAfterInspect()
    {
        m_user->click(NodeId{0}, Qt::RightButton);
        QVERIFY(m_user->choose(QStringLiteral("Inspect")));
        QVERIFY(m_user->pressButton(QStringLiteral("Step")));
        QVERIFY(m_user->part("whyView") != nullptr && m_user->part("inspectorView") != nullptr);
    }

private:
    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestMenuTargets)
#include "tst_menu_targets.moc"
