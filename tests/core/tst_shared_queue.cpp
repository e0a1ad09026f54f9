#include "core/hash.h"
#include "core/shared_queue.h"

#include <QTest>

#include <deque>

using namespace flotilla;

class TestSharedQueue : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The queue grows and shrinks by several blocks, and runs empty in between.
    void aCopyKeepsItsItemsInOrder()
    {
        SharedQueue<std::uint64_t> queue;
        std::deque<std::uint64_t> plain;
        for (std::uint64_t move = 0; move < 12'000; ++move) {
            const bool isGrowing = move / 2000 % 2 == 0;
            if (plain.empty() || (hashOf(move, std::uint64_t{1}) % 4 == 0) != isGrowing) {
                queue.push(move);
                plain.push_back(move);
            } else {
                QCOMPARE(queue.take(), plain.front());
                plain.pop_front();
            }
            QCOMPARE(queue.size(), plain.size());
            if (move % 500 != 0)
                continue;
            SharedQueue<std::uint64_t> copy = queue;
            copy.push(0);
            for (const std::uint64_t item : plain)
                QCOMPARE(copy.take(), item);
        }
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestSharedQueue)
#include "tst_shared_queue.moc"
