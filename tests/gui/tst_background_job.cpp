#include "gui/base/background_job.h"

#include <QTest>

#include <thread>

using namespace flotilla;

namespace {

/// Returns work that lasts until it is cancelled, and then sets `hasEnded`.
auto endlessWork(const std::shared_ptr<std::atomic<bool>> &hasEnded)
{
    return [hasEnded](const BackgroundJob::CancelFlag &isCancelled) {
        while (!isCancelled)
            std::this_thread::yield();
        *hasEnded = true;
        return 1;
    };
}

} // namespace

/// A view gets the result of its latest background work, and of no other.
class TestBackgroundJob : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void newWorkCancelsTheEarlierWork()
    {
        const auto hasEnded = std::make_shared<std::atomic<bool>>(false);
        QList<int> results;
        const auto take = [&results](int result) { results << result; };
        BackgroundJob job;
        job.start(endlessWork(hasEnded), take);
        job.start([](const BackgroundJob::CancelFlag &) { return 2; }, take);
        QTRY_VERIFY(*hasEnded && !job.isRunning());
        QCOMPARE(results, QList<int>{2});
    }

    void aResultThatIsOnItsWayIsDiscarded()
    {
        bool isTaken = false;
        BackgroundJob job;
        job.start([](const BackgroundJob::CancelFlag &) { return 1; },
                  [&isTaken](int) { isTaken = true; });
        backgroundPool().waitForDone();
        job.cancel();
        QCoreApplication::sendPostedEvents();
        QVERIFY(!isTaken);
    }

    void theWorkEndsWithItsJob()
    {
        const auto hasEnded = std::make_shared<std::atomic<bool>>(false);
        BackgroundJob().start(endlessWork(hasEnded), [](int) {});
        QTRY_VERIFY(*hasEnded);
    }
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestBackgroundJob)
#include "tst_background_job.moc"
