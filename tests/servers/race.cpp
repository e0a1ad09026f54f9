// Races on purpose: two threads write one number, and nothing is handed over. The thread sanitizer
// has to report each, or its silence about the other tests means nothing.
// Usage: race running|destructor|ending

#include "servers/cluster/ledger_host.h"
#include "servers/cluster/node_host.h"
#include "servers/thread/thread_end.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <atomic>
#include <memory>

using namespace flotilla;

namespace {

/// The sanitizer can miss two writes at the same instant. A relaxed flag parts them, and orders nothing.
struct Race {
    void writeFirst()
    {
        written = 1;
        hasWritten.store(true, std::memory_order_relaxed);
    }
    void writeSecond()
    {
        while (!hasWritten.load(std::memory_order_relaxed))
            QThread::yieldCurrentThread();
        written = 2;
    }

    alignas(8) int written = 0;
    alignas(8) std::atomic<bool> hasWritten = false;
};

void raceInLastRequest(Race &race)
{
    QThread thread;
    Mailbox there;
    there.moveToThread(&thread);
    thread.start();
    endThread(thread, [&](auto quit) {
        there.post([&race, quit] {
            race.writeFirst();
            quit();
        });
        race.writeSecond();
    });
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    const QString place = QCoreApplication::arguments().value(1);
    Mailbox conductor;
    Race race;
    NodeHost host(NodeOptions{NodeId{0}, QStringLiteral("S1"), 1, 1, {}, Durability::Os, true},
                  &conductor, [](const ReportPtr &) {});
    const auto writeInBoth = [&] {
        host.post([&](Node &) { race.writeFirst(); });
        race.writeSecond();
    };
    if (place == u"ending") {
        raceInLastRequest(race);
    } else if (place == u"destructor") { // the host destroys its callback, and with it the guard
        const QTemporaryDir folder;
        std::shared_ptr<void> guard(nullptr, [&](void *) { writeInBoth(); });
        const auto ledger = std::make_unique<LedgerHost>(
            folder.filePath(QStringLiteral("leader_logs.db")), QString(), ClusterOptions{},
            &conductor, [guard = std::move(guard)](const LedgerHost::Answer &) {});
    } else {
        writeInBoth();
    }
    return race.written == 0 ? 1 : 0;
}
