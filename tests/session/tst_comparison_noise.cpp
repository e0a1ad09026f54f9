#include "core/hash.h"
#include "session/compared_run.h"

#include <QTest>

using namespace flotilla;
using test::ComparedRun;
using test::trialsOf;

namespace {

using Side = BranchComparison::Side;

/// Returns the lines of a run with two random outages, which begin after 500 ms.
QByteArray randomOutages(std::uint64_t seed)
{
    const std::array<std::pair<const char *, const char *>, 6> faults{
        {{"crash S%1", "restart S%1"},
         {"pause S%1", "resume S%1"},
         {"isolate S%1", "heal"},
         {"disk S%1 delay=250ms blocking=on", "disk delay=0ms"},
         {"disk delay=%1ms..90ms blocking=on", "disk delay=0ms"},
         {"net loss=0.%1", "net loss=0"}}};
    QString lines;
    for (std::uint64_t outage = 0; outage < 2; ++outage) {
        const auto &[fault, repair] = faults.at(hashOf(seed, outage, 1) % faults.size());
        const std::uint64_t begin = 600 + outage * 900;
        lines +=
            QStringLiteral("at %1ms\n%2\ncall C1 put order 17\nat %3ms\n%4\n")
                .arg(QString::number(begin), QLatin1StringView(fault),
                     QString::number(begin + 100 + hashOf(seed, outage, 2) % 700),
                     QLatin1StringView(repair))
                .replace(QStringLiteral("%1"), QString::number(1 + hashOf(seed, outage, 3) % 5));
    }
    return lines.toUtf8() + "at 3500ms\n";
}

} // namespace

/// A comparison does not take chance for a difference.
class TestComparisonNoise : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// FLOTILLA_SEQUENCES sets the number of generated runs.
    void aBranchDoesNotDifferFromItself()
    {
        const int runs = std::max(2, qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES"));
        int alarms = 0;
        for (int seed = 1; seed <= runs; ++seed) {
            ComparedRun run(randomOutages(static_cast<std::uint64_t>(seed)));
            run.branchWith(seed % 2 == 0 ? "set heartbeat=51ms" : "set checkQuorum=on");
            run.repeat();
            const BranchComparisonPtr comparison = run.comparison();
            const BranchTrials one = trialsOf(*comparison, Side::Branch, kRerunCount);
            const BranchTrials other =
                trialsOf(*comparison, Side::Branch, kRerunCount, kRerunCount);
            QVERIFY(one.longestWait.finished() != other.longestWait.finished());
            if (verdictOn(one.longestWait, other.longestWait) != FigureVerdict()
                || verdictOn(one.answeredCommands, other.answeredCommands) != FigureVerdict())
                ++alarms;
        }
        qInfo("%d false alarms in %d runs", alarms, runs);
        QVERIFY(alarms * 100 <= runs * 3);
    }
};

QTEST_GUILESS_MAIN(TestComparisonNoise)
#include "tst_comparison_noise.moc"
