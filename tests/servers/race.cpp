// A race on purpose between a server's thread and the conductor's: what one writes, the other writes too,
// and nothing is handed over. The thread sanitizer has to see it, through Qt's libraries that it can't see
// into; where it doesn't, all its silence about the other tests is worth nothing.

#include "servers/cluster/node_host.h"

#include <QCoreApplication>

#include <atomic>

using namespace flotilla;

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    Mailbox conductor;
    int written = 0;
    // The sanitizer can miss two writes at the same instant. A relaxed flag parts them, and orders nothing.
    std::atomic<bool> hasWritten = false;
    {
        NodeHost host(NodeOptions{NodeId{0}, QStringLiteral("S1"), 1, 1, {}, Durability::Os, true},
                      &conductor, [](const ReportPtr &) {});
        host.post([&](Node &) {
            written = 1;
            hasWritten.store(true, std::memory_order_relaxed);
        });
        while (!hasWritten.load(std::memory_order_relaxed))
            QThread::yieldCurrentThread();
        written = 2;
    }
    return written == 0 ? 1 : 0;
}
