#include "core/hash.h"
#include "gui/literal_user.h"
#include "gui/panels/events/story_view.h"
#include "model/command_label.h"

#include <QClipboard>
#include <QLineEdit>
#include <QStandardPaths>
#include <QWheelEvent>

#include <array>
#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// No fault by accident: habits from shells, chats and players add only commands to a run.
class TestEverydayInput : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_everyday_input"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void onlySentCommandsChangeTheRun_data()
    {
        QTest::addColumn<int>("first");
        const int wanted = qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES");
        for (int first = 0; first < (wanted > 0 ? wanted : 500); first += kPerWindow)
            QTest::addRow("from %d", first) << first;
    }
    void onlySentCommandsChangeTheRun()
    {
        QFETCH(int, first);
        QVERIFY(
            m_user->arrivesAt(QStringLiteral("cluster 5 seed=12\nrun 300ms\n"), Instant{300'000}));
        watchRequests();
        int commands = 0;
        for (int seed = first; seed < first + kPerWindow; ++seed) {
            m_draw = static_cast<std::uint64_t>(seed);
            m_inputs = QStringList{QStringLiteral("seed %1").arg(seed)};
            QVERIFY2(begin(seed % 5), qPrintable(m_inputs.front()));
            m_requested.clear();
            m_sent.clear();
            for (int i = 0; i < 10; ++i) {
                const bool hasArrived = giveInput();
                QCoreApplication::processEvents();
                const QString story =
                    m_inputs.join(u", ") + QStringLiteral(" -> ") + m_requested.join(u", ");
                QVERIFY2(m_requested == m_sent, qPrintable(story));
                QVERIFY2(m_user->canvas().isVisible() && !QApplication::activeModalWidget(),
                         qPrintable(story));
                QVERIFY2(hasArrived, qPrintable(story));
            }
            commands += static_cast<int>(m_sent.size());
        }
        QVERIFY(commands > kPerWindow / 5);
    }

private:
    static constexpr int kPerWindow = 50;

    /// These signals are the window's only ways to change the record of a run.
    void watchRequests()
    {
        SessionLink *link = &m_user->window().session();
        const auto note = [this, link](const Action &action) {
            if (const auto *submit = std::get_if<act::Submit>(&action))
                m_requested << QString::fromStdString(submit->text);
            else if (!std::holds_alternative<act::AddClient>(action)) // for the first command
                m_requested << QString::fromStdString(
                    actionText(action, link->live().timeline.names()));
        };
        const auto noteOther = [this] { m_requested << QStringLiteral("another run"); };
        connect(link, &SessionLink::actionRequested, this, note);
        connect(link, &SessionLink::branchRequested, this,
                [note](const BranchPoint &, const Action &action) { note(action); });
        connect(link, &SessionLink::openRequested, this, noteOther);
        connect(link, &SessionLink::undoRequested, this, noteOther);
        connect(link, &SessionLink::autopilotRequested, this, noteOther);
    }

    bool begin(int way)
    {
        Commands &commands = m_user->window().commands();
        commands[CommandId::ZoomToFit]->trigger();
        QAction *panel = commands[way == 4 ? CommandId::ShowFeed : CommandId::ShowTiming];
        if (!panel->isChecked())
            panel->trigger();
        test::settleLayouts();
        const NodeId server = Names::serverId(static_cast<std::size_t>(draw(5)));
        if (way == 0) {
            LiteralUser::type(QStringLiteral("x=1"));
            return m_user->pressButton(QStringLiteral("Send"));
        }
        if (way == 1) {
            m_user->click(server);
        } else if (way == 2) {
            m_user->click(server, Qt::RightButton);
            if (QApplication::activePopupWidget() == nullptr)
                return false;
            if (draw(2) == 0)
                return m_user->choose(QStringLiteral("Inspect"));
            LiteralUser::pressKey(QStringLiteral("Esc"));
        } else if (way == 3) {
            LiteralUser::clickOn(m_user->part("heartbeatBox"), {12, 12});
            LiteralUser::pressKey(draw(2) == 0 ? QStringLiteral("Return") : QStringLiteral("Esc"));
        } else {
            LiteralUser::clickOn(m_user->window().findChild<StoryView *>()->viewport(), {120, 12});
        }
        return m_user->isReady();
    }

    /// Returns false if a text has not reached the field.
    bool giveInput()
    {
        constexpr std::array kTexts{
            "x=1",   "get x", "hello world",
            "crash", "b 2",   "put the kettle on, and see https://example.org/?q=tea"};
        constexpr std::array kKeys{"Up",  "Up",   "Down", "Left", "Right", "Space",
                                   "Esc", "Home", "End",  "PgUp", "PgDown"};
        const auto *field = qobject_cast<QLineEdit *>(m_user->part("submitEdit"));
        const QString text = pick(kTexts);
        const int kind = draw(12);
        if (kind == 0) {
            m_inputs << QStringLiteral("type ") + text;
            LiteralUser::type(text);
        } else if (kind == 1) {
            m_inputs << QStringLiteral("paste ") + text;
            QGuiApplication::clipboard()->setText(draw(2) == 0 ? text : text + u'\n');
            LiteralUser::pressKey(
                QKeySequence(QKeySequence::Paste).toString(QKeySequence::NativeText));
        } else if (kind <= 4) {
            m_inputs << QStringLiteral("Return");
            if (!field->text().isEmpty()
                && qobject_cast<StoryView *>(QApplication::focusWidget()) == nullptr)
                m_sent << QString::fromStdString(typedCommand(field->text().toStdString()));
            LiteralUser::pressKey(m_inputs.last());
        } else if (kind <= 6) {
            movePointer(kind == 6);
        } else {
            m_inputs << pick(kKeys);
            LiteralUser::pressKey(m_inputs.last());
        }
        return kind > 1 || field->text().contains(text);
    }

    void movePointer(bool turnsWheel)
    {
        constexpr std::array kParts{"canvas",          "canvas",       "tape",     "readBox",
                                    "compactAfterBox", "heartbeatBox", "sidePanel"};
        QWidget *part = m_user->part(qPrintable(pick(kParts)));
        if (part == nullptr)
            part = &m_user->canvas();
        m_inputs << (turnsWheel ? QStringLiteral("wheel on ") : QStringLiteral("point at "))
                        + part->objectName();
        QWindow *window = m_user->window().windowHandle();
        const QPoint at =
            part->mapTo(&m_user->window(), QPoint{draw(part->width()), draw(part->height())});
        QTest::mouseMove(window, at);
        if (!turnsWheel)
            return;
        QWheelEvent wheel(at, window->mapToGlobal(at), {}, {0, draw(2) == 0 ? 120 : -120}, {}, {},
                          Qt::NoScrollPhase, false);
        QSpontaneKeyEvent::setSpontaneous(&wheel);
        QCoreApplication::instance()->notify(window, &wheel);
    }

    int draw(int choices)
    {
        m_draw = hashOf(m_draw, 1);
        return static_cast<int>(m_draw % static_cast<std::uint64_t>(choices));
    }
    template <typename Texts>
    QString pick(const Texts &texts)
    {
        return QString::fromLatin1(
            texts.at(static_cast<std::size_t>(draw(static_cast<int>(texts.size())))));
    }

    std::unique_ptr<LiteralUser> m_user;
    std::uint64_t m_draw = 0;
    QStringList m_inputs;
    QStringList m_sent;
    QStringList m_requested;
};

QTEST_MAIN(TestEverydayInput)
#include "tst_everyday_input.moc"
