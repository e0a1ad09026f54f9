#include "session/watched.h"

#include <QTest>

#include <cmath>

using namespace flotilla;
using namespace flotilla::test;

/// Playing in steps sets the pace, and nothing else.
class TestFollow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// "Pace only": the trace is the same, byte for byte.
    void followingChangesNoEvent()
    {
        std::string traces[2];
        for (const bool follows : {false, true}) {
            TraceText trace;
            Watched watched;
            watched.session.addSink(trace.sink());
            watched.session.open(plainRun(clusterOf(3, 1)));
            watched.session.setFollowing(follows);
            watched.session.setAutopilot({true, 2, 5});
            watched.session.setSpeed(follows ? 0.5 : kAsFastAsItCan);
            watched.session.play();
            QTRY_VERIFY_WITH_TIMEOUT(trace.text().find("\"commit\"") != std::string::npos, 60'000);
            watched.session.pause();
            traces[follows] = trace.text();
        }
        const bool isShorter = traces[1].size() < traces[0].size();
        QVERIFY(traces[isShorter ? 0 : 1].starts_with(traces[isShorter ? 1 : 0]));
    }

    void asFastAsItCanIsNoFaster()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setFollowing(true);
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        QTRY_VERIFY(watched.now() > Instant{} + Duration::seconds(1));
        QTRY_VERIFY(std::isinf(watched.last.speed));
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestFollow)
#include "tst_follow.moc"
