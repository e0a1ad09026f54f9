#include "gui/input/commands.h"

#include <QAction>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

using namespace flotilla;

/// One-key commands beside widgets that have uses for the same keys.
class TestFocusKeys : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_focus_keys"));
    }

    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<QWidget>();
        m_commands = new Commands(m_window.get());
        auto *column = new QVBoxLayout(m_window.get());
        m_list = new QListWidget;
        m_list->addItems({QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")});
        m_choice = new QComboBox;
        m_choice->addItems({QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")});
        m_button = new QToolButton;
        m_button->setFocusPolicy(Qt::StrongFocus);
        column->addWidget(m_list);
        column->addWidget(m_choice);
        column->addWidget(m_button);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void homeAndEndMoveInAList()
    {
        QSignalSpy home((*m_commands)[CommandId::ToBeginning], &QAction::triggered);
        m_list->setCurrentRow(1);
        m_list->setFocus();
        QTest::keyClick(m_list, Qt::Key_End);
        QCOMPARE(m_list->currentRow(), 2);
        QTest::keyClick(m_list, Qt::Key_Home);
        QCOMPARE(m_list->currentRow(), 0);
        QCOMPARE(home.count(), 0);
    }

    void homeAndEndMoveInAChoice()
    {
        m_choice->setFocus();
        QTest::keyClick(m_choice, Qt::Key_End);
        QCOMPARE(m_choice->currentIndex(), 2);
    }

    void elsewhereTheyAreCommands()
    {
        QSignalSpy home((*m_commands)[CommandId::ToBeginning], &QAction::triggered);
        m_button->setFocus();
        QTest::keyClick(m_button, Qt::Key_Home);
        QCOMPARE(home.count(), 1);
    }

    /// On a German keyboard "[" is AltGr and 8, which Windows reports as Ctrl and Alt.
    void aFieldTakesEveryCharacter()
    {
        auto *field = new QLineEdit(m_window.get());
        m_window->layout()->addWidget(field);
        field->setFocus();
        QSignalSpy slower((*m_commands)[CommandId::Slower], &QAction::triggered);
        for (const Qt::KeyboardModifiers held :
             {Qt::KeyboardModifiers(), Qt::ControlModifier | Qt::AltModifier}) {
            QKeyEvent key(QEvent::ShortcutOverride, Qt::Key_BracketLeft, held, QStringLiteral("["));
            key.ignore();
            QCoreApplication::sendEvent(field, &key);
            QVERIFY(key.isAccepted());
        }
        QKeyEvent command(QEvent::ShortcutOverride, Qt::Key_N, Qt::ControlModifier,
                          QStringLiteral("\x0e"));
        command.ignore();
        QCoreApplication::sendEvent(field, &command);
        QVERIFY(!command.isAccepted());
    }

    /// Every way to type "+" enlarges, and a key that the user gave to another command is that one's.
    void keysOfTheUserWin()
    {
        const auto keys = [this](CommandId command) { return (*m_commands)[command]->shortcuts(); };
        const QKeySequence plus(Qt::CTRL | Qt::Key_Plus);
        QVERIFY(keys(CommandId::BiggerType).contains(plus));
        QVERIFY(keys(CommandId::BiggerType).contains(QKeySequence(Qt::CTRL | Qt::Key_Equal)));
        m_commands->setShortcut((*m_commands)[CommandId::AddServer], plus);
        QCOMPARE(keys(CommandId::AddServer), QList{plus});
        QVERIFY(!keys(CommandId::BiggerType).contains(plus));
        m_commands->setShortcut((*m_commands)[CommandId::AddServer],
                                m_commands->usualShortcut((*m_commands)[CommandId::AddServer]));
        QVERIFY(keys(CommandId::BiggerType).contains(plus));
    }

    void spacePressesTheButtonThatWasGoneToByKeyboard()
    {
        QSignalSpy play((*m_commands)[CommandId::PlayPause], &QAction::triggered);
        QSignalSpy pressed(m_button, &QToolButton::clicked);
        m_choice->setFocus();
        QTest::keyClick(m_choice, Qt::Key_Tab);
        QVERIFY(m_button->hasFocus());
        QTest::keyClick(m_button, Qt::Key_Space);
        QCOMPARE(pressed.count(), 1);
        QCOMPARE(play.count(), 0);
    }

    void spaceIsTheClocksAfterAClick()
    {
        QSignalSpy play((*m_commands)[CommandId::PlayPause], &QAction::triggered);
        QSignalSpy pressed(m_button, &QToolButton::clicked);
        QTest::mouseClick(m_button, Qt::LeftButton);
        QVERIFY(m_button->hasFocus());
        QTest::keyClick(m_button, Qt::Key_Space);
        QCOMPARE(pressed.count(), 1); // the click's
        QCOMPARE(play.count(), 1);
    }

private:
    std::unique_ptr<QWidget> m_window;
    Commands *m_commands = nullptr;
    QListWidget *m_list = nullptr;
    QComboBox *m_choice = nullptr;
    QToolButton *m_button = nullptr;
};

QTEST_MAIN(TestFocusKeys)
#include "tst_focus_keys.moc"
