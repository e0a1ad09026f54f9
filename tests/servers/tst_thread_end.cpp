#include "servers/node/mailbox.h"
#include "servers/thread/thread_end.h"

#include <QSemaphore>
#include <QTest>

using namespace flotilla;

class TestThreadEnd : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// On a busy computer, the sender can lose its core in the middle of postEvent().
    void aThreadOutlivesThePostingOfItsLastRequest()
    {
        constexpr unsigned long kSenderIsHeldMillis = 200;
        QThread thread;
        auto *mailbox = new Mailbox;
        mailbox->moveToThread(&thread);
        connect(&thread, &QThread::finished, mailbox, &QObject::deleteLater);
        thread.start();
        QSemaphore arrived;
        bool hasEndedEarly = false;
        endThread(thread, [&](auto quit) {
            mailbox->post([&arrived, quit] {
                arrived.release();
                quit();
            });
            arrived.acquire();
            hasEndedEarly = thread.wait(kSenderIsHeldMillis);
        });
        QVERIFY(!hasEndedEarly);
        QVERIFY(thread.isFinished());
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestThreadEnd)
#include "tst_thread_end.moc"
