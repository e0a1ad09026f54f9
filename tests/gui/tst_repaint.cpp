#include "core/hash.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/time/tape_view.h"
#include "gui/time/time_cursor.h"
#include "sim/recorded.h"

#include <QBackingStore>
#include <QPaintEvent>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// Returns the box of the pixels that differ. Qt rounds a blended edge in more than one way.
QRect differenceOf(const QImage &one, const QImage &other)
{
    constexpr int kRounding = 2; // of 255
    QRect box;
    for (int y = 0; y < one.height(); ++y) {
        const uchar *row = one.constScanLine(y);
        const uchar *otherRow = other.constScanLine(y);
        if (std::equal(row, row + one.bytesPerLine(), otherRow))
            continue;
        for (int byte = 0; byte < one.width() * 4; ++byte)
            if (std::abs(row[byte] - otherRow[byte]) > kRounding)
                box |= QRect(byte / 4, y, 1, 1);
    }
    return box;
}

Action someAction(std::uint64_t draw, std::size_t servers)
{
    const NodeId server = Names::serverId(draw / 64 % servers);
    const act::Submit submit{
        Names::clientId(0), "Deliver " + std::to_string(draw % 50) + " parcels", {}};
    DiskOptionsChange slow;
    slow.delay = {Duration::millis(20), Duration::millis(20)};
    const std::vector<Action> all{submit,
                                  submit,
                                  submit,
                                  act::Crash{server},
                                  act::Restart{},
                                  act::Pause{server},
                                  act::Resume{server},
                                  act::Isolate{server},
                                  act::Heal{},
                                  act::Timeout{server},
                                  act::Disk{{server}, slow},
                                  act::Net{draw / 64 % 3 == 0, {}}};
    return all[draw % all.size()];
}

} // namespace

/// A frame paints only what has changed, and leaves the pixels that a whole frame would have.
class TestRepaint : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_repaint")
                                             + qEnvironmentVariable("QT_SCALE_FACTOR"));
    }
    void cleanup() { m_window.reset(); }

    void heartbeatsRepaintASmallPart()
    {
        open(5, 1);
        pass(Duration::millis(1100));
        m_painted.clear();
        constexpr int kFrames = 100;
        for (int frame = 0; frame < kFrames; ++frame)
            pass(Duration{500});
        for (const QWidget *part : parts()) {
            QVERIFY(m_painted[part] > 0);
            QVERIFY(m_painted[part] < kFrames * part->width() * part->height() / 8);
        }
    }

    /// FLOTILLA_RUNS asks for more.
    static void partsEqualTheWhole_data()
    {
        QTest::addColumn<quint64>("seed");
        for (int seed = 1; seed <= std::max(3, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
             ++seed)
            QTest::addRow("seed %d", seed) << static_cast<quint64>(seed);
        QTest::newRow("seed 20, with the arrow of a hovered link") << quint64{20};
    }
    void partsEqualTheWhole()
    {
        QFETCH(quint64, seed);
        open(3 + seed % 4 * 2, seed);
        for (int scene = 0; scene < 30; ++scene) {
            disturb(hashOf(seed, scene), scene);
            for (int frame = 0; frame < 10; ++frame) {
                const std::uint64_t longest = scene % 3 == 0 ? 30'000 : 3'000;
                pass(Duration{static_cast<std::int64_t>(hashOf(seed, scene, frame) % longest)});
                const QImage partly = screen();
                for (QWidget *part : parts())
                    part->repaint();
                QCOMPARE(differenceOf(partly, screen()), QRect());
            }
        }
    }

private:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint)
            for (const QRect &part : static_cast<QPaintEvent *>(event)->region())
                m_painted[watched] += qint64{part.width()} * part.height();
        return false;
    }
    [[nodiscard]] std::array<QWidget *, 2> parts() const
    {
        return {m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas")),
                m_window->findChild<TapeView *>()};
    }
    [[nodiscard]] QImage screen() const
    {
        return static_cast<const QImage *>(m_window->backingStore()->paintDevice())->copy();
    }
    [[nodiscard]] Snapshot snapshot() const
    {
        Snapshot now;
        now.timeline = m_run->timeline();
        now.view = std::make_shared<const ClusterView>(now.timeline.at(m_run->now()));
        now.options = now.timeline.options(now.moment());
        now.branches = m_branches;
        now.real.ports.assign(now.options.size(), 40'404);
        now.playing = true;
        return now;
    }

    void open(std::size_t servers, quint64 seed)
    {
        QSettings().clear();
        RunSetup setup = clusterOf(servers, 1);
        setup.seed = seed;
        setup.links.setTraits({});
        m_run = std::make_unique<Recorded>(setup);
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->resize(1200, 700);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(m_window->opener().isOpening());
        m_window->showOpened(snapshot());
        for (QWidget *part : parts())
            part->installEventFilter(this);
    }

    void pass(Duration time)
    {
        if (TimeCursor &cursor = m_window->cursor(); cursor.isPast()) {
            cursor.lookAt(cursor.instant() + time);
        } else {
            runFor(*m_run, time);
            m_window->showSnapshot(snapshot());
        }
        QCoreApplication::processEvents();
        for (int round = 0; round < 4; ++round) // a button that appears asks for another frame
            QCoreApplication::sendPostedEvents();
    }

    void disturb(std::uint64_t draw, int scene)
    {
        using enum CommandId;
        const auto below = [draw](int what, int most) {
            return static_cast<int>(hashOf(draw, what) % static_cast<std::uint64_t>(most));
        };
        constexpr std::array kLooks{ThemeDark, ZoomIn, ThemeHighContrast, ZoomToFit, ThemeLight};
        m_window->cursor().toPresent();
        if (scene % 2 == 1)
            (void)m_run->act(someAction(draw, m_run->servers().size()));
        else
            QTest::mouseMove(m_window->windowHandle(),
                             {below(1, m_window->width() / 2), below(2, m_window->height())});
        if (scene % 6 == 5)
            m_window->commands()[kLooks.at(static_cast<std::size_t>(scene / 6))]->trigger();
        if (scene % 7 == 6)
            m_window->resize(600 + below(3, 800), 500 + below(4, 400));
        if (scene % 8 == 4)
            m_window->cursor().lookAt(Instant{m_run->now().micros * below(5, 100) / 100});
    }

    QTemporaryDir m_folder;
    BranchesPtr m_branches = std::make_shared<const Branches>(Branches{1, {BranchFacts{}}});
    std::unique_ptr<Recorded> m_run;
    std::unique_ptr<MainWindow> m_window;
    QHash<const QObject *, qint64> m_painted; ///< pixels
};

QTEST_MAIN(TestRepaint)
#include "tst_repaint.moc"
