#include "model/applied_values.h"
#include "model/timeline.h"

#include <QTest>

#include <string>

using namespace flotilla;

namespace {

constexpr std::uint32_t kShared = 1500;
constexpr std::uint32_t kEntries = 4000;

/// Returns the last value of the key "rare" up to an index. Branches differ after kShared.
std::string rareValue(std::uint32_t index, const std::string &branch)
{
    const std::uint32_t written = index / 700 * 700;
    if (written == 0)
        return {};
    return (written > kShared ? branch : std::string()) + std::to_string(written);
}

ServerView serverOn(const std::string &branch)
{
    ServerView server;
    for (std::uint32_t at = 1; at <= kEntries; ++at) {
        const std::string text =
            at % 700 == 0 ? "put rare " + rareValue(at, branch) : "put often " + std::to_string(at);
        server.log.append({Term{1}, makeCommand(text, "C1", at)});
    }
    return server;
}

} // namespace

class TestAppliedValues : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Going back continues from a milestone, which has to be earlier and of the same branch.
    void goesBackThroughLongLogsOfTwoBranches()
    {
        ClusterView view;
        view.history.ledger = LedgerView(std::make_shared<const Timeline>(), 0);
        AppliedValues values;
        for (const std::string branch : {"a", "b", "a"}) {
            ServerView server = serverOn(branch);
            for (std::uint32_t back = 0; back < kEntries; back += 37) {
                const std::uint32_t at = kEntries - back;
                server.status.lastApplied = Index{at};
                const KeyValueStore store = values.of(view, server).value_or(ServerValues()).store;
                QCOMPARE(store.get("rare"), rareValue(at, branch));
                QCOMPARE(store.get("often"), std::to_string(at % 700 == 0 ? at - 1 : at));
            }
        }
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestAppliedValues)
#include "tst_applied_values.moc"
